package v1beta1

// ServerConfig configures the K3s server. Each field's description gives its config.yaml key in parentheses.
type ServerConfig struct {
	// kubeAPIServerArg lists additional kube-apiserver flags, each as name=value (kube-apiserver-arg).
	// +optional
	KubeAPIServerArg []string `json:"kubeAPIServerArg,omitempty"`

	// kubeControllerManagerArgs lists additional kube-controller-manager flags, each as name=value (kube-controller-manager-arg).
	// +optional
	KubeControllerManagerArgs []string `json:"kubeControllerManagerArgs,omitempty"`

	// kubeSchedulerArgs lists additional kube-scheduler flags, each as name=value (kube-scheduler-arg).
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

	// clusterCidr is a comma-separated list of pod CIDRs (cluster-cidr).
	// +optional
	ClusterCidr string `json:"clusterCidr,omitempty"`

	// serviceCidr is a comma-separated list of Service CIDRs (service-cidr).
	// +optional
	ServiceCidr string `json:"serviceCidr,omitempty"`

	// clusterDNS is a comma-separated list of IP addresses for the cluster DNS Service (cluster-dns).
	// +optional
	ClusterDNS string `json:"clusterDNS,omitempty"`

	// clusterDomain is the DNS domain of the cluster (cluster-domain).
	// +optional
	ClusterDomain string `json:"clusterDomain,omitempty"`

	// disableComponents lists the packaged components that K3s should not deploy, for example traefik (disable).
	// +optional
	DisableComponents []string `json:"disableComponents,omitempty"`

	// disableExternalCloudProvider makes K3s use its built-in cloud controller instead of an external one. The field takes effect
	// only in v1beta1 objects.
	// +optional
	DisableExternalCloudProvider bool `json:"disableExternalCloudProvider,omitempty"`
}

// AgentConfig configures the K3s agent. Each field's description gives its config.yaml key in parentheses.
type AgentConfig struct {
	// nodeLabels lists the labels that the Node registers with (node-label).
	// +optional
	NodeLabels []string `json:"nodeLabels,omitempty"`

	// nodeTaints lists the taints that the Node registers with (node-taint).
	// +optional
	NodeTaints []string `json:"nodeTaints,omitempty"`

	// privateRegistry is the path of the registries file on the machine (private-registry).
	// +optional
	PrivateRegistry string `json:"privateRegistry,omitempty"`

	// kubeletArgs lists additional kubelet flags, each as name=value (kubelet-arg).
	// +optional
	KubeletArgs []string `json:"kubeletArgs,omitempty"`

	// kubeProxyArgs lists additional kube-proxy flags, each as name=value (kube-proxy-arg).
	// +optional
	KubeProxyArgs []string `json:"kubeProxyArgs,omitempty"`

	// nodeName is the name of the Node (node-name).
	// +optional
	NodeName string `json:"nodeName,omitempty"`

	// airGapped disables downloads. The install script and the K3s binary must already be on the machine.
	// +optional
	AirGapped bool `json:"airGapped,omitempty"`
}
