package plugin_test

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// stopReasons lists the reasons of UpdatingInPlace that end a wait.
var stopReasons = []string{"RolledBack", "UpdateFailed", "UpdateOverdue", "ReplacementRequired", "InPlaceUpdatesDisabled"}

func inPlace(cp *controlplanev1.KThreesControlPlane) {
	cp.Spec.Rollout.Strategy.Type = controlplanev1.InPlace
}

func withFallback(cp *controlplanev1.KThreesControlPlane) {
	inPlace(cp)
	cp.Spec.Rollout.Strategy.InPlace.Fallback = controlplanev1.FallbackReplace
}

// updateRecord returns the operator's record of an update to a version. failure is the reason of its failure, or empty.
func updateRecord(version, failure string) string {
	if failure == "" {
		return fmt.Sprintf(`{"machine":"m0","phase":"Staging","version":%q}`, version)
	}
	return fmt.Sprintf(`{"machine":"m0","phase":"Stopped","version":%q,"failure":{"reason":%q,"message":"K3s exited."}}`, version, failure)
}

func (f *fixture) annotate(t *testing.T, name, value string) {
	t.Helper()
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		metav1.SetMetaDataAnnotation(&cp.ObjectMeta, name, value)
	})
}

// reportUpdate reports a reason of UpdatingInPlace for the current spec, with the message "because of REASON". Like the operator,
// it writes the record first, and both conditions at once.
func (f *fixture) reportUpdate(t *testing.T, reason string, rollingOut metav1.ConditionStatus) {
	t.Helper()
	env.Refresh(t, f.controlPlane)
	status := metav1.ConditionFalse
	switch reason {
	case controlplanev1.RolledBackReason, controlplanev1.UpdateFailedReason, controlplanev1.UpdateRefusedReason:
		f.annotate(t, controlplanev1.InPlaceUpdateAnnotation, updateRecord(f.controlPlane.Spec.Version, reason))
	case controlplanev1.UpdatingReason:
		status = metav1.ConditionTrue
	case controlplanev1.UpdateOverdueReason:
		status = metav1.ConditionUnknown
	}
	conditions.Set(f.controlPlane, metav1.Condition{
		Type: controlplanev1.UpdatingInPlaceCondition, Status: status, Reason: reason, Message: "because of " + reason,
	})
	conditions.Set(f.controlPlane, metav1.Condition{Type: controlplanev1.RollingOutCondition, Status: rollingOut, Reason: "Test"})
	f.controlPlane.Status.ObservedGeneration = f.controlPlane.Generation
	require.NoError(t, env.Client.Status().Update(t.Context(), f.controlPlane))
}

func TestRestartingCommands_SayWhatTheStrategyDoes(t *testing.T) {
	t.Parallel()
	for _, args := range [][]string{{"rollout", "restart", "c"}, {"certificates", "rotate", "c"}} {
		t.Run(args[0], func(t *testing.T) {
			f := newFixture(t)
			f.createSecrets(t)
			f.changeControlPlane(t, inPlace)
			f.reportUpdate(t, controlplanev1.ReplacementRequiredReason, metav1.ConditionTrue)
			before := f.controlPlane.ResourceVersion
			r := f.run(t, args...)
			assert.Equal(t, 2, r.code)
			assert.Contains(t, r.err, "has stopped. ReplacementRequired")
			env.Refresh(t, f.controlPlane)
			assert.Equal(t, before, f.controlPlane.ResourceVersion)

			f.reportUpdate(t, controlplanev1.NotUpdatingReason, metav1.ConditionFalse)
			r = f.run(t, args...)
			assert.Zero(t, r.code, r.err)
			assert.Contains(t, r.out, "K3s will restart on")

			f.changeControlPlane(t, withFallback)
			assert.Contains(t, f.run(t, args...).out, "servers will be replaced")
		})
	}
}

func TestStatusCommands_ReportAStoppedRollout(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	f.changeControlPlane(t, inPlace)
	f.finishRollout(t)
	for _, reason := range stopReasons {
		t.Run(reason, func(t *testing.T) {
			says := reason + ": because of " + reason
			f.reportUpdate(t, reason, metav1.ConditionTrue)
			r := f.run(t, "rollout", "status", "c", "--timeout", "1ms")
			assert.Equal(t, ran{code: 1, out: `kthreescontrolplane "c-control-plane" rollout has stopped: ` + says + "\n"}, r)
			assert.Regexp(t, "\nRollout stopped: +"+says+"\n", f.run(t, "status", "c").out)
			plan, _ := runJSON[rotationPlan](t, f, "token", "rotate", "c", "--dry-run")
			assert.Contains(t, plan.Warnings, "The rotation waits for a rollout that has stopped. "+says)
		})
	}
	// After UpdateFailed, the Machine has the new version, so only this condition shows the failure.
	f.reportUpdate(t, controlplanev1.UpdateFailedReason, metav1.ConditionFalse)
	result, r := runJSON[struct{ Complete, Stopped bool }](t, f, "rollout", "status", "c", "--watch=false")
	assert.Zero(t, r.code, r.err)
	assert.True(t, result.Stopped)
	assert.False(t, result.Complete)
}

