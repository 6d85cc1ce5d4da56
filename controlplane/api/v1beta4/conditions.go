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

	// CertificatesIsolatedCondition is true when the cluster's CAs do not share a root CA. With a shared root CA, a component that
	// trusts one of the CAs also accepts client certificates from the others. The condition is informational and blocks nothing.
	CertificatesIsolatedCondition = "CertificatesIsolated"

	// EtcdClusterHealthyCondition is true when every etcd member is a healthy voting member and belongs to a Machine, and etcd
	// has no alarm.
	EtcdClusterHealthyCondition = "EtcdClusterHealthy"

	// SnapshotsUpToDateCondition is true when the embedded etcd has missed no scheduled snapshot.
	SnapshotsUpToDateCondition = "SnapshotsUpToDate"

	// MachinesReadyCondition aggregates the Ready conditions of the Machines.
	MachinesReadyCondition = clusterv1.MachinesReadyCondition

	// MachinesUpToDateCondition aggregates the UpToDate conditions of the Machines.
	MachinesUpToDateCondition = clusterv1.MachinesUpToDateCondition

	// RollingOutCondition is true while Machines are being replaced or updated in place.
	RollingOutCondition = clusterv1.RollingOutCondition

	// UpdatingInPlaceCondition is true while servers are being updated in place. If it is false, its reason says whether the rollout
	// has stopped, and why. It is absent if the strategy is not InPlace and no update is left to finish. A worker Machine has
	// this condition during its own in-place update.
	UpdatingInPlaceCondition = "UpdatingInPlace"

	// ScalingUpCondition is true while there are fewer Machines than replicas.
	ScalingUpCondition = clusterv1.ScalingUpCondition

	// ScalingDownCondition is true while there are more Machines than replicas, or a Machine is being deleted.
	ScalingDownCondition = clusterv1.ScalingDownCondition

	// RemediatingCondition is true while an unhealthy Machine is being replaced.
	RemediatingCondition = clusterv1.RemediatingCondition

	// SpecValidCondition reports problems in the spec that CRD validation did not catch, such as a setting that K3s would ignore,
	// or an invalid value that was submitted through the v1beta1 or v1beta2 API. It is true if there are none.
	SpecValidCondition = "SpecValid"

	// RestoredCondition is true once the restore requested in spec.restore is complete. It is absent if no restore was requested.
	RestoredCondition = "Restored"

	// WaitingForConsentCondition is true while the local volumes of a server delay its deletion.
	WaitingForConsentCondition = "WaitingForConsent"

	// LocalVolumesAvailableCondition is false while a local volume has no Node. It is true if a host only keeps directories that no volume
	// uses, and is absent otherwise.
	LocalVolumesAvailableCondition = "LocalVolumesAvailable"

	// ReconciledCondition is false while the operator keeps failing with an error, which is in its message. It is absent otherwise.
	ReconciledCondition = "Reconciled"

	// ReconcilingCondition is true until the control plane matches its spec and is healthy, with the reason and the message of
	// the condition that it waits for. It is absent otherwise, and during a pause. Helm and Flux wait while it is true.
	ReconcilingCondition = "Reconciling"

	// StalledCondition replaces ReconcilingCondition if the spec cannot be reached without a change by the user. It is absent
	// otherwise. Helm and Flux fail if it is true, so an object that is only missing never sets it.
	StalledCondition = "Stalled"

	// DeletingCondition is true while the control plane is being deleted.
	DeletingCondition = clusterv1.DeletingCondition
)

// ResourcesReadyCondition is true when the Services, the claim, the StatefulSet and the other objects of a
// KThreesHostedControlPlane match its spec. That kind also has the conditions Available, Initialized, TokenAvailable,
// CertificatesAvailable, CertificatesIsolated, SpecValid, RollingOut, ScalingUp, ScalingDown, Reconciled, Reconciling, Stalled
// and Deleting.
const ResourcesReadyCondition = "ResourcesReady"

