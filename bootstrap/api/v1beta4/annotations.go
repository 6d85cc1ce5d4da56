package v1beta4

// BootstrapRoleAnnotation on a server's KThreesConfig says whether the machine initializes, joins or restores the cluster. The
// control plane controller sets it. A server without the annotation always joins.
const BootstrapRoleAnnotation = "bootstrap.cluster.x-k8s.io/k3s-bootstrap-role"

const (
	// RoleInit makes the machine initialize a new cluster (K3s' cluster-init).
	RoleInit = "init"

	// RoleReinit makes the machine initialize a new, empty cluster after all servers were lost. The role is assigned only if the
	// user has set the k3s-allow-init annotation on the KThreesControlPlane.
	RoleReinit = "reinit"

	// RoleJoin makes the machine join the cluster behind the control plane endpoint.
	RoleJoin = "join"

	// RoleRestore makes the machine restore the cluster from the snapshot in RestoreSnapshotAnnotation. Only one Machine has this
	// role at a time: the control plane controller records which Machine it chose before it assigns the role.
	RoleRestore = "restore"
)

// ConversionAnnotation preserves fields that the target API version cannot represent, so that a round trip loses nothing. The
// conversion webhook writes it on objects of both API groups.
const ConversionAnnotation = "cluster.x-k8s.io/k3s-conversion"

// RestoreSnapshotAnnotation identifies the snapshot that a KThreesConfig with RoleRestore restores. The value is either an object
// name in the bucket configured in serverConfig.etcdSnapshots.s3, or the absolute path of a file on the machine.
const RestoreSnapshotAnnotation = "bootstrap.cluster.x-k8s.io/k3s-restore-snapshot"

// ClusterNetworkAnnotation is set on a server's KThreesConfig by the control plane controller. It holds, as JSON, the values that
// Cluster.spec.clusterNetwork had when the cluster was created. They are the defaults for network settings that neither the spec
// nor a K3s drop-in file sets.
const ClusterNetworkAnnotation = "bootstrap.cluster.x-k8s.io/k3s-cluster-network"

// DataSecretLabel marks bootstrap data Secrets, so that the bootstrap provider recognizes them even without an owner reference.
const DataSecretLabel = "bootstrap.cluster.x-k8s.io/k3s-data"
