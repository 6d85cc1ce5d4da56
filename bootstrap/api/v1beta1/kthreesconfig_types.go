package v1beta1

import metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

// KThreesConfigSpec is the configuration of a K3s node.
type KThreesConfigSpec struct {
	MachineSpec `json:",inline"`

	// serverConfig configures the K3s server.
	// +optional
	ServerConfig ServerConfig `json:"serverConfig,omitempty,omitzero"`

	// agentConfig configures the K3s agent, which runs on servers and workers.
	// +optional
	AgentConfig AgentConfig `json:"agentConfig,omitempty,omitzero"`
}

// MachineSpec holds the fields of a KThreesConfigSpec that configure the machine rather than K3s.
type MachineSpec struct {
	// version has no effect. The K3s version comes from the Machine.
	// +optional
	Version string `json:"version,omitempty"`

	// files are written to the machine before K3s is installed.
	// +optional
	Files []File `json:"files,omitempty"`

	// preK3sCommands run before K3s is installed. A failing command does not stop the bootstrap.
	// +optional
	PreK3sCommands []string `json:"preK3sCommands,omitempty"`

	// postK3sCommands run after K3s has started. A failing command does not stop the bootstrap.
	// +optional
	PostK3sCommands []string `json:"postK3sCommands,omitempty"`
}

// Encoding specifies how the content of a file is encoded.
// +kubebuilder:validation:Enum=base64;gzip;gzip+base64
type Encoding string

// File is a file that is written to the machine.
type File struct {
	// path is the path of the file on the machine.
	Path string `json:"path"`

	// owner is the owner of the file, as user:group.
	// +optional
	Owner string `json:"owner,omitempty"`

	// permissions is the file mode in octal notation.
	// +optional
	Permissions string `json:"permissions,omitempty"`

	// encoding specifies how the file content is encoded.
	// +optional
	Encoding Encoding `json:"encoding,omitempty"`

	// content is the inline content of the file.
	// +optional
	Content string `json:"content,omitempty"`

	// contentFrom references a Secret that holds the content.
	// +optional
	ContentFrom *FileSource `json:"contentFrom,omitempty"`
}

// FileSource is a source of a file's content.
type FileSource struct {
	// secret selects the Secret key that holds the content.
	Secret SecretFileSource `json:"secret"`
}

// SecretFileSource selects a key of a Secret in the same namespace.
type SecretFileSource struct {
	// name is the name of the Secret.
	Name string `json:"name"`

	// key is the key to read from the Secret's data.
	Key string `json:"key"`
}

// KThreesConfigStatus is the observed state of a KThreesConfig.
type KThreesConfigStatus struct {
	// ready is true once the bootstrap data exists.
	// +optional
	Ready bool `json:"ready,omitempty"`

	// bootstrapData is unused.
	// +optional
	BootstrapData []byte `json:"bootstrapData,omitempty"`

	// dataSecretName is the name of the Secret that holds the bootstrap data.
	// +optional
	DataSecretName string `json:"dataSecretName,omitempty"`

	// failureReason is no longer set. See conditions instead.
	// +optional
	FailureReason string `json:"failureReason,omitempty"`

	// failureMessage is no longer set. See conditions instead.
	// +optional
	FailureMessage string `json:"failureMessage,omitempty"`

	// observedGeneration is the latest generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// conditions represent the observations of the KThreesConfig's current state.
	// +optional
	Conditions []Condition `json:"conditions,omitempty"`
}

// Condition is a condition in the format that Cluster API used before v1beta2.
type Condition struct {
	// type of the condition.
	Type string `json:"type"`

	// status of the condition: True, False or Unknown.
	Status string `json:"status"`

	// severity indicates how serious the condition is. It is set only when the status is False.
	// +optional
	Severity string `json:"severity,omitempty"`

	// lastTransitionTime is the time of the last status change.
	LastTransitionTime metav1.Time `json:"lastTransitionTime"`

	// reason is the reason for the condition's last transition, in CamelCase.
	// +optional
	Reason string `json:"reason,omitempty"`

	// message is a human-readable description of the status.
	// +optional
	Message string `json:"message,omitempty"`
}

// +kubebuilder:resource:path=kthreesconfigs,shortName=k3c,scope=Namespaced,categories=cluster-api
// +kubebuilder:subresource:status
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta1=v1beta1_v1beta2"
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
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta1=v1beta1_v1beta2"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesConfigTemplate is a template for the KThreesConfigs of workers.
type KThreesConfigTemplate struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesConfigTemplate.
	// +optional
	Spec KThreesConfigTemplateSpec `json:"spec,omitempty,omitzero"`
}
