//go:build linux

package integration

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/clientcmd"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/programs"
)

// The test follows docs/sharding.md: it runs the page's commands, and then the operator's binary for each resulting Deployment.
func TestShards_ReconcileOnlyTheirClustersAndTakeOverAMovedOne(t *testing.T) {
	t.Parallel()
	first, second, unlabelled := newFixture(t), newFixture(t), newFixture(t)
	for _, s := range []*fixture{first, second, unlabelled} {
		s.addWorker(s.name + "-w0")
	}
	workers := first.addMachineDeployment()
	page := readShardingPage(t)
	installProviders(t)

	page.run(first, "a", page.label)
	page.run(second, "b", page.label)
	unmatched := page.run(first, "", page.listUnmatched)
	require.Contains(t, unmatched, unlabelled.name)
	require.NotContains(t, unmatched, first.name)
	page.run(first, "", page.deleteInstalled, page.createShards)
	shards := startShards(t)
	a, b := shards["a"], shards["b"]

	staysApart := func() {
		require.False(t, a.isConnectedTo(second) || b.isConnectedTo(first), "a shard is connected to the other shard's cluster")
		require.False(t, a.isConnectedTo(unlabelled) || b.isConnectedTo(unlabelled), "a shard is connected to the unlabelled cluster")
	}
	for _, s := range []*fixture{first, second} {
		s.await("a server and a worker", staysApart, func() error { return s.settled(1, 1) })
		s.remember()
	}
	require.True(t, a.isConnectedTo(first) && b.isConnectedTo(second), "each shard is connected to its cluster")
	a.requireWroteOnlyTo(first)
	b.requireWroteOnlyTo(second)
	requireLeasePerShard(t)

	machines := first.machineNames()
	page.run(first, "b", page.pause, page.label, page.resume)
	env.Refresh(t, workers)
	require.Equal(t, "b", workers.Spec.Template.Labels[clusterv1.WatchLabel])
	first.await("the previous shard to disconnect", func() {}, func() error {
		if a.isConnectedTo(first) {
			return errors.New("shard a is still connected")
		}
		return nil
	})
	for _, process := range a {
		process.takeWrittenNamespaces()
	}
	first.scale(3)
	first.await("two more servers", func() { require.False(t, a.isConnectedTo(first)) }, func() error { return first.settled(3, 1) })
	a.requireWroteOnlyTo()
	require.Subset(t, first.machineNames(), machines)
	first.requireSecretsKept()
	second.requireSecretsKept()

	require.Empty(t, unlabelled.controlPlane().Finalizers)
	require.Empty(t, list(unlabelled, &corev1.SecretList{}).Items)
	a.requireReleasesItsLeases(first)
}

// addMachineDeployment creates a MachineDeployment. It gets no Machines, because its controller does not run.
func (s *fixture) addMachineDeployment() *clusterv1.MachineDeployment {
	s.Helper()
	machine := envtest.Machine(envtest.Cluster(s.name, s.name), s.name)
	deployment := &clusterv1.MachineDeployment{ObjectMeta: machine.ObjectMeta}
	deployment.Spec.ClusterName, deployment.Spec.Selector.MatchLabels, deployment.Spec.Template.Spec = s.name, machine.Labels, machine.Spec
	s.env.Create(s, deployment)
	s.moreKinds = append(s.moreKinds, clusterv1.GroupVersion.WithKind("MachineDeployment"))
	return deployment
}

// shardingPage holds the shell blocks of docs/sharding.md.
type shardingPage struct {
	label, listUnmatched, deleteInstalled, createShards, pause, resume string

	// dir is the working directory and the home of the commands.
	dir string
}

func readShardingPage(t *testing.T) *shardingPage {
	t.Helper()
	text, err := os.ReadFile("../../docs/sharding.md")
	require.NoError(t, err)
	p := &shardingPage{dir: t.TempDir()}
	fields := []*string{&p.label, &p.listUnmatched, &p.deleteInstalled, &p.createShards, &p.pause, &p.resume}
	blocks := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(text), -1)
	require.Len(t, blocks, len(fields), "shell blocks of the page")
	for i, field := range fields {
		*field = blocks[i][1]
	}
	return p
}

