package manifests

import (
	"bytes"
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/yaml"
)

// awkwardTexts are not strings to a YAML parser, or not the same strings.
var awkwardTexts = []string{"123", "yes", "1e3", "null", "*/Resources", "a: b", "a #b", "[a]", "it's"}

// marker is a value that YAML leaves alone. The result for any other text must differ only by that text.
const marker = "marker"

// clusterTemplate is a file in config/templates, which it renders with the code of clusterctl.
type clusterTemplate struct {
	t       *testing.T
	content []byte
}

func readTemplate(t *testing.T, name string) clusterTemplate {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(templatesFolder, name))
	require.NoError(t, err)
	return clusterTemplate{t, content}
}

func forEachTemplate(t *testing.T, test func(t *testing.T, template clusterTemplate)) {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(templatesFolder, "cluster-template-*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		t.Run(filepath.Base(path), func(t *testing.T) {
			t.Parallel()
			test(t, readTemplate(t, filepath.Base(path)))
		})
	}
}

// render uses the examples for the variables that are not in values.
func (c clusterTemplate) render(values map[string]string) []*unstructured.Unstructured {
	c.t.Helper()
	fixed := map[string]string{"CLUSTER_NAME": "example", "KUBERNETES_VERSION": "v1.36.5+k3s1"}
	rendered, err := yamlprocessor.NewSimpleProcessor().Process(c.content, func(name string) (string, error) {
		for _, source := range []map[string]string{values, fixed, templateVariables} {
			if value, found := source[name]; found {
				return value, nil
			}
		}
		return "", fmt.Errorf("%s is not set", name)
	})
	require.NoError(c.t, err)
	return decode(c.t, rendered)
}

// textVariables returns the variables whose default or example is a string, except the version.
func (c clusterTemplate) textVariables() (names []string) {
	c.t.Helper()
	defaults, err := yamlprocessor.NewSimpleProcessor().GetVariableMap(c.content)
	require.NoError(c.t, err)
	for name, byDefault := range defaults {
		value := cmp.Or(templateVariables[name], marker)
		if byDefault != nil {
			value = *byDefault
		}
		parsed, err := yaml.YAMLToJSON([]byte(value))
		require.NoError(c.t, err, name)
		if parsed[0] == '"' && name != "KUBERNETES_VERSION" {
			names = append(names, name)
		}
	}
	return names
}

func TestTemplates_VariablesStayText(t *testing.T) {
	t.Parallel()
	forEachTemplate(t, func(t *testing.T, template clusterTemplate) {
		t.Helper()
		for _, name := range template.textVariables() {
			texts := awkwardTexts
			if name == "CLUSTER_NAME" {
				texts = texts[:4] // clusterctl accepts only DNS names.
			}
			want := toJSON(t, template.render(map[string]string{name: marker}))
			require.Contains(t, want, marker, name)
			for _, text := range texts {
				assert.Equal(t, strings.ReplaceAll(want, marker, text), toJSON(t, template.render(map[string]string{name: text})), "%s=%s", name, text)
			}
		}
	})
}

// The variables in manifests and chart values are names of clusters, hosts, images and interfaces.
func TestTemplates_VariablesStayTextInEmbeddedYAML(t *testing.T) {
	t.Parallel()
	unquoted := regexp.MustCompile(`(?m)(: |- |\[|, |^ *)` + marker + `($|[]},:]| #)`)
	forEachTemplate(t, func(t *testing.T, template clusterTemplate) {
		t.Helper()
		for _, name := range template.textVariables() {
			// For existing hosts, that line must stay as it was released. See cluster.yaml.tmpl.
			if name == "VIP_NETWORK_INTERFACE" && bytes.Contains(template.content, []byte("VIRTUAL_IP")) {
				continue
			}
			for _, obj := range template.render(map[string]string{name: marker}) {
				walk(map[string]any{"": obj.Object}, func(_ string, fields map[string]any) {
					assert.NotRegexp(t, unquoted, cmp.Or(fields["addons.yaml"], ""), name)
				})
				if obj.GetKind() == "KThreesControlPlane" {
					for _, file := range configAt(t, obj, "spec", "kthreesConfigSpec").Files {
						assert.NotRegexp(t, unquoted, file.Content, name)
					}
				}
			}
		}
	})
}

// Up to v0.9.0, these variables were unquoted, so users had to quote some values, and an empty value omitted its field.
func TestTemplates_VariablesMayHaveTheirOwnQuotesOrBeEmpty(t *testing.T) {
	t.Parallel()
	for _, file := range []string{"cluster-template-vsphere.yaml", "cluster-template-vsphere-topology.yaml"} {
		template := readTemplate(t, file)
		for _, name := range []string{"VSPHERE_RESOURCE_POOL", "VSPHERE_DATASTORE", "VSPHERE_NETWORK"} {
			want := toJSON(t, template.render(map[string]string{name: marker}))
			for quoted, text := range map[string]string{`"*/Resources"`: "*/Resources", `'123'`: "123", `""`: "", `'it''s'`: "it's"} {
				assert.Equal(t, strings.ReplaceAll(want, marker, text), toJSON(t, template.render(map[string]string{name: quoted})), "%s=%s", name, quoted)
			}
		}
		empty := toJSON(t, template.render(map[string]string{"VSPHERE_DATASTORE": "", "VSPHERE_RESOURCE_POOL": ""}))
		assert.Regexp(t, `"datastore"(,"value")?:null`, empty)
		assert.Contains(t, empty, `"*/Resources"`)
	}
	region := toJSON(t, readTemplate(t, "cluster-template-hetzner-topology.yaml").render(map[string]string{"HCLOUD_REGION": `'nbg1'`}))
	assert.Contains(t, region, `"failureDomain":"nbg1"`)
}

