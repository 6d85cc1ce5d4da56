package fakek3s

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"net/http"
	"slices"
	"time"
)

const supervisorPort = "6443"

// serveTunnel follows pkg/daemons/control/tunnel.go, but only etcd and the supervisors are behind the tunnel.
func (c *Cluster) serveTunnel(w http.ResponseWriter, r *http.Request, _ *server) {
	host, port, _ := net.SplitHostPort(r.Host)
	serve, known := map[string]func(net.Conn, *server){
		supervisorPort: c.serveSupervisor, etcdClientPort: c.serveEtcd, etcdPeerPort: discardInput,
	}[port]
	if !known {
		sendNotImplemented(w)
		return
	}
	i := slices.IndexFunc(c.servers, func(s *server) bool { return Address(s.name) == host && c.isMember(s) })
	if i < 0 {
		sendError(w, r, http.StatusBadGateway, "dial tcp "+r.Host+": connect: connection refused")
		return
	}
	if conn, err := AcceptTunnel(w); err == nil {
		go serve(conn, c.servers[i])
	}
}

// AcceptTunnel responds to a CONNECT request with status 200, and returns the connection.
//
// The response is declared to be chunked although raw bytes follow, as in a K3s that was built with Go 1.26 or earlier. A client that
// reads or closes that body consumes the tunnel. net/http omits the header since Go 1.27, so it cannot write this response.
func AcceptTunnel(w http.ResponseWriter) (net.Conn, error) {
	conn, buffer, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return nil, err
	}
	date := time.Now().UTC().Format(http.TimeFormat)
	if _, err := fmt.Fprintf(conn, "HTTP/1.1 200 OK\r\nDate: %s\r\nTransfer-Encoding: chunked\r\n\r\n", date); err != nil {
		_ = conn.Close()
		return nil, err
	}
	return bufferedConn{conn, buffer}, nil
}

// serveSupervisor serves one server's own port on a connection, in the background.
func (c *Cluster) serveSupervisor(conn net.Conn, target *server) {
	supervisor := newHTTPServer(c, func(*tls.ClientHelloInfo) (*tls.Certificate, error) { return target.serving, nil })
	supervisor.ConnContext = func(ctx context.Context, _ net.Conn) context.Context {
		return context.WithValue(ctx, connectionKey{}, &connection{server: target, direct: true})
	}
	_ = supervisor.ServeTLS(&oneConnection{conn: conn}, "", "")
}

func discardInput(conn net.Conn, _ *server) {
	defer conn.Close()
	_, _ = io.Copy(io.Discard, conn)
}

// bufferedConn reads through the HTTP server's buffer, as K3s does. That buffer may already have the client's first byte.
type bufferedConn struct {
	net.Conn
	buffer io.Reader
}

// Read implements [io.Reader].
func (c bufferedConn) Read(p []byte) (int, error) { return c.buffer.Read(p) }

// oneConnection is a listener that accepts a single connection.
type oneConnection struct {
	conn     net.Conn
	accepted bool
}

// Accept implements [net.Listener].
func (l *oneConnection) Accept() (net.Conn, error) {
	if l.accepted {
		return nil, net.ErrClosed
	}
	l.accepted = true
	return l.conn, nil
}

// Addr implements [net.Listener].
func (l *oneConnection) Addr() net.Addr { return l.conn.LocalAddr() }

// Close implements [net.Listener].
func (*oneConnection) Close() error { return nil }
