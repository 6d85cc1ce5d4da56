package v1beta4

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// NodeTasksSpec configures the short-lived Pods through which the operator changes the host of a running server.
// +kubebuilder:validation:MinProperties=1
type NodeTasksSpec struct {
	// imageRepository is the Pods' image without a tag. The tag is the server's K3s version, or the target version of an in-place
	// update, with "-" in place of "+". Defaults to rancher/k3s-upgrade, prefixed with the K3s setting system-default-registry if
	// that is set.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=255
	// +kubebuilder:validation:XValidation:rule="self.matches('^([A-Za-z0-9.-]+(:[0-9]+)?/)?[a-z0-9][a-z0-9._/-]*$')",message="imageRepository must be an image name without a tag or digest, for example registry.example.com/rancher/k3s-upgrade"
	ImageRepository string `json:"imageRepository,omitempty"`

	// The list is a pointer so that this struct stays comparable, as it was in v0.6.

	// imageDigests pins the Pods' image for each listed K3s version. While K3s' embedded registry may serve the image, a token
	// rotation or an in-place update begins only if its version is listed. A change of this list replaces no Machine.
	// +optional
	// +listType=map
	// +listMapKey=version
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	ImageDigests *[]ImageDigest `json:"imageDigests,omitempty"`
}

// ImageDigest is the digest of an image for one K3s version.
type ImageDigest struct {
	// version is a K3s version, such as v1.36.5+k3s1.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^v[0-9]+\.[0-9]+\.[0-9]+(-[0-9A-Za-z.]+)?\+k3s[0-9]+$`
	Version string `json:"version,omitempty"`

	// digest is the digest of the image or of its multi-platform index: "sha256:" and 64 hexadecimal digits.
	// +required
	// +kubebuilder:validation:MinLength=71
	// +kubebuilder:validation:MaxLength=71
	// +kubebuilder:validation:Pattern=`^sha256:[0-9a-f]{64}$`
	Digest string `json:"digest,omitempty"`
}

// TokenStatus describes the cluster's server and agent tokens. It never contains a token.
// +kubebuilder:validation:MinProperties=1
type TokenStatus struct {
	// createdAt is when the operator generated the current tokens in a rotation. For all other tokens, it is the time when the
	// cluster was created.
	// +optional
	CreatedAt metav1.Time `json:"createdAt,omitempty,omitzero"`

	// rotation describes the requested, running or most recent token rotation.
	// +optional
	Rotation TokenRotationStatus `json:"rotation,omitempty,omitzero"`
}

// TokenRotationStatus describes a rotation of the server and agent tokens.
// +kubebuilder:validation:MinProperties=1
type TokenRotationStatus struct {
	// requestedAt is the value of spec.rollout.rotateTokensAfter that requested the rotation.
	// +optional
	RequestedAt metav1.Time `json:"requestedAt,omitempty,omitzero"`

	// phase is the current step or the result of the rotation.
	// +required
	Phase TokenRotationPhase `json:"phase,omitempty"`

	// message says what the rotation is waiting for, or why it did not complete.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=10240
	Message string `json:"message,omitempty"`
}

// TokenRotationPhase is a step or the result of a token rotation.
// +kubebuilder:validation:Enum=Pending;Preparing;Staging;Reencrypting;Restarting;Committing;CleaningUp;Canceling;Completed;Canceled;Refused
type TokenRotationPhase string

// These are the steps of a token rotation, in order, followed by its other states.
const (
	// TokenRotationPending waits for a healthy, stable control plane and for an etcd snapshot. Nothing has changed yet.
	TokenRotationPending TokenRotationPhase = "Pending"

	// TokenRotationPreparing generates the new tokens and stores them in the management cluster.
	TokenRotationPreparing TokenRotationPhase = "Preparing"

	// TokenRotationStaging enables every server to start with either the previous or the new tokens.
	TokenRotationStaging TokenRotationPhase = "Staging"

	// TokenRotationReencrypting encrypts the cluster's keys with the new server token. From this phase on, the rotation cannot be
	// canceled.
	TokenRotationReencrypting TokenRotationPhase = "Reencrypting"

	// TokenRotationRestarting restarts K3s with the new tokens, on one server at a time.
	TokenRotationRestarting TokenRotationPhase = "Restarting"

	// TokenRotationCommitting stores the new agent token in the datastore.
	TokenRotationCommitting TokenRotationPhase = "Committing"

	// TokenRotationCleaningUp removes the previous tokens from the servers. Machines can join again in this phase.
	TokenRotationCleaningUp TokenRotationPhase = "CleaningUp"

	// TokenRotationCanceling removes the unused new tokens from the servers.
	TokenRotationCanceling TokenRotationPhase = "Canceling"

	// TokenRotationCompleted means that the cluster uses the new tokens and rejects the previous ones.
	TokenRotationCompleted TokenRotationPhase = "Completed"

	// TokenRotationCanceled means that the rotation ended early. It starts again if the spec still requests it.
	TokenRotationCanceled TokenRotationPhase = "Canceled"

	// TokenRotationRefused means that the operator cannot rotate this cluster's tokens. The current tokens keep working.
	TokenRotationRefused TokenRotationPhase = "Refused"
)
