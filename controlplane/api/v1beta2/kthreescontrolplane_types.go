package v1beta2

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1beta2 "github.com/capk3s/capk3s/bootstrap/api/v1beta2"
	"github.com/capk3s/capk3s/controlplane/api/v1beta1"
)

// KThreesControlPlaneSpec is the desired state of a K3s control plane.
type KThreesControlPlaneSpec struct {
	// replicas is the number of servers. Defaults to 1.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// version is the K3s version of the servers.
	Version string `json:"version"`

	// machineTemplate describes the control plane Machines.
	// +optional
	MachineTemplate ContractMachineTemplate `json:"machineTemplate,omitempty,omitzero"`

	// rollout is set by Cluster API from the Cluster's topology. cluster-api-k3s lacks this field.
	// +optional
	Rollout Rollout `json:"rollout,omitempty,omitzero"`

	ServersSpec `json:",inline"`
}

// Rollout holds the rollout settings of Cluster API's contract.
type Rollout struct {
	// after overrides rolloutAfter.
	// +optional
	After metav1.Time `json:"after,omitempty,omitzero"`
}

// ContractMachineTemplate is a MachineTemplate with the optional fields of Cluster API's v1beta1 contract. cluster-api-k3s lacks
// them. Cluster API sets them from the Cluster's topology, and stops reconciling that topology if the schema rejects one.
type ContractMachineTemplate struct {
	MachineTemplate `json:",inline"`

	// readinessGates lists additional conditions that must be true for a Machine to be ready.
	// +optional
	// +listType=map
	// +listMapKey=conditionType
	// +kubebuilder:validation:MaxItems=32
	ReadinessGates []clusterv1.MachineReadinessGate `json:"readinessGates,omitempty"`

	// taints overrides spec.taints.
	// +optional
	// +listType=map
	// +listMapKey=key
	// +listMapKey=effect
	// +kubebuilder:validation:MaxItems=64
	Taints []clusterv1.MachineTaint `json:"taints,omitempty"`
}

// ServersSpec holds the fields that KThreesControlPlane and KThreesControlPlaneTemplate share.
type ServersSpec struct {
	// kthreesConfigSpec is the configuration of the servers.
	// +optional
	KThreesConfigSpec bootstrapv1beta2.KThreesConfigSpec `json:"kthreesConfigSpec,omitempty,omitzero"`

	// rolloutAfter schedules a rollout. Once this time has passed, all Machines that were created before it are replaced.
	// +optional
	// +kubebuilder:validation:Format=date-time
	RolloutAfter string `json:"rolloutAfter,omitempty"`

	// remediationStrategy controls how unhealthy Machines are replaced.
	// +optional
	RemediationStrategy *v1beta1.RemediationStrategy `json:"remediationStrategy,omitempty"`
}

// MachineTemplate describes the control plane Machines.
type MachineTemplate struct {
	// metadata is propagated to the Machines.
	// +optional
	ObjectMeta v1beta1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// infrastructureRef references the infrastructure machine template.
	InfrastructureRef corev1.ObjectReference `json:"infrastructureRef"`

	// nodeDrainTimeout is the maximum time to drain a Node, for example 5m0s.
	// +optional
	NodeDrainTimeout string `json:"nodeDrainTimeout,omitempty"`

	// nodeVolumeDetachTimeout is the maximum time to wait for a Node's volumes to detach, for example 5m0s.
	// +optional
	NodeVolumeDetachTimeout string `json:"nodeVolumeDetachTimeout,omitempty"`

	// nodeDeletionTimeout is the maximum time to retry deleting a Node, for example 10s.
	// +optional
	NodeDeletionTimeout string `json:"nodeDeletionTimeout,omitempty"`

	// spec is the desired state of the Machines.
	// +optional
	Spec MachineSpec `json:"spec,omitempty,omitzero"`
}

