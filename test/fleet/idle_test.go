//go:build e2e

package main

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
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

	t.Run("announced snapshots cause a reconcile only if they have changed", func(t *testing.T) {
		defer f.stopProvider()
		_, err := f.measureStart(t.Context())
		require.NoError(t, err)
		before, _, err := f.awaitIdle(t.Context(), quietTime)
		require.NoError(t, err)
		connections := f.workloads.connections.Load()
		announce := func(cluster *workload) {
			cluster.changeNode(renamed(f.template.servers[0], cluster.name), markSnapshotsListed)
		}
		for _, cluster := range f.workloads.all()[1:] {
			announce(cluster)
		}
		after, _, err := f.awaitIdle(t.Context(), quietTime)
		require.NoError(t, err)
		require.Equal(t, before.reconciles, after.reconciles)
		require.Equal(t, connections, f.workloads.connections.Load())

		first, saved := f.workloads.all()[0], time.Now()
		require.NoError(t, first.store.create(snapshotFile(f.template.servers[0], saved, tokenOf(f.template.secrets))))
		announce(first)
		require.EventuallyWithT(t, func(c *assert.CollectT) {
			controlPlane := newObject(f.provider.kind)
			require.NoError(c, f.env.Client.Get(t.Context(), client.ObjectKey{Namespace: namespace, Name: first.name}, controlPlane))
			assert.Contains(c, controlPlane.GetAnnotations()[controlplanev1.SnapshotsAnnotation], fmt.Sprint(saved.Unix()))
		}, time.Minute, 100*time.Millisecond)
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
