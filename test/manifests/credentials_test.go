package manifests

import (
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	k8slabels "k8s.io/apimachinery/pkg/labels"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/cmd/clusterctl/client/yamlprocessor"
	"sigs.k8s.io/yaml"
)

var credentialVariable = regexp.MustCompile(`_CCM_|PASSWORD|CREDENTIAL|TOKEN|SECRET($|_KEY)|CLOUDS?_YAML`)

// A credential could reach bootstrap data through a variable, also of a class, or through a reference to a Secret.
func TestTemplates_KeepCredentialsOutOfBootstrapData(t *testing.T) {
	t.Parallel()
	forEachTemplate(t, func(t *testing.T, template clusterTemplate) {
		t.Helper()
		names, err := yamlprocessor.NewSimpleProcessor().GetVariables(template.content)
		require.NoError(t, err)
		values := map[string]string{}
		for _, name := range names {
			if credentialVariable.MatchString(name) {
				values[name] = marker
			}
		}
		for _, obj := range template.render(values) {
			if obj.Object["type"] != string(addonsv1.ClusterResourceSetSecretType) {
				assert.NotRegexp(t, marker+"|contentFrom", toJSON(t, obj), "%s %s", obj.GetKind(), obj.GetName())
			}
		}
	})
	paths, err := filepath.Glob(filepath.Join(templatesFolder, "clusterclass-*.yaml"))
	require.NoError(t, err)
	require.NotEmpty(t, paths)
	for _, path := range paths {
		objs, class := objectsIn(t, path), &clusterv1.ClusterClass{}
		convert(t, objs[0].Object, class)
		// This patch applies only if the user names a Secret.
		class.Spec.Patches = slices.DeleteFunc(class.Spec.Patches, func(patch clusterv1.ClusterClassPatch) bool { return patch.Name == "registries" })
		assert.NotContains(t, toJSON(t, class)+toJSON(t, objs[1:]), "contentFrom", path)
	}
}

// cloudConf has OpenStack's cloud controller manager read the credentials from a file beside it.
const cloudConf = `[Global]
use-clouds = true
clouds-file = /etc/config/clouds.yaml
cloud = cloud
[LoadBalancer]
floating-network-id = 00000000-0000-0000-0000-000000000000
`

func TestTemplates_CloudControllersGetTheirCredentials(t *testing.T) {
	t.Parallel()
	for flavor, want := range map[string]struct {
		secret string
		data   map[string]string
	}{
		"nutanix":   {"nutanix-creds", map[string]string{"credentials": "credentials"}},
		"openstack": {"cloud-config", map[string]string{"clouds.yaml": "clouds", "cloud.conf": cloudConf}},
		"vsphere":   {"vsphere-credentials", map[string]string{"vcenter.example.com.username": "username", "vcenter.example.com.password": "password"}},
	} {
		for _, suffix := range []string{".yaml", "-topology.yaml"} {
			objs := readTemplate(t, "cluster-template-"+flavor+suffix).render(nil)
			assert.Equal(t, want.data, deliveredSecret(t, objs, want.secret), flavor+suffix)
		}
	}
}

// CAPZ derives the names of the resource group, the network, the security group and the route table from that of the AzureCluster.
func TestTemplates_AzureCloudControllerGetsTheNamesOfItsCluster(t *testing.T) {
	t.Parallel()
	const apiVersion = "infrastructure.cluster.x-k8s.io/v1beta1"
	templates, class := objectsIn(t, filepath.Join(templatesFolder, "clusterclass-k3s-azure.yaml")), &clusterv1.ClusterClass{}
	convert(t, templates[0].Object, class)
	assert.Equal(t, "{{ .cluster.name }}", class.Spec.Infrastructure.Naming.Template)

	plain := readTemplate(t, "cluster-template-azure.yaml").render(nil)
	topology := readTemplate(t, "cluster-template-azure-topology.yaml").render(nil)
	for _, tc := range []struct {
		objs    []*unstructured.Unstructured
		cluster *unstructured.Unstructured
	}{
		{plain, one(t, plain, apiVersion, "AzureCluster", "example")},
		{topology, one(t, templates, apiVersion, "AzureClusterTemplate", class.Spec.Infrastructure.TemplateRef.Name)},
	} {
		var config struct{ AADClientSecret, ResourceGroup, VnetName, SubnetName string }
		require.NoError(t, yaml.Unmarshal([]byte(deliveredSecret(t, tc.objs, "azure-cloud-provider")["cloud-config"]), &config))
		assert.Equal(t, "client-secret", config.AADClientSecret)
		assert.Equal(t, "example", config.ResourceGroup)
		assert.Equal(t, "example-vnet", config.VnetName)
		assert.Regexp(t, `"name":"`+config.SubnetName+`",("natGateway":{[^}]*},)?"role":"node"`, toJSON(t, tc.cluster))
	}
}

// deliveredSecret returns the data of the Secret that a template's ClusterResourceSet creates, as an API server would store it.
func deliveredSecret(t *testing.T, objs []*unstructured.Unstructured, name string) map[string]string {
	t.Helper()
	set, resource := &addonsv1.ClusterResourceSet{}, &corev1.Secret{}
	convert(t, one(t, objs, addonsv1.GroupVersion.String(), "ClusterResourceSet", "example-addons").Object, set)
	selector, err := metav1.LabelSelectorAsSelector(&set.Spec.ClusterSelector)
	require.NoError(t, err)
	assert.True(t, selector.Matches(k8slabels.Set(one(t, objs, clusterv1.GroupVersion.String(), "Cluster", "example").GetLabels())))
	assert.True(t, strings.HasSuffix(selector.String(), "=example"), "it must not select other Clusters")
	require.Len(t, set.Spec.Resources, 1)
	convert(t, one(t, objs, "v1", set.Spec.Resources[0].Kind, set.Spec.Resources[0].Name).Object, resource)
	assert.Equal(t, addonsv1.ClusterResourceSetSecretType, resource.Type)

	obj, secret := one(t, decode(t, []byte(resource.StringData["addons.yaml"])), "v1", "Secret", name), &corev1.Secret{}
	assert.Equal(t, metav1.NamespaceSystem, obj.GetNamespace())
	obj.SetNamespace(env.Namespace(t))
	require.NoError(t, env.Client.Create(t.Context(), obj))
	convert(t, obj.Object, secret)
	data := map[string]string{}
	for key, value := range secret.Data {
		data[key] = string(value)
	}
	return data
}
