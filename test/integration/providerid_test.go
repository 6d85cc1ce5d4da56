package integration

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The docker provider sets a Node's provider ID only after the control plane is initialized. An operator that waited
// for a Node reference would deadlock with it.
func TestInitialization_NeedsNoProviderID(t *testing.T) {
	t.Parallel()
	s := newFixture(t)
	s.servers.withoutProviderIDs.Store(true)
	s.startManager(managerSettings{})
	s.await("the initialization", func() {}, func() error {
		cluster := &clusterv1.Cluster{}
		require.NoError(t, s.env.Client.Get(background, s.key(), cluster))
		if !conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition) {
			return errors.New("the control plane is not initialized")
		}
		return nil
	})

	machine, node := list(s, &clusterv1.MachineList{}).Items[0], &corev1.Node{}
	require.False(t, machine.Status.NodeRef.IsDefined())
	s.await("the Node", func() {}, func() error { return env.Client.Get(background, client.ObjectKey{Name: machine.Name}, node) })
	patch := client.MergeFrom(node.DeepCopy())
	node.Spec.ProviderID = providerPrefix + machine.Name
	require.NoError(t, env.Client.Patch(background, node, patch))
	s.awaitSettled(1, 0)
}
