package release

import (
	"fmt"
	"os"
	"path/filepath"
	"runtime"
)

// sbomSuffix is the file name suffix of every SBOM.
const sbomSuffix = ".cdx.json"

// addOperatorSBOM compiles the operator as the image's build does, and adds its SBOM.
func (f Files) addOperatorSBOM(o Options) error {
	directory, err := os.MkdirTemp("", "release")
	if err != nil {
		return fmt.Errorf("creating a directory for the operator: %w", err)
	}
	defer os.RemoveAll(directory)
	binary := filepath.Join(directory, "capk3s")
	if err := compile("linux/amd64", ".", binary); err != nil {
		return err
	}
	f[SBOMFile], err = sbom(binary, o.Version)
	return err
}

// sbom returns the CycloneDX SBOM of a Go binary. It has neither a time nor a serial number, so that it is reproducible.
func sbom(binary, version string) ([]byte, error) {
	out, err := goCommand(runtime.GOOS+"/"+runtime.GOARCH, "-C", "hack/release-tools", "run", "-trimpath",
		"github.com/CycloneDX/cyclonedx-gomod/cmd/cyclonedx-gomod",
		"bin", "-json", "-noserial", "-notimestamp", "-short-purls", "-std", "-version", version, binary)
	if err != nil {
		return nil, fmt.Errorf("creating the SBOM of %s: %w", filepath.Base(binary), err)
	}
	return []byte(out), nil
}
