package integration

import (
	"net/http"
	"slices"
	"sync"
	"sync/atomic"

	"github.com/capk3s/capk3s/test/fakek3s"
)

// balancer is the load balancer in front of a fake K3s. It removes a backend as soon as its Machine has a deletion timestamp,
// whatever hooks it has, as the providers for AWS, Hetzner and Docker do.
type balancer struct {
	k3s *fakek3s.Cluster

	// removed maps the name of a Machine to whether it is being deleted.
	removed sync.Map

	// jammed is true from the loss of a server until its infrastructure is deleted. The balancer then forwards nothing, like the docker
	// provider's while a server's container is stopped.
	jammed atomic.Bool
}

// hasBackend reports whether the endpoint forwards to a running server.
func (b *balancer) hasBackend() bool {
	return !b.jammed.Load() && slices.ContainsFunc(b.k3s.Running(), func(machine string) bool {
		removed, _ := b.removed.Load(machine)
		return removed != true
	})
}

// ServeHTTP aborts the request if all running servers were removed. The fake itself handles a cluster in which none is running.
func (b *balancer) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if len(b.k3s.Running()) > 0 && !b.hasBackend() {
		panic(http.ErrAbortHandler)
	}
	b.k3s.ServeHTTP(w, r)
}
