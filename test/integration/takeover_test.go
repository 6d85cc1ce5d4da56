package integration

import (
	"fmt"
	"net/http"
	"sync/atomic"
	"testing"
	"time"
)

// olderClusters is how many clusters of cluster-api-k3s are taken over at once.
const olderClusters = 100

// BenchmarkTakeover measures how long the operator takes for all of them, and what the management cluster sees of it.
func BenchmarkTakeover(b *testing.B) {
	requireCore(b)
	clusters := make([]*fixture, olderClusters)
	b.Run("creation", func(inner *testing.B) {
		runManager(inner, managerSettings{options: cachingSecrets})
		for i := range clusters {
			clusters[i] = newFixture(b)
		}
		for _, s := range clusters {
			s.awaitSettled(1, 0)
		}
	})
	for i, s := range clusters {
		s.asOlderProvider("v1beta2", nil, i%2 == 0)
	}

	b.Run("takeover", func(inner *testing.B) {
		var requests, writes atomic.Int64
		count := func(next http.RoundTripper) http.RoundTripper {
			return roundTripper(func(r *http.Request) (*http.Response, error) {
				requests.Add(1)
				if r.Method != http.MethodGet {
					writes.Add(1)
				}
				return next.RoundTrip(r)
			})
		}
		start := time.Now()
		runManager(inner, managerSettings{wrap: count, options: cachingSecrets})
		for _, s := range clusters {
			s.awaitServersKeys(func() {})
			s.awaitSettled(1, 0)
		}
		of := fmt.Sprintf("-of-%d-clusters", olderClusters)
		inner.ReportMetric(time.Since(start).Seconds(), "seconds"+of)
		inner.ReportMetric(float64(requests.Load()), "requests"+of)
		inner.ReportMetric(float64(writes.Load()), "writes"+of)
		inner.ReportMetric(0, "ns/op") // says nothing here
	})
}
