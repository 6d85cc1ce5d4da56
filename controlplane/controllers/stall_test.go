package controllers

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/kstatus"
)

// reportConditions sets the conditions that a successful reconcile of the scope would set. Each Machine with a nodeRef is ready.
func reportConditions(s *scope) {
	for _, machine := range s.Machines {
		ready := condition(clusterv1.MachineReadyCondition, metav1.ConditionTrue, clusterv1.ReadyReason, "")
		if !machine.Status.NodeRef.IsDefined() {
			ready = condition(ready.Type, metav1.ConditionFalse, clusterv1.NotReadyReason, "no Node")
		}
		conditions.Set(machine, ready)
	}
	s.ControlPlane.Generation, s.ControlPlane.Status.ObservedGeneration = 1, 1
	conditions.Set(s.ControlPlane, specValidCondition(s, nil))
	p := decide(s)
	for _, c := range append(computeConditions(s, &p), updatingCondition(s, &p)) {
		conditions.Set(s.ControlPlane, c)
	}
	if c, requested := restoredCondition(s, &p); requested {
		conditions.Set(s.ControlPlane, c)
	}
	lifecycle.SetStalled(s.ControlPlane, stall(s, &p))
	lifecycle.ReportProgress(s.ControlPlane, nil)
}

func setUnknownFlag(controlPlane *controlplanev1.KThreesControlPlane) {
	controlPlane.Spec.KThreesConfigSpec.ServerConfig.KubeAPIServerArg = []string{"cloud-provider=external"}
}

func TestStall_FailsKStatusOnlyIfTheUserMustAct(t *testing.T) {
	upgrade := func(s *scope) { s.ControlPlane.Spec.Version = nextPatch }
	inPlace := func(s *scope) { *s = *inPlaceScope(3) }
	failUpdate := func(phase inplace.Phase, reason string) func(*scope) {
		return func(s *scope) { updating(s, phase).Failure = inplace.Status{Reason: reason, Message: "the cause"} }
	}
	dropIn := func(content string) func(*scope) {
		return func(s *scope) {
			source := bootstrapv1.SecretFileSource{Name: "settings", Key: "value"}
			s.ControlPlane.Spec.KThreesConfigSpec.Files = []bootstrapv1.File{{Path: k3s.DropInDir + "/a.yaml", ContentFrom: bootstrapv1.FileSource{Secret: source}}}
			s.dropIns = speccheck.DropIns{source: []byte(content)}
		}
	}
	refuseRestore := func(s *scope) {
		s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "old", RequestedAt: metav1.NewTime(testTime)}
		s.record.Restore = &initialization.Restore{RequestedAt: metav1.NewTime(testTime), Result: initialization.RestoreRefused, Message: "servers run"}
	}
	type changes = []func(*scope)
	for name, tc := range map[string]struct {
		change  changes
		want    kstatus.Status
		message string
	}{
		"settled":        {nil, kstatus.Current, ""},
		"no server yet":  {changes{func(s *scope) { *s = *testScope(0); s.ControlPlane.Spec.Replicas = new(int32(1)) }}, kstatus.InProgress, "Scaling up"},
		"first server":   {changes{func(s *scope) { *s = *newFirstServer(1) }}, kstatus.InProgress, "first server"},
		"last server":    {changes{func(s *scope) { neverJoined(s, "m2") }}, kstatus.InProgress, "m2"},
		"rollout":        {changes{upgrade}, kstatus.InProgress, "Rolling out"},
		"deleted server": {changes{func(s *scope) { markDeleting(s, "m2") }}, kstatus.InProgress, "Scaling"},
		"unreachable":    {changes{loseAPI}, kstatus.InProgress, "unreachable"},
		"missing token": {
			changes{func(s *scope) {
				s.credentials.Token, s.credentials.TokenErr = nil, refusal.New(controlplanev1.TokenLostReason, "no token")
			}},
			kstatus.InProgress, "no token",
		},
		"missing template": {changes{upgrade, func(s *scope) { s.Template = nil }}, kstatus.InProgress, "t1 does not exist"},
		"ignored taints": {
			changes{func(s *scope) { s.ControlPlane.Spec.MachineTemplate.Spec.Taints = []clusterv1.MachineTaint{{Key: "a"}} }}, kstatus.Current, "",
		},

		"invalid spec":                      {changes{func(s *scope) { setUnknownFlag(s.ControlPlane) }}, kstatus.Failed, "cloud-provider"},
		"invalid drop-in from a Secret":     {changes{dropIn("kube-apiserver-arg: [cloud-provider=external]")}, kstatus.InProgress, "files[0]"},
		"no replicas":                       {changes{func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(0)) }}, kstatus.Failed, "spec.replicas is 0"},
		"even replicas":                     {changes{func(s *scope) { s.ControlPlane.Spec.Replicas = new(int32(4)) }}, kstatus.InProgress, "Scaling up"},
		"skipped version":                   {changes{func(s *scope) { s.ControlPlane.Spec.Version = "v1.38.0+k3s1" }}, kstatus.Failed, "cannot skip"},
		"refused restore":                   {changes{refuseRestore}, kstatus.Current, ""},
		"rollout despite a refused restore": {changes{refuseRestore, upgrade}, kstatus.InProgress, "Rolling out"},

		"update in place":  {changes{inPlace}, kstatus.InProgress, "Rolling out"},
		"disabled updates": {changes{inPlace, func(s *scope) { s.inPlace.enabled = false }}, kstatus.Failed, "InPlaceUpdates"},
		"rolled back":      {changes{inPlace, failUpdate(inplace.Stopped, controlplanev1.RolledBackReason)}, kstatus.Failed, "the cause"},
		"retried update":   {changes{inPlace, failUpdate(inplace.Stopped, controlplanev1.UpdateRefusedReason)}, kstatus.InProgress, "the cause"},
	} {
		t.Run(name, func(t *testing.T) {
			s := testScope(3)
			for _, change := range tc.change {
				change(s)
			}
			reportConditions(s)
			kstatus.Require(t, s.ControlPlane, tc.want, tc.message)
			assert.False(t, conditions.Has(s.ControlPlane, clusterv1.ReadyCondition), "Cluster API would mirror it")
		})
	}
}

