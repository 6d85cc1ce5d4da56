package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
)

// These are the kinds in this package.
const (
	ClusterKind         = "KThreesSSHCluster"
	ClusterTemplateKind = "KThreesSSHClusterTemplate"
	HostKind            = "KThreesSSHHost"
	MachineKind         = "KThreesSSHMachine"
	MachineTemplateKind = "KThreesSSHMachineTemplate"
)

var (
	// GroupVersion is the API group and version of the types in this package.
	GroupVersion = schema.GroupVersion{Group: "infrastructure.cluster.x-k8s.io", Version: "v1alpha1"}

	schemeBuilder = runtime.NewSchemeBuilder(addKnownTypes)

	// AddToScheme adds the types in this package to a scheme.
	AddToScheme = schemeBuilder.AddToScheme
)

func addKnownTypes(scheme *runtime.Scheme) error {
	scheme.AddKnownTypes(GroupVersion,
		&KThreesSSHCluster{}, &KThreesSSHClusterList{},
		&KThreesSSHClusterTemplate{}, &KThreesSSHClusterTemplateList{},
		&KThreesSSHHost{}, &KThreesSSHHostList{},
		&KThreesSSHMachine{}, &KThreesSSHMachineList{},
		&KThreesSSHMachineTemplate{}, &KThreesSSHMachineTemplateList{},
	)
	metav1.AddToGroupVersion(scheme, GroupVersion)
	return nil
}
