package v1beta4

// InheritedNetwork holds network settings that were copied from a Cluster's spec.clusterNetwork. Its fields are named after the
// corresponding serverConfig fields.
// +kubebuilder:validation:MinProperties=1
type InheritedNetwork struct {
	// clusterCidr lists the pod CIDRs, copied from the Cluster's spec.clusterNetwork.pods.cidrBlocks.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=49
	ClusterCidr []string `json:"clusterCidr,omitempty"`

	// serviceCidr lists the Service CIDRs, copied from the Cluster's spec.clusterNetwork.services.cidrBlocks.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=49
	ServiceCidr []string `json:"serviceCidr,omitempty"`

	// clusterDomain is the cluster's DNS domain, copied from the Cluster's spec.clusterNetwork.serviceDomain.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClusterDomain string `json:"clusterDomain,omitempty"`
}
