package release

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/blang/semver/v4"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
)

// metadataFor returns metadata.yaml. It returns an error if the file does not list the version's release series, because clusterctl would
// not install that version.
func metadataFor(version string) ([]byte, error) {
	number, found := strings.CutPrefix(version, "v")
	parsed, err := semver.Parse(number)
	if err != nil || !found {
		return nil, fmt.Errorf("version %q is not valid: write it like v0.6.0", version)
	}
	content, err := os.ReadFile(filepath.Join(checkout.Root(), MetadataFile))
	if err != nil {
		return nil, fmt.Errorf("reading the release metadata: %w", err)
	}
	var metadata struct {
		ReleaseSeries []struct{ Major, Minor uint64 }
	}
	if err := yaml.Unmarshal(content, &metadata); err != nil {
		return nil, fmt.Errorf("decoding %s: %w", MetadataFile, err)
	}
	for _, series := range metadata.ReleaseSeries {
		if series.Major == parsed.Major && series.Minor == parsed.Minor {
			return content, nil
		}
	}
	return nil, fmt.Errorf("%s does not list the series %d.%d of version %s: add it to releaseSeries",
		MetadataFile, parsed.Major, parsed.Minor, version)
}