// The values are from the guides of CAPV v1.16, CAPMOX v0.9, CAPM3 v1.13, CAPX v1.10, CAPH v1.1, CAPK v0.11, CAPA v2.11, CAPZ v1.26, CAPG v1.12
// and CAPO v0.14, as a shell exports them.
func TestTemplates_AcceptTheValuesOfTheProvidersGuides(t *testing.T) {
	t.Parallel()
	for _, tc := range []struct{ flavor, name, value, json string }{
		{flavor: "vsphere", name: "VSPHERE_RESOURCE_POOL", value: "*/Resources"},
		{flavor: "vsphere", name: "VSPHERE_NETWORK", value: "VM Network"},
		{flavor: "vsphere", name: "VSPHERE_SERVER", value: "10.0.0.1"},
		{flavor: "vsphere", name: "VSPHERE_FOLDER", value: "vm"},
		{"proxmox", "ALLOWED_NODES", "[pve1,pve2,pve3]", `["pve1","pve2","pve3"]`},
		{"proxmox", "TEMPLATE_VMID", "100", `:100`},
		{"metal3", "POD_CIDR", `"192.168.0.0/24"`, `["192.168.0.0/24"]`},
		{"metal3", "SERVICE_CIDR", `"10.96.0.0/12"`, `["10.96.0.0/12"]`},
		{flavor: "metal3", name: "IMAGE_CHECKSUM", value: "http://192.168.0.1/ubuntu.qcow2.sha256sum"},
		{"nutanix", "NUTANIX_INSECURE", "true", `:true`},
		{flavor: "nutanix", name: "NUTANIX_MACHINE_TEMPLATE_IMAGE_NAME", value: "rockylinux-9-kube-v1.35.3.qcow2"},
		{flavor: "hetzner", name: "HCLOUD_CONTROL_PLANE_MACHINE_TYPE", value: "cpx32"},
		{"kubevirt", "NODE_VM_IMAGE_TEMPLATE", "quay.io/capk/ubuntu-2404-container-disk:v1.32.1", `quay.io/capk/ubuntu-2404-container-disk:v1.32.1"`},
		{flavor: "aws", name: "AWS_SSH_KEY_NAME", value: "default"},
		{flavor: "azure", name: "AZURE_LOCATION", value: "centralus"},
		{flavor: "gcp", name: "GCP_PROJECT", value: "cluster-api-gcp-project"},
		{flavor: "openstack", name: "OPENSTACK_EXTERNAL_NETWORK_ID", value: "27635f93-583d-454e-9c6d-3d305e7f8a22"},
	} {
		for _, suffix := range []string{".yaml", "-topology.yaml"} {
			objs := readTemplate(t, "cluster-template-"+tc.flavor+suffix).render(map[string]string{tc.name: tc.value})
			assert.Contains(t, toJSON(t, objs), cmp.Or(tc.json, toJSON(t, tc.value)), "%s in %s", tc.name, tc.flavor+suffix)
		}
	}
}

func TestTemplates_ListTheirRequiredVariablesAndDefaults(t *testing.T) {
	t.Parallel()
	defaults, err := yamlprocessor.NewSimpleProcessor().GetVariableMap(readTemplate(t, "cluster-template-vsphere.yaml").content)
	require.NoError(t, err)
	assert.Equal(t, new("./vm"), defaults["VSPHERE_FOLDER"])
	assert.Contains(t, defaults, "VSPHERE_DATASTORE")
	assert.Nil(t, defaults["VSPHERE_DATASTORE"])
	assert.NotContains(t, defaults, "_UNSET_")
}

func TestTemplates_ClassVariablesStayText(t *testing.T) {
	t.Parallel()
	for name := range flavours {
		templates := objectsIn(t, filepath.Join(templatesFolder, "clusterclass-k3s-"+name+".yaml"))
		plain, topology := readTemplate(t, "cluster-template-"+name+".yaml"), readTemplate(t, "cluster-template-"+name+"-topology.yaml")
		for _, text := range awkwardTexts {
			values := map[string]string{}
			for _, variable := range topology.textVariables() {
				values[variable] = text
			}
			// The class quotes the interface in kube-vip's manifest, so that file differs in its form.
			delete(values, "VIP_NETWORK_INTERFACE")
			delete(values, "CLUSTER_NAME")
			cluster, class := &clusterv1.Cluster{}, &clusterv1.ClusterClass{}
			convert(t, one(t, topology.render(values), "cluster.x-k8s.io/v1beta2", "Cluster", "example").Object, cluster)
			convert(t, one(t, templates, "cluster.x-k8s.io/v1beta2", "ClusterClass", "k3s-"+name).Object, class)
			want := plain.render(values)
			t.Run(name+"/"+text, func(t *testing.T) { requireSameAsPlain(t, name, cluster, class, templates, want) })
		}
	}
}
