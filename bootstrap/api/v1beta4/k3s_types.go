package v1beta4

import apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"

// ExtraConfig holds K3s settings that have no dedicated field in this API. Each map key is the name of a setting in the K3s
// config.yaml, for example "pause-image". Settings that have a dedicated field are rejected, as are settings that the operator
// manages, such as token, server and cluster-init.
// +kubebuilder:validation:MaxProperties=100
type ExtraConfig map[string]apiextensionsv1.JSON

// ServerConfig configures the K3s server. Each field's description gives its config.yaml key in parentheses. Fields that are
// marked as immutable cannot be changed, except between being unset and being set to their default value.
// +kubebuilder:validation:XValidation:rule="!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || self.clusterCidr.map(c, cidr(c).ip().family()) == self.serviceCidr.map(c, cidr(c).ip().family())",message="clusterCidr and serviceCidr must have the same IP families in the same order"
// +kubebuilder:validation:XValidation:rule="!has(self.clusterCidr) || !has(self.serviceCidr) || !self.clusterCidr.all(c, isCIDR(c)) || !self.serviceCidr.all(c, isCIDR(c)) || !self.clusterCidr.exists(p, self.serviceCidr.exists(s, cidr(p).containsCIDR(s) || cidr(s).containsCIDR(p)))",message="clusterCidr and serviceCidr must not overlap"
// +kubebuilder:validation:XValidation:rule="!has(self.clusterDNS) || !has(self.serviceCidr) || !self.clusterDNS.all(a, isIP(a)) || !self.serviceCidr.all(c, isCIDR(c)) || has(self.disableComponents) && self.disableComponents.exists(d, d.contains('coredns')) || self.clusterDNS.all(a, self.serviceCidr.exists(c, cidr(c).containsIP(a)))",message="clusterDNS must be within serviceCidr, unless disableComponents includes coredns"
// +kubebuilder:validation:XValidation:rule="!has(self.datastore) || !(has(self.etcdArgs) || has(self.etcdSnapshots) || has(self.etcdExposeMetrics))",message="etcdArgs, etcdSnapshots and etcdExposeMetrics apply only to the embedded etcd and cannot be set with datastore"
type ServerConfig struct {
	// kubeAPIServerArg lists additional kube-apiserver flags, each as name=value (kube-apiserver-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	KubeAPIServerArg []string `json:"kubeAPIServerArg,omitempty"`

	// kubeControllerManagerArgs lists additional kube-controller-manager flags, each as name=value (kube-controller-manager-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	KubeControllerManagerArgs []string `json:"kubeControllerManagerArgs,omitempty"`

	// kubeSchedulerArgs lists additional kube-scheduler flags, each as name=value (kube-scheduler-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	KubeSchedulerArgs []string `json:"kubeSchedulerArgs,omitempty"`

	// etcdArgs lists additional flags for the embedded etcd, each as name=value (etcd-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	EtcdArgs []string `json:"etcdArgs,omitempty"`

	// tlsSan lists additional host names and IP addresses for the server certificate (tls-san). The control plane endpoint is always
	// included.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	TLSSan []string `json:"tlsSan,omitempty"`

	// bindAddress is the address K3s listens on (bind-address). Defaults to 0.0.0.0.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')",message="bindAddress must be an IP address such as 0.0.0.0, a cloud-init expression such as {{ ds.meta_data.local_ipv4 }}, or a placeholder that the infrastructure provider replaces"
	BindAddress string `json:"bindAddress,omitempty"`

	// httpsListenPort is the port of the supervisor and the kube-apiserver (https-listen-port). Defaults to 6443.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	HTTPSListenPort int32 `json:"httpsListenPort,omitempty"`

	// advertiseAddress is the address kube-apiserver advertises (advertise-address).
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="isIP(self) || self.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]')",message="advertiseAddress must be an IP address, a cloud-init expression such as {{ ds.meta_data.local_ipv4 }}, or a placeholder that the infrastructure provider replaces"
	AdvertiseAddress string `json:"advertiseAddress,omitempty"`

	// advertisePort is the port kube-apiserver advertises (advertise-port). Defaults to httpsListenPort.
	// +optional
	// +kubebuilder:validation:Minimum=1
	// +kubebuilder:validation:Maximum=65535
	AdvertisePort int32 `json:"advertisePort,omitempty"`

	// clusterCidr lists the pod CIDRs, one per IP family (cluster-cidr). Immutable. Defaults to the Cluster's
	// spec.clusterNetwork.pods at the time of cluster creation. If neither is set, 10.42.0.0/16 is used.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=49
	// +kubebuilder:validation:XValidation:rule="self.all(c, isCIDR(c))",message="each entry must be a CIDR, for example 10.42.0.0/16"
	// +kubebuilder:validation:XValidation:rule="self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()",message="must contain at most one IPv4 CIDR and one IPv6 CIDR"
	ClusterCidr []string `json:"clusterCidr,omitempty"`

	// serviceCidr lists the Service CIDRs, one per IP family (service-cidr). Immutable. Defaults to the Cluster's
	// spec.clusterNetwork.services at the time of cluster creation. If neither is set, 10.43.0.0/16 is used.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=49
	// +kubebuilder:validation:XValidation:rule="self.all(c, isCIDR(c))",message="each entry must be a CIDR, for example 10.43.0.0/16"
	// +kubebuilder:validation:XValidation:rule="self.size() < 2 || !self.all(c, isCIDR(c)) || cidr(self[0]).ip().family() != cidr(self[1]).ip().family()",message="must contain at most one IPv4 CIDR and one IPv6 CIDR"
	ServiceCidr []string `json:"serviceCidr,omitempty"`

	// clusterDNS lists the IP addresses of the cluster DNS Service (cluster-dns). They must be within serviceCidr. Immutable.
	// Defaults to the tenth address of each Service CIDR.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=45
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a))",message="each entry must be an IP address, for example 10.43.0.10"
	ClusterDNS []string `json:"clusterDNS,omitempty"`

	// clusterDomain is the DNS domain of the cluster (cluster-domain). Immutable. Defaults to the Cluster's
	// spec.clusterNetwork.serviceDomain at the time of cluster creation. If neither is set, cluster.local is used.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	ClusterDomain string `json:"clusterDomain,omitempty"`

	// flannelBackend selects the network backend (flannel-backend). Immutable. Defaults to vxlan.
	// +optional
	// +kubebuilder:validation:Enum=none;vxlan;host-gw;wireguard-native
	FlannelBackend string `json:"flannelBackend,omitempty"`

	// flannelIPv6Masq enables masquerading for IPv6 pod traffic (flannel-ipv6-masq). Immutable.
	// +optional
	FlannelIPv6Masq *bool `json:"flannelIPv6Masq,omitempty"`

	// flannelExternalIP makes Flannel use the nodes' external IP addresses for pod traffic (flannel-external-ip). Immutable.
	// +optional
	FlannelExternalIP *bool `json:"flannelExternalIP,omitempty"`

	// egressSelectorMode selects how kube-apiserver reaches nodes and pods (egress-selector-mode). Immutable. Defaults to agent.
	// +optional
	// +kubebuilder:validation:Enum=agent;cluster;pod;disabled
	EgressSelectorMode string `json:"egressSelectorMode,omitempty"`

	// secretsEncryption encrypts Secrets at rest (secrets-encryption). Immutable. In a control plane, it defaults to true for a new
	// cluster, and then to the recorded value.
	// +optional
	SecretsEncryption *bool `json:"secretsEncryption,omitempty"`

	// secretsEncryptionProvider selects the cipher (secrets-encryption-provider). Immutable. Defaults to aescbc.
	// +optional
	// +kubebuilder:validation:Enum=aescbc;secretbox
	SecretsEncryptionProvider string `json:"secretsEncryptionProvider,omitempty"`

	// embeddedRegistry enables the registry mirror that shares images between nodes (embedded-registry). Immutable.
	// +optional
	EmbeddedRegistry *bool `json:"embeddedRegistry,omitempty"`

	// supervisorMetrics exposes the metrics of the K3s supervisor (supervisor-metrics). Immutable.
	// +optional
	SupervisorMetrics *bool `json:"supervisorMetrics,omitempty"`

	// disableComponents lists the packaged components that K3s should not deploy, for example traefik (disable).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=20
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=63
	DisableComponents []string `json:"disableComponents,omitempty"`

	// disableCloudController disables the built-in cloud controller of K3s (disable-cloud-controller). Immutable. Defaults to true,
	// because that controller sets provider IDs that no infrastructure provider recognizes.
	// +optional
	DisableCloudController *bool `json:"disableCloudController,omitempty"`

	// disableNetworkPolicy disables the built-in network policy controller (disable-network-policy). Immutable.
	// +optional
	DisableNetworkPolicy *bool `json:"disableNetworkPolicy,omitempty"`

	// disableHelmController disables the built-in Helm controller (disable-helm-controller). Immutable.
	// +optional
	DisableHelmController *bool `json:"disableHelmController,omitempty"`

	// disableKubeProxy disables kube-proxy (disable-kube-proxy).
	// +optional
	DisableKubeProxy *bool `json:"disableKubeProxy,omitempty"`

	// systemDefaultRegistry is the container registry from which K3s pulls its system images (system-default-registry).
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	SystemDefaultRegistry string `json:"systemDefaultRegistry,omitempty"`

	// serviceNodePortRange is the port range for NodePort Services (service-node-port-range), as FIRST-LAST, FIRST+OFFSET or a single
	// port. Defaults to 30000-32767.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=11
	// +kubebuilder:validation:XValidation:rule="self.matches('^[0-9]{1,5}([-+][0-9]{1,5})?$')",message="must be a range of ports, for example 30000-32767"
	ServiceNodePortRange string `json:"serviceNodePortRange,omitempty"`

	// writeKubeconfigMode is the mode of the kubeconfig on the machine (write-kubeconfig-mode). Defaults to "0600".
	// +optional
	// +kubebuilder:validation:MinLength=3
	// +kubebuilder:validation:MaxLength=4
	// +kubebuilder:validation:Pattern=`^[0-7]{3,4}$`
	WriteKubeconfigMode string `json:"writeKubeconfigMode,omitempty"`

	// etcdExposeMetrics makes the etcd metrics endpoint reachable from other machines (etcd-expose-metrics).
	// +optional
	EtcdExposeMetrics *bool `json:"etcdExposeMetrics,omitempty"`

	// etcdSnapshots configures the schedule and storage of snapshots of the embedded etcd.
	// +optional
	EtcdSnapshots EtcdSnapshotsSpec `json:"etcdSnapshots,omitempty,omitzero"`

	// datastore configures an external datastore instead of the embedded etcd. An existing cluster cannot switch between the two.
	//
	// Back up the cluster's token and CA Secrets. They are deleted with the Cluster, and the data in the datastore cannot be used
	// without them.
	// +optional
	Datastore DatastoreSpec `json:"datastore,omitempty,omitzero"`

	// extraConfig holds K3s server settings that have no dedicated field. The map keys are the setting names from the K3s
	// config.yaml.
	// +optional
	ExtraConfig ExtraConfig `json:"extraConfig,omitempty"`
}

