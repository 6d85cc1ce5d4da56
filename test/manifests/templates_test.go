package manifests

import (
	"context"
	"encoding/base64"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"

	"github.com/capk3s/capk3s/test/programs"
)

// flavour is what a template must make of its infrastructure: docs/templates.md has the same in a table.
type flavour struct {
	// infrastructure is the API version of its objects, cluster and machine are their kinds.
	infrastructure, cluster, machine string
	// providerID and cloudProvider are what all nodes are told. Where both are empty, the infrastructure provider sets
	// the provider id.
	providerID, cloudProvider string
	// nodeName is set where the cloud controller manager finds a machine by the name of its Node.
	nodeName string
	// serverFiles and workerFiles are what the cloud controller manager reads on the machines.
	serverFiles, workerFiles []bootstrapv1.File
	// nodeLabels are those by which the infrastructure provider finds the Nodes.
	nodeLabels []string
	// endpoint is true if the machines hold the endpoint's address themselves.
	endpoint bool
	// chart is that of the cloud controller manager.
	chart string
	// existingHosts is true for a flavor without health checks.
	existingHosts bool
}

const external = "external"

var flavours = map[string]flavour{
	"docker": {infrastructure: "v1beta2", cluster: "DevCluster", machine: "DevMachineTemplate"},
	"aws": {
		infrastructure: "v1beta2", cluster: "AWSCluster", machine: "AWSMachineTemplate", cloudProvider: external,
		chart:    "aws-cloud-controller-manager",
		nodeName: "{{ ds.meta_data.local_hostname }}",
	},
	"azure": {
		infrastructure: "v1beta1", cluster: "AzureCluster", machine: "AzureMachineTemplate", cloudProvider: external,
		chart: "cloud-provider-azure",
	},
	"existing-hosts": {infrastructure: "v1alpha1", cluster: "KThreesSSHCluster", machine: "KThreesSSHMachineTemplate", endpoint: true, existingHosts: true},
	"gcp": {
		infrastructure: "v1beta1", cluster: "GCPCluster", machine: "GCPMachineTemplate",
		nodeName:    "{{ v1.local_hostname }}",
		providerID:  "gce://project/{{ v1.availability_zone }}/{{ v1.local_hostname }}",
		serverFiles: metadataRule("k3s"), workerFiles: metadataRule("k3s-agent"),
	},
	"hetzner": {
		infrastructure: "v1beta1", cluster: "HetznerCluster", machine: "HCloudMachineTemplate", cloudProvider: external,
		chart: "hcloud-cloud-controller-manager", serverFiles: metadataRule("k3s"), workerFiles: metadataRule("k3s-agent"),
	},
	"kubevirt": {infrastructure: "v1alpha1", cluster: "KubevirtCluster", machine: "KubevirtMachineTemplate"},
	"metal3": {
		infrastructure: "v1beta2", cluster: "Metal3Cluster", machine: "Metal3MachineTemplate", endpoint: true,
		nodeLabels: []string{"metal3.io/uuid={{ ds.meta_data.uuid }}"},
	},
	"nutanix": {
		infrastructure: "v1beta1", cluster: "NutanixCluster", machine: "NutanixMachineTemplate", cloudProvider: external,
		chart: "nutanix-cloud-provider", endpoint: true,
	},
	"openstack": {
		infrastructure: "v1beta1", cluster: "OpenStackCluster", machine: "OpenStackMachineTemplate", cloudProvider: external,
		nodeName: "{{ v1.local_hostname }}", providerID: "openstack:///{{ v1.instance_id }}",
		chart: "openstack-cloud-controller-manager", serverFiles: metadataRule("k3s"), workerFiles: metadataRule("k3s-agent"),
	},
	"proxmox": {
		infrastructure: "v1alpha2", cluster: "ProxmoxCluster", machine: "ProxmoxMachineTemplate",
		providerID: "proxmox://{{ ds.meta_data.instance_id }}", endpoint: true,
	},
	"vsphere": {
		infrastructure: "v1beta2", cluster: "VSphereCluster", machine: "VSphereMachineTemplate", cloudProvider: external,
		chart: "vsphere-cpi", endpoint: true,
	},
}

