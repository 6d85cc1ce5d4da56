package workertoken

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// Each step changes one kind of object, and only its watch can trigger the next reconcile in time.
func TestSetupWithManager_ReconcilesWhenAnInputChanges(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.setInitialized(metav1.ConditionFalse)
	f.recordCAHash("")
	mgr, err := ctrl.NewManager(env.Config, ctrl.Options{
		Scheme: env.Scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{f.cluster.Namespace: {}}},
	})
	require.NoError(t, err)
	f.r.Client, f.r.APIReader = mgr.GetClient(), mgr.GetAPIReader()
	require.NoError(t, f.r.SetupWithManager(t.Context(), mgr, controller.Options{SkipNameValidation: new(true)}))
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		assert.NoError(t, <-done)
	})
	await := func(reason string) {
		t.Helper()
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			machine := &clusterv1.Machine{}
			require.NoError(c, env.Client.Get(ctx, client.ObjectKeyFromObject(f.machine), machine))
			require.Equal(c, reason, conditions.GetReason(machine, bootstrapv1.MachineJoinTokenReadyCondition))
		}, time.Minute, 20*time.Millisecond)
	}

	await(bootstrapv1.WaitingForControlPlaneReason)
	f.update(f.config, func() { f.config.Annotations = nil })
	await("")
	f.update(f.config, func() { recordDefault(f.config) })
	await(bootstrapv1.WaitingForControlPlaneReason)
	f.update(f.config, func() { f.config.Spec.JoinToken = bootstrapv1.SharedJoinToken })
	await("")
	f.update(f.config, func() { f.config.Spec.JoinToken = bootstrapv1.PerMachineJoinToken })
	await(bootstrapv1.WaitingForControlPlaneReason)
	f.setInitialized(metav1.ConditionTrue)
	await(bootstrapv1.WaitingForCertificatesReason)
	f.recordCAHash("hash")
	await(bootstrapv1.JoinTokenCreatedReason)
	f.pause(true)
	f.giveData()
	f.pause(false)
	await(bootstrapv1.JoinTokenValidReason)
	f.remove(f.secret())
	await(bootstrapv1.JoinTokenLostReason)
}