// AgentConfig configures the K3s agent. Each field's description gives its config.yaml key in parentheses.
// +kubebuilder:validation:XValidation:rule="!has(self.providerID) || !has(self.kubeletArgs) || !self.kubeletArgs.exists(a, a.startsWith('provider-id='))",message="set either providerID or provider-id in kubeletArgs, not both"
// +kubebuilder:validation:XValidation:rule="!has(self.cloudProvider) || !has(self.kubeletArgs) || !self.kubeletArgs.exists(a, a.startsWith('cloud-provider='))",message="set either cloudProvider or cloud-provider in kubeletArgs, not both"
type AgentConfig struct {
	// nodeName is the name of the Node (node-name). Defaults to the host name. If several machines use this spec, the value must
	// resolve to a different name on each. Use a cloud-init expression such as {{ ds.meta_data.local_hostname }}, or a placeholder
	// that the infrastructure provider replaces.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=253
	NodeName string `json:"nodeName,omitempty"`

	// nodeLabels lists the labels that the Node registers with, each as key=value (node-label).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.all(l, l.contains('{{') || l.contains('{%') || l.contains('[[[') || l.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)*$'))",message="each entry must be key=value in Kubernetes label syntax; the value may be empty"
	// +kubebuilder:validation:XValidation:rule="!self.exists(l, l.split('=')[0].matches('^([^/]*[.])?(kubernetes|k8s)[.]io/') && !l.startsWith('node-role.kubernetes.io/') && !l.split('=')[0].matches('^([^/]*[.])?(kubelet|node)[.]kubernetes[.]io/') && !(l.split('=')[0] in ['kubernetes.io/hostname', 'kubernetes.io/arch', 'kubernetes.io/os', 'beta.kubernetes.io/arch', 'beta.kubernetes.io/os', 'beta.kubernetes.io/instance-type', 'topology.kubernetes.io/zone', 'topology.kubernetes.io/region', 'failure-domain.beta.kubernetes.io/zone', 'failure-domain.beta.kubernetes.io/region']))",message="the kubelet cannot set this kubernetes.io or k8s.io label, because the prefix is reserved; use your own prefix. To set a node-restriction.kubernetes.io label, add it to the Machine template's metadata, and Cluster API will copy it to the Node"
	// +kubebuilder:validation:XValidation:rule="!self.exists(l, l.startsWith('node-role.kubernetes.io/'))",message="the kubelet cannot set node-role.kubernetes.io labels; add them to the Machine template's metadata instead, and Cluster API will copy them to the Node"
	NodeLabels []string `json:"nodeLabels,omitempty"`

	// nodeTaints lists the taints that the Node registers with, each as key=value:effect (node-taint).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MaxLength=512
	// +kubebuilder:validation:XValidation:rule="self.all(t, t.contains('{{') || t.contains('{%') || t.contains('[[[') || t.matches('^(([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))(,([a-z0-9]([-a-z0-9.]*[a-z0-9])?/)?[A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?(=([A-Za-z0-9]([-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?)?)?:(NoSchedule|PreferNoSchedule|NoExecute))*$'))",message="each entry must be key=value:effect or key:effect, with the effect NoSchedule, PreferNoSchedule or NoExecute"
	NodeTaints []string `json:"nodeTaints,omitempty"`

	// kubeletArgs lists additional kubelet flags, each as name=value (kubelet-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	KubeletArgs []string `json:"kubeletArgs,omitempty"`

	// kubeProxyArgs lists additional kube-proxy flags, each as name=value (kube-proxy-arg).
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MaxItems=256
	// +kubebuilder:validation:items:MaxLength=4096
	KubeProxyArgs []string `json:"kubeProxyArgs,omitempty"`

	// dataDir is the directory in which K3s stores its state (data-dir). Defaults to /var/lib/rancher/k3s.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=256
	// +kubebuilder:validation:XValidation:rule="self.matches('^(/[A-Za-z0-9_.-]+)+$')",message="dataDir must be an absolute path with no trailing slash; directory names may contain only letters, digits, dots, dashes and underscores"
	DataDir string `json:"dataDir,omitempty"`

	// nodeIPs lists the Node's IP addresses, one per IP family (node-ip). An entry can be a cloud-init expression such as
	// {{ ds.meta_data.local_ipv4 }}. In a dual-stack cluster without a cloud controller, set both the IPv4 and the IPv6 address.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))",message="each entry must be an IP address, a cloud-init expression such as {{ ds.meta_data.local_ipv4 }}, or a placeholder that the infrastructure provider replaces"
	NodeIPs []string `json:"nodeIPs,omitempty"`

	// nodeExternalIPs lists the Node's external IP addresses, one per IP family (node-external-ip). On a server, the first address
	// is advertised unless advertiseAddress is set. The addresses appear in the Node's status only if the K3s cloud controller
	// is enabled.
	// +optional
	// +listType=atomic
	// +kubebuilder:validation:MinItems=1
	// +kubebuilder:validation:MaxItems=2
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:XValidation:rule="self.all(a, isIP(a) || a.matches('[{][{%]|[[]{3}|(^|[^{A-Z_$])[A-Z]+_[A-Z]'))",message="each entry must be an IP address, a cloud-init expression such as {{ ds.meta_data.public_ipv4 }}, or a placeholder that the infrastructure provider replaces"
	NodeExternalIPs []string `json:"nodeExternalIPs,omitempty"`

	// withNodeID appends a unique ID to the Node name (with-node-id). Use it if hosts may have the same name.
	// +optional
	WithNodeID *bool `json:"withNodeID,omitempty"`

	// providerID is the Node's provider ID (kubelet flag provider-id), for example
	// aws:///{{ v1.availability_zone }}/{{ v1.instance_id }}. Set it only if neither a cloud controller manager nor the
	// infrastructure provider sets the ID.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	ProviderID string `json:"providerID,omitempty"`

	// cloudProvider sets the kubelet's cloud-provider flag. Set it to "external" if the cluster runs a cloud controller manager,
	// and omit it otherwise. With "external", each Node keeps the taint node.cloudprovider.kubernetes.io/uninitialized until the
	// cloud controller manager has initialized it.
	// +optional
	// +kubebuilder:validation:Enum=external
	CloudProvider string `json:"cloudProvider,omitempty"`

	// flannelIface is the network interface for pod traffic (flannel-iface).
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=63
	FlannelIface string `json:"flannelIface,omitempty"`

	// selinux enables SELinux in containerd (selinux). The K3s SELinux policy must be installed on the machine.
	// +optional
	SELinux *bool `json:"selinux,omitempty"`

	// protectKernelDefaults makes the kubelet fail if kernel parameters differ from its expected values (protect-kernel-defaults).
	// +optional
	ProtectKernelDefaults *bool `json:"protectKernelDefaults,omitempty"`

	// kubeletConfiguration holds KubeletConfiguration fields, such as maxPods. They are written to a file in the kubelet's drop-in
	// directory.
	// +optional
	// +kubebuilder:validation:Type=object
	KubeletConfiguration apiextensionsv1.JSON `json:"kubeletConfiguration,omitempty,omitzero"`

	// registries provides the K3s registries.yaml file, which configures container registry mirrors and credentials.
	// +optional
	Registries RegistriesSpec `json:"registries,omitempty,omitzero"`

	// privateRegistry is the path of the registries file on the machine (private-registry).
	// Defaults to /etc/rancher/k3s/registries.yaml.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=512
	PrivateRegistry string `json:"privateRegistry,omitempty"`

	// extraConfig holds K3s agent settings that have no dedicated field. The map keys are the setting names from the K3s
	// config.yaml.
	// +optional
	ExtraConfig ExtraConfig `json:"extraConfig,omitempty"`
}

// RegistriesSpec is the content of the K3s registries file, which configures mirrors, TLS and credentials.
// +kubebuilder:validation:XValidation:rule="has(self.content) != has(self.contentFrom)",message="exactly one of content and contentFrom must be set"
type RegistriesSpec struct {
	// content is the inline content of registries.yaml. It is visible to anyone who can read the KThreesConfig, so use contentFrom
	// if the file contains passwords.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=10240
	Content string `json:"content,omitempty"`

	// contentFrom references a Secret that holds the content.
	// +optional
	ContentFrom FileSource `json:"contentFrom,omitempty,omitzero"`
}
