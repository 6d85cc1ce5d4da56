package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

const (
	// Finalizer keeps a KThreesControlPlane until its Machines are gone.
	Finalizer = "kthrees.controlplane.cluster.x-k8s.io"

	// ManagedLabel is the mark of this operator on each Secret that it created. Only the data of marked Secrets
	// was made by the operator; without the mark only metadata is ever written.
	ManagedLabel = "controlplane.cluster.x-k8s.io/k3s-managed"

	// InitializedAnnotation on a KThreesControlPlane records that its cluster was initialized. It is written before key
	// material is first used and survives backups, which drop the status. Its value is JSON with the time, the first
	// Machine, the fingerprints of the certificate authorities, whether the cluster ever served, and the last restore.
	InitializedAnnotation = "controlplane.cluster.x-k8s.io/k3s-initialized"

	// TokenVerifiedAnnotation on the Secret with a cluster's join token says that machines may be given the token as it
	// is: there was no server yet, or the servers accepted it. Its value fits only that token and that server CA.
	TokenVerifiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-verified"

	// TokenCAHashAnnotation on the Secret with a cluster's join token is the hash of the server CA with which the token was
	// verified. While the server CA has a different hash, machines could not join and are not given the token.
	TokenCAHashAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-ca-hash" //nolint:gosec // the name of an annotation

	// TokenMatchedCAHashesAnnotation on the Secret with a cluster's join token lists, separated by commas, the CA hashes in its
	// full-form tokens (K10...) that have matched the server CA. Those tokens stay valid when a rotation changes the CA's hash.
	TokenMatchedCAHashesAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-matched-ca-hashes" //nolint:gosec // the name of an annotation

	// AllowInitAnnotation on a KThreesControlPlane, set by the user to "true", lets the operator initialize a cluster
	// again that lost all its servers. The operator removes it once it was used, or when the API answers after all.
	AllowInitAnnotation = "controlplane.cluster.x-k8s.io/k3s-allow-init"

	// SnapshotsAnnotation on a KThreesControlPlane records the newest snapshots of the cluster's etcd, so that they are
	// known when the cluster is lost. Its value is JSON.
	SnapshotsAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshots"

	// RecordsRevisionAnnotation on a KThreesControlPlane is the revision of the records in its other annotations. The Secret
	// <cluster>-k3s-records has a copy of them, which is restored when the revision is missing or lower than the Secret's.
	RecordsRevisionAnnotation = "controlplane.cluster.x-k8s.io/k3s-records-revision"

	// PreTerminateHookAnnotation on each control plane Machine holds back the deletion of its infrastructure until
	// its etcd member was removed. Servers with an external datastore don't have it.
	PreTerminateHookAnnotation = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-etcd"

	// EtcdMemberAnnotation on a control plane Machine records the name of its etcd member.
	EtcdMemberAnnotation = "controlplane.cluster.x-k8s.io/k3s-etcd-member"

	// PlaceholderNodeLabel marks a Node of the workload cluster in the place of a lost one, so that K3s removes its etcd
	// member. It is also the key of its taint.
	PlaceholderNodeLabel = "controlplane.cluster.x-k8s.io/k3s-placeholder-node"

	// RemediationInProgressAnnotation on a KThreesControlPlane follows the replacement of an unhealthy Machine, from
	// before the deletion until there are as many Machines as replicas. Its value is JSON with the Machine, the time
	// and the number of retries.
	RemediationInProgressAnnotation = "controlplane.cluster.x-k8s.io/remediation-in-progress"

	// RemediationForAnnotation on a Machine holds the record of the remediation that it is a replacement of, so that
	// failures in a row are counted.
	RemediationForAnnotation = "controlplane.cluster.x-k8s.io/remediation-for"
)
