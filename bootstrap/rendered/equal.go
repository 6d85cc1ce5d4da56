// Package rendered validates and compares KThreesConfigSpecs based on the configuration that they produce on a machine.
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

// Equal reports whether two specs produce the same configuration on a server with the given K3s version.
//
// An absent, null or empty field is equal to one that is set to its default. It also does not matter whether a setting comes from
// a dedicated field, from extraConfig or from an inline drop-in file. Values outside the spec, such as the token and Secret
// contents, are not compared.
func Equal(a, b *bootstrapv1.KThreesConfigSpec, version string) bool {
	// Most specs are identical, and reflect.DeepEqual detects that several times faster.
	if reflect.DeepEqual(a, b) || equality.Semantic.DeepEqual(a, b) {
		return true
	}
	// Treat a spec that cannot be rendered as different from any other spec, so that fixing it triggers a rollout.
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

// server holds the normalized configuration that [Equal] compares for each spec. It describes a server that joins the cluster.
// That also covers the server that initializes the cluster, because a joining server uses every spec field that the initializing
// server uses.
type server struct {
	plan    bootdata.Plan
	secrets []bootstrapv1.SecretFileSource

	// settings holds the effective K3s settings, excluding default values and keys that K3s ignores.
	settings k3s.Config

	// settingsFiles holds config.yaml and its drop-in files, keyed by path. Only their owners and permissions are compared. Their
	// content is compared through the settings field, so that YAML formatting does not count as a difference.
	settingsFiles map[string]bootdata.File

	// These fields determine how the bootstrap data is encoded.
	ignition         bool
	additionalConfig string
	cloudConfig      bootstrapv1.CloudConfigSpec

	// compression is compared by [Equal], so changing it triggers a rollout. A machine that was created without compression may
	// be unable to start, because its bootstrap data may exceed the cloud's user data limit.
	compression bootstrapv1.Compression
}

// assemble builds a node's configuration from the spec alone, without reading the Cluster or any Secrets.
func assemble(role bootdata.Role, spec *bootstrapv1.KThreesConfigSpec, version string) (bootdata.Machine, error) {
	content, err := nodeconfig.InlineContent(spec)
	if err != nil {
		return bootdata.Machine{}, err
	}
	node := nodeconfig.Node{Role: role, Version: version, Content: content}
	return node.Assemble()
}

func render(spec *bootstrapv1.KThreesConfigSpec, version string) (*server, error) {
	m, err := assemble(bootdata.JoiningServer, spec, version)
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

// withoutSettingsFiles removes config.yaml and the listed K3s drop-in files from plan.Files. It returns the removed files, keyed
// by path.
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

// secretsOf returns the spec's Secret references, for comparing two specs. It skips inline entries of spec.files, whose empty
// references would make equivalent specs differ.
func secretsOf(spec bootstrapv1.KThreesConfigSpec) []bootstrapv1.SecretFileSource {
	spec.Files = slices.DeleteFunc(slices.Clone(spec.Files), func(file bootstrapv1.File) bool { return file.ContentFrom.Secret.Name == "" })
	return bootdata.SecretsOf(&spec)
}

// dropDefaults clears fields that are set to their default value, such as the file mode 0644, so that they compare equal to unset
// fields. Do not use it for real bootstrap data, because a custom install script may have different defaults.
func dropDefaults(m *bootdata.Machine) {
	// Ignore spec.compatibility. Release v0.6.0 converted cluster-api-k3s objects without setting the field. Reapplying an
	// unchanged manifest now sets it, which must not trigger a rollout.
	m.ClusterAPIK3s = false
	// The disabled components are compared as a setting.
	m.Disabled = nil
	dropDefault(&m.Install.ScriptURL, "https://get.k3s.io")
	dropDefault(&m.Install.ArtifactURL, "https://github.com/k3s-io/k3s/releases/download")
	if string(m.Kubelet) == "{}" {
		m.Kubelet = nil
	}
	for i := range m.Files {
		// Skip files that are appended to. For those, an unset owner or mode keeps the existing one, so unset is not equivalent to
		// root:root or 0644.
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
