package v1beta4

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// HostedSettings holds the fields that a KThreesHostedControlPlane shares with its template. No field names an image, a volume or
// a service account, because a spec's author can run code in the servers' Pods.
// +kubebuilder:validation:XValidation:rule="!has(self.storage) || !self.?serverConfig.?datastore.hasValue()",message="storage holds a SQLite database, which is not used with serverConfig.datastore; remove one of the two",fieldPath=".storage"
// +kubebuilder:validation:XValidation:rule="!has(self.controlPlaneEndpoint) || has(self.controlPlaneEndpoint.host) || !self.?service.?nodePort.hasValue() || self.controlPlaneEndpoint.?port == self.?service.?nodePort",message="without a host, the endpoint is a Node's address and service.nodePort; set a host, or remove controlPlaneEndpoint",fieldPath=".controlPlaneEndpoint"
type HostedSettings struct {
	// controlPlaneEndpoint is the address at which workers and the management cluster reach the servers. Its port is also the
	// Services' port. The operator sets an unset host to the Service's address, and an unset port to 6443.
	// Prefer a DNS name, because a restored or moved
	// Service may get a different address. It is immutable once the control plane is initialized.
	// +optional
	// +kubebuilder:validation:XValidation:rule="has(self.port)",message="controlPlaneEndpoint needs a port; set it, or remove the field to use the Service's address and port 6443"
	ControlPlaneEndpoint clusterv1.APIEndpoint `json:"controlPlaneEndpoint,omitempty,omitzero"`

	// storage configures the PersistentVolumeClaim for the SQLite database. It cannot be set with serverConfig.datastore.
	// +optional
	Storage HostedStorageSpec `json:"storage,omitempty,omitzero"`

	// service configures the Services through which workers reach the servers.
	// +optional
	Service HostedServiceSpec `json:"service,omitempty,omitzero"`

	// serverConfig configures K3s. The settings for the embedded etcd, the embedded registry, and the listen and advertise
	// addresses do not apply to hosted servers, and are rejected. egressSelectorMode is always cluster.
	// +optional
	ServerConfig bootstrapv1.ServerConfig `json:"serverConfig,omitempty,omitzero"`

	// files lists files that the servers can read in /config/files, such as an audit policy.
	// +optional
	// +listType=map
	// +listMapKey=name
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=32
	Files []HostedFile `json:"files,omitempty"`

	// resources sets the compute resources of each server. If it is unset, a server requests 100m of CPU and 512Mi of memory.
	// +optional
	Resources HostedResources `json:"resources,omitempty,omitzero"`

	// nodeSelector restricts the servers to the management cluster's Nodes that have these labels.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	NodeSelector map[string]string `json:"nodeSelector,omitempty"`

	// suppliedSecrets lists the keys whose Secrets you supply, for example with cert-manager or External Secrets. The operator waits
	// for those Secrets, and never generates them.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	SuppliedSecrets []SuppliedSecret `json:"suppliedSecrets,omitempty"`

	// rollout schedules restarts and CA rotations.
	// +optional
	Rollout HostedRolloutSpec `json:"rollout,omitempty,omitzero"`
}

// DefaultHostedStorageSize is the size of the claim if spec.storage.size is unset.
const DefaultHostedStorageSize = "5Gi"

// HostedStorageSpec configures the PersistentVolumeClaim that holds a hosted cluster's SQLite database.
// +kubebuilder:validation:MinProperties=1
type HostedStorageSpec struct {
	// size is the size of the claim. It can only grow, and only if the StorageClass allows volume expansion. Defaults to 5Gi.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=16
	// +kubebuilder:validation:XValidation:rule="self.matches('^[1-9][0-9]{0,5}(Mi|Gi|Ti)$')",message="size must be a whole number of Mi, Gi or Ti, for example 5Gi"
	Size string `json:"size,omitempty"`

	// storageClassName names a StorageClass with block storage, because SQLite is not safe on a network file system. It is
	// immutable once a server has been ready. Defaults to the management cluster's default StorageClass.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	StorageClassName string `json:"storageClassName,omitempty"`
}

