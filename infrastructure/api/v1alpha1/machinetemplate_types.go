package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesSSHMachineTemplateSpec is the desired state of a KThreesSSHMachineTemplate.
type KThreesSSHMachineTemplateSpec struct {
	// template describes the machines.
	// +required
	Template KThreesSSHMachineTemplateResource `json:"template,omitempty,omitzero"`
}

// KThreesSSHMachineTemplateResource describes the KThreesSSHMachines that are created from a template.
type KThreesSSHMachineTemplateResource struct {
	// metadata has their labels and annotations.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is their spec.
	// +required
	Spec KThreesSSHMachineTemplateResourceSpec `json:"spec,omitempty,omitzero"`
}

// KThreesSSHMachineTemplateResourceSpec has the fields of a KThreesSSHMachine that users set.
type KThreesSSHMachineTemplateResourceSpec struct {
	// pool selects the KThreesSSHHosts from which the machine gets one.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$`
	Pool string `json:"pool,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreessshmachinetemplates,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:printcolumn:name="Pool",type="string",JSONPath=`.spec.template.spec.pool`
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp"

// KThreesSSHMachineTemplate is a template for KThreesSSHMachines.
type KThreesSSHMachineTemplate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	// +required
	Spec KThreesSSHMachineTemplateSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true

// KThreesSSHMachineTemplateList is a list of KThreesSSHMachineTemplates.
type KThreesSSHMachineTemplateList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesSSHMachineTemplate `json:"items"`
}
