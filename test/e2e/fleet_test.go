//go:build e2e && fleet

package e2e

import (
	"context"
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

const (
	// fleet is the number of clusters that are at rest together.
	fleet = 10

	// atOnce is how many of them boot at the same time.
	atOnce = 5
)

// No other test may run beside this one: an operator that is starved of CPU loses its lease and restarts.
func TestFleet_CostsNothingAtRest(t *testing.T) {
	newFleet(t)[0].requireIdle()
}

// newFleet returns settled clusters of one server each; one has a worker too.
func newFleet(t *testing.T) []*cluster {
	t.Helper()
	clusters := make([]*cluster, fleet)
	workers := func(i int) int {
		if i == 1 {
			return 1
		}
		return 0
	}
	for i := range clusters {
		clusters[i] = newCluster(t, fmt.Sprintf("fleet-%d", i), 1, int32(workers(i))) //nolint:gosec // small
		if i >= atOnce {
			clusters[i-atOnce].awaitSettled(1, workers(i-atOnce))
		}
	}
	for i := fleet - atOnce; i < fleet; i++ {
		clusters[i].awaitSettled(1, workers(i))
	}
	// All at once: what each does when its turn comes is to wait for the end of its own.
	t.Cleanup(func() {
		for _, c := range clusters {
			require.NoError(t, c.at.Client.Delete(context.Background(), get(c, &clusterv1.Cluster{})))
		}
	})
	return clusters
}