// HostedServiceSpec configures the Services of a hosted control plane. One Service is the endpoint. With several servers, each
// server also has its own Service, because a worker opens a tunnel to every server.
// +kubebuilder:validation:MinProperties=1
// +kubebuilder:validation:XValidation:rule="self.?type.orValue('LoadBalancer') != 'NodePort' || has(self.nodePort) && has(self.advertiseAddresses)",message="type NodePort needs a fixed address; set nodePort, and set advertiseAddresses to an IP address at which workers reach that port"
// +kubebuilder:validation:XValidation:rule="!has(self.nodePort) || self.?type.orValue('LoadBalancer') == 'NodePort'",message="nodePort can only be set when type is NodePort",fieldPath=".nodePort"
type HostedServiceSpec struct {
	// type is the type of the Services. ClusterIP works only for workers inside the management cluster's network, such as KubeVirt
	// virtual machines. It is immutable once the control plane is initialized. Defaults to LoadBalancer.
	// +optional
	// +kubebuilder:validation:Enum=LoadBalancer;NodePort;ClusterIP
	Type corev1.ServiceType `json:"type,omitempty"`

	// nodePort is the port on the management cluster's Nodes if type is NodePort. It is immutable once the control plane is
	// initialized.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	NodePort int32 `json:"nodePort,omitempty"`

	// annotations are set on all Services. The operator's flag --hosted-service-annotations must allow each key.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	Annotations map[string]string `json:"annotations,omitempty"`

	// endpointAnnotations are set only on the endpoint's Service, for example to request an address or a DNS record. The
	// operator's flag --hosted-service-annotations must allow each key.
	// +optional
	// +kubebuilder:validation:MaxProperties=32
	EndpointAnnotations map[string]string `json:"endpointAnnotations,omitempty"`

	// advertiseAddresses lists the IP address at which workers reach each server, in the order of the Pods. Set it if the load
	// balancers report only host names, or are behind NAT. Defaults to the addresses of the Services.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=9
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a) && ip(a).isGlobalUnicast())",message="each entry must be an IP address that workers can reach, because kube-apiserver cannot advertise a host name or a loopback address; put a name in controlPlaneEndpoint instead"
	// +kubebuilder:validation:XValidation:rule="self.all(a, self.exists_one(b, a == b))",message="each server needs a different address, because a worker opens one tunnel per address; remove the duplicates"
	AdvertiseAddresses []string `json:"advertiseAddresses,omitempty"`
}

// HostedFile is a read-only file in the servers' directory /config/files. A change of its content restarts the servers.
// +kubebuilder:validation:XValidation:rule="has(self.content) != has(self.contentFrom)",message="exactly one of content and contentFrom must be set"
type HostedFile struct {
	// name is the name of the file.
	// +required
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=128
	// +kubebuilder:validation:XValidation:rule="self.matches('^[A-Za-z0-9][A-Za-z0-9._-]*$')",message="name must be a file name without a directory, for example audit.yaml; the file appears in /config/files"
	Name string `json:"name,omitempty"`

	// content is the content of the file.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=65536
	Content string `json:"content,omitempty"`

	// contentFrom references a Secret that holds the file's content. The operator copies the value, and never mounts the Secret.
	// +optional
	ContentFrom bootstrapv1.FileSource `json:"contentFrom,omitempty,omitzero"`
}

// HostedResources holds the compute resources of a hosted server.
// +kubebuilder:validation:MinProperties=1
type HostedResources struct {
	// requests sets the amounts of cpu, memory and ephemeral-storage that are reserved for the server.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.size() == ['cpu', 'memory', 'ephemeral-storage'].filter(r, r in self).size()",message="a server can request only cpu, memory and ephemeral-storage; remove the other resources"
	Requests corev1.ResourceList `json:"requests,omitempty"`

	// limits sets the highest amounts of cpu, memory and ephemeral-storage that the server may use.
	// +optional
	// +kubebuilder:validation:XValidation:rule="self.size() == ['cpu', 'memory', 'ephemeral-storage'].filter(r, r in self).size()",message="a server can have limits only for cpu, memory and ephemeral-storage; remove the other resources"
	Limits corev1.ResourceList `json:"limits,omitempty"`
}

// HostedRolloutSpec schedules restarts and CA rotations of a hosted control plane.
type HostedRolloutSpec struct {
	// after schedules a restart. Once this time has passed, all Pods that were created before it are replaced, one at a time.
	// +optional
	After metav1.Time `json:"after,omitempty,omitzero"`

	// rotateCAsAfter schedules a CA rotation. Once this time has passed, all CAs that were created before it are replaced, and then
	// the servers are restarted. The join token and existing nodes keep working.
	// +optional
	RotateCAsAfter metav1.Time `json:"rotateCAsAfter,omitempty,omitzero"`
}
