package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	clocktesting "k8s.io/utils/clock/testing"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/kstatus"
)

func TestReconcile_NamesTheRoleForAForbiddenInfrastructureKind(t *testing.T) {
	t.Parallel()
	f, clock := newFixture(t), clocktesting.NewFakeClock(time.Now())
	f.Clock = clock
	config := rest.CopyConfig(env.Config)
	config.Impersonate.UserName = "without-roles"
	unprivileged, err := client.New(config, client.Options{Mapper: env.Client.RESTMapper()})
	require.NoError(t, err)
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, opts ...client.GetOption) error {
			if _, isInfrastructure := object.(*unstructured.Unstructured); isInfrastructure {
				return unprivileged.Get(ctx, key, object, opts...)
			}
			return c.Get(ctx, key, object, opts...)
		},
	})
	for range 2 {
		result, err := f.Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
		require.NoError(t, err, "the backoff would delay the start after the role is added")
		assert.Equal(t, slowPoll, result.RequeueAfter)
		clock.Step(time.Minute)
	}
	env.Refresh(t, f.controlPlane)
	for _, conditionType := range []string{controlplanev1.ScalingUpCondition, controlplanev1.ReconciledCondition, controlplanev1.ReconcilingCondition} {
		assert.Contains(t, conditions.GetMessage(f.controlPlane, conditionType),
			`in the API group infrastructure.cluster.x-k8s.io, with the label k3s.controlplane.cluster.x-k8s.io/aggregate-to-manager: "true"`)
	}
	kstatus.Require(t, f.controlPlane, kstatus.InProgress, "Create a ClusterRole")

	f.Client = env.Client
	f.run(t, 1)
	assert.Len(t, f.listMachines(t), 1)
}
