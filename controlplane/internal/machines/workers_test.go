package machines

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// A restored snapshot has the Nodes of workers that were deleted after it was taken.
func TestStaleWorkerNodes_AreNodesWhoseMachineWasDeleted(t *testing.T) {
	g := newDesired(1).Group
	c := newClient(t, &clusterv1.Machine{
		Namespace: "ns", Name: "existing", Labels: map[string]string{clusterv1.ClusterNameLabel: "c1"},
	})
	var nodes []corev1.Node
	for name, machine := range map[string]string{"stale": "deleted", "running": "existing", "unmanaged": ""} {
		nodes = append(nodes, corev1.Node{
			Name: name, CreationTimestamp: metav1.NewTime(testTime), Annotations: map[string]string{clusterv1.MachineAnnotation: machine},
		})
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

func TestJoiningWorkers_AreThoseThatMayStillUseTheSharedToken(t *testing.T) {
	var objects []client.Object
	add := func(name string, renderedAgo time.Duration) (*clusterv1.Machine, *bootstrapv1.KThreesConfig) {
		meta := metav1.ObjectMeta{Namespace: "ns", Name: name, Labels: map[string]string{clusterv1.ClusterNameLabel: "c1"}}
		machine, config := &clusterv1.Machine{ObjectMeta: meta}, &bootstrapv1.KThreesConfig{ObjectMeta: meta}
		machine.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{Kind: bootstrapv1.KThreesConfigKind, Name: name}
		config.Annotations = map[string]string{
			clusterv1.MachineCertificatesExpiryDateAnnotation: testTime.Add(k3s.CertificateLifetime - renderedAgo).Format(time.RFC3339),
		}
		objects = append(objects, machine, config)
		return machine, config
	}
	add("booting", time.Minute)
	add("overdue", time.Hour)
	joined, _ := add("joined", time.Minute)
	joined.Status.NodeRef.Name = "joined"
	_, withoutData := add("without-data", 0)
	withoutData.Annotations = nil
	_, ownToken := add("own-token", time.Minute)
	ownToken.Annotations[bootstrapv1.DefaultJoinTokenAnnotation] = string(bootstrapv1.PerMachineJoinToken)
	pooled, _ := add("pooled", time.Hour)
	pooled.CreationTimestamp, pooled.Spec.Bootstrap = metav1.NewTime(testTime), clusterv1.Bootstrap{DataSecretName: new("")}

	joining, err := newDesired(1).JoiningWorkers(t.Context(), newClient(t, objects...), testTime)
	require.NoError(t, err)
	assert.Equal(t, []string{"booting", "pooled"}, joining)
}
