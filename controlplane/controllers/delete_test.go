package controllers

import (
	"context"
	"errors"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

// deleteCluster starts the deletion of the Cluster and its control plane, as Cluster API does.
func (f *fixture) deleteCluster(t *testing.T) {
	t.Helper()
	env.Refresh(t, f.cluster)
	f.cluster.Finalizers = []string{clusterv1.ClusterFinalizer}
	require.NoError(t, env.Client.Update(t.Context(), f.cluster))
	require.NoError(t, env.Client.Delete(t.Context(), f.cluster))
	require.NoError(t, client.IgnoreNotFound(env.Client.Delete(t.Context(), f.controlPlane)))
}

// successor makes the Cluster reference a new control plane, and returns its fixture.
func (f *fixture) successor(t *testing.T) *fixture {
	t.Helper()
	next := *f
	next.controlPlane = &controlplanev1.KThreesControlPlane{
		Spec:      f.controlPlane.Spec,
		Namespace: f.cluster.Namespace, Name: "another", Finalizers: []string{controlplanev1.Finalizer},
		OwnerReferences: []metav1.OwnerReference{clustersecret.ClusterReference(f.cluster)},
	}
	env.Create(t, next.controlPlane)
	f.cluster.Spec.ControlPlaneRef.Name = next.controlPlane.Name
	require.NoError(t, env.Client.Update(t.Context(), f.cluster))
	next.run(t, 1)
	return &next
}

func (f *fixture) controlPlaneIsGone(t *testing.T) bool {
	t.Helper()
	return apierrors.IsNotFound(env.Client.Get(t.Context(), client.ObjectKeyFromObject(f.controlPlane), f.controlPlane.DeepCopy()))
}

func (f *fixture) listSecrets(t *testing.T, options ...client.ListOption) []corev1.Secret {
	t.Helper()
	list := &corev1.SecretList{}
	require.NoError(t, env.Client.List(t.Context(), list, append(options, client.InNamespace(f.cluster.Namespace))...))
	return list.Items
}

func TestReconcile_DeletedControlPlaneKeepsWhatAnEarlierReleaseLeftWithoutTheClusterAsOwner(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	objects := []client.Object{&f.listMachines(t)[0]}
	for _, secret := range f.listSecrets(t) {
		objects = append(objects, &secret)
	}
	require.Len(t, objects, 13, "a Machine, the token and its history, seven key pairs and their copy, the kubeconfig and the records")
	for _, object := range objects {
		object.SetOwnerReferences([]metav1.OwnerReference{clustersecret.Reference(f.controlPlane)})
		require.NoError(t, env.Client.Update(t.Context(), object))
	}
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))

	f.run(t, 3)
	assert.Equal(t, controlplanev1.WaitingForSuccessorReason, conditions.GetReason(f.controlPlane, controlplanev1.DeletingCondition))
	for _, object := range objects {
		env.Refresh(t, object)
		assert.Equal(t, []metav1.OwnerReference{clustersecret.Reference(f.controlPlane), clustersecret.ClusterReference(f.cluster)},
			object.GetOwnerReferences(), object.GetName())
	}
	writes := len(f.counter.Writes())
	f.run(t, 1)
	assert.Len(t, f.counter.Writes(), writes, "a control plane that waits writes nothing")
}

func TestReconcile_DeletedControlPlaneHoldsADeletedServerUntilTheClusterIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	machine := &f.listMachines(t)[0]
	machine.Finalizers = []string{clusterv1.MachineFinalizer}
	require.NoError(t, env.Client.Update(t.Context(), machine))
	require.NoError(t, errors.Join(env.Client.Delete(t.Context(), f.controlPlane), env.Client.Delete(t.Context(), machine)))

	f.run(t, 2)
	assert.Contains(t, f.listMachines(t)[0].Annotations, controlplanev1.PreTerminateHookAnnotation)
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.DeletingCondition), "The deletion of Machine "+machine.Name+" waits too")

	f.deleteCluster(t)
	f.run(t, 1)
	assert.NotContains(t, f.listMachines(t)[0].Annotations, controlplanev1.PreTerminateHookAnnotation)
}

