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

	// Ignition is the Ignition 3.4 format, which Flatcar Container Linux and Fedora CoreOS use.
	Ignition Format = "ignition"
)

// Compression is an algorithm that compresses the whole bootstrap data.
// +kubebuilder:validation:Enum=gzip
type Compression string

// CompressionGzip compresses the bootstrap data with gzip, which cloud-init detects and decompresses.
const CompressionGzip Compression = "gzip"

// Profile is a predefined set of settings.
// +kubebuilder:validation:Enum=cis
type Profile string

// ProfileCIS applies the K3s CIS hardening guide.
const ProfileCIS Profile = "cis"

// CommandFailurePolicy specifies what happens when a command in preK3sCommands or postK3sCommands fails.
// +kubebuilder:validation:Enum=Fail;Ignore
type CommandFailurePolicy string

const (
	// FailOnCommandFailure stops the bootstrap when a command fails. It is the default.
	FailOnCommandFailure CommandFailurePolicy = "Fail"

	// IgnoreCommandFailure logs a failed command and continues the bootstrap.
	IgnoreCommandFailure CommandFailurePolicy = "Ignore"
)

// CommandShell specifies whether the commands in preK3sCommands and postK3sCommands share a shell.
// +kubebuilder:validation:Enum=Separate;Shared
type CommandShell string

const (
	// SeparateCommandShell runs each command in a new shell; it is the default.
	SeparateCommandShell CommandShell = "Separate"

	// SharedCommandShell runs all commands in the shell of the bootstrap script.
	SharedCommandShell CommandShell = "Shared"
)

// Compatibility selects whether a KThreesConfig's files and commands behave as they do in the older cluster-api-k3s provider.
// +kubebuilder:validation:Enum=None;ClusterAPIK3s
type Compatibility string

const (
	// NoCompatibility turns off the emulation of cluster-api-k3s. It is the default.
	NoCompatibility Compatibility = "None"

	// ClusterAPIK3sCompatibility emulates cluster-api-k3s: files and commands are Jinja templates, text files end with a newline,
	// and the commands run as one script.
	ClusterAPIK3sCompatibility Compatibility = "ClusterAPIK3s"
)

// JoinTokenMode specifies which token a worker joins the cluster with.
// +kubebuilder:validation:Enum=Shared;PerMachine
type JoinTokenMode string

const (
	// SharedJoinToken gives every worker the cluster's agent token, which does not expire.
	SharedJoinToken JoinTokenMode = "Shared"

	// PerMachineJoinToken gives each worker Machine its own token, which is revoked when its Node has joined.
	PerMachineJoinToken JoinTokenMode = "PerMachine"
)

