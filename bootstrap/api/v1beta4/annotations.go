package v1beta4

// BootstrapRoleAnnotation is set by the control plane controller on each KThreesConfig that it creates: the machine
// initializes the cluster (RoleInit), joins it (RoleJoin) or restores it (RoleRestore). A control plane machine without it
// joins: the bootstrap provider never turns a join into an init.
const BootstrapRoleAnnotation = "bootstrap.cluster.x-k8s.io/k3s-bootstrap-role"

const (
	// RoleInit makes the machine initialize a new cluster (K3s' cluster-init).
	RoleInit = "init"

	// RoleReinit is RoleInit for a cluster that was initialized before and lost all its servers. It is given only
	// when the user allowed it.
	RoleReinit = "reinit"

	// RoleJoin makes the machine join the cluster behind the control plane endpoint.
	RoleJoin = "join"

	// RoleRestore makes the machine start the cluster again from the snapshot that RestoreSnapshotAnnotation names. It is
	// given to one Machine at a time, once that is on record.
	RoleRestore = "restore"
)

// ConversionAnnotation is written by the conversion between the API versions, on objects of both groups. It records what
// the other versions have no field for, so that nothing is lost on the way back.
const ConversionAnnotation = "cluster.x-k8s.io/k3s-conversion"

// RestoreSnapshotAnnotation on a KThreesConfig with RoleRestore names the snapshot: that of an object in the bucket of
// serverConfig.etcdSnapshots.s3, or the absolute path of a file on the machine.
const RestoreSnapshotAnnotation = "bootstrap.cluster.x-k8s.io/k3s-restore-snapshot"

// ClusterNetworkAnnotation on a server's KThreesConfig holds, as JSON, the values that Cluster.spec.clusterNetwork had when the
// cluster was created. They apply where the spec and its drop-in files set none. The control plane controller writes it.
const ClusterNetworkAnnotation = "bootstrap.cluster.x-k8s.io/k3s-cluster-network"

// DataSecretLabel marks the Secrets with bootstrap data, so that the bootstrap provider knows them without their owner
// reference.
const DataSecretLabel = "bootstrap.cluster.x-k8s.io/k3s-data"
