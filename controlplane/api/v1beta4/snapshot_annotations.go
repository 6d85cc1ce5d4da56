package v1beta4

// SnapshotFolderAnnotation on a KThreesControlPlane records the cluster's own folder in the bucket. The operator sets it once, when
// the spec has a bucket and names no folder.
const SnapshotFolderAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshot-folder"

// EmptiedAnnotation on a KThreesControlPlane records, as JSON, the last period in which the endpoint served a different cluster, such as
// one with an emptied datastore. Snapshots of that period are not recorded, so that "latest" does not select them.
const EmptiedAnnotation = "controlplane.cluster.x-k8s.io/k3s-emptied"
