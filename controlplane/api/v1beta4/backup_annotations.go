package v1beta4

// BackupAnnotation on a control plane records, as JSON, when clusterctl k3s last saved the cluster's keys and its data, and the
// fingerprints of those keys.
const BackupAnnotation = "controlplane.cluster.x-k8s.io/k3s-backup"