// These condition reasons are specific to KThreesHostedControlPlane.
const (
	// DataLostReason means that the claim is missing, or that the datastore no longer holds the cluster's data. No server becomes
	// ready until the data is restored.
	DataLostReason = "DataLost"

	// ScaledToZeroReason means that no server runs, because spec.replicas is 0.
	ScaledToZeroReason = "ScaledToZero"

	// WaitingForAddressReason means that a Service has no IP address that a server could advertise.
	WaitingForAddressReason = "WaitingForAddress"

	// WaitingForCredentialsReason means that the servers cannot be configured until the token or the CAs are available.
	WaitingForCredentialsReason = "WaitingForCredentials"

	// ForeignObjectReason means that an object with a name that the control plane needs exists without the control plane's labels.
	ForeignObjectReason = "ForeignObject"

	// PortInUseReason means that a new Service would take a port that the management cluster's Nodes already use.
	PortInUseReason = "PortInUse"

	// ClaimDeletingReason means that the claim with the cluster's data will be deleted as soon as its Pod stops.
	ClaimDeletingReason = "ClaimDeleting"

	// WaitingForServersDeletionReason means that control plane deletion is waiting for the Pods, the Services or the claim to be
	// deleted.
	WaitingForServersDeletionReason = "WaitingForServersDeletion"
)

// Conditions that the control plane sets on its Machines.
const (
	// MachineUpToDateCondition is true when the Machine matches the control plane's spec.
	MachineUpToDateCondition = clusterv1.MachineUpToDateCondition

	// MachineEtcdMemberHealthyCondition is true when the Machine's etcd member is a healthy voter.
	MachineEtcdMemberHealthyCondition = "EtcdMemberHealthy"

	// MachineWaitingForConsentCondition exists only while the local volumes of a server or a worker delay its deletion.
	MachineWaitingForConsentCondition = WaitingForConsentCondition

	// MachineLocalVolumesRecordedCondition exists on one server while the workload cluster is unreachable, if the
	// LocalVolumesAnnotation of each Machine was current when that outage began.
	MachineLocalVolumesRecordedCondition = "LocalVolumesRecorded"
)

