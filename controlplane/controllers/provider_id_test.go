package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// unmatch gives the Node of a server a provider ID, with which Cluster API sets no nodeRef.
func unmatch(s *scope, name, providerID string) *scope {
	s.Machines[name].Status = clusterv1.MachineStatus{}
	s.workload.Nodes[name].Spec.ProviderID = providerID
	return s
}

func TestReconciling_NamesANodeWithoutItsProviderID(t *testing.T) {
	withReplicas := func(s *scope, replicas int32) *scope {
		s.ControlPlane.Spec.Replicas = &replicas
		return s
	}
	rollout := withReplicas(testScope(2), 1)
	rollout.ControlPlane.Spec.Version, rollout.Machines["m1"].Spec.Version = nextPatch, nextPatch

	// Without etcd, only the name or the address identifies the Node.
	database := unmatch(testScope(2), "m1", "")
	useDatabase(database)
	for _, config := range database.Configs {
		config.Spec = database.ControlPlane.Spec.KThreesConfigSpec
	}
	database.Machines["m1"].Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: "192.0.2.1"}}
	node := database.workload.Nodes["m1"]
	node.Name, node.Status.Addresses = "ip-1", []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: "192.0.2.1"}}
	database.workload.Nodes[node.Name] = node
	delete(database.workload.Nodes, "m1")

	for name, tc := range map[string]struct {
		scope *scope
		want  string
	}{
		"the only server": {unmatch(testScope(1), "m0", ""), "Node m0 has registered without the provider ID sandbox:///m0"},
		"the last server": {unmatch(testScope(3), "m2", ""), "Node m2 has registered without the provider ID sandbox:///m2"},
		"scaling up":      {withReplicas(unmatch(testScope(1), "m0", ""), 3), "Node m0 has registered without the provider ID sandbox:///m0"},
		"a rollout":       {unmatch(rollout, "m1", ""), "Node m1 has registered without the provider ID sandbox:///m1"},
		"a different ID":  {unmatch(testScope(1), "m0", "k3s://m0"), `Node m0 has registered with the provider ID "k3s://m0" instead of sandbox:///m0`},
		"a database":      {database, "Node ip-1 has registered without the provider ID sandbox:///m1"},
	} {
		t.Run(name, func(t *testing.T) {
			reportConditions(tc.scope)
			assert.Contains(t, conditions.GetMessage(tc.scope.ControlPlane, controlplanev1.ReconcilingCondition), tc.want)
			assert.Contains(t, conditions.GetMessage(tc.scope.ControlPlane, controlplanev1.MachinesReadyCondition), tc.want)
		})
	}
}

func TestProviderIDMatches_PassesWhileAControllerHasYetToAct(t *testing.T) {
	s := unmatch(testScope(1), "m0", "sandbox:///m0")
	assert.Nil(t, providerIDMatches(s, s.Machines["m0"]), "Cluster API will set the nodeRef")

	unmatch(s, "m0", "").Machines["m0"].Spec.ProviderID = ""
	assert.Nil(t, providerIDMatches(s, s.Machines["m0"]), "the infrastructure provider may set both IDs")
}
