package v1beta4

// InheritedNetwork holds the values of a Cluster's spec.clusterNetwork, under the field names of serverConfig.
// +kubebuilder:validation:MinProperties=1
type InheritedNetwork struct {
	// clusterCidr are the CIDRs of pods, from pods.cidrBlocks.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=49
	ClusterCidr []string `json:"clusterCidr,omitempty"`

	// serviceCidr are the CIDRs of Services, from services.cidrBlocks.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=49
	ServiceCidr []string `json:"serviceCidr,omitempty"`

	// clusterDomain is the DNS domain of the cluster, from serviceDomain.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClusterDomain string `json:"clusterDomain,omitempty"`
}
