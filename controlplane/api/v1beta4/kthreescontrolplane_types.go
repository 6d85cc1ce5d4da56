package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// KThreesControlPlaneSpec is the desired state of a K3s control plane.
//
// Settings that must be identical on all K3s servers are immutable. An invalid value that an older API version accepted does not
// block updates to other fields.
// +kubebuilder:validation:XValidation:rule="!has(self.replicas) || self.replicas % 2 == 1 || self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue() || oldSelf.?replicas.orValue(1) == self.replicas || has(self.kthreesConfigSpec) && has(self.kthreesConfigSpec.files) && self.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/') && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))",message="replicas must be odd with the embedded etcd, because an even number adds no fault tolerance; use 1, 3 or 5, or set kthreesConfigSpec.serverConfig.datastore",fieldPath=".replicas",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule="(self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue()) == (oldSelf.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() || oldSelf.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue()) || has(self.kthreesConfigSpec) && has(self.kthreesConfigSpec.files) && self.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/') && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint'))) || has(oldSelf.kthreesConfigSpec) && has(oldSelf.kthreesConfigSpec.files) && oldSelf.kthreesConfigSpec.files.exists(f, f.path.startsWith('/etc/rancher/k3s/config.yaml.d/') && (!has(f.content) || has(f.encoding) || f.content.contains('datastore-endpoint')))",message="a control plane cannot switch between the embedded etcd and an external datastore; create a new cluster and migrate the workloads"
// +kubebuilder:validation:XValidation:rule="!has(self.restore) || !(self.?kthreesConfigSpec.?serverConfig.?datastore.hasValue() || self.?kthreesConfigSpec.?serverConfig.?extraConfig.?datastore__dash__endpoint.hasValue())",message="restore is supported only with the embedded etcd; restore an external datastore with its own tools",fieldPath=".restore"
// +kubebuilder:validation:XValidation:rule="self.?rollout.?strategy.?rollingUpdate.?maxSurge.orValue(1) != 0 || self.?replicas.orValue(1) >= 3 || self.?rollout.?strategy.?type.orValue('RollingUpdate') == 'InPlace'",message="maxSurge 0 requires at least 3 replicas, because a rollout then deletes each server before creating its replacement; to run fewer replicas, set rollout.strategy.rollingUpdate.maxSurge to 1"
// +kubebuilder:validation:XValidation:rule="!has(self.kthreesConfigSpec) || !has(self.kthreesConfigSpec.agentConfig) || !has(self.kthreesConfigSpec.agentConfig.nodeName) || self.kthreesConfigSpec.agentConfig.nodeName.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]') || oldSelf.?kthreesConfigSpec.?agentConfig.?nodeName.orValue(\"\") == self.kthreesConfigSpec.agentConfig.nodeName",message="nodeName must be unique per machine; omit it, or use an expression such as {{ ds.meta_data.local_hostname }}",optionalOldSelf=true
// +kubebuilder:validation:XValidation:rule="self.?kthreesConfigSpec.?joinToken.orValue('Shared') != 'PerMachine'",message="joinToken cannot be PerMachine, because servers join with the server token; set it on the workers' KThreesConfigTemplate",fieldPath=".kthreesConfigSpec.joinToken"
type KThreesControlPlaneSpec struct {
	// replicas is the number of servers. With the embedded etcd it must be odd. Defaults to 1.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:XValidation:rule="self >= 1",message="replicas must be 1 or more; to remove all servers, delete the Cluster, which also deletes its data"
	Replicas *int32 `json:"replicas,omitempty"`

	// version is the K3s version of the servers, for example v1.36.5+k3s1. Upgrades cannot skip a minor version, counted from the
	// lowest version that any server runs. Downgrades are not supported.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^v(0|[1-9][0-9]{0,2})([.](0|[1-9][0-9]{0,2})){2}(-rc[0-9]{1,2})?[+]k3s[1-9][0-9]{0,2}$')",message="version must be a K3s release with a leading v and the +k3s suffix, for example v1.36.5+k3s1"
	Version string `json:"version,omitempty"`

	// machineTemplate describes the control plane Machines.
	// +required
	MachineTemplate KThreesControlPlaneMachineTemplate `json:"machineTemplate,omitempty,omitzero"`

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

	// rollout controls when and how Machines are replaced or updated in place.
	// +optional
	Rollout RolloutSpec `json:"rollout,omitempty,omitzero"`

	// remediation controls how unhealthy Machines are replaced.
	// +optional
	Remediation RemediationSpec `json:"remediation,omitempty,omitzero"`

	// machineNaming controls how Machines are named.
	// +optional
	MachineNaming MachineNamingSpec `json:"machineNaming,omitempty,omitzero"`

	// nodeTasks configures the Pods that change running servers, for a token rotation or an in-place update.
	// +optional
	NodeTasks NodeTasksSpec `json:"nodeTasks,omitempty,omitzero"`

	// proxyURLFrom references the URL of the proxy through which the management cluster reaches the control plane endpoint, such as
	// socks5://bastion.example.com:1080. It becomes the proxy-url of the kubeconfig. Machines never use it, and a change replaces none.
	// +optional
	ProxyURLFrom bootstrapv1.FileSource `json:"proxyURLFrom,omitempty,omitzero"`

	// restore requests a one-time restore of the cluster's data from an etcd snapshot. All servers are replaced.
	// +optional
	Restore RestoreSpec `json:"restore,omitempty,omitzero"`
}