// KThreesConfigSpec is the configuration of a K3s node. The K3s version comes from the Machine or MachinePool.
// +kubebuilder:validation:XValidation:rule="!has(self.compression) || !has(self.format) || self.format == 'cloud-config'",message="compression can only be set when format is cloud-config"
// +kubebuilder:validation:XValidation:rule="!has(self.cloudConfig) || !has(self.format) || self.format == 'cloud-config'",message="cloudConfig can only be set when format is cloud-config"
// +kubebuilder:validation:XValidation:rule="!has(self.ignition) || has(self.format) && self.format == 'ignition'",message="ignition can only be set when format is ignition"
type KThreesConfigSpec struct {
	// format is the format of the bootstrap data. Defaults to cloud-config.
	// +optional
	Format Format `json:"format,omitempty"`

	// compression compresses the whole bootstrap data. Use it on clouds with a low user data size limit. The infrastructure
	// provider must pass binary data through unchanged.
	// +optional
	Compression Compression `json:"compression,omitempty"`

	// cloudConfig holds the settings that apply when format is cloud-config.
	// +optional
	CloudConfig CloudConfigSpec `json:"cloudConfig,omitempty,omitzero"`

	// ignition holds the settings that apply when format is ignition.
	// +optional
	Ignition IgnitionSpec `json:"ignition,omitempty,omitzero"`

	// profile selects a predefined set of settings. The "cis" profile applies the settings from the K3s CIS hardening guide (see
	// https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#hardening). Values that are set in the spec override the profile.
	// +optional
	Profile Profile `json:"profile,omitempty"`

	// joinToken selects a worker's token. Shared is the cluster's agent token. PerMachine is a token that is revoked when the Node
	// has joined; servers, MachinePools and workers of other control plane providers cannot use it. Defaults to PerMachine for a
	// new worker Machine that can use it and is not on an existing host, and otherwise to Shared.
	// See https://github.com/capk3s/capk3s/blob/main/docs/worker-tokens.md
	// +optional
	JoinToken JoinTokenMode `json:"joinToken,omitempty"`

	// install configures how K3s is downloaded and installed.
	// +optional
	Install InstallSpec `json:"install,omitempty,omitzero"`

	// proxy configures the machine's HTTP proxies.
	// +optional
	Proxy ProxySpec `json:"proxy,omitempty,omitzero"`

	// compatibility selects whether files and commands behave as they do in the older cluster-api-k3s provider. With ClusterAPIK3s,
	// they are rendered as Jinja templates, text files end with a newline, and all commands run as one script. Defaults to None.
	//
	// Conversion from v1beta1 or v1beta2 sets ClusterAPIK3s if the object has files or commands. Changing this field does not
	// trigger a rollout.
	// +optional
	Compatibility Compatibility `json:"compatibility,omitempty"`

	// files are written to the machine before K3s is installed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=200
	// +kubebuilder:validation:XValidation:rule="self.all(file, self.exists_one(other, other.path == file.path))",message="no two files may have the same path"
	Files []File `json:"files,omitempty"`

	// commandFailurePolicy specifies what happens when a command in preK3sCommands or postK3sCommands fails. Fail stops the
	// bootstrap, and Ignore logs the failure and continues. Defaults to Fail. Conversion from v1beta1 or v1beta2 sets Ignore.
	//
	// Ignore also runs each command with "set -a", which exports every shell variable that the command sets. Later commands can
	// therefore read those variables.
	// +optional
	CommandFailurePolicy CommandFailurePolicy `json:"commandFailurePolicy,omitempty"`

	// commandShell specifies whether the commands in preK3sCommands and postK3sCommands share a shell. With Separate, each command
	// runs in a new shell, and inherits only exported variables and the working directory. With Shared, all commands run in one
	// shell, so they share functions, shell options and variables; "set -e" has no effect there. Defaults to Separate (Shared in
	// v1beta3).
	// +optional
	CommandShell CommandShell `json:"commandShell,omitempty"`

	// preK3sCommands run in order before K3s is installed; a command that fails stops the bootstrap.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=10240
	PreK3sCommands []string `json:"preK3sCommands,omitempty"`

	// postK3sCommands run in order after K3s has started. The bootstrap is complete when they have succeeded.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=1000
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=10240
	PostK3sCommands []string `json:"postK3sCommands,omitempty"`

	// serverConfig configures the K3s server; it is ignored on workers.
	// +optional
	ServerConfig ServerConfig `json:"serverConfig,omitempty,omitzero"`

	// agentConfig configures the K3s agent, which runs on servers and workers.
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

	// initialization reports the progress of the initial provisioning to Cluster API.
	// +optional
	Initialization KThreesConfigInitializationStatus `json:"initialization,omitempty,omitzero"`

	// dataSecretName is the name of the Secret that holds the bootstrap data.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	DataSecretName string `json:"dataSecretName,omitempty"`

	// observedGeneration is the latest generation that was reconciled successfully.
	// +optional
	// +kubebuilder:validation:Minimum=1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`
}

// KThreesConfigInitializationStatus holds the initialization status that the Cluster API contract requires.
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
// +kubebuilder:printcolumn:name="Data secret created",type="string",JSONPath=`.status.initialization.dataSecretCreated`,description="Bootstrap data Secret was created"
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
	// template describes the KThreesConfigs that are created from this template.
	// +required
	Template KThreesConfigTemplateResource `json:"template,omitempty,omitzero"`
}

// KThreesConfigTemplateResource describes the KThreesConfigs that are created from a template.
// +kubebuilder:validation:XValidation:rule="!has(self.spec) || !has(self.spec.agentConfig) || !has(self.spec.agentConfig.nodeName) || self.spec.agentConfig.nodeName.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')",message="nodeName must be unique per machine; omit it, or use an expression such as {{ ds.meta_data.local_hostname }}"
type KThreesConfigTemplateResource struct {
	// metadata is copied to each KThreesConfig.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of each KThreesConfig.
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
