package workerupdate

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/test/tier"
)

var rolledBack = nodetask.Status{State: nodetask.Failed, Reason: updatetask.RolledBackReason, Message: "K3s exited"}

func (f *fixture) stopped() bool { return recordOf(f.machine).Phase == inplace.Stopped }

func (f *fixture) switched() bool { return len(f.host.switches) > 0 }

func (f *fixture) reason() string {
	return conditions.GetReason(f.machine, controlplanev1.UpdatingInPlaceCondition)
}

func TestReconcile_UpdatesAWorkerAndCleansUp(t *testing.T) {
	f := newFixture(t)
	f.update(f.config, func() { f.config.Spec.AgentConfig.DataDir = "/data/agent" })
	f.update(f.controlPlane, func() {
		f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.SystemDefaultRegistry = "registry.example.com"
	})
	require.False(t, f.request(newVersion).finished())

	f.reconcileUntil(f.finished)

	require.Len(t, f.host.switches, 1)
	assert.Equal(t, "k3s-agent.service", string(f.host.switches[0]["unit"]))
	assert.Equal(t, nodetask.Host{Node: f.node.Name, DataDir: "/data/agent", Image: "registry.example.com/rancher/k3s-upgrade:v1.36.3-k3s1", Worker: true},
		f.host.last)
	assert.Empty(t, f.host.id, "the host is cleaned")
	assert.Equal(t, []string{"UpdatingInPlace", "UpdatedInPlace"}, f.eventReasons())

	f.complete()
	assert.Zero(t, f.reconcile())
	assert.Equal(t, map[string]string{updatedAnnotation: ""}, f.machine.Annotations)
	assert.Empty(t, f.machine.Status.Conditions)

	f.restart()
	assert.Zero(t, f.reconcile())
	assert.Empty(t, f.cached.Writes())
	assert.Empty(t, f.uncached.Calls())
}

func TestReconcile_SwitchesOnceIfTheOperatorRestartsAtAnyStep(t *testing.T) {
	tier.Extended(t)
	for crashAfter := 1; ; crashAfter++ {
		f, steps := newFixture(t).request(newVersion), 0
		f.reconcileUntil(func() bool {
			if steps++; steps == crashAfter {
				f.restart()
			}
			return f.finished()
		})
		require.Len(t, f.host.switches, 1, "restart after step %d", crashAfter)
		if crashAfter >= steps {
			return
		}
	}
}

func TestReconcile_ResultOfThePreviousUpdateDoesNotFinishTheNext(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.reconcileUntil(f.finished)
	f.complete()

	assert.False(t, f.request(laterVersion).finished())
}

func TestReconcile_RollbackIsReportedUntilTheUserRetries(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.host.switchStatus = rolledBack
	f.reconcileUntil(f.stopped)
	f.clock.SetTime(start.Add(24 * time.Hour))
	f.cached.Reset()
	f.reconcile()

	assert.Empty(t, f.cached.Writes())
	response := f.callHook()
	assert.Positive(t, response.RetryAfterSeconds)
	assert.Contains(t, response.Message, "rolled back, and runs K3s "+oldVersion+". K3s exited.")
	assert.Contains(t, response.Message, controlplanev1.RetryInPlaceUpdateAnnotation)
	assert.NotContains(t, f.machine.Annotations, clusterv1.MachineSkipRemediationAnnotation)
	assert.Equal(t, []string{"UpdatingInPlace", controlplanev1.RolledBackReason}, f.eventReasons())

	f.host.switchStatus = nodetask.Status{}
	f.annotate(controlplanev1.RetryInPlaceUpdateAnnotation, "true")
	f.reconcileUntil(f.finished)
	assert.Len(t, f.host.switches, 2)
	assert.NotContains(t, f.machine.Annotations, controlplanev1.RetryInPlaceUpdateAnnotation)
}