// metadataRule keeps pods from reading the bootstrap data from the cloud's metadata service.
func metadataRule(service string) []bootstrapv1.File {
	return []bootstrapv1.File{{
		Path:    "/etc/systemd/system/" + service + ".service.d/metadata.conf",
		Content: "[Service]\nExecStartPre=-/sbin/ip rule add pref 100 protocol kernel iif cni0 to 169.254.169.254 ipproto tcp dport 80 prohibit\n",
	}}
}

const podCIDR, serviceCIDR = "10.52.0.0/16", "10.53.0.0/16"

// templateVariables are the values of those variables that have no default, and ranges and a port that differ from the defaults.
var templateVariables = exampleValues()

func exampleValues() map[string]string {
	values := map[string]string{"POD_CIDR": podCIDR, "SERVICE_CIDR": serviceCIDR, "CONTROL_PLANE_NODE_PORT": "31000"}
	for name := range flavours {
		source, err := os.ReadFile("../../hack/templates/providers/" + name + ".yaml")
		utilruntime.Must(err)
		var provider struct{ Examples map[string]any }
		utilruntime.Must(yaml.Unmarshal(source, &provider))
		for variable, value := range provider.Examples {
			values[variable] = fmt.Sprint(value)
		}
	}
	return values
}

const templatesFolder = "../../config/templates"

// Who adds a flavour adds it here, too, and to the docs.
func TestTemplates_AreAllTested(t *testing.T) {
	doc, err := os.ReadFile("../../docs/templates.md")
	require.NoError(t, err)
	all := slices.Collect(maps.Keys(flavours))
	for name := range hostedFlavors {
		all = append(all, name+hostedSuffix)
	}
	var names, files []string
	for _, name := range all {
		names = append(names, "cluster-template-"+name+".yaml", "cluster-template-"+name+"-topology.yaml", "clusterclass-k3s-"+name+".yaml")
		assert.Contains(t, string(doc), "\n| `"+name+"` |")
	}
	entries, err := os.ReadDir(templatesFolder)
	require.NoError(t, err)
	for _, entry := range entries {
		files = append(files, entry.Name())
	}
	assert.ElementsMatch(t, names, files)
}

func TestTemplates_MakeClustersThatAreAccepted(t *testing.T) {
	for name, want := range flavours {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			namespace := env.Namespace(t)
			objs := generate(t, namespace, "cluster-template-"+name+".yaml")
			requireAccepted(t, namespace, objs)
			requireReferences(t, objs)

			infrastructure := "infrastructure.cluster.x-k8s.io/" + want.infrastructure
			one(t, objs, infrastructure, want.cluster, "example")
			servers := one(t, objs, "controlplane.cluster.x-k8s.io/v1beta4", "KThreesControlPlane", "example-control-plane")
			workers := one(t, objs, "bootstrap.cluster.x-k8s.io/v1beta4", "KThreesConfigTemplate", "example-md-0")
			for _, role := range []string{"control-plane", "md-0"} {
				one(t, objs, infrastructure, want.machine, "example-"+role)
				if !want.existingHosts {
					one(t, objs, "cluster.x-k8s.io/v1beta2", "MachineHealthCheck", "example-"+role)
				}
			}
			server, worker := configAt(t, servers, "spec", "kthreesConfigSpec"), configAt(t, workers, "spec", "template", "spec")
			for _, config := range []bootstrapv1.KThreesConfigSpec{server, worker} {
				assert.Equal(t, want.nodeName, config.AgentConfig.NodeName)
				assert.Equal(t, want.providerID, config.AgentConfig.ProviderID)
				assert.Equal(t, want.cloudProvider, config.AgentConfig.CloudProvider)
				assert.Equal(t, want.nodeLabels, config.AgentConfig.NodeLabels)
			}
			require.NotNil(t, server.ServerConfig.DisableCloudController)
			assert.True(t, *server.ServerConfig.DisableCloudController)
			assert.Equal(t, []string{podCIDR}, server.ServerConfig.ClusterCidr)
			assert.Equal(t, []string{serviceCIDR}, server.ServerConfig.ServiceCidr)
			cluster := &clusterv1.Cluster{}
			convert(t, one(t, objs, "cluster.x-k8s.io/v1beta2", "Cluster", "example").Object, cluster)
			assert.Equal(t, server.ServerConfig.ClusterCidr, cluster.Spec.ClusterNetwork.Pods.CIDRBlocks)
			assert.Equal(t, server.ServerConfig.ServiceCidr, cluster.Spec.ClusterNetwork.Services.CIDRBlocks)
			assert.Equal(t, want.workerFiles, worker.Files)
			assert.Subset(t, server.Files, want.serverFiles)
			if want.endpoint {
				requireVirtualAddress(t, namespace, server)
			}
			if want.chart != "" {
				requireChart(t, namespace, want.chart, server)
			}
			replicas, _, err := unstructured.NestedInt64(servers.Object, "spec", "replicas")
			require.NoError(t, err)
			assert.EqualValues(t, 3, replicas)
		})
	}
}

