package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

// These are the KThreesControlPlane condition types.
const (
	// AvailableCondition is true when the API server is reachable, etcd has quorum, and the token and CAs are usable.
	AvailableCondition = clusterv1.AvailableCondition

	// InitializedCondition is true once the control plane has accepted requests for the first time.
	InitializedCondition = "Initialized"

	// TokenAvailableCondition is true when the join token exists and the servers accept it.
	TokenAvailableCondition = "TokenAvailable"

	// CertificatesAvailableCondition is true when all CAs exist and the kubeconfig is valid.
	CertificatesAvailableCondition = "CertificatesAvailable"

	// CertificatesIsolatedCondition is true when the cluster's CAs are independent, so a client certificate issued by one CA is not
	// accepted in place of one from a different CA. The condition is informational and does not block any operation.
	CertificatesIsolatedCondition = "CertificatesIsolated"

	// EtcdClusterHealthyCondition is true when every etcd member is a healthy voting member and belongs to a Machine.
	EtcdClusterHealthyCondition = "EtcdClusterHealthy"

	// SnapshotsUpToDateCondition is true when the embedded etcd has missed no scheduled snapshot.
	SnapshotsUpToDateCondition = "SnapshotsUpToDate"

	// MachinesReadyCondition aggregates the Ready conditions of the Machines.
	MachinesReadyCondition = clusterv1.MachinesReadyCondition

	// MachinesUpToDateCondition aggregates the UpToDate conditions of the Machines.
	MachinesUpToDateCondition = clusterv1.MachinesUpToDateCondition

	// RollingOutCondition is true while Machines are being replaced.
	RollingOutCondition = clusterv1.RollingOutCondition

	// ScalingUpCondition is true while there are fewer Machines than replicas.
	ScalingUpCondition = clusterv1.ScalingUpCondition

	// ScalingDownCondition is true while there are more Machines than replicas, or a Machine is being deleted.
	ScalingDownCondition = clusterv1.ScalingDownCondition

	// RemediatingCondition is true while an unhealthy Machine is being replaced.
	RemediatingCondition = clusterv1.RemediatingCondition

	// SpecValidCondition is false when the spec has a problem that CRD validation did not catch. Examples are a setting that K3s
	// would ignore, or an invalid value that was submitted through the v1beta1 or v1beta2 API.
	SpecValidCondition = "SpecValid"

	// RestoredCondition is true once the restore requested in spec.restore is complete. It is absent if no restore was requested.
	RestoredCondition = "Restored"

	// DeletingCondition is true while the control plane is being deleted.
	DeletingCondition = clusterv1.DeletingCondition
)

// Conditions that the control plane sets on its Machines.
const (
	// MachineUpToDateCondition is true when the Machine matches the control plane's spec.
	MachineUpToDateCondition = clusterv1.MachineUpToDateCondition

	// MachineEtcdMemberHealthyCondition is true when the Machine's etcd member is a healthy voter.
	MachineEtcdMemberHealthyCondition = "EtcdMemberHealthy"
)

