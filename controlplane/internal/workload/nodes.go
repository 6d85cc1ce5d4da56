package workload

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// RequestRemoval annotates a Node so that K3s removes its etcd member. It returns a conflict error if the given Node is stale.
// This prevents a second request for a member that is already removed, which K3s would never acknowledge.
func RequestRemoval(ctx context.Context, c Cluster, node *corev1.Node, member *k3s.Member) error {
	after := node.DeepCopy()
	metav1.SetMetaDataAnnotation(&after.ObjectMeta, k3s.EtcdRemoveAnnotation, "true")
	if member != nil && k3s.EtcdMemberName(node) == "" {
		// K3s ignores a removal request unless the Node has the member's name and address. This server failed before K3s set
		// those annotations, so set them here.
		after.Annotations[k3s.EtcdNodeNameAnnotation] = member.Name
		after.Annotations[k3s.EtcdNodeAddressAnnotation] = etcd.PeerHost(member)
	}
	if err := c.PatchNode(ctx, node, after); err != nil {
		return fmt.Errorf("requesting the removal of the etcd member of Node %s: %w", node.Name, err)
	}
	return nil
}

// CancelRemoval removes the annotation that [RequestRemoval] set.
func CancelRemoval(ctx context.Context, c Cluster, node *corev1.Node) error {
	after := node.DeepCopy()
	delete(after.Annotations, k3s.EtcdRemoveAnnotation)
	if err := c.PatchNode(ctx, node, after); err != nil {
		return fmt.Errorf("canceling the removal of the etcd member of Node %s: %w", node.Name, err)
	}
	return nil
}

// CreatePlaceholder requests the removal of an etcd member that has no Node. K3s accepts such a request only as an annotation on
// a Node, so this function creates a placeholder Node. It does nothing if the member turns out to have a Node.
func CreatePlaceholder(ctx context.Context, c Cluster, member *k3s.Member) (created bool, err error) {
	nodes, err := c.AllNodes(ctx)
	if err != nil {
		return false, err
	}
	// A Node with the member's address belongs to that member, because no two etcd members can have the same address.
	hasAddress := func(a corev1.NodeAddress) bool { return a.Address == etcd.PeerHost(member) }
	for i := range nodes {
		if k3s.EtcdMemberName(&nodes[i]) == member.Name || slices.ContainsFunc(nodes[i].Status.Addresses, hasAddress) {
			return false, nil
		}
	}
	if err := c.CreateNode(ctx, PlaceholderNode(member)); err != nil {
		return false, fmt.Errorf("creating a placeholder Node for etcd member %s: %w", member.Name, err)
	}
	return true, nil
}

// PlaceholderNode returns an unschedulable Node whose annotations request that K3s remove the given etcd member. The Node has the
// control plane label, because the operator caches only Nodes with that label.
func PlaceholderNode(member *k3s.Member) *corev1.Node {
	return &corev1.Node{
		Name:   "orphan-" + member.Name,
		Labels: map[string]string{k3s.ControlPlaneLabel: "true", k3s.EtcdLabel: "true", controlplanev1.PlaceholderNodeLabel: ""},
		Annotations: map[string]string{
			k3s.EtcdNodeNameAnnotation:    member.Name,
			k3s.EtcdNodeAddressAnnotation: etcd.PeerHost(member),
			k3s.EtcdRemoveAnnotation:      "true",
		},
		Spec: corev1.NodeSpec{
			Unschedulable: true,
			Taints:        []corev1.Taint{{Key: controlplanev1.PlaceholderNodeLabel, Effect: corev1.TaintEffectNoExecute}},
		},
	}
}
