package setup

import (
	"flag"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/pflag"
	"k8s.io/component-base/logs"
	logsv1 "k8s.io/component-base/logs/api/v1"
	"sigs.k8s.io/cluster-api/controllers/crdmigrator"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/flags"

	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
)

// options holds the manager's command-line flags.
type options struct {
	controllers       []string
	leaderElect       bool
	leaderElectionID  string
	namespace         string
	watchFilter       string
	healthAddr        string
	profilerAddr      string
	webhookHost       string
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

	// leaderElectionNamespace is empty for the Pod's own namespace.
	leaderElectionNamespace string
	// kindConcurrency overrides concurrency for a kind; see [options.controllerFor].
	kindConcurrency        map[string]int
	skippedMigrationPhases []crdmigrator.Phase

	remoteConditionsGracePeriod time.Duration
	restoreGracePeriod          time.Duration

	// webhookRequested is true if a --webhook-* flag was set.
	// verbosityCapped is true if --v or --vmodule exceeded maxVerbosity and was lowered.
	webhookRequested, verbosityCapped bool

	// warnings describe the flags that have no effect. They are logged once logging is set up.
	warnings []string
}

const (
	bootstrapControllers      = "bootstrap"
	controlPlaneControllers   = "controlplane"
	infrastructureControllers = "infrastructure"
)

func (o *options) runs(controllers string) bool { return slices.Contains(o.controllers, controllers) }

func parseFlags(args []string) (*options, error) {
	o := &options{logs: logs.NewOptions()}
	fs := pflag.NewFlagSet(managerName, pflag.ContinueOnError)
	fs.StringSliceVar(&o.controllers, "controllers", []string{bootstrapControllers, controlPlaneControllers},
		"The providers to run: any of bootstrap, controlplane and infrastructure.")
	fs.BoolVar(&o.leaderElect, "leader-elect", false, "Enable leader election, so that only one replica is active at a time.")
	fs.StringVar(&o.leaderElectionID, "leader-election-id", "controller-leader-election-capk3s",
		"The name of the Lease that is used for leader election, or NAMESPACE/NAME for a Lease in a different namespace.")
	// The leader election defaults match KubeadmControlPlane's, so the leader survives a short API server outage.
	fs.DurationVar(&o.leaseDuration, "leader-elect-lease-duration", time.Minute, "How long other managers wait before they take over a lease that is not renewed.")
	fs.DurationVar(&o.renewDeadline, "leader-elect-renew-deadline", 40*time.Second, "How long the leader tries to renew its lease before it exits.")
	fs.DurationVar(&o.retryPeriod, "leader-elect-retry-period", 5*time.Second, "The interval between attempts to acquire or renew the lease.")
	fs.StringVar(&o.namespace, "namespace", "", "The namespace to watch. If empty, all namespaces are watched.")
	fs.StringVar(&o.watchFilter, "watch-filter", "", "Reconcile only objects whose cluster.x-k8s.io/watch-filter label has this value. "+
		"If empty, all objects are reconciled.")
	fs.StringVar(&o.healthAddr, "health-addr", ":9440", "The address that the health and readiness endpoints bind to.")
	fs.StringVar(&o.profilerAddr, "profiler-address", "",
		"An address at which to serve pprof without authentication, such as localhost:6060. If empty, only the diagnostics endpoint serves it.")
	fs.StringVar(&o.webhookHost, "webhook-host", "", "The address that the webhook binds to. If empty, it binds to all addresses.")
	fs.IntVar(&o.webhookPort, "webhook-port", 9443, "The port of the conversion webhook and the in-place update hooks. "+
		"Set to 0 to disable both if the CRDs have only the current API version.")
	fs.StringVar(&o.webhookCertDir, "webhook-cert-dir", "/tmp/k8s-webhook-server/serving-certs/",
		"The directory with the webhook's tls.crt and tls.key. The webhook starts when both files exist.")
	fs.IntVar(&o.concurrency, "concurrency", 10,
		"The maximum number of objects of each kind to reconcile at the same time, not counting up to 200 whose workload cluster is slow to respond.")
	fs.Float32Var(&o.clusterCacheQPS, "clustercache-client-qps", 20, "The maximum queries per second to each workload cluster.")
	fs.IntVar(&o.clusterCacheBurst, "clustercache-client-burst", 30, "The maximum burst of queries to each workload cluster.")
	fs.DurationVar(&o.syncPeriod, "sync-period", 10*time.Minute, "The interval at which all objects are reconciled again.")
	fs.DurationVar(&o.remoteConditionsGracePeriod, "remote-conditions-grace-period", controlplanecontrollers.DefaultRemoteConditionsGracePeriod,
		"How long a workload cluster can be unreachable before the conditions that depend on it become Unknown. With embedded etcd, "+
			"Available and EtcdClusterHealthy change earlier. Must be at least 2m, or 0 for the default.")
	fs.DurationVar(&o.restoreGracePeriod, "restore-grace-period", controlplanecontrollers.DefaultRestoreGracePeriod,
		"How long a workload cluster must be unreachable before a requested restore from a snapshot starts. Must be at least 1m, or 0 for the default.")
	fs.Float32Var(&o.qps, "kube-api-qps", 100, "The maximum queries per second to the management cluster.")
	fs.IntVar(&o.burst, "kube-api-burst", 200, "The maximum burst of queries to the management cluster.")
	fs.Var(listFlag[crdmigrator.Phase]{&o.skippedMigrationPhases, parsePhase}, "skip-crd-migration-phases",
		"The phases to skip in the migration of stored objects to the current API version: any of StorageVersionMigration and CleanupManagedFields.")
	addHostedFlags(fs, &o.hosted)
	flags.AddManagerOptions(fs, &o.manager)
	feature.MutableGates.AddFlag(fs)
	logsv1.AddFlags(o.logs, fs)
	// Add the standard library's flag set, because controller-runtime registers --kubeconfig there.
	fs.AddGoFlagSet(flag.CommandLine)
	installer := addInstallerFlags(fs, args)
	if err := fs.Parse(args); err != nil {
		return nil, fmt.Errorf("parsing flags: %w", err)
	}
	if err := installer.apply(o); err != nil {
		return nil, fmt.Errorf("parsing flags: %w", err)
	}
	for _, name := range o.controllers {
		if name != bootstrapControllers && name != controlPlaneControllers && name != infrastructureControllers {
			return nil, fmt.Errorf("--controllers: %q is unknown; use %s, %s or %s", name, bootstrapControllers, controlPlaneControllers, infrastructureControllers)
		}
	}
	o.webhookRequested = fs.Changed("webhook-port") || fs.Changed("webhook-cert-dir")
	o.verbosityCapped = capVerbosity(o.logs)
	return o, nil
}