// KThreesControlPlaneMachineTemplate describes the control plane Machines.
type KThreesControlPlaneMachineTemplate struct {
	// metadata is propagated to the Machines and to their bootstrap and infrastructure objects.
	// +optional
	ObjectMeta clusterv1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of the Machines.
	// +required
	Spec KThreesControlPlaneMachineTemplateSpec `json:"spec,omitempty,omitzero"`
}

// KThreesControlPlaneMachineTemplateSpec is the desired state of the control plane Machines.
type KThreesControlPlaneMachineTemplateSpec struct {
	// infrastructureRef references the infrastructure machine template.
	// +required
	InfrastructureRef clusterv1.ContractVersionedObjectReference `json:"infrastructureRef,omitempty,omitzero"`

	MachineSettings `json:",inline"`
}

// MachineSettings holds the Machine fields that are updated in place, without a rollout.
type MachineSettings struct {
	// readinessGates lists additional conditions that must be true for a Machine to be ready.
	// +optional
	// +listType=map
	// +listMapKey=conditionType
	// +kubebuilder:validation:MaxItems=32
	ReadinessGates []clusterv1.MachineReadinessGate `json:"readinessGates,omitempty"`

	// deletion sets the timeouts for deleting a Machine.
	// +optional
	Deletion MachineDeletionSpec `json:"deletion,omitempty,omitzero"`

	// taints lists the taints that Cluster API propagates to the Nodes. The Cluster API feature gate MachineTaintPropagation must
	// be enabled.
	// +optional
	// +listType=map
	// +listMapKey=key
	// +listMapKey=effect
	// +kubebuilder:validation:MaxItems=64
	Taints []clusterv1.MachineTaint `json:"taints,omitempty"`
}

// MachineDeletionSpec holds the timeouts for deleting a Machine, in seconds. 0 means no limit.
type MachineDeletionSpec struct {
	// nodeDrainTimeoutSeconds is the maximum time to drain the Node. 0 means no limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	NodeDrainTimeoutSeconds *int32 `json:"nodeDrainTimeoutSeconds,omitempty"`

	// nodeVolumeDetachTimeoutSeconds is the maximum time to wait for the Node's volumes to detach. 0 means no limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	NodeVolumeDetachTimeoutSeconds *int32 `json:"nodeVolumeDetachTimeoutSeconds,omitempty"`

	// nodeDeletionTimeoutSeconds is the maximum time to retry deleting the Node. 0 means no limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	NodeDeletionTimeoutSeconds *int32 `json:"nodeDeletionTimeoutSeconds,omitempty"`
}

// RemediationSpec controls how unhealthy Machines are replaced.
type RemediationSpec struct {
	// maxRetry is the maximum number of retries when a replacement Machine also fails. Defaults to no limit.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MaxRetry *int32 `json:"maxRetry,omitempty"`

	// retryPeriodSeconds is the minimum time between two remediation retries. Defaults to 0.
	// +optional
	// +kubebuilder:validation:Minimum=0
	RetryPeriodSeconds *int32 `json:"retryPeriodSeconds,omitempty"`

	// minHealthyPeriodSeconds is how long a replacement Machine must stay healthy before the remediation retry count is reset.
	// Defaults to one hour.
	// +optional
	// +kubebuilder:validation:Minimum=0
	MinHealthyPeriodSeconds *int32 `json:"minHealthyPeriodSeconds,omitempty"`
}

