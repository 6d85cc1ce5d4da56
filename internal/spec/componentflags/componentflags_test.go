package componentflags

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"
)

func TestLookup_DescribesANameInEachVersion(t *testing.T) {
	name := Name{FeatureGates, "A"}
	table := &Table{Oldest: 10, Newest: 14, Rows: map[Name]string{name: "-+t--"}}
	for minor, want := range map[int]Support{9: {}, 10: {AddedIn: 11}, 11: {}, 12: {Locked: new(true)}, 13: {RemovedIn: 13}, 15: {RemovedIn: 13}} {
		assert.Equal(t, want, table.Lookup(name, minor), "1.%d", minor)
		assert.Equal(t, Support{Unknown: minor != 9 && minor != 15}, table.Lookup(Name{FeatureGates, "B"}, minor), "1.%d", minor)
	}
}

func TestEmbedded_CoversTheSupportedVersions(t *testing.T) {
	content, err := os.ReadFile("../../../hack/versions/versions.yaml")
	require.NoError(t, err)
	var versions struct{ K3s []string }
	require.NoError(t, yaml.Unmarshal(content, &versions))

	table := Embedded()
	require.Len(t, versions.K3s, table.Newest-table.Oldest+1, "generate the table again; see hack/README.md")
	assert.True(t, strings.HasPrefix(versions.K3s[0], fmt.Sprintf("v1.%d.", table.Oldest)))
	for name, row := range table.Rows {
		assert.Len(t, row, len(versions.K3s), name)
	}
}
