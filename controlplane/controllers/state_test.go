package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestClusterStates_ResetForARecreatedObject(t *testing.T) {
	s, states := testScope(0), &(&Reconciler{}).states
	state := states.Of(s.Cluster, s.ControlPlane)
	assert.Same(t, state, states.Of(s.Cluster, s.ControlPlane))
	for _, recreated := range []client.Object{s.Cluster, s.ControlPlane} {
		recreated.SetUID("new")
		previous := state
		state = states.Of(s.Cluster, s.ControlPlane)
		assert.NotSame(t, previous, state, "%T", recreated)
	}
}

func TestReconcile_DropsTheStateOfADeletedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	state := f.states.Of(f.cluster, f.controlPlane)
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
	f.run(t, 1)
	require.Same(t, state, f.states.Of(f.cluster, f.controlPlane))
	f.run(t, 1)
	assert.False(t, f.states.Drop(client.ObjectKeyFromObject(f.controlPlane)))
}
