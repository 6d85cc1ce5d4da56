package manifests

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/checkout"
)

// GitOps and ClusterClasses apply the same manifests again and again: a change each time would replace machines.
func TestVersions_ManifestsOfClusterAPIK3sAreKeptAsTheyAre(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	for _, version := range []string{"v1beta1", "v1beta2"} {
		content, err := os.ReadFile(filepath.Join(checkout.Root(), "internal/conversion/testdata", version+".yaml"))
		require.NoError(t, err)
		namespace := env.Namespace(t)
		for _, manifest := range decode(t, content) {
			t.Run(version+" "+manifest.GetKind()+" "+manifest.GetName(), func(t *testing.T) {
				manifest.SetNamespace(namespace)
				apply := func() *unstructured.Unstructured {
					obj := manifest.DeepCopy()
					require.NoError(t, env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj), client.FieldOwner("user")))
					return obj
				}
				first := apply()
				assert.Equal(t, manifest.Object["spec"], first.Object["spec"])
				assert.Equal(t, first.GetGeneration(), apply().GetGeneration(), "nothing changes")

				current := manifest.DeepCopy()
				current.SetAPIVersion(strings.Replace(manifest.GetAPIVersion(), version, "v1beta4", 1))
				require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(current), current))
				current.SetLabels(map[string]string{"changed": "in-v1beta4"})
				require.NoError(t, env.Client.Update(ctx, current))
				again := manifest.DeepCopy()
				require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(again), again))
				assert.Equal(t, manifest.Object["spec"], again.Object["spec"])
			})
		}
	}
}

// What the current version refuses doesn't keep an object that has it already from being changed elsewhere.
func TestVersions_ObjectsThatWouldBeRefusedCanBeChanged(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	old := decode(t, []byte(`
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata: {name: c}
spec:
  replicas: 2
  version: v1.33
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: SandboxMachineTemplate, name: c}}
  kthreesConfigSpec:
    files: [{path: /a}, {path: /b, permissions: rw}, {path: /c}, {path: /c}]
    agentConfig: {nodeName: server}
`))[0]
	old.SetNamespace(env.Namespace(t))
	files, _, err := unstructured.NestedSlice(old.Object, "spec", "kthreesConfigSpec", "files")
	require.NoError(t, err)
	files[0].(map[string]any)["content"] = strings.Repeat("large ", 10_000)
	require.NoError(t, unstructured.SetNestedSlice(old.Object, files, "spec", "kthreesConfigSpec", "files"))
	require.NoError(t, env.Client.Create(ctx, old))
	change := func(change func(*controlplanev1.KThreesControlPlane)) error {
		obj := &controlplanev1.KThreesControlPlane{}
		require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(old), obj))
		change(obj)
		return env.Client.Update(ctx, obj)
	}

	require.NoError(t, change(func(c *controlplanev1.KThreesControlPlane) { c.Finalizers = []string{"example.com/kept"} }))
	require.NoError(t, change(func(c *controlplanev1.KThreesControlPlane) {
		c.Spec.MachineTemplate.ObjectMeta.Labels = map[string]string{"a": "b"}
	}))
	require.ErrorContains(t, change(func(c *controlplanev1.KThreesControlPlane) { *c.Spec.Replicas = 4 }), "replicas must be odd")
	require.ErrorContains(t, change(func(c *controlplanev1.KThreesControlPlane) { c.Spec.Version = "v1.34" }), "version must be a K3s release")
	require.NoError(t, change(func(c *controlplanev1.KThreesControlPlane) { c.Spec.Version, *c.Spec.Replicas = "v1.34.1+k3s1", 3 }))
}

