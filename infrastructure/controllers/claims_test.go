package controllers

import (
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func TestProvider_ClaimsCleansAndReusesAHost(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		f := newFixture(t).start()
		d := f.addDisk(t, "a")
		d.Shell = shell
		unused := d.Files("/etc", "/var", "/run")
		host, first := f.provision("a")
		assert.Equal(t, []clusterv1.MachineAddress{{Type: clusterv1.MachineInternalIP, Address: "192.0.2.11"}}, first.Status.Addresses[1:])
		assert.Contains(t, d.Run("sh", "-c", "! sh /var/lib/cluster-api-k3s/cleanup.sh"), "nothing was removed", "k0smotron's call")

		second := f.addMachine("second")
		f.await(second, infrav1.WaitingForHostReason)
		f.deleteMachine(first)
		f.await(second, clusterv1.ReadyReason)
		assert.NotEqual(t, first.Spec.ProviderID, second.Spec.ProviderID)

		// The host waits for its machine.
		f.delete(host)
		f.deleteMachine(second)
		f.awaitGone(host)
		f.awaitGone(second)
		assert.Equal(t, unused, d.Files("/etc", "/var", "/run"), shell)
	}
}

func TestProvider_SkipsHostsThatHaveChangedSinceTheirCheck(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	stopped, used := f.addDisk(t, "a"), f.addDisk(t, "b")
	a, b := f.addHost("a"), f.addHost("b")
	f.awaitState(a, infrav1.HostAvailable)
	f.awaitState(b, infrav1.HostAvailable)
	f.routes.Delete("a")
	stopped.Write(tokenFile, "own")
	used.Write(tokenFile, "own")
	f.addDisk(t, "c")
	f.provision("c")
	assert.Contains(t, f.await(b, infrav1.UnfitReason), tokenFile)

	f.routes.Store("a", stopped.server.Address)
	f.await(a, infrav1.UnfitReason)
	assert.Equal(t, "ownown", stopped.Read(tokenFile)+used.Read(tokenFile))
}

func TestProvider_GivesOneHostToOneOfTwoNamespaces(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	g := f.addNamespace(t).start()
	d := f.addDisk(t, "a", "alias")
	a, alias := f.addHost("a"), g.addHost("alias")
	f.awaitState(a, infrav1.HostAvailable)
	g.awaitState(alias, infrav1.HostAvailable)
	winner, loser := f.addMachine("m"), g.addMachine("m")
	f.until(a, func() bool { return a.Status.State != infrav1.HostAvailable })
	if a.Status.State != infrav1.HostClaimed {
		g, alias = f, a
		winner, loser = loser, winner
	}
	f.await(winner, clusterv1.ReadyReason)
	f.await(alias, infrav1.UnknownClaimReason)
	g.deleteMachine(loser)
	g.awaitGone(loser)
	assert.Equal(t, winner.Spec.ProviderID+"\n", d.Read(taskhost.Starts))
	assert.FileExists(t, d.Path(tokenFile))
}

func TestProvider_RebuildsClaimsAfterARestore(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	kept, cleaned := f.addDisk(t, "a"), f.addDisk(t, "b")
	_, a := f.provision("a")
	_, b := f.provision("b")

	// The hosts come from Git, without their annotations.
	g := f.addNamespace(t).start()
	host := g.addHost("a")
	g.await(host, infrav1.UnknownClaimReason)
	a, b = g.restoreMachine(a), g.restoreMachine(b)
	g.awaitState(host, infrav1.HostClaimed)
	g.until(a, func() bool { return len(a.Status.Addresses) > 0 })
	g.await(b, clusterv1.ReadyReason)
	assert.Empty(t, b.Status.Addresses, "its claim has not been read")

	g.addHost("b")
	g.deleteMachine(b)
	g.awaitGone(b)
	assert.NoFileExists(t, cleaned.Path(tokenFile))
	assert.FileExists(t, kept.Path(tokenFile))
	assert.Equal(t, a.Spec.ProviderID+"\n", kept.Read(taskhost.Starts))
}

