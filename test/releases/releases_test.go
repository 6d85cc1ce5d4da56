package releases_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/version"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/releases"
)

// clusterctl looks up the installed version in the newest release's metadata, and refuses to plan or apply an upgrade
// if its series is missing.
func TestMetadata_ListsTheSeriesOfEveryRelease(t *testing.T) {
	content, err := os.ReadFile(filepath.Join(checkout.Root(), "metadata.yaml"))
	require.NoError(t, err)
	metadata := &clusterctlv1.Metadata{}
	require.NoError(t, yaml.Unmarshal(content, metadata))
	for _, release := range releases.All() {
		assert.NotNil(t, metadata.GetReleaseSeriesForVersion(version.MustParseSemantic(release.Version)), release.Version)
	}
}
