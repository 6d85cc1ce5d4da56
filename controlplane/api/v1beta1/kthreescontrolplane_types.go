package v1beta1

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1beta1 "github.com/capk3s/capk3s/bootstrap/api/v1beta1"
)

// KThreesControlPlaneSpec is the desired state of a K3s control plane.
type KThreesControlPlaneSpec struct {
	// replicas is the number of servers. Defaults to 1.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// version is the K3s version of the servers.
	Version string `json:"version"`

	// infrastructureTemplate references the infrastructure machine template.
	InfrastructureTemplate corev1.ObjectReference `json:"infrastructureTemplate"`

	// kthreesConfigSpec is the configuration of the servers.
	// +optional
	KThreesConfigSpec bootstrapv1beta1.KThreesConfigSpec `json:"kthreesConfigSpec,omitempty,omitzero"`

	// upgradeAfter schedules a rollout. Once this time has passed, all Machines that were created before it are replaced.
	// +optional
	// +kubebuilder:validation:Format=date-time
	UpgradeAfter string `json:"upgradeAfter,omitempty"`

	// nodeDrainTimeout is the maximum time to drain a Node, for example 5m0s.
	// +optional
	NodeDrainTimeout string `json:"nodeDrainTimeout,omitempty"`

	// machineTemplate describes the control plane Machines.
	// +optional
	MachineTemplate MachineTemplate `json:"machineTemplate,omitempty,omitzero"`

	// remediationStrategy controls how unhealthy Machines are replaced.
	// +optional
	RemediationStrategy *RemediationStrategy `json:"remediationStrategy,omitempty"`
}

// MachineTemplate describes the control plane Machines.
type MachineTemplate struct {
	// metadata is propagated to the Machines.
	// +optional
	ObjectMeta ObjectMeta `json:"metadata,omitempty,omitzero"`
}

// ObjectMeta holds the labels and annotations to add to the control plane Machines.
type ObjectMeta struct {
	// labels are added to the Machines.
	// +optional
	Labels map[string]string `json:"labels,omitempty"`

	// annotations are added to the Machines.
	// +optional
	Annotations map[string]string `json:"annotations,omitempty"`
}

// RemediationStrategy controls how unhealthy Machines are replaced.
type RemediationStrategy struct {
	// maxRetry is the maximum number of retries when a replacement Machine also fails. Defaults to no limit.
	// +optional
	MaxRetry *int32 `json:"maxRetry,omitempty"`

	// retryPeriod is the minimum time between two remediation retries, for example 2m0s.
	// +optional
	RetryPeriod string `json:"retryPeriod,omitempty"`

	// minHealthyPeriod is how long a replacement Machine must stay healthy before the remediation retry count is reset. Defaults to
	// 1h.
	// +optional
	MinHealthyPeriod string `json:"minHealthyPeriod,omitempty"`
}

// KThreesControlPlaneStatus is the observed state of a K3s control plane.
type KThreesControlPlaneStatus struct {
	// selector is the label selector for the control plane Machines.
	// +optional
	Selector string `json:"selector,omitempty"`

	// replicas is the number of Machines.
	// +optional
	Replicas *int32 `json:"replicas,omitempty"`

	// readyReplicas is the number of ready servers.
	// +optional
	ReadyReplicas *int32 `json:"readyReplicas,omitempty"`

	// updatedReplicas is the number of Machines that match the spec.
	// +optional
	UpdatedReplicas *int32 `json:"updatedReplicas,omitempty"`

	// unavailableReplicas is the number of Machines that aren't available.
	// +optional
	UnavailableReplicas *int32 `json:"unavailableReplicas,omitempty"`

	// initialized is true once the control plane has accepted requests.
	// +optional
	Initialized bool `json:"initialized,omitempty"`

	// ready is true if the control plane accepts requests.
	// +optional
	Ready bool `json:"ready,omitempty"`

	// failureReason is no longer set. See conditions instead.
	// +optional
	FailureReason string `json:"failureReason,omitempty"`

	// failureMessage is no longer set. See conditions instead.
	// +optional
	FailureMessage string `json:"failureMessage,omitempty"`

	// observedGeneration is the latest generation that was reconciled.
	// +optional
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// conditions represent the observations of the control plane's current state.
	// +optional
	Conditions []bootstrapv1beta1.Condition `json:"conditions,omitempty"`

	// lastRemediation describes the most recent remediation of an unhealthy Machine.
	// +optional
	LastRemediation *LastRemediation `json:"lastRemediation,omitempty"`
}

// LastRemediation describes the most recent remediation of an unhealthy Machine.
type LastRemediation struct {
	// machine is the name of the Machine that was replaced.
	Machine string `json:"machine"`

	// timestamp is the time when the unhealthy Machine was remediated.
	Timestamp metav1.Time `json:"timestamp"`

	// retryCount is the number of consecutive remediation retries. It is reset when a replacement Machine stays healthy for the
	// minimum healthy period.
	RetryCount int32 `json:"retryCount"`
}

// +kubebuilder:resource:path=kthreescontrolplanes,shortName=k3cp,scope=Namespaced,categories=cluster-api
// +kubebuilder:subresource:status
// +kubebuilder:subresource:scale:specpath=.spec.replicas,statuspath=.status.replicas,selectorpath=.status.selector
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta1=v1beta1_v1beta2"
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
