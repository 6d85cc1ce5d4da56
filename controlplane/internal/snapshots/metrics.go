package snapshots

import (
	"slices"

	"github.com/prometheus/client_golang/prometheus"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/capk3s/capk3s/internal/snapshot"
)

var lastSnapshotTime = prometheus.NewGaugeVec(prometheus.GaugeOpts{
	Name: "capk3s_last_snapshot_timestamp_seconds",
	Help: "Unix time of the cluster's last etcd snapshot, by storage: s3 for a bucket, node for a server's disk.",
}, []string{"namespace", "name", "cluster_name", "storage"})

func init() { metrics.Registry.MustRegister(lastSnapshotTime) }

// UpdateMetrics exports the time of the last snapshot in each kind of storage.
func (c *Catalog) UpdateMetrics() {
	dated := c.dated()
	for storage, inBucket := range map[string]bool{"s3": true, "node": false} {
		labels := prometheus.Labels{"namespace": c.ControlPlane.Namespace, "name": c.ControlPlane.Name, "cluster_name": c.Cluster.Name, "storage": storage}
		if last := slices.IndexFunc(dated, func(s snapshot.Snapshot) bool { return s.InBucket() == inBucket }); last >= 0 {
			lastSnapshotTime.With(labels).Set(float64(dated[last].Created.Unix()))
		} else {
			lastSnapshotTime.Delete(labels)
		}
	}
}

// DeleteMetrics removes the series of a deleted control plane.
func DeleteMetrics(controlPlane client.ObjectKey) {
	lastSnapshotTime.DeletePartialMatch(prometheus.Labels{"namespace": controlPlane.Namespace, "name": controlPlane.Name})
}
