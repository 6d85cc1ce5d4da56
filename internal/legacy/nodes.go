package legacy

import (
	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// standInLabel is the key that v0.1.0 used for [controlplanev1.PlaceholderNodeLabel].
const standInLabel = "controlplane.cluster.x-k8s.io/k3s-stand-in"

// IsPlaceholderNode reports whether the operator, in any release, created the Node so that K3s would remove an etcd member.
func IsPlaceholderNode(node *corev1.Node) bool {
	_, current := node.Labels[controlplanev1.PlaceholderNodeLabel]
	_, old := node.Labels[standInLabel]
	return current || old
}
