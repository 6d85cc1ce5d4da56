package conversion

import (
	"bytes"
	"encoding/json"
	"io"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilyaml "k8s.io/apimachinery/pkg/util/yaml"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// The implicit behavior of cluster-api-k3s becomes explicit in the converted spec.
func TestConvert_MakesImplicitBehaviorExplicit(t *testing.T) {
	for _, tc := range []struct{ name, version, old, spec string }{
		{
			"defaults", "v1beta2", `{}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"the user's own flags come first", "v1beta2", `{serverConfig: {kubeAPIServerArg: [v=2]}}`,
			`{serverConfig: {kubeAPIServerArg: [v=2, anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"anonymous requests as the user wants them", "v1beta2", `{serverConfig: {kubeAPIServerArg: [anonymous-auth=false]}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=false]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"no cloud provider", "v1beta2", `{serverConfig: {cloudProviderName: "", disableCloudController: true}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true], disableCloudController: true}}`,
		},
		{
			"another cloud provider", "v1beta2", `{serverConfig: {cloudProviderName: aws}, agentConfig: {kubeletArgs: [v=2]}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {kubeletArgs: [v=2, cloud-provider=aws]}}`,
		},
		{
			"K3s' own cloud controller", "v1beta1", `{serverConfig: {disableExternalCloudProvider: true}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true], disableCloudController: false}}`,
		},
		{
			"a switch without an effect", "v1beta2", `{serverConfig: {disableExternalCloudProvider: true}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"ports and networks as text", "v1beta1",
			`{serverConfig: {httpsListenPort: "06443", advertisePort: none, clusterCidr: "10.42.0.0/16, fd00::/56", clusterDNS: 10.43.0.10}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true], httpsListenPort: 6443, clusterCidr: [10.42.0.0/16, "fd00::/56"], clusterDNS: [10.43.0.10]},
			  agentConfig: {cloudProvider: external}}`,
		},
		{
			"commands that may fail", "v1beta1", `{preK3sCommands: ["false"]}`,
			`{compatibility: ClusterAPIK3s, commandFailurePolicy: Ignore, preK3sCommands: ["false"],
			  serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"files that are templates", "v1beta2", `{files: [{path: /a}]}`,
			`{compatibility: ClusterAPIK3s, files: [{path: /a}], serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
		{
			"the path of an install script that isn't used", "v1beta2", `{agentConfig: {airGappedInstallScriptPath: /opt/other.sh}}`,
			`{serverConfig: {kubeAPIServerArg: [anonymous-auth=true]}, agentConfig: {cloudProvider: external}}`,
		},
	} {
		t.Run(tc.name, func(t *testing.T) {
			converted := mustConvert(t, config(t, tc.version, tc.old), hub)
			assert.Equal(t, config(t, hub, tc.spec).Object["spec"], converted.Object["spec"])
		})
	}
}

// Edits made in the other API version are kept, and all other fields are restored.
func TestConvert_RestoresOnlyWhatWasNotChanged(t *testing.T) {
	const oldSpec = `{version: v1.33.5+k3s1, serverConfig: {httpsListenPort: "06443", advertisePort: "06444", clusterCidr: "10.42.0.0/16, fd00::/56"}}`
	old := config(t, "v1beta2", oldSpec)
	stored := mustConvert(t, old, hub)
	require.NoError(t, unstructured.SetNestedField(stored.Object, int64(7443), "spec", "serverConfig", "httpsListenPort"))

	returned := mustConvert(t, stored, "v1beta2")

	require.NoError(t, unstructured.SetNestedField(old.Object, "7443", "spec", "serverConfig", "httpsListenPort"))
	assert.Equal(t, old.Object["spec"], returned.Object["spec"])
}

// Users can edit the annotation, and a list request fails if one object cannot be converted.
func TestConvert_IgnoresAnInvalidAnnotation(t *testing.T) {
	stored := &unstructured.Unstructured{Object: map[string]any{"spec": map[string]any{}}}
	stored.SetAPIVersion("bootstrap.cluster.x-k8s.io/v1beta4")
	stored.SetKind("KThreesConfig")
	stored.SetAnnotations(map[string]string{bootstrapv1.ConversionAnnotation: `{"v1beta2":[{"path":["spec","files"],"original":"x"}]}`})
	converted, err := Convert(stored, "v1beta2")
	require.NoError(t, err)
	require.NotContains(t, converted.Object["spec"], "files")
}

func TestConvert_EditInOlderVersionKeepsNewerFields(t *testing.T) {
	stored := config(t, hub, `{agentConfig: {registries: {secret: {name: r, key: a}}}, serverConfig: {etcdSnapshots: {retention: 3}}}`)
	older := mustConvert(t, stored, "v1beta2")
	require.NoError(t, unstructured.SetNestedStringSlice(older.Object, []string{"a=b"}, "spec", "agentConfig", "nodeLabels"))

	returned := mustConvert(t, older, hub)

	require.NoError(t, unstructured.SetNestedStringSlice(stored.Object, []string{"a=b"}, "spec", "agentConfig", "nodeLabels"))
	assert.Equal(t, stored.Object["spec"], returned.Object["spec"])
}

func TestConvert_DumpedObjectsSurviveARoundTrip(t *testing.T) {
	for _, version := range []string{"v1beta1", "v1beta2"} {
		for _, object := range dumped(t, version) {
			t.Run(version+" "+object.GetKind()+" "+object.GetName(), func(t *testing.T) {
				stored := mustConvert(t, object, hub)
				for _, condition := range conditionsOf(stored) {
					assert.NotEmpty(t, condition["reason"], "the API server would take no status any more")
				}

				returned := mustConvert(t, stored, version)

				assert.Equal(t, object.Object["spec"], returned.Object["spec"])
				for name, value := range object.GetAnnotations() {
					assert.Equal(t, value, returned.GetAnnotations()[name])
				}
				initialized, _, _ := unstructured.NestedBool(object.Object, "status", "initialized")
				stays, _, _ := unstructured.NestedBool(returned.Object, "status", "initialized")
				assert.Equal(t, initialized, stays)
			})
		}
	}
}

func TestConvert_ServesStatusV1Beta2(t *testing.T) {
	const conditions = `[{type: Available, status: "True", reason: Available, message: "", observedGeneration: 2, lastTransitionTime: "2027-01-01T00:00:00Z"}]`
	const counters = "readyReplicas: 2, availableReplicas: 1, upToDateReplicas: 3"
	for kind, status := range map[string]string{
		"bootstrap.cluster.x-k8s.io/v1beta4, kind: KThreesConfig":          "{conditions: " + conditions + "}",
		"controlplane.cluster.x-k8s.io/v1beta4, kind: KThreesControlPlane": "{conditions: " + conditions + ", " + counters + "}",
	} {
		stored := parse(t, "{apiVersion: "+kind+", status: "+status+"}")
		served, _, err := unstructured.NestedMap(mustConvert(t, stored, "v1beta2").Object, "status", "v1beta2")
		require.NoError(t, err)
		assert.Equal(t, stored.Object["status"], served, kind)
	}
}

func TestConvert_KeepsOnlyTheCountersOfStatusV1Beta2(t *testing.T) {
	old := parse(t, `{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlane, status: {
		replicas: 3, readyReplicas: 3, updatedReplicas: 3, v1beta2: {readyReplicas: 2, availableReplicas: 1, upToDateReplicas: 0,
		conditions: [{type: ControlPlaneComponentsHealthy, status: "False", reason: NotHealthy}]}}}`)
	want := map[string]any{"replicas": int64(3), "readyReplicas": int64(2), "availableReplicas": int64(1), "upToDateReplicas": int64(0)}
	assert.Equal(t, want, mustConvert(t, old, hub).Object["status"])
}

func TestConvert_KeepsTheTaintsOfATemplate(t *testing.T) {
	old := parse(t, `{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlaneTemplate,
		spec: {template: {spec: {machineTemplate: {spec: {taints: [{key: a, effect: NoSchedule, propagation: Always}]}}}}}}`)
	taints, _, err := unstructured.NestedSlice(mustConvert(t, old, hub).Object, "spec", "template", "spec", "machineTemplate", "spec", "taints")
	require.NoError(t, err)
	assert.Equal(t, []any{map[string]any{"key": "a", "effect": "NoSchedule", "propagation": "Always"}}, taints)
}

func TestConvert_IgnoresAnInvalidAnnotationOfAnAlias(t *testing.T) {
	for _, replaced := range []string{"null", "5", "[]"} {
		stored := parse(t, `{apiVersion: controlplane.cluster.x-k8s.io/v1beta4, kind: KThreesControlPlane, spec: {rollout: {after: "2027-01-01T00:00:00Z"}}}`)
		stored.SetAnnotations(map[string]string{
			bootstrapv1.ConversionAnnotation:                    `{"spec.rollout.after":[{"original":` + replaced + `}]}`,
			bootstrapv1.ConversionAnnotation + "-rollout-after": "",
		})
		spec := mustConvert(t, stored, "v1beta2").Object["spec"].(map[string]any)
		assert.NotContains(t, spec, "rolloutAfter")
		assert.Equal(t, map[string]any{"after": "2027-01-01T00:00:00Z"}, spec["rollout"])
	}
}

func parse(t *testing.T, manifest string) *unstructured.Unstructured {
	t.Helper()
	object := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(manifest), object))
	return object
}

func conditionsOf(object *unstructured.Unstructured) []map[string]any {
	var conditions []map[string]any
	list, _, _ := unstructured.NestedSlice(object.Object, "status", "conditions")
	for _, condition := range list {
		conditions = append(conditions, condition.(map[string]any))
	}
	return conditions
}

// config returns a KThreesConfig with the spec.
func config(t *testing.T, version, spec string) *unstructured.Unstructured {
	t.Helper()
	data, err := yaml.YAMLToJSON([]byte("{metadata: {name: a}, spec: " + spec + "}"))
	require.NoError(t, err)
	fields := map[string]any{}
	require.NoError(t, json.Unmarshal(data, &fields))
	return untyped(t, fields, bootstrapv1.GroupVersion.WithKind("KThreesConfig").GroupKind().WithVersion(version))
}

func mustConvert(t *testing.T, object *unstructured.Unstructured, version string) *unstructured.Unstructured {
	t.Helper()
	converted, err := Convert(object, version)
	require.NoError(t, err)
	return converted
}

// dumped returns objects that cluster-api-k3s created.
func dumped(t *testing.T, version string) []*unstructured.Unstructured {
	t.Helper()
	file, err := os.ReadFile("testdata/" + version + ".yaml")
	require.NoError(t, err)
	decoder := utilyaml.NewYAMLToJSONDecoder(bytes.NewReader(file))
	var objects []*unstructured.Unstructured
	for {
		object := &unstructured.Unstructured{}
		if err := decoder.Decode(object); err == io.EOF {
			require.NotEmpty(t, objects)
			return objects
		}
		require.NoError(t, err)
		objects = append(objects, object)
	}
}
