//go:build e2e

package main

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// The subtests share one fleet, because creating the template takes most of the time.
func TestK3s_WritesNothingAtRest(t *testing.T) {
	const clusters = 100
	f := startTestFleet(t, options{clusters: clusters, servers: 1, workers: 2, rest: 40 * time.Second})
	require.NoError(t, f.createTemplate(t.Context()))
	require.NoError(t, f.grow(t.Context(), clusters))

	t.Run("status updates of workers cause no control plane reconcile", func(t *testing.T) {
		defer f.stopProvider()
		start, err := f.measureStart(t.Context())
		require.NoError(t, err)
		require.Empty(t, start.writes, "the operator repaired the copies, so they differ from a cluster that it created")

		caused, err := f.patchWorkers(t.Context())
		require.NoError(t, err)
		require.Zero(t, caused.reconciles[controlPlaneProcess])
	})

	t.Run("a resync reconciles every control plane without a write", func(t *testing.T) {
		defer f.stopProvider()
		// The rest is longer than two sync periods, because the first resync is skipped.
		f.options.syncPeriod = 15 * time.Second
		_, err := f.measureStart(t.Context())
		require.NoError(t, err)

		f.startRoutines(t.Context())
		rest, err := f.measureRest(t.Context())
		require.NoError(t, err)
		require.GreaterOrEqual(t, rest.reconciles[controlPlaneProcess], clusters)
		require.Zero(t, rest.failures)
		require.Empty(t, rest.writes)
	})
}
