package setup

import (
	"fmt"

	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/metrics"

	"github.com/capk3s/capk3s/internal/statemetrics"
)

// addStateMetrics exports the state of the shard's control planes while the manager is the leader.
func addStateMetrics(mgr ctrl.Manager, o *options) error {
	err := mgr.Add(&statemetrics.Exporter{
		Cache:     mgr.GetCache(),
		APIReader: mgr.GetAPIReader(),
		Registry:  metrics.Registry,
		Shard:     statemetrics.Shard{Namespace: o.namespace, WatchFilterValue: o.watchFilter},
	})
	if err != nil {
		return fmt.Errorf("adding the metrics of the control planes: %w", err)
	}
	return nil
}
