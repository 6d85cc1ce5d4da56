package manifests

import (
	"bytes"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/kustomize/api/krusty"
	"sigs.k8s.io/kustomize/kyaml/filesys"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/internal/legacy/v1beta3"
)

// v1beta3Kinds are the kinds that v1beta3 has. The hosted kinds exist only in later versions.
var v1beta3Kinds = []string{"KThreesConfig", "KThreesConfigTemplate", "KThreesControlPlane", "KThreesControlPlaneTemplate"}

// v1beta3Object returns an object of a kind in v1beta3, with settings for its KThreesConfigSpec and, if the kind has them, for
// the fields of a control plane.
func v1beta3Object(t *testing.T, kind, config, controlPlane string) *unstructured.Unstructured {
	t.Helper()
	group, spec := "bootstrap", config
	if strings.HasPrefix(kind, "KThreesControlPlane") {
		group, spec = "controlplane", "kthreesConfigSpec: {"+config+"}, "+controlPlane
	}
	switch {
	case strings.HasSuffix(kind, "Template"):
		spec = "template: {spec: {" + spec + "}}"
	case group == "controlplane":
		spec = "version: v1.36.3+k3s1, machineTemplate: {spec: {infrastructureRef: {apiGroup: example.com, kind: M, name: m}}}, " + spec
	}
	manifest := "apiVersion: " + group + ".cluster.x-k8s.io/v1beta3\nkind: " + kind + "\nmetadata: {name: a}\nspec: {" + spec + "}\n"
	object := decode(t, []byte(manifest))[0]
	object.SetNamespace(env.Namespace(t))
	return object
}

func applyAs(t *testing.T, manager string, manifest *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	object := manifest.DeepCopy()
	require.NoError(t, env.Client.Apply(t.Context(), client.ApplyConfigurationFromUnstructured(object), client.FieldOwner(manager)))
	return object
}

func readIn(t *testing.T, version string, object *unstructured.Unstructured) *unstructured.Unstructured {
	t.Helper()
	read := &unstructured.Unstructured{}
	read.SetGroupVersionKind(object.GroupVersionKind().GroupKind().WithVersion(version))
	require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(object), read))
	return read
}

// clusterctl move and restores from a backup create the objects again, in the current version.
func TestV1Beta3_ValuesThatOnlyItAcceptsCanBeAppliedAndMoved(t *testing.T) {
	t.Parallel()
	const config = `preK3sCommands: [a], agentConfig: {extraConfig: {write-kubeconfig-name: a, etcd-snapshot-restrictions: b}}`
	for name, controlPlane := range map[string]string{
		"Go template": `machineNaming: {template: "a-{{- .random }}"}, rollout: {before: {certificatesExpiryDays: 301}}`,
		"bad name":    `machineNaming: {template: "a..{{ .random }}"}, rollout: {before: {certificatesExpiryDays: 300}}`,
	} {
		for _, kind := range v1beta3Kinds {
			t.Run(name+" "+kind, func(t *testing.T) {
				manifest := v1beta3Object(t, kind, config, controlPlane)
				first := applyAs(t, "user", manifest)
				assert.Equal(t, first.GetGeneration(), applyAs(t, "user", manifest).GetGeneration(), "a second apply changes nothing")

				moved := readIn(t, "v1beta4", manifest)
				moved.SetNamespace(env.Namespace(t))
				moved.SetResourceVersion("")
				require.NoError(t, env.Client.Create(t.Context(), moved))
				assert.Equal(t, first.Object["spec"], readIn(t, "v1beta3", moved).Object["spec"])
				unstructured.RemoveNestedField(first.Object, "spec", "replicas") // a default
				assert.Equal(t, manifest.Object["spec"], first.Object["spec"])
			})
		}
	}
}

// A different commandShell would replace the servers.
func TestV1Beta3_ChangingOnlyTheAPIVersionChangesNothing(t *testing.T) {
	t.Parallel()
	manifest := v1beta3Object(t, "KThreesControlPlane", `preK3sCommands: [a], files: [{path: /a, content: a}]`,
		`machineNaming: {template: "a-{{- .random }}"}`)
	applyAs(t, "flux", manifest)
	before := readIn(t, "v1beta4", manifest)
	shell, _, err := unstructured.NestedString(before.Object, "spec", "kthreesConfigSpec", "commandShell")
	require.NoError(t, err)
	require.Equal(t, "Shared", shell)

	manifest.SetAPIVersion(before.GetAPIVersion())
	for range 2 {
		assert.Equal(t, before.Object["spec"], applyAs(t, "flux", manifest).Object["spec"])
	}
}

