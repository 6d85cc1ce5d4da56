// Package rendered compares KThreesConfigSpecs by what machines get from them.
package rendered

import (
	"reflect"

	"k8s.io/apimachinery/pkg/api/equality"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Equal reports whether a server with that version of K3s gets the same from both specs. So it makes no difference
// whether a field is absent, null, empty, or written out with its default. What comes from elsewhere, such as the token
// or the content of a Secret, is taken to be the same.
func Equal(a, b *bootstrapv1.KThreesConfigSpec, version string) bool {
	if equality.Semantic.DeepEqual(a, b) {
		return true
	}
	// A spec that can't be rendered is like no other, so that its correction reaches the machines.
	first, err := render(a, version)
	if err != nil {
		return false
	}
	second, err := render(b, version)
	return err == nil && reflect.DeepEqual(first, second)
}

// Check returns an error if no server with that version of K3s can be made of the spec, and else the settings that K3s would
// ignore because their names are wrong.
func Check(spec *bootstrapv1.KThreesConfigSpec, version string) (ignored []string, err error) {
	if _, err := render(spec, version); err != nil {
		return nil, err
	}
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	_, ignored = config.WithoutIgnored(version)
	return ignored, err
}

// server is what a server that joins a cluster gets from a spec. The first one gets nothing else from it.
type server struct {
	plan    bootdata.Plan
	secrets []bootstrapv1.SecretFileSource

	// How the plan is brought to the machine. Compression counts, since without it the machine may get nothing at all.
	ignition         bool
	additionalConfig string
	cloudConfig      bootstrapv1.CloudConfigSpec
	compression      bootstrapv1.Compression
}

func render(spec *bootstrapv1.KThreesConfigSpec, version string) (*server, error) {
	config, err := k3s.ServerConfig(k3s.Server{}, spec)
	if err != nil {
		return nil, err
	}
	m := bootdata.FromSpec(spec)
	m.Role, m.Version, m.Config = bootdata.JoiningServer, version, config
	m.Registries = []byte(spec.AgentConfig.Registries.Content)
	for _, file := range spec.Files {
		// The encoding stands for a content that isn't known here, and that couldn't be decoded.
		var content []byte
		if file.ContentFrom.Secret.Name != "" {
			content, file.Encoding = []byte(file.Encoding), ""
		}
		f, err := bootdata.FromAPI(&file, content)
		if err != nil {
			return nil, err
		}
		m.Files = append(m.Files, f)
	}
	dropDefaults(&m)
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	if _, err := cloudconfig.Parse(spec.CloudConfig.AdditionalConfig); err != nil {
		return nil, err
	}
	return &server{
		plan:             plan,
		secrets:          bootdata.SecretsOf(spec),
		ignition:         spec.Format == bootstrapv1.Ignition,
		additionalConfig: spec.Ignition.AdditionalConfig,
		cloudConfig:      spec.CloudConfig,
		compression:      spec.Compression,
	}, nil
}

// dropDefaults drops what K3s, its install script, cloud-init and Ignition do anyway, and what K3s ignores. Bootstrap data keep
// it, since it may mean something to another script or a later K3s.
func dropDefaults(m *bootdata.Machine) {
	m.Config, _ = m.Config.WithoutDefaults().WithoutIgnored(m.Version)
	// Objects that v0.6.0 converted lack spec.compatibility, and an unchanged manifest must replace no Machine.
	m.ClusterAPIK3s = false
	dropDefault(&m.Install.ScriptURL, "https://get.k3s.io")
	dropDefault(&m.Install.ArtifactURL, "https://github.com/k3s-io/k3s/releases/download")
	if string(m.Kubelet) == "{}" {
		m.Kubelet = nil
	}
	for i := range m.Files {
		// What is appended to keeps its owner and permissions.
		if file := &m.Files[i]; !file.Append {
			dropDefault(&file.Owner, "root:root")
			dropDefault(&file.Permissions, "0644")
		}
	}
}

func dropDefault(value *string, fallback string) {
	if *value == fallback {
		*value = ""
	}
}
