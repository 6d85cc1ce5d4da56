package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// KThreesControlPlaneTemplateSpec is the desired state of a KThreesControlPlaneTemplate.
type KThreesControlPlaneTemplateSpec struct {
	// template describes the KThreesControlPlanes that are created from this template.
	// +required
	Template KThreesControlPlaneTemplateResource `json:"template,omitempty,omitzero"`
}

// KThreesControlPlaneTemplateResource describes the KThreesControlPlanes that are created from a template.
type KThreesControlPlaneTemplateResource struct {
	// metadata is copied to each KThreesControlPlane.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of each KThreesControlPlane.
	// +optional
	Spec KThreesControlPlaneTemplateResourceSpec `json:"spec,omitempty,omitzero"`
}

// KThreesControlPlaneTemplateResourceSpec is a KThreesControlPlaneSpec without the fields that Cluster API's topology controller
// sets: replicas, version and the infrastructure template.
// +kubebuilder:validation:XValidation:rule="!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig) || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')",message="nodeName must be unique per machine; omit it, or use an expression such as {{ ds.meta_data.local_hostname }}"
// +kubebuilder:validation:XValidation:rule="self.?kthreesConfigSpec.?joinToken.orValue('Shared') != 'PerMachine'",message="joinToken cannot be PerMachine, because servers join with the server token; set it on the workers' KThreesConfigTemplate",fieldPath=".kthreesConfigSpec.joinToken"
type KThreesControlPlaneTemplateResourceSpec struct {
	// machineTemplate describes the control plane Machines.
	// +optional
	MachineTemplate KThreesControlPlaneTemplateMachineTemplate `json:"machineTemplate,omitempty,omitzero"`

	// kthreesConfigSpec is the configuration of the servers.
	// +optional
	KThreesConfigSpec bootstrapv1.KThreesConfigSpec `json:"kthreesConfigSpec,omitempty,omitzero"`

	// suppliedSecrets lists the keys whose Secrets you supply, for example with cert-manager or External Secrets. The operator waits
	// for those Secrets, and never generates them.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	SuppliedSecrets []SuppliedSecret `json:"suppliedSecrets,omitempty"`

	// rollout controls when and how Machines are replaced.
	// +optional
	Rollout RolloutSpec `json:"rollout,omitempty,omitzero"`

	// remediation controls how unhealthy Machines are replaced.
	// +optional
	Remediation RemediationSpec `json:"remediation,omitempty,omitzero"`

	// machineNaming controls how Machines are named.
	// +optional
	MachineNaming MachineNamingSpec `json:"machineNaming,omitempty,omitzero"`

	// nodeTasks configures the Pods that change running servers, such as for a token rotation.
	// +optional
	NodeTasks NodeTasksSpec `json:"nodeTasks,omitempty,omitzero"`

	// proxyURLFrom references the URL of the proxy through which the management cluster reaches the control plane endpoint, such as
	// socks5://bastion.example.com:1080. It becomes the proxy-url of the kubeconfig. Machines never use it, and a change replaces none.
	// +optional
	ProxyURLFrom bootstrapv1.FileSource `json:"proxyURLFrom,omitempty,omitzero"`
}

// KThreesControlPlaneTemplateMachineTemplate describes the control plane Machines.
type KThreesControlPlaneTemplateMachineTemplate struct {
	// metadata is propagated to the Machines and to their bootstrap and infrastructure objects.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of the Machines.
	// +optional
	Spec MachineSettings `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreescontrolplanetemplates,shortName=k3cpt,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta3_v1beta4"
// +kubebuilder:printcolumn:name="ClusterClass",type="string",JSONPath=`.metadata.ownerReferences[?(@.kind=="ClusterClass")].name`,description="Name of the ClusterClass owning this template"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesControlPlaneTemplate is a template for the control planes of a ClusterClass.
type KThreesControlPlaneTemplate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesControlPlaneTemplate.
	// +optional
	Spec KThreesControlPlaneTemplateSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true

// KThreesControlPlaneTemplateList is a list of KThreesControlPlaneTemplates.
type KThreesControlPlaneTemplateList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesControlPlaneTemplates.
	Items []KThreesControlPlaneTemplate `json:"items"`
}
