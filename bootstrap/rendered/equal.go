// Package rendered compares KThreesConfigSpecs by what machines get from them.
package rendered

import (
	"reflect"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/bootstrap/internal/cloudconfig"
	"github.com/capk3s/capk3s/bootstrap/internal/nodeconfig"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Equal reports whether a server with that version of K3s gets the same from both specs. It makes no difference whether a
// field is absent, null, empty, or written out with its default, or whether a setting is in a field, in extraConfig or in an
// inline drop-in file. Values from elsewhere, such as the token or the content of a Secret, are assumed to be the same.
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
	if err != nil {
		return false
	}
	for path, file := range first.settingsFiles {
		if other, found := second.settingsFiles[path]; found && (file.Owner != other.Owner || file.Permissions != other.Permissions) {
			return false
		}
	}
	first.settingsFiles, second.settingsFiles = nil, nil
	return reflect.DeepEqual(first, second)
}

// server is what a server that joins a cluster gets from a spec. The first one gets nothing else from it.
type server struct {
	plan    bootdata.Plan
	secrets []bootstrapv1.SecretFileSource

	// settings are what K3s reads, without its defaults and the keys that it ignores.
	settings k3s.Config

	// settingsFiles are the files that settings come from, by path. The plan does not have them.
	settingsFiles map[string]bootdata.File

	// How the plan is brought to the machine. Compression counts, since without it the machine may get nothing at all.
	ignition         bool
	additionalConfig string
	cloudConfig      bootstrapv1.CloudConfigSpec
	compression      bootstrapv1.Compression
}

// joiningServer returns the machine that joins a cluster with the spec, without the values from the cluster and from Secrets.
func joiningServer(spec *bootstrapv1.KThreesConfigSpec, version string) (bootdata.Machine, error) {
	content, err := nodeconfig.InlineContent(spec)
	if err != nil {
		return bootdata.Machine{}, err
	}
	node := nodeconfig.Node{Role: bootdata.JoiningServer, Version: version, Content: content}
	return node.Assemble()
}

func render(spec *bootstrapv1.KThreesConfigSpec, version string) (*server, error) {
	m, err := joiningServer(spec, version)
	if err != nil {
		return nil, err
	}
	dropDefaults(&m)
	plan, err := m.Plan()
	if err != nil {
		return nil, err
	}
	if _, err := cloudconfig.Parse(spec.CloudConfig.AdditionalConfig); err != nil {
		return nil, err
	}
	settings, dropIns := m.Config.WithLeadingDropIns(spec)
	settings, _ = settings.Canonical().WithoutDefaults().WithoutIgnored(version)
	settingsFiles := withoutSettingsFiles(&plan, dropIns)
	return &server{
		plan:             plan,
		secrets:          secretsOf(*spec),
		settings:         settings,
		settingsFiles:    settingsFiles,
		ignition:         spec.Format == bootstrapv1.Ignition,
		additionalConfig: spec.Ignition.AdditionalConfig,
		cloudConfig:      spec.CloudConfig,
		compression:      spec.Compression,
	}, nil
}

// withoutSettingsFiles removes config.yaml and the drop-in files at the given paths from a plan, and returns them by path.
func withoutSettingsFiles(plan *bootdata.Plan, dropIns []string) map[string]bootdata.File {
	removed := map[string]bootdata.File{}
	plan.Files = slices.DeleteFunc(plan.Files, func(file bootdata.File) bool {
		if file.Path != k3s.ConfigPath && !slices.Contains(dropIns, file.Path) {
			return false
		}
		removed[file.Path] = file
		return true
	})
	return removed
}

// secretsOf returns the spec's references to Secrets, regardless of how many inline files it has.
func secretsOf(spec bootstrapv1.KThreesConfigSpec) []bootstrapv1.SecretFileSource {
	spec.Files = slices.DeleteFunc(slices.Clone(spec.Files), func(file bootstrapv1.File) bool { return file.ContentFrom.Secret.Name == "" })
	return bootdata.SecretsOf(&spec)
}

// dropDefaults drops what the install script, cloud-init and Ignition do anyway. Bootstrap data keeps it, because it may mean
// something to a different script.
func dropDefaults(m *bootdata.Machine) {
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
