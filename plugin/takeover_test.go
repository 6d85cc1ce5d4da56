package plugin_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/test/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/clusterapik3s"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/tier"
)

// takeover holds the fields of the JSON plan that the tests read.
type takeover struct {
	MachinesToReplace int
	Clusters          []struct {
		Cluster           string
		Paused            bool
		Servers, Workers  int
		MachinesToReplace []string
		Findings          []struct{ About, Problem, Action string }
	}
}

// The API server has the CRDs of cluster-api-k3s. The end-to-end tests cover the comparison of the Secrets with the servers.
func TestTakeoverPlan_ReportsTheOperatorsActions(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	older := startOlder(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, older.KubeConfig, 0o600))
	const version = "v1.33.5+k3s1"
	for name, tc := range map[string]struct {
		change   func(controlPlane, config, workers map[string]any, machine *clusterv1.Machine)
		template string
		replaced []string
		servers  int
		says     string
	}{
		"a template that is gone": {
			change:   func(_, _, _ map[string]any, _ *clusterv1.Machine) {},
			template: "gone",
			servers:  1,
			says:     "KThreesConfigTemplate gone does not exist",
		},
		"in good order": {change: func(_, _, _ map[string]any, _ *clusterv1.Machine) {}, servers: 1},
		"defaults written out": {change: func(_, config, _ map[string]any, _ *clusterv1.Machine) {
			config["version"], config["serverConfig"] = version, map[string]any{"disableCloudController": true, "cloudProviderName": "external"}
		}, servers: 1},
		"a rollout that was due": {change: func(controlPlane, _, _ map[string]any, _ *clusterv1.Machine) {
			controlPlane["version"] = "v1.34.1+k3s1"
		}, replaced: []string{"server"}, servers: 1, says: "Version v1.33.5+k3s1, v1.34.1+k3s1 required"},
		"a rollout that is unsafe for etcd": {change: func(controlPlane, _, _ map[string]any, _ *clusterv1.Machine) {
			controlPlane["version"] = "v1.33.13+k3s1"
		}, replaced: []string{"server"}, servers: 1, says: "until you set spec.version to v1.33.7+k3s3"},
		"a setting that is refused": {change: func(controlPlane, _, _ map[string]any, _ *clusterv1.Machine) {
			controlPlane["replicas"] = int64(2)
		}, servers: 1, says: "spec.replicas"},
		"a setting of workers that is refused": {change: func(_, _, workers map[string]any, _ *clusterv1.Machine) {
			workers["preK3sCommands"] = []any{""}
		}, servers: 1, says: "KThreesConfigTemplate workers: spec.preK3sCommands[0]"},
		"a command that changes its meaning": {change: func(_, _, workers map[string]any, _ *clusterv1.Machine) {
			workers["preK3sCommands"] = []any{"true", "{% include 'a' %}"}
		}, servers: 1, says: "KThreesConfigTemplate workers: spec.template.spec.preK3sCommands[1] contains Jinja"},
		"a file that changes its meaning": {change: func(controlPlane, config, _ map[string]any, _ *clusterv1.Machine) {
			config["files"] = []any{map[string]any{"path": "/{{ v1.region }}"}}
			controlPlane["kthreesConfigSpec"] = config
		}, servers: 1, says: "spec.kthreesConfigSpec.files[0].path contains Jinja"},
		"a Machine in deletion": {change: func(_, _, _ map[string]any, machine *clusterv1.Machine) {
			machine.Finalizers = []string{clusterv1.MachineFinalizer}
		}, says: "the Machine is being deleted"},
	} {
		t.Run(name, func(t *testing.T) {
			ctx := context.Background()
			cluster := envtest.Cluster(older.Namespace(t), "c", func(c *clusterv1.Cluster) { c.Spec.ControlPlaneEndpoint = clusterv1.APIEndpoint{} })
			controlPlane := map[string]any{
				"replicas": int64(1), "version": version, "kthreesConfigSpec": map[string]any{},
				"machineTemplate": map[string]any{"infrastructureRef": map[string]any{"kind": "M", "name": "m", "apiVersion": "infrastructure.cluster.x-k8s.io/v1"}},
			}
			config, workers := map[string]any{}, map[string]any{}
			machine := envtest.Machine(cluster, "server", func(m *clusterv1.Machine) {
				m.Spec.Version, m.Labels[clusterv1.MachineControlPlaneLabel] = version, ""
			})
			tc.change(controlPlane, config, workers, machine)
			deployment := &clusterv1.MachineDeployment{
				Namespace: cluster.Namespace, Name: "workers", Labels: map[string]string{clusterv1.ClusterNameLabel: cluster.Name},
			}
			deployment.Spec.ClusterName, deployment.Spec.Template.Spec = cluster.Name, envtest.Machine(cluster, "worker").Spec
			deployment.Spec.Selector.MatchLabels = map[string]string{clusterv1.ClusterNameLabel: cluster.Name}
			deployment.Spec.Template.Spec.Bootstrap.ConfigRef = clusterv1.ContractVersionedObjectReference{
				APIGroup: "bootstrap.cluster.x-k8s.io", Kind: "KThreesConfigTemplate", Name: cmp.Or(tc.template, "workers"),
			}
			older.Create(t, cluster, machine, envtest.Machine(cluster, "worker"), deployment,
				olderObject(cluster, "bootstrap", "KThreesConfigTemplate", "workers", map[string]any{"template": map[string]any{"spec": workers}}),
				olderObject(cluster, "controlplane", "KThreesControlPlane", "c-control-plane", controlPlane),
				olderObject(cluster, "bootstrap", "KThreesConfig", "server", config))
			if len(machine.Finalizers) > 0 {
				require.NoError(t, older.Client.Delete(ctx, machine))
			}

			var out, errOut bytes.Buffer
			run := func(args ...string) int {
				out.Reset()
				return plugin.Run(ctx, append(args, "--kubeconfig", kubeconfig, "-n", cluster.Namespace), &out, &errOut)
			}
			require.Equal(t, 1, run("takeover", "plan", "-o", "json"), errOut.String())
			plan := takeover{}
			require.NoError(t, json.Unmarshal(out.Bytes(), &plan))
			require.Len(t, plan.Clusters, 1)
			got := plan.Clusters[0]
			assert.Equal(t, []int{tc.servers, 1, len(tc.replaced)}, []int{got.Servers, got.Workers, plan.MachinesToReplace})
			assert.ElementsMatch(t, tc.replaced, got.MachinesToReplace)
			if tc.says == "" {
				require.Len(t, got.Findings, 1, "no server can be asked about the Secrets")
			}
			require.Equal(t, 1, run("takeover", "plan", "kthreescontrolplane/c-control-plane"))
			assert.Contains(t, out.String(), tc.says)
			require.Equal(t, 2, run("takeover", "plan", "nobody"))
		})
	}

	t.Run("a field of a later release is refused", func(t *testing.T) {
		crd := &apiextensionsv1.CustomResourceDefinition{Name: "kthreesconfigtemplates.bootstrap.cluster.x-k8s.io"}
		const field = `"path":"/spec/versions/1/schema/openAPIV3Schema/properties/spec/properties/later"`
		patch := func(operation string) {
			require.NoError(t, older.Client.Patch(t.Context(), crd, client.RawPatch(types.JSONPatchType, []byte(operation))))
		}
		patch(`[{"op":"add",` + field + `,"value":{"type":"string"}}]`)
		defer patch(`[{"op":"remove",` + field + `}]`)

		var out, errOut bytes.Buffer
		assert.Equal(t, 2, plugin.Run(t.Context(), []string{"takeover", "plan", "-A", "--kubeconfig", kubeconfig}, &out, &errOut))
		assert.Empty(t, out.String())
		assert.Contains(t, errOut.String(), "KThreesConfigTemplate v1beta2: field spec.later")
	})

	// The objects have no field of that version, so only the served versions identify it.
	t.Run("their own v1beta3 is refused", func(t *testing.T) {
		ctx, crd := t.Context(), &apiextensionsv1.CustomResourceDefinition{}
		require.NoError(t, older.Client.Get(ctx, client.ObjectKey{Name: "kthreescontrolplanes.controlplane.cluster.x-k8s.io"}, crd))
		theirs := *crd.Spec.Versions[len(crd.Spec.Versions)-1].DeepCopy()
		theirs.Name, theirs.Storage = "v1beta3", false
		crd.Spec.Versions = append(crd.Spec.Versions, theirs)
		require.NoError(t, older.Client.Update(ctx, crd))

		require.EventuallyWithT(t, func(c *assert.CollectT) {
			var out, errOut bytes.Buffer
			assert.Equal(c, 2, plugin.Run(ctx, []string{"takeover", "plan", "-A", "--kubeconfig", kubeconfig}, &out, &errOut))
			assert.Empty(c, out.String())
			assert.Contains(c, errOut.String(), "cannot migrate from this cluster-api-k3s installation, because it serves KThreesControlPlane in API version v1beta3")
		}, 30*time.Second, 100*time.Millisecond)
	})
}

// startOlder starts an API server with the API of cluster-api-k3s alone.
func startOlder(t *testing.T) *envtest.Env {
	t.Helper()
	env.Require(t)
	crds, err := clusterapik3s.CRDs("*")
	require.NoError(t, err)
	older, err := envtest.Start(envtest.WithCRDs(append(crds, builder.GenericInfrastructureMachineCRD.DeepCopy())...))
	require.NoError(t, err)
	t.Cleanup(func() { _ = older.Stop() })
	return older
}

func olderObject(cluster *clusterv1.Cluster, group, kind, name string, spec map[string]any) client.Object {
	object := &unstructured.Unstructured{Object: map[string]any{"spec": spec}}
	object.SetAPIVersion(group + ".cluster.x-k8s.io/v1beta2")
	object.SetKind(kind)
	object.SetNamespace(cluster.Namespace)
	object.SetName(name)
	return object
}

func TestTakeoverPlan_FailsWithoutAK3sCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.cluster.Namespace = env.Namespace(t)
	r := f.run(t, "takeover", "plan")
	assert.Equal(t, 2, r.code)
	assert.Empty(t, r.out)
	assert.Contains(t, r.err, "found no Cluster with a KThreesControlPlane")
}
