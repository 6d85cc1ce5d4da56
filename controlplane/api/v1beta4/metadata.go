package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

const (
	// Finalizer blocks the deletion of a KThreesControlPlane until its Machines are deleted.
	Finalizer = "kthrees.controlplane.cluster.x-k8s.io"

	// ManagedLabel marks the Secrets that this operator created. On Secrets without the label, the operator changes only metadata.
	ManagedLabel = "controlplane.cluster.x-k8s.io/k3s-managed"

	// InitializedAnnotation on a KThreesControlPlane records that initialization has started. It is written before any key is used,
	// and survives backups, which drop the status. Its JSON value holds the time, the first Machine, the CA fingerprints, whether the
	// API server was ever reachable, and the last restore.
	InitializedAnnotation = "controlplane.cluster.x-k8s.io/k3s-initialized"

	// TokenVerifiedAnnotation on the token Secret means that the token may be given to machines, because the servers accepted it or
	// no server existed yet. The value is a signature that is valid only for that token and that server CA.
	TokenVerifiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-verified"

	// TokenCAHashAnnotation on the token Secret is the hash of the server CA that the token was verified with. If the server CA has a
	// different hash, machines could not join, so they are not given the token.
	TokenCAHashAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-ca-hash" //nolint:gosec // the name of an annotation

	// TokenMatchedCAHashesAnnotation on the token Secret is a comma-separated list of the CA hashes in its secure-format tokens
	// (K10...) that have matched the server CA. Those tokens stay valid when a rotation changes the CA hash.
	TokenMatchedCAHashesAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-matched-ca-hashes" //nolint:gosec // the name of an annotation

	// AllowInitAnnotation, when a user sets it to "true" on a KThreesControlPlane, allows a new, empty cluster to be initialized
	// after all servers were lost. The operator removes it after use, or when the API server becomes reachable again.
	AllowInitAnnotation = "controlplane.cluster.x-k8s.io/k3s-allow-init"

	// SnapshotsAnnotation on a KThreesControlPlane records the newest etcd snapshots as JSON, so that they can be found after the
	// cluster is lost.
	SnapshotsAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshots"

	// RecordsRevisionAnnotation on a KThreesControlPlane is the revision of the records in its other annotations. The Secret
	// <cluster>-k3s-records has a copy of them, which is restored when the revision is missing or lower than the Secret's.
	RecordsRevisionAnnotation = "controlplane.cluster.x-k8s.io/k3s-records-revision"

	// PreTerminateHookAnnotation on a control plane Machine delays the deletion of its infrastructure until its etcd member is
	// removed. Servers with an external datastore do not have it.
	PreTerminateHookAnnotation = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-etcd"

	// EtcdMemberAnnotation on a control plane Machine records the name of its etcd member.
	EtcdMemberAnnotation = "controlplane.cluster.x-k8s.io/k3s-etcd-member"

	// PlaceholderNodeLabel marks a Node that the operator creates to replace a deleted Node, so that K3s can remove the etcd member.
	// It is also the key of that Node's taint.
	PlaceholderNodeLabel = "controlplane.cluster.x-k8s.io/k3s-placeholder-node"

	// RemediationInProgressAnnotation on a KThreesControlPlane tracks the replacement of an unhealthy Machine, from before its
	// deletion until the replica count is restored. Its JSON value holds the Machine, the time and the retry count.
	RemediationInProgressAnnotation = "controlplane.cluster.x-k8s.io/remediation-in-progress"

	// RemediationForAnnotation on a replacement Machine records the remediation that created it, so that consecutive failures can be
	// counted.
	RemediationForAnnotation = "controlplane.cluster.x-k8s.io/remediation-for"
)
