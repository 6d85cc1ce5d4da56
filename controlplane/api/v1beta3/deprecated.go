// Package v1beta3 is the control plane API of release v0.1.0. Its kinds are read and written as API version v1beta3, and
// have the fields of v1beta4. A pointer converts to the other version's type, as in (*v1beta4.KThreesControlPlane)(object).
// To change the version of a stored object, read it in the other version instead: the API server converts its meaning.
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
	// GroupVersion is the group and version of the objects of this package.
	GroupVersion = schema.GroupVersion{Group: v1beta4.GroupVersion.Group, Version: "v1beta3"}

	// AddToScheme registers the kinds of this package with a scheme. It also registers v1beta4, which the reconcilers
	// and the other packages of this module use.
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

// StandInLabel is the previous name of [v1beta4.PlaceholderNodeLabel]. The operator still reads it, but no longer sets it.
const StandInLabel = "controlplane.cluster.x-k8s.io/k3s-stand-in"

// These constants are the same as in v1beta4.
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
	// InitializationStatus is the same as in v1beta4.
	InitializationStatus = v1beta4.InitializationStatus
	// KThreesControlPlaneMachineTemplate is the same as in v1beta4.
	KThreesControlPlaneMachineTemplate = v1beta4.KThreesControlPlaneMachineTemplate
	// KThreesControlPlaneMachineTemplateSpec is the same as in v1beta4.
	KThreesControlPlaneMachineTemplateSpec = v1beta4.KThreesControlPlaneMachineTemplateSpec
	// KThreesControlPlaneSpec is the same as in v1beta4.
	KThreesControlPlaneSpec = v1beta4.KThreesControlPlaneSpec
	// KThreesControlPlaneStatus is the same as in v1beta4.
	KThreesControlPlaneStatus = v1beta4.KThreesControlPlaneStatus
	// KThreesControlPlaneTemplateMachineTemplate is the same as in v1beta4.
	KThreesControlPlaneTemplateMachineTemplate = v1beta4.KThreesControlPlaneTemplateMachineTemplate
	// KThreesControlPlaneTemplateResource is the same as in v1beta4.
	KThreesControlPlaneTemplateResource = v1beta4.KThreesControlPlaneTemplateResource
	// KThreesControlPlaneTemplateResourceSpec is the same as in v1beta4.
	KThreesControlPlaneTemplateResourceSpec = v1beta4.KThreesControlPlaneTemplateResourceSpec
	// KThreesControlPlaneTemplateSpec is the same as in v1beta4.
	KThreesControlPlaneTemplateSpec = v1beta4.KThreesControlPlaneTemplateSpec
	// LastRemediationStatus is the same as in v1beta4.
	LastRemediationStatus = v1beta4.LastRemediationStatus
	// MachineDeletionSpec is the same as in v1beta4.
	MachineDeletionSpec = v1beta4.MachineDeletionSpec
	// MachineNamingSpec is the same as in v1beta4.
	MachineNamingSpec = v1beta4.MachineNamingSpec
	// MachineSettings is the same as in v1beta4.
	MachineSettings = v1beta4.MachineSettings
	// RemediationSpec is the same as in v1beta4.
	RemediationSpec = v1beta4.RemediationSpec
	// RollingUpdateSpec is the same as in v1beta4.
	RollingUpdateSpec = v1beta4.RollingUpdateSpec
	// RolloutBeforeSpec is the same as in v1beta4.
	RolloutBeforeSpec = v1beta4.RolloutBeforeSpec
	// RolloutSpec is the same as in v1beta4.
	RolloutSpec = v1beta4.RolloutSpec
	// RolloutStrategy is the same as in v1beta4.
	RolloutStrategy = v1beta4.RolloutStrategy
	// RolloutStrategyType is the same as in v1beta4.
	RolloutStrategyType = v1beta4.RolloutStrategyType
)

// KThreesControlPlane is a [v1beta4.KThreesControlPlane] in API version v1beta3. It is not an alias, because a scheme
// maps each Go type to one version.
type KThreesControlPlane v1beta4.KThreesControlPlane

// GetConditions returns the conditions of the status.
func (in *KThreesControlPlane) GetConditions() []metav1.Condition {
	return (*v1beta4.KThreesControlPlane)(in).GetConditions()
}

// SetConditions sets the conditions of the status.
func (in *KThreesControlPlane) SetConditions(conditions []metav1.Condition) {
	(*v1beta4.KThreesControlPlane)(in).SetConditions(conditions)
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlane) DeepCopyInto(out *KThreesControlPlane) {
	(*v1beta4.KThreesControlPlane)(in).DeepCopyInto((*v1beta4.KThreesControlPlane)(out))
}

// DeepCopy returns a copy, or nil for nil.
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

// DeepCopy returns a copy, or nil for nil.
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

// KThreesControlPlaneTemplate is a [v1beta4.KThreesControlPlaneTemplate] in API version v1beta3. It is not an alias, because a scheme
// maps each Go type to one version.
type KThreesControlPlaneTemplate v1beta4.KThreesControlPlaneTemplate

// DeepCopyInto copies the receiver into out.
func (in *KThreesControlPlaneTemplate) DeepCopyInto(out *KThreesControlPlaneTemplate) {
	(*v1beta4.KThreesControlPlaneTemplate)(in).DeepCopyInto((*v1beta4.KThreesControlPlaneTemplate)(out))
}

// DeepCopy returns a copy, or nil for nil.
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

// DeepCopy returns a copy, or nil for nil.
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
