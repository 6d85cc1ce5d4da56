package k3s

import (
	"bytes"
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"net/url"
	"os"
	"slices"
	"sync/atomic"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

const (
	// supervisorTimeout limits each request. A new connection needs three round trips, or up to six through a proxy. At 700 ms each,
	// that leaves about the 2 s that K3s itself allows for /db/info.
	supervisorTimeout = 6 * time.Second

	// tunnelTimeout limits a request to one server, which needs two more round trips. K3s may also hash a token.
	tunnelTimeout = 10 * time.Second

	// supervisorAttempts is the number of attempts for a read. The endpoint may route to a server that is starting or was removed, and a new
	// connection can reach a different one.
	supervisorAttempts = 3

	// maxMembers limits the list of etcd members, because callers compare each member with each Node and Machine.
	maxMembers = 100
)

// StatusError is a response from the supervisor with a status other than 200.
type StatusError struct {
	// Code is the HTTP status code.
	Code int
	// Method and Path identify the request. An empty Method means GET.
	Method, Path string
	// Message is the message in the response body. It may be empty.
	Message string
}

// Error names the request and the status code.
func (e *StatusError) Error() string {
	return fmt.Sprintf("%s %s: the K3s supervisor returned %d %s", cmp.Or(e.Method, http.MethodGet), e.Path, e.Code, http.StatusText(e.Code))
}

// Rejected reports whether the server rejected the client's credentials. K3s responds to a wrong password with 401, or with 403 if
// kube-apiserver allows anonymous requests: the client then counts as anonymous, and lacks the required role.
func (e *StatusError) Rejected() bool {
	return e.Code == http.StatusUnauthorized || e.Code == http.StatusForbidden
}

// Member is a member of a K3s cluster's etcd, as /db/info lists it.
type Member struct {
	ID         uint64   `json:"ID"`
	Name       string   `json:"name"`
	PeerURLs   []string `json:"peerURLs"`
	ClientURLs []string `json:"clientURLs"`
	IsLearner  bool     `json:"isLearner"`
}

// Started reports whether the etcd member has joined the cluster. Until it has, etcd lists it without a name or client URLs.
func (m Member) Started() bool {
	return m.Name != ""
}

// BootstrapFile is one file in the response to /v1-k3s/server-bootstrap.
type BootstrapFile struct {
	Timestamp time.Time `json:"Timestamp"`
	Content   []byte    `json:"Content"`
}

// Bootstrap is the data that a joining server downloads: the CAs with their keys, and the password file. It is keyed by K3s' names, such
// as ServerCA, ServerCAKey and PasswdFile.
type Bootstrap map[string]BootstrapFile

// Supervisor is a client for the K3s supervisor behind a cluster's endpoint. It reuses connections and is safe for concurrent use.
type Supervisor struct {
	endpoint    Endpoint
	roots       *x509.CertPool
	certificate *tls.Certificate
	withCert    *http.Client
	anonymous   *http.Client

	// address is the server that receives all requests. It is set only by [Supervisor.Server].
	address netip.AddrPort

	// lackedName is true if the endpoint's host was missing from the server's certificate in the last successful TLS handshake.
	lackedName atomic.Bool
}

// FetchCACerts downloads the CA bundle (PEM) from the supervisor at endpoint. It does not verify the server, so compare the bundle with a
// known fingerprint before trusting it.
func FetchCACerts(ctx context.Context, endpoint Endpoint) ([]byte, error) {
	unverified := newHTTPClient(&tls.Config{InsecureSkipVerify: true, MinVersion: tls.VersionTLS12}) //nolint:gosec // The caller verifies the bundle.
	defer unverified.CloseIdleConnections()
	return (&Supervisor{endpoint: endpoint}).get(ctx, unverified, "/cacerts", nil)
}

// NewSupervisor returns a client for the supervisor at endpoint, which must present a K3s server certificate issued by serverCAs (PEM).
// certificate authenticates the client, and must have the organization [ServerOrganization]. If it is empty, only the methods that take a
// token work.
func NewSupervisor(endpoint Endpoint, serverCAs []byte, certificate tls.Certificate) (*Supervisor, error) {
	roots := x509.NewCertPool()
	if !roots.AppendCertsFromPEM(serverCAs) {
		return nil, errors.New("the server CA bundle contains no PEM certificate")
	}
	s := &Supervisor{endpoint: endpoint, roots: roots, certificate: &certificate}
	s.withCert, s.anonymous = newHTTPClient(s.configWithCert()), newHTTPClient(s.verifyingConfig(roots))
	return s, nil
}

// configWithCert returns a TLS config that verifies the server and presents the client certificate.
func (s *Supervisor) configWithCert() *tls.Config {
	config := s.verifyingConfig(s.roots)
	config.Certificates = []tls.Certificate{*s.certificate}
	return config
}

// ServerOrganization is the organization in a client certificate that the supervisor authorizes as a server.
const ServerOrganization = "k3s:server"

// ServerName is a DNS name that every K3s server's certificate includes.
const ServerName = "kubernetes"

// servingOrganization is the organization in every K3s server's certificate. Clients must check it to detect an impostor: any
// holder of the agent token can get a certificate for any name from the server CA, but not one with an organization.
const servingOrganization = "k3s"

// verifyingConfig returns a TLS config that accepts only a K3s server certificate issued by one of the given CAs. The certificate
// must be valid for the endpoint's host or for [ServerName]. The latter keeps the servers reachable after an endpoint change,
// because their certificates will not include the new host until they are replaced.
func (s *Supervisor) verifyingConfig(roots *x509.CertPool) *tls.Config {
	return &tls.Config{
		MinVersion:         tls.VersionTLS12,
		InsecureSkipVerify: true, //nolint:gosec // VerifyConnection verifies the server.
		VerifyConnection: func(state tls.ConnectionState) error {
			server := state.PeerCertificates[0]
			if err := verifyChain(server, state.PeerCertificates[1:], roots); err != nil {
				return err
			}
			if !slices.Contains(server.Subject.Organization, servingOrganization) {
				return errors.New("the endpoint's certificate does not belong to a K3s server")
			}
			nameErr := server.VerifyHostname(s.endpoint.Host)
			if nameErr != nil && server.VerifyHostname(ServerName) != nil {
				return nameErr
			}
			s.lackedName.Store(nameErr != nil)
			return nil
		},
	}
}

// verifyChain verifies a server's certificate. It tries the roots alone first: K3s also sends its CA, which would cause further
// signature checks in each handshake.
func verifyChain(server *x509.Certificate, intermediates []*x509.Certificate, roots *x509.CertPool) error {
	options := x509.VerifyOptions{Roots: roots, Intermediates: x509.NewCertPool()}
	if _, err := server.Verify(options); err == nil {
		return nil
	}
	for _, certificate := range intermediates {
		options.Intermediates.AddCert(certificate)
	}
	_, err := server.Verify(options)
	return err
}

// HasEndpointName reports whether the responding server's certificate includes the endpoint's host. This client also accepts
// [ServerName], but other clients will fail to connect if the host is missing.
func (s *Supervisor) HasEndpointName(ctx context.Context) (bool, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.endpoint.URL()+"/ping", http.NoBody)
	if err != nil {
		return false, fmt.Errorf("creating the request for /ping: %w", err)
	}
	defer isolation.Wait(ctx)()
	res, err := s.anonymous.Do(req)
	if err != nil {
		return false, fmt.Errorf("calling the K3s supervisor at %s: %w", s.location(), withoutAddresses(err))
	}
	return res.TLS.PeerCertificates[0].VerifyHostname(s.endpoint.Host) == nil, res.Body.Close()
}

