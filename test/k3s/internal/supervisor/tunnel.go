package supervisor

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"strings"

	"github.com/rancher/remotedialer"
	"github.com/sirupsen/logrus"

	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// tunnel holds the sessions that agents opened to this server, and serves CONNECT requests. Servers do not share sessions.
// It follows K3s' pkg/daemons/control/tunnel.go.
type tunnel struct {
	control  *config.Control
	sessions *remotedialer.Server
	routes   *egressRoutes
}

// identityKey is the context key under which remotedialer's authorizer finds the caller.
type identityKey struct{}

func newTunnel(control *config.Control) *tunnel {
	nodeName := func(r *http.Request) (string, bool, error) {
		name, isNode := strings.CutPrefix(r.Context().Value(identityKey{}).(*identity).name, nodeUserPrefix)
		return name, isNode, nil
	}
	return &tunnel{control: control, sessions: remotedialer.New(nodeName, sendError), routes: newEgressRoutes()}
}

// connect serves an agent's session until it ends.
func (t *tunnel) connect(w http.ResponseWriter, r *http.Request, who *identity) {
	t.sessions.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), identityKey{}, who)))
}

// dial answers a CONNECT request: raw bytes in both directions after a 200. An agent rejects an address only after that
// status, so the client then reads EOF.
func (t *tunnel) dial(w http.ResponseWriter, r *http.Request, _ *identity) {
	backend, err := t.backend(r.Context(), r.Host)
	if err != nil {
		sendError(w, r, http.StatusBadGateway, err)
		return
	}
	defer func() { _ = backend.Close() }()
	if _, ok := w.(http.Hijacker); !ok {
		sendError(w, r, http.StatusInternalServerError, errors.New("hijacking not supported"))
		return
	}
	conn, err := fakek3s.AcceptTunnel(w)
	if err != nil {
		logrus.Debugf("Failed to take over CONNECT connection: %v", err)
		return
	}
	done := make(chan struct{})
	go func() {
		_, _ = io.Copy(backend, conn)
		_ = backend.Close()
		close(done)
	}()
	_, _ = io.Copy(conn, backend)
	_ = conn.Close()
	<-done
}

// backend connects to an address. The kubelet of a different node is reachable only through that node's session. Other
// addresses of a node or its pods use the session if there is one. Everything else is dialed directly.
func (t *tunnel) backend(ctx context.Context, address string) (net.Conn, error) {
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		return nil, err
	}
	switch to := t.routes.lookup(host, port); {
	case to.node == t.control.ServerNodeName:
		if to.kubelet {
			address = net.JoinHostPort(t.control.BindAddress, port)
		}
	case to.kubelet:
		return t.sessions.Dialer(to.node)(ctx, "tcp", net.JoinHostPort("127.0.0.1", port))
	case to.clusterEgress:
		if conn, err := t.sessions.Dialer(to.node)(ctx, "tcp", address); err == nil {
			return conn, nil
		}
	}
	var dialer net.Dialer
	return dialer.DialContext(ctx, "tcp", address)
}
