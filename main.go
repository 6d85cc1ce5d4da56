// The manager runs the bootstrap and control plane providers for K3s.
package main

import (
	"context"
	"crypto/tls"
	"flag"
	"fmt"
	"os"
	"runtime/debug"
	"slices"
	"time"

	"github.com/spf13/pflag"
	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/server/routes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	"k8s.io/component-base/logs"
	logsv1 "k8s.io/component-base/logs/api/v1"
	_ "k8s.io/component-base/logs/json/register"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/flags"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	bootstrapcontrollers "github.com/capk3s/capk3s/bootstrap/controllers"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/internal/connections"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/eventlog"
)

// managerName identifies the manager in logs, events and user agents.
const managerName = "capk3s-manager"

// gcPercent is the garbage collection target unless GOGC is set. With Go's default of 100 and many clusters, more than half of the
// manager's memory would be uncollected garbage.
const gcPercent = 50

// options holds the manager's command-line flags.
type options struct {
	controllers       []string
	leaderElect       bool
	leaderElectionID  string
	namespace         string
	watchFilter       string
	healthAddr        string
	webhookPort       int
	webhookCertDir    string
	concurrency       int
	clusterCacheQPS   float32
	clusterCacheBurst int
	syncPeriod        time.Duration
	qps               float32
	burst             int
	manager           flags.ManagerOptions
	logs              *logs.Options
	hosted            controlplanecontrollers.HostedPodOptions

	leaseDuration, renewDeadline, retryPeriod time.Duration

	remoteConditionsGracePeriod time.Duration
	restoreGracePeriod          time.Duration

	// webhookRequested is true if a --webhook-* flag was set.
	// verbosityCapped is true if --v or --vmodule exceeded maxVerbosity and was lowered.
	webhookRequested, verbosityCapped bool
}

const (
	bootstrapControllers    = "bootstrap"
	controlPlaneControllers = "controlplane"
)

func (o *options) runs(controllers string) bool { return slices.Contains(o.controllers, controllers) }

func main() {
	if err := run(); err != nil {
		fmt.Fprintln(os.Stderr, "error:", err)
		os.Exit(1)
	}
}

func run() error {
	opts, err := parseFlags(os.Args[1:])
	if err != nil {
		return err
	}
	if err := logsv1.ValidateAndApply(opts.logs, nil); err != nil {
		return fmt.Errorf("setting up logging: %w", err)
	}
	ctrl.SetLogger(klog.Background())
	if opts.verbosityCapped {
		klog.Warning(verbosityWarning)
	}
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(gcPercent)
	}
	ctx := ctrl.SetupSignalHandler()
	mgr, err := newManager(opts)
	if err != nil {
		return err
	}
	if err := addHooks(ctx, mgr, opts); err != nil {
		return err
	}
	if err := addVersions(ctx, mgr, opts, addControllers); err != nil {
		return err
	}
	if err := mgr.Start(ctx); err != nil {
		return fmt.Errorf("running the manager: %w", err)
	}
	return nil
}

func parseFlags(args []string) (*options, error) {
	o := &options{logs: logs.NewOptions()}
	fs := pflag.NewFlagSet(managerName, pflag.ContinueOnError)
	fs.StringSliceVar(&o.controllers, "controllers", []string{bootstrapControllers, controlPlaneControllers},
		"The providers to run: bootstrap, controlplane, or both.")
	fs.BoolVar(&o.leaderElect, "leader-elect", false, "Enable leader election, so that only one replica is active at a time.")
	fs.StringVar(&o.leaderElectionID, "leader-election-id", "controller-leader-election-capk3s", "The name of the Lease that is used for leader election.")
	// The leader election defaults match KubeadmControlPlane's, so the leader survives a short API server outage.
	fs.DurationVar(&o.leaseDuration, "leader-elect-lease-duration", time.Minute, "How long other managers wait before they take over a lease that is not renewed.")
	fs.DurationVar(&o.renewDeadline, "leader-elect-renew-deadline", 40*time.Second, "How long the leader tries to renew its lease before it exits.")
	fs.DurationVar(&o.retryPeriod, "leader-elect-retry-period", 5*time.Second, "The interval between attempts to acquire or renew the lease.")
	fs.StringVar(&o.namespace, "namespace", "", "The namespace to watch. If empty, all namespaces are watched.")
	fs.StringVar(&o.watchFilter, "watch-filter", "", "Reconcile only objects whose cluster.x-k8s.io/watch-filter label has this value. If empty, all objects are reconciled.")
	fs.StringVar(&o.healthAddr, "health-addr", ":9440", "The address that the health and readiness endpoints bind to.")
	fs.IntVar(&o.webhookPort, "webhook-port", 9443, "The port of the conversion webhook and the in-place update hooks. Set to 0 to disable both if the CRDs have only the current API version.")
	fs.StringVar(&o.webhookCertDir, "webhook-cert-dir", "/tmp/k8s-webhook-server/serving-certs/",
		"The directory with the webhook's tls.crt and tls.key. The webhook starts when both files exist.")
	fs.IntVar(&o.concurrency, "concurrency", 10,
		"The maximum number of objects of each kind to reconcile at the same time, not counting up to 200 whose workload cluster is slow to respond.")
	fs.Float32Var(&o.clusterCacheQPS, "clustercache-client-qps", 20, "The maximum queries per second to each workload cluster.")
	fs.IntVar(&o.clusterCacheBurst, "clustercache-client-burst", 30, "The maximum burst of queries to each workload cluster.")
	fs.DurationVar(&o.syncPeriod, "sync-period", 10*time.Minute, "The interval at which all objects are reconciled again.")
	fs.DurationVar(&o.remoteConditionsGracePeriod, "remote-conditions-grace-period", controlplanecontrollers.DefaultRemoteConditionsGracePeriod,
		"How long a workload cluster can be unreachable before the conditions that depend on it become Unknown. Must be at least 2m, or 0 for the default.")
	fs.DurationVar(&o.restoreGracePeriod, "restore-grace-period", controlplanecontrollers.DefaultRestoreGracePeriod,
		"How long a workload cluster must be unreachable before a requested restore from a snapshot starts. Must be at least 1m, or 0 for the default.")
	fs.Float32Var(&o.qps, "kube-api-qps", 100, "The maximum queries per second to the management cluster.")
	fs.IntVar(&o.burst, "kube-api-burst", 200, "The maximum burst of queries to the management cluster.")
	addHostedFlags(fs, &o.hosted)
	flags.AddManagerOptions(fs, &o.manager)
	feature.MutableGates.AddFlag(fs)
	logsv1.AddFlags(o.logs, fs)
	// Add the standard library's flag set, because controller-runtime registers --kubeconfig there.
	fs.AddGoFlagSet(flag.CommandLine)
	if err := fs.Parse(args); err != nil {
		return nil, fmt.Errorf("parsing flags: %w", err)
	}
	for _, name := range o.controllers {
		if name != bootstrapControllers && name != controlPlaneControllers {
			return nil, fmt.Errorf("--controllers: %q is unknown; use %s or %s", name, bootstrapControllers, controlPlaneControllers)
		}
	}
	o.webhookRequested = fs.Changed("webhook-port") || fs.Changed("webhook-cert-dir")
	o.verbosityCapped = capVerbosity(o.logs)
	return o, nil
}