// LacksEndpointName reports whether the control plane endpoint's host is missing from the servers' certificates, which prevents
// new servers from joining.
//
// It sends a request only if the host was missing in the last TLS handshake, to see whether that is still the case. If the
// request fails, it assumes that the host is still missing.
func (s *Supervisor) LacksEndpointName(ctx context.Context) bool {
	if !s.lackedName.Load() {
		return false
	}
	// Close idle connections to force a new TLS handshake. K3s may have replaced its certificate since they were opened.
	s.anonymous.CloseIdleConnections()
	has, err := s.HasEndpointName(ctx)
	return err != nil || !has
}

// Close closes the idle connections.
func (s *Supervisor) Close() {
	s.withCert.CloseIdleConnections()
	s.anonymous.CloseIdleConnections()
}

// Ready returns an error unless a kube-apiserver behind the endpoint is ready.
func (s *Supervisor) Ready(ctx context.Context) error {
	_, err := s.get(ctx, s.withCert, "/readyz", nil)
	return err
}

// HasNode returns an error unless at least one Node has registered, which shows that the kubelet has started. [Supervisor.Ready]
// does not show this: kube-apiserver is ready before the kubelet starts, and K3s will exit if the kubelet fails. The client
// certificate needs administrator permissions.
func (s *Supervisor) HasNode(ctx context.Context) error {
	body, err := s.get(ctx, s.withCert, "/api/v1/nodes?limit=1", nil)
	if err != nil {
		return err
	}
	nodes := &metav1.PartialObjectMetadataList{}
	if err := json.Unmarshal(body, nodes); err != nil {
		return fmt.Errorf("decoding the list of Nodes: %w", err)
	}
	if len(nodes.Items) == 0 {
		return errors.New("kube-apiserver is reachable, but no Node has registered yet")
	}
	return nil
}

