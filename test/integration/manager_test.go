package integration

import (
	"cmp"
	"context"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/selection"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/transport"
	"k8s.io/utils/clock"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/core/setup"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	bootstrapcontrollers "github.com/capk3s/capk3s/bootstrap/controllers"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	workloadconnections "github.com/capk3s/capk3s/internal/remote/connections"
	"github.com/capk3s/capk3s/pkg/certs"
)

// managerSettings describe an operator that runs in a manager.
type managerSettings struct {
	// namespace is the one that it watches. Empty means all, and then no other test may run beside it.
	namespace string

	// clock is nil for the system clock.
	clock clock.PassiveClock

	// workers is the number of concurrent reconciles; zero means the operator's default.
	workers int

	// wrap intercepts its requests to the management cluster, and options changes its manager. Both may be nil.
	wrap    transport.WrapperFunc
	options func(*ctrl.Options)

	// hosted adds the controllers for hosted control planes and for per-machine worker tokens.
	hosted bool

	// clusterAPICache uses Cluster API's cluster cache instead of package connections.
	clusterAPICache bool
}

// newManagedFixture is newFixture with an operator that watches the cluster's namespace until the test ends.
func newManagedFixture(t testing.TB, change ...func(*clusterv1.Cluster)) *fixture {
	t.Helper()
	s := newFixture(t, change...)
	s.startManager(managerSettings{})
	return s
}

// startManager runs an operator for the fixture's namespace, with the fixture's clock.
func (s *fixture) startManager(settings managerSettings) {
	s.Helper()
	settings.namespace, settings.clock = s.name, &s.clock
	s.workloads = runManager(s, settings)
}

// runManager runs both providers as their binary does, until the test ends, and returns their cluster cache.
func runManager(t testing.TB, settings managerSettings) clustercache.ClusterCache {
	t.Helper()
	config := rest.CopyConfig(env.Config)
	config.Wrap(settings.wrap)
	mgr := newManager(t, config, "operator", func(o *ctrl.Options) {
		o.Cache.DefaultTransform = cachetrim.ForControlPlane
		if settings.options != nil {
			settings.options(o)
		}
		if settings.namespace != "" {
			// As the binary does for --namespace.
			o.Cache.DefaultNamespaces = map[string]cache.Config{settings.namespace: {}}
		}
	})
	ctx, cancel := context.WithCancel(background)
	t.Cleanup(cancel)
	workloads := newClusterCache(ctx, t, mgr, settings)
	recorder := &recorder{sink: spoken}
	options := controller.Options{MaxConcurrentReconciles: cmp.Or(settings.workers, concurrency)}
	require.NoError(t, (&controlplanecontrollers.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), ClusterCache: workloads, Recorder: recorder, Clock: settings.clock,
	}).SetupWithManager(ctx, mgr, options))
	require.NoError(t, (&controlplanecontrollers.LocalVolumesReconciler{
		Client: mgr.GetClient(), ClusterCache: workloads, Recorder: recorder, Clock: settings.clock,
	}).SetupWithManager(ctx, mgr, options))
	require.NoError(t, (&bootstrapcontrollers.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: recorder,
	}).SetupWithManager(ctx, mgr, options))
	if settings.hosted {
		require.NoError(t, (&controlplanecontrollers.HostedReconciler{
			Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: recorder, Clock: settings.clock,
		}).SetupWithManager(ctx, mgr, options))
		require.NoError(t, (&controlplanecontrollers.WorkerTokenReconciler{
			Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), ClusterCache: workloads, Recorder: recorder, Clock: settings.clock,
		}).SetupWithManager(ctx, mgr, options))
	}

	done := make(chan error, 1)
	go func() { done <- mgr.Start(ctx) }()
	t.Cleanup(func() {
		cancel()
		require.NoError(t, <-done)
	})
	require.True(t, mgr.GetCache().WaitForCacheSync(ctx))
	return workloads
}

// cachingSecrets is for benchmarks: Cluster API's managers ask the API server for each Secret, the operator doesn't.
func cachingSecrets(o *ctrl.Options) {
	labelled, _ := labels.NewRequirement(clusterv1.ClusterNameLabel, selection.Exists, nil)
	o.Cache.ByObject = map[client.Object]cache.ByObject{&corev1.Secret{}: {Label: labels.NewSelector().Add(*labelled)}}
	o.Client.Cache.DisableFor = []client.Object{&corev1.ConfigMap{}}
}

// newClusterCache returns an operator's access to the workload clusters.
func newClusterCache(ctx context.Context, t testing.TB, mgr ctrl.Manager, settings managerSettings) clustercache.ClusterCache {
	t.Helper()
	options := controller.Options{MaxConcurrentReconciles: connections}
	if settings.clusterAPICache {
		workloads, err := clustercache.SetupWithManager(ctx, mgr, clustercache.Options{
			SecretClient: mgr.GetClient(), Client: setup.ClusterCacheClientOptions("operator", 1000, 2000),
		}, options)
		require.NoError(t, err)
		reconnectSoon(workloads)
		t.Cleanup(workloads.(interface{ Shutdown() }).Shutdown)
		return workloads
	}
	workloads, err := workloadconnections.SetupWithManager(ctx, mgr, workloadconnections.Options{
		Kubeconfigs: certs.NewKubeconfigReader(mgr.GetClient()), Secrets: mgr.GetClient(),
		QPS: 1000, Burst: 2000, UserAgent: "operator", RetryInterval: reconnect,
	}, options)
	require.NoError(t, err)
	return workloads
}

// Programs that import the Reconciler pass Cluster API's own implementation in its ClusterCache field.
func TestReconciler_WorksWithTheClusterCacheOfClusterAPI(t *testing.T) {
	t.Parallel()
	s := newFixture(t)
	s.startManager(managerSettings{clusterAPICache: true})
	s.awaitSettled(1, 0)
}