func (f *fixture) patch(t *testing.T, object client.Object, change func()) {
	t.Helper()
	before := object.DeepCopyObject().(client.Object)
	change()
	require.NoError(t, env.Client.Patch(t.Context(), object, client.MergeFrom(before)))
}

func TestReconcile_InvalidSpecFailsKStatusUntilItChanges(t *testing.T) {
	t.Parallel()
	f := newFixture(t, setUnknownFlag)
	kstatus.Require(t, f.controlPlane, kstatus.InProgress, "")

	// kstatus must see the stall although the reconcile fails.
	denied := errors.New("denied by a policy")
	f.Client = envtest.FailOn(env.Client, envtest.Create, 1, denied)
	_, err := f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
	require.ErrorIs(t, err, denied)
	env.Refresh(t, f.controlPlane)
	kstatus.Require(t, f.controlPlane, kstatus.Failed, "cloud-provider")

	f.patch(t, f.controlPlane, func() { f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.KubeAPIServerArg = nil })
	kstatus.Require(t, f.controlPlane, kstatus.InProgress, "")
	f.run(t, 1)
	kstatus.Require(t, f.controlPlane, kstatus.InProgress, "Scaling up")
}

func TestReconcile_PauseNeverDelaysKStatus(t *testing.T) {
	t.Parallel()
	for name, owned := range map[string]bool{"owned": true, "created with a paused Cluster": false} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, func(controlPlane *controlplanev1.KThreesControlPlane) {
				if !owned {
					controlPlane.OwnerReferences = nil
				}
			})
			f.run(t, 1)
			assert.Equal(t, !owned, conditions.GetReason(f.controlPlane, controlplanev1.ReconcilingCondition) == controlplanev1.WaitingForClusterReason)
			kstatus.Require(t, f.controlPlane, kstatus.InProgress, "")

			f.patch(t, f.cluster, func() { f.cluster.Spec.Paused = new(true) })
			f.patch(t, f.controlPlane, func() { f.controlPlane.Spec.Replicas = new(int32(5)) })
			f.run(t, 1)
			kstatus.Require(t, f.controlPlane, kstatus.Current, "")
			assert.Less(t, f.controlPlane.Status.ObservedGeneration, f.controlPlane.Generation, "the change was not reconciled")
			f.counter.Reset()
			f.run(t, 2)
			assert.Empty(t, f.counter.Writes())

			f.patch(t, f.cluster, func() { f.cluster.Spec.Paused = nil })
			f.run(t, 1)
			kstatus.Require(t, f.controlPlane, kstatus.InProgress, "")
		})
	}
}
