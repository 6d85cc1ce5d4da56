package v1beta4

// SnapshotFolderAnnotation on a KThreesControlPlane records the cluster's own folder in the bucket. The operator sets it once, when
// the spec has a bucket and names no folder.
const SnapshotFolderAnnotation = "controlplane.cluster.x-k8s.io/k3s-snapshot-folder"
