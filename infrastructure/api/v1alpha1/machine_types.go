package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesSSHMachineSpec selects a host.
// +kubebuilder:validation:XValidation:rule="has(self.host) == has(self.providerID)",message="host and providerID must be set together"
// +kubebuilder:validation:XValidation:rule="!has(oldSelf.host) || has(self.host) && has(self.providerID) && self.host == oldSelf.host && self.providerID == oldSelf.providerID",message="host and providerID cannot be changed"
type KThreesSSHMachineSpec struct {
	// pool selects the KThreesSSHHosts from which the machine gets one.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$`
	Pool string `json:"pool,omitempty"`

	// host is the name of the claimed KThreesSSHHost. The operator sets it once.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$`
	Host string `json:"host,omitempty"`

	// providerID identifies the claim and its Node. The operator sets it once.
	// +optional
	// +kubebuilder:validation:MaxLength=42
	// +kubebuilder:validation:Pattern=`^k3s-ssh://[0-9a-f]{32}$`
	ProviderID string `json:"providerID,omitempty"`
}

// KThreesSSHMachineStatus is the observed state of a KThreesSSHMachine.
type KThreesSSHMachineStatus struct {
	// conditions has the conditions Ready and Paused.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization is part of Cluster API's contract.
	// +optional
	Initialization KThreesSSHMachineInitializationStatus `json:"initialization,omitempty,omitzero"`

	// addresses are the host's addresses. They are reported only after the claim was read from the host.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Addresses []clusterv1.MachineAddress `json:"addresses,omitempty"`
}

// KThreesSSHMachineInitializationStatus reports the first bootstrap.
type KThreesSSHMachineInitializationStatus struct {
	// provisioned is true once the bootstrap has succeeded.
	// +optional
	Provisioned *bool `json:"provisioned,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreessshmachines,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=`.metadata.labels['cluster\.x-k8s\.io/cluster-name']`
// +kubebuilder:printcolumn:name="Pool",type="string",JSONPath=`.spec.pool`
// +kubebuilder:printcolumn:name="Host",type="string",JSONPath=`.spec.host`
// +kubebuilder:printcolumn:name="Reason",type="string",JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp"

// KThreesSSHMachine is a Machine's claim on a KThreesSSHHost.
type KThreesSSHMachine struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	// +required
	Spec KThreesSSHMachineSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state.
	// +optional
	Status KThreesSSHMachineStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions.
func (o *KThreesSSHMachine) GetConditions() []metav1.Condition { return o.Status.Conditions }

// SetConditions replaces the conditions.
func (o *KThreesSSHMachine) SetConditions(conditions []metav1.Condition) {
	o.Status.Conditions = conditions
}

// +kubebuilder:object:root=true

// KThreesSSHMachineList is a list of KThreesSSHMachines.
type KThreesSSHMachineList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesSSHMachine `json:"items"`
}
