package fakek3s

import (
	"context"
	"net"
	"net/http"
	"slices"
	"strings"
)

// CutOff separates a running server from the other etcd members until it is killed. Its open connections stay with it: their watches
// send nothing, and their requests for objects hang. New connections reach a different server.
func (c *Cluster) CutOff(name string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.servers[slices.IndexFunc(c.servers, func(s *server) bool { return s.name == name })].partition = make(chan struct{})
}

func (c *Cluster) isConnected(s *server) bool { return c.isMember(s) && s.partition == nil }

func (c *Cluster) reachesQuorum(s *server) bool { return s.partition == nil && c.hasQuorum() }

// connection holds the server that handled the last request of a client's connection. The cluster's lock guards it.
type connection struct {
	server *server
	// direct is true if the client has addressed that server instead of the load balancer.
	direct bool
}

type connectionKey struct{}

func withConnection(ctx context.Context, _ net.Conn) context.Context {
	return context.WithValue(ctx, connectionKey{}, &connection{})
}

// serverFor returns the server that handles a request, or nil if none is running.
func (c *Cluster) serverFor(r *http.Request) *server {
	conn, tracked := r.Context().Value(connectionKey{}).(*connection)
	if !tracked {
		return c.answering()
	}
	if !conn.direct && (conn.server == nil || conn.server.partition == nil) {
		conn.server = c.answering()
	}
	return conn.server
}

// serveAPI passes a request to the Kubernetes API. A request for objects makes no progress while its server is cut off.
func (c *Cluster) serveAPI(w http.ResponseWriter, r *http.Request, s *server) {
	if r.Context().Value(connectionKey{}) == nil || !strings.HasPrefix(r.URL.Path, "/api") {
		c.options.API.ServeHTTP(w, r)
		return
	}
	wait := func() {
		c.mu.Lock()
		partition := s.partition
		c.mu.Unlock()
		if partition != nil {
			select {
			case <-partition:
			case <-r.Context().Done():
			}
		}
	}
	if wait(); r.Context().Err() == nil {
		c.options.API.ServeHTTP(stallingWriter{ResponseWriter: w, wait: wait}, r)
	}
}

type stallingWriter struct {
	http.ResponseWriter
	wait func()
}

// Write implements [http.ResponseWriter].
func (w stallingWriter) Write(p []byte) (int, error) {
	w.wait()
	return w.ResponseWriter.Write(p)
}

// Unwrap lets an [http.ResponseController] flush the response.
func (w stallingWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
