package controllers

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestReconcile_InitializesTheClusterWithOneServer(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) { cp.Spec.Replicas = new(int32(3)) })

	f.run(t, 1)
	machines := f.listMachines(t)
	require.Len(t, machines, 1, "only the first server is created")
	machine := machines[0]
	assert.Contains(t, machine.Annotations, controlplanev1.PreTerminateHookAnnotation, "the Machine is created with the hook")
	assert.True(t, metav1.IsControlledBy(&machine, f.controlPlane))
	config := &bootstrapv1.KThreesConfig{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(&machine), config))
	assert.NotContains(t, config.Annotations, bootstrapv1.BootstrapRoleAnnotation, "the role is assigned only after the record is written")
	assert.Nil(t, metav1.GetControllerOf(config), "Cluster API's Machine controller becomes the controller")
	assert.NotContains(t, f.controlPlane.Annotations, controlplanev1.InitializedAnnotation)

	f.run(t, 1)
	require.NotEmpty(t, f.controlPlane.Annotations[controlplanev1.InitializedAnnotation])
	recorded, err := initialization.RecordOf(f.controlPlane)
	require.NoError(t, err)
	require.NotNil(t, recorded)
	assert.Equal(t, machine.Name, recorded.Machine)
	assert.NotEmpty(t, recorded.Certificates)
	env.Refresh(t, config)
	assert.Equal(t, bootstrapv1.RoleInit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])

	f.run(t, 3)
	assert.Len(t, f.listMachines(t), 1, "no second server is created until the first server responds")
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.TokenAvailableCondition))
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.CertificatesAvailableCondition))
	assert.True(t, conditions.IsFalse(f.controlPlane, controlplanev1.AvailableCondition))
	assert.Equal(t, f.controlPlane.Generation, f.controlPlane.Status.ObservedGeneration)
	assert.Equal(t, envtest.Version, f.controlPlane.Status.Version)
}

// The user supplied the Secret and must correct it. An invalid kubeconfig must not delay the servers.
func TestReconcile_InvalidKubeconfigDoesNotBlockInitialization(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	secret := envtest.Secret(f.cluster, f.cluster.Name+"-kubeconfig", map[string]string{"value": "no: [kubeconfig"})
	env.Create(t, secret)
	f.run(t, 2)
	machines := f.listMachines(t)
	require.Len(t, machines, 1)
	config := &bootstrapv1.KThreesConfig{Namespace: f.cluster.Namespace, Name: machines[0].Name}
	env.Refresh(t, config)
	assert.Equal(t, bootstrapv1.RoleInit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
	env.Refresh(t, secret)
	assert.Equal(t, "no: [kubeconfig", string(secret.Data["value"]))
	condition := conditions.Get(f.controlPlane, controlplanev1.CertificatesAvailableCondition)
	assert.Equal(t, controlplanev1.ForeignSecretReason, condition.Reason)
	assert.Contains(t, condition.Message, secret.Name)
}

func TestReconcile_ReportsARepeatedErrorUntilItEnds(t *testing.T) {
	t.Parallel()
	f, clock := newFixture(t), clocktesting.NewFakeClock(time.Now())
	f.Clock = clock
	denied := errors.New("denied by a policy")
	for range 2 {
		f.Client = envtest.FailOn(env.Client, envtest.Create, 1, denied)
		_, err := f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
		require.ErrorIs(t, err, denied)
		clock.Step(time.Minute)
	}
	env.Refresh(t, f.controlPlane)
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.ReconciledCondition), denied.Error())

	f.run(t, 1)
	assert.Nil(t, conditions.Get(f.controlPlane, controlplanev1.ReconciledCondition))
}

func TestReconcile_WritesNothingWhenNothingChanged(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 4)
	f.counter.Reset()
	f.run(t, 2)
	assert.Empty(t, f.counter.Writes())
}

// A token rotation on the servers triggers no watch event.
func TestReconcile_RequeuesToCheckTheToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	// Without Machines, the control plane waits only for the user, so no shorter requeue applies.
	for _, machine := range f.listMachines(t) {
		require.NoError(t, env.Client.Delete(context.Background(), &machine))
	}
	f.run(t, 2)
	result, err := f.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
	require.NoError(t, err)
	assert.Equal(t, token.CheckInterval, result.RequeueAfter)
}

