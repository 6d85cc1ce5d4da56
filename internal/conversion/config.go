package conversion

import (
	"slices"
	"strconv"
	"strings"

	"k8s.io/utils/ptr"

	bootstrapv1beta1 "github.com/capk3s/capk3s/bootstrap/api/v1beta1"
	bootstrapv1beta2 "github.com/capk3s/capk3s/bootstrap/api/v1beta2"
	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const (
	// anonymousAuth is a flag that cluster-api-k3s implicitly passed to every kube-apiserver. Load balancers may need it for their health
	// checks.
	anonymousAuth = "anonymous-auth=true"

	externalCloudProvider = "external"
)

// specFromV1Beta2 converts a v1beta2 KThreesConfigSpec to the storage version. KThreesControlPlanes and KThreesConfigs must both
// use this function: if their specs were converted differently, the servers would appear out of date and be rolled out.
func specFromV1Beta2(old *bootstrapv1beta2.KThreesConfigSpec) bootstrapv1.KThreesConfigSpec {
	spec := bootstrapv1.KThreesConfigSpec{
		PreK3sCommands:  old.PreK3sCommands,
		PostK3sCommands: old.PostK3sCommands,
		ServerConfig:    serverConfigFromV1Beta2(&old.ServerConfig),
		AgentConfig: bootstrapv1.AgentConfig{
			NodeName:        old.AgentConfig.NodeName,
			NodeLabels:      old.AgentConfig.NodeLabels,
			NodeTaints:      old.AgentConfig.NodeTaints,
			KubeletArgs:     old.AgentConfig.KubeletArgs,
			KubeProxyArgs:   old.AgentConfig.KubeProxyArgs,
			PrivateRegistry: old.AgentConfig.PrivateRegistry,
		},
	}
	for i := range old.Files {
		spec.Files = append(spec.Files, fileFromV1Beta1(&old.Files[i]))
	}
	if len(old.PreK3sCommands)+len(old.PostK3sCommands) > 0 {
		spec.CommandFailurePolicy = bootstrapv1.IgnoreCommandFailure
	}
	if len(old.Files)+len(old.PreK3sCommands)+len(old.PostK3sCommands) > 0 {
		spec.Compatibility = bootstrapv1.ClusterAPIK3sCompatibility
	}
	if old.AgentConfig.AirGapped {
		spec.Install.AirGapped = new(true)
		spec.Install.ScriptPath = old.AgentConfig.AirGappedInstallScriptPath
	}
	provider := ptr.Deref(old.ServerConfig.CloudProviderName, externalCloudProvider)
	flag := "cloud-provider=" + provider
	switch args := old.AgentConfig.KubeletArgs; {
	case provider == "" || slices.Contains(args, flag):
	case provider == externalCloudProvider && !hasFlag(args, "cloud-provider"):
		spec.AgentConfig.CloudProvider = provider
	default: // Append the flag, because the kubelet uses the last value.
		spec.AgentConfig.KubeletArgs = append(slices.Clone(args), flag)
	}
	return spec
}

func serverConfigFromV1Beta2(old *bootstrapv1beta2.ServerConfig) bootstrapv1.ServerConfig {
	config := bootstrapv1.ServerConfig{
		KubeAPIServerArg:          old.KubeAPIServerArg,
		KubeControllerManagerArgs: old.KubeControllerManagerArgs,
		KubeSchedulerArgs:         old.KubeSchedulerArgs,
		TLSSan:                    old.TLSSan,
		BindAddress:               old.BindAddress,
		HTTPSListenPort:           portFrom(old.HTTPSListenPort),
		AdvertiseAddress:          old.AdvertiseAddress,
		AdvertisePort:             portFrom(old.AdvertisePort),
		ClusterCidr:               listFrom(old.ClusterCidr),
		ServiceCidr:               listFrom(old.ServiceCidr),
		ClusterDNS:                listFrom(old.ClusterDNS),
		ClusterDomain:             old.ClusterDomain,
		DisableComponents:         old.DisableComponents,
		DisableCloudController:    old.DisableCloudController,
		SystemDefaultRegistry:     old.SystemDefaultRegistry,
	}
	if !hasFlag(old.KubeAPIServerArg, "anonymous-auth") && !hasFlag(old.KubeAPIServerArg, "authentication-config") {
		config.KubeAPIServerArg = append(slices.Clone(old.KubeAPIServerArg), anonymousAuth)
	}
	return config
}

func specToV1Beta2(spec *bootstrapv1.KThreesConfigSpec) bootstrapv1beta2.KThreesConfigSpec {
	server, agent := &spec.ServerConfig, &spec.AgentConfig
	old := bootstrapv1beta2.KThreesConfigSpec{
		PreK3sCommands: spec.PreK3sCommands, PostK3sCommands: spec.PostK3sCommands,
		ServerConfig: bootstrapv1beta2.ServerConfig{
			ServerConfig: bootstrapv1beta1.ServerConfig{
				KubeAPIServerArg:          server.KubeAPIServerArg,
				KubeControllerManagerArgs: server.KubeControllerManagerArgs,
				KubeSchedulerArgs:         server.KubeSchedulerArgs,
				TLSSan:                    server.TLSSan,
				BindAddress:               server.BindAddress,
				HTTPSListenPort:           portTo(server.HTTPSListenPort),
				AdvertiseAddress:          server.AdvertiseAddress,
				AdvertisePort:             portTo(server.AdvertisePort),
				ClusterCidr:               strings.Join(server.ClusterCidr, ","),
				ServiceCidr:               strings.Join(server.ServiceCidr, ","),
				ClusterDNS:                strings.Join(server.ClusterDNS, ","),
				ClusterDomain:             server.ClusterDomain,
				DisableComponents:         server.DisableComponents,
			},
			DisableCloudController: server.DisableCloudController,
			CloudProviderName:      new(agent.CloudProvider),
			SystemDefaultRegistry:  server.SystemDefaultRegistry,
		},
		AgentConfig: bootstrapv1beta2.AgentConfig{
			AgentConfig: bootstrapv1beta1.AgentConfig{
				NodeName:        agent.NodeName,
				NodeLabels:      agent.NodeLabels,
				NodeTaints:      agent.NodeTaints,
				KubeletArgs:     agent.KubeletArgs,
				KubeProxyArgs:   agent.KubeProxyArgs,
				PrivateRegistry: agent.PrivateRegistry,
				AirGapped:       ptr.Deref(spec.Install.AirGapped, false),
			},
		},
	}
	if old.AgentConfig.AirGapped {
		old.AgentConfig.AirGappedInstallScriptPath = spec.Install.ScriptPath
	}
	// Omit the defaults that specFromV1Beta2 adds, and use nil instead of empty values. A struct must become empty when a user
	// removes its last setting from a manifest.
	//
	// Server-side apply converts the object to the manifest's API version before it removes the setting. A leftover default or
	// empty value would keep the struct in the object. The API server would then treat the struct as null, and reject the
	// manifest on every apply.
	if agent.CloudProvider == externalCloudProvider {
		old.ServerConfig.CloudProviderName = nil
	}
	if last := len(server.KubeAPIServerArg) - 1; last >= 0 && server.KubeAPIServerArg[last] == anonymousAuth {
		old.ServerConfig.KubeAPIServerArg = append([]string(nil), server.KubeAPIServerArg[:last]...)
	}
	for i := range spec.Files {
		old.Files = append(old.Files, fileToV1Beta1(&spec.Files[i]))
	}
	return old
}

// specFromV1Beta1 converts a v1beta1 config spec to the storage version, through v1beta2. The v1beta1 field
// disableExternalCloudProvider becomes two v1beta2 fields: cloudProviderName and disableCloudController.
func specFromV1Beta1(old *bootstrapv1beta1.KThreesConfigSpec) bootstrapv1.KThreesConfigSpec {
	newer := bootstrapv1beta2.KThreesConfigSpec{
		MachineSpec:  old.MachineSpec,
		ServerConfig: bootstrapv1beta2.ServerConfig{ServerConfig: old.ServerConfig},
		AgentConfig:  bootstrapv1beta2.AgentConfig{AgentConfig: old.AgentConfig},
	}
	if old.ServerConfig.DisableExternalCloudProvider {
		newer.ServerConfig.CloudProviderName = new("")
		newer.ServerConfig.DisableCloudController = new(false)
	}
	return specFromV1Beta2(&newer)
}

func specToV1Beta1(spec *bootstrapv1.KThreesConfigSpec) bootstrapv1beta1.KThreesConfigSpec {
	newer := specToV1Beta2(spec)
	old := bootstrapv1beta1.KThreesConfigSpec{
		MachineSpec:  newer.MachineSpec,
		ServerConfig: newer.ServerConfig.ServerConfig,
		AgentConfig:  newer.AgentConfig.AgentConfig,
	}
	old.ServerConfig.DisableExternalCloudProvider = !ptr.Deref(spec.ServerConfig.DisableCloudController, true)
	return old
}

func fileFromV1Beta1(old *bootstrapv1beta1.File) bootstrapv1.File {
	file := bootstrapv1.File{
		Path:        old.Path,
		Owner:       old.Owner,
		Permissions: old.Permissions,
		Encoding:    bootstrapv1.Encoding(old.Encoding),
		Content:     old.Content,
	}
	if old.ContentFrom != nil {
		file.ContentFrom.Secret = bootstrapv1.SecretFileSource(old.ContentFrom.Secret)
	}
	return file
}

func fileToV1Beta1(file *bootstrapv1.File) bootstrapv1beta1.File {
	old := bootstrapv1beta1.File{
		Path:        file.Path,
		Owner:       file.Owner,
		Permissions: file.Permissions,
		Encoding:    bootstrapv1beta1.Encoding(file.Encoding),
		Content:     file.Content,
	}
	if file.ContentFrom != (bootstrapv1.FileSource{}) {
		old.ContentFrom = &bootstrapv1beta1.FileSource{Secret: bootstrapv1beta1.SecretFileSource(file.ContentFrom.Secret)}
	}
	return old
}

// hasFlag reports whether a flag is among arguments of the form name=value.
func hasFlag(args []string, name string) bool {
	return slices.ContainsFunc(args, func(arg string) bool {
		found, _, _ := strings.Cut(strings.TrimLeft(arg, "-"), "=")
		return found == name
	})
}

// portFrom parses a port number. It returns 0 if text is not a valid port.
func portFrom(text string) int32 {
	port, err := strconv.ParseUint(text, 10, 16)
	if err != nil {
		return 0
	}
	return int32(port)
}

func portTo(port int32) string {
	if port == 0 {
		return ""
	}
	return strconv.Itoa(int(port))
}

// listFrom splits text at commas, as K3s does.
func listFrom(text string) []string {
	if text == "" {
		return nil
	}
	var list []string
	for item := range strings.SplitSeq(text, ",") {
		list = append(list, strings.TrimSpace(item))
	}
	return list
}

func configFromV1Beta1(old *bootstrapv1beta1.KThreesConfig, config *bootstrapv1.KThreesConfig) {
	config.Spec, config.Status = specFromV1Beta1(&old.Spec), configStatusFrom(&old.Status)
}

func configToV1Beta1(config *bootstrapv1.KThreesConfig, old *bootstrapv1beta1.KThreesConfig) {
	old.Spec, old.Status = specToV1Beta1(&config.Spec), configStatusTo(&config.Status)
}

func configFromV1Beta2(old *bootstrapv1beta2.KThreesConfig, config *bootstrapv1.KThreesConfig) {
	config.Spec, config.Status = specFromV1Beta2(&old.Spec), configStatusFrom(&old.Status.KThreesConfigStatus)
}

func configToV1Beta2(config *bootstrapv1.KThreesConfig, old *bootstrapv1beta2.KThreesConfig) {
	old.Spec = specToV1Beta2(&config.Spec)
	old.Status.KThreesConfigStatus = configStatusTo(&config.Status)
	old.Status.V1Beta2.Conditions = config.Status.Conditions
}

func configTemplateFromV1Beta1(old *bootstrapv1beta1.KThreesConfigTemplate, template *bootstrapv1.KThreesConfigTemplate) {
	template.Spec.Template.Spec = specFromV1Beta1(&old.Spec.Template.Spec)
}

func configTemplateToV1Beta1(template *bootstrapv1.KThreesConfigTemplate, old *bootstrapv1beta1.KThreesConfigTemplate) {
	old.Spec.Template.Spec = specToV1Beta1(&template.Spec.Template.Spec)
}

func configTemplateFromV1Beta2(old *bootstrapv1beta2.KThreesConfigTemplate, template *bootstrapv1.KThreesConfigTemplate) {
	template.Spec.Template.Spec = specFromV1Beta2(&old.Spec.Template.Spec)
}

func configTemplateToV1Beta2(template *bootstrapv1.KThreesConfigTemplate, old *bootstrapv1beta2.KThreesConfigTemplate) {
	old.Spec.Template.Spec = specToV1Beta2(&template.Spec.Template.Spec)
}
