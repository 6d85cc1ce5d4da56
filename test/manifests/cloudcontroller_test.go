package manifests

import (
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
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

// cloudConf has OpenStack's cloud controller manager read the credentials from a file beside it.
const cloudConf = `[Global]
use-clouds = true
clouds-file = /etc/config/clouds.yaml
cloud = cloud
[LoadBalancer]
floating-network-id = 00000000-0000-0000-0000-000000000000
`

// The command that a server runs makes the Secret that the cloud controller manager reads, also a second time.
func TestTemplates_CloudControllersGetTheirCredentials(t *testing.T) {
	t.Parallel()
	const folder = "/etc/cloud-controller-manager"
	for name, want := range map[string]struct {
		secret string
		data   map[string]string
	}{
		"nutanix":   {"nutanix-creds", map[string]string{"credentials": "from credentials"}},
		"openstack": {"cloud-config", map[string]string{"clouds.yaml": "from clouds.yaml", "cloud.conf": cloudConf}},
		"vsphere":   {"vsphere-credentials", map[string]string{"vcenter.example.com.username": "from username", "vcenter.example.com.password": "from password"}},
	} {
		t.Run(name, func(t *testing.T) {
			namespace, directory := env.Namespace(t), t.TempDir()
			objs := generate(t, namespace, "cluster-template-"+name+".yaml")
			server := configAt(t, one(t, objs, "controlplane.cluster.x-k8s.io/v1beta4", "KThreesControlPlane", "example-control-plane"), "spec", "kthreesConfigSpec")
			credentials := filepath.Join(directory, "credentials")
			require.NoError(t, os.Mkdir(credentials, 0o700))
			for _, file := range server.Files {
				if filepath.Dir(file.Path) != folder {
					continue
				}
				if file.Content == "" {
					assert.Equal(t, "example-cloud", file.ContentFrom.Secret.Name)
					file.Content = "from " + file.ContentFrom.Secret.Key
				}
				require.NoError(t, os.WriteFile(filepath.Join(credentials, filepath.Base(file.Path)), []byte(file.Content), 0o600))
			}
			require.Len(t, server.PostK3sCommands, 1)
			command := strings.NewReplacer(folder, credentials, "kube-system", namespace).Replace(server.PostK3sCommands[0])
			for range 2 {
				runShell(t, namespace, directory, `k3s() { shift; command kubectl "$@"; }; sleep() { exit 1; }; `+command)
			}
			secret := &corev1.Secret{}
			require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: namespace, Name: want.secret}, secret))
			got := map[string]string{}
			for key, value := range secret.Data {
				got[key] = string(value)
			}
			assert.Equal(t, want.data, got)
		})
	}
}
