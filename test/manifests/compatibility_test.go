package manifests

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

func TestVersions_ApplyingAnOldManifestAgainKeepsCompatibilityAsItIs(t *testing.T) {
	t.Parallel()
	key := client.ObjectKey{Namespace: env.Namespace(t), Name: "workers"}
	template := &bootstrapv1.KThreesConfigTemplate{}
	apply := func() bootstrapv1.Compatibility {
		manifest := decode(t, []byte(`
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KThreesConfigTemplate
metadata: {name: workers}
spec: {template: {spec: {files: [{path: /a, content: a}], preK3sCommands: [b]}}}
`))[0]
		manifest.SetNamespace(key.Namespace)
		require.NoError(t, env.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(manifest), client.FieldOwner("flux"), client.ForceOwnership))
		require.NoError(t, env.Client.Get(t.Context(), key, template))
		return template.Spec.Template.Spec.Compatibility
	}
	patch := func(patch string) {
		require.NoError(t, env.Client.Patch(t.Context(), template, client.RawPatch(types.MergePatchType, []byte(patch))))
	}

	assert.Equal(t, bootstrapv1.ClusterAPIK3sCompatibility, apply())
	patch(`{"metadata":{"labels":{"changed":"in-v1beta4"}}}`)
	assert.Equal(t, bootstrapv1.ClusterAPIK3sCompatibility, apply())

	// v0.6.0 stored the object like this. A changed spec would make Cluster API rotate the templates of a ClusterClass.
	patch(`{"spec":{"template":{"spec":{"compatibility":null}}}}`)
	generation := template.Generation
	assert.Empty(t, apply())
	assert.Equal(t, generation, template.Generation)

	patch(`{"spec":{"template":{"spec":{"compatibility":"ClusterAPIK3s"}}}}`)
	assert.Equal(t, bootstrapv1.ClusterAPIK3sCompatibility, apply())
}
