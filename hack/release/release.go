package release

import (
	"fmt"
	"os"
	"path/filepath"
)

// The names that clusterctl looks for.
const (
	BootstrapComponents    = "bootstrap-components.yaml"
	ControlPlaneComponents = "control-plane-components.yaml"
	MetadataFile           = "metadata.yaml"
)

// The files that are for the users' eyes.
const (
	MonitoringFile = "monitoring.yaml"
	Metal3RBACFile = "metal3-rbac.yaml"
	SBOMFile       = "sbom.cdx.json"
	ChecksumsFile  = "SHA256SUMS"
)

// Options say what is to be released.
type Options struct {
	// Version of the release, for example v0.6.0.
	Version string
	// Image of the operator without its tag, which is the version.
	Image string
	// Platforms to compile clusterctl's plugins for, for example linux/amd64; see [Platforms].
	Platforms []string
	// SkipSBOMs leaves out the SBOMs, so that cyclonedx-gomod is neither downloaded nor compiled.
	SkipSBOMs bool
}

// Files are a release: names and contents.
type Files map[string][]byte

// Build makes all files of a release.
func Build(o Options) (Files, error) {
	files, err := Repository(o)
	if err != nil {
		return nil, err
	}
	if files[MonitoringFile], err = components("monitoring", o); err != nil {
		return nil, err
	}
	if files[Metal3RBACFile], err = components("metal3", o); err != nil {
		return nil, err
	}
	if err := files.addTemplates(); err != nil {
		return nil, err
	}
	if err := files.addPlugins(o); err != nil {
		return nil, err
	}
	if !o.SkipSBOMs {
		if err := files.addOperatorSBOM(o); err != nil {
			return nil, err
		}
	}
	files[ChecksumsFile] = files.checksums()
	return files, nil
}

// Repository makes what clusterctl reads when it installs the providers: the components of both and the metadata.
func Repository(o Options) (Files, error) {
	metadata, err := metadataFor(o.Version)
	if err != nil {
		return nil, err
	}
	files := Files{MetadataFile: metadata}
	for name, directory := range map[string]string{BootstrapComponents: "bootstrap", ControlPlaneComponents: "controlplane"} {
		if files[name], err = components(directory, o); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// WriteTo writes the files into a directory, which is made if need be.
func (f Files) WriteTo(directory string) error {
	if err := os.MkdirAll(directory, 0o755); err != nil {
		return fmt.Errorf("making the release's directory: %w", err)
	}
	for name, content := range f {
		mode := os.FileMode(0o644)
		if isPlainPlugin(name) {
			mode = 0o755
		}
		if err := os.WriteFile(filepath.Join(directory, name), content, mode); err != nil {
			return fmt.Errorf("writing the release: %w", err)
		}
	}
	return nil
}
