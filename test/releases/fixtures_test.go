package releases

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
)

func TestFixtures_HoldAWholeClusterOfEachRelease(t *testing.T) {
	for _, release := range All() {
		t.Run(release.Version, func(t *testing.T) {
			fixtures, err := release.Fixtures()
			require.NoError(t, err, "run make release-fixtures RELEASE=%s", release.Version)
			for kind, count := range map[string]int{"Cluster": 1, "KThreesControlPlane": 1, "KThreesConfigTemplate": 1, "Machine": 4, "KThreesConfig": 4} {
				assert.Len(t, fixtures.OfKind(kind), count, kind)
			}
			assert.NotEmpty(t, fixtures.OfKind("Secret"))
			assert.Len(t, fixtures.Nodes, 4)
			seen := map[types.UID]bool{}
			for _, object := range fixtures.Objects {
				assert.Equal(t, FixtureNamespace, object.GetNamespace())
				if strings.HasPrefix(object.GetKind(), "KThrees") {
					assert.Equal(t, release.APIVersion, object.GroupVersionKind().Version, object.GetName())
				}
				for _, owner := range object.GetOwnerReferences() {
					assert.True(t, seen[owner.UID], "%s %s comes after its owner %s", object.GetKind(), object.GetName(), owner.Name)
				}
				seen[object.GetUID()] = true
			}
			if release.AtLeast("v0.6.1") {
				assert.True(t, slices.ContainsFunc(fixtures.OfKind("Secret"), func(secret unstructured.Unstructured) bool {
					return secret.GetName() == FixtureCluster+"-k3s-records"
				}), "the records Secret")
			}
			if release.HasBackup() {
				assert.FileExists(t, fixtures.Backup)
				assert.FileExists(t, fixtures.Passphrase)
			}
		})
	}
}
