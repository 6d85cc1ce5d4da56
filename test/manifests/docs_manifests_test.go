package manifests

import (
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

// foreignKinds are those of programs that aren't Cluster API's, which the API server doesn't know, and those that
// [TestDocs_ThePolicyKeepsTenantsFromKubeconfigs] applies.
var foreignKinds = []string{
	"kind.x-k8s.io/v1alpha4 Cluster", "velero.io/v1 Backup", "velero.io/v1 Restore", "kustomize.toolkit.fluxcd.io/v1 Kustomization",
	"operator.cluster.x-k8s.io/v1alpha2 BootstrapProvider", "operator.cluster.x-k8s.io/v1alpha2 ControlPlaneProvider",
	"admissionregistration.k8s.io/v1 ValidatingAdmissionPolicy", "admissionregistration.k8s.io/v1 ValidatingAdmissionPolicyBinding",
}

// Every manifest in the documentation is checked as a user's would be, unknown fields included. One that this test
// doesn't know where to put fails it.
func TestDocs_ManifestsAreAccepted(t *testing.T) {
	tested := 0
	for _, page := range pages(t) {
		for _, b := range blocksOf(t, page) {
			assert.Containsf(t, []string{"mermaid", "sh", "text", "yaml"}, b.language, "%s: no test looks at blocks of this language", b)
			if b.language != "yaml" {
				assert.NotContainsf(t, b.text, "apiVersion:", "%s: a manifest is tested only in a block of yaml", b)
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

// objectsOf returns the objects of a manifest. A part of one becomes that of a control plane: below its spec if it says
// so, else below the configuration of its servers.
func objectsOf(t *testing.T, text string) []*unstructured.Unstructured {
	t.Helper()
	part := map[string]any{}
	require.NoError(t, yaml.Unmarshal([]byte(text), &part))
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

// requireProviders lets clusterctl read its configuration, which has to name both providers.
func requireProviders(t *testing.T, config string) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "clusterctl.yaml")
	require.NoError(t, os.WriteFile(path, []byte(config), 0o600))
	known := string(outputOf(t, exec.Command(programs.Require(t, "clusterctl"), "config", "repositories", "--config", path)))
	assert.Regexp(t, `(?m)^k3s +BootstrapProvider +https://\S+/ +`+release.BootstrapComponents, known)
	assert.Regexp(t, `(?m)^k3s +ControlPlaneProvider +https://\S+/ +`+release.ControlPlaneComponents, known)
}

// generation is a command that makes a cluster of a template, without what is done with the result.
var generation = regexp.MustCompile(`(?m)^clusterctl generate cluster [^|>\n]+`)

// The commands run as they stand there, where the templates of a release are.
func TestDocs_ClusterctlGeneratesWhatIsAccepted(t *testing.T) {
	variables := []string{pathWith(t, "clusterctl"), "XDG_CONFIG_HOME=" + templateRepositories(t)}
	for name, value := range templateVariables {
		variables = append(variables, name+"="+value)
	}
	tested := 0
	for _, page := range pages(t) {
		for _, b := range blocksOf(t, page) {
			for _, command := range generation.FindAllString(strings.ReplaceAll(b.text, "\\\n", ""), -1) {
				tested++
				t.Run(b.String(), func(t *testing.T) {
					namespace := env.Namespace(t)
					shell := exec.Command("bash", "-eu", "-c", command+" --target-namespace "+namespace)
					shell.Dir = templatesFolder
					objs := decode(t, outputOf(t, shell, variables...))
					requireReferences(t, objs)
					requireAccepted(t, namespace, objs)
				})
			}
		}
	}
	require.Equal(t, 5, tested, "a command was added or doesn't begin its line")
}

// templateRepositories returns the directory of clusterctl's configuration, as docs/templates.md has it: this project is a
// repository of templates, and the provider for AWS has the flavor k3s because of a file that overrides its release.
func templateRepositories(t *testing.T) string {
	t.Helper()
	home := t.TempDir()
	templates, err := filepath.Abs(templatesFolder)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(filepath.Join(home, "infrastructure-k3s"), 0o700))
	require.NoError(t, os.Symlink(templates, filepath.Join(home, "infrastructure-k3s", "v0.6.0")))
	overrides := filepath.Join(home, "cluster-api", "overrides", "infrastructure-aws", "v2.13.0")
	require.NoError(t, os.MkdirAll(overrides, 0o700))
	require.NoError(t, os.Symlink(filepath.Join(templates, "cluster-template-aws.yaml"), filepath.Join(overrides, "cluster-template-k3s.yaml")))

	config, err := yaml.Marshal(map[string]any{"providers": []map[string]string{
		{"name": "k3s", "type": "InfrastructureProvider", "url": filepath.Join(home, "infrastructure-k3s", "v0.6.0", "infrastructure-components.yaml")},
		{"name": "aws", "type": "InfrastructureProvider", "url": filepath.Join(home, "infrastructure-aws", "v2.13.0", "infrastructure-components.yaml")},
	}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(home, "cluster-api", "clusterctl.yaml"), config, 0o600))
	return home
}
