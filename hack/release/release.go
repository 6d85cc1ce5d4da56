package release

import (
	"fmt"
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/config"
	"github.com/capk3s/capk3s/hack/checkout"
)

// These are the file names that clusterctl looks for.
const (
	BootstrapComponents      = "bootstrap-components.yaml"
	ControlPlaneComponents   = "control-plane-components.yaml"
	InfrastructureComponents = "infrastructure-components.yaml"
	MetadataFile             = "metadata.yaml"
)

// These files are for users; clusterctl does not read them.
const (
	MonitoringFile     = "monitoring.yaml"
	K0smotronRBACFile  = "k0smotron-rbac.yaml"
	Metal3RBACFile     = "metal3-rbac.yaml"
	HostedRBACFile     = "hosted-control-plane-rbac.yaml"
	NetworkPolicyFile  = "network-policy.yaml"
	SelfManagementFile = "self-management-policy.yaml"
	SBOMFile           = "sbom.cdx.json"
	ChecksumsFile      = "SHA256SUMS"
)

// Options configure a release build.
type Options struct {
	// Version is the release version, for example v0.6.0.
	Version string
	// Image is the operator's image without a tag. The tag is Version.
	Image string
	// Platforms are the platforms to build the clusterctl plugins for, for example linux/amd64; see [Platforms].
	Platforms []string
	// SkipSBOMs leaves out the SBOMs, so that cyclonedx-gomod is neither downloaded nor compiled.
	SkipSBOMs bool
}

// Files holds the contents of a release's files, keyed by name.
type Files map[string][]byte

// Build returns all files of a release.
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
	if files[K0smotronRBACFile], err = components("k0smotron", o); err != nil {
		return nil, err
	}
	if files[HostedRBACFile], err = HostedRBAC(); err != nil {
		return nil, err
	}
	if files[NetworkPolicyFile], err = os.ReadFile(filepath.Join(checkout.Root(), "config", "network-policy", NetworkPolicyFile)); err != nil {
		return nil, err
	}
	files[SelfManagementFile] = config.SelfManagementPolicy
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

// Repository returns the files that clusterctl needs to install the providers: their components files and the metadata.
func Repository(o Options) (Files, error) {
	metadata, err := metadataFor(o.Version)
	if err != nil {
		return nil, err
	}
	files := Files{MetadataFile: metadata}
	for name, directory := range map[string]string{
		BootstrapComponents: "bootstrap", ControlPlaneComponents: "controlplane", InfrastructureComponents: "infrastructure",
	} {
		if files[name], err = components(directory, o); err != nil {
			return nil, err
		}
	}
	return files, nil
}

// HostedRBAC returns the role and the binding that the control plane provider needs for hosted control planes.
func HostedRBAC() ([]byte, error) {
	return components("hosted", Options{})
}

// WriteTo writes the files into a directory, which it creates if necessary.
func (f Files) WriteTo(directory string) error {
	if err := os.MkdirAll(directory, 0o755); err != nil {
		return fmt.Errorf("creating the release directory: %w", err)
	}
	for name, content := range f {
		if err := os.WriteFile(filepath.Join(directory, name), content, 0o644); err != nil {
			return fmt.Errorf("writing the release: %w", err)
		}
	}
	return nil
}
