package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

const (
	// Finalizer blocks the deletion of a KThreesControlPlane until its Machines are deleted.
	Finalizer = "kthrees.controlplane.cluster.x-k8s.io"

	// ManagedLabel marks the Secrets that this operator created. The operator never changes the data in a Secret without this
	// label, only its metadata.
	ManagedLabel = "controlplane.cluster.x-k8s.io/k3s-managed"

	// InitializedAnnotation on a KThreesControlPlane records that cluster initialization has started. It is written before the
	// token or CAs are given to any machine. It is an annotation because backups do not preserve the status. The JSON value holds
	// the start time, the first Machine, the CA fingerprints, whether the API server was ever reachable, and the last etcd restore.
	InitializedAnnotation = "controlplane.cluster.x-k8s.io/k3s-initialized"

	// TokenVerifiedAnnotation on the token Secret marks the token as safe to give to new machines. It is set when the servers have
	// accepted the token, or when no server exists yet. The value is a signature, which becomes invalid if the token or the server
	// CA changes.
	TokenVerifiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-verified"

	// TokenCAHashAnnotation on the token Secret holds the hash that the server CA had when the token was verified. If the server
	// CA's hash no longer matches, the token is not given to new machines, because they would fail to join.
	TokenCAHashAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-ca-hash" //nolint:gosec // the name of an annotation

	// TokenMatchedCAHashesAnnotation on the token Secret keeps secure-format tokens (K10...) valid after a CA rotation. Such a
	// token embeds the server CA's hash, which a rotation changes. The annotation is a comma-separated list of the embedded hashes
	// that have matched the server CA in the past and are therefore still accepted.
	TokenMatchedCAHashesAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-matched-ca-hashes" //nolint:gosec // the name of an annotation

	// AllowInitAnnotation can be set to "true" on a KThreesControlPlane to allow a new, empty cluster to be initialized after all
	// servers were lost. The operator removes the annotation once it has been used, or when the API server becomes reachable again.
	AllowInitAnnotation = "controlplane.cluster.x-k8s.io/k3s-allow-init"

	// SnapshotsAnnotation on a KThreesControlPlane records the newest etcd snapshots as JSON, so that they can be found after the
	// cluster is lost.
	SnapshotsAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshots"

	// RecordsRevisionAnnotation on a KThreesControlPlane is a revision number for the annotations in which the operator stores its
	// state, such as InitializedAnnotation. The Secret <cluster>-k3s-records holds a backup of those annotations. If this revision
	// is missing or lower than the backup's, the annotations are restored from the Secret.
	RecordsRevisionAnnotation = "controlplane.cluster.x-k8s.io/k3s-records-revision"

	// PreTerminateHookAnnotation on a control plane Machine delays the deletion of its infrastructure until its etcd member is
	// removed. Servers with an external datastore do not have it.
	PreTerminateHookAnnotation = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-etcd"

	// EtcdMemberAnnotation on a control plane Machine records the name of its etcd member.
	EtcdMemberAnnotation = "controlplane.cluster.x-k8s.io/k3s-etcd-member"

	// PlaceholderNodeLabel marks a placeholder Node. K3s removes an etcd member through its Node object, so the operator creates a
	// placeholder if the real Node has already been deleted. The placeholder also has a taint with this key.
	PlaceholderNodeLabel = "controlplane.cluster.x-k8s.io/k3s-placeholder-node"

	// RemediationInProgressAnnotation on a KThreesControlPlane tracks an ongoing remediation. It is set before the unhealthy
	// Machine is deleted, and removed once the control plane has the desired number of replicas again. The JSON value holds the
	// Machine's name, the time and the retry count.
	RemediationInProgressAnnotation = "controlplane.cluster.x-k8s.io/remediation-in-progress"

	// RemediationForAnnotation on a replacement Machine records the remediation that created it, so that consecutive failures can be
	// counted.
	RemediationForAnnotation = "controlplane.cluster.x-k8s.io/remediation-for"
)
