//go:build e2e && upgrade

package e2e

import (
	"context"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/hack/checkout"
	releasetool "github.com/capk3s/capk3s/hack/release"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/releases"
)

// providerNamespaces are the namespaces that the manual has users create.
const providerNamespaces = `---
{apiVersion: v1, kind: Namespace, metadata: {name: capi-k3s-bootstrap-system}}
---
{apiVersion: v1, kind: Namespace, metadata: {name: capi-k3s-control-plane-system}}
`

// providerSettings are added to the spec of each provider. A user of cluster-api-k3s may have them.
const providerSettings = `spec:
  configSecret: {name: variables, namespace: default}
  manager:
    maxConcurrentReconciles: 5
    controller: {groupKindConcurrency: {KThreesControlPlane: 2}}
    leaderElection: {leaderElect: true, resourceLock: leases, resourceNamespace: %s, resourceName: k3s,
      leaseDuration: 60s, renewDeadline: 40s, retryPeriod: 3s}
    profilerAddress: localhost:6060
    syncPeriod: 5m
    webhook: {host: 0.0.0.0}
    featureGates: {InPlaceUpdates: true}
  deployment:
    containers:
    - name: manager
      args: {--etcd-call-timeout-duration: 30s, --enable-leader-election: "true"}
`

const providerVariables = `---
apiVersion: v1
kind: Secret
metadata: {name: variables, namespace: default}
stringData: {EXP_K3S_TOKEN_ROTATION: "true", EXP_K3S_HOSTED_CONTROL_PLANE: "true"}
`

// infrastructureProvider installs the third provider. Its arguments are the version and the artifact's repository.
const infrastructureProvider = `---
{apiVersion: v1, kind: Namespace, metadata: {name: capi-k3s-infrastructure-system}}
---
apiVersion: operator.cluster.x-k8s.io/v1alpha2
kind: InfrastructureProvider
metadata: {name: k3s, namespace: capi-k3s-infrastructure-system}
spec: {version: %s, fetchConfig: {oci: %q}}
`

// TestClusterAPIOperator_InstallsAndUpgradesTheProviders runs the manual's manifests with the real Cluster API Operator.
func TestClusterAPIOperator_InstallsAndUpgradesTheProviders(t *testing.T) {
	previous, err := releases.Latest().Build(t.Context())
	require.NoError(t, err)
	variables, artifact := publishForClusterAPIOperator(t, previous)
	blocks := readBlocks(t, "installation.md", "Install with the Cluster API Operator").yaml
	fromGitHub, fromRegistry := blocks[0], strings.ReplaceAll(blocks[1], releases.Image+"-components", artifact)
	install := func(t *testing.T, name, providers string) *environment.Management {
		t.Helper()
		return startManagement(t, 2, name, func(o *environment.ManagementOptions) {
			o.Release = previous
			o.ClusterAPIOperator = &environment.ClusterAPIOperator{Variables: variables, Providers: []byte(providerNamespaces + "---\n" + providers)}
		})
	}

	t.Run("installation from the artifact", func(t *testing.T) {
		providers := withProviderSettings(fromRegistry) + fmt.Sprintf(infrastructureProvider, environment.OperatorVersion, artifact)
		at := install(t, "capi-operator-install", providers)
		require.NoError(t, at.EnableHosted(t.Context()))
		require.NoError(t, at.StartInfrastructure(t.Context()))
		requireImage(t, at, environment.OperatorVersion)
		requireProviderSettings(t, at)
		newClusterAt(t, at, "capi-operator-install", version, 1, 1).awaitSettled(1, 1)
	})

	t.Run("upgrade from GitHub", func(t *testing.T) {
		at := install(t, "capi-operator-upgrade", strings.ReplaceAll(fromGitHub, environment.OperatorVersion, previous.Version))
		requireImage(t, at, previous.Version)
		c := &releasedCluster{t: t, release: previous, cluster: &cluster{t: t, at: at, namespace: "e2e-capi-operator", name: releases.FixtureCluster}}
		c.create(t.Context(), &corev1.Namespace{Name: c.namespace})
		t.Cleanup(c.cleanUp)
		c.apply(c.sample(1, 1))
		c.awaitAtRest(1, 1)
		before := c.record()

		// The upgrade scales the Deployments to zero, and no kubelet is here to stop their pods.
		for _, pod := range at.Operator() {
			pod.Stop()
		}
		require.NoError(t, at.EnableHosted(t.Context()))
		require.NoError(t, at.ApplyProviders(t.Context(), []byte(withProviderSettings(fromGitHub))))
		started := time.Now()
		require.NoError(t, at.StartOperator(t.Context()))
		requireImage(t, at, environment.OperatorVersion)
		requireProviderSettings(t, at)
		c.awaitReconciled()
		c.requireUnchanged(before)

		c.apply(c.sample(3, 2))
		c.awaitSpec(clusterSpec{Servers: 3, Workers: 2, Version: c.version})
		c.requireGrown(before.keepsakes)
		c.requireNoRefusedRequest(started)
	})
}

