package v1beta4

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// LatestSnapshot is the value of spec.restore.snapshot that selects the newest recorded snapshot.
const LatestSnapshot = "latest"

// RestoreSpec requests a one-time restore of the cluster's data from a snapshot of the embedded etcd.
type RestoreSpec struct {
	// snapshot is the name of a snapshot in the bucket of kthreesConfigSpec.serverConfig.etcdSnapshots.s3, "latest" for the newest
	// recorded snapshot in that bucket, or the absolute path of a file on the new server.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.startsWith('/') || !self.contains('/')",message="must be a snapshot name without the folder (set that in etcdSnapshots.s3.folder), or the absolute path of a file on the new server"
	Snapshot string `json:"snapshot,omitempty"`

	// requestedAt identifies this request by its time. Each request is performed or rejected only once, so the field can stay in the
	// spec. Set a later time to request a new restore.
	// +required
	RequestedAt metav1.Time `json:"requestedAt,omitempty,omitzero"`

	// discardCurrentData allows a restore while the control plane is still reachable. Its servers are deleted first, and all data
	// written since the snapshot is lost. Without this field, such a request is rejected.
	// +optional
	DiscardCurrentData *bool `json:"discardCurrentData,omitempty"`

	// ignoreTokenHash restores with the current token even if K3s labelled the snapshot with the hash of a different token.
	// A server that was not restarted after a token rotation labels new snapshots with the previous token's hash.
	// +optional
	IgnoreTokenHash *bool `json:"ignoreTokenHash,omitempty"`
}
