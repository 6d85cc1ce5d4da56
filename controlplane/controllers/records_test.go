package controllers

import (
	"context"
	"errors"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/test/envtest"
)

// The field "future" stands for one that a newer operator has added.
const (
	completedRestore = `{"time":"2099-01-01T00:00:00Z","served":true,"future":1,"restore":{"requestedAt":"2026-01-01T00:00:00Z",` +
		`"decidedAt":"2026-01-01T00:01:00Z","snapshot":"/snapshot","result":"Completed"}}`
	recordedSnapshots = `[{"name":"snapshot","created":"2026-01-01T00:00:00Z","location":"s3://bucket/snapshot"}]`
)

// replaceAnnotations simulates kubectl replace with a manifest that has the given annotations.
func (f *fixture) replaceAnnotations(t *testing.T, annotations map[string]string) {
	t.Helper()
	f.controlPlane.Annotations = maps.Clone(annotations)
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
}

// annotate writes one annotation like an older operator, which updates neither the revision nor the records Secret.
func (f *fixture) annotate(t *testing.T, key, value string) {
	t.Helper()
	metav1.SetMetaDataAnnotation(&f.controlPlane.ObjectMeta, key, value)
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
}

func (f *fixture) recordsSecret(t *testing.T) *corev1.Secret {
	t.Helper()
	secret := &corev1.Secret{Namespace: f.cluster.Namespace, Name: clustersecret.RecordsSecretName(f.cluster.Name)}
	env.Refresh(t, secret)
	return secret
}

// restoredFixture returns a fixture with a completed restore whose request is still in the spec, and the annotations from before
// the restore.
func restoredFixture(t *testing.T) (f *fixture, exported map[string]string) {
	t.Helper()
	f = newFixture(t)
	f.run(t, 2)
	exported = maps.Clone(f.controlPlane.Annotations)
	f.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{
		Snapshot: "/snapshot", RequestedAt: metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC), DiscardCurrentData: new(true),
	}
	f.annotate(t, controlplanev1.InitializedAnnotation, completedRestore)
	f.annotate(t, controlplanev1.SnapshotsAnnotation, recordedSnapshots)
	f.run(t, 1)
	return f, exported
}

func (f *fixture) requireRestoreStaysCompleted(t *testing.T) {
	t.Helper()
	f.run(t, 1)
	require.Equal(t, completedRestore, f.controlPlane.Annotations[controlplanev1.InitializedAnnotation])
	assert.Equal(t, recordedSnapshots, f.controlPlane.Annotations[controlplanev1.SnapshotsAnnotation])
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.RestoredCondition))
	assert.Len(t, f.listMachines(t), 1)
	assert.True(t, metav1.IsControlledBy(f.recordsSecret(t), f.controlPlane))
	f.run(t, 1)
	f.counter.Reset()
	f.run(t, 1)
	assert.Empty(t, f.counter.Writes())
}

func TestReconcile_KeepsRecordsWhenTheObjectIsReplaced(t *testing.T) {
	t.Parallel()
	for name, replace := range map[string]func(t *testing.T, f *fixture, exported map[string]string){
		"without annotations":  func(t *testing.T, f *fixture, _ map[string]string) { f.replaceAnnotations(t, nil) },
		"with old annotations": func(t *testing.T, f *fixture, exported map[string]string) { f.replaceAnnotations(t, exported) },
		"with an old record and the current revision": func(t *testing.T, f *fixture, exported map[string]string) {
			f.annotate(t, controlplanev1.InitializedAnnotation, exported[controlplanev1.InitializedAnnotation])
		},
		"after the Secret was deleted": func(t *testing.T, f *fixture, _ map[string]string) {
			require.NoError(t, env.Client.Delete(t.Context(), f.recordsSecret(t)))
			f.run(t, 1)
			f.replaceAnnotations(t, nil)
		},
		"in a backup that drops owner references": func(t *testing.T, f *fixture, _ map[string]string) {
			secret := f.recordsSecret(t)
			secret.OwnerReferences = nil
			require.NoError(t, env.Client.Update(t.Context(), secret))
			f.replaceAnnotations(t, nil)
		},
		"while it is paused": func(t *testing.T, f *fixture, _ map[string]string) {
			f.replaceAnnotations(t, map[string]string{clusterv1.PausedAnnotation: ""})
			f.run(t, 2)
			require.Len(t, f.controlPlane.Annotations, 1, "a paused control plane is not changed")
			f.replaceAnnotations(t, nil)
			f.run(t, 1)
		},
	} {
		t.Run(name, func(t *testing.T) {
			f, exported := restoredFixture(t)
			replace(t, f, exported)
			f.requireRestoreStaysCompleted(t)
		})
	}
}

