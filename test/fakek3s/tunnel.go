package fakek3s

import (
	"context"
	"crypto/tls"
	"io"
	"net"
	"net/http"
	"slices"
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
	w.WriteHeader(http.StatusOK)
	conn, buffer, err := http.NewResponseController(w).Hijack()
	if err != nil {
		return
	}
	go serve(bufferedConn{conn, buffer}, c.servers[i])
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