func newScheme() (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	types := runtime.SchemeBuilder{
		clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, clusterv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme,
	}
	if err := types.AddToScheme(scheme); err != nil {
		return nil, fmt.Errorf("registering types: %w", err)
	}
	return scheme, nil
}

func newManager(o *options) (ctrl.Manager, error) {
	scheme, err := newScheme()
	if err != nil {
		return nil, err
	}
	tlsOptions, diagnostics, err := serverOptions(o)
	if err != nil {
		return nil, err
	}
	cacheOptions, err := managementCacheOptions(scheme, o)
	if err != nil {
		return nil, err
	}
	config := ctrl.GetConfigOrDie()
	config.QPS, config.Burst, config.UserAgent = o.qps, o.burst, managerName
	webhookServer := newWebhookServer(o, tlsOptions)
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme:                     scheme,
		LeaderElection:             o.leaderElect,
		LeaderElectionID:           o.leaderElectionID,
		LeaderElectionResourceLock: "leases",
		LeaseDuration:              &o.leaseDuration,
		RenewDeadline:              &o.renewDeadline,
		RetryPeriod:                &o.retryPeriod,
		HealthProbeBindAddress:     o.healthAddr,
		Metrics:                    *diagnostics,
		WebhookServer:              webhookServer,
		Cache:                      cacheOptions,
		Client: client.Options{Cache: &client.CacheOptions{
			DisableFor: []client.Object{&corev1.ConfigMap{}},
			// Cache unstructured objects, because infrastructure machines and templates are read as unstructured.
			Unstructured: true,
		}},
	})
	if err != nil {
		return nil, fmt.Errorf("creating the manager: %w", err)
	}
	webhookServer.crds = mgr.GetAPIReader()
	for _, add := range []func(string, healthz.Checker) error{mgr.AddHealthzCheck, mgr.AddReadyzCheck} {
		if err := add("ping", healthz.Ping); err != nil {
			return nil, fmt.Errorf("adding the health probes: %w", err)
		}
	}
	return mgr, nil
}

// serverOptions returns Cluster API's TLS and diagnostics options, with the log level endpoint limited to maxVerbosity.
func serverOptions(o *options) ([]func(*tls.Config), *metricsserver.Options, error) {
	tlsOptions, diagnostics, err := flags.GetManagerOptions(o.manager)
	if err != nil {
		return nil, nil, fmt.Errorf("reading the manager's options: %w", err)
	}
	if _, served := diagnostics.ExtraHandlers[verbosityPath]; served {
		diagnostics.ExtraHandlers[verbosityPath] = routes.StringFlagPutHandler(setVerbosity)
	}
	return tlsOptions, diagnostics, nil
}

func addControllers(ctx context.Context, mgr ctrl.Manager, o *options) error {
	controllerOptions := controller.Options{MaxConcurrentReconciles: o.concurrency}
	if o.runs(bootstrapControllers) {
		err := (&bootstrapcontrollers.Reconciler{
			Client:           mgr.GetClient(),
			APIReader:        mgr.GetAPIReader(),
			Recorder:         eventlog.Recorder(mgr.GetEventRecorder("kthreesconfig"), mgr.GetLogger()),
			WatchFilterValue: o.watchFilter,
		}).SetupWithManager(ctx, mgr, controllerOptions)
		if err != nil {
			return fmt.Errorf("adding the bootstrap provider: %w", err)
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
	}).SetupWithManager(ctx, mgr, controllerOptions)
	if err != nil {
		return fmt.Errorf("adding the control plane provider: %w", err)
	}
	if err := addHostedController(mgr, o); err != nil {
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
	clusterCache, err := connections.SetupWithManager(ctx, mgr, connectionOptions(mgr.GetClient(), o), controller.Options{MaxConcurrentReconciles: 10 * o.concurrency})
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
