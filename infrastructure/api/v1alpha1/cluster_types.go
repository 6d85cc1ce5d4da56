package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesSSHClusterSpec is the desired state of a KThreesSSHCluster.
type KThreesSSHClusterSpec struct {
	// controlPlaneEndpoint is the address of the Kubernetes API. Cluster API copies it to a Cluster that has no endpoint, and
	// ignores later changes.
	// +optional
	ControlPlaneEndpoint clusterv1.APIEndpoint `json:"controlPlaneEndpoint,omitempty,omitzero"`
}

// KThreesSSHClusterStatus is constant. It consists of the schema's defaults, so no controller writes it.
type KThreesSSHClusterStatus struct {
	// initialization tells Cluster API that it can create Machines.
	// +optional
	// +kubebuilder:default={}
	Initialization KThreesSSHClusterInitialization `json:"initialization,omitempty,omitzero"`
}

// KThreesSSHClusterInitialization is the part of the status that Cluster API reads.
type KThreesSSHClusterInitialization struct {
	// provisioned is always true, because existing hosts share no infrastructure.
	// +optional
	// +kubebuilder:default=true
	Provisioned *bool `json:"provisioned,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreessshclusters,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=`.metadata.labels['cluster\.x-k8s\.io/cluster-name']`
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp"

// KThreesSSHCluster is the infrastructure of a Cluster on existing hosts. Without it, the Cluster never becomes available, and
// Cluster API runs no health checks for it.
type KThreesSSHCluster struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	// +optional
	Spec KThreesSSHClusterSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state.
	// +optional
	// +kubebuilder:default={}
	Status KThreesSSHClusterStatus `json:"status,omitempty,omitzero"`
}

// +kubebuilder:object:root=true

// KThreesSSHClusterList is a list of KThreesSSHClusters.
type KThreesSSHClusterList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesSSHCluster `json:"items"`
}
