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

	// RoleRestore makes the machine restore the cluster from the etcd snapshot in RestoreSnapshotAnnotation. The control plane
	// controller assigns this role to only one Machine at a time.
	RoleRestore = "restore"
)

// ConversionAnnotation stores the fields that would be lost when an object is converted to a different API version, so that
// converting it back restores them. The conversion webhook sets it on both bootstrap and control plane objects.
const ConversionAnnotation = "cluster.x-k8s.io/k3s-conversion"

// RestoreSnapshotAnnotation on a KThreesConfig names the etcd snapshot to restore when the bootstrap role is RoleRestore. The
// value is the name of a snapshot in the S3 bucket (serverConfig.etcdSnapshots.s3), or an absolute file path on the machine.
const RestoreSnapshotAnnotation = "bootstrap.cluster.x-k8s.io/k3s-restore-snapshot"

// RestoreDiscardsAnnotation on a KThreesConfig with the role RoleRestore lets the machine restore its snapshot although a previous
// server still responds. The control plane sets it to "true" for spec.restore.discardCurrentData.
const RestoreDiscardsAnnotation = "bootstrap.cluster.x-k8s.io/k3s-restore-discards"

// ClusterNetworkAnnotation holds a JSON copy of the Cluster's spec.clusterNetwork values, taken when the cluster was created. The
// control plane controller sets it on each server's KThreesConfig. The values are only defaults: the KThreesConfig's spec and K3s
// configuration drop-in files override them.
const ClusterNetworkAnnotation = "bootstrap.cluster.x-k8s.io/k3s-cluster-network"

// SnapshotDefaultsAnnotation on a server's KThreesConfig holds, as JSON, the folder and the retention that the server uses in the
// bucket if its spec names no folder. The control plane controller sets it when it creates the server or updates it in place.
const SnapshotDefaultsAnnotation = "bootstrap.cluster.x-k8s.io/k3s-snapshot-defaults"

// DataSecretLabel marks bootstrap data Secrets, so that the bootstrap provider recognizes them even without an owner reference.
const DataSecretLabel = "bootstrap.cluster.x-k8s.io/k3s-data"

// DefaultJoinTokenAnnotation on a KThreesConfig has the value PerMachine if the worker got its own token by default. The bootstrap
// controller sets it before it renders the bootstrap data. Without it, an empty spec.joinToken means Shared.
const DefaultJoinTokenAnnotation = "bootstrap.cluster.x-k8s.io/k3s-default-join-token"

// ReopenJoinTokenAnnotation on a worker Machine with joinToken PerMachine makes its token valid again, so that a locked-out
// worker can rejoin. The value is a time in RFC 3339 format, and the token is valid for 15 minutes from that time.
const ReopenJoinTokenAnnotation = "bootstrap.cluster.x-k8s.io/k3s-reopen-join-token"

// JoinSecretLabel marks the Secret <machine>-k3s-join, which holds the token of a worker with joinToken PerMachine.
const JoinSecretLabel = "bootstrap.cluster.x-k8s.io/k3s-join"

// JoinCAHashAnnotation on the Secret <machine>-k3s-join holds the hash of the server CA that the cluster's servers use. The
// bootstrap provider renders the worker's data only if the server CA Secret has the same hash.
const JoinCAHashAnnotation = "bootstrap.cluster.x-k8s.io/k3s-join-ca-hash"

// JoinStateAnnotation on the Secret <machine>-k3s-join records, as JSON, when the token expires, whether the Node has joined, and
// whether a snapshot restore has removed it. It is an annotation because clusterctl move and backups drop the Machine's status.
const JoinStateAnnotation = "bootstrap.cluster.x-k8s.io/k3s-join-state"