func TestReconcile_NeverInitializesASecondCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	for _, machine := range f.listMachines(t) {
		require.NoError(t, env.Client.Delete(context.Background(), &machine))
	}
	f.run(t, 2)
	require.Empty(t, f.listMachines(t), "an initialized cluster without Machines waits for the user")
	condition := conditions.Get(f.controlPlane, controlplanev1.ScalingUpCondition)
	require.NotNil(t, condition)
	assert.Contains(t, condition.Message, controlplanev1.AllowInitAnnotation)

	// The result is the same without a status, as after a restore from a backup.
	before := f.controlPlane.DeepCopy()
	f.controlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	require.NoError(t, env.Client.Status().Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
	f.run(t, 2)
	require.Empty(t, f.listMachines(t))

	before = f.controlPlane.DeepCopy()
	f.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
	f.run(t, 2)
	require.Len(t, f.listMachines(t), 1, "the allow-init annotation permits a new first server")
	config := &bootstrapv1.KThreesConfig{}
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.cluster.Namespace, Name: f.listMachines(t)[0].Name}, config))
	assert.Equal(t, bootstrapv1.RoleReinit, config.Annotations[bootstrapv1.BootstrapRoleAnnotation])
	assert.NotContains(t, f.controlPlane.Annotations, controlplanev1.AllowInitAnnotation, "the annotation is removed after use")
}

func TestCreateMachine_ConfirmsWithoutCacheThatNoServerExists(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 1)
	require.Len(t, f.listMachines(t), 1)
	s, err := f.readScope(context.Background(), f.cluster, f.controlPlane)
	require.NoError(t, err)
	s.Machines = nil // Simulate a stale cache.
	require.NoError(t, f.createMachine(context.Background(), s, &machines.Creation{First: true}))
	assert.Len(t, f.listMachines(t), 1)
}

func TestReconcile_IgnoresControlPlaneOutsideTheWatchFilter(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.WatchFilterValue = "this"
	f.counter.Reset()
	f.run(t, 1)
	assert.Empty(t, f.counter.Writes())

	before := f.controlPlane.DeepCopy()
	metav1.SetMetaDataLabel(&f.controlPlane.ObjectMeta, clusterv1.WatchLabel, "this")
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
	f.run(t, 1)
	assert.NotEmpty(t, f.counter.Writes())
}

func TestReconcile_RestoresMissingMachineOwnerReference(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	machine := f.listMachines(t)[0]
	before := machine.DeepCopy()
	machine.OwnerReferences = nil
	require.NoError(t, env.Client.Patch(context.Background(), &machine, client.MergeFrom(before)))
	f.run(t, 1)
	machines := f.listMachines(t)
	require.Len(t, machines, 1)
	assert.True(t, metav1.IsControlledBy(&machines[0], f.controlPlane))
}

func TestReconcile_DeletesOnlyItsOwnUnclaimedConfigs(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	s := &machines.Group{Cluster: f.cluster, ControlPlane: f.controlPlane}
	unclaimed := func(name string, owners ...metav1.OwnerReference) *bootstrapv1.KThreesConfig {
		return &bootstrapv1.KThreesConfig{
			Namespace: f.cluster.Namespace, Name: name, Labels: s.Labels(), OwnerReferences: owners,
		}
	}
	staleOwner := f.ownerReference()
	staleOwner.UID = "stale"
	ours, restored, stale := unclaimed("ours", f.ownerReference()), unclaimed("restored"), unclaimed("stale", staleOwner)
	env.Create(t, ours, restored, stale)
	f.run(t, 1)
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(ours), ours), "nothing is deleted unless a Machine creation has failed")

	f.states.Of(f.cluster, f.controlPlane).Retries.Add(createMachineOperation, "refused", time.Now())
	f.run(t, 1)
	assert.True(t, apierrors.IsNotFound(env.Client.Get(context.Background(), client.ObjectKeyFromObject(ours), ours)))
	assert.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(restored), restored), "its Machine may still be restored")
	assert.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(stale), stale))
}

func TestReconcile_WritesNothingForAForeignCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	before := f.cluster.DeepCopy()
	f.cluster.Spec.ControlPlaneRef.Name = "another"
	require.NoError(t, env.Client.Patch(context.Background(), f.cluster, client.MergeFrom(before)))
	f.run(t, 2)
	assert.Empty(t, f.listMachines(t))
	secrets := &corev1.SecretList{}
	require.NoError(t, env.Client.List(context.Background(), secrets, client.InNamespace(f.cluster.Namespace)))
	assert.Empty(t, secrets.Items)
	condition := conditions.Get(f.controlPlane, controlplanev1.AvailableCondition)
	require.NotNil(t, condition)
	assert.Equal(t, controlplanev1.ForeignClusterReason, condition.Reason)
}

func TestReconcile_DoesNothingWhilePaused(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	before := f.cluster.DeepCopy()
	f.cluster.Spec.Paused = new(true)
	require.NoError(t, env.Client.Patch(context.Background(), f.cluster, client.MergeFrom(before)))
	f.run(t, 3)
	assert.Empty(t, f.listMachines(t))
	assert.True(t, conditions.IsTrue(f.controlPlane, clusterv1.PausedCondition))
}