func TestReconcile_IgnoresStaleRecordsSecretInTheCache(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	exported, stale := maps.Clone(f.controlPlane.Annotations), f.recordsSecret(t)
	f.annotate(t, controlplanev1.SnapshotsAnnotation, recordedSnapshots)
	f.run(t, 1)
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if secret, ok := object.(*corev1.Secret); ok && key.Name == stale.Name {
				stale.DeepCopyInto(secret)
				return nil
			}
			return c.Get(ctx, key, object, options...)
		},
	})
	for _, annotations := range []map[string]string{nil, exported} {
		f.replaceAnnotations(t, annotations)
		f.run(t, 1)
		assert.Equal(t, recordedSnapshots, f.controlPlane.Annotations[controlplanev1.SnapshotsAnnotation])
	}
}

func TestReconcile_DoesNotActUntilTheRecordIsInTheSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 1)
	working, quota := f.Client, errors.New("exceeded quota")
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Patch: func(ctx context.Context, c client.WithWatch, object client.Object, patch client.Patch, options ...client.PatchOption) error {
			if object.GetName() == clustersecret.RecordsSecretName(f.cluster.Name) {
				return quota
			}
			return c.Patch(ctx, object, patch, options...)
		},
	})
	for range 2 {
		_, err := f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
		require.ErrorIs(t, err, quota)
	}
	config := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: f.listMachines(t)[0].Name}
	env.Refresh(t, config)
	assert.NotContains(t, config.Annotations, bootstrapv1.BootstrapRoleAnnotation)

	f.Client = working
	f.run(t, 1)
	env.Refresh(t, config)
	assert.Equal(t, bootstrapv1.RoleInit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
	assert.Contains(t, string(f.recordsSecret(t).Data["initialization"]), config.Name)
}

func TestReconcile_IgnoresRecordsOfADeletedClusterOfTheSameName(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	deleted := f.controlPlane.DeepCopy()
	deleted.UID = "deleted"
	deletedCluster := f.cluster.DeepCopy()
	deletedCluster.UID = "deleted-cluster"
	keeper := clustersecret.Keeper{Client: env.Client, Cluster: deletedCluster, ControlPlane: deleted}
	leftover, _, err := keeper.Create(t.Context(), clustersecret.RecordsSecretName(f.cluster.Name),
		map[string][]byte{"revision": []byte("7"), "initialization": []byte(completedRestore)})
	require.NoError(t, err)
	_, err = f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
	require.ErrorContains(t, err, "garbage collector")
	assert.Empty(t, f.listMachines(t))
	env.Refresh(t, f.controlPlane)
	assert.Empty(t, f.controlPlane.Annotations)
	assert.Equal(t, leftover.ResourceVersion, f.recordsSecret(t).ResourceVersion)

	require.NoError(t, env.Client.Delete(t.Context(), leftover))
	f.run(t, 2)
	recorded, err := initialization.RecordOf(f.controlPlane)
	require.NoError(t, err)
	assert.Equal(t, f.listMachines(t)[0].Name, recorded.Machine)
	assert.Nil(t, recorded.Restore)
}

func TestReconcile_WarnsAndContinuesWhenAUserOwnsTheRecordsSecret(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	recorder := events.NewFakeRecorder(100)
	f.Recorder = recorder
	secret := envtest.Secret(f.cluster, clustersecret.RecordsSecretName(f.cluster.Name), map[string]string{"mine": "x"})
	env.Create(t, secret)
	f.run(t, 4)
	assert.NotEmpty(t, f.controlPlane.Annotations[controlplanev1.InitializedAnnotation])
	assert.Equal(t, secret.ResourceVersion, f.recordsSecret(t).ResourceVersion)
	warnings := 0
	for len(recorder.Events) > 0 {
		if strings.Contains(<-recorder.Events, "RecordsNotCopied") {
			warnings++
		}
	}
	assert.Equal(t, 1, warnings)
}

func TestDecide_KeepsEndedRestoreWhenTheClusterIsInitializedAgain(t *testing.T) {
	s := testScope(1)
	s.ControlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	s.Machines["m0"].Spec, s.Machines["m0"].Status = clusterv1.MachineSpec{}, clusterv1.MachineStatus{}
	s.Configs["m0"].Annotations, s.workload = nil, workload.Observation{}
	s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "/snapshot", RequestedAt: metav1.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)}
	setAnnotation(s, controlplanev1.InitializedAnnotation, completedRestore)
	setAnnotation(s, controlplanev1.AllowInitAnnotation, "true")
	p := decide(s)
	require.NotNil(t, p.initialize)
	setRecord(t, s, p.record)
	assert.Nil(t, initialization.RequestedRestore(s.ControlPlane))
}