// The cluster has not responded yet, so only the Cluster's reference distinguishes the Secrets from those of a deleted cluster.
func TestReconcile_SuccessorAdoptsOnlyFromADeletedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	token, record := f.tokenValue(t), f.controlPlane.Annotations[controlplanev1.InitializedAnnotation]
	next := f.successor(t)
	next.run(t, 2)
	assert.Contains(t, conditions.GetMessage(next.controlPlane, controlplanev1.AvailableCondition), "Delete that control plane")

	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
	f.run(t, 2)
	require.False(t, f.controlPlaneIsGone(t), "the servers are not adopted yet")
	next.run(t, 2)
	f.run(t, 1)

	assert.True(t, f.controlPlaneIsGone(t))
	machines := f.listMachines(t)
	require.Len(t, machines, 1)
	assert.True(t, metav1.IsControlledBy(&machines[0], next.controlPlane))
	assert.True(t, token == f.tokenValue(t), "the token is unchanged")
	assert.Equal(t, record, next.controlPlane.Annotations[controlplanev1.InitializedAnnotation])
	for _, secret := range f.listSecrets(t) {
		assert.ElementsMatch(t, []metav1.OwnerReference{clustersecret.Reference(next.controlPlane), clustersecret.ClusterReference(f.cluster)},
			secret.OwnerReferences, secret.Name)
	}
}

func TestReconcile_DeletedClusterRemovesTheServersOfAPreviousControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	f.controlPlane.Labels = map[string]string{clusterv1.ClusterNameLabel: f.cluster.Name}
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
	next := f.successor(t)
	next.deleteCluster(t)
	next.run(t, 2)
	assert.Empty(t, f.listMachines(t))
	assert.True(t, next.controlPlaneIsGone(t))

	// The garbage collector deletes the previous control plane only after the Cluster.
	env.Refresh(t, f.cluster)
	f.cluster.Finalizers = nil
	require.NoError(t, errors.Join(env.Client.Update(t.Context(), f.cluster), env.Client.Delete(t.Context(), f.controlPlane)))
	f.run(t, 1)
	assert.True(t, f.controlPlaneIsGone(t))
}

func TestReconcile_ControlPlaneOfAPreviousClusterDeletesItsServers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	require.NoError(t, env.Client.Delete(t.Context(), f.cluster))
	f.cluster.ObjectMeta = metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: f.cluster.Name}
	f.cluster.Spec.ControlPlaneRef.Name = "another"
	env.Create(t, f.cluster, envtest.Machine(f.cluster, "worker"))
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))

	f.run(t, 3)
	assert.True(t, f.controlPlaneIsGone(t))
	assert.Len(t, f.listMachines(t), 1, "the new Cluster's worker")
	for _, secret := range f.listSecrets(t) {
		assert.False(t, clustersecret.OwnedByCluster(&secret, f.cluster), "the new Cluster inherits Secret %s", secret.Name)
	}
}

func TestReconcile_DeletedClusterLeavesKeysOnlyForExternalData(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		datastore, bucket     string
		terminating, neverRan bool
		want                  int
	}{
		"external datastore":             {datastore: "postgres://db/k3s", want: 1},
		"snapshots in a bucket":          {bucket: "b", want: 1},
		"embedded etcd":                  {},
		"no server was created":          {bucket: "b", neverRan: true},
		"the namespace is being deleted": {bucket: "b", terminating: true},
	} {
		t.Run(name, func(t *testing.T) {
			f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = tc.datastore
				cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = tc.bucket
			})
			if !tc.neverRan {
				f.run(t, 3)
			}
			if tc.terminating {
				require.NoError(t, env.Client.Delete(t.Context(), &corev1.Namespace{Name: f.cluster.Namespace}))
			}
			recorder := events.NewFakeRecorder(100)
			f.Recorder = recorder
			f.deleteCluster(t)

			f.run(t, 3)
			assert.True(t, f.controlPlaneIsGone(t))
			kept := f.listSecrets(t, client.HasLabels{controlplanev1.RecoveryLabel})
			require.Len(t, kept, tc.want)
			close(recorder.Events)
			named := 0
			for event := range recorder.Events {
				if strings.Contains(event, "KeysKept") {
					assert.Contains(t, event, kept[0].Name)
					named++
				}
			}
			assert.Equal(t, tc.want, named)
		})
	}
}

// A deleted control plane waits for its Machines, so it must be reconciled even if the Cluster no longer references it.
func TestLabelledToControlPlane_EnqueuesOwnerAndReferencedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 3)
	machine := &f.listMachines(t)[0]
	f.cluster.Spec.ControlPlaneRef.Name = "another"
	require.NoError(t, env.Client.Update(context.Background(), f.cluster))
	require.ElementsMatch(t, []ctrl.Request{
		{Namespace: f.cluster.Namespace, Name: "another"},
		{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)},
	}, f.labelledToControlPlane(context.Background(), machine))
}