// MachineSpec is the desired state of the control plane Machines.
type MachineSpec struct {
	// taints lists the taints that Cluster API propagates to the Nodes.
	// +optional
	// +listType=map
	// +listMapKey=key
	// +listMapKey=effect
	// +kubebuilder:validation:MaxItems=64
	Taints []clusterv1.MachineTaint `json:"taints,omitempty"`
}

// KThreesControlPlaneStatus is the observed state of a K3s control plane.
type KThreesControlPlaneStatus struct {
	v1beta1.KThreesControlPlaneStatus `json:",inline"`

	// version is the lowest K3s version that any server runs.
	// +optional
	Version string `json:"version,omitempty"`

	// v1beta2 holds the status in the format of Cluster API's v1beta2 contract.
	// +optional
	V1Beta2 V1Beta2Status `json:"v1beta2,omitempty,omitzero"`
}

// V1Beta2Status is the status of a control plane in the format of Cluster API's v1beta2 contract.
type V1Beta2Status struct {
	bootstrapv1beta2.V1Beta2Status `json:",inline"`

	// readyReplicas is the number of Machines whose Ready condition is true.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`

	// availableReplicas is the number of Machines whose Available condition is true.
	// +optional
	AvailableReplicas *int32 `json:"availableReplicas,omitempty"`

	// upToDateReplicas is the number of Machines whose UpToDate condition is true.
	// +optional
	UpToDateReplicas *int32 `json:"upToDateReplicas,omitempty"`
}

// +kubebuilder:resource:path=kthreescontrolplanes,shortName=k3cp,scope=Namespaced,categories=cluster-api
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:printcolumn:name="Initialized",type="boolean",JSONPath=".status.initialized",description="The control plane accepted requests"
// +kubebuilder:printcolumn:name="Replicas",type="integer",JSONPath=".status.replicas",description="Number of Machines"
// +kubebuilder:printcolumn:name="Ready",type="integer",JSONPath=".status.readyReplicas",description="Number of ready servers"
// +kubebuilder:printcolumn:name="Version",type="string",JSONPath=".spec.version",description="Desired K3s version"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesControlPlane is the control plane of a K3s cluster.
type KThreesControlPlane struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the control plane.
	// +optional
	Spec KThreesControlPlaneSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state of the control plane.
	// +optional
	Status KThreesControlPlaneStatus `json:"status,omitempty,omitzero"`
}

// KThreesControlPlaneTemplateSpec is the desired state of a KThreesControlPlaneTemplate.
type KThreesControlPlaneTemplateSpec struct {
	// template describes the KThreesControlPlanes that are created from this template.
	Template KThreesControlPlaneTemplateResource `json:"template"`
}

// KThreesControlPlaneTemplateResource describes the KThreesControlPlanes that are created from a template.
type KThreesControlPlaneTemplateResource struct {
	// metadata is unused. The API server prunes any fields that are set in it.
	// +optional
	ObjectMeta metav1.ObjectMeta `json:"metadata,omitempty,omitzero"`

	// spec is the desired state of each KThreesControlPlane.
	Spec KThreesControlPlaneTemplateResourceSpec `json:"spec"`
}

// KThreesControlPlaneTemplateResourceSpec is a KThreesControlPlaneSpec without the fields that Cluster API sets.
type KThreesControlPlaneTemplateResourceSpec struct {
	// machineTemplate describes the control plane Machines.
	// +optional
	MachineTemplate MachineTemplate `json:"machineTemplate,omitempty,omitzero"`

	ServersSpec `json:",inline"`
}

// +kubebuilder:resource:path=kthreescontrolplanetemplates,shortName=k3cpt,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta1=v1beta2"
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp",description="Time since creation"

// KThreesControlPlaneTemplate is a template for the control planes of a ClusterClass.
type KThreesControlPlaneTemplate struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state of the KThreesControlPlaneTemplate.
	// +optional
	Spec KThreesControlPlaneTemplateSpec `json:"spec,omitempty,omitzero"`
}
