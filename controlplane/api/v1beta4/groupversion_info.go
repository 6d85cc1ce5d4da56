package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesControlPlaneKind is the kind of a KThreesControlPlane. Use it instead of an object's Kind field, which typed clients
// leave empty.
const KThreesControlPlaneKind = "KThreesControlPlane"

// KThreesHostedControlPlaneKind is the kind of a KThreesHostedControlPlane.
const KThreesHostedControlPlaneKind = "KThreesHostedControlPlane"

var (
	// GroupVersion is the API group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta4"}

	schemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme adds the types in this package to a scheme.
	AddToScheme = schemeBuilder.AddToScheme
)

// IsKThreesControlPlane reports whether a reference, such as a Cluster's controlPlaneRef, is to a KThreesControlPlane.
func IsKThreesControlPlane(ref clusterv1.ContractVersionedObjectReference) bool {
	return ref.APIGroup == GroupVersion.Group && ref.Kind == KThreesControlPlaneKind
}

// IsKThreesHostedControlPlane reports whether a reference, such as a Cluster's controlPlaneRef, is to a
// KThreesHostedControlPlane.
func IsKThreesHostedControlPlane(ref clusterv1.ContractVersionedObjectReference) bool {
	return ref.APIGroup == GroupVersion.Group && ref.Kind == KThreesHostedControlPlaneKind
}

// IsK3sControlPlane reports whether a reference is to either of this provider's control plane kinds.
func IsK3sControlPlane(ref clusterv1.ContractVersionedObjectReference) bool {
	return IsKThreesControlPlane(ref) || IsKThreesHostedControlPlane(ref)
}

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion,
		&KThreesControlPlane{}, &KThreesControlPlaneList{},
		&KThreesControlPlaneTemplate{}, &KThreesControlPlaneTemplateList{},
		&KThreesHostedControlPlane{}, &KThreesHostedControlPlaneList{},
		&KThreesHostedControlPlaneTemplate{}, &KThreesHostedControlPlaneTemplateList{},
	)
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
