package v1alpha1

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// KThreesSSHHostSpec describes how to reach a host. A change of its K3s settings applies to the next Machine.
type KThreesSSHHostSpec struct {
	// pool is the name by which machines in this namespace select the host.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$`
	Pool string `json:"pool,omitempty"`

	// address is the host name or IP address for SSH, optionally with a port: 192.0.2.11, pi1.example.com:2222 or [2001:db8::11]:22.
	// +required
	// +kubebuilder:validation:MaxLength=260
	// +kubebuilder:validation:XValidation:rule="isIP(self) || self.matches('^([A-Za-z0-9_.-]+|[[][0-9A-Fa-f:.]+[]])(:[0-9]{1,5})?$')",message="must be HOST, HOST:PORT or [IPv6]:PORT, without a user"
	Address string `json:"address,omitempty"`

	// user is the account for SSH. The default is root. Any other user needs sudo without a password.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=256
	User string `json:"user,omitempty"`

	// secretName names a Secret of type infrastructure.cluster.x-k8s.io/k3s-ssh, with the keys ssh-privatekey, known_hosts and
	// optionally proxy-url.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:Pattern=`^([a-z0-9][-a-z0-9.]*)?[a-z0-9]$`
	SecretName string `json:"secretName,omitempty"`

	// nodeIPs are the Node's internal addresses, which the host must have. By default, K3s uses the address in the subnet of the control
	// plane endpoint, or else that of the default route.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a))",message="each entry must be an IP address"
	NodeIPs []string `json:"nodeIPs,omitempty"`

	// nodeExternalIPs are the Node's external addresses.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a))",message="each entry must be an IP address"
	NodeExternalIPs []string `json:"nodeExternalIPs,omitempty"`

	// flannelIface is the interface for the traffic between Pods.
	// +optional
	// +kubebuilder:validation:MaxLength=15
	// +kubebuilder:validation:Pattern=`^[A-Za-z0-9_.-]+$`
	FlannelIface string `json:"flannelIface,omitempty"`
}

// HostState says whether a machine can use a host.
// +kubebuilder:validation:Enum=Available;Claimed;Cleaning;Quarantined;Unavailable
type HostState string

const (
	// HostAvailable means that the host was unused and fit when it was last checked.
	HostAvailable HostState = "Available"

	// HostClaimed means that a machine has the host.
	HostClaimed HostState = "Claimed"

	// HostCleaning means that the data of a deleted Machine is being erased.
	HostCleaning HostState = "Cleaning"

	// HostQuarantined means that the host could not be cleaned. It may still have a cluster's keys, and run K3s.
	HostQuarantined HostState = "Quarantined"

	// HostUnavailable means that no machine can use the host. The Ready condition has the cause.
	HostUnavailable HostState = "Unavailable"
)

// KeptVolumes describes the local volumes that no cleanup of a host erases until their Cluster is deleted.
type KeptVolumes struct {
	// cluster is the namespace and the name of the only Cluster that can use the host, joined by a slash.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	Cluster string `json:"cluster,omitempty"`

	// directories are the paths of the volumes on the host.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=512
	Directories []string `json:"directories,omitempty"`

	// truncated is true if the host has more directories than are listed.
	// +optional
	Truncated bool `json:"truncated,omitempty"`

	// awayDisk is the mount point of a disk with volumes that is not mounted. Those volumes are not listed.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	AwayDisk string `json:"awayDisk,omitempty"`
}

// KThreesSSHHostStatus is the result of the last connection to a host.
type KThreesSSHHostStatus struct {
	// conditions has the condition Ready, and Paused while a pause delays a check.
	// +optional
	// +listType=map
	// +listMapKey=type
	// +kubebuilder:validation:MaxItems=32
	Conditions []metav1.Condition `json:"conditions,omitempty"`

	// state says whether a machine can use the host.
	// +optional
	State HostState `json:"state,omitempty"`

	// machine is the name of the KThreesSSHMachine that has the host.
	// +optional
	// +kubebuilder:validation:MaxLength=253
	Machine string `json:"machine,omitempty"`

	// providerID is the claim on the host's disk.
	// +optional
	// +kubebuilder:validation:MaxLength=512
	ProviderID string `json:"providerID,omitempty"`

	// addresses are the addresses that the host had when it was claimed.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=32
	Addresses []clusterv1.MachineAddress `json:"addresses,omitempty"`

	// keptVolumes are the local volumes that the host has kept through a restore, and that no machine uses again yet.
	// +optional
	KeptVolumes KeptVolumes `json:"keptVolumes,omitempty,omitzero"`

	// observedGeneration is the generation that the Ready condition describes. It is -1 before the first check, and unset while a
	// pause delays a check.
	// +optional
	// +kubebuilder:validation:Minimum=-1
	ObservedGeneration int64 `json:"observedGeneration,omitempty"`

	// observedRevision identifies the object, spec and claim for which the host was last read. Its format may change.
	// +optional
	// +kubebuilder:validation:MaxLength=64
	ObservedRevision string `json:"observedRevision,omitempty"`
}

// +kubebuilder:object:root=true
// +kubebuilder:resource:path=kthreessshhosts,scope=Namespaced,categories=cluster-api
// +kubebuilder:metadata:labels="cluster.x-k8s.io/v1beta2=v1alpha1"
// +kubebuilder:metadata:labels="clusterctl.cluster.x-k8s.io/move="
// +kubebuilder:validation:XValidation:rule="self.metadata.name.size() <= 56",message="the name must have at most 56 characters, because it is part of a Node's name"
// +kubebuilder:subresource:status
// +kubebuilder:printcolumn:name="Pool",type="string",JSONPath=`.spec.pool`
// +kubebuilder:printcolumn:name="Address",type="string",JSONPath=`.spec.address`
// +kubebuilder:printcolumn:name="State",type="string",JSONPath=`.status.state`
// +kubebuilder:printcolumn:name="Machine",type="string",JSONPath=`.status.machine`
// +kubebuilder:printcolumn:name="Reason",type="string",JSONPath=`.status.conditions[?(@.type=="Ready")].reason`
// +kubebuilder:printcolumn:name="Age",type="date",JSONPath=".metadata.creationTimestamp"

// KThreesSSHHost is an existing Linux host, which runs one Machine at a time.
type KThreesSSHHost struct {
	metav1.TypeMeta `json:",inline"`

	// metadata is the standard object's metadata.
	// +optional
	metav1.ObjectMeta `json:"metadata,omitempty"`

	// spec is the desired state.
	// +required
	Spec KThreesSSHHostSpec `json:"spec,omitempty,omitzero"`

	// status is the observed state.
	// +optional
	// +kubebuilder:default={observedGeneration:-1}
	Status KThreesSSHHostStatus `json:"status,omitempty,omitzero"`
}

// GetConditions returns the conditions.
func (o *KThreesSSHHost) GetConditions() []metav1.Condition { return o.Status.Conditions }

// SetConditions replaces the conditions.
func (o *KThreesSSHHost) SetConditions(conditions []metav1.Condition) {
	o.Status.Conditions = conditions
}

// +kubebuilder:object:root=true

// KThreesSSHHostList is a list of KThreesSSHHosts.
type KThreesSSHHostList struct {
	metav1.TypeMeta `json:",inline"`
	metav1.ListMeta `json:"metadata,omitempty"`
	Items           []KThreesSSHHost `json:"items"`
}
