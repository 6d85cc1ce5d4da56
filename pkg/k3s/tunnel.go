package k3s

import (
	"cmp"
	"context"
	"crypto/tls"
	"encoding/base64"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"net/url"

	"golang.org/x/net/proxy"

	"github.com/capk3s/capk3s/internal/remote/tunnel"
)

// Server returns a client for the one server that listens at address. The caller must close it.
//
// Only the control plane endpoint has to be reachable: each connection is tunneled through it with a CONNECT request, which K3s
// authorizes for a client certificate in the group system:masters. The server is then verified like the endpoint. A failure to
// open the tunnel is never a [*StatusError], so a StatusError always comes from the server at address.
//
// With egress-selector-mode "pod", the tunnel reaches only the server that the endpoint routes to. K3s forwards a connection for
// any other Node to that Node's agent, which rejects it.
func (s *Supervisor) Server(address netip.AddrPort) *Supervisor {
	server := &Supervisor{endpoint: s.endpoint, roots: s.roots, certificate: s.certificate, address: address}
	server.withCert = server.newTunnelClient(server.configWithCert())
	server.anonymous = server.newTunnelClient(server.verifyingConfig(s.roots))
	return server
}

// location describes where the client sends its requests, for error messages.
func (s *Supervisor) location() string {
	if s.address.IsValid() {
		return fmt.Sprintf("%s through %s", s.address, s.endpoint)
	}
	return s.endpoint.String()
}

// newTunnelClient returns an HTTP client that sends all requests through tunnels to s.address.
func (s *Supervisor) newTunnelClient(tlsConfig *tls.Config) *http.Client {
	transport := newTransport(tlsConfig)
	// The proxy applies to the connection to the endpoint, which dialTunnel opens.
	transport.Proxy = nil
	transport.DialContext = func(ctx context.Context, _, _ string) (net.Conn, error) { return s.dialTunnel(ctx) }
	client := newClientWith(transport)
	client.Timeout = tunnelTimeout
	return client
}

// dialTunnel opens a connection to s.address through the control plane endpoint.
func (s *Supervisor) dialTunnel(ctx context.Context) (net.Conn, error) {
	if !s.address.IsValid() {
		return nil, errors.New("the server has no valid address")
	}
	ctx, cancel := context.WithTimeout(ctx, connectTimeout)
	defer cancel()
	conn, err := s.Dial(ctx)
	if err != nil {
		return nil, err
	}
	return tunnel.Open(ctx, conn, "the control plane endpoint", s.address.String(), http.Header{})
}

// Dial opens a TLS connection to a verified server behind the endpoint, and presents the client certificate. The connection is for
// HTTP/1.1, because K3s cannot open a tunnel over HTTP/2.
func (s *Supervisor) Dial(ctx context.Context) (net.Conn, error) {
	plain, err := s.dialEndpoint(ctx)
	if err != nil {
		return nil, err
	}
	conn := tls.Client(plain, s.tunnelConfig(s.endpoint.Host))
	if err := conn.HandshakeContext(ctx); err != nil {
		_ = plain.Close()
		return nil, err
	}
	return conn, nil
}

// tunnelConfig returns the TLS config for the connection that carries a tunnel. It verifies with a separate Supervisor, because
// LacksEndpointName must describe the server at the far end of the tunnel.
func (s *Supervisor) tunnelConfig(serverName string) *tls.Config {
	config := (&Supervisor{endpoint: s.endpoint, roots: s.roots, certificate: s.certificate}).configWithCert()
	config.ServerName = serverName
	return config
}

// dialEndpoint opens a TCP connection to the control plane endpoint, through the proxy that [proxyFor] selects. It mirrors
// [http.Transport], which does not give access to the connections that it opens through a proxy.
func (s *Supervisor) dialEndpoint(ctx context.Context) (net.Conn, error) {
	target, direct := s.endpoint.String(), &net.Dialer{}
	via, err := proxyFor((&http.Request{URL: &url.URL{Scheme: "https", Host: target}}).WithContext(ctx))
	switch {
	case err != nil:
		return nil, err
	case via == nil:
		return direct.DialContext(ctx, "tcp", target)
	case via.Scheme == "socks5" || via.Scheme == "socks5h":
		socks, err := proxy.FromURL(via, direct)
		if err != nil {
			return nil, fmt.Errorf("configuring the SOCKS proxy: %w", err)
		}
		return socks.(proxy.ContextDialer).DialContext(ctx, "tcp", target)
	}
	conn, err := direct.DialContext(ctx, "tcp", net.JoinHostPort(via.Hostname(), cmp.Or(via.Port(), via.Scheme)))
	if err != nil {
		return nil, err
	}
	if via.Scheme == "https" {
		conn = tls.Client(conn, s.tunnelConfig(via.Hostname()))
	}
	header := http.Header{}
	if via.User != nil {
		password, _ := via.User.Password()
		header.Set("Proxy-Authorization", "Basic "+base64.StdEncoding.EncodeToString([]byte(via.User.Username()+":"+password)))
	}
	return tunnel.Open(ctx, conn, "the proxy", target, header)
}