// KThreesControlPlaneStatus is the observed state of a K3s control plane.
// +kubebuilder:validation:MinProperties=1
type KThreesControlPlaneStatus struct {
	// conditions represent the observations of the control plane's current state.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization reports the progress of the initial provisioning to Cluster API.
	// +optional
	Initialization InitializationStatus `json:"initialization,omitempty,omitzero"`

	// selector is the label selector for the control plane Machines, in the string form that the scale subresource requires.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Selector string `json:"selector,omitempty"`

	// replicas is the number of Machines.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// readyReplicas is the number of Machines whose Ready condition is true.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`

	// availableReplicas is the number of Machines whose Available condition is true.
	// +optional
	AvailableReplicas *int32 `json:"availableReplicas,omitempty"`

	// upToDateReplicas is the number of Machines whose UpToDate condition is true.
	// +optional
	UpToDateReplicas *int32 `json:"upToDateReplicas,omitempty"`

	// versions lists the K3s versions that the servers run, lowest first.
	// +optional
	// +listType=map
	// +listMapKey=version
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	Versions []clusterv1.StatusVersion `json:"versions,omitempty"`

	// version is the lowest K3s version that any server runs.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Version string `json:"version,omitempty"`

	// observedGeneration is the latest generation that was reconciled successfully, or found to be stalled. It is -1 before the
	// first reconcile, and unset while a pause delays a change.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// lastRemediation describes the most recent remediation of an unhealthy Machine.
	// +optional
	LastRemediation LastRemediationStatus `json:"lastRemediation,omitempty,omitzero"`

	// inheritedNetwork is a copy of the Cluster's spec.clusterNetwork values, taken when the cluster was created. They are the
	// defaults for network settings that kthreesConfigSpec leaves unset. The field is empty for clusters that were created by
	// cluster-api-k3s, or by this provider up to v0.6.0.
	// +optional
	InheritedNetwork InheritedNetwork `json:"inheritedNetwork,omitempty,omitzero"`

	// secretsEncryption is true if the cluster's Secrets are encrypted at rest. It is the default of the field in serverConfig, and
	// is unset until it is known.
	// +optional
	SecretsEncryption *bool `json:"secretsEncryption,omitempty"`

	// token reports the age of the join tokens and the progress of their rotation.
	// +optional
	Token TokenStatus `json:"token,omitempty,omitzero"`
}

// InitializationStatus holds the initialization status that the Cluster API contract requires.
// +kubebuilder:validation:MinProperties=1
type InitializationStatus struct {
	// controlPlaneInitialized is true once the control plane has accepted requests. It is never reset.
	// +optional
	ControlPlaneInitialized *bool `json:"controlPlaneInitialized,omitempty"`
}

// LastRemediationStatus describes the most recent remediation of an unhealthy Machine.
// +kubebuilder:validation:MinProperties=1
type LastRemediationStatus struct {
	// machine is the name of the Machine that was replaced.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	Machine string `json:"machine,omitempty"`

	// time is the time when the unhealthy Machine was remediated.
	// +required
	Time metav1.Time `json:"time,omitempty,omitzero"`

	// retryCount is the number of consecutive remediation retries. It is reset when a replacement Machine stays healthy for the
	// minimum healthy period.
	// +required
	// +kubebuilder:validation:Minimum=0
	RetryCount *int32 `json:"retryCount,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreescontrolplanes,shortName=k3cp,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta3_v1beta4"
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']",description="Cluster"
// +kubebuilder:printcolumn:name="Available",type="string",JSONPath=`.status.conditions[?(@.type=="Available")].status`,description="The control plane is available"
// +kubebuilder:printcolumn:name="Desired",type="integer",JSONPath=".spec.replicas",description="Desired number of Machines"
// +kubebuilder:printcolumn:name="Current",type="integer",JSONPath=".status.replicas",description="Number of Machines"
// +kubebuilder:printcolumn:name="Ready",type="integer",JSONPath=".status.readyReplicas",description="Number of ready Machines"
// +kubebuilder:printcolumn:name="Available",type="integer",JSONPath=".status.availableReplicas",description="Number of available Machines"
// +kubebuilder:printcolumn:name="Up-to-date",type="integer",JSONPath=".status.upToDateReplicas",description="Number of Machines that match the spec"
// +kubebuilder:printcolumn:name="Paused",type="string",JSONPath=`.status.conditions[?(@.type=="Paused")].status`,description="Reconciliation paused",priority=10
// +kubebuilder:printcolumn:name="Initialized",type="boolean",JSONPath=".status.initialization.controlPlaneInitialized",description="The control plane accepted requests"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"
// +kubebuilder:printcolumn:name="Version",type="string",JSONPath=".spec.version",description="Desired K3s version"

// KThreesControlPlane is the control plane of a K3s cluster.
type KThreesControlPlane struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the control plane.
	// +required
	Spec KThreesControlPlaneSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state of the control plane.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status KThreesControlPlaneStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions of the KThreesControlPlane.
func (c *KThreesControlPlane) GetConditions() []metav1.Condition {
	return c.Status.Conditions
}

// SetConditions replaces the conditions of the KThreesControlPlane.
func (c *KThreesControlPlane) SetConditions(conditions []metav1.Condition) {
	c.Status.Conditions = conditions
}

// GetObservedGeneration returns status.observedGeneration.
func (c *KThreesControlPlane) GetObservedGeneration() int64 {
	return c.Status.ObservedGeneration
}

// SetObservedGeneration sets status.observedGeneration. Zero removes the field.
func (c *KThreesControlPlane) SetObservedGeneration(generation int64) {
	c.Status.ObservedGeneration = generation
}

// +kubebuilder:object:root=true

// KThreesControlPlaneList is a list of KThreesControlPlanes.
type KThreesControlPlaneList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesControlPlanes.
	Items []KThreesControlPlane `json:"items"`
}
