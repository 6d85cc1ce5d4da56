package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// Format is the format of bootstrap data.
// +kubebuilder:validation:Enum=cloud-config;ignition
type Format string

const (
	// CloudConfig is cloud-init's format; it is the default.
	CloudConfig Format = "cloud-config"

	// Ignition is the format of Flatcar Container Linux and Fedora CoreOS, in version 3.4.
	Ignition Format = "ignition"
)

// Compression is a way to compress bootstrap data as a whole.
// +kubebuilder:validation:Enum=gzip
type Compression string

// CompressionGzip is understood by cloud-init, whatever the infrastructure.
const CompressionGzip Compression = "gzip"

// Profile is a set of settings that belong together.
// +kubebuilder:validation:Enum=cis
type Profile string

// ProfileCIS follows K3s' guide to the CIS benchmark.
const ProfileCIS Profile = "cis"

// CommandFailurePolicy says what happens when one of the user's commands fails.
// +kubebuilder:validation:Enum=Fail;Ignore
type CommandFailurePolicy string

const (
	// FailOnCommandFailure stops the bootstrap; it is the default.
	FailOnCommandFailure CommandFailurePolicy = "Fail"

	// IgnoreCommandFailure only logs it.
	IgnoreCommandFailure CommandFailurePolicy = "Ignore"
)

// CommandShell says whether the user's commands share a shell.
// +kubebuilder:validation:Enum=Separate;Shared
type CommandShell string

const (
	// SeparateCommandShell runs each command in a new shell; it is the default.
	SeparateCommandShell CommandShell = "Separate"

	// SharedCommandShell runs all commands in the shell of the bootstrap script.
	SharedCommandShell CommandShell = "Shared"
)

// Compatibility selects whose rules apply to files and commands.
// +kubebuilder:validation:Enum=None;ClusterAPIK3s
type Compatibility string

const (
	// NoCompatibility applies this project's rules; it is the default.
	NoCompatibility Compatibility = "None"

	// ClusterAPIK3sCompatibility applies the rules of cluster-api-k3s.
	ClusterAPIK3sCompatibility Compatibility = "ClusterAPIK3s"
)

// KThreesConfigSpec is what a user may say about a K3s node. The K3s version is not part of it: the Machine's
// or MachinePool's version decides.
// +kubebuilder:validation:XValidation:rule="!has(self.compression) || !has(self.format) || self.format == 'cloud-config'",message="compression is for the format cloud-config: remove it"
// +kubebuilder:validation:XValidation:rule="!has(self.cloudConfig) || !has(self.format) || self.format == 'cloud-config'",message="cloudConfig is for the format cloud-config: remove it"
// +kubebuilder:validation:XValidation:rule="!has(self.ignition) || has(self.format) && self.format == 'ignition'",message="ignition is for the format ignition: set format to it, or remove ignition"
type KThreesConfigSpec struct {
	// format of the bootstrap data. Defaults to cloud-config.
	// +optional
	Format Format `json:"format,omitempty"`

	// compression of the bootstrap data as a whole, for clouds with a low limit. The infrastructure provider must
	// pass bytes on as they are.
	// +optional
	Compression Compression `json:"compression,omitempty"`

	// cloudConfig holds the settings for format cloud-config.
	// +optional
	CloudConfig CloudConfigSpec `json:"cloudConfig,omitempty,omitzero"`

	// ignition holds the settings for format ignition.
	// +optional
	Ignition IgnitionSpec `json:"ignition,omitempty,omitzero"`

	// profile cis hardens the node as K3s' guide to the CIS benchmark says; docs/bootstrap.md lists what it sets. What
	// the spec says itself takes precedence over the profile.
	// +optional
	Profile Profile `json:"profile,omitempty"`

	// install says where K3s comes from.
	// +optional
	Install InstallSpec `json:"install,omitempty,omitzero"`

	// proxy names the machine's proxies.
	// +optional
	Proxy ProxySpec `json:"proxy,omitempty,omitzero"`

	// compatibility ClusterAPIK3s gives files and commands the meaning that they have under cluster-api-k3s: they are Jinja
	// templates, text files end with a newline, and the commands are lines of one script. It is set for objects with files or
	// commands that are written in the API versions v1beta1 and v1beta2. Changing it replaces no Machine. Defaults to None.
	// +optional
	Compatibility Compatibility `json:"compatibility,omitempty"`

	// files are written to the machine before K3s is installed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	// +kubebuilder:validation:XValidation:rule="self.all(file, self.exists_one(other, other.path == file.path))",message="no two files may have the same path"
	Files []File `json:"files,omitempty"`

	// commandFailurePolicy says what happens when a command of preK3sCommands or postK3sCommands fails. Fail, the
	// default, stops the bootstrap. Ignore logs the failure and goes on; variables that a command sets then also persist
	// without export. It is set for objects that are written in the API versions v1beta1 and v1beta2.
	// +optional
	CommandFailurePolicy CommandFailurePolicy `json:"commandFailurePolicy,omitempty"`

	// commandShell says whether preK3sCommands and postK3sCommands share a shell. With Separate, the default, later commands
	// get only the exported variables and the working directory of a command. With Shared they also get its functions, options
	// and other variables, and set -e has no effect. The default in API version v1beta3 is Shared.
	// +optional
	CommandShell CommandShell `json:"commandShell,omitempty"`

	// preK3sCommands run in order before K3s is installed; a command that fails stops the bootstrap.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=10240
	PreK3sCommands []string `json:"preK3sCommands,omitempty"`

	// postK3sCommands run in order once K3s runs; the machine counts as bootstrapped after they succeeded.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=10240
	PostK3sCommands []string `json:"postK3sCommands,omitempty"`

	// serverConfig configures the K3s server; it is ignored on workers.
	// +optional
	ServerConfig ServerConfig `json:"serverConfig,omitempty,omitzero"`

	// agentConfig configures the node part of K3s, on servers and workers alike.
	// +optional
	AgentConfig AgentConfig `json:"agentConfig,omitempty,omitzero"`
}

