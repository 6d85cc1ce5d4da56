package controllers

import (
	"errors"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

func (f *fixture) lockIsHeld() bool {
	f.t.Helper()
	err := env.Client.Get(ctx, client.ObjectKey{Namespace: f.cluster.Namespace, Name: "c-lock"}, &corev1.ConfigMap{})
	if apierrors.IsNotFound(err) {
		return false
	}
	require.NoError(f.t, err)
	return true
}

func TestReconcile_OnlyOneServerInitializesTheCluster(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	first, second := f.machine("first", bootstrapv1.RoleInit), f.machine("second", bootstrapv1.RoleInit)
	f.mustReconcile(first)
	f.requireData(first)
	require.True(t, f.lockIsHeld())

	result := f.mustReconcile(second)
	f.requireWaiting(second, bootstrapv1.WaitingForInitLockReason, "ConfigMap c-lock")
	require.Equal(t, lockRetry, result.RequeueAfter)

	f.initialize()
	f.mustReconcile(second)
	require.NotContains(t, f.requireData(second).config, "cluster-init", "the order to initialize came too late")
	require.True(t, f.lockIsHeld())
	f.mustReconcile(first)
	require.False(t, f.lockIsHeld(), "the first server releases it")
}

// Thousands of configs are reconciled again every ten minutes.
func TestReconcile_ReleasesInitLockOnlyOnce(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	first := f.machine("first", bootstrapv1.RoleInit)
	f.mustReconcile(first)
	f.initialize()
	f.mustReconcile(first)
	require.False(t, f.lockIsHeld())

	f.counter.Reset()
	f.mustReconcile(first)
	require.Empty(t, f.counter.Writes())
	for _, call := range f.counter.Reads() {
		require.NotEqual(t, "*v1.ConfigMap", call.Type, "ConfigMaps aren't cached")
	}

	require.NoError(t, env.Client.Delete(ctx, first))
	_, err := f.r.Reconcile(ctx, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(first)})
	require.NoError(t, err)
	f.r.initLocksReleased.Range(func(any, any) bool {
		require.Fail(t, "what is remembered of a config ends with it")
		return true
	})
}

// The lock is gone, the cluster's status too, but another Machine has bootstrap data.
func TestReconcile_DoesNotInitializeAgainAfterRestore(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	first := f.used("first", bootstrapv1.RoleInit)
	require.NoError(t, env.Client.DeleteAllOf(ctx, &corev1.ConfigMap{}, client.InNamespace(f.cluster.Namespace)))
	late := f.machine("late", bootstrapv1.RoleInit)
	result := f.mustReconcile(late)
	f.requireWaiting(late, bootstrapv1.WaitingForControlPlaneReason, "Machine first may already be initializing it")
	require.Equal(t, lockRetry, result.RequeueAfter)
	require.False(t, f.lockIsHeld())

	f.mustReconcile(first)
	require.Contains(t, f.requireData(first).config, "cluster-init", "the first server's data stay as they are")
}

func TestReconcile_TakesOverInitLockOfDeletedMachine(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	first := f.machine("first", bootstrapv1.RoleInit)
	f.mustReconcile(first)
	machine := f.machineOf(first)
	require.NoError(t, env.Client.Delete(ctx, machine))

	second := f.machine("second", bootstrapv1.RoleInit)
	f.mustReconcile(second)
	f.mustReconcile(second)
	require.Equal(t, true, f.requireData(second).config["cluster-init"])
}

// A config that was restored before it had data must join, because the cluster is already initialized.
func TestReconcile_UnusedInitDataBecomesJoinDataOnceInitialized(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit)
	f.mustReconcile(config)
	require.Contains(t, f.requireData(config).config, "cluster-init")
	f.loseStatus(config)
	f.initialize()
	f.mustReconcile(config)
	f.mustReconcile(config)
	data := f.requireData(config)
	require.NotContains(t, data.config, "cluster-init")
	require.Contains(t, data.config, "server")
	require.NotContains(t, data.all(), "PRIVATE KEY")
}

// All servers were lost, and the user allowed a new initialization. The Cluster's status still says that it is initialized.
func TestReconcile_ReinitRoleInitializesAgain(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete().initialize()
	config := f.machine("m", bootstrapv1.RoleReinit)
	f.mustReconcile(config)
	data := f.requireData(config)
	require.Equal(t, true, data.config["cluster-init"])
	require.NotContains(t, data.config, "server")
}

func TestReconcile_LockIsFreeAfterARefusal(t *testing.T) {
	t.Parallel()
	f := newFixture(t).complete()
	config := f.machine("m", bootstrapv1.RoleInit, func(_ *clusterv1.Machine, c *bootstrapv1.KThreesConfig) {
		c.Spec.Files = []bootstrapv1.File{{Path: "/f", Content: "!", Encoding: bootstrapv1.Base64}}
	})
	f.mustReconcile(config)
	require.Equal(t, bootstrapv1.InvalidConfigReason, conditions.GetReason(config, bootstrapv1.DataSecretAvailableCondition))
	require.False(t, f.lockIsHeld())
}

// Whichever write fails, the next pass completes the work: one Secret, one first server.
func TestReconcile_CrashBetweenAnyTwoWritesConverges(t *testing.T) {
	t.Parallel()
	broken := errors.New("broken")
	for _, verb := range []envtest.Verb{envtest.Create, envtest.Patch} {
		for nth := 1; nth <= 3; nth++ {
			t.Run(fmt.Sprintf("%s %d", verb, nth), func(t *testing.T) {
				f := newFixture(t).complete()
				config := f.machine("m", bootstrapv1.RoleInit)
				failing := envtest.FailOn(env.Client, verb, nth, broken)
				f.r.Client = failing
				_, firstErr := f.reconcile(config)

				f.r.Client = env.Client
				f.mustReconcile(config)
				require.Equal(t, true, f.requireData(config).config["cluster-init"], "%v", firstErr)
				require.True(t, metav1.IsControlledBy(f.secret(config), config))
				require.Contains(t, config.Annotations, clusterv1.MachineCertificatesExpiryDateAnnotation)
			})
		}
	}
}
