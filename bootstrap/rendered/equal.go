// Package rendered checks and compares KThreesConfigSpecs by the configuration that they produce on a machine.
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

// Equal reports whether both specs produce the same configuration on a server with the given K3s version. It makes no difference
// whether a field is absent, null, empty or set to its default, or whether a setting is in a field, in extraConfig or in an inline
// drop-in file. External values, such as the token and the content of Secrets, are assumed to be the same.
func Equal(a, b *bootstrapv1.KThreesConfigSpec, version string) bool {
	if equality.Semantic.DeepEqual(a, b) {
		return true
	}
	// A spec that cannot be rendered differs from every other spec, so that correcting it triggers a rollout.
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

// server is the comparable configuration of a joining server. The first server uses no additional part of the spec.
type server struct {
	plan    bootdata.Plan
	secrets []bootstrapv1.SecretFileSource

	// settings are the effective K3s settings, without default values and keys that K3s ignores.
	settings k3s.Config

	// settingsFiles are config.yaml and the merged drop-in files, by path. They are removed from plan.
	settingsFiles map[string]bootdata.File

	// These fields select the encoding of the plan. Compression is compared too, because uncompressed data may exceed a cloud's
	// limit.
	ignition         bool
	additionalConfig string
	cloudConfig      bootstrapv1.CloudConfigSpec
	compression      bootstrapv1.Compression
}

// joiningServer assembles a joining server from the spec alone, without values from the cluster or from Secrets.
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

// secretsOf returns the spec's Secret references. It skips inline files, so that their number does not affect a comparison.
func secretsOf(spec bootstrapv1.KThreesConfigSpec) []bootstrapv1.SecretFileSource {
	spec.Files = slices.DeleteFunc(slices.Clone(spec.Files), func(file bootstrapv1.File) bool { return file.ContentFrom.Secret.Name == "" })
	return bootdata.SecretsOf(&spec)
}

// dropDefaults clears values that equal the defaults of the install script, cloud-init and Ignition. The bootstrap data keeps
// these values, because a custom install script may have different defaults.
func dropDefaults(m *bootdata.Machine) {
	// Objects that v0.6.0 converted lack spec.compatibility, and an unchanged manifest must replace no Machine.
	m.ClusterAPIK3s = false
	dropDefault(&m.Install.ScriptURL, "https://get.k3s.io")
	dropDefault(&m.Install.ArtifactURL, "https://github.com/k3s-io/k3s/releases/download")
	if string(m.Kubelet) == "{}" {
		m.Kubelet = nil
	}
	for i := range m.Files {
		// Appending keeps the file's existing owner and permissions, so explicit values are not defaults there.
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
