// Package tunnel opens TCP tunnels with HTTP's CONNECT method, through a proxy or a K3s server.
package tunnel

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// refusalLimit limits how many bytes of the response to a refused CONNECT request are read.
const refusalLimit = 1 << 10

// RefusedError is a response to CONNECT with a status other than 200.
type RefusedError struct {
	// Code is the HTTP status code. K3s sends 502 if it cannot connect to the target.
	Code int

	peer, message string
}

// Error names the peer, the status code and the peer's message.
func (e *RefusedError) Error() string {
	refusal := fmt.Sprintf("%s refused a tunnel with status %d %s", e.peer, e.Code, http.StatusText(e.Code))
	if e.message != "" {
		refusal += ": " + e.message
	}
	return refusal
}

// Open sends a CONNECT request for target over conn, and returns conn once it leads to target. It closes conn if it fails.
// peer names the other end of conn in errors.
func Open(ctx context.Context, conn net.Conn, peer, target string, header http.Header) (net.Conn, error) {
	stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
	err := request(conn, peer, target, header)
	if !stop() {
		return nil, ctx.Err()
	}
	if err != nil {
		_ = conn.Close()
		return nil, err
	}
	return conn, nil
}

func request(conn net.Conn, peer, target string, header http.Header) error {
	req := &http.Request{Method: http.MethodConnect, URL: &url.URL{Opaque: target}, Host: target, Header: header}
	if err := req.Write(conn); err != nil {
		return fmt.Errorf("sending CONNECT to %s: %w", peer, err)
	}
	// The body is never closed: K3s declares the response to be chunked, so closing it would read from the tunnel.
	res, err := http.ReadResponse(bufio.NewReader(io.LimitReader(byteWise{conn}, isolation.MaxHeaderBytes)), req) //nolint:bodyclose // See above.
	if err != nil {
		return fmt.Errorf("reading the response of %s to CONNECT: %w", peer, err)
	}
	if res.StatusCode == http.StatusOK {
		return nil
	}
	refused, status := &RefusedError{Code: res.StatusCode, peer: peer}, metav1.Status{}
	if res.Header.Get("Content-Type") == "application/json" && json.NewDecoder(io.LimitReader(res.Body, refusalLimit)).Decode(&status) == nil {
		refused.message = status.Message
	}
	return refused
}

// byteWise keeps a buffer from reading beyond the response. An SSH server sends its first data without waiting for the client.
type byteWise struct{ io.Reader }

// Read implements [io.Reader].
func (r byteWise) Read(p []byte) (int, error) { return r.Reader.Read(p[:min(len(p), 1)]) }
