package v1beta2

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/bootstrap/api/v1beta1"
)

// KThreesConfigSpec is the configuration of a K3s node.
type KThreesConfigSpec struct {
	v1beta1.MachineSpec `json:",inline"`

	// serverConfig configures the K3s server.
	// +optional
	ServerConfig ServerConfig `json:"serverConfig,omitempty,omitzero"`

	// agentConfig configures the K3s agent, which runs on servers and workers.
	// +optional
	AgentConfig AgentConfig `json:"agentConfig,omitempty,omitzero"`
}

// ServerConfig configures the K3s server.
type ServerConfig struct {
	v1beta1.ServerConfig `json:",inline"`

	// disableCloudController disables the built-in cloud controller of K3s (disable-cloud-controller). Defaults to true.
	// +optional
	DisableCloudController *bool `json:"disableCloudController,omitempty"`

	// cloudProviderName sets the kubelet's cloud-provider flag on servers and workers. Defaults to "external". An empty string
	// omits the flag.
	// +optional
	CloudProviderName *string `json:"cloudProviderName,omitempty"`

	// systemDefaultRegistry is the container registry from which K3s pulls its system images (system-default-registry).
	// +optional
	SystemDefaultRegistry string `json:"systemDefaultRegistry,omitempty"`

	// etcdProxyImage has no effect, because the etcd proxy is no longer deployed.
	// +optional
	EtcdProxyImage string `json:"etcdProxyImage,omitempty"`
}

// AgentConfig configures the K3s agent.
type AgentConfig struct {
	v1beta1.AgentConfig `json:",inline"`

	// airGappedInstallScriptPath is the path of the install script, if airGapped is true. Defaults to /opt/install.sh.
	// +optional
	AirGappedInstallScriptPath string `json:"airGappedInstallScriptPath,omitempty"`
}

// KThreesConfigStatus is the observed state of a KThreesConfig.
type KThreesConfigStatus struct {
	v1beta1.KThreesConfigStatus `json:",inline"`

	// v1beta2 holds the status in the format of Cluster API's v1beta2 contract.
	// +optional
	V1Beta2 V1Beta2Status `json:"v1beta2,omitempty,omitzero"`
}

// V1Beta2Status holds conditions in the format of Cluster API's v1beta2 contract.
type V1Beta2Status struct {
	// conditions represent the observations of the object's current state.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`
}

// +kubebuilder:resource:path=kthreesconfigs,shortName=k3c,scope=Namespaced,categories=cluster-api
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Ready",type="boolean",JSONPath=".status.ready",description="Bootstrap data is ready"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesConfig describes how a Machine becomes a K3s node.
type KThreesConfig struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesConfig.
	// +optional
	Spec KThreesConfigSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state of the KThreesConfig.
	// +optional
	Status KThreesConfigStatus `json:"status,omitempty,omitzero"`
}

// KThreesConfigTemplateSpec is the desired state of a KThreesConfigTemplate.
type KThreesConfigTemplateSpec struct {
	// template describes the KThreesConfigs that are created from this template.
	Template KThreesConfigTemplateResource `json:"template"`
}

// KThreesConfigTemplateResource describes the KThreesConfigs that are created from a template.
type KThreesConfigTemplateResource struct {
	// spec is the desired state of each KThreesConfig.
	// +optional
	Spec KThreesConfigSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:resource:path=kthreesconfigtemplates,shortName=k3ct,scope=Namespaced,categories=cluster-api
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesConfigTemplate is a template for the KThreesConfigs of workers.
type KThreesConfigTemplate struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesConfigTemplate.
	// +optional
	Spec KThreesConfigTemplateSpec `json:"spec,omitempty,omitzero"`
}
