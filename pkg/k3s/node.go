package k3s

import (
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// ControlPlaneLabel marks the Nodes of servers. K3s before 1.34 also set the "master" role label.
	ControlPlaneLabel = "node-role.kubernetes.io/control-plane"

	// EtcdLabel marks the Nodes of servers with an embedded etcd.
	EtcdLabel = "node-role.kubernetes.io/etcd"

	// EtcdNodeNameAnnotation on a Node holds the name of its etcd member.
	EtcdNodeNameAnnotation = "etcd.k3s.cattle.io/node-name"

	// EtcdNodeAddressAnnotation on a Node holds the address of its etcd member.
	EtcdNodeAddressAnnotation = "etcd.k3s.cattle.io/node-address"

	// EtcdRemoveAnnotation is the Node annotation that makes K3s remove the Node's etcd member when it is set to "true".
	EtcdRemoveAnnotation = "etcd.k3s.cattle.io/remove"

	// EtcdRemovedNodeNameAnnotation on a Node holds the name of the member that K3s removed.
	EtcdRemovedNodeNameAnnotation = "etcd.k3s.cattle.io/removed-node-name"

	// EtcdLease is the name of a Lease in kube-system. The server that holds it runs the controller that removes etcd members.
	EtcdLease = "k3s-etcd"

	// EtcdIsVoterCondition is the Node condition that reports whether the Node's etcd member is a healthy voting member. K3s
	// updates it from the server that is the etcd leader.
	EtcdIsVoterCondition corev1.NodeConditionType = "EtcdIsVoter"
)

// CertificateLifetime is the validity period of the certificates that K3s issues when a server first starts. K3s renews them on later
// starts.
const CertificateLifetime = 365 * 24 * time.Hour

// maxVoterHeartbeatLag is how far a Node's EtcdIsVoter heartbeat may lag behind the newest one before it is stale. K3s renews the heartbeat
// every five minutes.
const maxVoterHeartbeatLag = 7 * time.Minute

// IsControlPlaneNode reports whether a Node belongs to a server. It works for every K3s version.
func IsControlPlaneNode(node *corev1.Node) bool {
	_, ok := node.Labels[ControlPlaneLabel]
	return ok
}

// EtcdMemberName returns the name of the Node's etcd member, or "" if the Node has none.
func EtcdMemberName(node *corev1.Node) string {
	return node.Annotations[EtcdNodeNameAnnotation]
}

// LeftEtcd reports whether K3s has removed the Node's member from the etcd cluster.
func LeftEtcd(node *corev1.Node) bool {
	return EtcdMemberName(node) == "" && node.Annotations[EtcdRemovedNodeNameAnnotation] != ""
}

// NodeReady returns the status of the Node's Ready condition, or Unknown if the condition is missing.
func NodeReady(node *corev1.Node) metav1.ConditionStatus {
	if c := nodeCondition(node, corev1.NodeReady); c != nil {
		return metav1.ConditionStatus(c.Status)
	}
	return metav1.ConditionUnknown
}

// VoterHeartbeat returns the last heartbeat time of the Node's EtcdIsVoter condition, or the zero time if the condition is
// missing.
func VoterHeartbeat(node *corev1.Node) time.Time {
	if c := nodeCondition(node, EtcdIsVoterCondition); c != nil {
		return c.LastHeartbeatTime.Time
	}
	return time.Time{}
}

// Voter returns the status and message of the Node's EtcdIsVoter condition. The status is True if the Node's etcd member is a
// healthy voting member, and Unknown if the condition is missing or stale.
//
// Pass the newest [VoterHeartbeat] of all Nodes as the second argument. The condition is stale if its own heartbeat is much
// older.
func Voter(node *corev1.Node, last time.Time) (status metav1.ConditionStatus, message string) {
	c := nodeCondition(node, EtcdIsVoterCondition)
	if c == nil {
		return metav1.ConditionUnknown, "the Node has no EtcdIsVoter condition yet"
	}
	if last.Sub(c.LastHeartbeatTime.Time) > maxVoterHeartbeatLag {
		return metav1.ConditionUnknown, "the heartbeat of the Node's EtcdIsVoter condition stopped at " + c.LastHeartbeatTime.UTC().Format(time.RFC3339)
	}
	return metav1.ConditionStatus(c.Status), c.Message
}

// DownSince returns the time at which the Node stopped being ready or, for a ready Node, at which its etcd member became
// unhealthy. It returns false if neither has happened.
func DownSince(node *corev1.Node) (time.Time, bool) {
	if c := nodeCondition(node, corev1.NodeReady); c != nil && c.Status != corev1.ConditionTrue {
		return c.LastTransitionTime.Time, true
	}
	if c := nodeCondition(node, EtcdIsVoterCondition); c != nil && c.Status == corev1.ConditionFalse {
		return c.LastTransitionTime.Time, true
	}
	return time.Time{}, false
}

func nodeCondition(node *corev1.Node, conditionType corev1.NodeConditionType) *corev1.NodeCondition {
	for i := range node.Status.Conditions {
		if node.Status.Conditions[i].Type == conditionType {
			return &node.Status.Conditions[i]
		}
	}
	return nil
}
