//go:build e2e && docker

package e2e

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/timeline"
)

var benchRuns = flag.Int("bench.runs", 0, "How often TestBenchReal measures each operation. Zero skips it.")

// TestBenchReal is "make bench-real". It asserts no time, and is a test only because the release steps need a *testing.T.
func TestBenchReal(t *testing.T) {
	if *benchRuns < 1 {
		t.Skip(`-bench.runs is not set: run "make bench-real"`)
	}
	s := newRealSuite(t)
	require.NotEqual(t, s.previous, s.current, "K3S_DIR must have two releases")
	t.Run("virtual-ip", s.measureBehindVirtualIP)
	t.Run("operations", func(t *testing.T) {
		store, err := here.StartS3(t.Context(), 9000, true)
		require.NoError(t, err)
		t.Cleanup(store.Stop)
		report, writes := &timeline.Report{}, &availability{}
		eachRun(t, "run", func(t *testing.T, name string) { s.measureOperations(t, name, store, report, writes) })
		fmt.Printf("\n%s\nBehind haproxy:\n%s\n", report, writes)
	})
	t.Run("up", s.compareUpWithInstallScript)
	t.Run("downtime", s.compareDowntimes)
	t.Run("comparison", s.compareWithClusterAPIK3s)
	// This group is last, because the management cluster's Node keeps running afterwards.
	t.Run("hosted", s.measureHosted)
}

// eachRun calls measure in a subtest for each run, with the name for its cluster. A failure ends the parent test.
func eachRun(t *testing.T, prefix string, measure func(t *testing.T, name string)) {
	t.Helper()
	for run := range *benchRuns {
		name := fmt.Sprint(prefix, "-", run+1)
		if !t.Run(name, func(t *testing.T) { measure(t, name) }) {
			t.FailNow()
		}
	}
}

// median returns seconds.
func median(durations []time.Duration) float64 {
	return slices.Sorted(slices.Values(durations))[len(durations)/2].Seconds()
}

// measuredCluster records the timelines of a cluster's operations.
type measuredCluster struct {
	*dockerCluster
	observer *timeline.Observer
	report   *timeline.Report
	writes   *availability
	want     clusterSpec
}

// These operations run behind both kinds of endpoint.
const (
	rollingRestart = "rolling restart of three"
	tokenRotation  = "token rotation of three"
	inPlaceUpgrade = "in-place upgrade of three"
)

func timestamp() string { return time.Now().UTC().Format(time.RFC3339) }

func restartSpec() string {
	return fmt.Sprintf(`{"rollout":{"after":%q,"strategy":{"type":"RollingUpdate"}}}`, timestamp())
}

func rotationSpec() string { return fmt.Sprintf(`{"rollout":{"rotateTokensAfter":%q}}`, timestamp()) }

func inPlaceSpec(version string) string {
	return fmt.Sprintf(`{"version":%q,"rollout":{"strategy":{"type":"InPlace"}}}`, version)
}

func (s *dockerSuite) measureOperations(t *testing.T, name string, store *environment.S3, report *timeline.Report, writes *availability) {
	c := &measuredCluster{dockerCluster: s.prepare(t, name), report: report, writes: writes, want: clusterSpec{Servers: 3, Version: s.previous}}
	bucket, err := json.Marshal(c.createBucketSecret(t.Context(), store))
	require.NoError(t, err)
	c.observer, err = timeline.NewObserver(t.Context(), c.at, client.ObjectKey{Namespace: c.namespace, Name: c.name})
	require.NoError(t, err)

	c.applyTemplate("docker", c.want, edit{"KThreesControlPlane", fmt.Sprintf(`{kthreesConfigSpec: {serverConfig: {etcdSnapshots: {s3: %s}}}}`, bucket)})
	c.measure("create three servers", `{}`, nil)
	c.measureWithWrites(rollingRestart, restartSpec(), c.serverNames())
	previous := c.tokens()
	c.measureWithWrites(tokenRotation, rotationSpec(), nil)
	c.requireRotated(previous)
	c.want.Version = s.current
	c.measureWithWrites(inPlaceUpgrade, inPlaceSpec(s.current), nil)
	c.want.Servers = 1
	c.measureWithWrites("scale from three to one", `{"replicas":1}`, nil)
	c.measure("rolling restart of one", restartSpec(), c.serverNames())

	c.mark("kept")
	snapshot, lost := c.saveSnapshot(), c.serverNames()
	c.docker("rm", "--force", "--volumes", lost[0])
	c.measure("restore of one", fmt.Sprintf(`{"restore":{"snapshot":%q,"requestedAt":%q}}`, snapshot, timestamp()), lost)
	require.Equal(t, []string{"kept"}, c.marks())
}

// measureWithWrites is [measuredCluster.measure] beside two clients.
func (c *measuredCluster) measureWithWrites(operation, spec string, replaced []string) {
	c.t.Helper()
	var recorded timeline.Timeline
	writes := c.measureWrites(func() { recorded = c.measure(operation, spec, replaced) })
	c.writes.add(c.t, operation, writes, recorded)
}

// measure patches the control plane's spec, and records the time until its status reports the end and the replaced Machines are gone.
func (c *measuredCluster) measure(operation, spec string, replaced []string) timeline.Timeline {
	c.t.Helper()
	requested := c.controlPlane()
	c.patch(requested, `{"spec":`+spec+`}`)
	ctx, cancel := context.WithTimeout(c.t.Context(), patience)
	defer cancel()
	start := time.Now()
	recorded, err := c.observer.Record(ctx, func(cp *controlplanev1.KThreesControlPlane, machines []clusterv1.Machine) bool {
		return cp.Status.ObservedGeneration >= requested.Generation && hasFinished(cp) &&
			!slices.ContainsFunc(machines, func(m clusterv1.Machine) bool { return slices.Contains(replaced, m.Name) })
	})
	c.t.Logf("%s, from %s:\n%s", operation, start.Format(time.StampMilli), recorded)
	require.NoError(c.t, err, summary(c.controlPlane()))
	c.report.Add(operation, recorded)

	// K3s keeps a deleted server's Node until a running server holds the Lease.
	if state, err := c.tryInWorkload(ctx, "get --namespace=kube-system --no-headers nodes,leases --output=custom-columns="+
		":.metadata.name,:.metadata.deletionTimestamp,:.metadata.finalizers,:.spec.holderIdentity | grep -v ^apiserver"); err == nil && replaced != nil {
		c.t.Logf("Nodes and Leases:\n%s", state)
	}
	c.awaitSpec(c.want)
	return recorded
}

func hasFinished(cp *controlplanev1.KThreesControlPlane) bool {
	for _, count := range []*int32{cp.Status.Replicas, cp.Status.AvailableReplicas, cp.Status.UpToDateReplicas} {
		if !ptr.Equal(count, cp.Spec.Replicas) {
			return false
		}
	}
	return checkConditions(cp) == nil && !conditions.IsTrue(cp, controlplanev1.UpdatingInPlaceCondition) &&
		(cp.Spec.Rollout.RotateTokensAfter.IsZero() || cp.Status.Token.Rotation.Phase == controlplanev1.TokenRotationCompleted) &&
		(cp.Spec.Restore.Snapshot == "" || conditions.IsTrue(cp, controlplanev1.RestoredCondition))
}
