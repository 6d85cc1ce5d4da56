package controllers

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

func TestReconcile_DropsTheStateOfAControlPlaneThatLeftTheShard(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	key := client.ObjectKeyFromObject(f.controlPlane)
	f.run(t, 2)
	before := f.states.Of(f.cluster, f.controlPlane)
	f.run(t, 1)
	require.Same(t, before, f.states.Of(f.cluster, f.controlPlane))

	f.WatchFilterValue = "different"
	f.run(t, 1)

	assert.False(t, f.states.Drop(key))
}
