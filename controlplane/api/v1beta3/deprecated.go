// Package v1beta3 contains the control plane API of release v0.1.0. Its types have the same fields as the v1beta4 types, but
// clients read and write them as API version v1beta3.
//
// Some defaults differ between the two versions, and a Go type conversion such as (*v1beta4.KThreesControlPlane)(object) does not
// adjust for that. To convert a stored object correctly, get it from the API server in the version that you need.
//
// Deprecated: Use [github.com/capk3s/capk3s/controlplane/api/v1beta4].
//
// +kubebuilder:skip
package v1beta3

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

var (
	// GroupVersion is the API group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: v1beta4.GroupVersion.Group, Version: "v1beta3"}

	// AddToScheme adds the v1beta3 types to a scheme. It also adds the v1beta4 types, because the reconcilers and the other
	// packages in this module need them.
	AddToScheme = addToScheme
)

func addToScheme(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion, &KThreesControlPlane{}, &KThreesControlPlaneList{}, &KThreesControlPlaneTemplate{}, &KThreesControlPlaneTemplateList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return v1beta4.AddToScheme(scheme)
}

// IsKThreesControlPlane reports whether a reference, such as a Cluster's controlPlaneRef, is to a KThreesControlPlane.
func IsKThreesControlPlane(ref clusterv1.ContractVersionedObjectReference) bool {
	return v1beta4.IsKThreesControlPlane(ref)
}

// StandInLabel marks a placeholder Node that was created so that K3s can remove an etcd member. [v1beta4.PlaceholderNodeLabel]
// has replaced it. The operator still recognizes StandInLabel, but no longer sets it.
const StandInLabel = "controlplane.cluster.x-k8s.io/k3s-stand-in"

// These constants are re-exported from package v1beta4, where they are documented.
const (
	AdoptionFailedReason              = v1beta4.AdoptionFailedReason
	AllowInitAnnotation               = v1beta4.AllowInitAnnotation
	AvailableCondition                = v1beta4.AvailableCondition
	CannotBeRemediatedReason          = v1beta4.CannotBeRemediatedReason
	CertificatesAvailableCondition    = v1beta4.CertificatesAvailableCondition
	CertificatesExpireSoonReason      = v1beta4.CertificatesExpireSoonReason
	CertificatesIncompleteReason      = v1beta4.CertificatesIncompleteReason
	CertificatesInvalidReason         = v1beta4.CertificatesInvalidReason
	CertificatesLostReason            = v1beta4.CertificatesLostReason
	ConnectionDownReason              = v1beta4.ConnectionDownReason
	DeletingCondition                 = v1beta4.DeletingCondition
	DeletionCompletedReason           = v1beta4.DeletionCompletedReason
	EtcdClusterHealthyCondition       = v1beta4.EtcdClusterHealthyCondition
	EtcdHealthyReason                 = v1beta4.EtcdHealthyReason
	EtcdMemberAnnotation              = v1beta4.EtcdMemberAnnotation
	EtcdNotHealthyReason              = v1beta4.EtcdNotHealthyReason
	EtcdUnknownReason                 = v1beta4.EtcdUnknownReason
	Finalizer                         = v1beta4.Finalizer
	ForeignClusterReason              = v1beta4.ForeignClusterReason
	ForeignMachinesReason             = v1beta4.ForeignMachinesReason
	ForeignSecretReason               = v1beta4.ForeignSecretReason
	InitializedAnnotation             = v1beta4.InitializedAnnotation
	InitializedCondition              = v1beta4.InitializedCondition
	InitializedReason                 = v1beta4.InitializedReason
	KThreesControlPlaneKind           = v1beta4.KThreesControlPlaneKind
	MachineDeletingReason             = v1beta4.MachineDeletingReason
	MachineEtcdMemberHealthyCondition = v1beta4.MachineEtcdMemberHealthyCondition
	MachineUpToDateCondition          = v1beta4.MachineUpToDateCondition
	MachinesReadyCondition            = v1beta4.MachinesReadyCondition
	MachinesUpToDateCondition         = v1beta4.MachinesUpToDateCondition
	ManagedLabel                      = v1beta4.ManagedLabel
	NotInitializedReason              = v1beta4.NotInitializedReason
	PreTerminateHookAnnotation        = v1beta4.PreTerminateHookAnnotation
	RemediatingCondition              = v1beta4.RemediatingCondition
	RemediationDeferredReason         = v1beta4.RemediationDeferredReason
	RemediationForAnnotation          = v1beta4.RemediationForAnnotation
	RemediationInProgressAnnotation   = v1beta4.RemediationInProgressAnnotation
	RollingOutCondition               = v1beta4.RollingOutCondition
	RollingUpdate                     = v1beta4.RollingUpdate
	ScalingDownCondition              = v1beta4.ScalingDownCondition
	ScalingUpCondition                = v1beta4.ScalingUpCondition
	TokenAvailableCondition           = v1beta4.TokenAvailableCondition
	TokenContestedReason              = v1beta4.TokenContestedReason
	TokenDriftedReason                = v1beta4.TokenDriftedReason
	TokenInvalidReason                = v1beta4.TokenInvalidReason
	TokenLostReason                   = v1beta4.TokenLostReason
	TokenUnverifiedReason             = v1beta4.TokenUnverifiedReason
	WaitingForMachinesDeletionReason  = v1beta4.WaitingForMachinesDeletionReason
	WaitingForWorkersDeletionReason   = v1beta4.WaitingForWorkersDeletionReason
)

