package integration

import (
	"bytes"
	"net"
	"net/http"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// hostileClusters is the number of clusters that misbehave while a healthy one is changed.
const hostileClusters = 100

// BenchmarkHostileClusters measures the time from a change of a healthy cluster's control plane to its effect on a Machine, beside
// clusters that respond at once with an error, that hang, and that send endless responses. Those clusters pass their health probes,
// so the operator keeps contacting them, and all of them are due for a reconcile just before each change.
func BenchmarkHostileClusters(b *testing.B) {
	s := newFixture(b)
	runManager(b, managerSettings{options: cachingSecrets})
	s.awaitSettled(1, 0)

	var endless, hostile atomic.Bool
	var requests atomic.Int64
	filler := bytes.Repeat([]byte{' '}, 32<<10)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(b, err)
	b.Cleanup(s.servers.k3s.ServeThrough(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch w.Header().Set("Content-Type", "application/json"); {
		case r.UserAgent() != "operator" && !strings.HasPrefix(r.UserAgent(), "Go-http-client"):
			// Cluster API's controllers run in this process too, and read responses without a limit.
			w.WriteHeader(http.StatusServiceUnavailable)
		case r.URL.Path == "/":
		case r.URL.Query().Has("labelSelector") && !r.URL.Query().Has("watch"):
			_, _ = w.Write([]byte(`{"kind":"NodeList","metadata":{"resourceVersion":"1"}}`))
		case !hostile.Load() && !r.URL.Query().Has("watch"):
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			requests.Add(1)
			for failed := !endless.Load(); !failed; {
				_, err := w.Write(filler)
				failed = err != nil
			}
			<-r.Context().Done()
		}
	})))
	namespace := s.createClustersAt(listener, hostileClusters)

	// wake queues all hostile clusters. Those that are still waiting for a response are reconciled again when it times out.
	wake := func() {
		// Cluster API's controller builder allows one reconcile per second for each object, which would hide a shorter delay.
		time.Sleep(time.Second)
		for i := range hostileClusters {
			// Any change of one of its Secrets queues a control plane.
			secret := &corev1.Secret{}
			secret.Namespace, secret.Name = namespace, offlineName(i)
			patch := `{"metadata":{"annotations":{"changed":"` + time.Now().String() + `"}}}`
			require.NoError(b, s.env.Client.Patch(background, secret, client.RawPatch("application/merge-patch+json", []byte(patch))))
		}
	}
	s.reportChanges(b, "beside-prompt-errors", wake)
	hostile.Store(true)
	for _, kind := range []string{"hanging-clusters", "endless-responses"} {
		endless.Store(kind == "endless-responses")
		requests.Store(0)
		s.reportChanges(b, "beside-"+kind, wake)
		require.GreaterOrEqual(b, requests.Load(), int64(hostileClusters), "requests to the %s", kind)
		var memory runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&memory)
		b.ReportMetric(float64(memory.HeapAlloc>>20), "MiB-of-heap-beside-"+kind)
	}
	b.ReportMetric(0, "ns/op")
}
