package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// RolloutSpec controls when and how Machines are replaced or updated in place.
type RolloutSpec struct {
	// before triggers a rollout before the Machines' certificates expire.
	// +optional
	Before RolloutBeforeSpec `json:"before,omitempty,omitzero"`

	// after schedules a rollout. Once this time has passed, all Machines that were created before it are replaced. The
	// InPlace strategy restarts K3s on them instead, unless its fallback is Replace.
	// +optional
	After metav1.Time `json:"after,omitempty,omitzero"`

	// rotateCAsAfter schedules a CA rotation. Once this time has passed, all CAs that were created before it are replaced, and then
	// the servers are rolled out. The join token and existing nodes keep working. The new CAs do not share a root CA, even if the
	// old ones did.
	// +optional
	RotateCAsAfter metav1.Time `json:"rotateCAsAfter,omitempty,omitzero"`

	// rotateTokensAfter schedules a token rotation. Once this time has passed, the server and agent tokens are replaced if they were
	// created before it. K3s restarts on each server, and no Machine is replaced. The feature gate TokenRotation must be enabled.
	// +optional
	RotateTokensAfter metav1.Time `json:"rotateTokensAfter,omitempty,omitzero"`

	// snapshotPolicy specifies when an etcd snapshot must be taken before a rollout starts: MinorUpgrade, Always or Never.
	// MinorUpgrade, the default, takes a snapshot if the rollout changes the minor version of K3s or etcd, and before
	// every in-place update.
	// +optional
	SnapshotPolicy SnapshotPolicy `json:"snapshotPolicy,omitempty"`

	// strategy selects whether Machines are replaced or updated in place.
	// +optional
	Strategy RolloutStrategy `json:"strategy,omitempty,omitzero"`
}

// SnapshotPolicy specifies when an etcd snapshot is taken before a rollout.
// +kubebuilder:validation:Enum=MinorUpgrade;Always;Never
type SnapshotPolicy string

const (
	// SnapshotMinorUpgrade takes an etcd snapshot before a rollout that changes the K3s or etcd minor version. It is the default.
	SnapshotMinorUpgrade SnapshotPolicy = "MinorUpgrade"

	// SnapshotAlways takes a snapshot before every rollout.
	SnapshotAlways SnapshotPolicy = "Always"

	// SnapshotNever takes no etcd snapshot before a rollout. Use it to unblock a rollout if the snapshot keeps failing.
	SnapshotNever SnapshotPolicy = "Never"
)

// RolloutBeforeSpec triggers a rollout before the Machines' certificates expire.
// +kubebuilder:validation:XValidation:rule="!has(self.certificatesExpiryDays) || self.certificatesExpiryDays <= 300 || has(self.validation) && self.validation == 'Relaxed'",message="certificatesExpiryDays must be less than or equal to 300; certificates are valid for one year, so a higher value would replace servers too often",fieldPath=".certificatesExpiryDays"
type RolloutBeforeSpec struct {
	// certificatesExpiryDays triggers the replacement of a Machine this many days before its certificates expire. The certificates
	// expire one year after the Machine was created, and K3s renews them only at startup. The maximum is 300, unless the validation
	// field is Relaxed. The InPlace strategy restarts K3s instead, and treats values above 90 as 90.
	// +optional
	// +kubebuilder:validation:Minimum=7
	CertificatesExpiryDays int32 `json:"certificatesExpiryDays,omitempty"`

	// validation selects how strictly certificatesExpiryDays is validated. Strict, the default, allows at most 300 days. Relaxed
	// allows more, but treats 365 or more as 300, because every new Machine would otherwise be replaced immediately. Conversion
	// from v1beta3 sets Relaxed if certificatesExpiryDays is above 300.
	// +optional
	Validation ValidationMode `json:"validation,omitempty"`
}

// RolloutStrategyType identifies a strategy for bringing outdated Machines up to date.
// +kubebuilder:validation:Enum=RollingUpdate;InPlace
type RolloutStrategyType string

// RollingUpdate replaces Machines one at a time.
const RollingUpdate RolloutStrategyType = "RollingUpdate"

