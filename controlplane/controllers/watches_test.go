package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/fields"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/metrics/server"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// startManager runs the reconciler in a manager until the test ends. Changes to the control plane itself trigger no reconcile, so
// that a test can check the watches on other objects.
func (f *fixture) startManager(t *testing.T) {
	t.Helper()
	mgr, err := ctrl.NewManager(env.Config, ctrl.Options{
		Scheme:  env.Scheme,
		Metrics: server.Options{BindAddress: "0"},
		Cache:   cache.Options{DefaultFieldSelector: fields.OneTermEqualSelector("metadata.namespace", f.cluster.Namespace)},
	})
	require.NoError(t, err)
	ctx, stop := context.WithCancel(context.Background())
	f.Client, f.APIReader = mgr.GetClient(), mgr.GetAPIReader()
	f.WatchFilterValue = "another"
	// Before controller-runtime 0.25, the priority queue may hang on shutdown (controller-runtime issue 3538).
	require.NoError(t, f.SetupWithManager(ctx, mgr, controller.Options{SkipNameValidation: new(true), UsePriorityQueue: new(false)}))
	f.WatchFilterValue = ""
	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		stop()
		require.NoError(t, <-done)
	})
}

func TestManager_FinishesDeletionAfterTheLastMachinePool(t *testing.T) {
	const soon = 30 * time.Second
	ctx, f := context.Background(), newFixture(t)
	pool := &clusterv1.MachinePool{
		Namespace: f.cluster.Namespace, Name: "workers", Labels: map[string]string{clusterv1.ClusterNameLabel: f.cluster.Name},
		Spec: clusterv1.MachinePoolSpec{
			ClusterName: f.cluster.Name,
			Template:    clusterv1.MachineTemplateSpec{Spec: envtest.Machine(f.cluster, "workers").Spec},
		},
	}
	env.Create(t, pool)
	f.deleteCluster(t)
	f.startManager(t)
	require.Eventually(t, func() bool {
		env.Refresh(t, f.controlPlane)
		return conditions.GetReason(f.controlPlane, controlplanev1.DeletingCondition) == controlplanev1.WaitingForWorkersDeletionReason
	}, soon, 50*time.Millisecond)

	require.NoError(t, env.Client.Delete(ctx, pool))
	require.Eventually(t, func() bool {
		return apierrors.IsNotFound(env.Client.Get(ctx, client.ObjectKeyFromObject(f.controlPlane), f.controlPlane))
	}, soon, 50*time.Millisecond)
}

func TestDeletionsAndSpecChanges_IgnoresTheStatus(t *testing.T) {
	update := func(generation int64) event.UpdateEvent {
		return event.UpdateEvent{
			ObjectOld: &bootstrapv1.KThreesConfig{Generation: 1},
			ObjectNew: &bootstrapv1.KThreesConfig{Generation: generation},
		}
	}
	require.True(t, deletionsAndSpecChanges.Update(update(2)))
	require.False(t, deletionsAndSpecChanges.Update(update(1)))
	require.True(t, deletionsAndSpecChanges.Delete(event.DeleteEvent{}))
}

// A List that cannot use the index silently scans the namespace, so only this test notices if the reconciler stops using it.
func TestManager_ListsServersThroughTheIndex(t *testing.T) {
	f := newFixture(t)
	f.startManager(t)
	require.Eventually(t, func() bool {
		return f.Client.List(t.Context(), &clusterv1.MachineList{}, client.MatchingFields{"capk3s.cluster": f.cluster.Name + "/servers"}) == nil
	}, 30*time.Second, 50*time.Millisecond)
}
