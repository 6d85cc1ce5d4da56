package setup

import (
	"context"
	"fmt"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/feature"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	bootstrapcontrollers "github.com/capk3s/capk3s/bootstrap/controllers"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	infrastructurecontrollers "github.com/capk3s/capk3s/infrastructure/controllers"
	"github.com/capk3s/capk3s/internal/eventlog"
	"github.com/capk3s/capk3s/internal/remote/connections"
	"github.com/capk3s/capk3s/pkg/certs"
)

func addControllers(ctx context.Context, mgr ctrl.Manager, o *options) error {
	controllerOptions := controller.Options{MaxConcurrentReconciles: o.concurrency}
	if o.runs(bootstrapControllers) {
		err := (&bootstrapcontrollers.Reconciler{
			Client:           mgr.GetClient(),
			APIReader:        mgr.GetAPIReader(),
			Recorder:         eventlog.Recorder(mgr.GetEventRecorder("kthreesconfig"), mgr.GetLogger()),
			WatchFilterValue: o.watchFilter,
		}).SetupWithManager(ctx, mgr, o.controllerFor(configKind))
		if err != nil {
			return fmt.Errorf("adding the bootstrap provider: %w", err)
		}
	}
	if o.runs(infrastructureControllers) {
		err := (&infrastructurecontrollers.Provider{
			Client:           mgr.GetClient(),
			APIReader:        mgr.GetAPIReader(),
			Recorder:         eventlog.Recorder(mgr.GetEventRecorder("kthreesssh"), mgr.GetLogger()),
			WatchFilterValue: o.watchFilter,
			Namespace:        o.namespace,
		}).SetupWithManager(ctx, mgr, controllerOptions)
		if err != nil {
			return fmt.Errorf("adding the infrastructure provider: %w", err)
		}
	}
	if !o.runs(controlPlaneControllers) {
		return nil
	}
	clusterCache, err := newClusterCache(ctx, mgr, o)
	if err != nil {
		return err
	}
	err = (&controlplanecontrollers.Reconciler{
		Client:           mgr.GetClient(),
		APIReader:        mgr.GetAPIReader(),
		ClusterCache:     clusterCache,
		Recorder:         eventlog.Recorder(mgr.GetEventRecorder("kthreescontrolplane"), mgr.GetLogger()),
		WatchFilterValue: o.watchFilter,

		RemoteConditionsGracePeriod: o.remoteConditionsGracePeriod,
		RestoreGracePeriod:          o.restoreGracePeriod,
		TokenRotation:               feature.Gates.Enabled(tokenRotation),
		InPlaceUpdates:              feature.Gates.Enabled(feature.InPlaceUpdates),
	}).SetupWithManager(ctx, mgr, o.controllerFor(controlPlaneKind))
	if err != nil {
		return fmt.Errorf("adding the control plane provider: %w", err)
	}
	err = (&controlplanecontrollers.VolumeMoveReconciler{
		Client:           mgr.GetClient(),
		APIReader:        mgr.GetAPIReader(),
		ClusterCache:     clusterCache,
		Recorder:         eventlog.Recorder(mgr.GetEventRecorder("volumemove"), mgr.GetLogger()),
		WatchFilterValue: o.watchFilter,
	}).SetupWithManager(ctx, mgr, controllerOptions)
	if err != nil {
		return err
	}
	if err := addHostedController(mgr, o); err != nil {
		return err
	}
	if err := addStateMetrics(mgr, o); err != nil {
		return err
	}
	return addWorkerControllers(ctx, mgr, o, clusterCache)
}

// addWorkerControllers adds the controllers of the control plane provider that act on worker Machines.
func addWorkerControllers(ctx context.Context, mgr ctrl.Manager, o *options, clusterCache clustercache.ClusterCache) error {
	controllerOptions := controller.Options{MaxConcurrentReconciles: o.concurrency}
	err := (&controlplanecontrollers.WorkerTokenReconciler{
		Client:           mgr.GetClient(),
		APIReader:        mgr.GetAPIReader(),
		ClusterCache:     clusterCache,
		Recorder:         eventlog.Recorder(mgr.GetEventRecorder("workertoken"), mgr.GetLogger()),
		WatchFilterValue: o.watchFilter,
	}).SetupWithManager(ctx, mgr, controllerOptions)
	if err != nil {
		return err
	}
	err = (&controlplanecontrollers.LocalVolumesReconciler{
		Client:           mgr.GetClient(),
		ClusterCache:     clusterCache,
		Recorder:         eventlog.Recorder(mgr.GetEventRecorder("localvolumes"), mgr.GetLogger()),
		WatchFilterValue: o.watchFilter,
	}).SetupWithManager(ctx, mgr, controllerOptions)
	if err != nil || !feature.Gates.Enabled(feature.InPlaceUpdates) {
		return err
	}
	return (&controlplanecontrollers.WorkerUpdateReconciler{
		Client:           mgr.GetClient(),
		APIReader:        mgr.GetAPIReader(),
		ClusterCache:     clusterCache,
		Recorder:         eventlog.Recorder(mgr.GetEventRecorder("workerupdate"), mgr.GetLogger()),
		WatchFilterValue: o.watchFilter,
	}).SetupWithManager(ctx, mgr, controllerOptions)
}

// addHooks serves Cluster API's in-place update hooks on the webhook's port, if the control plane provider runs with the feature
// gate InPlaceUpdates. Every replica serves them, because the Service selects all replicas.
func addHooks(ctx context.Context, mgr ctrl.Manager, o *options) error {
	if o.webhookPort == 0 || !o.runs(controlPlaneControllers) || !feature.Gates.Enabled(feature.InPlaceUpdates) {
		return nil
	}
	// The hooks have their own client, so that their callers cannot use up the controllers' rate limit.
	reader, err := client.New(mgr.GetConfig(), client.Options{Scheme: mgr.GetScheme(), Mapper: mgr.GetRESTMapper(), HTTPClient: mgr.GetHTTPClient()})
	if err != nil {
		return fmt.Errorf("creating the client for the hooks: %w", err)
	}
	hooks := &controlplanecontrollers.WorkerUpdateHooks{APIReader: reader, Namespace: o.namespace, WatchFilterValue: o.watchFilter}
	return hooks.Register(ctx, mgr.GetWebhookServer())
}

// newClusterCache returns a ClusterCache for the workload clusters whose control plane belongs to this provider.
func newClusterCache(ctx context.Context, mgr ctrl.Manager, o *options) (clustercache.ClusterCache, error) {
	cacheOptions := controller.Options{MaxConcurrentReconciles: 10 * o.concurrency}
	clusterCache, err := connections.SetupWithManager(ctx, mgr, connectionOptions(mgr.GetClient(), o), cacheOptions)
	if err != nil {
		return nil, fmt.Errorf("setting up access to workload clusters: %w", err)
	}
	return clusterCache, nil
}

// connectionOptions selects the Clusters with a K3s control plane. It rejects kubeconfigs that reference files or commands, because
// a tenant could use them to read the operator's files or run code in its Pod.
func connectionOptions(secrets client.Reader, o *options) connections.Options {
	return connections.Options{
		Kubeconfigs:      certs.NewKubeconfigReader(secrets),
		Secrets:          secrets,
		WatchFilterValue: o.watchFilter,
		ClusterFilter: func(cluster *clusterv1.Cluster) bool {
			return controlplanev1.IsK3sControlPlane(cluster.Spec.ControlPlaneRef)
		},
		QPS:       o.clusterCacheQPS,
		Burst:     o.clusterCacheBurst,
		UserAgent: managerName,
	}
}