// InPlace changes the K3s version and settings on the existing Machines, and restarts K3s on one server at a time.
const InPlace RolloutStrategyType = "InPlace"

// RolloutStrategy selects whether Machines are replaced or updated in place.
// +kubebuilder:validation:XValidation:rule="!has(self.inPlace) || has(self.type) && self.type == 'InPlace'",message="inPlace can only be set when type is InPlace",fieldPath=".inPlace"
type RolloutStrategy struct {
	// type is the type of rollout strategy. Defaults to RollingUpdate. InPlace requires the feature gate InPlaceUpdates in this
	// provider's manager.
	// +optional
	Type RolloutStrategyType `json:"type,omitempty"`

	// rollingUpdate holds the parameters of the RollingUpdate strategy. They also apply to the fallback of the InPlace strategy.
	// +optional
	RollingUpdate RollingUpdateSpec `json:"rollingUpdate,omitempty,omitzero"`

	// inPlace holds the parameters of the InPlace strategy.
	// +optional
	InPlace InPlaceSpec `json:"inPlace,omitempty,omitzero"`
}

// ReplacesMachines reports whether a rollout may replace Machines.
func (s *RolloutStrategy) ReplacesMachines() bool {
	return s.Type != InPlace || s.InPlace.Fallback == FallbackReplace
}

// RollingUpdateSpec holds the parameters of the RollingUpdate strategy.
type RollingUpdateSpec struct {
	// maxSurge is the number of extra Machines that can be created during a rollout. It must be 0 or 1, and 1 is the default. With
	// 0, each Machine is deleted before its replacement is created, which requires at least three replicas. With fewer, the fallback of
	// the InPlace strategy uses 1.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self == 0 || self == 1",message="maxSurge must be the number 0 or 1"
	MaxSurge *intstr.IntOrString `json:"maxSurge,omitempty"`
}

// InPlaceSpec holds the parameters of the InPlace strategy.
// +kubebuilder:validation:MinProperties=1
type InPlaceSpec struct {
	// fallback selects what happens to a change that cannot be made in place, such as a new infrastructure template. With Never,
	// which applies if the field is omitted, the rollout waits. With Replace, the Machines are replaced as in a RollingUpdate.
	// +optional
	Fallback InPlaceFallback `json:"fallback,omitempty"`

	// timeoutSeconds is how long K3s may take to become healthy after each start, before the host rolls the update back. If the
	// field is omitted, the limit is 300 seconds.
	// +optional
	// +kubebuilder:validation:Minimum=60
	// +kubebuilder:validation:Maximum=3600
	TimeoutSeconds int32 `json:"timeoutSeconds,omitempty"`

	// databaseRewind selects whether the rollback of a single server may also rewind its embedded etcd. With IfRequired, the host
	// copies the database while K3s is stopped, and uses the copy if the previous K3s version cannot start on the newer data. The
	// cluster then loses all writes since K3s stopped; the newer database is kept on the host. With Never, which applies if the
	// field is omitted, no copy is made. The field has no effect with several servers or an external datastore.
	// +optional
	DatabaseRewind DatabaseRewindPolicy `json:"databaseRewind,omitempty"`
}

// InPlaceFallback selects what happens to a change that cannot be made in place.
// +kubebuilder:validation:Enum=Never;Replace
type InPlaceFallback string

const (
	// FallbackNever makes the rollout wait, and reports the field that requires a replacement.
	FallbackNever InPlaceFallback = "Never"

	// FallbackReplace replaces the Machines that cannot be updated in place.
	FallbackReplace InPlaceFallback = "Replace"
)

// DatabaseRewindPolicy selects whether a rollback may rewind the embedded etcd of a single server.
// +kubebuilder:validation:Enum=Never;IfRequired
type DatabaseRewindPolicy string

const (
	// RewindNever keeps the present data in every rollback.
	RewindNever DatabaseRewindPolicy = "Never"

	// RewindIfRequired rewinds the database if the previous K3s version cannot start on the present data.
	RewindIfRequired DatabaseRewindPolicy = "IfRequired"
)
