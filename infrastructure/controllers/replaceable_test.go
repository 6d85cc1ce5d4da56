package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
)

func TestReplaceable_FollowsTheSparesTheOtherServersAndTheEndpoint(t *testing.T) {
	t.Parallel()
	f := newFixture(t).start()
	f.addDisk(t, "a")
	f.addDisk(t, "b")
	_, server := f.provision("a")
	await := func(reason string, replaceable bool) {
		t.Helper()
		f.until(server, func() bool { return conditions.GetReason(server, existinghosts.ReplaceableCondition) == reason })
		assert.Equal(t, replaceable, conditions.IsTrue(server, existinghosts.ReplaceableCondition))
	}
	makeServer := func(machine *infrav1.KThreesSSHMachine) {
		f.patch(machine, func() { machine.Labels[clusterv1.MachineControlPlaneLabel] = "" })
	}
	makeServer(server)
	await(existinghosts.NoSpareHostReason, false)
	f.addHost("b")
	await(existinghosts.SpareHostReason, true)

	other := f.addMachine("b")
	f.await(other, clusterv1.ReadyReason)
	await(existinghosts.NoSpareHostReason, false)
	assert.Nil(t, conditions.Get(other, existinghosts.ReplaceableCondition), "a worker")
	makeServer(other)
	await(existinghosts.OtherServersReason, true)
	f.deleteMachine(other)
	await(existinghosts.SpareHostReason, true)

	f.patch(f.cluster, func() { f.cluster.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{Host: "192.0.2.11", Port: 6443} })
	await(existinghosts.EndpointAddressReason, false)
}