// These condition reasons are specific to this provider. The conditions also use standard reasons that Cluster API defines.
const (
	// TokenLostReason means that the token Secret is missing and could not be recovered. The condition message explains where to
	// find the token.
	TokenLostReason = "TokenLost"

	// TokenDriftedReason means that the servers reject the token in the Secret.
	TokenDriftedReason = "TokenDrifted"

	// TokenUnverifiedReason means that the token in the Secret is not verified yet, because no server was reachable.
	TokenUnverifiedReason = "TokenUnverified"

	// TokenContestedReason means that a different controller repeatedly takes ownership of the token Secret.
	TokenContestedReason = "TokenContested"

	// TokenInvalidReason means that the token Secret is empty or holds a token that K3s rejects.
	TokenInvalidReason = "TokenInvalid"

	// ForeignClusterReason means that the Cluster references a different control plane.
	ForeignClusterReason = "ForeignCluster"

	// ForeignMachinesReason means that a different controller owns control plane Machines of the Cluster.
	ForeignMachinesReason = "ForeignMachines"

	// AdoptionFailedReason means that a control plane Machine without a controller cannot be adopted.
	AdoptionFailedReason = "AdoptionFailed"

	// CertificatesIsolatedReason means that the cluster's CAs are independent: they are not signed by a common root CA.
	CertificatesIsolatedReason = "Isolated"

	// CertificatesShareRootReason means that the cluster's CAs are signed by one root CA, so a client certificate issued by one CA
	// is also accepted in place of one from the others.
	CertificatesShareRootReason = "CertificatesShareRoot"

	// CertificatesLostReason means that CA Secrets of an initialized cluster are missing.
	CertificatesLostReason = "CertificatesLost"

	// CertificatesIncompleteReason means that only some of the cluster's CA Secrets exist.
	CertificatesIncompleteReason = "CertificatesIncomplete"

	// CertificatesInvalidReason means that a Secret holds no usable certificate authority.
	CertificatesInvalidReason = "CertificatesInvalid"

	// CertificatesMismatchReason means that the keys or certificates that the servers use differ from those in the CA Secrets. This
	// includes a server CA with a different hash.
	CertificatesMismatchReason = "CertificatesMismatch"

	// CertificatesUnverifiedReason means that the keys in the CA Secrets have changed, and no server was reachable to verify them.
	CertificatesUnverifiedReason = "CertificatesUnverified"

	// CertificatesExpireSoonReason means that a CA expires within 90 days. It is also used for a kubeconfig that expires within 90
	// days and cannot be renewed.
	CertificatesExpireSoonReason = "CertificatesExpireSoon"

	// CertificatesRotatingReason means that a CA rotation is in progress. All CAs remain usable.
	CertificatesRotatingReason = "CertificatesRotating"

	// CertificatesRotationRefusedReason means that the operator cannot perform the requested CA rotation. All CAs remain usable.
	CertificatesRotationRefusedReason = "CertificatesRotationRefused"

	// EndpointNotInCertificatesReason means that the servers' certificates lack the control plane endpoint, so no server can join.
	EndpointNotInCertificatesReason = "EndpointNotInCertificates"

	// KubeconfigInvalidReason means that a user-provided kubeconfig was rejected because it references local files or commands. It
	// is also used while the kubeconfig cannot be updated because a new control plane endpoint is unreachable.
	KubeconfigInvalidReason = "KubeconfigInvalid"

	// ForeignSecretReason means that a Secret that the control plane needs belongs to a different owner.
	ForeignSecretReason = "ForeignSecret"

	// SpecValidReason means that the spec has no known problem.
	SpecValidReason = "Valid"
	// SpecInvalidReason means that no server can be created from the spec.
	SpecInvalidReason = "Invalid"
	// ReplicasInvalidReason means that the number of replicas must be corrected.
	ReplicasInvalidReason = "ReplicasInvalid"
	// SettingsIgnoredReason means that some settings in the spec will not work as intended, for example because a name is
	// misspelled.
	SettingsIgnoredReason = "SettingsIgnored"

	// InitializedReason and NotInitializedReason are used when the Initialized condition is true and false, respectively.
	InitializedReason    = "Initialized"
	NotInitializedReason = "NotInitialized"

	// EtcdHealthyReason, EtcdNotHealthyReason and EtcdUnknownReason are used in the EtcdClusterHealthy and EtcdMemberHealthy
	// conditions.
	EtcdHealthyReason    = "Healthy"
	EtcdNotHealthyReason = "NotHealthy"
	EtcdUnknownReason    = "HealthUnknown"

	// SnapshotPendingReason means that K3s has taken no snapshot yet, and none is overdue.
	SnapshotPendingReason = "SnapshotPending"

	// SnapshotOverdueReason means that K3s has missed scheduled snapshots, or failed to upload them to the bucket.
	SnapshotOverdueReason = "SnapshotOverdue"

	// SnapshotSettingsInvalidReason means that K3s cannot save or upload snapshots with the settings in the spec.
	SnapshotSettingsInvalidReason = "SnapshotSettingsInvalid"

	// SnapshotRetentionDiffersReason means that the S3 snapshot retention that the servers use differs from the retention in the
	// spec.
	SnapshotRetentionDiffersReason = "SnapshotRetentionDiffers"

	// SnapshotsOnServersReason means that the etcd snapshots are stored only on the servers' disks, not in an S3 bucket.
	SnapshotsOnServersReason = "SnapshotsOnServers"

	// ConnectionDownReason means that the workload cluster cannot be reached.
	ConnectionDownReason = "ConnectionDown"

	// RestoredReason, RestoringReason and RestoreRefusedReason mean that the requested restore is complete, is in progress, or was
	// rejected, respectively.
	RestoredReason       = "Restored"
	RestoringReason      = "Restoring"
	RestoreRefusedReason = "RestoreRefused"

	// WaitingForWorkersDeletionReason and WaitingForMachinesDeletionReason mean that deleting the control plane is waiting for the
	// worker Machines or for the control plane Machines, respectively, to be deleted.
	WaitingForWorkersDeletionReason  = "WaitingForWorkersDeletion"
	WaitingForMachinesDeletionReason = "WaitingForMachineDeletion"

	// DeletionCompletedReason means that nothing is left to delete.
	DeletionCompletedReason = "DeletionCompleted"

	// CannotBeRemediatedReason means that an unhealthy Machine cannot be replaced automatically and needs manual intervention.
	CannotBeRemediatedReason = "CannotBeRemediated"

	// RemediationDeferredReason means that the replacement of an unhealthy Machine is postponed. The message gives the cause.
	RemediationDeferredReason = "RemediationDeferred"

	// MachineDeletingReason means that an unhealthy Machine is being deleted so that it can be replaced.
	MachineDeletingReason = "MachineDeleting"
)
