package bootdata

import bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"

// FromSpec returns a partial [Machine] with the settings that are copied directly from the spec. The caller must add the role,
// the cluster's settings and any data from Secrets.
func FromSpec(spec *bootstrapv1.KThreesConfigSpec) Machine {
	return Machine{
		Kubelet:        spec.AgentConfig.KubeletConfiguration.Raw,
		Hardened:       spec.Profile == bootstrapv1.ProfileCIS,
		Install:        spec.Install,
		Proxy:          spec.Proxy,
		PreCommands:    spec.PreK3sCommands,
		PostCommands:   spec.PostK3sCommands,
		IgnoreFailures: spec.CommandFailurePolicy == bootstrapv1.IgnoreCommandFailure,
		SharedShell:    spec.CommandShell == bootstrapv1.SharedCommandShell,
		ClusterAPIK3s:  spec.Compatibility == bootstrapv1.ClusterAPIK3sCompatibility,
		separateShell:  spec.CommandShell == bootstrapv1.SeparateCommandShell,
		specFiles:      spec.Files,
	}
}

// SecretsOf returns the spec's Secret references, including unset references, which have an empty Name. A reference to a whole
// Secret has an empty Key.
func SecretsOf(spec *bootstrapv1.KThreesConfigSpec) []bootstrapv1.SecretFileSource {
	sources := []bootstrapv1.SecretFileSource{
		spec.AgentConfig.Registries.ContentFrom.Secret,
		spec.ServerConfig.Datastore.EndpointFrom.Secret,
		{Name: spec.ServerConfig.Datastore.TLSSecret.Name},
		{Name: spec.ServerConfig.EtcdSnapshots.S3.Secret.Name},
	}
	for i := range spec.Files {
		sources = append(sources, spec.Files[i].ContentFrom.Secret)
	}
	return sources
}