func TestV1Beta3_FieldManagersShareLists(t *testing.T) {
	t.Parallel()
	one := v1beta3Object(t, "KThreesConfig", `files: [{path: /a, content: a}], serverConfig: {tlsSan: [a], disableComponents: [traefik]}`, "")
	other := v1beta3Object(t, "KThreesConfig", `files: [{path: /b, content: b}], serverConfig: {tlsSan: [b], disableComponents: [servicelb]}`, "")
	other.SetNamespace(one.GetNamespace())
	applyAs(t, "one", one)
	applyAs(t, "other", other)

	both := v1beta3Object(t, "KThreesConfig",
		`files: [{path: /a, content: a}, {path: /b, content: b}], serverConfig: {tlsSan: [a, b], disableComponents: [traefik, servicelb]}`, "")
	assert.Equal(t, both.Object["spec"], applyAs(t, "one", one).Object["spec"])
}

func TestV1Beta3_RefusesInvalidAndForeignObjects(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct {
		kind, config, controlPlane string
		want                       refusal
	}{
		{"KThreesControlPlane", "format: ignition", "replicas: 2", refusal{"spec.replicas", "replicas must be odd"}},
		{"KThreesControlPlane", "format: ignition", "machineNaming: {template: a}", refusal{namingPath, "must contain {{ .random }}"}},
		{"KThreesConfig", "files: [{path: /a, content: a}, {path: /a, content: b}]", "", refusal{"spec.files[]", "Duplicate value"}},

		{"KThreesConfig", "version: v1.33.5+k3s1", "", refusal{"spec.version", v1beta3.ForeignAdvice}},
		{"KThreesConfig", "serverConfig: {clusterCidr: 10.1.0.0/16}", "", refusal{"spec.serverConfig.clusterCidr", "must be of type array"}},
		{"KThreesConfigTemplate", "agentConfig: {airGapped: true}", "", refusal{"spec.template.spec.agentConfig.airGapped", v1beta3.ForeignAdvice}},
		{
			"KThreesControlPlane", "serverConfig: {cloudProviderName: external}", "",
			refusal{"spec.kthreesConfigSpec.serverConfig.cloudProviderName", v1beta3.ForeignAdvice},
		},
		{
			"KThreesControlPlaneTemplate", "format: ignition", "remediationStrategy: {maxRetry: 1}",
			refusal{"spec.template.spec.remediationStrategy", v1beta3.ForeignAdvice},
		},
	} {
		t.Run(tc.kind+" "+tc.want.field, func(t *testing.T) {
			requireRefusal(t, tc.want, env.Client.Create(t.Context(), v1beta3Object(t, tc.kind, tc.config, tc.controlPlane)))
		})
	}
}

func TestV1Beta3_IsDeprecated(t *testing.T) {
	t.Parallel()
	for _, kind := range v1beta3Kinds {
		object := v1beta3Object(t, kind, "format: ignition", "")
		var warnings bytes.Buffer
		config := rest.CopyConfig(env.Config)
		config.WarningHandlerWithContext, config.WarningHandler = nil, rest.NewWarningWriter(&warnings, rest.WarningWriterOptions{})
		c, err := client.New(config, client.Options{Mapper: env.Client.RESTMapper()})
		require.NoError(t, err)
		require.NoError(t, c.Create(t.Context(), object))
		assert.Contains(t, warnings.String(), "v1beta3 "+kind+" is deprecated; use v1beta4")
	}
}

// config/crd has no conversion webhook. The test installs it under other groups, beside the CRDs of the environment.
func TestV1Beta3_KeepsTheSharedShellWithoutAWebhook(t *testing.T) {
	t.Parallel()
	env.Require(t)
	built, err := krusty.MakeKustomizer(krusty.MakeDefaultOptions()).Run(filesys.MakeFsOnDisk(), filepath.Join(checkout.Root(), "config/crd"))
	require.NoError(t, err)
	content, err := built.AsYaml()
	require.NoError(t, err)
	const shared = "default: Shared"
	require.Equal(t, len(v1beta3Kinds), strings.Count(string(content), shared))
	files, err := release.Repository(release.Options{Version: "v0.6.0", Image: "example.com/image"})
	require.NoError(t, err)
	for _, file := range []string{release.BootstrapComponents, release.ControlPlaneComponents} {
		require.Zero(t, strings.Count(string(files[file]), shared), file)
	}

	definition := decode(t, bytes.ReplaceAll(content, []byte("bootstrap.cluster.x-k8s.io"), []byte("plain.example.com")))[0]
	require.NoError(t, env.Client.Create(t.Context(), definition))
	object := v1beta3Object(t, "KThreesConfig", "preK3sCommands: [a]", "")
	object.SetAPIVersion("plain.example.com/v1beta3")
	require.EventuallyWithT(t, func(c *assert.CollectT) { assert.NoError(c, env.Client.Create(t.Context(), object)) }, time.Minute, 100*time.Millisecond)
	assert.Equal(t, map[string]any{"preK3sCommands": []any{"a"}, "commandShell": "Shared"}, readIn(t, "v1beta4", object).Object["spec"])
}