func TestReconcile_DeletionAlwaysFinishes(t *testing.T) {
	t.Parallel()
	cases := []struct {
		name   string
		change func(*testing.T, *fixture)
	}{
		{name: "no Machine was ever created"},
		{name: "one server", change: func(t *testing.T, f *fixture) { f.run(t, 2) }},
		{name: "infrastructure not provisioned", change: func(t *testing.T, f *fixture) {
			before := f.cluster.DeepCopy()
			f.cluster.Status.Initialization.InfrastructureProvisioned = nil
			require.NoError(t, env.Client.Status().Patch(context.Background(), f.cluster, client.MergeFrom(before)))
		}},
		{name: "infrastructure template missing", change: func(t *testing.T, f *fixture) {
			f.run(t, 2)
			require.NoError(t, env.Client.Delete(context.Background(), builder.InfrastructureMachineTemplate(f.cluster.Namespace, "t1").Build()))
		}},
		{name: "infrastructure machine missing", change: func(t *testing.T, f *fixture) {
			f.run(t, 2)
			require.NoError(t, env.Client.Delete(context.Background(), f.infraMachine(t, f.listMachines(t)[0].Name)))
		}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			f := newFixture(t)
			if tc.change != nil {
				tc.change(t, f)
			}
			f.deleteCluster(t)
			f.run(t, 3)
			assert.Empty(t, f.listMachines(t))
			err := env.Client.Get(context.Background(), client.ObjectKeyFromObject(f.controlPlane), f.controlPlane)
			assert.True(t, apierrors.IsNotFound(err), "the control plane is deleted")
		})
	}
}

func TestReconcile_ReportsDeletionBlockedByMissingCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	require.NoError(t, env.Client.Delete(context.Background(), f.cluster))
	require.NoError(t, env.Client.Delete(context.Background(), f.controlPlane))
	recorder := events.NewFakeRecorder(1)
	f.Recorder = recorder
	f.run(t, 1)
	assert.Contains(t, <-recorder.Events, "Cluster c1 does not exist")
}

func TestReconcile_DeletesServersAfterWorkers(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	worker := envtest.Machine(f.cluster, "worker")
	env.Create(t, worker)
	f.deleteCluster(t)

	f.run(t, 2)
	condition := conditions.Get(f.controlPlane, controlplanev1.DeletingCondition)
	require.NotNil(t, condition)
	assert.Equal(t, controlplanev1.WaitingForWorkersDeletionReason, condition.Reason)
	assert.Contains(t, condition.Message, "worker")
	assert.Len(t, f.listMachines(t), 2)

	require.NoError(t, env.Client.Delete(context.Background(), worker))
	f.run(t, 3)
	assert.Empty(t, f.listMachines(t))
}

func TestReconcile_RemovesHooksWhenTheClusterIsDeleted(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	machine := f.listMachines(t)[0]
	before := machine.DeepCopy()
	machine.Finalizers = []string{"test/held"}
	require.NoError(t, env.Client.Patch(context.Background(), &machine, client.MergeFrom(before)))
	f.deleteCluster(t)
	f.run(t, 2)
	machines := f.listMachines(t)
	require.Len(t, machines, 1)
	assert.NotContains(t, machines[0].Annotations, controlplanev1.PreTerminateHookAnnotation, "the deletion does not wait for etcd")
}

func TestReconcile_AddsClusterAsOwnerOfInfrastructureTemplate(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 1)
	template := &unstructured.Unstructured{}
	template.SetAPIVersion(builder.InfrastructureGroupVersion.String())
	template.SetKind(builder.GenericInfrastructureMachineTemplateKind)
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKey{Namespace: f.cluster.Namespace, Name: "t1"}, template))
	require.Len(t, template.GetOwnerReferences(), 1)
	assert.Equal(t, f.cluster.UID, template.GetOwnerReferences()[0].UID)
}

// An unreachable workload cluster is an expected state.
func TestReconcile_UnreachableWorkloadClusterIsNotAnError(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.run(t, 2)
	for _, initialized := range []bool{false, true} {
		if initialized {
			before := f.controlPlane.DeepCopy()
			f.controlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
			require.NoError(t, env.Client.Status().Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))
		}
		result, err := f.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
		require.NoError(t, err)
		assert.NotZero(t, result.RequeueAfter)
		assert.LessOrEqual(t, result.RequeueAfter, 20*time.Second)
	}
	f.run(t, 1)
	assert.True(t, conditions.IsUnknown(f.controlPlane, controlplanev1.AvailableCondition), "an initialized cluster that is unreachable is Unknown, not False")
	assert.True(t, ptr.Deref(f.controlPlane.Status.Initialization.ControlPlaneInitialized, false), "controlPlaneInitialized is never reset")
}
