package plugin_test

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/envtest"
)

// volume returns a PersistentVolume as local-path-provisioner creates it.
func volume(claim, node string, replacements ...string) string {
	return strings.NewReplacer(replacements...).Replace(`{"metadata":{"name":"pvc-1","annotations":{"pv.kubernetes.io/provisioned-by":"rancher.io/local-path"}},
		"spec":{"claimRef":{"namespace":"shop","name":"` + claim + `"},"nodeAffinity":{"required":{"nodeSelectorTerms":[
		{"matchExpressions":[{"key":"kubernetes.io/hostname","operator":"In","values":["` + node + `"]}]}]}}},"status":{"phase":"Bound"}}`)
}

func TestReplacement_SaysThatItWaitsForTheLocalVolumes(t *testing.T) {
	t.Parallel()
	volumes := []string{
		volume("orders", "m0-node"), volume("kept", "a-worker"), volume("kept", "m0-node", "Bound", "Released"),
		volume("kept", "m0-node", "rancher.io/local-path", "driver.longhorn.io"),
	}
	workload := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		_, _ = w.Write([]byte(`{"apiVersion":"v1","kind":"PersistentVolumeList","items":[` + strings.Join(volumes, ",") + `]}`))
	}))
	defer workload.Close()
	fleet := newFleet(t, "c1")
	f, upgraded := fleet.fixture, &fixture{cluster: fleet.members["c1"].cluster, controlPlane: fleet.members["c1"].controlPlane}
	env.Create(t, envtest.Config(f.server(t, "m0", nil)), envtest.Config(upgraded.server(t, "m1", nil)))
	volumes = append(volumes, volume("orders", "m1-node"))
	kubeconfigYAML := `{current-context: a, contexts: [{name: a, context: {cluster: a}}], clusters: [{name: a, cluster: {server: "` + workload.URL + `"}}]}`
	kubeconfig := map[string]string{"value": kubeconfigYAML}
	env.Create(t, envtest.Secret(f.cluster, "c-kubeconfig", kubeconfig), envtest.Secret(upgraded.cluster, "c1-kubeconfig", kubeconfig))

	assert.NotContains(t, f.run(t, "diff", "c", "-f", changedFile(t, envtest.Version, "")).out, "volume")
	wanted := []string{
		"will wait, because it has the local volumes of the claims shop/orders. To accept their loss, run: kubectl annotate machine m",
		"could not be listed",
	}
	for _, want := range wanted {
		for command, code := range map[string]int{
			"diff c -f " + changedFile(t, "v1.36.4+k3s1", ""): 1,
			"rollout restart c":                           0,
			"upgrade c1 --dry-run --version v1.36.4+k3s1": 0,
		} {
			r := f.run(t, strings.Fields(command)...)
			assert.Equal(t, code, r.code, "%s: %+v", command, r)
			assert.Equal(t, 1, strings.Count(r.out+r.err, want), "%s: %+v", command, r)
			assert.NotContains(t, r.out+r.err, "shop/kept")
		}
		workload.Close()
	}
}

func TestRestore_SaysWhichLocalVolumesItKeeps(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	for name, kind := range map[string]string{"host": infrav1.MachineKind, "cloud": "AWSMachine"} {
		env.Create(t, envtest.Machine(f.cluster, name, envtest.OfControlPlane(f.controlPlane), func(m *clusterv1.Machine) {
			m.Annotations = map[string]string{controlplanev1.LocalVolumesAnnotation: "shop/" + name}
			m.Spec.InfrastructureRef.Kind = kind
		}))
	}
	printed := f.run(t, "restore", "c", "--from", "/srv/snapshot", "--dry-run").err
	assert.Contains(t, printed, "the host of Machine host keeps the local volumes of the claims shop/host")
	assert.Contains(t, printed, "the restore deletes Machine cloud with the local volumes of the claims shop/cloud")
	assert.NotContains(t, printed, "deletes Machine host")
}
