package plugin_test

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func clusterManifest(name, controlPlane string) string {
	return fmt.Sprintf(`{apiVersion: cluster.x-k8s.io/v1beta2, kind: Cluster, metadata: {name: %s}, spec: {
  controlPlaneRef: {apiGroup: controlplane.cluster.x-k8s.io, kind: KThreesControlPlane, name: %s}}}`, name, controlPlane)
}

func controlPlaneManifest(name, version, config string) string {
	return fmt.Sprintf(`{apiVersion: controlplane.cluster.x-k8s.io/v1beta4, kind: KThreesControlPlane, metadata: {name: %s}, spec: {
  version: %s, kthreesConfigSpec: {%s},
  machineTemplate: {spec: {infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: GenericInfrastructureMachineTemplate, name: c}}}}}`,
		name, version, config)
}

func deploymentManifest(name, cluster, version string) string {
	return fmt.Sprintf(`{apiVersion: cluster.x-k8s.io/v1beta2, kind: MachineDeployment, metadata: {name: %s}, spec: {
  clusterName: %[2]s, selector: {matchLabels: {a: b}}, template: {spec: {clusterName: %[2]s, version: %s,
  bootstrap: {configRef: {apiGroup: bootstrap.cluster.x-k8s.io, kind: KThreesConfigTemplate, name: workers}},
  infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: GenericInfrastructureMachineTemplate, name: c}}}}}`, name, cluster, version)
}

// inV1Beta1 rewrites the manifest of a Cluster or a MachineDeployment.
var inV1Beta1 = strings.NewReplacer("v1beta2", "v1beta1", "apiGroup:", "apiVersion:", "x-k8s.io, kind", "x-k8s.io/v1, kind").Replace

// newDiffFixture has a server m0, and a MachineDeployment workers with a template and a Machine w0.
func newDiffFixture(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	named := metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: "workers"}
	workers := &clusterv1.MachineDeployment{ObjectMeta: named}
	workers.Spec.ClusterName, workers.Spec.Template.Spec = "c", envtest.Machine(f.cluster, "workers").Spec
	workers.Spec.Template.Spec.Bootstrap.ConfigRef.Kind = "KThreesConfigTemplate"
	workers.Spec.Template.Spec.InfrastructureRef = f.controlPlane.Spec.MachineTemplate.Spec.InfrastructureRef
	workers.Spec.Selector.MatchLabels = map[string]string{"a": "b"}
	env.Create(t, workers, &bootstrapv1.KThreesConfigTemplate{ObjectMeta: named}, envtest.Config(f.server(t, "m0", nil)),
		envtest.Machine(f.cluster, "w0", func(m *clusterv1.Machine) { m.Labels[clusterv1.MachineDeploymentNameLabel] = "workers" }))
	return f
}

