//go:build e2e

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	autoscalingv1 "k8s.io/api/autoscaling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// TestMachinePool_FollowsTheAutoscalerAndItsVersion does with a pool what the cluster autoscaler does: it knows a Node
// by its provider id, marks the Machine that is to go, and resizes by the subresource "scale".
func TestMachinePool_FollowsTheAutoscalerAndItsVersion(t *testing.T) {
	parallel(t, 2)
	c := newClusterAt(t, management, "pool", version135, 1, 0)
	c.createMachinePool(version134)
	c.awaitSettled(1, 1)
	token := c.tokenSecret().Data["value"]

	c.scalePool(2)
	c.awaitSettled(1, 2)
	unneeded := c.machineOf(c.poolNodes()[0])
	c.patch(unneeded, fmt.Sprintf(`{"metadata":{"annotations":{%q:"yes"}}}`, clusterv1.DeleteMachineAnnotation))
	c.scalePool(1)
	c.awaitMachineGone(unneeded.Name)
	c.awaitSettled(1, 1)

	node := c.poolNodes()[0]
	require.Equal(t, version134, node.version)
	old := c.machineOf(node)
	c.patch(get(c, &clusterv1.MachinePool{}), fmt.Sprintf(`{"spec":{"template":{"spec":{"version":%q}}}}`, version135))
	c.awaitMachineGone(old.Name)
	c.awaitSettled(1, 1)
	require.Equal(t, version135, c.poolNodes()[0].version)
	c.requireSecretsKept(token)
}

// createMachinePool creates a MachinePool of one machine.
func (c *cluster) createMachinePool(version string) {
	c.t.Helper()
	meta := metav1.ObjectMeta{Namespace: c.namespace, Name: c.name}
	for _, object := range []client.Object{
		&infrav1.SandboxMachinePool{ObjectMeta: meta},
		&bootstrapv1.KThreesConfig{ObjectMeta: meta, Spec: bootstrapv1.KThreesConfigSpec{
			AgentConfig: bootstrapv1.AgentConfig{ProviderID: "{{ ds.meta_data.provider_id }}"},
		}},
		&clusterv1.MachinePool{ObjectMeta: meta, Spec: clusterv1.MachinePoolSpec{
			ClusterName: c.name,
			Replicas:    new(int32(1)),
			Template: clusterv1.MachineTemplateSpec{Spec: clusterv1.MachineSpec{
				ClusterName:       c.name,
				Version:           version,
				Bootstrap:         clusterv1.Bootstrap{ConfigRef: c.ref(bootstrapv1.GroupVersion.Group, "KThreesConfig")},
				InfrastructureRef: c.ref(infrav1.GroupVersion.Group, "SandboxMachinePool"),
			}},
		}},
	} {
		c.create(context.Background(), object)
	}
}

// scalePool changes the number of machines as autoscalers do.
func (c *cluster) scalePool(replicas int32) {
	c.t.Helper()
	ctx, pool, scale := context.Background(), get(c, &clusterv1.MachinePool{}), &autoscalingv1.Scale{}
	require.NoError(c.t, c.at.Client.SubResource("scale").Get(ctx, pool, scale))
	require.Equal(c.t, *pool.Spec.Replicas, scale.Status.Replicas)
	patch := client.RawPatch(types.MergePatchType, fmt.Appendf(nil, `{"spec":{"replicas":%d}}`, replicas))
	require.NoError(c.t, c.at.Client.SubResource("scale").Patch(ctx, pool, patch))
}

// poolNode is what an autoscaler sees of a Node.
type poolNode struct{ providerID, version string }

// poolNodes are the Nodes of the workers.
func (c *cluster) poolNodes() []poolNode {
	c.t.Helper()
	nodes, err := c.workload.Nodes(context.Background())
	require.NoError(c.t, err)
	var found []poolNode
	for i := range nodes {
		if !k3s.IsControlPlaneNode(&nodes[i]) {
			found = append(found, poolNode{nodes[i].Spec.ProviderID, nodes[i].Status.NodeInfo.KubeletVersion})
		}
	}
	require.NotEmpty(c.t, found)
	return found
}

// machineOf finds the Machine of a Node.
func (c *cluster) machineOf(node poolNode) *clusterv1.Machine {
	c.t.Helper()
	for _, machine := range c.machines() {
		if machine.Spec.ProviderID == node.providerID {
			return &machine
		}
	}
	require.Failf(c.t, "no Machine", "has the provider id %s", node.providerID)
	return nil
}
