package plugin_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/yaml"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

type diffMachines []struct {
	Machine                      string
	RestartFields, ReplaceFields []string
}

func (machines diffMachines) names() string {
	var names []string
	for _, m := range machines {
		names = append(names, m.Machine)
	}
	return strings.Join(names, " ")
}

// inPlaceDiff holds the keys in the JSON output of "diff" that concern in-place updates.
type inPlaceDiff struct {
	Objects []struct {
		MachinesToReplace, MachinesToRestart, MachinesWaiting diffMachines
		BlockedFields                                         []string
		MayUpdateInPlace                                      bool
	}
}

const (
	noFallback      = "strategy: {type: InPlace}"
	replaceFallback = "strategy: {type: InPlace, inPlace: {fallback: Replace}}"
	nextPatch       = "v1.36.4+k3s1"
)

func TestDiff_InPlaceSaysWhetherAServerRestartsIsReplacedOrWaits(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	// Only m1 has this command, so a manifest without it requires the replacement of m1 alone.
	env.Create(t, envtest.Config(f.server(t, "m1", nil), func(c *bootstrapv1.KThreesConfig) { c.Spec.PreK3sCommands = []string{"true"} }))
	f.server(t, "m0", nil)
	now := time.Now().UTC().Format(time.RFC3339)
	const same, commands = "\n  kthreesConfigSpec: {preK3sCommands: ['true']}", "spec.kthreesConfigSpec.preK3sCommands"
	restore, rotate := "\n  restore: {snapshot: s, discardCurrentData: true, requestedAt: "+now+"}", ", rotateCAsAfter: "+now
	for name, tc := range map[string]struct {
		version, rollout, rest                string
		restarted, replaced, waiting, blocked string
		code                                  int
	}{
		"only the strategy": {version: envtest.Version, rollout: noFallback, rest: same},
		"the version":       {version: nextPatch, rollout: noFallback, rest: same, restarted: "m0 m1"},
		"a setting": {
			version: envtest.Version, rollout: noFallback, rest: "\n  kthreesConfigSpec: {preK3sCommands: ['true'], serverConfig: {tlsSan: [a]}}", restarted: "m1",
		},
		"a command":                   {version: nextPatch, rollout: noFallback, waiting: "m1 m0", blocked: commands, code: 2},
		"a command with the fallback": {version: nextPatch, rollout: replaceFallback, restarted: "m0", replaced: "m1", code: 1},
		"a CA rotation": {
			version: nextPatch, rollout: noFallback + rotate, rest: same, restarted: "m0 m1",
		},
		"a CA rotation with the fallback": {version: nextPatch, rollout: replaceFallback + rotate, rest: same, replaced: "m0 m1", code: 1},
		"a restore":                       {version: envtest.Version, rollout: noFallback, rest: restore, replaced: "m0 m1", code: 1},
	} {
		t.Run(name, func(t *testing.T) {
			printed, r := runJSON[inPlaceDiff](t, f, "diff", "c", "-f", changedFile(t, tc.version, "rollout: {"+tc.rollout+"}"+tc.rest))
			assert.Equal(t, tc.code, r.code, r.err)
			o := printed.Objects[0]
			assert.Equal(t, []string{tc.restarted, tc.replaced, tc.waiting, tc.blocked},
				[]string{o.MachinesToRestart.names(), o.MachinesToReplace.names(), o.MachinesWaiting.names(), strings.Join(o.BlockedFields, " ")})
			assert.Contains(t, r.err, tc.blocked)
		})
	}
	printed, _ := runJSON[inPlaceDiff](t, f, "diff", "c", "-f", changedFile(t, nextPatch, "rollout: {"+replaceFallback+"}"))
	assert.Equal(t, diffMachines{{"m1", []string{"spec.version"}, []string{commands}}}, printed.Objects[0].MachinesToReplace)
}

func TestDiff_InPlacePrintsTheEffectOfEachField(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	env.Create(t, envtest.Config(f.server(t, "m0", nil)))
	r := f.run(t, "diff", "c", "-f", changedFile(t, nextPatch, "rollout: {"+noFallback+"}"))
	assert.Contains(t, r.out, `
Machine m0 would be updated in place: Version v1.36.3+k3s1, v1.36.4+k3s1 required.
  Requires a restart of K3s: spec.version
The Kubernetes API is unavailable while K3s restarts on the only server`)
	assert.Contains(t, r.out, "would not replace any machine")

	r = f.run(t, "diff", "c", "-f", changedFile(t, nextPatch, "rollout: {"+noFallback+"}\n  kthreesConfigSpec: {preK3sCommands: ['true']}"))
	assert.Contains(t, r.out, `
Machine m0 would wait: Version v1.36.3+k3s1, v1.36.4+k3s1 required, KThreesConfig is not up-to-date.
  Requires a restart of K3s: spec.version
  Requires a new Machine: spec.kthreesConfigSpec.preK3sCommands
No server would be updated`)
	assert.NotContains(t, r.out, "would not replace any machine")
	assert.Contains(t, r.err, "set spec.rollout.strategy.inPlace.fallback to Replace")
}

