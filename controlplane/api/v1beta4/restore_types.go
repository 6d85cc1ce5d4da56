package v1beta4

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// LatestSnapshot is the spec.restore.snapshot value that selects the newest snapshot listed in [SnapshotsAnnotation].
const LatestSnapshot = "latest"

// RestoreSpec requests a one-time restore of the cluster's data from a snapshot of the embedded etcd.
type RestoreSpec struct {
	// snapshot identifies the snapshot to restore. It is one of: the name of a snapshot in the S3 bucket
	// (kthreesConfigSpec.serverConfig.etcdSnapshots.s3); "latest", for the newest snapshot that the operator has seen in that
	// bucket; or the absolute path of a file on the new server.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.startsWith('/') || !self.contains('/')",message="must be a snapshot name without the folder, or the absolute path of a file on the new server; set the S3 folder in etcdSnapshots.s3.folder"
	Snapshot string `json:"snapshot,omitempty"`

	// requestedAt is a timestamp that identifies the restore request. Each request is performed or rejected only once, so it is
	// safe to leave it in the spec afterwards. To request another restore, set a later time.
	// +required
	RequestedAt metav1.Time `json:"requestedAt,omitempty,omitzero"`

	// discardCurrentData allows a restore while the control plane is still reachable. The running servers will be deleted first,
	// and all data written since the snapshot will be lost. Unless this field is true, a request to restore a reachable control
	// plane is rejected.
	// +optional
	DiscardCurrentData *bool `json:"discardCurrentData,omitempty"`

	// ignoreTokenHash allows a restore even if the token hash that K3s stored with the snapshot does not match the current token.
	// The hash can be out of date: after a token rotation, a server keeps storing the previous token's hash until it is restarted.
	// The restore always uses the current token.
	// +optional
	IgnoreTokenHash *bool `json:"ignoreTokenHash,omitempty"`
}
