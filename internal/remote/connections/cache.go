// Package connections maintains the operator's connections to workload clusters.
//
// [Cache] implements Cluster API's [clustercache.ClusterCache] with less memory for each cluster. All clusters share one static
// REST mapper, and only server Nodes are cached. Each cluster has one HTTP/2 connection, with at most one watch.
package connections

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// controllerName is the name that Cluster API's cluster cache has in logs and metrics, so dashboards work for both.
const controllerName = "clustercache"

// A dead connection is dropped after at most healthyProbeInterval + (maxFailures-1)*probeInterval + maxFailures*probeTimeout,
// which is 75 seconds. The grace periods of the control plane controller depend on that limit.
const (
	// healthyProbeInterval is the time between a successful probe and the next probe.
	healthyProbeInterval = 10 * time.Second

	// probeInterval is the time between a failed probe and the next probe.
	probeInterval = 10 * time.Second
	probeTimeout  = 5 * time.Second

	// maxFailures is the number of consecutive failed probes after which a connection is closed.
	maxFailures = 5

	// reconnectAttempts limits the new connections after one probe. A load balancer may route each to a different server.
	reconnectAttempts = 3

	retryInterval  = 5 * time.Second
	requestTimeout = 10 * time.Second
)

// Options configure a [Cache].
type Options struct {
	// Kubeconfigs reads a Cluster's kubeconfig Secret before each attempt to connect. It must reject kubeconfigs that refer to
	// files or commands, as certs.NewKubeconfigReader does.
	Kubeconfigs client.Reader

	// Secrets reads the same Secret with each probe, only to detect a change. It should be cached and should not parse the data.
	Secrets client.Reader

	// WatchFilterValue restricts the cache to Clusters whose cluster.x-k8s.io/watch-filter label has this value. Empty means all.
	WatchFilterValue string

	// ClusterFilter restricts the cache to the Clusters for which it returns true. It must not modify them. Nil means all.
	ClusterFilter clustercache.ClusterFilter

	// QPS and Burst limit the requests for each kind in each cluster. Zero means 20 and 30.
	QPS   float32
	Burst int

	// UserAgent identifies the operator to the workload clusters.
	UserAgent string

	// ProbeInterval, ProbeTimeout, RetryInterval and RequestTimeout let tests shorten the timing. Zero means the default.
	ProbeInterval, ProbeTimeout, RetryInterval, RequestTimeout time.Duration
}

// Cache connects to workload clusters and probes them. Its methods send no request, so an unreachable cluster blocks no caller.
// Without a connection, they return an error that wraps [clustercache.ErrClusterNotConnected].
type Cache struct {
	options   Options
	reader    client.Reader
	connector *connector
	metrics   metrics

	// mu guards the following fields, and the connection and health of each cluster.
	mu          sync.RWMutex
	clusters    map[client.ObjectKey]*clusterState
	subscribers []subscriber
}

var _ clustercache.ClusterCache = (*Cache)(nil)

// SetupWithManager returns a Cache and registers its controller with a manager. All connections are closed when ctx ends.
func SetupWithManager(ctx context.Context, mgr ctrl.Manager, options Options, controllerOptions controller.Options) (*Cache, error) {
	if options.Kubeconfigs == nil || options.Secrets == nil {
		return nil, errors.New("the options Kubeconfigs and Secrets must be set")
	}
	options.QPS, options.Burst = cmp.Or(options.QPS, 20), cmp.Or(options.Burst, 30)
	options.ProbeTimeout = cmp.Or(options.ProbeTimeout, probeTimeout)
	options.RetryInterval = cmp.Or(options.RetryInterval, retryInterval)
	options.RequestTimeout = cmp.Or(options.RequestTimeout, requestTimeout)
	metrics, err := registerMetrics()
	if err != nil {
		return nil, err
	}
	c := &Cache{options: options, reader: mgr.GetClient(), metrics: metrics, clusters: map[client.ObjectKey]*clusterState{}}
	c.connector = &connector{
		lifetime:   ctrl.LoggerInto(ctx, mgr.GetLogger().WithValues("controller", controllerName)),
		options:    &c.options,
		scheme:     mgr.GetScheme(),
		mapper:     newMapper(),
		management: mgr.GetConfig(),
		pod:        client.ObjectKey{Namespace: os.Getenv("POD_NAMESPACE"), Name: os.Getenv("POD_NAME")},
		podUID:     types.UID(os.Getenv("POD_UID")),
	}
	controllerOptions, r := isolation.Workers(mgr.GetLogger(), controllerOptions, reconcile.Func(c.reconcile))
	// The filters are not predicates, because a Cluster that stops matching them must be disconnected.
	err = ctrl.NewControllerManagedBy(mgr).Named(controllerName).For(&clusterv1.Cluster{}).WithOptions(controllerOptions).Complete(r)
	if err != nil {
		return nil, fmt.Errorf("setting up the %s controller: %w", controllerName, err)
	}
	return c, nil
}

func (c *Cache) connection(cluster client.ObjectKey) (*connection, error) {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if state := c.clusters[cluster]; state != nil && state.connection != nil {
		return state.connection, nil
	}
	return nil, fmt.Errorf("accessing Cluster %s: %w", cluster.Name, clustercache.ErrClusterNotConnected)
}

// GetClient returns a client that reads typed Nodes from a cache, and all other objects from the API server. The cache holds only
// server Nodes, with the [cachedNodeFields].
func (c *Cache) GetClient(_ context.Context, cluster client.ObjectKey) (client.Client, error) {
	conn, err := c.connection(cluster)
	if err != nil {
		return nil, err
	}
	return cachedClient{Client: conn.client, nodes: conn.nodes}, nil
}

// GetReader returns the client of [Cache.GetClient] as a reader.
func (c *Cache) GetReader(ctx context.Context, cluster client.ObjectKey) (client.Reader, error) {
	return c.GetClient(ctx, cluster)
}

// GetUncachedClient returns a client that reads all objects from the API server. Its Nodes and Pods are incomplete; see [decode].
func (c *Cache) GetUncachedClient(_ context.Context, cluster client.ObjectKey) (client.Client, error) {
	conn, err := c.connection(cluster)
	if err != nil {
		return nil, err
	}
	return conn.client, nil
}

// GetRESTConfig returns a copy of the connection's configuration. A disconnect does not close clients that are created from it.
func (c *Cache) GetRESTConfig(_ context.Context, cluster client.ObjectKey) (*rest.Config, error) {
	conn, err := c.connection(cluster)
	if err != nil {
		return nil, err
	}
	return rest.CopyConfig(conn.config), nil
}

// Watch starts a watcher of server Nodes, unless the connection already has a watcher with that name. A watcher ends with its
// connection, so call Watch in every reconcile. Its event handler must not block.
func (c *Cache) Watch(_ context.Context, cluster client.ObjectKey, watcher clustercache.Watcher) error {
	if _, isNode := watcher.Object().(*corev1.Node); !isNode || watcher.Name() == "" {
		return fmt.Errorf("cannot start watch %q for %T: a watch must have a name, and only Nodes can be watched", watcher.Name(), watcher.Object())
	}
	conn, err := c.connection(cluster)
	if err != nil {
		return err
	}
	return conn.watch(watcher)
}

// GetHealthCheckingState returns the results of a cluster's probes. An attempt to connect counts as a probe.
func (c *Cache) GetHealthCheckingState(_ context.Context, cluster client.ObjectKey) clustercache.HealthCheckingState {
	c.mu.RLock()
	defer c.mu.RUnlock()
	if state := c.clusters[cluster]; state != nil {
		return state.health
	}
	return clustercache.HealthCheckingState{}
}
