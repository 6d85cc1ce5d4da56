package v1beta1

// ServerConfig configures the K3s server. Each field's description gives its config.yaml key in parentheses.
type ServerConfig struct {
	// kubeAPIServerArg are flags of kube-apiserver as name=value (kube-apiserver-arg).
	// +optional
	KubeAPIServerArg []string `json:"kubeAPIServerArg,omitempty"`

	// kubeControllerManagerArgs are flags of kube-controller-manager as name=value (kube-controller-manager-arg).
	// +optional
	KubeControllerManagerArgs []string `json:"kubeControllerManagerArgs,omitempty"`

	// kubeSchedulerArgs are flags of kube-scheduler as name=value (kube-scheduler-arg).
	// +optional
	KubeSchedulerArgs []string `json:"kubeSchedulerArgs,omitempty"`

	// tlsSan lists additional host names and IP addresses for the server certificate (tls-san).
	// +optional
	TLSSan []string `json:"tlsSan,omitempty"`

	// bindAddress is the address K3s listens on (bind-address).
	// +optional
	BindAddress string `json:"bindAddress,omitempty"`

	// httpsListenPort is the port of the kube-apiserver (https-listen-port).
	// +optional
	HTTPSListenPort string `json:"httpsListenPort,omitempty"`

	// advertiseAddress is the address kube-apiserver advertises (advertise-address).
	// +optional
	AdvertiseAddress string `json:"advertiseAddress,omitempty"`

	// advertisePort is the port kube-apiserver advertises (advertise-port).
	// +optional
	AdvertisePort string `json:"advertisePort,omitempty"`

	// clusterCidr are the CIDRs of pods, separated by commas (cluster-cidr).
	// +optional
	ClusterCidr string `json:"clusterCidr,omitempty"`

	// serviceCidr are the CIDRs of Services, separated by commas (service-cidr).
	// +optional
	ServiceCidr string `json:"serviceCidr,omitempty"`

	// clusterDNS are the addresses of the DNS Service, separated by commas (cluster-dns).
	// +optional
	ClusterDNS string `json:"clusterDNS,omitempty"`

	// clusterDomain is the DNS domain of the cluster (cluster-domain).
	// +optional
	ClusterDomain string `json:"clusterDomain,omitempty"`

	// disableComponents are packaged components that are not deployed (disable).
	// +optional
	DisableComponents []string `json:"disableComponents,omitempty"`

	// disableExternalCloudProvider enables the built-in cloud controller of K3s instead of an external one. It has an effect only in
	// v1beta1.
	// +optional
	DisableExternalCloudProvider bool `json:"disableExternalCloudProvider,omitempty"`
}

// AgentConfig configures the K3s agent. Each field's description gives its config.yaml key in parentheses.
type AgentConfig struct {
	// nodeLabels are labels of the Node at registration (node-label).
	// +optional
	NodeLabels []string `json:"nodeLabels,omitempty"`

	// nodeTaints are taints of the Node at registration (node-taint).
	// +optional
	NodeTaints []string `json:"nodeTaints,omitempty"`

	// privateRegistry is the path of the registries file on the machine (private-registry).
	// +optional
	PrivateRegistry string `json:"privateRegistry,omitempty"`

	// kubeletArgs are flags of the kubelet as name=value (kubelet-arg).
	// +optional
	KubeletArgs []string `json:"kubeletArgs,omitempty"`

	// kubeProxyArgs are flags of kube-proxy as name=value (kube-proxy-arg).
	// +optional
	KubeProxyArgs []string `json:"kubeProxyArgs,omitempty"`

	// nodeName is the name of the Node (node-name).
	// +optional
	NodeName string `json:"nodeName,omitempty"`

	// airGapped disables downloads. The install script and the K3s binary must already be on the machine.
	// +optional
	AirGapped bool `json:"airGapped,omitempty"`
}
