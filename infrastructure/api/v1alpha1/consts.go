package v1alpha1

const (
	// Finalizer holds a machine until its host is cleaned, and a host while a machine uses it.
	Finalizer = "infrastructure.cluster.x-k8s.io/k3s-ssh"

	// ClaimAnnotation records on a KThreesSSHHost which machine has it. Only the operator may write it.
	ClaimAnnotation = "infrastructure.cluster.x-k8s.io/k3s-claim"

	// CheckAnnotation on a KThreesSSHHost requests a login whenever its value changes. The control plane sets it to the current time
	// before it deletes a server.
	CheckAnnotation = "infrastructure.cluster.x-k8s.io/k3s-check"

	// CheckedAnnotation is the last value of CheckAnnotation whose result is in the host's Ready condition.
	CheckedAnnotation = "infrastructure.cluster.x-k8s.io/k3s-checked"

	// KeepVolumesAnnotation on a Machine makes the cleanup of its host keep the local volumes for the cluster. The control plane sets it
	// before a restore deletes the Machine.
	KeepVolumesAnnotation = "infrastructure.cluster.x-k8s.io/k3s-keep-volumes"

	// VolumesInUseAnnotation on a KThreesSSHHost lists the kept volumes that its machine uses again. The control plane sets it, and the
	// infrastructure provider removes it once the host has recorded them.
	VolumesInUseAnnotation = "infrastructure.cluster.x-k8s.io/k3s-volumes-in-use"

	// EraseVolumesAnnotation on an unused KThreesSSHHost names a deleted Cluster, whose kept volumes are to be erased. Only the operator
	// may write it.
	EraseVolumesAnnotation = "infrastructure.cluster.x-k8s.io/k3s-erase-volumes"

	// HostLabel is the label of a Node that has the name of its KThreesSSHHost.
	HostLabel = "infrastructure.cluster.x-k8s.io/k3s-host"
)

// These describe the Secret of a KThreesSSHHost. Its own type keeps a host from using other Secrets, and a KThreesConfig from copying it.
const (
	SecretType = "infrastructure.cluster.x-k8s.io/k3s-ssh"

	PrivateKeyKey = "ssh-privatekey"
	KnownHostsKey = "known_hosts"
	ProxyURLKey   = "proxy-url"
)

// These are reasons of the Ready condition of both hosts and machines.
const (
	// SecretInvalidReason means that the host's Secret is missing or malformed.
	SecretInvalidReason = "SecretInvalid"

	// UnreachableReason means that the connection failed or timed out.
	UnreachableReason = "Unreachable"

	// HostKeyRejectedReason means that known_hosts does not vouch for the host. Nothing was sent to it.
	HostKeyRejectedReason = "HostKeyRejected"

	// LoginFailedReason means that the host refused the key, or sudo.
	LoginFailedReason = "LoginFailed"

	// UnfitReason means that the host cannot run K3s, or already has it.
	UnfitReason = "Unfit"

	// UnknownClaimReason means that the host has the data of a machine that does not exist in this namespace.
	UnknownClaimReason = "UnknownClaim"

	// CleaningReason means that the host's cleanup is running.
	CleaningReason = "Cleaning"

	// CleanupFailedReason means that the last cleanup failed. The operator retries it.
	CleanupFailedReason = "CleanupFailed"
)

// These are further reasons of a machine's Ready condition.
const (
	// WaitingForMachineReason means that the Machine, its Cluster or its bootstrap data does not exist yet.
	WaitingForMachineReason = "WaitingForMachine"

	// WaitingForHostReason means that the machine has no host yet.
	WaitingForHostReason = "WaitingForHost"

	// UnsupportedReason means that the Machine has a failure domain, or bootstrap data for a different kind.
	UnsupportedReason = "Unsupported"

	// BootstrappingReason means that the bootstrap is running.
	BootstrappingReason = "Bootstrapping"

	// BootstrapFailedReason means that the last attempt failed. The operator retries it.
	BootstrapFailedReason = "BootstrapFailed"

	// ClaimLostReason means that the host no longer has the machine's data. Deleting the Machine erases nothing.
	ClaimLostReason = "ClaimLost"
)

// CgroupV2Condition exists only on a host that had cgroup v1 at its last login, and is false.
const CgroupV2Condition = "CgroupV2"