// run runs blocks in one shell, for a cluster and a shard in place of the page's examples, and returns their output.
func (p *shardingPage) run(s *fixture, shard string, blocks ...string) string {
	s.Helper()
	config, err := clientcmd.Load(s.env.KubeConfig)
	require.NoError(s, err)
	config.Contexts[config.CurrentContext].Namespace = s.name
	kubeconfig := filepath.Join(p.dir, "kubeconfig")
	require.NoError(s, clientcmd.WriteToFile(*config, kubeconfig))

	script := strings.NewReplacer("my-cluster", s.name, "shard=a", "shard="+shard).Replace(strings.Join(blocks, "\n"))
	cmd := exec.CommandContext(s.Context(), "bash", "-euo", "pipefail", "-c", script)
	cmd.Dir = p.dir
	cmd.Env = []string{"HOME=" + p.dir, "KUBECONFIG=" + kubeconfig, "PATH=" + filepath.Dir(programs.Require(s, "kubectl")) + ":" + os.Getenv("PATH")}
	output, err := cmd.CombinedOutput()
	require.NoError(s, err, "%s\n%s", script, output)
	return string(output)
}

// shard is the processes of both providers with the same watch filter.
type shard []*shardProcess

// shardedProviders are the providers' names in their namespaces and Leases.
var shardedProviders = []string{"bootstrap", "control-plane"}

func providerNamespace(provider string) client.InNamespace {
	return client.InNamespace("capi-k3s-" + provider + "-system")
}

// startShards runs all Deployments of the providers, and returns the processes by the name of their shard.
func startShards(t *testing.T) map[string]shard {
	t.Helper()
	shards := map[string]shard{}
	for _, provider := range shardedProviders {
		t.Cleanup(func() {
			require.NoError(t, env.Client.DeleteAllOf(background, &appsv1.Deployment{}, providerNamespace(provider)))
			require.NoError(t, env.Client.DeleteAllOf(background, &coordinationv1.Lease{}, providerNamespace(provider)))
		})
		deployments := &appsv1.DeploymentList{}
		require.NoError(t, env.Client.List(background, deployments, providerNamespace(provider)))
		require.Len(t, deployments.Items, 2)
		for i := range deployments.Items {
			deployment := &deployments.Items[i]
			require.Subset(t, deployment.Labels, map[string]string{clusterctlv1.ClusterctlLabel: "", clusterv1.ProviderNameLabel: provider + "-k3s"},
				"the labels by which clusterctl upgrade finds the Deployments to delete")
			name := deployment.Spec.Selector.MatchLabels["shard"]
			// An operator without a filter would reconcile the clusters of parallel tests.
			require.Contains(t, deployment.Spec.Template.Spec.Containers[0].Args, "--watch-filter="+name)
			shards[name] = append(shards[name], startShardProcess(t, deployment))
		}
	}
	return shards
}

func (processes shard) isConnectedTo(s *fixture) bool {
	for _, process := range processes {
		if process.isConnectedTo(s) {
			return true
		}
	}
	return false
}

// requireWroteOnlyTo checks that each provider has written to exactly these clusters since the last check.
func (processes shard) requireWroteOnlyTo(clusters ...*fixture) {
	var want []string
	for _, s := range clusters {
		want = append(want, s.name)
	}
	for _, process := range processes {
		require.ElementsMatch(process.t, want, process.takeWrittenNamespaces(), "namespaces that the provider in %s wrote to", process.namespace)
	}
}

// requireReleasesItsLeases stops the processes as a kubelet does. A Lease that merely expires keeps its holder.
func (processes shard) requireReleasesItsLeases(s *fixture) {
	s.Helper()
	isFree := func(lease coordinationv1.Lease) bool { return *lease.Spec.HolderIdentity == "" }
	for _, process := range processes {
		require.NoError(s, syscall.Kill(process.pid, syscall.SIGTERM))
		s.await("the release of a Lease", func() {}, func() error {
			leases := &coordinationv1.LeaseList{}
			require.NoError(s, env.Client.List(background, leases, client.InNamespace(process.namespace)))
			if !slices.ContainsFunc(leases.Items, isFree) {
				return errors.New("all Leases in " + process.namespace + " are held")
			}
			return nil
		})
	}
}

// requireLeasePerShard checks that both shards of each provider hold a Lease.
func requireLeasePerShard(t *testing.T) {
	t.Helper()
	for _, provider := range shardedProviders {
		leases := &coordinationv1.LeaseList{}
		require.NoError(t, env.Client.List(background, leases, providerNamespace(provider)))
		require.Len(t, leases.Items, 2, provider)
		require.NotEqual(t, *leases.Items[0].Spec.HolderIdentity, *leases.Items[1].Spec.HolderIdentity)
	}
}
