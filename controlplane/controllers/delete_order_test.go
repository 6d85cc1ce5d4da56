package controllers

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

// markServed creates the first server, and records that it has a Node and has responded.
func (f *fixture) markServed(t *testing.T) {
	t.Helper()
	f.run(t, 3)
	machine := &f.listMachines(t)[0]
	machine.Status.NodeRef.Name = machine.Name
	require.NoError(t, env.Client.Status().Update(t.Context(), machine))
	record, err := initialization.RecordOf(f.controlPlane)
	require.NoError(t, err)
	record.Served, record.ClusterUID = true, "data"
	f.controlPlane.Annotations[controlplanev1.InitializedAnnotation], err = record.Annotation()
	require.NoError(t, errors.Join(err, env.Client.Update(t.Context(), f.controlPlane)))
	f.run(t, 2)
}

// kubectl delete -f and a deleted namespace can delete the control plane just before the Cluster.
func TestReconcile_ReferencedControlPlaneWaitsForTheServersOfItsPredecessor(t *testing.T) {
	t.Parallel()
	for _, undo := range []bool{false, true} {
		f := newFixture(t)
		f.run(t, 3)
		next := f.successor(t)
		require.NoError(t, env.Client.Delete(t.Context(), next.controlPlane))
		next.run(t, 2)
		require.False(t, next.controlPlaneIsGone(t), "Cluster API would delete the Cluster without its servers")

		if undo {
			f.cluster.Spec.ControlPlaneRef.Name = f.controlPlane.Name
			require.NoError(t, env.Client.Update(t.Context(), f.cluster))
		} else {
			next.deleteCluster(t)
		}
		next.run(t, 2)
		assert.True(t, next.controlPlaneIsGone(t))
		if machines := f.listMachines(t); undo {
			require.Len(t, machines, 1)
			assert.True(t, metav1.IsControlledBy(&machines[0], f.controlPlane))
		} else {
			assert.Empty(t, machines)
		}
	}
}

func TestReconcile_SuccessorAdoptsARetiredServerOfAnyVersion(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	retired := standalone(f, func(m *clusterv1.Machine) {
		m.Labels[clusterv1.MachineControlPlaneNameLabel] = f.controlPlane.Name
		m.Annotations = map[string]string{controlplanev1.RetiredAnnotation: "", controlplanev1.DiskHookAnnotation: ""}
		m.Finalizers = []string{clusterv1.MachineFinalizer}
		m.Spec.Version = "v1.34.2+k3s1"
	})
	env.Create(t, retired)
	require.NoError(t, env.Client.Delete(t.Context(), retired))
	f.run(t, 1)

	next := f.successor(t)
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
	f.run(t, 1)
	next.run(t, 2)
	f.run(t, 1)

	assert.True(t, f.controlPlaneIsGone(t), conditions.GetMessage(next.controlPlane, controlplanev1.AvailableCondition))
	env.Refresh(t, retired)
	assert.True(t, metav1.IsControlledBy(retired, next.controlPlane))
	assert.Contains(t, retired.Annotations, controlplanev1.DiskHookAnnotation)
	assert.NotContains(t, retired.Annotations, controlplanev1.PreTerminateHookAnnotation)
}

// A foreground deletion removes these objects before the deleted control plane is reconciled.
func TestReconcile_ClusterBecomesAnOwnerAlthoughTheControlPlaneCannotAct(t *testing.T) {
	t.Parallel()
	for name, obstruct := range map[string]func(*testing.T, *fixture){
		"it is no longer referenced": func(t *testing.T, f *fixture) { t.Helper(); f.successor(t) },
		"the token is lost": func(t *testing.T, f *fixture) {
			t.Helper()
			require.NoError(t, env.Client.Delete(t.Context(), envtest.Secret(f.cluster, token.SecretName(f.cluster.Name), nil)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t)
			f.markServed(t)
			keeper := clustersecret.Keeper{Client: env.Client, APIReader: env.Client, Cluster: f.cluster, ControlPlane: f.controlPlane, Initialized: true}
			require.NoError(t, token.KeepForSnapshots(t.Context(), keeper, &token.Token{Server: "previous"}))
			obstruct(t, f)
			objects := []client.Object{&f.listMachines(t)[0]}
			for _, secret := range f.listSecrets(t) {
				objects = append(objects, &secret)
			}
			for _, object := range objects {
				object.SetOwnerReferences([]metav1.OwnerReference{clustersecret.Reference(f.controlPlane)})
				require.NoError(t, env.Client.Update(t.Context(), object))
			}

			f.run(t, 2)
			for _, object := range objects {
				env.Refresh(t, object)
				assert.True(t, clustersecret.OwnedByCluster(object, f.cluster) && metav1.IsControlledBy(object, f.controlPlane), object.GetName())
			}
		})
	}
}

// A restore keeps the finalizer and drops the owner, which Cluster API sets again only on the control plane that it references.
func TestReconcile_RestoredPredecessorIsDeletedOnceItHasNoServers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	next := f.successor(t)
	machine := &f.listMachines(t)[0]
	machine.OwnerReferences, f.controlPlane.OwnerReferences = nil, nil
	f.controlPlane.Labels = map[string]string{clusterv1.ClusterNameLabel: f.cluster.Name}
	require.NoError(t, errors.Join(
		env.Client.Update(t.Context(), machine),
		env.Client.Update(t.Context(), f.controlPlane),
		env.Client.Delete(t.Context(), f.controlPlane),
	))
	f.run(t, 1)
	require.False(t, f.controlPlaneIsGone(t))

	next.run(t, 1)
	f.run(t, 1)
	assert.True(t, f.controlPlaneIsGone(t))
}
