package conversion

import (
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/hack/checkout"
)

// everything has a value for each field, for the versions that have the field.
const everything = `
spec:
  replicas: 3
  version: v1.33.5+k3s1
  infrastructureTemplate: {apiVersion: example.com/v1beta1, kind: MachineTemplate, name: a}
  nodeDrainTimeout: 5m0s
  upgradeAfter: "2026-01-01T00:00:00Z"
  rolloutAfter: "2026-01-01T00:00:00Z"
  remediationStrategy: {maxRetry: 1, retryPeriod: 2m0s, minHealthyPeriod: 1h0m0s}
  machineTemplate:
    metadata: {labels: {a: b}}
    infrastructureRef: {apiVersion: example.com/v1beta1, kind: MachineTemplate, name: a}
    nodeDrainTimeout: 5m0s
    nodeVolumeDetachTimeout: 5m0s
    nodeDeletionTimeout: 5m0s
    readinessGates: [{conditionType: A}]
    spec: {taints: [{key: a, effect: NoSchedule, propagation: Always}]}
  files:
  - {path: /a, owner: root, permissions: "0600", encoding: base64, content: YQ==, contentFrom: {secret: {name: a, key: b}}}
  preK3sCommands: [a]
  postK3sCommands: [a]
  serverConfig:
    kubeAPIServerArg: [v=2]
    kubeControllerManagerArgs: [v=2]
    kubeSchedulerArgs: [v=2]
    tlsSan: [a]
    bindAddress: 10.0.0.1
    httpsListenPort: "7443"
    advertiseAddress: 10.0.0.1
    advertisePort: "7443"
    clusterCidr: 10.1.0.0/16
    serviceCidr: 10.2.0.0/16
    clusterDNS: 10.2.0.10
    clusterDomain: a
    disableComponents: [traefik]
    disableExternalCloudProvider: true
    disableCloudController: false
    cloudProviderName: ""
    systemDefaultRegistry: a
    etcdProxyImage: a
  agentConfig:
    nodeLabels: [a=b]
    nodeTaints: [a=b:NoSchedule]
    privateRegistry: /a
    kubeletArgs: [v=2]
    kubeProxyArgs: [v=2]
    nodeName: a
    airGapped: true
    airGappedInstallScriptPath: /a
`

// aliasValues are not part of everything, because an alias hides the effect of the field that it overrides.
var aliasValues = map[string]any{
	"rollout.after":          "2027-01-01T00:00:00Z",
	"machineTemplate.taints": []any{map[string]any{"key": "b", "effect": "NoSchedule", "propagation": "Always"}},
}

var row = regexp.MustCompile("(?m)^\\| `([^`]+)` \\| (v1beta1|v1beta2|both) \\| ([^|]*)\\|")

func TestDocs_FieldTableMatchesTheConversion(t *testing.T) {
	page, err := os.ReadFile(filepath.Join(checkout.Root(), "docs/api/cluster-api-k3s.md"))
	require.NoError(t, err)
	for kind, crd := range map[string]string{
		"KThreesConfig":       "bootstrap.cluster.x-k8s.io_kthreesconfigs.yaml",
		"KThreesControlPlane": "controlplane.cluster.x-k8s.io_kthreescontrolplanes.yaml",
	} {
		_, section, found := strings.Cut(string(page), "## "+kind+"\n")
		require.True(t, found)
		section, _, _ = strings.Cut(section, "\n## ")
		for _, version := range []string{"v1beta1", "v1beta2"} {
			t.Run(kind+" "+version, func(t *testing.T) {
				described := map[string][]string{}
				for _, cells := range row.FindAllStringSubmatch(section, -1) {
					if cells[2] == version || cells[2] == "both" {
						described[cells[1]] = slices.Sorted(slices.Values(regexp.MustCompile("[^`, ]+").FindAllString(cells[3], -1)))
					}
				}
				actual := map[string][]string{}
				object := &unstructured.Unstructured{}
				require.NoError(t, yaml.Unmarshal([]byte("metadata: {name: a}\nkind: "+kind+everything), &object.Object))
				for _, field := range fieldsIn(t, crd, version) {
					actual[field] = effect(t, object, crd, version, field)
				}
				assert.Equal(t, described, actual)
			})
		}
	}
}

// effect returns the fields of the current version that change when the object loses a field.
func effect(t *testing.T, object *unstructured.Unstructured, crd, version, field string) []string {
	t.Helper()
	group, _, _ := strings.Cut(crd, "_")
	object = object.DeepCopy()
	object.SetAPIVersion(group + "/" + version)
	if value, isAlias := aliasValues[field]; isAlias {
		require.NoError(t, unstructured.SetNestedField(object.Object, value, strings.Split("spec."+field, ".")...))
	}
	with := mustConvert(t, object, hub).Object["spec"]
	parent, names := object.Object["spec"].(map[string]any), strings.Split(field, ".")
	for _, name := range names[:len(names)-1] {
		list, isList := parent[strings.TrimSuffix(name, "[]")].([]any)
		if isList {
			parent = list[0].(map[string]any)
			continue
		}
		parent = parent[name].(map[string]any)
	}
	require.Contains(t, parent, names[len(names)-1], "the field needs a value in this test")
	delete(parent, names[len(names)-1])
	changed := map[string]bool{}
	differences(changed, "", with, mustConvert(t, object, hub).Object["spec"])
	return slices.Sorted(maps.Keys(changed))
}

// whole are objects that the page describes without their fields.
var whole = regexp.MustCompile(`(^|[.])(infrastructureTemplate|infrastructureRef|metadata|taints|readinessGates)$`)

// differences finds the fields that differ.
func differences(found map[string]bool, path string, a, b any) {
	if reflect.DeepEqual(a, b) {
		return
	}
	if a == nil {
		a, b = b, a
	}
	switch a := a.(type) {
	case map[string]any:
		if whole.MatchString(path) {
			found[path] = true
			return
		}
		b, _ := b.(map[string]any)
		names := maps.Clone(a)
		maps.Copy(names, b)
		for name := range names {
			differences(found, strings.TrimPrefix(path+"."+name, "."), a[name], b[name])
		}
	case []any:
		if _, ofObjects := a[0].(map[string]any); ofObjects && !whole.MatchString(path) {
			differences(found, path+"[]", a[0], b.([]any)[0])
			return
		}
		found[path] = true
	default:
		found[path] = true
	}
}

// fieldsIn lists the fields of a version's spec, without those of a kthreesConfigSpec.
func fieldsIn(t *testing.T, file, version string) []string {
	t.Helper()
	data, err := os.ReadFile(filepath.Join(checkout.Root(), "config/crd/bases", file))
	require.NoError(t, err)
	crd := &apiextensionsv1.CustomResourceDefinition{}
	require.NoError(t, yaml.Unmarshal(data, crd))
	var found []string
	var visit func(prefix string, schema apiextensionsv1.JSONSchemaProps)
	visit = func(prefix string, schema apiextensionsv1.JSONSchemaProps) {
		for name, field := range schema.Properties {
			if field.Items != nil && field.Items.Schema.Type == "object" && !whole.MatchString(name) {
				name, field = name+"[]", *field.Items.Schema
			}
			switch {
			case name == "kthreesConfigSpec":
			case len(field.Properties) == 0, whole.MatchString(name):
				found = append(found, prefix+name)
			default:
				visit(prefix+name+".", field)
			}
		}
	}
	for _, v := range crd.Spec.Versions {
		if v.Name == version {
			visit("", v.Schema.OpenAPIV3Schema.Properties["spec"])
		}
	}
	require.NotEmpty(t, found)
	return found
}
