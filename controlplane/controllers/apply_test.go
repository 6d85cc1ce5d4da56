package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestReconcile_PropagatesMetadataInPlace(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.ObjectMeta = clusterv1.ObjectMeta{
			Labels: map[string]string{"team": "a", "old": "1"}, Annotations: map[string]string{"note": "x", "gone": "1"},
		}
	})
	f.run(t, 2)
	name := f.listMachines(t)[0].Name

	before := f.controlPlane.DeepCopy()
	f.controlPlane.Spec.MachineTemplate.ObjectMeta = clusterv1.ObjectMeta{
		Labels: map[string]string{"team": "b"}, Annotations: map[string]string{"note": "y"},
	}
	f.controlPlane.Spec.MachineTemplate.Spec.Deletion.NodeDrainTimeoutSeconds = new(int32(30))
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
	f.run(t, 2)

	machines := f.listMachines(t)
	require.Len(t, machines, 1)
	require.Equal(t, name, machines[0].Name, "no rollout")
	assert.Equal(t, new(int32(30)), machines[0].Spec.Deletion.NodeDrainTimeoutSeconds)
	config := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: name}
	env.Refresh(t, config)
	for _, object := range []client.Object{&machines[0], config, f.infraMachine(t, name)} {
		assert.Equal(t, "b", object.GetLabels()["team"], "%T", object)
		assert.NotContains(t, object.GetLabels(), "old", "%T", object)
		assert.Equal(t, "y", object.GetAnnotations()["note"], "%T", object)
		assert.NotContains(t, object.GetAnnotations(), "gone", "%T", object)
	}
	assert.Equal(t, bootstrapv1.RoleInit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
}

// The API server drops the managed fields of objects that are written while the conversion webhook is down.
func TestReconcile_RemovesMetadataAfterManagedFieldsWereLost(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.MachineTemplate.ObjectMeta.Labels = map[string]string{"team": "a", "old": "1"}
	})
	f.run(t, 2)
	machine := &f.listMachines(t)[0]
	lost := client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"managedFields":[{}]}}`))
	require.NoError(t, env.Client.Patch(context.Background(), machine, lost))
	require.Empty(t, machine.ManagedFields)
	f.run(t, 2)

	before := f.controlPlane.DeepCopy()
	delete(f.controlPlane.Spec.MachineTemplate.ObjectMeta.Labels, "old")
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
	f.run(t, 2)
	env.Refresh(t, machine)
	assert.Equal(t, "a", machine.Labels["team"])
	assert.NotContains(t, machine.Labels, "old")
}

// Controllers that run with --watch-filter ignore a server's objects unless they have the label.
func TestReconcile_PropagatesTheWatchFilterLabel(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		metav1.SetMetaDataLabel(&cp.ObjectMeta, clusterv1.WatchLabel, "before")
	})
	f.run(t, 2)
	name := f.listMachines(t)[0].Name
	requireLabel := func(want string) {
		t.Helper()
		machines := f.listMachines(t)
		require.Len(t, machines, 1)
		require.Equal(t, name, machines[0].Name, "no rollout")
		config := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: name}
		env.Refresh(t, config)
		for _, object := range []client.Object{&machines[0], config, f.infraMachine(t, name)} {
			assert.Equal(t, want, object.GetLabels()[clusterv1.WatchLabel], "%T", object)
		}
	}
	requireLabel("before")

	for _, want := range []string{"after", ""} {
		before := f.controlPlane.DeepCopy()
		f.controlPlane.Labels[clusterv1.WatchLabel] = want
		if want == "" {
			delete(f.controlPlane.Labels, clusterv1.WatchLabel)
		}
		require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
		f.run(t, 2)
		requireLabel(want)
		f.counter.Reset()
		f.run(t, 2)
		assert.Empty(t, f.counter.Writes())
	}
}