func TestDiff_ComparesOrNamesEveryObject(t *testing.T) {
	t.Parallel()
	f := newDiffFixture(t)
	const next, template = "v1.36.4+k3s1", `{apiVersion: bootstrap.cluster.x-k8s.io/v1beta4, kind: KThreesConfigTemplate, metadata: {name: workers},
  spec: {template: {spec: {preK3sCommands: [a]}}}}`
	cluster := clusterManifest("c", "c-control-plane")
	servers := controlPlaneManifest("c-control-plane", envtest.Version, "")
	workers := deploymentManifest("workers", "c", envtest.Version)
	renamed := controlPlaneManifest("renamed", envtest.Version, "")
	// The API server does not check this change in the API version of cluster-api-k3s.
	const olderVersion = `{apiVersion: controlplane.cluster.x-k8s.io/v1beta2, kind: KThreesControlPlane, metadata: {name: c-control-plane}, spec: {
  version: ` + envtest.Version + `, kthreesConfigSpec: {serverConfig: {clusterCidr: 10.1.0.0/16}},
  machineTemplate: {infrastructureRef: {apiVersion: infrastructure.cluster.x-k8s.io/v1, kind: GenericInfrastructureMachineTemplate, name: c}}}}`
	withDropIn := func(content string) string {
		return controlPlaneManifest("c-control-plane", envtest.Version, `files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, content: "`+content+`"}]`)
	}
	const workerDropIn = `files: [{path: /etc/rancher/k3s/config.yaml.d/a.yaml, content: "tls-san: 5ec2e7"}]`
	const refusedFile = `files: [{path: /a, content: a, encoding: "the 5ec2e7"}]`
	for name, tc := range map[string]struct {
		files []string
		code  int
		says  string
	}{
		"everything, unchanged": {
			[]string{cluster, servers, workers},
			0,
			"Cluster " + f.cluster.Namespace + "/c: no changes.\nNo machine would be replaced.\n",
		},
		"a change in the first file": {[]string{controlPlaneManifest("c-control-plane", next, ""), workers}, 1, "Machine m0 would be replaced"},
		"a different controlPlaneRef": {
			[]string{clusterManifest("c", "renamed"), renamed, workers},
			2,
			"The new control plane adopts the servers once c-control-plane is deleted",
		},
		"the same in v1beta1":     {[]string{inV1Beta1(clusterManifest("c", "renamed"))}, 2, "spec.controlPlaneRef would change"},
		"a renamed control plane": {[]string{renamed, workers}, 2, "the name differs from the Cluster's existing control plane, c-control-plane"},
		"renamed workers": {
			[]string{servers, deploymentManifest("renamed", "c", next)},
			2,
			"the input omits these existing objects: MachineDeployment workers",
		},
		"additional workers":        {[]string{workers, deploymentManifest("more", "c", next)}, 0, "the object does not exist yet and would be created"},
		"missing workers":           {[]string{servers}, 0, "Not compared: MachineDeployment workers: the object exists but is not in the input"},
		"unchanged v1beta1 workers": {[]string{inV1Beta1(workers)}, 0, "/workers: no changes"},
		"changed v1beta1 workers":   {[]string{inV1Beta1(deploymentManifest("workers", "c", next))}, 1, "Machine w0 would be replaced"},
		"an unknown API version": {
			[]string{servers, strings.Replace(workers, "v1beta2", "v1alpha4", 1)},
			2,
			"does not serve this kind in cluster.x-k8s.io/v1alpha4",
		},
		"a misspelled kind":     {[]string{workers, strings.Replace(servers, "KThrees", "Kthrees", 1)}, 2, "does not serve this kind"},
		"a different namespace": {[]string{servers, strings.Replace(workers, "{name:", "{namespace: x, name:", 1)}, 0, "in a different namespace"},
		"a second cluster": {
			[]string{workers, clusterManifest("d", "renamed"), renamed, deploymentManifest("d", "d", next)},
			0,
			"the control plane belongs to Cluster d",
		},
		"a template alone":               {[]string{template}, 0, "affects only new machines"},
		"a template with a server's key": {[]string{strings.Replace(template, "preK3sCommands: [a]", workerDropIn, 1)}, 0, "a K3s agent does not support"},
		"a missing template":             {[]string{servers}, 0, "GenericInfrastructureMachineTemplate c does not exist"},
		"a new topology": {
			[]string{servers, strings.Replace(cluster, "spec: {", "spec: {topology: {version: v1},", 1)},
			2,
			"the manifest adds spec.topology",
		},
		"a changed Machine": {
			[]string{"{apiVersion: cluster.x-k8s.io/v1beta2, kind: Machine, metadata: {name: w0}, spec: {clusterName: c, version: v2.0.0}}"},
			2,
			"Changed fields: spec.version",
		},
		"a wrongly indented field":     {[]string{strings.Replace(cluster, "spec: {", "controlPlaneRef: {}, spec: {", 1)}, 2, `unknown field "controlPlaneRef"`},
		"a setting that servers share": {[]string{olderVersion}, 2, "the operator would reject the change"},
		"the same in a drop-in file": {
			[]string{withDropIn("disable-network-policy: true")},
			2,
			"serverConfig.disableNetworkPolicy (disable-network-policy) differs",
		},
		"a drop-in file with defaults": {[]string{withDropIn("cluster-domain: cluster.local")}, 0, "The compared objects would not replace any machine"},
		"a drop-in file that replaces": {[]string{withDropIn("tls-san: 5ec2e7")}, 1, "K3s ignores the name of the control plane endpoint"},
		"a kustomization":              {[]string{servers, "{apiVersion: kustomize.config.k8s.io/v1beta1, kind: Kustomization}"}, 2, "kubectl kustomize"},
		"a refused value": {
			[]string{controlPlaneManifest("c-control-plane", envtest.Version, refusedFile)},
			2,
			"files[0].encoding: Unsupported value",
		},
	} {
		t.Run(name, func(t *testing.T) {
			args, directory := []string{"diff", "c"}, t.TempDir()
			for i, content := range tc.files {
				args = append(args, "-f", filepath.Join(directory, fmt.Sprint(i, ".yaml")))
				require.NoError(t, os.WriteFile(args[len(args)-1], []byte(content), 0o600))
			}
			r := f.run(t, args...)
			assert.Equal(t, tc.code, r.code, r)
			assert.Contains(t, r.out+r.err, tc.says)
			assert.NotContains(t, r.out+r.err, "5ec2e7")
			assert.Equal(t, name == "everything, unchanged", strings.Contains(r.out, "No machine would be replaced"), r)
		})
	}
}

func TestDiff_ReadsSubdirectoriesOnlyWithR(t *testing.T) {
	t.Parallel()
	f, directory := newDiffFixture(t), t.TempDir()
	require.NoError(t, os.Mkdir(filepath.Join(directory, "sub"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(directory, "a.yaml"), []byte(deploymentManifest("workers", "c", envtest.Version)), 0o600))
	require.NoError(t, os.WriteFile(filepath.Join(directory, "sub", "b.yaml"), []byte(controlPlaneManifest("c-control-plane", "v1.36.4+k3s1", "")), 0o600))
	r := f.run(t, "diff", "c", "-f", directory, "-o", "json")
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, `"changedFields": []`)
	assert.Contains(t, r.out, "subdirectories are read only with -R")
	assert.Equal(t, 1, f.run(t, "diff", "c", "-Rf", directory).code)
}