func TestProvider_ErasesNothingForAMachineOfAnOlderBackup(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	saved, stale := f.provision("a")
	f.deleteMachine(stale)
	f.await(f.addMachine("successor"), clusterv1.ReadyReason)
	files := d.Files("/etc", "/var")

	for _, phase := range []claim.Phase{claim.Reserved, claim.Claimed, claim.Released} {
		g := f.addNamespace(t)
		host, machine := g.addHost("a"), g.restoreMachine(stale)
		g.patch(host, func() { claim.Claim{ID: stale.Spec.ProviderID, Machine: stale.Name, Phase: phase}.SetOn(host) })
		host.Status = saved.Status
		require.NoError(t, env.Client.Status().Update(t.Context(), host))
		g.start().await(machine, infrav1.ClaimLostReason)
		assert.Empty(t, machine.Status.Addresses)
		g.deleteMachine(machine)
		g.awaitGone(machine)
		assert.Contains(t, g.await(host, infrav1.UnknownClaimReason), "successor")
		assert.Equal(t, files, d.Files("/etc", "/var"), phase)
	}
}

func TestConclude_KeepsARunningMachinesReservationWhileItsHostIsUnreachable(t *testing.T) {
	m := claimedScope()
	reservation := claim.Claim{ID: testID, Machine: "m", Phase: claim.Reserved}
	reservation.SetOn(m.host)
	s := hostScope{host: m.host, machines: []infrav1.KThreesSSHMachine{*m.machine}}
	assert.Equal(t, reservation, s.conclude(hostops.Report{}, &refusal.Error{}).claim)
}

func TestProvider_RetriesAFailedBootstrapWithoutQuotingItsOutput(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	d := f.addDisk(t, "a")
	d.Write("/test/broken", "")
	f.addHost("a")
	machine := f.addMachine("m")
	message := f.await(machine, infrav1.BootstrapFailedReason)
	assert.Contains(t, message, "status 1")
	assert.NotContains(t, message, "hunter2")
	assert.Nil(t, machine.Status.Initialization.Provisioned)
	d.Remove("/test/broken")
	f.await(machine, clusterv1.ReadyReason)
}

func TestProvider_SendsOnlyItsOwnBootstrapData(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	d := f.addDisk(t, "a")
	f.addHost("a")
	machine, data := f.addMachine("m"), &corev1.Secret{ObjectMeta: f.meta("m")}
	f.patch(data, func() { data.StringData = map[string]string{"value": "#cloud-config\n" + installation} })
	f.start().await(machine, infrav1.UnsupportedReason)
	assert.Empty(t, d.Read(taskhost.Starts))

	d.Write(tokenFile, "installed by hand")
	f.deleteMachine(machine)
	f.awaitGone(machine)
	assert.FileExists(t, d.Path(tokenFile), "the bootstrap never began")
}

func TestProvider_ContinuesAfterEachLostResponse(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	// lifecycle reports whether the loss has happened.
	lifecycle := func(session, write int32) bool {
		f := newFixture(t)
		var writes atomic.Int32
		defer f.startIn(f.cluster.Namespace, func() error {
			if writes.Add(1) == write {
				return assert.AnError
			}
			return nil
		})()
		d := f.addDisk(t, "a")
		d.untilLoss.Store(session)
		unused := d.Files("/etc", "/var")
		host, machine := f.provision("a")
		f.deleteMachine(machine)
		f.awaitGone(machine)
		f.awaitState(host, infrav1.HostAvailable)
		require.Equal(t, unused, d.Files("/etc", "/var"), "session %d, write %d", session, write)
		return d.untilLoss.Load() <= 0 && writes.Load() >= write
	}
	for session := int32(1); lifecycle(session, 0); session++ {
		require.Less(t, session, int32(20))
	}
	for write := int32(1); lifecycle(0, write); write++ {
		require.Less(t, write, int32(50))
	}
}
