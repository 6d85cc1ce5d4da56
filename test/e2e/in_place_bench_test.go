//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// availability is what a client of the API saw during an operation.
type availability struct {
	// total is the duration of the operation. downtime is the sum of the periods from a failed request to the next successful one.
	total, downtime time.Duration

	requests, failed int
}

// measureAvailability reads an object every 50 ms while do runs. A request fails if it fails again when it is retried once.
func (c *cluster) measureAvailability(do func()) availability {
	c.t.Helper()
	request := func() error {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		return c.workload.Client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	}
	ctx, cancel := context.WithCancel(c.t.Context())
	defer cancel()
	result := make(chan availability, 1)
	go func() {
		var seen availability
		var downSince time.Time
		for ticks := time.Tick(50 * time.Millisecond); ctx.Err() == nil || !downSince.IsZero() && c.t.Context().Err() == nil; <-ticks {
			seen.requests++
			start, err := time.Now(), request()
			if err != nil {
				err = request()
			}
			switch {
			case err != nil && downSince.IsZero():
				seen.failed, downSince = seen.failed+1, start
			case err != nil:
				seen.failed++
			case !downSince.IsZero():
				seen.downtime, downSince = seen.downtime+time.Since(downSince), time.Time{}
			}
		}
		result <- seen
	}()
	start := time.Now()
	do()
	total := time.Since(start)
	cancel()
	seen := <-result
	seen.total = total
	c.t.Logf("%+v", seen)
	return seen
}

func (c *cluster) measureUpdate(version string) availability {
	c.t.Helper()
	c.publish(version, release.Good)
	seen := c.measureAvailability(func() {
		c.setVersion(version)
		c.awaitUpdate(controlplanev1.NotUpdatingReason)
	})
	c.requireServersRun(version)
	return seen
}

func median(durations []time.Duration) float64 {
	return slices.Sorted(slices.Values(durations))[len(durations)/2].Seconds()
}

// BenchmarkInPlaceUpdate measures the API downtime and the total time of a patch upgrade. For one server, it alternates upgrades
// with plain restarts of K3s in the same cluster, and reports the medians.
func BenchmarkInPlaceUpdate(b *testing.B) {
	b.Run("one-server", func(b *testing.B) {
		c := newCluster(b, "bench-in-place-one", 1, 0, withPods)
		c.updateInPlace()
		var restarts, updates, totals []time.Duration
		for i := range 3 {
			c.awaitSettled(1, 0)
			restarts = append(restarts, c.measureAvailability(c.restartServers).downtime)
			c.awaitSettled(1, 0)
			update := c.measureUpdate(fmt.Sprintf("v1.36.%d+k3s1", 4+i))
			updates, totals = append(updates, update.downtime), append(totals, update.total)
		}
		require.NotZero(b, median(restarts))
		b.ReportMetric(median(restarts), "s-down-in-a-restart")
		b.ReportMetric(median(updates), "s-down-in-an-update")
		b.ReportMetric(median(updates)/median(restarts), "update/restart")
		b.ReportMetric(median(totals), "s-total")
		b.ReportMetric(0, "ns/op") // Zero hides the time per iteration, which includes the creation of the cluster.
	})
	b.Run("three-servers", func(b *testing.B) {
		c := newCluster(b, "bench-in-place-three", 3, 0, withPods)
		c.updateInPlace()
		c.awaitSettled(3, 0)
		update := c.measureUpdate(patchRelease)
		b.ReportMetric(update.downtime.Seconds(), "s-down-in-an-update")
		b.ReportMetric(float64(update.failed), "failed-requests")
		b.ReportMetric(float64(update.requests), "requests")
		b.ReportMetric(update.total.Seconds(), "s-total")
		b.ReportMetric(0, "ns/op")
	})
}
