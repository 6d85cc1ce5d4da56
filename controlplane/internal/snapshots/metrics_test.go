package snapshots

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"
)

func TestUpdateMetrics_ExportsTheLastSnapshotOfEachStorage(t *testing.T) {
	hoursByStorage := func() map[string]float64 {
		families, err := metrics.Registry.Gather()
		require.NoError(t, err)
		found := map[string]float64{}
		for _, family := range families {
			for _, metric := range family.GetMetric() {
				if family.GetName() == "capk3s_last_snapshot_timestamp_seconds" {
					found[metric.GetLabel()[3].GetValue()] = testTime.Sub(time.Unix(int64(metric.GetGauge().GetValue()), 0)).Hours()
				}
			}
		}
		return found
	}
	c := newCatalog(taken("a", onDisk, time.Hour), taken("b", inBucket, 2*time.Hour), taken("c", inBucket, 3*time.Hour))
	c.UpdateMetrics()
	assert.Equal(t, map[string]float64{"node": 1, "s3": 2}, hoursByStorage())

	c.Known = c.Known[:1]
	c.UpdateMetrics()
	assert.Equal(t, map[string]float64{"node": 1}, hoursByStorage())

	DeleteMetrics(client.ObjectKeyFromObject(c.ControlPlane))
	assert.Empty(t, hoursByStorage())
}
