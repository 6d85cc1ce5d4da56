// Package v1beta3 is the bootstrap API of release v0.1.0. Its kinds are read and written as API version v1beta3, and
// have the fields of v1beta4. A pointer converts to the other version's type, as in (*v1beta4.KThreesConfig)(object).
// To change the version of a stored object, read it in the other version instead: the API server converts its meaning.
//
// Deprecated: Use [github.com/capk3s/capk3s/bootstrap/api/v1beta4].
//
// +kubebuilder:skip
package v1beta3

import (
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

var (
	// GroupVersion is the group and version of the objects of this package.
	GroupVersion = schema.GroupVersion{Group: v1beta4.GroupVersion.Group, Version: "v1beta3"}

	// AddToScheme registers the kinds of this package with a scheme. It also registers v1beta4, which the reconcilers
	// and the other packages of this module use.
	AddToScheme = addToScheme
)

func addToScheme(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion, &KThreesConfig{}, &KThreesConfigList{}, &KThreesConfigTemplate{}, &KThreesConfigTemplateList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return v1beta4.AddToScheme(scheme)
}

// OrderAnnotation is the previous name of [v1beta4.BootstrapRoleAnnotation]. The operator still reads it, but no longer
// sets it.
const OrderAnnotation = "bootstrap.cluster.x-k8s.io/k3s-order"

// Values of [OrderAnnotation].
const (
	OrderInit     = "init"
	OrderInitAnew = "init-anew"
	OrderJoin     = "join"
)

// NotAvailableReason is the same as Cluster API's NotAvailableReason.
const NotAvailableReason = clusterv1.NotAvailableReason

// These constants are the same as in v1beta4.
const (
	AvailableReason                = v1beta4.AvailableReason
	Base64                         = v1beta4.Base64
	CertificatesAvailableCondition = v1beta4.CertificatesAvailableCondition
	CloudConfig                    = v1beta4.CloudConfig
	CompressionGzip                = v1beta4.CompressionGzip
	DataSecretAvailableCondition   = v1beta4.DataSecretAvailableCondition
	DataSecretLostReason           = v1beta4.DataSecretLostReason
	ForeignSecretReason            = v1beta4.ForeignSecretReason
	Gzip                           = v1beta4.Gzip
	GzipBase64                     = v1beta4.GzipBase64
	Ignition                       = v1beta4.Ignition
	InternalErrorReason            = v1beta4.InternalErrorReason
	InvalidConfigReason            = v1beta4.InvalidConfigReason
	KThreesConfigKind              = v1beta4.KThreesConfigKind
	ProfileCIS                     = v1beta4.ProfileCIS
	ReadyCondition                 = v1beta4.ReadyCondition
	TokenAvailableCondition        = v1beta4.TokenAvailableCondition
	WaitingForCertificatesReason   = v1beta4.WaitingForCertificatesReason
	WaitingForControlPlaneReason   = v1beta4.WaitingForControlPlaneReason
	WaitingForEndpointReason       = v1beta4.WaitingForEndpointReason
	WaitingForInfrastructureReason = v1beta4.WaitingForInfrastructureReason
	WaitingForInitLockReason       = v1beta4.WaitingForInitLockReason
	WaitingForSecretReason         = v1beta4.WaitingForSecretReason
	WaitingForTokenReason          = v1beta4.WaitingForTokenReason
	WaitingForVersionReason        = v1beta4.WaitingForVersionReason
)

type (
	// AgentConfig is the same as in v1beta4.
	AgentConfig = v1beta4.AgentConfig
	// Compression is the same as in v1beta4.
	Compression = v1beta4.Compression
	// DatastoreSpec is the same as in v1beta4.
	DatastoreSpec = v1beta4.DatastoreSpec
	// Encoding is the same as in v1beta4.
	Encoding = v1beta4.Encoding
	// EnvironmentValue is the same as in v1beta4.
	EnvironmentValue = v1beta4.EnvironmentValue
	// EtcdSnapshotsSpec is the same as in v1beta4.
	EtcdSnapshotsSpec = v1beta4.EtcdSnapshotsSpec
	// ExtraConfig is the same as in v1beta4.
	ExtraConfig = v1beta4.ExtraConfig
	// File is the same as in v1beta4.
	File = v1beta4.File
	// FileSource is the same as in v1beta4.
	FileSource = v1beta4.FileSource
	// Format is the same as in v1beta4.
	Format = v1beta4.Format
	// IgnitionSpec is the same as in v1beta4.
	IgnitionSpec = v1beta4.IgnitionSpec
	// InstallSpec is the same as in v1beta4.
	InstallSpec = v1beta4.InstallSpec
	// KThreesConfigInitializationStatus is the same as in v1beta4.
	KThreesConfigInitializationStatus = v1beta4.KThreesConfigInitializationStatus
	// KThreesConfigSpec is the same as in v1beta4.
	KThreesConfigSpec = v1beta4.KThreesConfigSpec
	// KThreesConfigStatus is the same as in v1beta4.
	KThreesConfigStatus = v1beta4.KThreesConfigStatus
	// KThreesConfigTemplateResource is the same as in v1beta4.
	KThreesConfigTemplateResource = v1beta4.KThreesConfigTemplateResource
	// KThreesConfigTemplateSpec is the same as in v1beta4.
	KThreesConfigTemplateSpec = v1beta4.KThreesConfigTemplateSpec
	// Profile is the same as in v1beta4.
	Profile = v1beta4.Profile
	// ProxySpec is the same as in v1beta4.
	ProxySpec = v1beta4.ProxySpec
	// RegistriesSpec is the same as in v1beta4.
	RegistriesSpec = v1beta4.RegistriesSpec
	// SecretFileSource is the same as in v1beta4.
	SecretFileSource = v1beta4.SecretFileSource
	// SecretReference is the same as in v1beta4.
	SecretReference = v1beta4.SecretReference
	// ServerConfig is the same as in v1beta4.
	ServerConfig = v1beta4.ServerConfig
	// SnapshotS3Spec is the same as in v1beta4.
	SnapshotS3Spec = v1beta4.SnapshotS3Spec
)

// KThreesConfig is a [v1beta4.KThreesConfig] in API version v1beta3. It is not an alias, because a scheme
// maps each Go type to one version.
type KThreesConfig v1beta4.KThreesConfig

// GetConditions returns the conditions of the status.
func (in *KThreesConfig) GetConditions() []metav1.Condition {
	return (*v1beta4.KThreesConfig)(in).GetConditions()
}

// SetConditions sets the conditions of the status.
func (in *KThreesConfig) SetConditions(conditions []metav1.Condition) {
	(*v1beta4.KThreesConfig)(in).SetConditions(conditions)
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfig) DeepCopyInto(out *KThreesConfig) {
	(*v1beta4.KThreesConfig)(in).DeepCopyInto((*v1beta4.KThreesConfig)(out))
}

// DeepCopy returns a copy, or nil for nil.
func (in *KThreesConfig) DeepCopy() *KThreesConfig {
	return (*KThreesConfig)((*v1beta4.KThreesConfig)(in).DeepCopy())
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesConfig) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesConfigList is a list of [KThreesConfig].
type KThreesConfigList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesConfig `json:"items"`
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfigList) DeepCopyInto(out *KThreesConfigList) {
	*out = *in
	in.ListMeta.DeepCopyInto(&out.ListMeta)
	out.Items = slices.Clone(in.Items)
	for i := range in.Items {
		in.Items[i].DeepCopyInto(&out.Items[i])
	}
}

