//go:build linux

package integration

import (
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	"k8s.io/utils/ptr"
)

// BenchmarkLeaderChange measures the time from a signal to the leading control plane provider until a waiting process has its Lease.
func BenchmarkLeaderChange(b *testing.B) {
	env.Require(b)
	installProviders(b)
	namespace := providerNamespace("control-plane")
	deployments := &appsv1.DeploymentList{}
	require.NoError(b, env.Client.List(background, deployments, namespace))
	require.Len(b, deployments.Items, 1)
	deployment := &deployments.Items[0]
	// The clusters of other benchmarks have their own operator.
	container := &deployment.Spec.Template.Spec.Containers[0]
	container.Args = append(container.Args, "--watch-filter=leader-change")

	holder := func() string {
		leases := &coordinationv1.LeaseList{}
		if env.Client.List(background, leases, namespace) != nil || len(leases.Items) == 0 {
			return ""
		}
		return ptr.Deref(leases.Items[0].Spec.HolderIdentity, "")
	}
	awaitHolderOtherThan := func(previous string) {
		require.Eventually(b, func() bool {
			current := holder()
			return current != "" && current != previous
		}, 3*time.Minute, 50*time.Millisecond)
	}
	leader := startShardProcess(b, deployment)
	awaitHolderOtherThan("")
	replaceLeader := func(signal syscall.Signal) time.Duration {
		previous, successor := holder(), startShardProcess(b, deployment)
		require.Eventually(b, successor.leaseRead.Load, time.Minute, 50*time.Millisecond)
		start := time.Now()
		require.NoError(b, syscall.Kill(leader.pid, signal))
		awaitHolderOtherThan(previous)
		leader = successor
		return time.Since(start)
	}

	// The successor waits for a random time between its attempts.
	var stopped time.Duration
	for range 5 {
		stopped = max(stopped, replaceLeader(syscall.SIGTERM))
	}
	killed := replaceLeader(syscall.SIGKILL)
	b.ReportMetric(stopped.Seconds(), "slowest-stop-s")
	b.ReportMetric(killed.Seconds(), "kill-s")
	b.ReportMetric(stopped.Seconds()/killed.Seconds(), "ratio")
}