// vSphere does not resize the disk of a linked clone.
func TestTemplates_VSphereMakesFullClones(t *testing.T) {
	t.Parallel()
	objs := generate(t, "default", "cluster-template-vsphere.yaml")
	for _, name := range []string{"example-control-plane", "example-md-0"} {
		assert.Contains(t, toJSON(t, one(t, objs, "infrastructure.cluster.x-k8s.io/v1beta2", "VSphereMachineTemplate", name)), `"cloneMode":"fullClone"`)
	}
}

// Each of these settings avoids a fault of the provider on first use. hack/templates/providers has the reasons.
func TestTemplates_HaveTheSettingsThatTheirProvidersNeed(t *testing.T) {
	t.Parallel()
	for name, settings := range map[string][]string{
		"aws":       {`"insecureSkipSecretsManager":false`},
		"azure":     {`cloudConfig: \"\"`, `cloudConfigSecretName: azure-cloud-provider`, `enableDynamicReloading: \"true\"`},
		"proxmox":   {`"tags":["capk3s"]`, `"skipCloudInitStatus":true`, `"allowedNodes":[]`},
		"vsphere":   {`"disableClusterModule":true`},
		"kubevirt":  {`"accessModes":["ReadWriteOnce"]`},
		"nutanix":   {`ignoredNodeIPs: [\"192.0.2.10\"]`},
		"openstack": {`"controlPlaneNodesSecurityGroupRules"`},
	} {
		rendered := toJSON(t, readTemplate(t, "cluster-template-"+name+".yaml").render(nil))
		for _, setting := range settings {
			assert.Contains(t, rendered, setting, name)
		}
	}

	key, err := base64.StdEncoding.DecodeString(templateVariables["AZURE_SSH_PUBLIC_KEY_B64"])
	require.NoError(t, err)
	_, _, _, _, err = ssh.ParseAuthorizedKey(key) //nolint:dogsled // Only the syntax matters.
	assert.NoError(t, err, "the provider parses the example in the class' templates")
}

// generate renders a template with clusterctl, as a user would.
func generate(t *testing.T, namespace, file string) []*unstructured.Unstructured {
	t.Helper()
	config := filepath.Join(t.TempDir(), "clusterctl.yaml")
	content, err := yaml.Marshal(templateVariables)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(config, content, 0o600))
	servers := "3"
	if strings.Contains(file, hostedSuffix) {
		servers = "1" // The templates use SQLite.
	}
	return decode(t, outputOf(t, exec.Command(programs.Require(t, "clusterctl"), "generate", "cluster", "example",
		"--from", filepath.Join(templatesFolder, file), "--config", config, "--target-namespace", namespace,
		"--kubernetes-version", "v1.36.5+k3s1", "--control-plane-machine-count", servers, "--worker-machine-count", "2")))
}

