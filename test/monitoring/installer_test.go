package monitoring

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	operatorv1 "sigs.k8s.io/cluster-api-operator/api/v1alpha2"
	"sigs.k8s.io/yaml"
)

// The example for cluster-api-operator has its fields, and the addresses that clusterctl is given.
func TestInstallation_ByClusterAPIOperatorIsThatOfClusterctl(t *testing.T) {
	page := string(read(t, "docs/installation.md"))
	_, example, found := strings.Cut(page, "```yaml\napiVersion: operator.cluster.x-k8s.io")
	require.True(t, found)
	example, _, _ = strings.Cut("apiVersion: operator.cluster.x-k8s.io"+example, "```")
	objects := strings.Split(example, "---\n")
	require.Len(t, objects, 2)
	for i, provider := range []operatorv1.GenericProvider{&operatorv1.BootstrapProvider{}, &operatorv1.ControlPlaneProvider{}} {
		require.NoError(t, yaml.UnmarshalStrict([]byte(objects[i]), provider))
		assert.Equal(t, "k3s", provider.GetName())
		url := provider.GetSpec().FetchConfig.URL
		assert.True(t, strings.Contains(page, "\n  url: "+url+"\n"), "clusterctl isn't told of %s", url)
	}
}
