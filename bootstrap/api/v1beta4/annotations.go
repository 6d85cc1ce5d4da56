package v1beta4

// BootstrapRoleAnnotation on a server's KThreesConfig says whether the machine initializes, joins or restores the cluster. The
// control plane controller sets it. A server without the annotation always joins.
const BootstrapRoleAnnotation = "bootstrap.cluster.x-k8s.io/k3s-bootstrap-role"

const (
	// RoleInit makes the machine initialize a new cluster (K3s' cluster-init).
	RoleInit = "init"

	// RoleReinit initializes a new cluster after all servers were lost. It is assigned only with the user's permission.
	RoleReinit = "reinit"

	// RoleJoin makes the machine join the cluster behind the control plane endpoint.
	RoleJoin = "join"

	// RoleRestore makes the machine restore the cluster from the snapshot in RestoreSnapshotAnnotation. It is assigned to one Machine
	// at a time, after the assignment was recorded.
	RoleRestore = "restore"
)

// ConversionAnnotation preserves fields that the target API version cannot represent, so that a round trip loses nothing. The
// conversion webhook writes it on objects of both API groups.
const ConversionAnnotation = "cluster.x-k8s.io/k3s-conversion"

// RestoreSnapshotAnnotation on a KThreesConfig with RoleRestore identifies the snapshot: an object name in the bucket of
// serverConfig.etcdSnapshots.s3, or the absolute path of a file on the machine.
const RestoreSnapshotAnnotation = "bootstrap.cluster.x-k8s.io/k3s-restore-snapshot"

// ClusterNetworkAnnotation on a server's KThreesConfig holds, as JSON, the values that Cluster.spec.clusterNetwork had when the
// cluster was created. They apply where the spec and its drop-in files set none. The control plane controller writes it.
const ClusterNetworkAnnotation = "bootstrap.cluster.x-k8s.io/k3s-cluster-network"

// DataSecretLabel marks bootstrap data Secrets, so that the bootstrap provider recognizes them even without an owner reference.
const DataSecretLabel = "bootstrap.cluster.x-k8s.io/k3s-data"