// ClusterUID returns the UID of Namespace kube-system, which changes when a cluster starts with an empty datastore. The client
// certificate needs administrator permissions.
func (s *Supervisor) ClusterUID(ctx context.Context) (types.UID, error) {
	body, err := s.getWithRetry(ctx, s.withCert, "/api/v1/namespaces/"+metav1.NamespaceSystem, nil)
	if err != nil {
		return "", err
	}
	namespace := &metav1.PartialObjectMetadata{}
	if err := json.Unmarshal(body, namespace); err != nil {
		return "", fmt.Errorf("decoding Namespace %s: %w", metav1.NamespaceSystem, err)
	}
	return namespace.UID, nil
}

// Members lists the etcd members. A successful response proves that etcd has quorum.
func (s *Supervisor) Members(ctx context.Context) ([]Member, error) {
	body, err := s.getWithRetry(ctx, s.withCert, "/db/info", nil)
	if err != nil {
		return nil, err
	}
	var info struct {
		Members []Member `json:"members"`
	}
	if err := json.Unmarshal(body, &info); err != nil {
		return nil, fmt.Errorf("decoding the response to /db/info: %w", err)
	}
	if len(info.Members) > maxMembers {
		return nil, fmt.Errorf("/db/info lists more than %d etcd members", maxMembers)
	}
	return info.Members, nil
}

// ServerBootstrap downloads the [Bootstrap] data, authenticating with the client certificate.
func (s *Supervisor) ServerBootstrap(ctx context.Context) (Bootstrap, error) {
	return decodeBootstrap(s.getWithRetry(ctx, s.withCert, "/v1-k3s/server-bootstrap", nil))
}

// ServerBootstrapByToken downloads the cluster's CAs, their keys and the password file. It authenticates with the server token,
// which must be in the short form (only the password).
func (s *Supervisor) ServerBootstrapByToken(ctx context.Context, token string) (Bootstrap, error) {
	return decodeBootstrap(s.getWithRetry(ctx, s.anonymous, "/v1-k3s/server-bootstrap",
		func(r *http.Request) { r.SetBasicAuth("server", token) }))
}

