package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestClusterStates_ResetForARecreatedObject(t *testing.T) {
	s, states := testScope(0), &clusterStates{}
	state := states.of(s.Cluster, s.ControlPlane)
	assert.Same(t, state, states.of(s.Cluster, s.ControlPlane))
	for _, recreated := range []client.Object{s.Cluster, s.ControlPlane} {
		recreated.SetUID("new")
		previous := state
		state = states.of(s.Cluster, s.ControlPlane)
		assert.NotSame(t, previous, state, "%T", recreated)
	}
}

func TestReconcile_DropsTheStateOfADeletedControlPlane(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	hasState := func() bool {
		_, found := f.states.states.Load(client.ObjectKeyFromObject(f.controlPlane))
		return found
	}
	require.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
	f.run(t, 1)
	require.True(t, hasState())
	f.run(t, 1)
	assert.False(t, hasState())
}
