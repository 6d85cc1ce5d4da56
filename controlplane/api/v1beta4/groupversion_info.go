package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesControlPlaneKind is the kind name of KThreesControlPlane. Typed clients leave an object's Kind field empty.
const KThreesControlPlaneKind = "KThreesControlPlane"

var (
	// GroupVersion is the group and version of the objects of this package.
	GroupVersion = schema.GroupVersion{Group: "controlplane.cluster.x-k8s.io", Version: "v1beta4"}

	schemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme registers the objects of this package with a scheme.
	AddToScheme = schemeBuilder.AddToScheme
)

// IsKThreesControlPlane reports whether a reference, such as a Cluster's controlPlaneRef, is to a KThreesControlPlane.
func IsKThreesControlPlane(ref clusterv1.ContractVersionedObjectReference) bool {
	return ref.APIGroup == GroupVersion.Group && ref.Kind == KThreesControlPlaneKind
}

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion,
		&KThreesControlPlane{}, &KThreesControlPlaneList{},
		&KThreesControlPlaneTemplate{}, &KThreesControlPlaneTemplateList{},
	)
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
