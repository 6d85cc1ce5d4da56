package manifests

import (
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/yaml"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/programs"
)

// foreignKinds are the kinds that this test skips. The test API server does not serve them.
var foreignKinds = []string{
	"kind.x-k8s.io/v1alpha4 Cluster", "velero.io/v1 Backup", "velero.io/v1 Restore", "kustomize.toolkit.fluxcd.io/v1 Kustomization",
	"operator.cluster.x-k8s.io/v1alpha2 BootstrapProvider", "operator.cluster.x-k8s.io/v1alpha2 ControlPlaneProvider",
	"turtles-capi.cattle.io/v1alpha1 CAPIProvider", "turtles-capi.cattle.io/v1alpha1 ClusterctlConfig",
	"cert-manager.io/v1 Issuer", "cert-manager.io/v1 Certificate", "external-secrets.io/v1 ExternalSecret",
}

// The API server must accept every manifest in the documentation with strict field validation. A YAML block that is not a
// manifest, a control plane fragment or a clusterctl configuration fails the test.
func TestDocs_ManifestsAreAccepted(t *testing.T) {
	tested := 0
	for _, page := range pages(t) {
		for _, b := range blocksOf(t, page) {
			assert.Containsf(t, []string{"haproxy", "json", "mermaid", "sh", "ssh-config", "text", "yaml"}, b.language, "%s: no test checks blocks in this language", b)
			if b.language == "json" {
				assert.Truef(t, json.Valid([]byte(b.text)), "%s is not valid JSON", b)
			}
			if b.language != "yaml" {
				assert.NotContainsf(t, b.text, "apiVersion:", "%s: a manifest must be in a yaml block to be tested", b)
				continue
			}
			tested++
			t.Run(b.String(), func(t *testing.T) { requireManifest(t, b.text) })
		}
	}
	require.Greater(t, tested, 10)
}

func requireManifest(t *testing.T, text string) {
	t.Helper()
	if strings.HasPrefix(text, "providers:") {
		requireProviders(t, text)
		return
	}
	namespace := env.Namespace(t)
	objs := slices.DeleteFunc(objectsOf(t, text), func(obj *unstructured.Unstructured) bool {
		return slices.Contains(foreignKinds, obj.GetAPIVersion()+" "+obj.GetKind())
	})
	for _, obj := range objs {
		obj.SetNamespace(namespace)
	}
	requireAccepted(t, namespace, objs)
}

// objectsOf returns the objects of a manifest. A fragment without a kind is merged into a control plane: into spec if
// the fragment has the key "spec", and otherwise into spec.kthreesConfigSpec. A fragment with the kind
// KThreesHostedControlPlane and no apiVersion is the spec of such an object.
func objectsOf(t *testing.T, text string) []*unstructured.Unstructured {
	t.Helper()
	part := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &part))
	if part["kind"] == hostedKind && part["apiVersion"] == nil {
		require.Len(t, part, 2, "a fragment has only kind and spec")
		return []*unstructured.Unstructured{hosted(t, hostedKind, "", strings.TrimSuffix(toJSON(t, part["spec"])[1:], "}"))}
	}
	if part["kind"] != nil {
		return decode(t, []byte(text))
	}
	at := []string{"spec", "kthreesConfigSpec"}
	if spec, found := part["spec"].(map[string]any); found {
		part, at = spec, at[:1]
	}
	require.NotEmpty(t, part)
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(controlPlane(""))
	require.NoError(t, err)
	obj := &unstructured.Unstructured{Object: content}
	obj.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind("KThreesControlPlane"))
	for key, value := range part {
		require.NoError(t, unstructured.SetNestedField(obj.Object, value, slices.Concat(at, []string{key})...))
	}
	return []*unstructured.Unstructured{obj}
}

// requireProviders checks that clusterctl finds both providers in the configuration.
func requireProviders(t *testing.T, config string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "clusterctl.yaml")
	require.NoError(t, os.WriteFile(path, []byte(config), 0o600))
	known := string(outputOf(t, exec.Command(programs.Require(t, "clusterctl"), "config", "repositories", "--config", path)))
	if !strings.Contains(config, "name: k3s") {
		assert.Regexp(t, `(?m)^cluster-api +CoreProvider +/\S+/ +core-components.yaml`, known, "a local repository")
		return
	}
	assert.Regexp(t, `(?m)^k3s +BootstrapProvider +https://\S+/ +`+release.BootstrapComponents, known)
	assert.Regexp(t, `(?m)^k3s +ControlPlaneProvider +https://\S+/ +`+release.ControlPlaneComponents, known)
}

// generateCommand matches a "clusterctl generate cluster" command up to the first pipe or redirection.
var generateCommand = regexp.MustCompile(`(?m)^clusterctl generate cluster [^|>\n]+`)

// The documented commands run unchanged in the directory of the released templates, or in the checkout.
func TestDocs_GeneratedClustersAreAccepted(t *testing.T) {
	variables := []string{pathWith(t, "clusterctl"), "XDG_CONFIG_HOME=" + templateRepositories(t)}
	for name, value := range templateVariables {
		variables = append(variables, name+"="+value)
	}
	tested := 0
	for _, page := range pages(t) {
		for _, b := range blocksOf(t, page) {
			for _, command := range generateCommand.FindAllString(strings.ReplaceAll(b.text, "\\\n", ""), -1) {
				tested++
				t.Run(b.String(), func(t *testing.T) {
					namespace := env.Namespace(t)
					shell := exec.Command("bash", "-eu", "-c", command+" --target-namespace "+namespace)
					shell.Dir = templatesFolder
					if strings.Contains(command, "config/templates/") {
						shell.Dir = "../.."
					}
					objs := decode(t, outputOf(t, shell, variables...))
					requireReferences(t, objs)
					requireAccepted(t, namespace, objs)
				})
			}
		}
	}
	require.Equal(t, 7, tested, "a command was added, or does not start its line")
}

// templateRepositories writes the clusterctl configuration that docs/templates.md describes, and returns its directory.
// This project is a template repository there, and an override adds the flavor k3s to the AWS provider.
func templateRepositories(t *testing.T) string {
	t.Helper()
	home := t.TempDir()
	templates, err := filepath.Abs(templatesFolder)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(filepath.Join(home, "infrastructure-k3s"), 0o700))
	require.NoError(t, os.Symlink(templates, filepath.Join(home, "infrastructure-k3s", release.NextVersion)))
	overrides := filepath.Join(home, "cluster-api", "overrides", "infrastructure-aws", "v2.13.0")
	require.NoError(t, os.MkdirAll(overrides, 0o700))
	require.NoError(t, os.Symlink(filepath.Join(templates, "cluster-template-aws.yaml"), filepath.Join(overrides, "cluster-template-k3s.yaml")))

	config, err := yaml.Marshal(map[string]any{"providers": []map[string]string{
		{"name": "k3s", "type": "InfrastructureProvider", "url": filepath.Join(home, "infrastructure-k3s", release.NextVersion, "infrastructure-components.yaml")},
		{"name": "aws", "type": "InfrastructureProvider", "url": filepath.Join(home, "infrastructure-aws", "v2.13.0", "infrastructure-components.yaml")},
	}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(home, "cluster-api", "clusterctl.yaml"), config, 0o600))
	return home
}
