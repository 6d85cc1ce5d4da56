package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesSSHClusterTemplateSpec is the desired state of a KThreesSSHClusterTemplate.
type KThreesSSHClusterTemplateSpec struct {
	// template describes the KThreesSSHClusters.
	// +optional
	// +kubebuilder:default={}
	Template KThreesSSHClusterTemplateResource `json:"template,omitempty,omitzero"`
}

// KThreesSSHClusterTemplateResource describes the KThreesSSHClusters that are created from a template.
type KThreesSSHClusterTemplateResource struct {
	// metadata has their labels and annotations.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is their spec.
	// +optional
	// +kubebuilder:default={}
	Spec KThreesSSHClusterSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreessshclustertemplates,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"

// KThreesSSHClusterTemplate is a template for KThreesSSHClusters, which a ClusterClass needs.
type KThreesSSHClusterTemplate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	// +optional
	// +kubebuilder:default={}
	Spec KThreesSSHClusterTemplateSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true

// KThreesSSHClusterTemplateList is a list of KThreesSSHClusterTemplates.
type KThreesSSHClusterTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesSSHClusterTemplate `json:"items"`
}
