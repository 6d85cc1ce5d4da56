//go:build e2e

package e2e

import (
	"testing"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// BenchmarkTokenRotation compares a token rotation on three servers, from the request to the phase Completed, with three plain
// restarts of K3s in the same cluster.
func BenchmarkTokenRotation(b *testing.B) {
	c := newCluster(b, "bench-rotation", 3, 0, withPods)
	c.awaitSettled(3, 0)

	start := time.Now()
	c.restartServers()
	restarts := time.Since(start)
	c.awaitSettled(3, 0)
	c.awaitQuiet()

	start = time.Now()
	c.requestRotation()
	c.awaitRotationPhase(controlplanev1.TokenRotationCompleted)
	rotation := time.Since(start)

	b.ReportMetric(restarts.Seconds(), "s-for-three-restarts")
	b.ReportMetric(rotation.Seconds(), "s-for-a-rotation")
	b.ReportMetric(rotation.Seconds()/restarts.Seconds(), "rotation/restarts")
	b.ReportMetric(0, "ns/op") // Zero hides the time per iteration, which includes the creation of the cluster.
}
