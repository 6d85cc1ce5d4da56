package rollout

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

func TestRolloutState_IsCompleteOnlyWhenAllMachinesAreNewAndAvailable(t *testing.T) {
	t.Parallel()
	now := time.Date(2026, 1, 2, 3, 4, 5, 0, time.UTC)
	const yes, no = metav1.ConditionTrue, metav1.ConditionFalse
	set := func(obj conditions.Setter, conditionType string, status metav1.ConditionStatus, reason, message string) {
		conditions.Set(obj, metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message})
	}
	machine := func(name string) clusterv1.Machine {
		m := clusterv1.Machine{Name: name, CreationTimestamp: metav1.NewTime(now.Add(-time.Second))}
		set(&m, clusterv1.MachineAvailableCondition, yes, "", "")
		set(&m, clusterv1.MachineUpToDateCondition, yes, "", "")
		return m
	}
	// addSet adds a MachineSet that is an hour old. The first one controls the Machine.
	addSet := func(r *rolloutState, revision string) *clusterv1.MachineSet {
		r.sets = append(r.sets, clusterv1.MachineSet{
			UID: types.UID(revision), CreationTimestamp: metav1.NewTime(now.Add(-time.Hour)), Annotations: map[string]string{clusterv1.RevisionAnnotation: revision},
		})
		r.machines[0].OwnerReferences = []metav1.OwnerReference{{UID: r.sets[0].UID, Controller: new(true)}}
		return &r.sets[len(r.sets)-1]
	}
	topology := func(r *rolloutState, version string, status metav1.ConditionStatus, reason string) {
		r.topology = &clusterv1.Cluster{Spec: clusterv1.ClusterSpec{Topology: clusterv1.Topology{Version: version}}}
		set(r.topology, clusterv1.ClusterTopologyReconciledCondition, status, reason, "because of "+reason)
	}
	type controlPlane = controlplanev1.KThreesControlPlane
	for name, tc := range map[string]struct {
		change        func(*rolloutState, *controlPlane)
		waits, detail string
	}{
		"complete":                    {change: func(*rolloutState, *controlPlane) {}},
		"no replicas":                 {change: func(r *rolloutState, _ *controlPlane) { r.desired, r.machines, r.reported = 0, nil, target.Replicas{} }},
		"created at rollout.after":    {change: func(r *rolloutState, _ *controlPlane) { r.after = now.Add(-time.Second) }},
		"restarted in this second":    {func(r *rolloutState, _ *controlPlane) { r.after = now }, "0 of 1 Machines have been updated", ""},
		"rollout.after in the future": {func(r *rolloutState, _ *controlPlane) { r.after = now.Add(time.Hour) }, "scheduled for 2026-01-02T04:04:05Z", ""},
		"paused":                      {func(r *rolloutState, _ *controlPlane) { r.paused = "it is paused" }, "it is paused", ""},
		"stale observedGeneration":    {func(r *rolloutState, _ *controlPlane) { r.observedGeneration-- }, "latest spec", ""},
		"stale replica counts":        {func(r *rolloutState, _ *controlPlane) { r.reported.Current = new(int32(2)) }, "not reported", ""},
		"a reconcile that ended early": {func(r *rolloutState, cp *controlPlane) {
			cp.Generation++
			r.observedGeneration++
			set(cp, clusterv1.AvailableCondition, no, "", "Machine x has a different controller")
		}, "latest spec", "different controller"},
		"blocked by a check": {func(r *rolloutState, cp *controlPlane) {
			set(&r.machines[0], clusterv1.MachineUpToDateCondition, no, "", "")
			set(cp, clusterv1.RollingOutCondition, yes, "", "Rolling out 1 not up-to-date replicas\n* etcd has no quorum")
		}, "0 of 1 Machines have been updated", "etcd has no quorum"},
		"only the object reports the rollout": {func(_ *rolloutState, cp *controlPlane) { set(cp, clusterv1.RollingOutCondition, yes, "", "") }, "not reported", ""},
		"the new Machine is starting": {func(r *rolloutState, _ *controlPlane) {
			set(&r.machines[0], clusterv1.MachineAvailableCondition, no, "", "")
		}, "0 of 1 updated Machines are available", ""},
		"an old Machine is being drained": {func(r *rolloutState, _ *controlPlane) {
			old := machine("old")
			old.DeletionTimestamp = &metav1.Time{Time: now}
			set(&old, clusterv1.MachineDeletingCondition, yes, "", "Drain not completed yet:\n* Pod a/b: cannot evict pod")
			r.machines = append(r.machines, old)
		}, "1 of 2 Machines are pending deletion", "Machine old: Drain not completed yet: Pod a/b"},
		"CA rotation": {func(_ *rolloutState, cp *controlPlane) {
			set(cp, controlplanev1.CertificatesAvailableCondition, yes, controlplanev1.CertificatesRotatingReason, "")
		}, "being rotated", ""},
		"restore": {func(_ *rolloutState, cp *controlPlane) {
			set(cp, controlplanev1.RestoredCondition, no, controlplanev1.RestoringReason, "Restoring snapshot s")
		}, "being restored", "Restoring snapshot s"},
		"in the newest MachineSet": {change: func(r *rolloutState, _ *controlPlane) { addSet(r, "10"); addSet(r, "9") }},
		"a newer MachineSet exists": {func(r *rolloutState, _ *controlPlane) {
			addSet(r, "9")
			set(addSet(r, "10"), clusterv1.ScalingUpCondition, yes, "", "Scaling up is blocked because:\n* the control plane is upgrading")
		}, "0 of 1 Machines have been updated", "the control plane is upgrading"},
		"a new Machine of a MachineSet from before the restart": {func(r *rolloutState, _ *controlPlane) {
			addSet(r, "1")
			r.after, r.onDelete = now.Add(-time.Minute), true
		}, "0 of 1 Machines have been updated", "OnDelete"},
		"the topology has changed": {func(r *rolloutState, _ *controlPlane) {
			topology(r, "v1", yes, clusterv1.ClusterTopologyReconcileSucceededReason)
			r.topology.Generation++
		}, "has not been applied yet", ""},
		"the topology has failed": {func(r *rolloutState, _ *controlPlane) {
			topology(r, "v1", no, clusterv1.ClusterTopologyReconciledFailedReason)
		}, "because of ReconcileFailed", ""},
		"the topology has a further upgrade step": {func(r *rolloutState, _ *controlPlane) {
			topology(r, "v2", no, clusterv1.ClusterTopologyReconciledClusterUpgradingReason)
		}, "because of ClusterUpgrading", ""},
		"the topology upgrades only other objects": {change: func(r *rolloutState, _ *controlPlane) {
			topology(r, "v1", no, clusterv1.ClusterTopologyReconciledClusterUpgradingReason)
		}},
	} {
		t.Run(name, func(t *testing.T) {
			cp := &controlPlane{Generation: 2}
			set(cp, clusterv1.RollingOutCondition, no, "", "")
			state := &rolloutState{
				object: cp, version: "v1", desired: 1, observedGeneration: 2,
				reported: target.Replicas{Current: new(int32(1)), UpToDate: new(int32(1)), Available: new(int32(1))},
				machines: []clusterv1.Machine{machine("m")},
			}
			tc.change(state, cp)
			if tc.waits == "" {
				assert.Empty(t, state.waitsFor(now))
				return
			}
			assert.Contains(t, state.waitsFor(now), tc.waits)
			assert.Contains(t, strings.Join(state.details(), "\n"), tc.detail)
		})
	}
}

func TestRolloutWatcher_PrintsChangesUnderTheirOwnHeadline(t *testing.T) {
	t.Parallel()
	state := func(name string, details ...string) *rolloutProgress {
		return &rolloutProgress{Kind: "K", Name: name, Message: "m", Details: details}
	}
	out := &strings.Builder{}
	w := &rolloutWatcher{out: out, progress: []*rolloutProgress{state("a"), state("b", "1")}}
	w.update(1, state("b", "1"))
	assert.Empty(t, out.String())
	w.update(1, state("b", "1", "2"))
	w.update(1, state("b", "3"))
	assert.Equal(t, "Waiting for k \"b\" rollout to finish: m\n  2\n  3\n", out.String())
}
