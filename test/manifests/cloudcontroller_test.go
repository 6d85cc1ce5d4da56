package manifests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// requireChart checks that K3s will install the cloud controller manager in spite of the taint that only that removes, and
// that its pods run where K3s' own label says that a server is.
func requireChart(t *testing.T, namespace, name string, config bootstrapv1.KThreesConfigSpec) {
	t.Helper()
	objs := decode(t, []byte(fileAt(t, config, "/var/lib/rancher/k3s/server/manifests/cloud-controller-manager.yaml")))
	chart := one(t, objs, "helm.cattle.io/v1", "HelmChart", name)
	assert.Equal(t, "kube-system", chart.GetNamespace())
	spec := chart.Object["spec"].(map[string]any)
	values, _ := spec["valuesContent"].(string)
	delete(spec, "valuesContent")
	assert.Regexp(t, `^https://`, spec["repo"])
	assert.Regexp(t, `^[0-9]+[.][0-9]+[.][0-9]+$`, spec["version"], "pinned")
	delete(spec, "repo")
	delete(spec, "version")
	assert.Equal(t, map[string]any{"chart": name, "targetNamespace": "kube-system", "bootstrap": true}, spec)
	require.NoError(t, yaml.Unmarshal([]byte(values), &map[string]any{}))
	assert.Contains(t, values, `node-role.kubernetes.io/control-plane: "true"`)
	for _, obj := range objs[1:] {
		obj.SetNamespace(namespace)
		requireAccepted(t, namespace, []*unstructured.Unstructured{obj})
	}
}
