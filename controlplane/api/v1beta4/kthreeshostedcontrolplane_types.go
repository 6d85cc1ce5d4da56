package v1beta4

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesHostedControlPlaneSpec is the desired state of a K3s control plane whose servers are Pods of the management cluster.
// +kubebuilder:validation:XValidation:rule="self.?replicas.orValue(1) <= 1 || self.?serverConfig.?datastore.hasValue()",message="several servers cannot share a SQLite database; set replicas to 1, or create the control plane with serverConfig.datastore",fieldPath=".replicas"
// +kubebuilder:validation:XValidation:rule="self.?replicas.orValue(1) <= 1 || self.?service.?type.orValue('LoadBalancer') != 'NodePort'",message="several servers each need their own IP address on the same port, which NodePort cannot provide; set replicas to 1, or use service.type LoadBalancer",fieldPath=".replicas"
// +kubebuilder:validation:XValidation:rule="!has(self.service) || !has(self.service.advertiseAddresses) || self.service.advertiseAddresses.size() >= self.?replicas.orValue(1)",message="advertiseAddresses needs one address for each server; add addresses, or lower replicas",fieldPath=".service.advertiseAddresses"
// +kubebuilder:validation:XValidation:rule="self.?serverConfig.?datastore.hasValue() == oldSelf.?serverConfig.?datastore.hasValue()",message="a control plane cannot switch between SQLite and an external datastore; create a new cluster and migrate the workloads"
type KThreesHostedControlPlaneSpec struct {
	// replicas is the number of servers. More than one needs serverConfig.datastore. 0 stops the servers and keeps their data.
	// Defaults to 1.
	// +optional
	// +kubebuilder:default=1
	// +kubebuilder:validation:Minimum=0
	// +kubebuilder:validation:Maximum=9
	Replicas *int32 `json:"replicas,omitempty"`

	// version is the K3s version of the servers, for example v1.36.5+k3s1. Upgrades cannot skip a minor version, counted from the
	// lowest version that any server runs. Downgrades are not supported.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:XValidation:rule="self.matches('^v(0|[1-9][0-9]{0,2})([.](0|[1-9][0-9]{0,2})){2}(-rc[0-9]{1,2})?[+]k3s[1-9][0-9]{0,2}$')",message="version must be a K3s release with a leading v and the +k3s suffix, for example v1.36.5+k3s1"
	Version string `json:"version,omitempty"`

	HostedSettings `json:",inline"`
}