type (
	// InitializationStatus is an alias for [v1beta4.InitializationStatus].
	InitializationStatus = v1beta4.InitializationStatus
	// KThreesControlPlaneMachineTemplate is an alias for [v1beta4.KThreesControlPlaneMachineTemplate].
	KThreesControlPlaneMachineTemplate = v1beta4.KThreesControlPlaneMachineTemplate
	// KThreesControlPlaneMachineTemplateSpec is an alias for [v1beta4.KThreesControlPlaneMachineTemplateSpec].
	KThreesControlPlaneMachineTemplateSpec = v1beta4.KThreesControlPlaneMachineTemplateSpec
	// KThreesControlPlaneSpec is an alias for [v1beta4.KThreesControlPlaneSpec].
	KThreesControlPlaneSpec = v1beta4.KThreesControlPlaneSpec
	// KThreesControlPlaneStatus is an alias for [v1beta4.KThreesControlPlaneStatus].
	KThreesControlPlaneStatus = v1beta4.KThreesControlPlaneStatus
	// KThreesControlPlaneTemplateMachineTemplate is an alias for [v1beta4.KThreesControlPlaneTemplateMachineTemplate].
	KThreesControlPlaneTemplateMachineTemplate = v1beta4.KThreesControlPlaneTemplateMachineTemplate
	// KThreesControlPlaneTemplateResource is an alias for [v1beta4.KThreesControlPlaneTemplateResource].
	KThreesControlPlaneTemplateResource = v1beta4.KThreesControlPlaneTemplateResource
	// KThreesControlPlaneTemplateResourceSpec is an alias for [v1beta4.KThreesControlPlaneTemplateResourceSpec].
	KThreesControlPlaneTemplateResourceSpec = v1beta4.KThreesControlPlaneTemplateResourceSpec
	// KThreesControlPlaneTemplateSpec is an alias for [v1beta4.KThreesControlPlaneTemplateSpec].
	KThreesControlPlaneTemplateSpec = v1beta4.KThreesControlPlaneTemplateSpec
	// LastRemediationStatus is an alias for [v1beta4.LastRemediationStatus].
	LastRemediationStatus = v1beta4.LastRemediationStatus
	// MachineDeletionSpec is an alias for [v1beta4.MachineDeletionSpec].
	MachineDeletionSpec = v1beta4.MachineDeletionSpec
	// MachineNamingSpec is an alias for [v1beta4.MachineNamingSpec].
	MachineNamingSpec = v1beta4.MachineNamingSpec
	// MachineSettings is an alias for [v1beta4.MachineSettings].
	MachineSettings = v1beta4.MachineSettings
	// RemediationSpec is an alias for [v1beta4.RemediationSpec].
	RemediationSpec = v1beta4.RemediationSpec
	// RollingUpdateSpec is an alias for [v1beta4.RollingUpdateSpec].
	RollingUpdateSpec = v1beta4.RollingUpdateSpec
	// RolloutBeforeSpec is an alias for [v1beta4.RolloutBeforeSpec].
	RolloutBeforeSpec = v1beta4.RolloutBeforeSpec
	// RolloutSpec is an alias for [v1beta4.RolloutSpec].
	RolloutSpec = v1beta4.RolloutSpec
	// RolloutStrategy is an alias for [v1beta4.RolloutStrategy].
	RolloutStrategy = v1beta4.RolloutStrategy
	// RolloutStrategyType is an alias for [v1beta4.RolloutStrategyType].
	RolloutStrategyType = v1beta4.RolloutStrategyType
)

