package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/test/builder"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// runExpectingError reconciles once, requires an error, and reads the control plane again.
func (f *fixture) runExpectingError(t *testing.T) {
	t.Helper()
	_, err := f.Reconcile(context.Background(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.controlPlane)})
	require.Error(t, err)
	require.NoError(t, env.Client.Get(context.Background(), client.ObjectKeyFromObject(f.controlPlane), f.controlPlane))
}

// An admission policy or a quota may reject Machines.
func TestReconcile_RetriesRejectedMachineAfterBackoff(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.Clock = clocktesting.NewFakePassiveClock(time.Now()) // Slow reconciles must not outlast the backoff.
	refusal := apierrors.NewForbidden(schema.GroupResource{Resource: "machines"}, "m", assert.AnError)
	infraMachines := 0
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, object client.Object, options ...client.CreateOption) error {
			if object.GetObjectKind().GroupVersionKind().Kind == builder.GenericInfrastructureMachineKind {
				infraMachines++
			}
			return c.Create(ctx, object, options...)
		},
		Apply: func(ctx context.Context, c client.WithWatch, object runtime.ApplyConfiguration, options ...client.ApplyOption) error {
			if u, ok := object.(interface{ GetKind() string }); ok && u.GetKind() == "Machine" {
				return refusal
			}
			return c.Apply(ctx, object, options...)
		},
	})
	f.runExpectingError(t)
	f.run(t, 5)
	assert.Equal(t, 1, infraMachines)
	message := conditions.GetMessage(f.controlPlane, controlplanev1.ScalingUpCondition)
	assert.Contains(t, message, refusal.Status().Message)
	assert.Contains(t, message, "Retrying at")
}

func TestReconcile_ReportsUnreadableTemplate(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	refusal := apierrors.NewForbidden(schema.GroupResource{Resource: "templates"}, "t1", assert.AnError)
	f.Client = interceptor.NewClient(env.Client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
			if u, ok := object.(*unstructured.Unstructured); ok && u.GetKind() == builder.GenericInfrastructureMachineTemplateKind {
				return refusal
			}
			return c.Get(ctx, key, object, options...)
		},
	})
	f.runExpectingError(t)
	assert.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.ScalingUpCondition), refusal.Status().Message)
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.TokenAvailableCondition), "the rest of the reconcile continues")
	assert.Equal(t, clusterv1.NotRemediatingReason, conditions.GetReason(f.controlPlane, controlplanev1.RemediatingCondition))
}
