package releases_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/version"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/releases"
)

// clusterctl looks up the installed version in the newest release's metadata, and refuses to plan or apply an upgrade
// if its series is missing.
func TestMetadata_ListsTheSeriesOfEveryRelease(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(checkout.Root(), "metadata.yaml"))
	require.NoError(t, err)
	metadata := &clusterctlv1.Metadata{}
	require.NoError(t, yaml.Unmarshal(content, metadata))
	for _, v := range versions() {
		assert.NotNil(t, metadata.GetReleaseSeriesForVersion(version.MustParseSemantic(v)), v)
	}
}

// clusterctl offers only a higher version as an upgrade, and "upgrade plan" offers no pre-release.
func TestNextVersion_ExceedsEveryRelease(t *testing.T) {
	next := version.MustParseSemantic(release.NextVersion)
	assert.Empty(t, next.PreRelease())
	for _, r := range releases.All() {
		assert.True(t, next.GreaterThan(version.MustParseSemantic(r.Version)),
			"%s is released. Raise NextVersion in hack/release/version.go above it", r.Version)
	}
}

// hack/release/notes.sh takes a release's notes from its section.
func TestChangelog_HasASectionForEveryReleaseAndTheNext(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(checkout.Root(), "CHANGELOG.md"))
	require.NoError(t, err)
	var sections []string
	for _, heading := range regexp.MustCompile(`(?m)^## (.*)$`).FindAllStringSubmatch(string(content), -1) {
		sections = append(sections, heading[1])
	}
	slices.Reverse(sections)
	assert.Equal(t, versions(), sections)
}

// versions returns the version of every release and of the next one, oldest first.
func versions() []string {
	var all []string
	for _, r := range releases.All() {
		all = append(all, r.Version)
	}
	return append(all, release.NextVersion)
}
