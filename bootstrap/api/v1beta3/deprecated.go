// Package v1beta3 contains the bootstrap API of release v0.1.0. Its types have the same fields as the v1beta4 types, but clients
// read and write them as API version v1beta3.
//
// Some defaults differ between the two versions, and a Go type conversion such as (*v1beta4.KThreesConfig)(object) does not
// adjust for that. To convert a stored object correctly, get it from the API server in the version that you need.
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
	// GroupVersion is the API group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: v1beta4.GroupVersion.Group, Version: "v1beta3"}

	// AddToScheme adds the v1beta3 types to a scheme. It also adds the v1beta4 types, because the reconcilers and the other
	// packages in this module need them.
	AddToScheme = addToScheme
)

func addToScheme(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion, &KThreesConfig{}, &KThreesConfigList{}, &KThreesConfigTemplate{}, &KThreesConfigTemplateList{})
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return v1beta4.AddToScheme(scheme)
}

// OrderAnnotation on a KThreesConfig specifies whether the server initializes the cluster or joins it. It has been replaced by
// [v1beta4.BootstrapRoleAnnotation]. The operator still reads OrderAnnotation, but no longer sets it.
const OrderAnnotation = "bootstrap.cluster.x-k8s.io/k3s-order"

// These are the valid values of [OrderAnnotation].
const (
	OrderInit     = "init"
	OrderInitAnew = "init-anew"
	OrderJoin     = "join"
)

// NotAvailableReason is Cluster API's standard reason for an availability condition that is false.
const NotAvailableReason = clusterv1.NotAvailableReason

// These constants are re-exported from package v1beta4, where they are documented.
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
	// AgentConfig is an alias for [v1beta4.AgentConfig].
	AgentConfig = v1beta4.AgentConfig
	// Compression is an alias for [v1beta4.Compression].
	Compression = v1beta4.Compression
	// DatastoreSpec is an alias for [v1beta4.DatastoreSpec].
	DatastoreSpec = v1beta4.DatastoreSpec
	// Encoding is an alias for [v1beta4.Encoding].
	Encoding = v1beta4.Encoding
	// EnvironmentValue is an alias for [v1beta4.EnvironmentValue].
	EnvironmentValue = v1beta4.EnvironmentValue
	// EtcdSnapshotsSpec is an alias for [v1beta4.EtcdSnapshotsSpec].
	EtcdSnapshotsSpec = v1beta4.EtcdSnapshotsSpec
	// ExtraConfig is an alias for [v1beta4.ExtraConfig].
	ExtraConfig = v1beta4.ExtraConfig
	// File is an alias for [v1beta4.File].
	File = v1beta4.File
	// FileSource is an alias for [v1beta4.FileSource].
	FileSource = v1beta4.FileSource
	// Format is an alias for [v1beta4.Format].
	Format = v1beta4.Format
	// IgnitionSpec is an alias for [v1beta4.IgnitionSpec].
	IgnitionSpec = v1beta4.IgnitionSpec
	// InstallSpec is an alias for [v1beta4.InstallSpec].
	InstallSpec = v1beta4.InstallSpec
	// KThreesConfigInitializationStatus is an alias for [v1beta4.KThreesConfigInitializationStatus].
	KThreesConfigInitializationStatus = v1beta4.KThreesConfigInitializationStatus
	// KThreesConfigSpec is an alias for [v1beta4.KThreesConfigSpec].
	KThreesConfigSpec = v1beta4.KThreesConfigSpec
	// KThreesConfigStatus is an alias for [v1beta4.KThreesConfigStatus].
	KThreesConfigStatus = v1beta4.KThreesConfigStatus
	// KThreesConfigTemplateResource is an alias for [v1beta4.KThreesConfigTemplateResource].
	KThreesConfigTemplateResource = v1beta4.KThreesConfigTemplateResource
	// KThreesConfigTemplateSpec is an alias for [v1beta4.KThreesConfigTemplateSpec].
	KThreesConfigTemplateSpec = v1beta4.KThreesConfigTemplateSpec
	// Profile is an alias for [v1beta4.Profile].
	Profile = v1beta4.Profile
	// ProxySpec is an alias for [v1beta4.ProxySpec].
	ProxySpec = v1beta4.ProxySpec
	// RegistriesSpec is an alias for [v1beta4.RegistriesSpec].
	RegistriesSpec = v1beta4.RegistriesSpec
	// SecretFileSource is an alias for [v1beta4.SecretFileSource].
	SecretFileSource = v1beta4.SecretFileSource
	// SecretReference is an alias for [v1beta4.SecretReference].
	SecretReference = v1beta4.SecretReference
	// ServerConfig is an alias for [v1beta4.ServerConfig].
	ServerConfig = v1beta4.ServerConfig
	// SnapshotS3Spec is an alias for [v1beta4.SnapshotS3Spec].
	SnapshotS3Spec = v1beta4.SnapshotS3Spec
)

// KThreesConfig is the v1beta3 version of [v1beta4.KThreesConfig]. It is a separate type rather than an alias, because a
// runtime.Scheme needs a distinct Go type for each API version.
type KThreesConfig v1beta4.KThreesConfig

// GetConditions returns the object's status conditions.
func (in *KThreesConfig) GetConditions() []metav1.Condition {
	return (*v1beta4.KThreesConfig)(in).GetConditions()
}

// SetConditions sets the object's status conditions.
func (in *KThreesConfig) SetConditions(conditions []metav1.Condition) {
	(*v1beta4.KThreesConfig)(in).SetConditions(conditions)
}

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfig) DeepCopyInto(out *KThreesConfig) {
	(*v1beta4.KThreesConfig)(in).DeepCopyInto((*v1beta4.KThreesConfig)(out))
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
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

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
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

// KThreesConfigTemplate is the v1beta3 version of [v1beta4.KThreesConfigTemplate]. It is a separate type rather than an alias,
// because a runtime.Scheme needs a distinct Go type for each API version.
type KThreesConfigTemplate v1beta4.KThreesConfigTemplate

// DeepCopyInto copies the receiver into out.
func (in *KThreesConfigTemplate) DeepCopyInto(out *KThreesConfigTemplate) {
	(*v1beta4.KThreesConfigTemplate)(in).DeepCopyInto((*v1beta4.KThreesConfigTemplate)(out))
}

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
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

// DeepCopy returns a deep copy of the receiver, or nil if the receiver is nil.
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
