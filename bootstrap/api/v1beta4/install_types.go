package v1beta4

// InstallSpec configures how K3s is installed. By default, the machine runs the install script from https://get.k3s.io, which
// downloads the Machine's K3s version from GitHub.
// +kubebuilder:validation:MinProperties=1
// +kubebuilder:validation:XValidation:rule="!has(self.scriptURL) || !has(self.scriptPath)",message="scriptURL and scriptPath are mutually exclusive"
// +kubebuilder:validation:XValidation:rule="!has(self.airGapped) || !self.airGapped || !(has(self.scriptURL) || has(self.artifactURL))",message="scriptURL and artifactURL cannot be set when airGapped is true; use scriptPath for a local install script"
type InstallSpec struct {
	// scriptURL is the URL of the install script. Defaults to https://get.k3s.io, whose content changes over time.
	// +optional
	// +kubebuilder:validation:MinLength=8
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s]+$`
	ScriptURL string `json:"scriptURL,omitempty"`

	// scriptPath is the path of an install script on the machine. The script must be part of the machine image or be listed in
	// spec.files.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^(/[A-Za-z0-9_.-]+)+$`
	ScriptPath string `json:"scriptPath,omitempty"`

	// scriptSHA256 is the expected SHA-256 checksum of the install script, in hexadecimal. The script is not run if its checksum
	// differs. The K3s binary is verified separately, by the install script.
	// +optional
	// +kubebuilder:validation:MinLength=64
	// +kubebuilder:validation:MaxLength=64
	// +kubebuilder:validation:Pattern=`^[0-9a-f]{64}$`
	ScriptSHA256 string `json:"scriptSHA256,omitempty"`

	// airGapped installs K3s without downloading anything. The install script and the K3s binary must be part of the machine image,
	// or be provided in spec.files. The binary must match the Machine's version. The script is read from scriptPath, which defaults
	// to /opt/install.sh.
	// +optional
	AirGapped *bool `json:"airGapped,omitempty"`

	// artifactURL is the URL of a mirror of the K3s releases. The binary is downloaded from artifactURL/VERSION/k3s. Defaults to
	// https://github.com/k3s-io/k3s/releases/download.
	// +optional
	// +kubebuilder:validation:MinLength=8
	// +kubebuilder:validation:MaxLength=2048
	// +kubebuilder:validation:Pattern=`^https?://[^\s]+$`
	// +kubebuilder:validation:XValidation:rule="self.endsWith('/download')",message="artifactURL must end with /download, because older K3s install scripts can only download from such a URL"
	ArtifactURL string `json:"artifactURL,omitempty"`

	// caFile is the path of a CA bundle that is used instead of the system CAs to verify downloads. It requires curl or GNU wget on
	// the machine; BusyBox wget does not support it.
	// +optional
	// +kubebuilder:validation:MinLength=2
	// +kubebuilder:validation:MaxLength=512
	// +kubebuilder:validation:Pattern=`^(/[A-Za-z0-9_.-]+)+$`
	CAFile string `json:"caFile,omitempty"`

	// environment holds additional environment variables for the install script, for example INSTALL_K3S_SKIP_SELINUX_RPM.
	// +optional
	// +kubebuilder:validation:MinProperties=1
	// +kubebuilder:validation:MaxProperties=20
	// +kubebuilder:validation:XValidation:rule="self.all(k, k.matches('^INSTALL_K3S_[A-Z0-9_]+$'))",message="environment keys must start with INSTALL_K3S_; put other K3s settings in serverConfig or agentConfig"
	// +kubebuilder:validation:XValidation:rule="!self.exists(k, k in ['INSTALL_K3S_VERSION', 'INSTALL_K3S_CHANNEL', 'INSTALL_K3S_COMMIT', 'INSTALL_K3S_PR', 'INSTALL_K3S_EXEC', 'INSTALL_K3S_NAME', 'INSTALL_K3S_TYPE', 'INSTALL_K3S_SKIP_START', 'INSTALL_K3S_SKIP_ENABLE', 'INSTALL_K3S_SKIP_DOWNLOAD', 'INSTALL_K3S_ARTIFACT_URL'])",message="environment must not set INSTALL_K3S_VERSION or INSTALL_K3S_{CHANNEL,COMMIT,PR,EXEC,NAME,TYPE,SKIP_START,SKIP_ENABLE,SKIP_DOWNLOAD,ARTIFACT_URL}, because the operator manages these variables; use airGapped and artifactURL to control downloads"
	Environment map[string]EnvironmentValue `json:"environment,omitempty"`
}

// EnvironmentValue is the value of an environment variable.
// +kubebuilder:validation:MaxLength=512
type EnvironmentValue string

// ProxySpec configures the machine's HTTP proxies. They apply to preK3sCommands, postK3sCommands, the install script, K3s and
// image pulls.
// +kubebuilder:validation:MinProperties=1
type ProxySpec struct {
	// httpProxy is the URL of the proxy for HTTP requests.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	HTTPProxy string `json:"httpProxy,omitempty"`

	// httpsProxy is the URL of the proxy for HTTPS requests.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=2048
	HTTPSProxy string `json:"httpsProxy,omitempty"`

	// noProxy lists the hosts, domains and CIDRs that bypass the proxy. It always includes the control plane endpoint, localhost,
	// 10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16 and fc00::/7, and K3s adds the pod and Service CIDRs. Add the node network if it is
	// outside these ranges, because servers cannot join etcd through a proxy.
	// +optional
	// +listType=set
	// +kubebuilder:validation:MaxItems=100
	// +kubebuilder:validation:items:MinLength=1
	// +kubebuilder:validation:items:MaxLength=253
	// +kubebuilder:validation:items:Pattern=`^[^\s,]+$`
	NoProxy []string `json:"noProxy,omitempty"`
}

// CloudConfigSpec holds the settings that apply when the bootstrap data format is cloud-config.
// +kubebuilder:validation:MinProperties=1
type CloudConfigSpec struct {
	// additionalConfig is a cloud-config in YAML that is merged into the generated cloud-config. Use it for keys such as users,
	// ntp, mounts or packages. It must not contain write_files or runcmd; use files, preK3sCommands and postK3sCommands instead.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=65536
	AdditionalConfig string `json:"additionalConfig,omitempty"`
}

// IgnitionSpec holds the settings that apply when the bootstrap data format is ignition.
// +kubebuilder:validation:MinProperties=1
type IgnitionSpec struct {
	// additionalConfig is merged with the generated Ignition config, for example to add disks, users, kernel arguments or units. It
	// must be an Ignition config (JSON, version 3.0.0 to 3.4.0) or a Butane config (up to fcos 1.5.0 or flatcar 1.1.0). To write
	// files, use spec.files.
	// +optional
	// +kubebuilder:validation:MinLength=1
	// +kubebuilder:validation:MaxLength=65536
	AdditionalConfig string `json:"additionalConfig,omitempty"`
}
