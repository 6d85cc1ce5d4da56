package manifests

import (
	"cmp"
	"context"
	"encoding/json"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"text/template"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	"sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/inline"
	patchvariables "sigs.k8s.io/cluster-api/core/reconcilers/topology/cluster/patches/variables"
	"sigs.k8s.io/yaml"
)

func TestTemplates_ClustersOfTheClusterClassesAreAccepted(t *testing.T) {
	for name := range flavours {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			namespace := env.Namespace(t)
			objs := objectsIn(t, filepath.Join(templatesFolder, "clusterclass-k3s-"+name+".yaml"))
			requireReferences(t, objs)
			for _, obj := range objs {
				obj.SetNamespace(namespace)
			}
			requireAccepted(t, namespace, objs)
			made := generate(t, namespace, "cluster-template-"+name+"-topology.yaml")
			requireAccepted(t, namespace, made)

			cluster, class := &clusterv1.Cluster{}, &clusterv1.ClusterClass{}
			convert(t, one(t, made, "cluster.x-k8s.io/v1beta2", "Cluster", "example").Object, cluster)
			convert(t, one(t, objs, "cluster.x-k8s.io/v1beta2", "ClusterClass", cluster.Spec.Topology.ClassRef.Name).Object, class)
			assert.Equal(t, "v1.36.5+k3s1", cluster.Spec.Topology.Version)
			for _, deployment := range cluster.Spec.Topology.Workers.MachineDeployments {
				assert.Equal(t, class.Spec.Workers.MachineDeployments[0].Class, deployment.Class)
			}
			requireRangesOfTheCluster(t, class)
			requireSameAsPlain(t, name, cluster, class, objs, generate(t, namespace, "cluster-template-"+name+".yaml"))
		})
	}
}

// A Cluster of the class of v0.6.0 may have empty variables, which CAPV's v1beta2 refuses as fields, and has no cloneMode.
// A changed machine template would replace its Machines.
func TestTemplates_VSphereClassKeepsTheMachinesOfExistingClusters(t *testing.T) {
	t.Parallel()
	objs := objectsIn(t, filepath.Join(templatesFolder, "clusterclass-k3s-vsphere.yaml"))
	cluster, class := &clusterv1.Cluster{}, &clusterv1.ClusterClass{}
	convert(t, one(t, objs, "cluster.x-k8s.io/v1beta2", "ClusterClass", "k3s-vsphere").Object, class)
	for _, variable := range class.Spec.Variables {
		schema := variable.Schema.OpenAPIV3Schema
		value := cmp.Or(schema.Default, schema.Example)
		if variable.Name == "tlsThumbprint" {
			value = &apiextensionsv1.JSON{Raw: []byte(`""`)}
		}
		if value != nil {
			cluster.Spec.Topology.Variables = append(cluster.Spec.Topology.Variables, clusterv1.ClusterVariable{Name: variable.Name, Value: *value})
		}
	}
	machines := one(t, objs, "infrastructure.cluster.x-k8s.io/v1beta2", "VSphereMachineTemplate", "k3s-vsphere-control-plane")
	assert.NotContains(t, toJSON(t, machines), `""`)
	patch(t, cluster, class, machines,
		runtimehooksv1.HolderReference{Kind: "KThreesControlPlane", FieldPath: "spec.machineTemplate.spec.infrastructureRef"}, `{}`)
	assert.JSONEq(t, `{"template": {"spec": {
		"server": "vcenter.example.com", "datacenter": "dc", "datastore": "store", "template": "ubuntu", "cloneMode": "linkedClone",
		"numCPUs": 2, "memoryMiB": 4096, "diskGiB": 40, "network": {"devices": [{"networkName": "net", "dhcp4": true}]}
	}}}`, toJSON(t, machines.Object["spec"]))
}

// requireRangesOfTheCluster checks that servers get the ranges of the Cluster, and K3s' own if it has none.
func requireRangesOfTheCluster(t *testing.T, class *clusterv1.ClusterClass) {
	t.Helper()
	patches := map[string]clusterv1.ClusterClassPatch{}
	for _, patch := range class.Spec.Patches {
		patches[patch.Definitions[0].JSONPatches[0].Path] = patch
	}
	for field, builtin := range map[string]string{"clusterCidr": "pods", "serviceCidr": "services"} {
		patch, found := patches["/spec/template/spec/kthreesConfigSpec/serverConfig/"+field]
		require.True(t, found, field)
		for network, enabled := range map[string]string{`{}`: "", `{"network":{"` + builtin + `":["10.52.0.0/16"]}}`: "true"} {
			values := map[string]any{}
			require.NoError(t, yaml.Unmarshal([]byte(`{"builtin":{"cluster":`+network+`}}`), &values))
			var out strings.Builder
			require.NoError(t, template.Must(template.New(field).Parse(patch.EnabledIf)).Execute(&out, values))
			assert.Equal(t, enabled, out.String(), "%s of a cluster with %s", field, network)
		}
	}
}