func TestDiff_AppliesAPendingCARotationWithTheNewStrategy(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	requested := metav1.NewTime(f.server(t, "m0", nil).CreationTimestamp.Add(time.Second))
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) { inPlace(cp); cp.Spec.Rollout.RotateCAsAfter = requested })
	require.Eventually(t, func() bool { return time.Now().After(requested.Time) }, 5*time.Second, 20*time.Millisecond)
	const replaced = "Machine m0 would be replaced: spec.rollout.rotateCAsAfter requests a CA rotation."
	saysByStrategy := map[string]string{
		noFallback:                        "Requires a restart of K3s: spec.rollout.rotateCAsAfter",
		replaceFallback:                   replaced,
		"strategy: {type: RollingUpdate}": replaced,
	}
	for strategy, says := range saysByStrategy {
		file := changedFile(t, envtest.Version, "rollout: {"+strategy+", rotateCAsAfter: "+requested.UTC().Format(time.RFC3339)+"}")
		assert.Contains(t, f.run(t, "diff", "c", "-f", file).out, says, strategy)
	}
}

func TestDiff_InPlaceIncludesAnUnfinishedCARotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.server(t, "m0", nil)
	f.annotate(t, controlplanev1.InitializedAnnotation, `{"machine":"m0","served":true,"formerCAs":["m0"]}`)
	printed, r := runJSON[inPlaceDiff](t, f, "diff", "c", "-f", changedFile(t, nextPatch, "rollout: {"+noFallback+"}"))
	assert.Zero(t, r.code)
	assert.Equal(t, diffMachines{{"m0", []string{"spec.version", "spec.rollout.rotateCAsAfter"}, nil}}, printed.Objects[0].MachinesToRestart)
}

// registerExtension creates an ExtensionConfig for one namespace, whose extension has the given hook.
func registerExtension(t *testing.T, name, namespace, hook string) {
	t.Helper()
	extension := &unstructured.Unstructured{}
	require.NoError(t, yaml.Unmarshal([]byte(`
apiVersion: runtime.cluster.x-k8s.io/v1beta2
kind: ExtensionConfig
metadata: {name: `+name+`}
spec:
  clientConfig: {service: {namespace: default, name: extension}}
  namespaceSelector: {matchLabels: {`+corev1.LabelMetadataName+`: `+namespace+`}}
status:
  handlers: [{name: handler, requestHook: {apiVersion: hooks.runtime.cluster.x-k8s.io/v1alpha1, hook: `+hook+`}}]`), extension))
	status := extension.Object["status"]
	env.Create(t, extension)
	extension.Object["status"] = status
	require.NoError(t, env.Client.Status().Update(t.Context(), extension))
}

func TestDiff_SaysWhenWorkersMayBeUpdatedInPlace(t *testing.T) {
	t.Parallel()
	f := newFleet(t)
	c, namespace := f.addInPlace(t, "c1"), f.cluster.Namespace
	env.Create(t, envtest.Machine(c.cluster, "w0", func(m *clusterv1.Machine) { m.Labels[clusterv1.MachineDeploymentNameLabel] = "c1" }))
	file := filepath.Join(t.TempDir(), "workers.yaml")
	mayUpdate := func(user *fixture, change func(*clusterv1.MachineDeploymentSpec)) bool {
		changed := f.members["c1"].workers.DeepCopy()
		changed.SetGroupVersionKind(clusterv1.GroupVersion.WithKind("MachineDeployment"))
		changed.Spec.Template.Spec.Version = newer
		change(&changed.Spec)
		content, err := yaml.Marshal(changed)
		require.NoError(t, err)
		require.NoError(t, os.WriteFile(file, content, 0o600))
		printed, r := runJSON[inPlaceDiff](t, user, "diff", "c1", "-f", file)
		assert.Equal(t, 1, r.code, r.err)
		assert.Equal(t, "w0", printed.Objects[0].MachinesToReplace.names())
		return printed.Objects[0].MayUpdateInPlace
	}
	onlyVersion := func(*clusterv1.MachineDeploymentSpec) {}
	registerExtension(t, namespace+"-elsewhere", "elsewhere", "CanUpdateMachineSet")
	registerExtension(t, namespace+"-patches", namespace, "GeneratePatches")
	assert.False(t, mayUpdate(c, onlyVersion), "no extension matches")
	limited := c.limited(t, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list", "update"}})
	assert.True(t, mayUpdate(limited, onlyVersion), "the user cannot see the extensions")

	registerExtension(t, namespace, namespace, "CanUpdateMachineSet")
	assert.True(t, mayUpdate(c, onlyVersion))
	assert.Contains(t, c.run(t, "diff", "c1", "-f", file).out, "Cluster API may update these machines in place instead")
	assert.False(t, mayUpdate(c, func(s *clusterv1.MachineDeploymentSpec) { s.Template.Spec.InfrastructureRef.Name = "larger" }))
	assert.False(t, mayUpdate(c, func(s *clusterv1.MachineDeploymentSpec) {
		s.Rollout.Strategy.Type = clusterv1.OnDeleteMachineDeploymentStrategyType
	}))
}
