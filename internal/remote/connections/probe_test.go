package connections

import (
	"net/http"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// failPath makes requests for a path fail on the given number of connections, beginning with the open one.
func (e *endpoint) failPath(path string, connections int64, fail http.HandlerFunc) {
	var numbers sync.Map
	var count atomic.Int64
	e.intercept.Store(new(func(w http.ResponseWriter, r *http.Request) bool {
		if r.URL.Path != path {
			return false
		}
		number, known := numbers.Load(r.RemoteAddr)
		if !known {
			number = count.Add(1)
			numbers.Store(r.RemoteAddr, number)
		}
		fails := number.(int64) <= connections
		if fails {
			fail(w, r)
		}
		return fails
	}))
}

func withStatus(code int) http.HandlerFunc {
	return func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(code) }
}

func TestCache_ReconnectsUntilAServerHasItsDatastore(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	first := f.current(f.key)
	f.endpoint.failPath(probePath, 2*reconnectAttempts, withStatus(http.StatusInternalServerError))
	await(t, "a new connection", func() bool { return f.current(f.key) != first })
	require.NoError(t, f.current(f.key).probe(t.Context(), probeTimeout))
	await(t, "the other sockets to close", func() bool { return f.endpoint.sockets.Load() == 1 })
}

func TestCache_StaysConnectedAndNotifiesIfNoServerHasItsDatastore(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	first := f.current(f.key)
	f.endpoint.failPath(probePath, 1<<30, withStatus(http.StatusInternalServerError))
	f.awaitEvents(f.key.Name, 2)
	assert.Same(t, first, f.current(f.key))
	assert.Zero(t, f.GetHealthCheckingState(t.Context(), f.key).ConsecutiveFailures)
	f.endpoint.intercept.Store(nil)
	f.awaitEvents(f.key.Name, 3)
}

func TestCache_ReconnectsAfterARequestTimedOut(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	first := f.current(f.key)
	f.endpoint.failPath("/api/v1/nodes", 1, func(_ http.ResponseWriter, r *http.Request) { <-r.Context().Done() })
	require.Error(t, first.client.List(t.Context(), &corev1.NodeList{}))
	await(t, "a new connection", func() bool { return f.current(f.key) != first })
	require.NoError(t, f.current(f.key).client.List(t.Context(), &corev1.NodeList{}))
}

func TestProbe_PassesWithoutPermissionForTheDatastoreCheck(t *testing.T) {
	f := newFixture(t)
	f.connected(f.key, nil)
	f.endpoint.failPath(probePath, 1<<30, withStatus(http.StatusForbidden))
	require.NoError(t, f.current(f.key).probe(t.Context(), probeTimeout))
}
