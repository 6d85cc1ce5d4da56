package main

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"

	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/kustomize/kyaml/yaml"

	"github.com/capk3s/capk3s/hack/release"
)

// provider is one of this project's providers. flag selects its type on clusterctl's command line.
type provider struct {
	flag       string
	kind       clusterctlv1.ProviderType
	components string
}

var ownProviders = []provider{
	{"bootstrap", clusterctlv1.BootstrapProviderType, release.BootstrapComponents},
	{"control-plane", clusterctlv1.ControlPlaneProviderType, release.ControlPlaneComponents},
	{"infrastructure", clusterctlv1.InfrastructureProviderType, release.InfrastructureComponents},
}

func (p provider) label() string { return p.flag + "-k3s" }

func (o options) configFile() string { return filepath.Join(o.directory, "clusterctl.yaml") }

func (o options) repository(label string) string { return filepath.Join(o.directory, label, version) }

func (o options) template(flavor string) string {
	return filepath.Join(o.repository("control-plane-k3s"), "cluster-template-"+flavor+".yaml")
}

// writeRepository writes the release's files in the layout of clusterctl's local repositories, and a configuration that names them.
// suffix follows the version in the image's name, and gates lists the variables to enable.
func writeRepository(o options, suffix string, gates []string) error {
	files, err := release.Build(release.Options{Version: version, Image: o.image, SkipSBOMs: true})
	if err != nil {
		return err
	}
	delete(files, release.ChecksumsFile)
	tagged := o.image + ":" + version
	for name, content := range files {
		files[name] = bytes.ReplaceAll(content, []byte(tagged), []byte(tagged+suffix))
		if o.onlyOnServers {
			files[name] = selectServers(files[name])
		}
	}
	for _, provider := range ownProviders {
		if err := files.WriteTo(o.repository(provider.label())); err != nil {
			return err
		}
	}
	config, err := readUserConfig()
	if err != nil {
		return err
	}
	if err := addOwnProviders(config, o); err != nil {
		return fmt.Errorf("adding the providers to your clusterctl.yaml: %w", err)
	}
	if err := enableGates(config, gates); err != nil {
		return fmt.Errorf("adding the feature gates to your clusterctl.yaml: %w", err)
	}
	// The user's variables can be cloud credentials.
	return os.WriteFile(o.configFile(), []byte(config.MustString()), 0o600)
}

// readUserConfig returns the configuration that clusterctl uses by default, which may be empty. An upgrade needs its other
// providers and its variables.
func readUserConfig() (*yaml.RNode, error) {
	defaultHome, _ := os.UserConfigDir() // Without a home directory, there is no such file.
	for _, directory := range []string{
		filepath.Join(cmp.Or(os.Getenv("XDG_CONFIG_HOME"), defaultHome), "cluster-api"),
		filepath.Join(os.Getenv("HOME"), ".cluster-api"),
	} {
		path := filepath.Join(directory, "clusterctl.yaml")
		switch config, err := yaml.ReadFile(path); {
		case errors.Is(err, fs.ErrNotExist), errors.Is(err, io.EOF):
		case err != nil:
			return nil, fmt.Errorf("reading %s: %w", path, err)
		case !config.IsNilOrEmpty():
			return config, nil
		}
	}
	return yaml.NewMapRNode(nil), nil
}

// addOwnProviders appends the local repositories. Of two entries for a provider, clusterctl uses the last.
func addOwnProviders(config *yaml.RNode, o options) error {
	providers := yaml.NewListRNode()
	if field := config.Field("providers"); !field.IsNilOrEmpty() {
		providers = field.Value
	}
	for _, provider := range ownProviders {
		entry := map[string]string{"name": "k3s", "type": string(provider.kind), "url": filepath.Join(o.repository(provider.label()), provider.components)}
		if err := providers.PipeE(yaml.Append(yaml.NewMapRNode(&entry).YNode())); err != nil {
			return err
		}
	}
	return config.PipeE(yaml.SetField("providers", providers))
}