// DeepCopy returns a copy, or nil for nil.
func (in *KThreesConfigList) DeepCopy() *KThreesConfigList {
	if in == nil {
		return nil
	}
	out := &KThreesConfigList{}
	in.DeepCopyInto(out)
	return out
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesConfigList) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesConfigTemplate is a [v1beta4.KThreesConfigTemplate] in API version v1beta3. It is not an alias, because a scheme
// maps each Go type to one version.
type KThreesConfigTemplate v1beta4.KThreesConfigTemplate

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfigTemplate) DeepCopyInto(out *KThreesConfigTemplate) {
	(*v1beta4.KThreesConfigTemplate)(in).DeepCopyInto((*v1beta4.KThreesConfigTemplate)(out))
}

// DeepCopy returns a copy, or nil for nil.
func (in *KThreesConfigTemplate) DeepCopy() *KThreesConfigTemplate {
	return (*KThreesConfigTemplate)((*v1beta4.KThreesConfigTemplate)(in).DeepCopy())
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesConfigTemplate) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}

// KThreesConfigTemplateList is a list of [KThreesConfigTemplate].
type KThreesConfigTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesConfigTemplate `json:"items"`
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfigTemplateList) DeepCopyInto(out *KThreesConfigTemplateList) {
	*out = *in
	in.ListMeta.DeepCopyInto(&out.ListMeta)
	out.Items = slices.Clone(in.Items)
	for i := range in.Items {
		in.Items[i].DeepCopyInto(&out.Items[i])
	}
}

// DeepCopy returns a copy, or nil for nil.
func (in *KThreesConfigTemplateList) DeepCopy() *KThreesConfigTemplateList {
	if in == nil {
		return nil
	}
	out := &KThreesConfigTemplateList{}
	in.DeepCopyInto(out)
	return out
}

// DeepCopyObject implements [runtime.Object].
func (in *KThreesConfigTemplateList) DeepCopyObject() runtime.Object {
	if in == nil {
		return nil
	}
	return in.DeepCopy()
}