// These condition reasons are specific to this provider. The conditions also use standard reasons that Cluster API defines.
const (
	// TokenLostReason means that the token Secret is missing and could not be recovered. The condition message explains where to
	// find the token.
	TokenLostReason = "TokenLost"

	// WaitingForSuppliedSecretReason means that a Secret that spec.suppliedSecrets declares does not exist. It is also a reason of
	// CertificatesAvailable.
	WaitingForSuppliedSecretReason = "WaitingForSuppliedSecret" //nolint:gosec // the name of a reason

	// TokenDriftedReason means that the servers reject the token in the Secret.
	TokenDriftedReason = "TokenDrifted"

	// TokenUnverifiedReason means that the token in the Secret is not verified yet, because no server was reachable.
	TokenUnverifiedReason = "TokenUnverified"

	// TokenContestedReason means that a different controller keeps taking ownership of the join token Secret away from the
	// KThreesControlPlane.
	TokenContestedReason = "TokenContested"

	// TokenInvalidReason means that the token Secret is empty or holds a token that K3s rejects.
	TokenInvalidReason = "TokenInvalid"

	// TokenRotatingReason means that a token rotation is pending or in progress. status.token.rotation has the details.
	TokenRotatingReason = "TokenRotating"

	// TokenRotationRefusedReason means that the operator cannot perform the requested token rotation. The current tokens keep
	// working.
	TokenRotationRefusedReason = "TokenRotationRefused" //nolint:gosec // the name of a reason

	// ForeignClusterReason means that the Cluster's controlPlaneRef does not reference this KThreesControlPlane.
	ForeignClusterReason = "ForeignCluster"

	// ForeignMachinesReason means that some of the Cluster's control plane Machines are controlled by an object other than this
	// KThreesControlPlane.
	ForeignMachinesReason = "ForeignMachines"

	// AdoptionFailedReason means that the KThreesControlPlane cannot adopt a control plane Machine that has no controller
	// reference.
	AdoptionFailedReason = "AdoptionFailed"

	// CertificatesIsolatedReason means that the cluster's CAs are independent: they are not signed by a common root CA.
	CertificatesIsolatedReason = "Isolated"

	// CertificatesShareRootReason means that the cluster's CAs are all signed by one root CA. As a result, a component that trusts
	// one of the CAs also accepts client certificates from the others.
	CertificatesShareRootReason = "CertificatesShareRoot"

	// CertificatesLostReason means that CA Secrets of an initialized cluster are missing.
	CertificatesLostReason = "CertificatesLost"

	// CertificatesIncompleteReason means that only some of the cluster's CA Secrets exist.
	CertificatesIncompleteReason = "CertificatesIncomplete"

	// CertificatesInvalidReason means that a CA Secret does not hold a valid certificate and private key.
	CertificatesInvalidReason = "CertificatesInvalid"

	// CertificatesMismatchReason means that the CA keys or certificates on the servers differ from those in the CA Secrets. Even a
	// formatting difference in the server CA certificate counts, because it changes the hash that joining nodes check.
	CertificatesMismatchReason = "CertificatesMismatch"

	// CertificatesUnverifiedReason means that the keys in the CA Secrets have changed, and cannot be compared with the servers'
	// keys because no server is reachable.
	CertificatesUnverifiedReason = "CertificatesUnverified"

	// CertificatesExpireSoonReason means that a CA, or a kubeconfig that the operator cannot renew, expires within 90 days.
	CertificatesExpireSoonReason = "CertificatesExpireSoon"

	// MachineCertificatesExpireSoonReason means that the certificates of a server or a worker expire within 30 days.
	MachineCertificatesExpireSoonReason = "MachineCertificatesExpireSoon"

	// CertificatesRotatingReason means that a CA rotation is in progress. All CAs remain usable.
	CertificatesRotatingReason = "CertificatesRotating"

	// CertificatesRotationRefusedReason means that the operator cannot perform the requested CA rotation. The current CAs keep
	// working.
	CertificatesRotationRefusedReason = "CertificatesRotationRefused"

	// EndpointNotInCertificatesReason means that the servers' TLS certificates are not valid for the control plane endpoint, so new
	// servers cannot join through it.
	EndpointNotInCertificatesReason = "EndpointNotInCertificates"

	// KubeconfigInvalidReason means that the kubeconfig Secret has one of two problems. Either a user-provided kubeconfig
	// references local files or commands, which is not allowed, or the control plane endpoint has changed and the kubeconfig cannot
	// be updated until the new endpoint is reachable.
	KubeconfigInvalidReason = "KubeconfigInvalid"

	// ForeignSecretReason means that a Secret that the control plane needs, such as a CA Secret, already exists but belongs to a
	// different owner.
	ForeignSecretReason = "ForeignSecret"

	// SpecValidReason means that the spec has no known problem.
	SpecValidReason = "Valid"
	// SpecInvalidReason means that the spec has an error that prevents new servers from being created.
	SpecInvalidReason = "Invalid"
	// ReplicasInvalidReason means that the number of replicas must be corrected.
	ReplicasInvalidReason = "ReplicasInvalid"
	// SettingsIgnoredReason means that some settings in the spec will not work as intended, for example because a name is
	// misspelled.
	SettingsIgnoredReason = "SettingsIgnored"

	// WaitingForClusterReason means that no Cluster owns the control plane yet.
	WaitingForClusterReason = "WaitingForCluster"
	// SpecNotObservedReason means that the operator has not reconciled the latest spec yet.
	SpecNotObservedReason = "SpecNotObserved"

	// InitializedReason and NotInitializedReason are used when the Initialized condition is true and false, respectively.
	InitializedReason    = "Initialized"
	NotInitializedReason = "NotInitialized"

	// EtcdHealthyReason, EtcdNotHealthyReason and EtcdUnknownReason are used in the EtcdClusterHealthy and EtcdMemberHealthy
	// conditions.
	EtcdHealthyReason    = "Healthy"
	EtcdNotHealthyReason = "NotHealthy"
	EtcdUnknownReason    = "HealthUnknown"

	// EtcdAlmostFullReason means that etcd is healthy, but a member's database has reached 80% of its quota.
	EtcdAlmostFullReason = "EtcdAlmostFull"

	// EtcdAlarmReason means that etcd has raised an alarm, and rejects all writes.
	EtcdAlarmReason = "EtcdAlarm"

	// SnapshotPendingReason means that K3s has taken no snapshot yet, and none is overdue.
	SnapshotPendingReason = "SnapshotPending"

	// SnapshotOverdueReason means that K3s has missed scheduled snapshots, or failed to upload them to the bucket.
	SnapshotOverdueReason = "SnapshotOverdue"

	// SnapshotSettingsInvalidReason means that K3s cannot save or upload snapshots with the settings in the spec.
	SnapshotSettingsInvalidReason = "SnapshotSettingsInvalid"

	// SnapshotRetentionDiffersReason means that the servers keep a different number of snapshots in S3 than the spec requests.
	SnapshotRetentionDiffersReason = "SnapshotRetentionDiffers"

	// SnapshotsOnServersReason means that the etcd snapshots are stored only on the servers' disks, not in an S3 bucket.
	SnapshotsOnServersReason = "SnapshotsOnServers"

	// ConnectionDownReason means that the workload cluster cannot be reached.
	ConnectionDownReason = "ConnectionDown"

	// RestoredReason means that the requested etcd restore is complete.
	RestoredReason = "Restored"
	// RestoringReason means that the requested etcd restore is in progress.
	RestoringReason = "Restoring"
	// RestoreRefusedReason means that the requested etcd restore was rejected.
	RestoreRefusedReason = "RestoreRefused"

	// UpdatingReason means that an in-place update is in progress, or is waiting for the control plane to become stable.
	UpdatingReason = "Updating"
	// NotUpdatingReason means that no server needs an in-place update.
	NotUpdatingReason = "NotUpdating"
	// ReplacementRequiredReason means that a change cannot be made in place, and that the strategy forbids replacing Machines.
	ReplacementRequiredReason = "ReplacementRequired"
	// InPlaceUpdatesDisabledReason means that the feature gate InPlaceUpdates is disabled.
	InPlaceUpdatesDisabledReason = "InPlaceUpdatesDisabled"
	// UpdateRefusedReason means that an in-place update failed before K3s was stopped. The operator retries it.
	UpdateRefusedReason = "UpdateRefused"
	// RolledBackReason means that K3s failed to start after an in-place update, and runs the previous version and settings again.
	RolledBackReason = "RolledBack"
	// UpdateFailedReason means that an in-place update failed and was not rolled back. The host has the new version and settings.
	UpdateFailedReason = "UpdateFailed"
	// UpdateOverdueReason means that the result of an in-place update is unknown although its time limit has passed.
	UpdateOverdueReason = "UpdateOverdue"

	// LocalVolumesReason means that the deletion of a Machine waits, because its Node has local volumes.
	LocalVolumesReason = "LocalVolumes"
	// LocalVolumesUnknownReason means that the deletion of a Machine waits, because its local volumes cannot be listed.
	LocalVolumesUnknownReason = "LocalVolumesUnknown"
	// MovingVolumesReason means that the operator is about to give local volumes a new Node.
	MovingVolumesReason = "MovingVolumes"
	// VolumesAwayReason means that a local volume may be on an existing host that the cluster cannot use now.
	VolumesAwayReason = "VolumesAway"
	// VolumesLostReason means that the Node of a local volume no longer exists, and that no host keeps its directory.
	VolumesLostReason = "VolumesLost"
	// UnusedDirectoriesReason means that a host keeps the directory of a volume that the restored snapshot does not have.
	UnusedDirectoriesReason = "UnusedDirectories"
	// NotWaitingReason means that no server waits for consent.
	NotWaitingReason = "NotWaiting"
	// ListedBeforeOutageReason means that the local volumes were listed just before the workload cluster became unreachable.
	ListedBeforeOutageReason = "ListedBeforeOutage"

	// WaitingForSuccessorReason means that a deleted control plane keeps its servers, because the Cluster is not being deleted.
	WaitingForSuccessorReason = "WaitingForSuccessor"
	// WaitingForWorkersDeletionReason means that control plane deletion is waiting for the worker Machines to be deleted.
	WaitingForWorkersDeletionReason = "WaitingForWorkersDeletion"
	// WaitingForMachinesDeletionReason means that control plane deletion is waiting for the control plane Machines to be deleted.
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
