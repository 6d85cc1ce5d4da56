package k3scases

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// DialFunc opens a connection, like [net.Dialer.DialContext].
type DialFunc func(ctx context.Context, network, address string) (net.Conn, error)

// Answer is an HTTP response.
type Answer struct {
	Code   int
	Header http.Header
	Body   string
}

// Status is the body of an error response. APIVersion is nil if the field is absent.
type Status struct {
	Kind       string          `json:"kind"`
	APIVersion *string         `json:"apiVersion"`
	Metadata   json.RawMessage `json:"metadata"`
	Status     string          `json:"status"`
	Message    string          `json:"message"`
	Reason     string          `json:"reason"`
	Code       int             `json:"code"`
	Details    struct {
		Causes []struct{ Message string }
	} `json:"details"`
}

// Status decodes the body of an error response.
func (a Answer) Status(t *testing.T) Status {
	t.Helper()
	var status Status
	require.NoError(t, json.Unmarshal([]byte(a.Body), &status), a.Body)
	return status
}

// Caller sends requests with one set of credentials. The zero value is anonymous.
type Caller struct {
	User, Password string
	Bearer         string
	Cert           *tls.Certificate
	Header         http.Header

	// Roots verify the server's certificate for ServerName. If nil, the certificate is not verified.
	Roots      *x509.CertPool
	ServerName string

	// Dial opens the connections. Nil means the network of the test process.
	Dial DialFunc
}

// Request sends one request on a new connection.
func (c Caller) Request(method, url string, body io.Reader) (Answer, error) {
	req, err := http.NewRequest(method, url, body)
	if err != nil {
		return Answer{}, err
	}
	if c.Header != nil {
		req.Header = c.Header.Clone()
	}
	if c.User != "" {
		req.SetBasicAuth(c.User, c.Password)
	}
	if c.Bearer != "" {
		req.Header.Set("Authorization", "Bearer "+c.Bearer)
	}
	config := &tls.Config{InsecureSkipVerify: c.Roots == nil, RootCAs: c.Roots, ServerName: c.ServerName}
	if c.Cert != nil {
		config.Certificates = []tls.Certificate{*c.Cert}
	}
	client := &http.Client{
		Timeout:   15 * time.Second,
		Transport: &http.Transport{TLSClientConfig: config, ForceAttemptHTTP2: true, DisableKeepAlives: true, DialContext: c.Dial},
	}
	resp, err := client.Do(req)
	if err != nil {
		return Answer{}, err
	}
	defer func() { _ = resp.Body.Close() }()
	content, err := io.ReadAll(resp.Body)
	return Answer{Code: resp.StatusCode, Header: resp.Header, Body: string(content)}, err
}

// Do sends a request and fails the test if there is no response.
func (c Caller) Do(t *testing.T, method, url, body string) Answer {
	t.Helper()
	got, err := c.Request(method, url, strings.NewReader(body))
	require.NoError(t, err)
	return got
}

// Get is [Caller.Do] for a GET request.
func (c Caller) Get(t *testing.T, url string) Answer {
	t.Helper()
	return c.Do(t, http.MethodGet, url, "")
}
