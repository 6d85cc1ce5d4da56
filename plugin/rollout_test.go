package plugin_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// change is the JSON output of the rollout commands.
type change struct {
	Action, Kind, Namespace, Name, Field, Value, Note string
}

func TestRestart_SetsRolloutAfterToNow(t *testing.T) {
	t.Parallel()
	for _, name := range []string{
		"c", "cluster/c", "kthreescontrolplane/c-control-plane", "k3cp/c-control-plane",
		"KThreesControlPlane.controlplane.cluster.x-k8s.io/c-control-plane",
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			before := time.Now().Truncate(time.Second)
			result, r := runJSON[change](t, f, "rollout", "restart", name)
			require.Zero(t, r.code, r.err)
			env.Refresh(t, f.controlPlane)
			after := f.controlPlane.Spec.Rollout.After
			assert.False(t, after.Time.Before(before) || after.After(time.Now()), "%s isn't now", after)
			assert.Equal(t, "spec.rollout.after", result.Field)
			assert.Equal(t, after.UTC().Format(time.RFC3339), result.Value)
			assert.Equal(t, "c-control-plane", result.Name)
		})
	}
}

func TestRestart_RepeatedSetsALaterTime(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.controlPlane.Spec.Rollout.After = metav1.NewTime(time.Now().Add(-time.Hour))
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	require.Zero(t, f.run(t, "rollout", "restart", "c").code)
	env.Refresh(t, f.controlPlane)
	assert.Less(t, time.Since(f.controlPlane.Spec.Rollout.After.Time), time.Minute)
}

func TestRestart_WithATopologyPatchesTheCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(c *clusterv1.Cluster) {
		c.Spec.Topology = clusterv1.Topology{ClassRef: clusterv1.ClusterClassRef{Name: "class"}, Version: envtest.Version}
	})
	result, r := runJSON[change](t, f, "rollout", "restart", "c")
	require.Zero(t, r.code, r.err)
	assert.Equal(t, "Cluster", result.Kind)
	env.Refresh(t, f.cluster)
	env.Refresh(t, f.controlPlane)
	assert.False(t, f.cluster.Spec.Topology.ControlPlane.Rollout.After.IsZero())
	assert.True(t, f.controlPlane.Spec.Rollout.After.IsZero(), "the topology controller writes it")
}

func TestRestart_FailsIfItWouldHaveNoEffect(t *testing.T) {
	t.Parallel()
	cases := map[string]struct {
		change func(t *testing.T, f *fixture)
		says   []string
	}{
		"a paused control plane": {
			func(t *testing.T, f *fixture) { require.Zero(t, f.run(t, "rollout", "pause", "c").code) },
			[]string{"c-control-plane", "paused", "clusterctl k3s rollout resume c -n test-", " --kubeconfig /"},
		},
		"a paused Cluster": {
			func(t *testing.T, f *fixture) {
				f.cluster.Spec.Paused = new(true)
				require.NoError(t, env.Client.Update(context.Background(), f.cluster))
			},
			[]string{"Cluster c", "spec.paused"},
		},
		"a rollout that is planned": {
			func(t *testing.T, f *fixture) {
				f.controlPlane.Spec.Rollout.After = metav1.NewTime(time.Now().Add(time.Hour))
				require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
			},
			[]string{"scheduled for", "rollout.after"},
		},
		"a control plane that is being deleted": {
			func(t *testing.T, f *fixture) {
				f.controlPlane.Finalizers = []string{"test/keep"}
				require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
				require.NoError(t, env.Client.Delete(context.Background(), f.controlPlane))
			},
			[]string{"being deleted"},
		},
	}
	for name, tc := range cases {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			tc.change(t, f)
			env.Refresh(t, f.controlPlane)
			generation := f.controlPlane.Generation
			r := f.run(t, "rollout", "restart", "c")
			assert.Equal(t, 2, r.code)
			assert.Empty(t, r.out)
			for _, text := range tc.says {
				assert.Contains(t, r.err, text)
			}
			env.Refresh(t, f.controlPlane)
			assert.Equal(t, generation, f.controlPlane.Generation)
		})
	}
}

func TestPauseAndResume_SetAndRemoveTheAnnotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	r := f.run(t, "rollout", "pause", "kthreescontrolplane/c-control-plane")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, clusterv1.PausedAnnotation+" set to true")
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, "true", f.controlPlane.Annotations[clusterv1.PausedAnnotation])

	r = f.run(t, "rollout", "pause", "c")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "is already paused")

	r = f.run(t, "rollout", "resume", "c")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, clusterv1.PausedAnnotation+" removed")
	env.Refresh(t, f.controlPlane)
	assert.NotContains(t, f.controlPlane.Annotations, clusterv1.PausedAnnotation)

	r = f.run(t, "rollout", "resume", "c")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "is not paused")
}

func TestResume_WaitsForTheEncryptionOfTheSecrets(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	patch := func(text string) {
		require.NoError(t, env.Client.Patch(t.Context(), f.controlPlane, client.RawPatch(types.MergePatchType, []byte(text))))
	}
	patch(fmt.Sprintf(`{"metadata":{"annotations":{%q:"true",%q:"5"}}}`, clusterv1.PausedAnnotation, controlplanev1.EncryptionStepAnnotation))
	for _, verb := range []string{"resume", "restart"} {
		r := f.run(t, "rollout", verb, "c")
		assert.Equal(t, 2, r.code)
		assert.Contains(t, r.err, "is paused until its Secrets are encrypted")
	}

	patch(`{"spec":{"kthreesConfigSpec":{"files":[{"path":"/etc/rancher/k3s/config.yaml.d/a.yaml","content":"secrets-encryption: true"}]}}}`)
	r := f.run(t, "rollout", "resume", "c")
	require.Zero(t, r.code, r.err)
	env.Refresh(t, f.controlPlane)
	assert.NotContains(t, f.controlPlane.Annotations, controlplanev1.EncryptionStepAnnotation)
}

func TestResume_ReportsAPausedCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(c *clusterv1.Cluster) { c.Spec.Paused = new(true) })
	r := f.run(t, "rollout", "resume", "c")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "Cluster c is paused: set the Cluster's spec.paused")

	require.Zero(t, f.run(t, "rollout", "pause", "c").code)
	r = f.run(t, "rollout", "resume", "c")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "will not resume yet")
}
