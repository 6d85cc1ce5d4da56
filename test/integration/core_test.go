package integration

import (
	"fmt"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	utilruntime "k8s.io/apimachinery/pkg/util/runtime"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/core/reconcilers/cluster"
	"sigs.k8s.io/cluster-api/core/reconcilers/machine"
	"sigs.k8s.io/cluster-api/core/setup"
	"sigs.k8s.io/cluster-api/util/index"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
)

// reconnect is how soon a workload that didn't answer is tried again.
var reconnect = 300 * time.Millisecond

const (
	// grace is how long a workload may be silent before Cluster API's conditions say so: longer than a test.
	grace = 10 * time.Minute

	// concurrency and connections are how many objects and workloads are looked after at once, as by default.
	concurrency = 10
	connections = 100
)

// core is Cluster API's core manager, which all tests share. It ends with the process.
var core struct {
	once      sync.Once
	workloads clustercache.ClusterCache
}

// requireCore starts Cluster API's Cluster and Machine controllers, the garbage collector and the fake infrastructure
// provider, unless they are running.
func requireCore(t testing.TB) {
	t.Helper()
	env.StartControllerManager(t)
	core.once.Do(func() { core.workloads = startCore(t) })
	require.NotNil(t, core.workloads, "Cluster API's controllers failed to start in another test")
}

func startCore(t testing.TB) clustercache.ClusterCache {
	t.Helper()
	ctx, mgr := background, newManager(t, env.Config, "core")
	require.NoError(t, index.AddDefaultIndexes(ctx, mgr))
	secrets, err := setup.CreateSecretCachingClient(mgr)
	require.NoError(t, err)
	workloads, err := clustercache.SetupWithManager(ctx, mgr, clustercache.Options{
		SecretClient: secrets,
		Cache:        setup.ClusterCacheCacheOptions(),
		Client:       setup.ClusterCacheClientOptions("core", 1000, 2000),
	}, controller.Options{MaxConcurrentReconciles: connections})
	require.NoError(t, err)
	reconnectSoon(workloads)

	options := controller.Options{MaxConcurrentReconciles: concurrency}
	require.NoError(t, (&cluster.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), ClusterCache: workloads, RemoteConnectionGracePeriod: grace,
	}).SetupWithManager(ctx, mgr, options))
	require.NoError(t, (&machine.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), ClusterCache: workloads, RemoteConditionsGracePeriod: grace,
	}).SetupWithManager(ctx, mgr, options))
	require.NoError(t, (&infrastructure{client: mgr.GetClient()}).setup(mgr))
	go func() { utilruntime.Must(mgr.Start(ctx)) }()
	require.True(t, mgr.GetCache().WaitForCacheSync(ctx))
	return workloads
}

// managers counts those that were made.
var managers atomic.Int64

// newManager creates a manager with the caches that Cluster API's managers have, except that it keeps the data of Secrets.
func newManager(t testing.TB, restConfig *rest.Config, name string, change ...func(*ctrl.Options)) ctrl.Manager {
	t.Helper()
	// Informers must have different names within a process.
	name = fmt.Sprintf("%s-%d", name, managers.Add(1))
	cacheOptions := setup.ManagerCacheOptions(env.Scheme, name, "", grace)
	for object, options := range cacheOptions.ByObject {
		options.Transform = nil
		cacheOptions.ByObject[object] = options
	}
	skip := true
	options := ctrl.Options{
		Scheme:  env.Scheme,
		Metrics: metricsserver.Options{BindAddress: "0"},
		// Until controller-runtime 0.25 the other queue may hang when it ends (its issue 3538).
		Controller: config.Controller{SkipNameValidation: &skip, UsePriorityQueue: new(bool)},
		Cache:      cacheOptions,
		Client:     setup.ManagerClientOptions(),
	}
	for _, f := range change {
		f(&options)
	}
	mgr, err := ctrl.NewManager(rest.CopyConfig(restConfig), options)
	require.NoError(t, err)
	return mgr
}

func reconnectSoon(workloads clustercache.ClusterCache) {
	workloads.(interface{ SetConnectionCreationRetryInterval(time.Duration) }).SetConnectionCreationRetryInterval(reconnect)
}