// KThreesConfigStatus is the observed state of a KThreesConfig.
// +kubebuilder:validation:MinProperties=1
type KThreesConfigStatus struct {
	// conditions represent the observations of the KThreesConfig's current state.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization tells Cluster API about the first bootstrap.
	// +optional
	Initialization KThreesConfigInitializationStatus `json:"initialization,omitempty,omitzero"`

	// dataSecretName is the name of the Secret that holds the bootstrap data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	DataSecretName string `json:"dataSecretName,omitempty"`

	// observedGeneration is the latest generation that was reconciled with success.
	// +optional
	// +kubebuilder:validation:Minimum=1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
}

// KThreesConfigInitializationStatus is the part of the status that Cluster API's contract asks for.
// +kubebuilder:validation:MinProperties=1
type KThreesConfigInitializationStatus struct {
	// dataSecretCreated is true once the bootstrap data exists.
	// +optional
	DataSecretCreated *bool `json:"dataSecretCreated,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreesconfigs,shortName=k3c,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta3_v1beta4"
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']",description="Cluster"
// +kubebuilder:printcolumn:name="Ready",type="string",JSONPath=`.status.conditions[?(@.type=="Ready")].status`,description="Bootstrap data is ready"
// +kubebuilder:printcolumn:name="Paused",type="string",JSONPath=`.status.conditions[?(@.type=="Paused")].status`,description="Reconciliation paused",priority=10
// +kubebuilder:printcolumn:name="Data secret created",type="string",JSONPath=`.status.initialization.dataSecretCreated`,description="Bootstrap data Secret is created"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesConfig describes how a Machine becomes a K3s node.
type KThreesConfig struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesConfig.
	// +optional
	Spec KThreesConfigSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state of the KThreesConfig.
	// +optional
	Status KThreesConfigStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions of the KThreesConfig.
func (c *KThreesConfig) GetConditions() []metav1.Condition {
	return c.Status.Conditions
}

// SetConditions replaces the conditions of the KThreesConfig.
func (c *KThreesConfig) SetConditions(conditions []metav1.Condition) {
	c.Status.Conditions = conditions
}

// +kubebuilder:object:root=true

// KThreesConfigList is a list of KThreesConfigs.
type KThreesConfigList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesConfigs.
	Items []KThreesConfig `json:"items"`
}

// KThreesConfigTemplateSpec is the desired state of a KThreesConfigTemplate.
type KThreesConfigTemplateSpec struct {
	// template is the KThreesConfig to be made from this template.
	// +required
	Template KThreesConfigTemplateResource `json:"template,omitempty,omitzero"`
}

// KThreesConfigTemplateResource is a KThreesConfig without a name.
// +kubebuilder:validation:XValidation:rule="!has(self.spec) || !has(self.spec.agentConfig) || !has(self.spec.agentConfig.nodeName) || self.spec.agentConfig.nodeName.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')",message="every machine needs a name of its own: leave nodeName out, or write an expression such as {{ ds.meta_data.local_hostname }}"
type KThreesConfigTemplateResource struct {
	// metadata is copied to the KThreesConfigs made from this template.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the spec of the KThreesConfigs made from this template.
	// +optional
	Spec KThreesConfigSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreesconfigtemplates,shortName=k3ct,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta3_v1beta4"
// +kubebuilder:printcolumn:name="ClusterClass",type="string",JSONPath=`.metadata.ownerReferences[?(@.kind=="ClusterClass")].name`,description="Name of the ClusterClass owning this template"
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=`.metadata.ownerReferences[?(@.kind=="Cluster")].name`,description="Name of the Cluster owning this template"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesConfigTemplate is a template for the KThreesConfigs of workers.
type KThreesConfigTemplate struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesConfigTemplate.
	// +optional
	Spec KThreesConfigTemplateSpec `json:"spec,omitempty,omitzero"`
}

// +kubebuilder:object:root=true

// KThreesConfigTemplateList is a list of KThreesConfigTemplates.
type KThreesConfigTemplateList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesConfigTemplates.
	Items []KThreesConfigTemplate `json:"items"`
}
