package v1beta4

import clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

// These are the KThreesConfig condition types.
const (
	// ReadyCondition summarizes the DataSecretAvailable condition. Cluster API mirrors it to the Machine.
	ReadyCondition = clusterv1.ReadyCondition

	// DataSecretAvailableCondition is true when the Secret with the bootstrap data exists.
	DataSecretAvailableCondition = "DataSecretAvailable"

	// CertificatesAvailableCondition is true when the certificate authorities that the machine needs were found.
	CertificatesAvailableCondition = "CertificatesAvailable"

	// TokenAvailableCondition is true when the join token that the machine needs was found.
	TokenAvailableCondition = "TokenAvailable"

	// StalledCondition is true if no bootstrap data can be generated until the spec is corrected, and is absent otherwise. Helm and
	// Flux fail if it is true.
	StalledCondition = "Stalled"
)

// These are the reasons used in KThreesConfig conditions.
const (
	// AvailableReason is used when the DataSecretAvailable, TokenAvailable or CertificatesAvailable condition is true.
	AvailableReason = clusterv1.AvailableReason

	// InternalErrorReason means that reading or writing an object failed. The controller retries.
	InternalErrorReason = clusterv1.InternalErrorReason

	// WaitingForInfrastructureReason means that the cluster's infrastructure is not provisioned yet.
	WaitingForInfrastructureReason = "WaitingForClusterInfrastructureReady"

	// WaitingForControlPlaneReason means that the machine cannot join until the control plane is initialized.
	WaitingForControlPlaneReason = "WaitingForControlPlaneInitialized"

	// WaitingForEndpointReason means that the cluster has no control plane endpoint yet.
	WaitingForEndpointReason = "WaitingForControlPlaneEndpoint"

	// WaitingForInitLockReason means that a different Machine is initializing the cluster.
	WaitingForInitLockReason = "WaitingForInitLock"

	// WaitingForTokenReason means that the control plane has not provided the join token yet.
	WaitingForTokenReason = "WaitingForToken"

	// WaitingForCertificatesReason means that the control plane has not provided the certificate authorities yet.
	WaitingForCertificatesReason = "WaitingForCertificates"

	// WaitingForVersionReason means that the Machine or MachinePool has no version.
	WaitingForVersionReason = "WaitingForVersion"

	// WaitingForSecretReason means that a Secret or key that the spec references does not exist.
	WaitingForSecretReason = "WaitingForSecret"

	// InvalidConfigReason means that bootstrap data cannot be generated because the spec is invalid. The condition message names
	// the field to correct.
	InvalidConfigReason = "InvalidConfig"

	// ForeignSecretReason means that the bootstrap data Secret cannot be created because of a name conflict. Either an unrelated
	// Secret already has the name, or the name is reserved for one of the control plane's Secrets.
	ForeignSecretReason = "ForeignSecret"

	// DataSecretLostReason means that a Machine's bootstrap data Secret was deleted. Bootstrap data is generated only once per
	// Machine, so the Machine must be replaced.
	DataSecretLostReason = "DataSecretLost"
)

// MachineJoinTokenReadyCondition is set by the control plane provider on a worker Machine with joinToken PerMachine. It is true
// if the token is valid while the worker needs it, and revoked afterwards.
const MachineJoinTokenReadyCondition = "JoinTokenReady"

// These are the reasons of the JoinTokenReady condition. It also uses WaitingForControlPlaneReason, WaitingForCertificatesReason,
// ForeignSecretReason and InternalErrorReason.
const (
	// JoinTokenCreatedReason means that the token exists, and becomes valid when the Machine has its bootstrap data.
	JoinTokenCreatedReason = "JoinTokenCreated"

	// JoinTokenValidReason means that the workload cluster accepts the token.
	JoinTokenValidReason = "JoinTokenValid"

	// JoinTokenRevokedReason means that the token is no longer valid, because the Node has joined or the Machine is being deleted.
	JoinTokenRevokedReason = "JoinTokenRevoked"

	// WaitingForWorkloadClusterReason means that the token cannot be read or written in the workload cluster. The controller retries.
	WaitingForWorkloadClusterReason = "WaitingForWorkloadCluster"

	// JoinTokenExpiredReason means that the token is no longer extended, because the Node did not join in time.
	JoinTokenExpiredReason = "JoinTokenExpired"

	// JoinTokenLostReason means that the worker needs its token, but the Secret <machine>-k3s-join was deleted.
	JoinTokenLostReason = "JoinTokenLost"

	// JoinTokenConflictReason means that a different bootstrap token in the workload cluster has the same ID.
	JoinTokenConflictReason = "JoinTokenConflict"

	// WorkerLockedOutReason means that the worker's Node was deleted, and its revoked token cannot register it again.
	WorkerLockedOutReason = "WorkerLockedOut"

	// InvalidReopenTimeReason means that the value of ReopenJoinTokenAnnotation is not a time in RFC 3339 format.
	InvalidReopenTimeReason = "InvalidReopenTime"
)
