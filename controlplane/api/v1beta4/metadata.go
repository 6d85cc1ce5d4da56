package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

const (
	// Finalizer blocks the deletion of a KThreesControlPlane until its Machines are deleted, and that of a
	// KThreesHostedControlPlane until its workers and servers are deleted.
	Finalizer = "kthrees.controlplane.cluster.x-k8s.io"

	// ManagedLabel marks the Secrets that this operator created. If a Secret lacks this label, the operator may update its metadata
	// but never changes its data.
	ManagedLabel = "controlplane.cluster.x-k8s.io/k3s-managed"

	// RecoveryLabel marks the Secret that keeps the keys of a cluster's snapshots in a bucket or its external datastore. That Secret
	// has no owner, and stays when the Cluster is deleted.
	RecoveryLabel = "controlplane.cluster.x-k8s.io/k3s-recovery"

	// HostedLabel marks the Pods, Services, claim and other objects of a KThreesHostedControlPlane. Its value is the control
	// plane's name. The operator never uses or changes such an object unless it has this label and the cluster name label.
	HostedLabel = "controlplane.cluster.x-k8s.io/k3s-hosted"

	// RevisionAnnotation on the Pod of a hosted server is a hash of the version and settings that the Pod was created with.
	RevisionAnnotation = "controlplane.cluster.x-k8s.io/k3s-revision"

	// AllowMoveAnnotation lets clusterctl move a KThreesHostedControlPlane, which the operator otherwise prevents, because a move
	// does not copy the volume. Users set it to "true". The operator of the target cluster removes it.
	AllowMoveAnnotation = "controlplane.cluster.x-k8s.io/k3s-allow-move"

	// InfrastructureManager is the value of the annotation cluster.x-k8s.io/managed-by with which users let the operator set the
	// endpoint of a hosted cluster's infrastructure cluster, and mark it as provisioned.
	InfrastructureManager = "capk3s"

	// InitializedAnnotation is set on a KThreesControlPlane when cluster initialization starts, before any machine receives the
	// join token or the CAs. Its JSON value holds the start time, the first Machine, the CA fingerprints, whether the API server
	// was ever reachable, and the last etcd restore. This state is not kept in the status, because backups do not preserve the
	// status.
	InitializedAnnotation = "controlplane.cluster.x-k8s.io/k3s-initialized"

	// TokenVerifiedAnnotation on the join token Secret means that the token can be given to new machines. It is set once the
	// servers have accepted the token, or immediately if no server exists yet. Its value is a signature of the token, computed with
	// the server CA's private key, so it becomes invalid if the token or that key changes. While the servers reject an overwritten token, it signs that
	// data together with the previous token in the Secret <cluster>-snapshot-tokens, which new machines then get.
	TokenVerifiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-verified"

	// TokenCAHashAnnotation on the join token Secret records the hash of the server CA at the time the servers accepted the token.
	// If the server CA has a different hash now, new machines would fail to join, so they are not given the token.
	TokenCAHashAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-ca-hash" //nolint:gosec // the name of an annotation

	// TokenMatchedCAHashesAnnotation on the join token Secret keeps the token usable after a CA rotation. A token in the K3s secure
	// format (K10...) embeds a hash of the server CA, which no longer matches once that CA is rotated. The annotation is a
	// comma-separated list of hashes that matched before, and the operator keeps accepting a token with one of them.
	TokenMatchedCAHashesAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-matched-ca-hashes" //nolint:gosec // the name of an annotation

	// CopyInUseAnnotation on the Secret <cluster>-ca-copy means that the cluster uses the CAs in that copy, because a CA Secret is
	// missing, is invalid, or has keys that no server has confirmed.
	CopyInUseAnnotation = "controlplane.cluster.x-k8s.io/k3s-copy-in-use"

	// AllowInitAnnotation allows the operator to initialize a new, empty cluster after all servers were lost. Users set it to
	// "true" on the KThreesControlPlane. The operator removes it after use, or if the existing cluster's API server becomes
	// reachable again.
	AllowInitAnnotation = "controlplane.cluster.x-k8s.io/k3s-allow-init"

	// SnapshotsAnnotation on a KThreesControlPlane records the newest etcd snapshots as JSON, so that they can be found after the
	// cluster is lost.
	SnapshotsAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshots"

	// TokenRotationAnnotation on a KThreesControlPlane records the running or most recent token rotation as JSON. It identifies
	// tokens only by their hashes.
	TokenRotationAnnotation = "controlplane.cluster.x-k8s.io/k3s-token-rotation" //nolint:gosec // the name of an annotation

	// InPlaceUpdateAnnotation on a KThreesControlPlane records the running in-place update of a server as JSON, or the failure that
	// has stopped the rollout. On a worker Machine, it records that worker's update.
	InPlaceUpdateAnnotation = "controlplane.cluster.x-k8s.io/k3s-in-place-update"

	// LastInPlaceUpdateAnnotation on a server's KThreesConfig holds the ID of the last in-place update that its spec reflects.
	LastInPlaceUpdateAnnotation = "controlplane.cluster.x-k8s.io/k3s-last-in-place-update"

	// RestartedAfterAnnotation on a server's Machine holds a time, in RFC 3339, after which the operator restarted K3s in place. The
	// Machine is up to date for a spec.rollout.after up to that time, with every strategy.
	RestartedAfterAnnotation = "controlplane.cluster.x-k8s.io/k3s-restarted-after"

	// FailedStartAnnotation on a server's Machine records that K3s exited soon after it had registered its Node, and has not worked
	// since. The operator may delete such a Machine as soon as it is outdated, with every strategy.
	FailedStartAnnotation = "controlplane.cluster.x-k8s.io/k3s-failed-start"

	// EncryptionStepAnnotation is on a paused control plane while "clusterctl k3s up" encrypts the cluster's Secrets. It has the number
	// of the current step.
	EncryptionStepAnnotation = "controlplane.cluster.x-k8s.io/k3s-encryption-step"

	// ProtectLocalVolumesAnnotation lets a Machine be deleted with its local volumes, without the user's consent. Users set it to
	// "false" in the Machines' template. With any other value, or without it, the deletion waits.
	ProtectLocalVolumesAnnotation = "controlplane.cluster.x-k8s.io/k3s-protect-local-volumes"

	// DeleteLocalVolumesAnnotation ends that wait. Users set it to "true" on the Machine.
	DeleteLocalVolumesAnnotation = "controlplane.cluster.x-k8s.io/k3s-delete-local-volumes"

	// LocalVolumesAnnotation on a protected Machine records the claims of its local volumes. It is absent if there are none.
	LocalVolumesAnnotation = "controlplane.cluster.x-k8s.io/k3s-local-volumes"

	// LocalVolumesHookAnnotation is the pre-drain hook of a protected worker. It keeps the worker's Pods running during the wait.
	LocalVolumesHookAnnotation = clusterv1.PreDrainDeleteHookAnnotationPrefix + "/k3s-local-volumes"

	// DiskHookAnnotation is the pre-terminate hook of every protected Machine. It keeps the Machine's disk during the wait.
	DiskHookAnnotation = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-local-volumes"

	// YieldsToVolumesAnnotation marks a server without local volumes that is replaced after a restore, so that its successor gets an
	// unused host with volumes. The value is the name of that host.
	YieldsToVolumesAnnotation = "controlplane.cluster.x-k8s.io/k3s-yields-to-volumes"

	// ReclaimPolicyAnnotation on a PersistentVolume records its reclaim policy while the operator recreates it for a new Node.
	ReclaimPolicyAnnotation = "controlplane.cluster.x-k8s.io/k3s-reclaim-policy"

	// VolumeEmptiedAnnotation marks a PersistentVolume whose directory was deleted between a snapshot and its recovery. The volume is
	// reported as lost until the user removes the annotation.
	VolumeEmptiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-volume-emptied"

	// RetiredAnnotation marks a deleted server that has left the control plane, and remains only for its local volumes. It counts as
	// no replica.
	RetiredAnnotation = "controlplane.cluster.x-k8s.io/k3s-retired"

	// RetryInPlaceUpdateAnnotation resumes a rollout that a failed in-place update has stopped. Users set it to "true" on the
	// KThreesControlPlane or on a worker Machine, and the operator removes it.
	RetryInPlaceUpdateAnnotation = "controlplane.cluster.x-k8s.io/k3s-retry-in-place-update"

	// RecordsRevisionAnnotation on a KThreesControlPlane is a revision number that is used to detect lost or outdated state. The
	// operator keeps its state in annotations, such as InitializedAnnotation, and backs them up in the Secret
	// <cluster>-k3s-records. It restores them from that Secret if the KThreesControlPlane's revision is missing or lower than the
	// Secret's.
	RecordsRevisionAnnotation = "controlplane.cluster.x-k8s.io/k3s-records-revision"

	// PreTerminateHookAnnotation is the pre-terminate hook on control plane Machines. It keeps a deleted Machine running until its
	// etcd member has been removed. The hook is not set if the cluster uses an external datastore.
	PreTerminateHookAnnotation = clusterv1.PreTerminateDeleteHookAnnotationPrefix + "/k3s-etcd"

	// EtcdMemberAnnotation on a control plane Machine records the name of its etcd member.
	EtcdMemberAnnotation = "controlplane.cluster.x-k8s.io/k3s-etcd-member"

	// PlaceholderNodeLabel marks a temporary Node that the operator creates in order to remove an etcd member whose real Node was
	// already deleted. This is necessary because K3s removes an etcd member only through its Node object. The label's key is also
	// used for a taint on the temporary Node.
	PlaceholderNodeLabel = "controlplane.cluster.x-k8s.io/k3s-placeholder-node"

	// RemediationInProgressAnnotation on a KThreesControlPlane tracks an ongoing remediation. It is set before the unhealthy
	// Machine is deleted, and removed once the control plane has the desired number of replicas again. The JSON value holds the
	// Machine's name, the time and the retry count.
	RemediationInProgressAnnotation = "controlplane.cluster.x-k8s.io/remediation-in-progress"

	// RemediationForAnnotation is set on a Machine that replaces an unhealthy one. It records that remediation, so that the retry
	// count carries over if the replacement also becomes unhealthy.
	RemediationForAnnotation = "controlplane.cluster.x-k8s.io/remediation-for"
)