// Whoever rewrites a manifest for the current version may take entries out of lists at the same time: with server-side apply
// the entries of a list with keys would stay, since the older version has the list as a whole.
func TestVersions_AManifestThatIsRewrittenLeavesNothingBehind(t *testing.T) {
	t.Parallel()
	namespace := env.Namespace(t)
	obj := &unstructured.Unstructured{}
	apply := func(manifest string) map[string]any {
		obj = decode(t, []byte(manifest))[0]
		obj.SetNamespace(namespace)
		require.NoError(t, env.Client.Apply(context.Background(), client.ApplyConfigurationFromUnstructured(obj), client.FieldOwner("flux"), client.ForceOwnership))
		spec, _, err := unstructured.NestedMap(obj.Object, "spec", "kthreesConfigSpec")
		require.NoError(t, err)
		return spec
	}
	apply(`
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata: {name: c}
spec:
  replicas: 3
  version: v1.33.1+k3s1
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: SandboxMachineTemplate, name: c}}
  kthreesConfigSpec:
    files: [{path: /old, content: old}, {path: /kept, content: kept}]
    serverConfig: {tlsSan: [old.example, kept.example], disableComponents: [servicelb, traefik]}
`)
	const rewritten = `
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata: {name: c}
spec:
  replicas: 3
  version: v1.33.1+k3s1
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: SandboxMachineTemplate, name: c}}}
  kthreesConfigSpec:
    files: [{path: /kept, content: kept}]
    serverConfig: {tlsSan: [kept.example], disableComponents: [traefik]}
`
	spec := apply(rewritten)
	server, _, err := unstructured.NestedMap(spec, "serverConfig")
	require.NoError(t, err)
	assert.Equal(t, []any{map[string]any{"path": "/kept", "content": "kept"}}, spec["files"])
	assert.Equal(t, []any{"kept.example"}, server["tlsSan"])
	assert.Equal(t, []any{"traefik"}, server["disableComponents"])

	// What cluster-api-k3s did without a word in the spec stays, until the user removes it from the object.
	assert.Equal(t, map[string]any{"cloudProvider": "external"}, spec["agentConfig"])
	remove := client.RawPatch(types.MergePatchType, []byte(`{"spec":{"kthreesConfigSpec":{"agentConfig":{"cloudProvider":null}}}}`))
	require.NoError(t, env.Client.Patch(context.Background(), obj, remove))
	assert.Empty(t, apply(rewritten)["agentConfig"])
}

// The API server removes a field in the version that it was applied in. What the others convert to must not be left empty.
func TestVersions_TheLastSettingCanBeTakenOutOfAnOlderManifest(t *testing.T) {
	t.Parallel()
	ctx := context.Background()
	for _, settings := range []string{
		`{serverConfig: {tlsSan: [a]}}`, `{serverConfig: {disableComponents: [traefik]}}`, `{agentConfig: {nodeLabels: [a=b]}}`,
		`{files: [{path: /a, content: a}]}`,
	} {
		t.Run(settings, func(t *testing.T) {
			namespace := env.Namespace(t)
			apply := func(settings string) {
				obj := decode(t, []byte(`
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KThreesControlPlane
metadata: {name: c}
spec:
  replicas: 3
  version: v1.33.1+k3s1
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1beta1, kind: SandboxMachineTemplate, name: c}}
`+settings))[0]
				obj.SetNamespace(namespace)
				require.NoError(t, env.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(obj), client.FieldOwner("flux"), client.ForceOwnership))
			}
			apply("  kthreesConfigSpec: " + settings)
			stored := &controlplanev1.KThreesControlPlane{}
			require.NoError(t, env.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: "c"}, stored))
			stored.Labels = map[string]string{"changed": "in-v1beta4"}
			require.NoError(t, env.Client.Update(ctx, stored))

			apply("")

			require.NoError(t, env.Client.Get(ctx, client.ObjectKeyFromObject(stored), stored))
			assert.Equal(t, bootstrapv1.KThreesConfigSpec{
				ServerConfig: bootstrapv1.ServerConfig{KubeAPIServerArg: []string{"anonymous-auth=true"}},
				AgentConfig:  bootstrapv1.AgentConfig{CloudProvider: "external"},
			}, stored.Spec.KThreesConfigSpec)
		})
	}
}