func TestRolloutStatus_EndsWhenTheRolloutStops(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.changeControlPlane(t, inPlace)
	f.reportUpdate(t, controlplanev1.UpdateRefusedReason, metav1.ConditionTrue)
	rollBack := func(context.CancelFunc) { f.reportUpdate(t, controlplanev1.RolledBackReason, metav1.ConditionTrue) }
	r := f.runWatched(t, "Waiting for", rollBack, "rollout", "status", "c", "-o", "json", "--timeout", "10s")
	assert.Equal(t, 1, r.code)
	assert.Regexp(t, "^Waiting for .*\n.* rollout has stopped: RolledBack: because of RolledBack\n$", r.err)
}

func TestStatus_IgnoresAFailureThatNoLongerApplies(t *testing.T) {
	t.Parallel()
	for name, change := range map[string]func(*testing.T, *fixture){
		"the spec has changed": func(t *testing.T, f *fixture) { f.changeControlPlane(t, withFallback) },
		"a retry is requested": func(t *testing.T, f *fixture) { f.annotate(t, controlplanev1.RetryInPlaceUpdateAnnotation, "true") },
		"the retry has begun": func(t *testing.T, f *fixture) {
			f.annotate(t, controlplanev1.InPlaceUpdateAnnotation, updateRecord(envtest.Version, ""))
		},
		"a different version failed": func(t *testing.T, f *fixture) {
			f.annotate(t, controlplanev1.InPlaceUpdateAnnotation, updateRecord("v1.36.2+k3s1", controlplanev1.RolledBackReason))
		},
		"the topology has changed": func(t *testing.T, f *fixture) {
			f.cluster.Spec.Topology.Version = "v1.36.4+k3s1"
			require.NoError(t, env.Client.Update(t.Context(), f.cluster))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, topologyOf(envtest.Version))
			conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterTopologyReconciledCondition, Status: metav1.ConditionTrue, Reason: "Test"})
			require.NoError(t, env.Client.Status().Update(t.Context(), f.cluster))
			f.changeControlPlane(t, inPlace)
			f.reportUpdate(t, controlplanev1.RolledBackReason, metav1.ConditionTrue)
			stopped := func() string {
				result, _ := runJSON[struct{ RolloutStopped string }](t, f, "status", "c")
				return result.RolloutStopped
			}
			require.Equal(t, "RolledBack: because of RolledBack", stopped())
			change(t, f)
			assert.Empty(t, stopped())
		})
	}
}

func TestRolloutPause_SaysThatAStartedUpdateFinishes(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.changeControlPlane(t, inPlace)
	f.reportUpdate(t, controlplanev1.RolledBackReason, metav1.ConditionTrue)
	assert.Contains(t, f.run(t, "rollout", "pause", "c").out, "finishes or rolls back its update")
	assert.Contains(t, f.run(t, "rollout", "status", "c", "--watch=false").out, "is paused", "conditions are stale during a pause")
}

func TestTakeoverPlan_FollowsTheStrategy(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.Config(f.server(t, "m0", nil)))
	for _, step := range []struct {
		change   func(*controlplanev1.KThreesControlPlane)
		replaced int
		says     string
	}{
		{func(cp *controlplanev1.KThreesControlPlane) { inPlace(cp); cp.Spec.Version = "v1.36.4+k3s1" }, 0, "would update the Machine in place"},
		{func(cp *controlplanev1.KThreesControlPlane) {
			cp.Spec.KThreesConfigSpec.PreK3sCommands = []string{"true"}
		}, 0, "would update no server"},
		{withFallback, 1, "would replace the Machine"},
	} {
		f.changeControlPlane(t, step.change)
		result, r := runJSON[takeover](t, f, "takeover", "plan", "c")
		assert.Equal(t, step.replaced, result.MachinesToReplace)
		assert.Contains(t, r.out, step.says)
	}
}
