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
	_, found := f.states.states.Load(key)
	require.True(t, found)

	f.WatchFilterValue = "different"
	f.run(t, 1)

	_, found = f.states.states.Load(key)
	assert.False(t, found)
}
