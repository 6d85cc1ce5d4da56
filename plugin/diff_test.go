package plugin_test

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/test/envtest"
)

// diff is the JSON output of "diff".
type diff struct {
	Objects []struct {
		Kind, Name                     string
		ChangedFields, IgnoredSettings []string
		MachinesToReplace              []struct {
			Machine string
			Reasons []string
		}
		MachinesToDelete int
	}
}

// changedFile writes a manifest of the fixture's control plane with one additional spec field.
func changedFile(t *testing.T, version, field string) string {
	t.Helper()
	file := filepath.Join(t.TempDir(), "new.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`
apiVersion: v1
kind: ConfigMap
metadata: {name: c-control-plane}
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta4
kind: KThreesControlPlane
metadata: {name: c-control-plane}
spec:
  version: `+version+`
  machineTemplate:
    spec:
      infrastructureRef: {apiGroup: infrastructure.cluster.x-k8s.io, kind: GenericInfrastructureMachineTemplate, name: c}
  `+field), 0o600))
	return file
}

func TestDiff_ListsReplacedServers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.Config(f.server(t, "m0", nil)))
	now := time.Now().UTC().Format(time.RFC3339)
	for name, tc := range map[string]struct {
		version, field  string
		changed, reason string
	}{
		"nothing":               {envtest.Version, "", "", ""},
		"a default":             {envtest.Version, "kthreesConfigSpec: {agentConfig: {dataDir: /var/lib/rancher/k3s}}", "spec.kthreesConfigSpec", ""},
		"what is done in place": {envtest.Version, "rollout: {snapshotPolicy: Always}", "spec.rollout", ""},
		"a setting":             {envtest.Version, "kthreesConfigSpec: {serverConfig: {tlsSan: [a]}}", "spec.kthreesConfigSpec", "KThreesConfig is not up-to-date"},
		"the version":           {"v1.36.4+k3s1", "", "spec.version", "Version v1.36.3+k3s1, v1.36.4+k3s1 required"},
		"new authorities":       {envtest.Version, "rollout: {rotateCAsAfter: " + now + "}", "spec.rollout", "spec.rollout.rotateCAsAfter requests a CA rotation"},
		"new authorities later": {envtest.Version, "rollout: {rotateCAsAfter: 2999-01-01T00:00:00Z}", "spec.rollout", ""},
		"a restore": {
			envtest.Version, "restore: {snapshot: s, discardCurrentData: true, requestedAt: " + now + "}",
			"spec.restore", "spec.restore discards the data written since snapshot s",
		},
		"a restore if needed": {envtest.Version, "restore: {snapshot: s, requestedAt: " + now + "}", "spec.restore", ""},
	} {
		t.Run(name, func(t *testing.T) {
			printed, r := runJSON[diff](t, f, "diff", "c", "-f", changedFile(t, tc.version, tc.field))
			require.Len(t, printed.Objects, 1)
			result := printed.Objects[0]
			if tc.changed != "" {
				assert.Equal(t, []string{tc.changed}, result.ChangedFields)
			} else {
				assert.Empty(t, result.ChangedFields)
			}
			if tc.reason == "" {
				assert.Zero(t, r.code, r.err)
				assert.Empty(t, result.MachinesToReplace)
				return
			}
			assert.Equal(t, 1, r.code, r.err)
			require.Len(t, result.MachinesToReplace, 1)
			assert.Equal(t, "m0", result.MachinesToReplace[0].Machine)
			assert.Equal(t, []string{tc.reason}, result.MachinesToReplace[0].Reasons)
		})
	}
	misspelled := changedFile(t, envtest.Version, "kthreesConfigSpec: {serverConfig: {disableComponents: [trafik], extraConfig: {snapshoter: native}}}")
	result, r := runJSON[diff](t, f, "diff", "c", "-f", misspelled)
	assert.Zero(t, r.code, "K3s ignores it: %s", r.err)
	assert.Equal(t, []string{
		"extraConfig: K3s has no setting snapshoter (did you mean snapshotter?)", "disableComponents: K3s has no component trafik (did you mean traefik?)",
	}, result.Objects[0].IgnoredSettings)

	generation := f.controlPlane.Generation
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, generation, f.controlPlane.Generation, "nothing was changed")

	single, list := map[string]any{}, filepath.Join(t.TempDir(), "list.yaml")
	content, err := os.ReadFile(changedFile(t, "v1.36.4+k3s1", ""))
	require.NoError(t, err)
	_, document, _ := strings.Cut(string(content), "---\n")
	require.NoError(t, yaml.Unmarshal([]byte(document), &single))
	content, err = yaml.Marshal(map[string]any{"apiVersion": "v1", "kind": "List", "items": []any{single}})
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(list, content, 0o600))
	text := f.run(t, "diff", "c", "-f", list)
	assert.Contains(t, text.out, "changes spec.version.\nMachine m0 would be replaced: Version v1.36.3+k3s1, v1.36.4+k3s1 required.\n")
}

func TestDiff_ListsReplacedWorkers(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	workers := f.add(t, "c1", older).workers
	env.Create(t, envtest.Machine(f.members["c1"].cluster, "w0", func(m *clusterv1.Machine) {
		m.Labels[clusterv1.MachineDeploymentNameLabel] = workers.Name
	}), envtest.Machine(f.members["c1"].cluster, "other"))
	file := filepath.Join(t.TempDir(), "new.yaml")
	write := func(deployments ...*clusterv1.MachineDeployment) {
		var content []byte
		for _, d := range deployments {
			d.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
			document, err := yaml.Marshal(d)
			require.NoError(t, err)
			content = append(append(content, "---\n"...), document...)
		}
		require.NoError(t, os.WriteFile(file, content, 0o600))
	}
	added := workers.DeepCopy()
	added.Name = "added"

	changed := workers.DeepCopy()
	changed.Spec.Template.Labels = map[string]string{"a": "b"}
	write(changed, added)
	result, r := runJSON[diff](t, f.fixture, "diff", "c1", "-f", file)
	assert.Zero(t, r.code, "labels change in place: %s", r.err)
	require.Len(t, result.Objects, 1)
	assert.Empty(t, result.Objects[0].MachinesToReplace)

	restarted, created := workers.DeepCopy(), time.Now()
	// Times in objects are whole seconds.
	require.Eventually(t, func() bool { return time.Since(created) > 2*time.Second }, 5*time.Second, 100*time.Millisecond)
	restarted.Spec.Rollout.After = metav1.NewTime(time.Now().Add(-time.Second))
	write(restarted)
	r = f.run(t, "diff", "c1", "-f", file)
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "Machine w0 would be replaced: the Machine was created before spec.rollout.after.")

	changed.Spec.Template.Spec.Version = newer
	write(changed, added)
	r = f.run(t, "diff", "c1", "-f", file)
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "\nMachine w0 would be replaced: Version "+older+", "+newer+" required.\n")
	assert.NotContains(t, r.out, "other")

	workers.Spec.Replicas = new(int32(3))
	require.NoError(t, env.Client.Update(context.Background(), workers))
	fewer := workers.DeepCopy()
	fewer.Spec.Replicas = new(int32(2))
	write(fewer)
	r = f.run(t, "diff", "c1", "-f", file)
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "\nMachines to delete: 1.\n")
}

func TestDiff_CountsDeletedMachines(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.controlPlane.Spec.Replicas = new(int32(3))
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	for replicas, deleted := range map[string]int{"replicas: 1": 2, "replicas: 3": 0, "replicas: 5": 0, "": 0} {
		t.Run(replicas, func(t *testing.T) {
			file := changedFile(t, envtest.Version, replicas)
			result, r := runJSON[diff](t, f, "diff", "c", "-f", file)
			assert.Equal(t, deleted, result.Objects[0].MachinesToDelete)
			assert.Equal(t, deleted > 0, r.code == 1, r.err)
			assert.Equal(t, deleted > 0, strings.Contains(f.run(t, "diff", "c", "-f", file).out, "Machines to delete: 2.\n"))
		})
	}
}

func TestDiff_ReportsInvalidInput(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.Cluster(f.cluster.Namespace, "topology", topologyOf(envtest.Version), func(c *clusterv1.Cluster) {
		c.Spec.ControlPlaneRef.Name = f.controlPlane.Name
	}))
	elsewhere := filepath.Join(t.TempDir(), "elsewhere.yaml")
	content, err := os.ReadFile(changedFile(t, "v1.36.4+k3s1", ""))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(elsewhere, bytes.ReplaceAll(content, []byte("{name: c"), []byte("{namespace: elsewhere, name: c")), 0o600))
	for name, tc := range map[string]struct {
		args []string
		says string
	}{
		"a cluster of the same name in another namespace": {[]string{"c", "-f", elsewhere}, "does not contain KThreesControlPlane c-control-plane"},
		"a field that doesn't exist": {
			[]string{"c", "-f", changedFile(t, envtest.Version, "kthreesConfigSpec: {serverConfig: {tlsSans: [a]}}")},
			`unknown field "spec.kthreesConfigSpec.serverConfig.tlsSans"`,
		},
		"a value that is refused": {[]string{"c", "-f", changedFile(t, envtest.Version, "replicas: 2")}, "odd"},
		"a value of another type": {
			[]string{"c", "-f", changedFile(t, envtest.Version, "kthreesConfigSpec: {serverConfig: {extraConfig: {debug: loud}}}")},
			"the value of debug must be true or false",
		},
		"no file": {[]string{"c"}, "-f is missing"},
		"another file": {
			[]string{"c", "-f", os.DevNull},
			os.DevNull + " does not contain KThreesControlPlane c-control-plane or any MachineDeployment of Cluster " + f.cluster.Namespace + "/c",
		},
		"a topology": {[]string{"topology", "-f", os.DevNull}, "a test cluster of the same ClusterClass"},
	} {
		t.Run(name, func(t *testing.T) {
			r := f.run(t, append([]string{"diff"}, tc.args...)...)
			assert.Equal(t, 2, r.code)
			assert.Empty(t, r.out)
			assert.Contains(t, r.err, tc.says)
		})
	}
}
