package setup

import (
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	coordinationv1 "k8s.io/api/coordination/v1"
	toolscache "k8s.io/client-go/tools/cache"
	"sigs.k8s.io/cluster-api/controllers/crdmigrator"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook"

	"github.com/capk3s/capk3s/hack/release"
)

// installerArgs has each flag that an installer can add to a provider's arguments.
var installerArgs = map[string][]string{
	// See customizeManagerContainer in its internal/controller/component_customizer.go.
	"Cluster API Operator v0.30.1": {
		"--machine-concurrency=2", "--replicaset.apps-concurrency=2", "--max-concurrent-reconciles=5", "--namespace=a", "--health-addr=:9441",
		"--metrics-bind-addr=:8080", "--diagnostics-address=:8444", "--webhook-host=::", "--webhook-cert-dir=/certs",
		"--profiler-address=localhost:6060", "--leader-elect=true", "--leader-election-id=a/b", "--leader-elect-lease-duration=30s",
		"--leader-elect-renew-deadline=20s", "--leader-elect-retry-period=2s", "--insecure-diagnostics=true", "--webhook-port=9444",
		"--sync-period=60s", "--v=2", "--feature-gates=MachinePool=true",
	},
	// See its bootstrap/main.go and controlplane/main.go.
	"cluster-api-k3s v0.6.0": {
		"--metrics-addr=127.0.0.1:8080", "--enable-leader-election", "--sync-period=5m", "--etcd-dial-timeout-duration=10s",
		"--etcd-call-timeout-duration=30s", "--kube-api-qps=20.5", "--kube-api-burst=30", "--concurrency=1",
		"--skip-crd-migration-phases=StorageVersionMigration, CleanupManagedFields",
	},
}

func TestParseFlags_AcceptsTheFlagsOfInstallers(t *testing.T) {
	files, err := releaseFiles()
	require.NoError(t, err)
	for _, file := range []string{release.BootstrapComponents, release.ControlPlaneComponents, release.InfrastructureComponents} {
		own := argsIn(t, files[file])
		for installer, args := range installerArgs {
			o, err := parseFlags(slices.Concat(own, args))
			require.NoError(t, err, "%s with the flags of %s", file, installer)
			assert.Len(t, o.warnings, 2, "%s with the flags of %s", file, installer)
		}
	}
}

func mustParse(t *testing.T, args string) *options {
	t.Helper()
	o, err := parseFlags(strings.Fields(args))
	require.NoError(t, err)
	return o
}

func TestParseFlags_GivesTheFlagsOfInstallersTheirEffect(t *testing.T) {
	o := mustParse(t, "--concurrency=10 --max-concurrent-reconciles=5 --enable-leader-election "+
		"--kthreesconfig-concurrency 2 --kthreescontrolplane.controlplane.cluster.x-k8s.io-concurrency=3 "+
		"--skip-crd-migration-phases=CleanupManagedFields,")
	assert.Empty(t, o.warnings)
	assert.True(t, o.leaderElect)
	assert.Equal(t, 2, o.controllerFor(configKind).MaxConcurrentReconciles)
	assert.Equal(t, 3, o.controllerFor(controlPlaneKind).MaxConcurrentReconciles)
	assert.Equal(t, 5, o.controllerFor(hostedControlPlaneKind).MaxConcurrentReconciles)
	assert.Equal(t, []crdmigrator.Phase{crdmigrator.CleanupManagedFieldsPhase}, o.skippedMigrationPhases)

	server := newWebhookServer(mustParse(t, "--webhook-host=::1"), nil)
	assert.Equal(t, "::1", server.Server.(*webhook.DefaultServer).Options.Host)
}

func TestParseFlags_ServesInsecureMetricsOnlyAtARequestedAddress(t *testing.T) {
	for args, want := range map[string]struct {
		address string
		secure  bool
	}{
		"":                     {":8443", true},
		"--metrics-bind-addr=": {":8443", true},
		"--metrics-addr=127.0.0.1:8080 --diagnostics-address=:8443":  {"127.0.0.1:8080", false},
		"--metrics-bind-addr=:8080":                                  {":8080", true},
		"--insecure-diagnostics --metrics-bind-addr=:8080":           {":8080", false},
		"--insecure-diagnostics=false --metrics-addr=127.0.0.1:8080": {"127.0.0.1:8080", true},
	} {
		_, diagnostics, err := serverOptions(mustParse(t, args))
		require.NoError(t, err)
		assert.Equal(t, want.address, diagnostics.BindAddress, args)
		assert.Equal(t, want.secure, diagnostics.SecureServing, args)
	}
}

func TestParseFlags_WarnsOnceForEachFlagWithoutEffect(t *testing.T) {
	for args, flag := range map[string]string{
		"--etcd-call-timeout-duration=30s --etcd-call-timeout-duration=1m": "--etcd-call-timeout-duration",
		"--etcd-dial-timeout-duration 30s":                                 "--etcd-dial-timeout-duration",
		"--machine-concurrency=2 --machine-concurrency=3":                  "--machine-concurrency",
		"--controllers=controlplane --kthreesconfig-concurrency=2":         "--kthreesconfig-concurrency",
	} {
		if warnings := mustParse(t, args).warnings; assert.Len(t, warnings, 1, args) {
			assert.Contains(t, warnings[0], "Ignoring "+flag+",")
		}
	}
}

func TestParseFlags_RejectsUnknownFlagsAndInvalidValues(t *testing.T) {
	for arg, message := range map[string]string{
		"--concurency=5":                   "unknown flag",
		"--kthreesconfig-concurrency=many": "invalid argument",
		"--skip-crd-migration-phases=All":  "use StorageVersionMigration or CleanupManagedFields",
	} {
		_, err := parseFlags([]string{arg})
		assert.ErrorContains(t, err, message, arg)
	}
}

func TestManager_UsesTheLeaseAndTheProfilerOfTheClusterAPIOperator(t *testing.T) {
	env.Require(t)
	kubeconfig := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, os.WriteFile(kubeconfig, env.KubeConfig, 0o600))
	t.Setenv("KUBECONFIG", kubeconfig)
	t.Cleanup(toolscache.ResetInformerNamesForTesting)
	lease := client.ObjectKey{Namespace: env.Namespace(t), Name: "leader"}
	profiler := "127.0.0.1:" + strconv.Itoa(freePort(t))
	mgr, err := newManager(mustParse(t,
		"--health-addr=0 --metrics-bind-addr=0 --leader-elect=true --leader-election-id="+lease.String()+" --profiler-address="+profiler))
	require.NoError(t, err)
	ended := make(chan error, 1)
	go func() { ended <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { assert.NoError(t, <-ended) })

	require.EventuallyWithT(t, func(c *assert.CollectT) {
		assert.NoError(c, env.Client.Get(t.Context(), lease, &coordinationv1.Lease{}))
		response, err := http.Get("http://" + profiler + "/debug/pprof/")
		require.NoError(c, err)
		defer response.Body.Close()
		assert.Equal(c, http.StatusOK, response.StatusCode)
	}, time.Minute, 50*time.Millisecond)
}