// requireSameAsPlain has Cluster API's own code patch the templates of a class for a Cluster, and compares the result with
// the objects of the plain template.
func requireSameAsPlain(t *testing.T, name string, cluster *clusterv1.Cluster, class *clusterv1.ClusterClass, templates, plain []*unstructured.Unstructured) {
	t.Helper()
	flavour := flavours[name]
	infrastructure := "infrastructure.cluster.x-k8s.io/" + flavour.infrastructure
	const servers = `{"controlPlane":{"machineTemplate":{"infrastructureRef":{"name":"example-control-plane"}}}}`
	const workers = `{"machineDeployment":{"class":"worker","infrastructureRef":{"name":"example-md-0"}}}`
	for _, c := range []struct {
		apiVersion, kind, name string
		holder, path, builtin  string
		plain                  *unstructured.Unstructured
	}{
		{
			infrastructure, flavour.cluster + "Template", "", "Cluster", "spec.infrastructureRef", `{}`,
			one(t, plain, infrastructure, flavour.cluster, "example"),
		},
		{
			"controlplane.cluster.x-k8s.io/v1beta4", "KThreesControlPlaneTemplate", "", "Cluster", "spec.controlPlaneRef", servers,
			one(t, plain, "controlplane.cluster.x-k8s.io/v1beta4", "KThreesControlPlane", "example-control-plane"),
		},
		{
			infrastructure, flavour.machine, "-control-plane", "KThreesControlPlane", "spec.machineTemplate.spec.infrastructureRef", servers,
			one(t, plain, infrastructure, flavour.machine, "example-control-plane"),
		},
		{
			"bootstrap.cluster.x-k8s.io/v1beta4", "KThreesConfigTemplate", "-worker", "MachineDeployment", "spec.template.spec.bootstrap.configRef", workers,
			one(t, plain, "bootstrap.cluster.x-k8s.io/v1beta4", "KThreesConfigTemplate", "example-md-0"),
		},
		{
			infrastructure, flavour.machine, "-worker", "MachineDeployment", "spec.template.spec.infrastructureRef", workers,
			one(t, plain, infrastructure, flavour.machine, "example-md-0"),
		},
	} {
		if name == "azure" && c.kind == "AzureClusterTemplate" {
			continue // It has fewer fields than an AzureCluster.
		}
		// The name can end in a revision.
		i := slices.IndexFunc(templates, func(template *unstructured.Unstructured) bool {
			return template.GetAPIVersion() == c.apiVersion && template.GetKind() == c.kind && strings.HasPrefix(template.GetName(), "k3s-"+name+c.name)
		})
		require.GreaterOrEqual(t, i, 0, c.kind)
		made := templates[i].DeepCopy()
		patch(t, cluster, class, made, runtimehooksv1.HolderReference{Kind: c.holder, FieldPath: c.path}, c.builtin)
		want, _, err := unstructured.NestedMap(c.plain.Object, "spec")
		require.NoError(t, err)
		got, _, err := unstructured.NestedMap(made.Object, "spec")
		require.NoError(t, err)
		switch c.kind {
		case "KThreesControlPlaneTemplate":
			assert.Equal(t, configAt(t, c.plain, "spec", "kthreesConfigSpec"), configAt(t, made, "spec", "template", "spec", "kthreesConfigSpec"))
			continue
		case "KThreesConfigTemplate":
			assert.Equal(t, configAt(t, c.plain, "spec", "template", "spec"), configAt(t, made, "spec", "template", "spec"))
			continue
		case flavour.cluster + "Template":
			if want == nil {
				// The plain template has the endpoint in the Cluster.
				example := one(t, plain, "cluster.x-k8s.io/v1beta2", "Cluster", "example")
				want = map[string]any{"controlPlaneEndpoint": example.Object["spec"].(map[string]any)["controlPlaneEndpoint"]}
			}
			want = map[string]any{"template": map[string]any{"spec": want}}
		}
		assert.JSONEq(t, toJSON(t, want), toJSON(t, got), c.kind)
	}
}

// patch changes a template as the topology controller does.
func patch(
	t *testing.T, cluster *clusterv1.Cluster, class *clusterv1.ClusterClass, obj *unstructured.Unstructured, holder runtimehooksv1.HolderReference, builtin string,
) {
	t.Helper()
	defined := map[string]bool{}
	for _, variable := range class.Spec.Variables {
		defined[variable.Name] = true
	}
	global, err := patchvariables.Global(cluster.Spec.Topology, cluster, defined)
	require.NoError(t, err)
	for i := range class.Spec.Patches {
		answer, err := inline.NewGenerator(&class.Spec.Patches[i]).Generate(context.Background(), cluster, &runtimehooksv1.GeneratePatchesRequest{
			Variables: global,
			Items: []runtimehooksv1.GeneratePatchesRequestItem{{
				UID: types.UID("1"), HolderReference: holder, Object: runtime.RawExtension{Object: obj},
				Variables: []runtimehooksv1.Variable{{Name: "builtin", Value: apiextensionsv1.JSON{Raw: []byte(builtin)}}},
			}},
		})
		require.NoError(t, err, class.Spec.Patches[i].Name)
		for _, item := range answer.Items {
			var changes []struct {
				Op, Path string
				Value    any
			}
			require.NoError(t, json.Unmarshal(item.Patch, &changes))
			for _, change := range changes {
				path := strings.Split(change.Path, "/")[1:]
				parent, found, err := unstructured.NestedFieldNoCopy(obj.Object, path[:len(path)-1]...)
				require.NoError(t, err)
				require.True(t, found, "%s has no parent in the template", change.Path)
				fields, name := parent.(map[string]any), path[len(path)-1]
				if change.Op == "remove" {
					require.Contains(t, fields, name)
					delete(fields, name)
					continue
				}
				require.Equal(t, "add", change.Op)
				fields[name] = change.Value
			}
		}
	}
}

func toJSON(t *testing.T, value any) string {
	t.Helper()
	content, err := json.Marshal(value)
	require.NoError(t, err)
	return string(content)
}
