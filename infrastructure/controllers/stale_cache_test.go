package controllers

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
)

// staleMachineClient is a cache that still has a previous version of a machine.
type staleMachineClient struct {
	client.Client
	previous *infrav1.KThreesSSHMachine
}

func (c staleMachineClient) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	if machine, ok := object.(*infrav1.KThreesSSHMachine); ok {
		c.previous.DeepCopyInto(machine)
		return nil
	}
	return c.Client.Get(ctx, key, object, options...)
}

func TestReconcileMachine_DoesNotRepeatTheBootstrapWhileTheCacheIsStale(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	stop := f.startIn(f.cluster.Namespace, func() error { return nil })
	d := f.addDisk(t, "a")
	d.Write("/test/broken", "")
	f.addHost("a")
	machine := f.addMachine("a")
	f.await(machine, infrav1.BootstrapFailedReason)
	previous := machine.DeepCopy()
	d.Remove("/test/broken")
	f.await(machine, clusterv1.ReadyReason)
	stop()

	connections := f.connections.Load()
	f.events.Events = make(chan string, 100)
	p := &Provider{Client: staleMachineClient{env.Client, previous}, APIReader: env.Client, Recorder: &f.events, dial: f.dial}
	result, err := reconcileFunc(p.reconcileMachine).Reconcile(t.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)})
	require.NoError(t, err)
	assert.Equal(t, connections, f.connections.Load(), "connections")
	assert.Empty(t, f.events.Events, "events")
	assert.Zero(t, result, "the watch triggers the next reconcile")
}