// withProviderSettings adds providerSettings to the bootstrap provider and to the control plane provider, which follows it.
func withProviderSettings(providers string) string {
	parts := strings.Split(providers, "spec:\n")
	return providerVariables + "---\n" + parts[0] + fmt.Sprintf(providerSettings, "capi-k3s-bootstrap-system") +
		parts[1] + fmt.Sprintf(providerSettings, "capi-k3s-control-plane-system") + parts[2]
}

// requireProviderSettings checks that the variables and the settings have reached the running providers.
func requireProviderSettings(t *testing.T, at *environment.Management) {
	t.Helper()
	args, err := at.Kubectl(t.Context(), "get", "deployments", "--namespace=capi-k3s-control-plane-system", "--output=jsonpath={..args}")
	require.NoError(t, err)
	assert.Contains(t, args, "TokenRotation=true")
	c := &cluster{t: t, at: at}
	// A controller that contacts workload clusters has 200 spare workers.
	for pod, workers := range map[*environment.Pod]string{at.Bootstrap: `"kthreesconfig"} 5`, at.ControlPlane: `"kthreescontrolplane"} 202`} {
		c.eventually("the concurrency of "+pod.Name, func(ctx context.Context) error {
			metrics, err := at.Metrics(ctx, pod)
			if want := "controller_runtime_max_concurrent_reconciles{controller=" + workers; err == nil && !strings.Contains(string(metrics), want+"\n") {
				return fmt.Errorf("the metrics lack %s", want)
			}
			return err
		})
		log, err := os.ReadFile(pod.LogPath)
		require.NoError(t, err)
		assert.Equal(t, 1, strings.Count(string(log), "Ignoring --etcd-call-timeout-duration"), pod.Name)
	}
}

// publishForClusterAPIOperator serves the releases of Cluster API, of the checkout and of its predecessor as GitHub does, and pushes
// the checkout's artifact. It returns the variables with which a process trusts that GitHub, and the artifact's repository.
func publishForClusterAPIOperator(t *testing.T, previous *releases.Build) (variables []string, artifact string) {
	t.Helper()
	github := t.TempDir()
	current := filepath.Join(github, "capk3s", "capk3s", environment.OperatorVersion)
	files, err := releasetool.Repository(releasetool.Options{Version: environment.OperatorVersion, Image: releases.Image})
	require.NoError(t, err)
	require.NoError(t, files.WriteTo(current))
	require.NoError(t, os.CopyFS(filepath.Join(current, "..", previous.Version), os.DirFS(previous.FilesDir)))
	require.NoError(t, environment.WriteCoreRelease(github))
	trust, err := here.ServeReleases(github)
	require.NoError(t, err)

	const registry = "localhost:5000"
	server := exec.CommandContext(t.Context(), programs.Require(t, "crane"), "registry", "serve", "--address="+registry)
	require.NoError(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // The context kills it.
	require.Eventually(t, func() bool {
		connection, err := net.Dial("tcp", registry)
		return err == nil && connection.Close() == nil
	}, time.Minute, 50*time.Millisecond)

	const repository = registry + "/capk3s/capk3s-components"
	push := func() string {
		cmd := exec.Command(filepath.Join(checkout.Root(), "hack", "release", "artifact.sh"), current, repository+":"+environment.OperatorVersion)
		cmd.Env, cmd.Stderr = append(os.Environ(), "ORAS="+programs.Require(t, "oras")), t.Output()
		out, err := cmd.Output()
		require.NoError(t, err)
		return strings.TrimSpace(string(out))
	}
	pushed := push()
	require.Regexp(t, "^"+repository+"@sha256:[0-9a-f]{64}$", pushed, "cosign signs this reference")
	assert.Equal(t, pushed, push(), "a repeated release has the same digest")
	return strings.Fields(trust), "http://" + repository
}