// KThreesControlPlane is the v1beta3 version of [v1beta4.KThreesControlPlane]. It is a separate type rather than an alias,
// because a runtime.Scheme needs a distinct Go type for each API version.
type KThreesControlPlane v1beta4.KThreesControlPlane

// GetConditions returns the object's status conditions.
func (in *KThreesControlPlane) GetConditions() []metav1.Condition {
	return (*v1beta4.KThreesControlPlane)(in).GetConditions()
}

// SetConditions sets the object's status conditions.
func (in *KThreesControlPlane) SetConditions(conditions []metav1.Condition) {
	(*v1beta4.KThreesControlPlane)(in).SetConditions(conditions)
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlane) DeepCopyInto(out *KThreesControlPlane) {
	(*v1beta4.KThreesControlPlane)(in).DeepCopyInto((*v1beta4.KThreesControlPlane)(out))
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
func (in *KThreesControlPlane) DeepCopy() *KThreesControlPlane {
	return (*KThreesControlPlane)((*v1beta4.KThreesControlPlane)(in).DeepCopy())
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesControlPlane) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesControlPlaneList is a list of [KThreesControlPlane].
type KThreesControlPlaneList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesControlPlane `json:"items"`
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlaneList) DeepCopyInto(out *KThreesControlPlaneList) {
	*out = *in
	in.ListMeta.DeepCopyInto(&out.ListMeta)
	out.Items = slices.Clone(in.Items)
	for i := range in.Items {
		in.Items[i].DeepCopyInto(&out.Items[i])
	}
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
func (in *KThreesControlPlaneList) DeepCopy() *KThreesControlPlaneList {
	if in == nil {
		return nil
	}
	out := &KThreesControlPlaneList{}
	in.DeepCopyInto(out)
	return out
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesControlPlaneList) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesControlPlaneTemplate is the v1beta3 version of [v1beta4.KThreesControlPlaneTemplate]. It is a separate type rather than
// an alias, because a runtime.Scheme needs a distinct Go type for each API version.
type KThreesControlPlaneTemplate v1beta4.KThreesControlPlaneTemplate

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlaneTemplate) DeepCopyInto(out *KThreesControlPlaneTemplate) {
	(*v1beta4.KThreesControlPlaneTemplate)(in).DeepCopyInto((*v1beta4.KThreesControlPlaneTemplate)(out))
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
func (in *KThreesControlPlaneTemplate) DeepCopy() *KThreesControlPlaneTemplate {
	return (*KThreesControlPlaneTemplate)((*v1beta4.KThreesControlPlaneTemplate)(in).DeepCopy())
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesControlPlaneTemplate) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesControlPlaneTemplateList is a list of [KThreesControlPlaneTemplate].
type KThreesControlPlaneTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesControlPlaneTemplate `json:"items"`
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlaneTemplateList) DeepCopyInto(out *KThreesControlPlaneTemplateList) {
	*out = *in
	in.ListMeta.DeepCopyInto(&out.ListMeta)
	out.Items = slices.Clone(in.Items)
	for i := range in.Items {
		in.Items[i].DeepCopyInto(&out.Items[i])
	}
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
func (in *KThreesControlPlaneTemplateList) DeepCopy() *KThreesControlPlaneTemplateList {
	if in == nil {
		return nil
	}
	out := &KThreesControlPlaneTemplateList{}
	in.DeepCopyInto(out)
	return out
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesControlPlaneTemplateList) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}
