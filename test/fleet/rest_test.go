//go:build e2e

package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// A hundred clusters at rest cost the management cluster nothing, though all their objects are reconciled once.
func TestK3s_WritesNothingAtRest(t *testing.T) {
	f, err := startFleet(t.Context(), k3sProvider, options{clusters: 100, created: 1, servers: 1, rest: 30 * time.Second, logs: t.TempDir()})
	if f != nil {
		t.Cleanup(func() { require.NoError(t, f.stop()) })
	}
	require.NoError(t, err)
	_, err = f.create(t.Context())
	require.NoError(t, err)
	_, err = f.moveIn(t.Context())
	require.NoError(t, err)

	before, err := f.usage(t.Context())
	require.NoError(t, err)
	_, err = f.rest(t.Context())
	require.NoError(t, err)
	after, err := f.usage(t.Context())
	require.NoError(t, err)
	require.Greater(t, after.workloadRequests, before.workloadRequests, "the operator looks after the clusters")
	require.Equal(t, before.writes, after.writes)
}
