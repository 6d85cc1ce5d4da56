package machines

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// A restored snapshot has the Nodes of workers that were deleted after it was taken.
func TestStaleWorkerNodes_AreNodesWhoseMachineWasDeleted(t *testing.T) {
	g := newDesired(1).Group
	c := newClient(t, &clusterv1.Machine{
		ObjectMeta: metav1.ObjectMeta{Namespace: "ns", Name: "existing", Labels: map[string]string{clusterv1.ClusterNameLabel: "c1"}},
	})
	var nodes []corev1.Node
	for name, machine := range map[string]string{"stale": "deleted", "running": "existing", "unmanaged": ""} {
		nodes = append(nodes, corev1.Node{ObjectMeta: metav1.ObjectMeta{
			Name: name, CreationTimestamp: metav1.NewTime(testTime), Annotations: map[string]string{clusterv1.MachineAnnotation: machine},
		}})
	}
	stale, err := g.StaleWorkerNodes(t.Context(), c, nodes)
	require.NoError(t, err)
	require.Len(t, stale, 1)
	assert.Equal(t, "stale", stale[0].Name)

	g.ControlPlane.CreationTimestamp = metav1.NewTime(testTime.Add(time.Minute))
	stale, err = g.StaleWorkerNodes(t.Context(), c, nodes)
	require.NoError(t, err)
	assert.Empty(t, stale, "workers that are older than the control plane object may still be running")
}