func TestReconcile_RevertedMachineDeploymentEndsAFailedUpdate(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.host.switchStatus = rolledBack
	f.reconcileUntil(f.stopped)

	f.update(f.deployment, func() { f.deployment.Spec.Paused = new(true) })
	f.setDeploymentVersion(oldVersion)
	f.reconcile()
	require.False(t, f.finished(), "a paused MachineDeployment does not give the Machine its version")

	f.update(f.deployment, func() { f.deployment.Spec.Paused = nil })
	f.reconcileUntil(f.finished)
	f.complete()
	f.request(oldVersion).reconcileUntil(f.finished)
	assert.Len(t, f.host.switches, 1)
}

func TestReconcile_RefusalIsReportedAndRetried(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.host.stageStatus = nodetask.Status{State: nodetask.Failed, Reason: updatetask.NoSpaceReason, Message: "the disk is full"}
	f.reconcileUntil(f.stopped)
	assert.Contains(t, f.callHook().Message, "still runs K3s "+oldVersion+". The disk is full. The operator will try again")

	f.host.stageStatus = nodetask.Status{}
	f.reconcileUntil(f.finished)
	assert.Len(t, f.host.switches, 1)
}

func TestReconcile_OverdueUpdateAllowsRemediation(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.host.switchStatus = nodetask.Status{State: nodetask.Running}
	f.reconcileUntil(f.switched)
	f.r.ClusterCache = clustercache.NewFakeEmptyClusterCache()
	f.reconcile()
	require.Contains(t, f.machine.Annotations, clusterv1.MachineSkipRemediationAnnotation)

	f.clock.SetTime(recordOf(f.machine).Deadline())
	f.reconcile()

	assert.NotContains(t, f.machine.Annotations, clusterv1.MachineSkipRemediationAnnotation)
	assert.Equal(t, controlplanev1.UpdateOverdueReason, f.reason())
	assert.False(t, f.finished())
}

func TestReconcile_KeepsTheUsersSkipRemediationAnnotation(t *testing.T) {
	f := newFixture(t).request(newVersion)
	f.annotate(clusterv1.MachineSkipRemediationAnnotation, "")
	f.reconcileUntil(f.finished)
	f.complete()
	f.reconcile()

	assert.Equal(t, map[string]string{clusterv1.MachineSkipRemediationAnnotation: "", updatedAnnotation: ""}, f.machine.Annotations)
}

func TestReconcile_LeavesOtherMachinesAlone(t *testing.T) {
	for name, test := range map[string]struct {
		change func(*fixture)
		// finished is true if the hook must not block Cluster API.
		finished bool
	}{
		"other bootstrap provider": {func(f *fixture) {
			f.update(f.machine, func() { f.machine.Spec.Bootstrap.ConfigRef.Kind = "KubeadmConfig" })
		}, true},
		"other control plane provider": {func(f *fixture) {
			f.update(f.cluster, func() { f.cluster.Spec.ControlPlaneRef.Kind = "KubeadmControlPlane" })
		}, true},
		"server": {func(f *fixture) {
			f.update(f.machine, func() { f.machine.Labels[clusterv1.MachineControlPlaneLabel] = "" })
		}, true},
		"other watch filter": {func(f *fixture) { f.r.WatchFilterValue, f.hooks.WatchFilterValue = "a", "a" }, true},
		"paused Cluster":     {func(f *fixture) { f.update(f.cluster, func() { f.cluster.Spec.Paused = new(true) }) }, false},
		"paused Machine":     {func(f *fixture) { f.annotate(clusterv1.PausedAnnotation, "") }, false},
		"not marked":         {(*fixture).complete, false},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t).request(newVersion)
			test.change(f)
			f.reconcile()

			assert.Equal(t, test.finished, f.finished())
			assert.Zero(t, f.host.last)
			assert.Empty(t, f.cached.Writes())
			assert.Empty(t, f.uncached.Calls())
		})
	}
}
