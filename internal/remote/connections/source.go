package connections

import (
	"context"
	"slices"
	"time"

	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// subscriber is a started source of [Cache.GetClusterSource].
type subscriber struct {
	enqueue func(*clusterv1.Cluster)

	// outages are the durations without a successful probe after which the subscriber gets an event.
	outages []time.Duration
}

// GetClusterSource returns a source that enqueues the requests of mapFunc when a cluster's connection is opened, replaced or lost,
// when it has recovered from a failed probe, and when its server loses or regains its datastore. With
// [clustercache.WatchForProbeFailure], it also enqueues them once when no probe has succeeded for that duration.
//
// Events before the start of the source are dropped. A controller misses nothing, because its workers start after its sources.
func (c *Cache) GetClusterSource(
	_ string, mapFunc func(context.Context, client.Object) []ctrl.Request, opts ...clustercache.GetClusterSourceOption,
) source.Source {
	var outages []time.Duration
	for _, opt := range opts {
		if outage, ok := opt.(clustercache.WatchForProbeFailure); ok {
			outages = append(outages, time.Duration(outage))
		}
	}
	return source.Func(func(ctx context.Context, queue workqueue.TypedRateLimitingInterface[ctrl.Request]) error {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.subscribers = append(c.subscribers, subscriber{outages: outages, enqueue: func(cluster *clusterv1.Cluster) {
			for _, request := range mapFunc(ctx, cluster) {
				queue.Add(request)
			}
		}})
		return nil
	})
}

// notify sends the events that result from a probe or an attempt to connect.
func (c *Cache) notify(cluster *clusterv1.Cluster, connectionChanged bool, previousProbe time.Time, health clustercache.HealthCheckingState) {
	reached := func(outage time.Duration) bool {
		at := health.LastProbeSuccessTime.Add(outage)
		return at.After(previousProbe) && !at.After(health.LastProbeTime)
	}
	c.mu.RLock()
	subscribers := c.subscribers
	c.mu.RUnlock()
	for _, s := range subscribers {
		if connectionChanged || slices.ContainsFunc(s.outages, reached) {
			s.enqueue(cluster.DeepCopy())
		}
	}
}
