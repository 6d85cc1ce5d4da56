package v1beta4

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// LatestSnapshot is the spec.restore.snapshot value that selects the newest etcd snapshot of the cluster's data in S3.
const LatestSnapshot = "latest"

// RestoreSpec requests a one-time restore of the cluster's data from a snapshot of the embedded etcd.
type RestoreSpec struct {
	// snapshot identifies the etcd snapshot to restore. Use the name of a snapshot in the S3 bucket that
	// kthreesConfigSpec.serverConfig.etcdSnapshots.s3 configures, or "latest" for the newest snapshot of the cluster's data
	// there. To restore from a file, use its absolute path on the new server that is created for the restore.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.startsWith('/') || !self.contains('/')",message="snapshot must be an absolute file path, or the name of an S3 snapshot without the folder; set the S3 folder in etcdSnapshots.s3.folder"
	Snapshot string `json:"snapshot,omitempty"`

	// requestedAt is a timestamp that identifies the restore request. The operator handles each request only once, so spec.restore
	// can safely stay in place afterwards. To request another restore, set a later time.
	// +required
	RequestedAt metav1.Time `json:"requestedAt,omitempty,omitzero"`

	// discardCurrentData allows a restore while the control plane is still reachable. The running servers will be deleted first,
	// and all data written since the snapshot will be lost. Unless this field is true, a request to restore a reachable control
	// plane is rejected.
	// +optional
	DiscardCurrentData *bool `json:"discardCurrentData,omitempty"`

	// ignoreTokenHash skips the check that the snapshot was taken with the cluster's current join token. The check uses a token
	// hash that K3s stores with each snapshot. It can fail wrongly after a token rotation, because a server keeps storing the old
	// hash until it is restarted. The restore itself always uses the current token.
	// +optional
	IgnoreTokenHash *bool `json:"ignoreTokenHash,omitempty"`
}
