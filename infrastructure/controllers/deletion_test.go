package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
)

const testID = "k3s-ssh://0123456789abcdef0123456789abcdef"

// claimedScope returns a machine whose Machine waits for its deletion.
func claimedScope() *machineScope {
	s := &machineScope{
		machine: &infrav1.KThreesSSHMachine{Name: "m", Spec: infrav1.KThreesSSHMachineSpec{Host: "a", ProviderID: testID}},
		host:    &infrav1.KThreesSSHHost{Name: "a"},
		cluster: &clusterv1.Cluster{},
		owner:   &clusterv1.Machine{DeletionTimestamp: new(metav1.Now())},
	}
	claim.Claim{ID: testID, Machine: "m", Phase: claim.Claimed}.SetOn(s.host)
	conditions.Set(s.owner, deleting(clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason))
	return s
}

func TestPlanRelease_ErasesOnlyAfterTheMachinesHooks(t *testing.T) {
	now := time.Now()
	failCleanup := func(s *machineScope) {
		claim.Of(s.host).Release(now).SetOn(s.host)
		s.host.Status.State = infrav1.HostQuarantined
	}
	for name, tc := range map[string]struct {
		change          func(*machineScope)
		releases, waits bool
	}{
		"after the hooks":      {func(*machineScope) {}, true, true},
		"a dropped annotation": {func(s *machineScope) { s.host.Annotations = nil }, true, true},
		"during the hooks": {func(s *machineScope) {
			conditions.Set(s.owner, deleting(clusterv1.MachineDeletingWaitingForPreTerminateHookReason))
		}, false, true},
		"a running Machine":     {func(s *machineScope) { s.owner.DeletionTimestamp = nil }, false, false},
		"no Machine":            {func(s *machineScope) { s.owner = nil }, false, false},
		"no host":               {func(s *machineScope) { s.host = nil }, false, false},
		"a copy of the machine": {func(s *machineScope) { s.machine.Name = "copy" }, false, false},
		"a different claim":     {func(s *machineScope) { s.machine.Spec.ProviderID = "other" }, false, false},
		"during the cleanup":    {func(s *machineScope) { claim.Of(s.host).Release(now).SetOn(s.host) }, false, true},
		"an overdue cleanup":    {func(s *machineScope) { claim.Of(s.host).Release(now.Add(-cleanupTimeout)).SetOn(s.host) }, false, false},
		"a failed cleanup":      {failCleanup, false, false},
		"a failed cleanup in a teardown": {func(s *machineScope) {
			failCleanup(s)
			s.cluster.DeletionTimestamp = new(metav1.Now())
		}, false, true},
	} {
		s := claimedScope()
		tc.change(s)
		released, wait := planRelease(s, now)
		assert.Equal(t, tc.releases, released.Phase == claim.Released, name)
		assert.Equal(t, tc.waits, wait != nil, name)
	}
}

func TestProvider_EndsADeletionAndCleansTheHostLater(t *testing.T) {
	t.Parallel()
	const service = "/etc/systemd/system/k3s.service"
	for reason, fail := range map[string]func(*fixture, *disk) (repair func()){
		infrav1.UnreachableReason: func(f *fixture, d *disk) func() {
			f.routes.Delete("a")
			return func() { f.routes.Store("a", d.server.Address) }
		},
		infrav1.SecretInvalidReason: func(f *fixture, _ *disk) func() {
			f.awaitSecretHeld(true)
			f.delete(f.secret())
			require.NoError(t, env.Client.Patch(t.Context(), f.secret(), client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
			return func() { env.Create(t, f.secret()) }
		},
		infrav1.CleanupFailedReason: func(_ *fixture, d *disk) func() {
			d.Write(service, "")
			return func() { d.Remove(service) }
		},
	} {
		f := newFixture(t).start()
		d := f.addDisk(t, "a")
		host, machine := f.provision("a")
		repair := fail(f, d)
		f.deleteMachine(machine)
		// A missing Secret is reported even before the deletion.
		f.awaitState(host, infrav1.HostQuarantined)
		assert.Contains(t, f.await(host, reason), "keys")
		f.awaitGone(machine)
		env.Refresh(t, host)
		assert.Equal(t, claim.Released, claim.Of(host).Phase)

		repair()
		f.awaitState(host, infrav1.HostAvailable)
		assert.NoFileExists(t, d.Path(tokenFile))
	}
}

func TestProvider_GivesAQuarantinedHostToAReplacementAfterItsCleanup(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	_, machine := f.provision("a")
	f.routes.Delete("a")
	f.deleteMachine(machine)
	f.awaitGone(machine)

	replacement := f.addMachine("b")
	assert.Contains(t, f.await(replacement, infrav1.WaitingForHostReason), "Host a: Failed to connect")
	d.Write("/var/lib/rancher/k3s/previous", "")
	f.routes.Store("a", d.server.Address)
	f.await(replacement, clusterv1.ReadyReason)
	assert.NoFileExists(t, d.Path("/var/lib/rancher/k3s/previous"))
}

func TestProvider_ErasesNothingWithoutADeletedMachineOrDuringAMove(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	host, machine := f.provision("a")
	f.delete(machine)
	f.await(host, infrav1.UnknownClaimReason)
	assert.FileExists(t, d.Path(tokenFile))

	f.addDisk(t, "b")
	moved, machine := f.provision("b")
	f.patch(machine, func() { machine.Annotations = map[string]string{clusterctlv1.DeleteForMoveAnnotation: ""} })
	f.deleteMachine(machine)
	f.until(machine, func() bool {
		paused := conditions.Get(machine, clusterv1.PausedCondition)
		return paused.Status == metav1.ConditionTrue && paused.ObservedGeneration == machine.Generation
	})
	env.Refresh(t, moved)
	assert.Equal(t, claim.Claimed, claim.Of(moved).Phase)

	d.Run("sh", "/var/lib/cluster-api-k3s/cleanup.sh", "--force")
	f.awaitState(host, infrav1.HostAvailable)
}

// awaitSecretHeld waits until the Secret has the finalizer, or no longer has it.
func (f *fixture) awaitSecretHeld(held bool) {
	f.t.Helper()
	secret := f.secret()
	f.until(secret, func() bool { return len(secret.Finalizers) > 0 == held })
}

func TestProvider_CleansTheHostsOfATeardown(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	host, machine := f.provision("a")
	f.awaitSecretHeld(true)
	f.delete(f.secret())
	f.delete(host)
	assert.Contains(t, f.await(host, infrav1.SecretInvalidReason), "is being deleted")
	f.deleteMachine(machine)
	for _, object := range []client.Object{machine, host, f.secret()} {
		f.awaitGone(object)
	}
	assert.NoFileExists(t, d.Path(tokenFile))
}

func TestProvider_ErasesNothingInADeletedNamespace(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	host, machine := f.provision("a")
	f.awaitSecretHeld(true)
	f.delete(&corev1.Namespace{Name: host.Namespace})
	f.deleteMachine(machine)
	f.awaitGone(machine)
	for _, object := range []client.Object{f.secret(), host} {
		f.delete(object)
	}
	f.awaitGone(host)
	f.awaitGone(f.secret())
	assert.FileExists(t, d.Path(tokenFile))
}