// KThreesHostedControlPlaneStatus is the observed state of a hosted K3s control plane.
// +kubebuilder:validation:MinProperties=1
type KThreesHostedControlPlaneStatus struct {
	// conditions represent the observations of the control plane's current state.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// initialization reports the progress of the initial provisioning to Cluster API.
	// +optional
	Initialization InitializationStatus `json:"initialization,omitempty,omitzero"`

	// externalManagedControlPlane is always true. It tells Cluster API that the servers have no Machines and no Nodes.
	// +optional
	ExternalManagedControlPlane *bool `json:"externalManagedControlPlane,omitempty"`

	// selector is the label selector for the servers' Pods, in the string form that the scale subresource requires.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=4096
	Selector string `json:"selector,omitempty"`

	// replicas is the number of Pods.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// readyReplicas is the number of ready Pods.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`

	// availableReplicas is the number of ready Pods while the cluster is reachable at its endpoint, and otherwise 0.
	// +optional
	AvailableReplicas *int32 `json:"availableReplicas,omitempty"`

	// upToDateReplicas is the number of Pods that need no restart.
	// +optional
	UpToDateReplicas *int32 `json:"upToDateReplicas,omitempty"`

	// versions lists the K3s versions that the servers run, lowest first. It keeps its value while no server is ready.
	// +optional
	// +listType=map
	// +listMapKey=version
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=100
	Versions []clusterv1.StatusVersion `json:"versions,omitempty"`

	// version is the lowest K3s version in versions.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	Version string `json:"version,omitempty"`

	// observedGeneration is the latest generation that was reconciled successfully, or found to be stalled. It is -1 before the
	// first reconcile, and unset while a pause delays a change.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// inheritedNetwork is a copy of the Cluster's spec.clusterNetwork values, taken when the cluster was created. They apply to the
	// network settings that serverConfig leaves unset.
	// +optional
	InheritedNetwork InheritedNetwork `json:"inheritedNetwork,omitempty,omitzero"`

	// secretsEncryption is true if the cluster's Secrets are encrypted at rest. It is the default of the field in serverConfig, and
	// is unset until a server has been ready.
	// +optional
	SecretsEncryption *bool `json:"secretsEncryption,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreeshostedcontrolplanes,shortName=k3hcp,scope=Namespaced,categories=cluster-api
// +kubebuilder:storageversion
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1beta4"
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 52 && self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')",message="metadata.name also names a Service and a StatefulSet; use at most 52 lower-case letters, digits and hyphens, beginning with a letter"
// +kubebuilder:printcolumn:name="Cluster",type="string",JSONPath=".metadata.labels['cluster\\.x-k8s\\.io/cluster-name']",description="Cluster"
// +kubebuilder:printcolumn:name="Available",type="string",JSONPath=`.status.conditions[?(@.type=="Available")].status`,description="The control plane is available"
// +kubebuilder:printcolumn:name="Desired",type="integer",JSONPath=".spec.replicas",description="Desired number of servers"
// +kubebuilder:printcolumn:name="Current",type="integer",JSONPath=".status.replicas",description="Number of Pods"
// +kubebuilder:printcolumn:name="Ready",type="integer",JSONPath=".status.readyReplicas",description="Number of ready Pods"
// +kubebuilder:printcolumn:name="Up-to-date",type="integer",JSONPath=".status.upToDateReplicas",description="Number of Pods that need no restart"
// +kubebuilder:printcolumn:name="Endpoint",type="string",JSONPath=".spec.controlPlaneEndpoint.host",description="Host of the control plane endpoint",priority=10
// +kubebuilder:printcolumn:name="Paused",type="string",JSONPath=`.status.conditions[?(@.type=="Paused")].status`,description="Reconciliation paused",priority=10
// +kubebuilder:printcolumn:name="Initialized",type="boolean",JSONPath=".status.initialization.controlPlaneInitialized",description="The control plane accepted requests"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"
// +kubebuilder:printcolumn:name="Version",type="string",JSONPath=".spec.version",description="Desired K3s version"

// KThreesHostedControlPlane is the control plane of a K3s cluster whose servers are Pods of the management cluster. The feature
// gate HostedControlPlane must be enabled.
type KThreesHostedControlPlane struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the control plane.
	// +required
	Spec KThreesHostedControlPlaneSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state of the control plane.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status KThreesHostedControlPlaneStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions of the KThreesHostedControlPlane.
func (c *KThreesHostedControlPlane) GetConditions() []metav1.Condition {
	return c.Status.Conditions
}

// SetConditions replaces the conditions of the KThreesHostedControlPlane.
func (c *KThreesHostedControlPlane) SetConditions(conditions []metav1.Condition) {
	c.Status.Conditions = conditions
}

// GetObservedGeneration returns status.observedGeneration.
func (c *KThreesHostedControlPlane) GetObservedGeneration() int64 {
	return c.Status.ObservedGeneration
}

// SetObservedGeneration sets status.observedGeneration. Zero removes the field.
func (c *KThreesHostedControlPlane) SetObservedGeneration(generation int64) {
	c.Status.ObservedGeneration = generation
}

// +kubebuilder:object:root=true

// KThreesHostedControlPlaneList is a list of KThreesHostedControlPlanes.
type KThreesHostedControlPlaneList struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard list's metadata.
	// +optional
	metav1.ListMeta `json:"metadata,omitempty"`

	// items is the list of KThreesHostedControlPlanes.
	Items []KThreesHostedControlPlane `json:"items"`
}
