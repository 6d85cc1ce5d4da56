package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

// Conditions of a KThreesControlPlane.
const (
	// AvailableCondition is true when the API server is reachable, etcd has quorum, and the token and CAs are usable.
	AvailableCondition = clusterv1.AvailableCondition

	// InitializedCondition is true once the control plane has accepted requests for the first time.
	InitializedCondition = "Initialized"

	// TokenAvailableCondition is true when the join token exists and the servers accept it.
	TokenAvailableCondition = "TokenAvailable"

	// CertificatesAvailableCondition is true when all CAs exist and the kubeconfig is valid.
	CertificatesAvailableCondition = "CertificatesAvailable"

	// CertificatesIsolatedCondition is true when no CA accepts client certificates that a different CA issued. The condition is
	// informational and blocks no operation.
	CertificatesIsolatedCondition = "CertificatesIsolated"

	// EtcdClusterHealthyCondition is true when every etcd member is a healthy voter with a Machine.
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

	// SpecValidCondition is false while the spec needs a correction that the CRD does not enforce, such as an invalid value accepted
	// through a cluster-api-k3s API version, or a setting that K3s would ignore.
	SpecValidCondition = "SpecValid"

	// RestoredCondition is true once the restore that spec.restore requests is complete. It is absent if no restore was requested.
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

// These reasons are specific to this provider. All other reasons come from Cluster API.
const (
	// TokenLostReason means that the token Secret is missing and could not be recovered. The message says where to find the token.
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

	// CertificatesIsolatedReason means that each certificate authority is its own trust domain.
	CertificatesIsolatedReason = "Isolated"

	// CertificatesShareRootReason means that certificate authorities accept each other's client certificates.
	CertificatesShareRootReason = "CertificatesShareRoot"

	// CertificatesLostReason means that CA Secrets of an initialized cluster are missing.
	CertificatesLostReason = "CertificatesLost"

	// CertificatesIncompleteReason means that some certificate authorities exist and others don't.
	CertificatesIncompleteReason = "CertificatesIncomplete"

	// CertificatesInvalidReason means that a Secret holds no usable certificate authority.
	CertificatesInvalidReason = "CertificatesInvalid"

	// CertificatesMismatchReason means that the servers use different keys, or a different server CA hash, than the Secrets.
	CertificatesMismatchReason = "CertificatesMismatch"

	// CertificatesUnverifiedReason means that the keys in the CA Secrets have changed, and no server was reachable to verify them.
	CertificatesUnverifiedReason = "CertificatesUnverified"

	// CertificatesExpireSoonReason means that a CA, or a kubeconfig that cannot be renewed, expires within 90 days.
	CertificatesExpireSoonReason = "CertificatesExpireSoon"

	// CertificatesRotatingReason means that a CA rotation is in progress. All CAs remain usable.
	CertificatesRotatingReason = "CertificatesRotating"

	// CertificatesRotationRefusedReason means that the operator cannot perform the requested CA rotation. All CAs remain usable.
	CertificatesRotationRefusedReason = "CertificatesRotationRefused"

	// EndpointNotInCertificatesReason means that the servers' certificates lack the control plane endpoint, so no server can join.
	EndpointNotInCertificatesReason = "EndpointNotInCertificates"

	// KubeconfigInvalidReason means that a user-provided kubeconfig references files or binaries, or that a new endpoint for the
	// kubeconfig is unreachable.
	KubeconfigInvalidReason = "KubeconfigInvalid"

	// ForeignSecretReason means that a Secret that the control plane needs belongs to a different owner.
	ForeignSecretReason = "ForeignSecret"

	// SpecValidReason means that the spec has no known problem.
	SpecValidReason = "Valid"
	// SpecInvalidReason means that no server can be created from the spec.
	SpecInvalidReason = "Invalid"
	// ReplicasInvalidReason means that the number of replicas must be corrected.
	ReplicasInvalidReason = "ReplicasInvalid"
	// SettingsIgnoredReason means that some settings lack the intended effect, for example because of a misspelled name.
	SettingsIgnoredReason = "SettingsIgnored"

	// InitializedReason and NotInitializedReason are the reasons of the Initialized condition.
	InitializedReason    = "Initialized"
	NotInitializedReason = "NotInitialized"

	// EtcdHealthyReason, EtcdNotHealthyReason and EtcdUnknownReason are the reasons of the etcd conditions.
	EtcdHealthyReason    = "Healthy"
	EtcdNotHealthyReason = "NotHealthy"
	EtcdUnknownReason    = "HealthUnknown"

	// SnapshotPendingReason means that K3s has taken no snapshot yet, and none is overdue.
	SnapshotPendingReason = "SnapshotPending"

	// SnapshotOverdueReason means that K3s has missed scheduled snapshots, or failed to upload them to the bucket.
	SnapshotOverdueReason = "SnapshotOverdue"

	// SnapshotSettingsInvalidReason means that K3s cannot save or upload snapshots with the settings in the spec.
	SnapshotSettingsInvalidReason = "SnapshotSettingsInvalid"

	// SnapshotRetentionDiffersReason means that the servers keep a different number of snapshots in the bucket than the spec sets.
	SnapshotRetentionDiffersReason = "SnapshotRetentionDiffers"

	// SnapshotsOnServersReason means that the snapshots are only on the disks of the servers.
	SnapshotsOnServersReason = "SnapshotsOnServers"

	// ConnectionDownReason means that the workload cluster cannot be reached.
	ConnectionDownReason = "ConnectionDown"

	// RestoredReason, RestoringReason and RestoreRefusedReason are the reasons of the Restored condition.
	RestoredReason       = "Restored"
	RestoringReason      = "Restoring"
	RestoreRefusedReason = "RestoreRefused"

	// WaitingForWorkersDeletionReason and WaitingForMachinesDeletionReason are reasons of the Deleting condition.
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