// outputOf runs a command with clusterctl, which finds no configuration but what it is given.
func outputOf(t *testing.T, cmd *exec.Cmd, variables ...string) []byte {
	t.Helper()
	cmd.Env = append(variables, "HOME="+t.TempDir(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	return out
}

// requireAccepted lets the API server check the objects of kinds that it knows, unknown fields included: all but those
// of infrastructure providers whose CRDs it doesn't have.
func requireAccepted(t *testing.T, namespace string, objs []*unstructured.Unstructured) {
	t.Helper()
	strict := client.WithFieldValidation(env.Client, "Strict")
	known, err := infrastructureKinds()
	require.NoError(t, err)
	for _, obj := range objs {
		assert.Equal(t, namespace, obj.GetNamespace(), obj.GetName())
		if obj.GroupVersionKind().Group == "infrastructure.cluster.x-k8s.io" && !strings.HasPrefix(obj.GetKind(), "Sandbox") &&
			!slices.Contains(known, obj.GetKind()) {
			continue
		}
		require.NoError(t, strict.Create(context.Background(), obj.DeepCopy(), client.DryRunAll), "%s %s", obj.GetKind(), obj.GetName())
	}
}

// requireReferences checks that what an object refers to is among the objects, and that each object but the top ones is
// referred to.
func requireReferences(t *testing.T, objs []*unstructured.Unstructured) {
	t.Helper()
	roots := []string{"Cluster", "ClusterClass", "MachineDeployment", "MachineHealthCheck", "ClusterResourceSet", "ConfigMap", "Secret"}
	named := map[string]bool{}
	for _, obj := range objs {
		named[obj.GetKind()+" "+obj.GetName()] = false
	}
	for _, obj := range objs {
		walk(obj.Object["spec"], func(key string, ref map[string]any) {
			kind, _ := ref["kind"].(string)
			name, _ := ref["name"].(string)
			switch key {
			case "controlPlaneRef", "infrastructureRef", "configRef", "templateRef":
			default:
				return
			}
			assert.Contains(t, named, kind+" "+name, "%s of %s", key, obj.GetName())
			named[kind+" "+name] = true
		})
	}
	for name, referred := range named {
		kind, _, _ := strings.Cut(name, " ")
		assert.True(t, referred || slices.Contains(roots, kind), "nobody refers to %s", name)
	}
}

func walk(value any, visit func(key string, value map[string]any)) {
	switch value := value.(type) {
	case map[string]any:
		for key, inner := range value {
			if object, ok := inner.(map[string]any); ok {
				visit(key, object)
			}
			walk(inner, visit)
		}
	case []any:
		for _, inner := range value {
			walk(inner, visit)
		}
	}
}

// requireVirtualAddress checks the pod that holds the endpoint's address.
func requireVirtualAddress(t *testing.T, namespace string, config bootstrapv1.KThreesConfigSpec) {
	t.Helper()
	objs := decode(t, []byte(fileAt(t, config, "/var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml")))
	require.Len(t, objs, 1)
	objs[0].SetNamespace(namespace)
	requireAccepted(t, namespace, objs)
	pod := &corev1.Pod{}
	convert(t, objs[0].Object, pod)
	require.Equal(t, []corev1.HostAlias{{IP: "127.0.0.1", Hostnames: []string{"kubernetes"}}}, pod.Spec.HostAliases, "it calls this name")
	require.Contains(t, pod.Spec.Containers[0].Env, corev1.EnvVar{Name: "address", Value: templateVariables["CONTROL_PLANE_ENDPOINT_IP"]})
	require.Equal(t, &corev1.SELinuxOptions{Type: "spc_t"}, pod.Spec.Containers[0].SecurityContext.SELinuxOptions)
}

func fileAt(t *testing.T, config bootstrapv1.KThreesConfigSpec, path string) string {
	t.Helper()
	i := slices.IndexFunc(config.Files, func(file bootstrapv1.File) bool { return file.Path == path })
	require.GreaterOrEqual(t, i, 0, path)
	return config.Files[i].Content
}

// one returns the object of that kind and name.
func one(t *testing.T, objs []*unstructured.Unstructured, apiVersion, kind, name string) *unstructured.Unstructured {
	t.Helper()
	for _, obj := range objs {
		if obj.GetAPIVersion() == apiVersion && obj.GetKind() == kind && obj.GetName() == name {
			return obj
		}
	}
	require.Failf(t, "missing", "%s %s %s", apiVersion, kind, name)
	return nil
}

func configAt(t *testing.T, obj *unstructured.Unstructured, fields ...string) bootstrapv1.KThreesConfigSpec {
	t.Helper()
	config := bootstrapv1.KThreesConfigSpec{}
	content, _, err := unstructured.NestedMap(obj.Object, fields...)
	require.NoError(t, err)
	convert(t, content, &config)
	return config
}

func convert(t *testing.T, from map[string]any, to any) {
	t.Helper()
	content, err := yaml.Marshal(from)
	require.NoError(t, err)
	require.NoError(t, yaml.UnmarshalStrict(content, to))
}
