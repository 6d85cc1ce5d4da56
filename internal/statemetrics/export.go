package statemetrics

import (
	"context"
	"fmt"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// retryInterval is the delay before a failed start of the informers is tried again.
const retryInterval = 10 * time.Second

// Exporter registers a [Collector] for a manager's cache. A manager starts it only in the leader, so a standby replica needs no
// cache and exports no duplicates.
type Exporter struct {
	// Cache must have been started.
	Cache cache.Cache

	// APIReader bypasses the cache. It is not used during a scrape.
	APIReader client.Reader

	Registry prometheus.Registerer
	Shard    Shard
}

// Start exports the metrics from when the informers have synced until ctx ends. A scrape therefore never starts an informer, waits
// for it, or sees only some of the objects.
func (e *Exporter) Start(ctx context.Context) error {
	logged := ""
	err := wait.PollUntilContextCancel(ctx, retryInterval, true, func(ctx context.Context) (bool, error) {
		err := e.syncInformers(ctx)
		if err != nil && err.Error() != logged && ctx.Err() == nil {
			logged = err.Error()
			ctrl.LoggerFrom(ctx).Error(err, "Waiting to export the metrics of the control planes. Install the CRDs and the roles of this release. "+
				"See https://github.com/capk3s/capk3s/blob/main/docs/monitoring.md#capk3smetricsabsent")
		}
		return err == nil, nil
	})
	if err != nil {
		return nil //nolint:nilerr // The manager is stopping.
	}
	collector := Collector{Reader: e.Cache, Shard: e.Shard}
	if err := e.Registry.Register(collector); err != nil {
		return fmt.Errorf("registering the metrics of the control planes: %w", err)
	}
	<-ctx.Done()
	e.Registry.Unregister(collector)
	return nil
}

// syncInformers starts the informers that the collector reads, and waits until they have synced.
func (e *Exporter) syncInformers(ctx context.Context) error {
	// The controllers need the other two kinds themselves. This kind is checked first, because an informer that cannot sync would
	// stop all controllers. Read only the metadata, because the first object may be undecodable.
	hosted := &metav1.PartialObjectMetadataList{}
	hosted.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesHostedControlPlaneKind + "List"))
	if err := e.APIReader.List(ctx, hosted, client.InNamespace(e.Shard.Namespace), client.Limit(1)); err != nil {
		return fmt.Errorf("listing KThreesHostedControlPlanes: %w", err)
	}
	for _, kind := range []client.Object{&controlplanev1.KThreesControlPlane{}, &controlplanev1.KThreesHostedControlPlane{}, &bootstrapv1.KThreesConfig{}} {
		if _, err := e.Cache.GetInformer(ctx, kind); err != nil {
			return fmt.Errorf("starting the informer for %T: %w", kind, err)
		}
	}
	return nil
}