func decodeBootstrap(body []byte, err error) (Bootstrap, error) {
	if err != nil {
		return nil, err
	}
	bootstrap := Bootstrap{}
	if err := json.Unmarshal(body, &bootstrap); err != nil {
		// Do not wrap err: it can quote the response, which contains private keys.
		return nil, errors.New("the response to /v1-k3s/server-bootstrap is not valid K3s bootstrap data")
	}
	return bootstrap, nil
}

// getWithRetry sends a GET request. After a 5xx response, or a network error other than a timeout, it retries on a new
// connection.
func (s *Supervisor) getWithRetry(ctx context.Context, c *http.Client, path string, prepare func(*http.Request)) ([]byte, error) {
	var lastErr error
	for range supervisorAttempts {
		body, err := s.get(ctx, c, path, prepare)
		if err == nil {
			return body, nil
		}
		lastErr = err
		status, responded := errors.AsType[*StatusError](err)
		refused := responded && status.Code < http.StatusInternalServerError
		if refused || errors.Is(err, errTimeout) {
			return nil, err
		}
		c.CloseIdleConnections()
	}
	return nil, lastErr
}

func (s *Supervisor) get(ctx context.Context, c *http.Client, path string, prepare func(*http.Request)) ([]byte, error) {
	req, err := http.NewRequestWithContext(ctx, http.MethodGet, s.endpoint.URL()+path, http.NoBody)
	if err != nil {
		return nil, fmt.Errorf("creating the request for %s: %w", path, err)
	}
	if prepare != nil {
		prepare(req)
	}
	return s.do(c, req)
}

// send sends a request with a JSON body. It sets the Content-Type header, because K3s would otherwise treat the request as a form
// and see an empty body.
func (s *Supervisor) send(ctx context.Context, c *http.Client, method, path string, content any) ([]byte, error) {
	body, err := json.Marshal(content)
	if err != nil {
		// Do not wrap err: it could quote a private key.
		return nil, fmt.Errorf("the request body for %s cannot be encoded as JSON", path)
	}
	req, err := http.NewRequestWithContext(ctx, method, s.endpoint.URL()+path, bytes.NewReader(body))
	if err != nil {
		return nil, fmt.Errorf("creating the request for %s: %w", path, err)
	}
	req.Header.Set("Content-Type", "application/json")
	return s.do(c, req)
}

// do sends a request. It returns the response body for status 200, and a [*StatusError] for any other status.
func (s *Supervisor) do(c *http.Client, req *http.Request) ([]byte, error) {
	defer isolation.Wait(req.Context())()
	path := req.URL.Path
	res, err := c.Do(req)
	if err != nil {
		return nil, fmt.Errorf("calling the K3s supervisor at %s: %w", s.location(), withoutAddresses(err))
	}
	body, readErr := io.ReadAll(isolation.Body(req.Context(), res))
	if err := errors.Join(readErr, res.Body.Close()); err != nil {
		return nil, fmt.Errorf("reading the response to %s: %w", path, err)
	}
	if res.StatusCode != http.StatusOK {
		status := metav1.Status{}
		_ = json.Unmarshal(body, &status) // The message stays empty if the body is not a Status.
		return nil, &StatusError{Code: res.StatusCode, Method: req.Method, Path: path, Message: status.Message}
	}
	return body, nil
}

var errTimeout = errors.New("the request timed out")

// withoutAddresses removes the IP addresses and ports from a network error. The error appears in a condition message, which would
// otherwise change on every attempt because the local port differs.
func withoutAddresses(err error) error {
	if os.IsTimeout(err) {
		return errTimeout
	}
	if network, ok := errors.AsType[*net.OpError](err); ok {
		return fmt.Errorf("%s: %w", network.Op, network.Err)
	}
	if request, ok := errors.AsType[*url.Error](err); ok {
		return request.Err
	}
	return err
}
