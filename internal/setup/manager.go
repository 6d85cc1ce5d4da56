// Package setup builds the manager from its command-line flags. It is the only package that imports the controllers.
package setup

import (
	"crypto/tls"
	"fmt"
	"os"
	"runtime/debug"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apiserver/pkg/server/routes"
	clientgoscheme "k8s.io/client-go/kubernetes/scheme"
	logsv1 "k8s.io/component-base/logs/api/v1"
	_ "k8s.io/component-base/logs/json/register" // Enables --logging-format=json.
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/flags"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/healthz"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/eventlog"
)

// managerName identifies the manager in logs, events and user agents.
const managerName = "capk3s-manager"

// gcPercent is the garbage collection target unless GOGC is set. With Go's default of 100 and many clusters, more than half of the
// manager's memory would be uncollected garbage.
const gcPercent = 50

// Run runs the manager with the given command-line arguments until the process receives a signal.
func Run(args []string) error {
	opts, err := parseFlags(args)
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
	for _, warning := range opts.warnings {
		klog.Warning(warning)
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
	if slices.Equal(opts.controllers, []string{infrastructureControllers}) {
		// Its kinds have one version, so it needs neither the webhook nor a migration.
		err = addControllers(ctx, mgr, opts)
	} else {
		err = addVersions(ctx, mgr, opts, addControllers)
	}
	if err != nil {
		return err
	}
	if err := mgr.Start(ctx); err != nil {
		return fmt.Errorf("running the manager: %w", err)
	}
	return nil
}

func newScheme() (*runtime.Scheme, error) {
	scheme := runtime.NewScheme()
	types := runtime.SchemeBuilder{
		clientgoscheme.AddToScheme, apiextensionsv1.AddToScheme, clusterv1.AddToScheme, bootstrapv1.AddToScheme, controlplanev1.AddToScheme,
		infrav1.AddToScheme,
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
	tolerant := &tolerantCache{namespace: o.namespace}
	mgr, err := ctrl.NewManager(config, ctrl.Options{
		Scheme:                     scheme,
		LeaderElection:             o.leaderElect,
		LeaderElectionID:           o.leaderElectionID,
		LeaderElectionNamespace:    o.leaderElectionNamespace,
		LeaderElectionResourceLock: "leases",
		// The Lease is released once the controllers have ended, so a successor need not wait for its expiry.
		LeaderElectionReleaseOnCancel: true,
		LeaseDuration:                 &o.leaseDuration,
		RenewDeadline:                 &o.renewDeadline,
		RetryPeriod:                   &o.retryPeriod,
		HealthProbeBindAddress:        o.healthAddr,
		PprofBindAddress:              o.profilerAddr,
		Metrics:                       *diagnostics,
		WebhookServer:                 webhookServer,
		Cache:                         cacheOptions,
		NewCache:                      tolerant.create,
		Client: client.Options{Cache: &client.CacheOptions{
			DisableFor: []client.Object{&corev1.ConfigMap{}},
			// Cache unstructured objects, because infrastructure machines and templates are read as unstructured.
			Unstructured: true,
		}},
	})
	if err != nil {
		return nil, fmt.Errorf("creating the manager: %w", err)
	}
	tolerant.recorder = eventlog.Recorder(mgr.GetEventRecorder("cache"), mgr.GetLogger())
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
