package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesHostedControlPlaneTemplateSpec is the desired state of a KThreesHostedControlPlaneTemplate.
type KThreesHostedControlPlaneTemplateSpec struct {
	// template describes the KThreesHostedControlPlanes that are created from this template.
	// +required
	Template KThreesHostedControlPlaneTemplateResource `json:"template"`
}

// KThreesHostedControlPlaneTemplateResource describes the KThreesHostedControlPlanes that are created from a template.
type KThreesHostedControlPlaneTemplateResource struct {
	// metadata is copied to each KThreesHostedControlPlane.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of each KThreesHostedControlPlane, without the fields that Cluster API's topology controller sets:
	// replicas and version.
	// +optional
	Spec HostedSettings `json:"spec"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreeshostedcontrolplanetemplates,shortName=k3hcpt,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta4"
// +kubebuilder:printcolumn:name="ClusterClass",type="string",JSONPath=`.metadata.ownerReferences[?(@.kind=="ClusterClass")].name`,description="Name of the ClusterClass owning this template"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesHostedControlPlaneTemplate is a template for the hosted control planes of a ClusterClass.
type KThreesHostedControlPlaneTemplate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesHostedControlPlaneTemplate.
	// +required
	Spec KThreesHostedControlPlaneTemplateSpec `json:"spec"`
}

// +kubebuilder:object:root=true

// KThreesHostedControlPlaneTemplateList is a list of KThreesHostedControlPlaneTemplates.
type KThreesHostedControlPlaneTemplateList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesHostedControlPlaneTemplates.
	Items []KThreesHostedControlPlaneTemplate `json:"items"`
}
