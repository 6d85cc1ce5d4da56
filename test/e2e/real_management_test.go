//go:build e2e && docker

package e2e

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// temporaryHost runs the first management cluster, which is a K3s from its own install script.
const temporaryHost = "host-4"

// testManagement runs cert-manager, Cluster API and the providers as Pods from their manifests, and follows docs/self-management.md.
func (s *dockerSuite) testManagement(t *testing.T) {
	requireInputs(t, environment.CertManagerVariable, environment.CoreDNSVariable)
	store, err := here.StartS3(t.Context(), 9000, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.deployToK3s(t), clusterSpec{Servers: 3, Version: s.current}
	temporary := c.at
	c.addHosts("servers", 1, 2, 3)
	c.createFrom("ssh.md", "spec: {kthreesConfigSpec: {agentConfig: {registries: {content: "+toJSON(t, quickstart.RegistriesYAML)+"}}, "+
		"serverConfig: {disableComponents: [traefik, metrics-server], etcdSnapshots: {s3: "+toJSON(t, c.createBucketSecret(t.Context(), store))+"}}}}")
	c.awaitSpec(want)
	c.awaitMovable()
	c.mark("kept")
	kept, runs := c.keepsakes(), c.k3sRuns()

	c.scenario(t, "operator upgrade", func() {
		c.runAsUser(readSection(c.t, "operator-upgrades.md", "Upgrade the providers").sh[0])
		c.runAsUser("kubectl wait deployments --all-namespaces --selector=cluster.x-k8s.io/provider --for=condition=Available --timeout=5m")
		images, err := c.at.Kubectl(c.t.Context(), "get", "deployments", "--all-namespaces", "--output=jsonpath={..image}")
		require.NoError(c.t, err)
		assert.Len(c.t, regexp.MustCompile(`capk3s:`+environment.OperatorVersion+`( |$)`).FindAllString(images, -1), 3, images)
		// Only the conversion webhook can serve this version, with the certificate and the CA bundle from cert-manager.
		c.runAsUser("kubectl get kthreescontrolplanes.v1beta3.controlplane.cluster.x-k8s.io my-cluster-control-plane")
		c.awaitSpec(want)
		c.requireKept(kept)
	})
	c.scenario(t, "move into itself", func() {
		c.runAsUser(strings.Join(readSection(c.t, "self-management.md", "Move the cluster into itself").sh, ""), "my-secret", "bucket",
			"https://github.com/capk3s/capk3s/releases/latest/download", quickstart.Downloads)
		c.manageItself()
		c.runOn(temporaryHost, "k3s-killall.sh")
		c.awaitSpec(want)
		c.awaitMovable()
		c.requireKept(kept)
		assert.Equal(c.t, runs, c.k3sRuns())
	})
	c.scenario(t, "rolling restart", func() {
		previous, stop := c.serverNames(), c.startWriter()
		c.runAsUser("clusterctl rollout restart my-cluster; clusterctl rollout status my-cluster --timeout " + patience.String())
		c.reconnect()
		c.awaitSpec(want)
		c.requireWritten(stop())
		for _, name := range previous {
			assert.NotContains(c.t, c.serverNames(), name)
		}
		c.requireConsistent(kept.secrets)
	})
	c.scenario(t, "token rotation", func() {
		previous, machines := c.tokens(), c.machineUIDs()
		c.rotateTokens()
		c.requireRotated(previous)
		assert.Equal(c.t, machines, c.machineUIDs())
	})
	c.scenario(t, "move out", func() {
		assert.Contains(c.t, c.runAsUser("! kubectl delete cluster my-cluster"), "manages itself")
		c.runOn(temporaryHost, "systemctl start k3s")
		c.runAsUser("until kubectl --kubeconfig=" + temporary.Kubeconfig + " create --dry-run=server --filename=my-cluster.yaml; do sleep 1; done\n" +
			"clusterctl move --to-kubeconfig=" + temporary.Kubeconfig)
		c.manageAt(temporary)
		c.awaitSpec(want)
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
	// This check precedes the uninstallation, in which clusterctl deletes the roles of Pods that are still running.
	requireNoRequestForbidden(t, s.engine)
	c.scenario(t, "uninstall after the move out", func() {
		const inItself = "export KUBECONFIG=$PWD/my-cluster.kubeconfig\n"
		c.runAsUser(inItself + "kubectl delete validatingadmissionpolicybinding k3s-self-management\n" + readSection(c.t, "installation.md", "Uninstall").sh[0])
		assert.NotRegexp(c.t, "kthrees|capi-k3s", c.runAsUser(inItself+"kubectl get crds,deployments --all-namespaces --output=name"))
		c.awaitSpec(want)
	})
}

// deployToK3s installs a K3s on a fourth host, runs "make deploy" for it, and returns a cluster to create there. Nothing deletes that
// cluster before its hosts, because a cluster cannot delete itself.
func (s *dockerSuite) deployToK3s(t *testing.T) *siteCluster {
	t.Helper()
	const name = "self"
	site, files := s.startSite(t, 4)
	require.NoError(t, site.AddRoute(t.Context()))
	// TestMain has enabled hosted control planes, which need a role that this user does not apply.
	user := s.release.NewUserWithClone(t, environment.HostedVariable+"=false")
	c := &siteCluster{site: site, dockerCluster: &dockerCluster{engine: s.engine, user: user, cluster: &cluster{
		t: t, namespace: metav1.NamespaceDefault, name: name, controlPlaneName: name + "-control-plane", version: s.current, existingHosts: true,
	}}}
	for _, name := range []string{"host-1", "host-2", "host-3", temporaryHost} {
		host, err := s.engine.Container(t.Context(), name)
		require.NoError(t, err)
		host.CollectPodLogs(t.Context())
	}
	c.runOn(temporaryHost, "mkdir -p /etc/rancher/k3s\n"+saveAs("/etc/rancher/k3s/registries.yaml", quickstart.RegistriesYAML)+
		"curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION="+s.current+" sh -s - --disable=traefik,metrics-server")
	kubeconfig := c.runOn(temporaryHost, "sed s/127.0.0.1/192.0.2.14/ /etc/rancher/k3s/k3s.yaml")
	at, err := s.engine.Attach("temporary", []byte(kubeconfig))
	require.NoError(t, err)
	c.manageAt(at)
	deploy := strings.Replace(readSection(t, "ssh.md", "Install the provider").sh[0], "registry.example.com/capk3s", "$IMAGE", 1)
	c.user.Run(t, deploy+"cp out/bin/* .\n"+files)
	listenTo(t, at)
	return c
}

// manageAt makes the user and the test use a management cluster.
func (c *siteCluster) manageAt(at *environment.Management) {
	c.at = at
	c.user.Use(c.t.(*testing.T), at)
}

// manageItself switches to the workload cluster, after a move.
func (c *siteCluster) manageItself() {
	c.t.Helper()
	kubeconfig, err := os.ReadFile(c.workload.Kubeconfig)
	require.NoError(c.t, err)
	at, err := c.engine.Attach(c.name, kubeconfig)
	require.NoError(c.t, err)
	c.manageAt(at)
	c.reconnect()
	require.NoError(c.t, guard.Watch(c.t.Context(), at.Config))
}

// k3sRunsOn is like [dockerCluster.k3sRuns], for the hosts of servers.
func (c *siteCluster) k3sRunsOn(hosts ...string) (runs []string) {
	for _, host := range hosts {
		runs = append(runs, c.runOn(host, "systemctl show --property=ActiveState,InvocationID k3s"))
	}
	return runs
}

// requireNoRequestForbidden checks the logs of all Pods that the providers have had. It skips the first seconds of an API server, which
// denies every request until it has loaded the roles. A missing permission is denied again afterwards.
func requireNoRequestForbidden(t *testing.T, engine *environment.Engine) {
	t.Helper()
	logs, err := filepath.Glob(filepath.Join(engine.PodLogDir(), "capi-k3s-*_manager_*.log"))
	require.NoError(t, err)
	require.NotEmpty(t, logs)
	starts := apiServerStarts(t, engine)
	for _, path := range logs {
		log, err := os.ReadFile(path)
		require.NoError(t, err)
		for _, denial := range regexp.MustCompile(`(?m)^(\S+) .*is forbidden: User.*`).FindAllStringSubmatch(string(log), -1) {
			at, err := time.Parse(time.RFC3339Nano, denial[1])
			require.NoError(t, err)
			duringStart := slices.ContainsFunc(starts, func(start time.Time) bool { return at.After(start) && at.Sub(start) < 3*time.Second })
			require.True(t, duringStart, "%s: %s", path, denial[0])
		}
	}
}

// apiServerStarts returns the times at which the API servers on existing hosts began to serve.
func apiServerStarts(t *testing.T, engine *environment.Engine) (starts []time.Time) {
	t.Helper()
	journals, err := filepath.Glob(filepath.Join(engine.PodLogDir(), "host-*.log"))
	require.NoError(t, err)
	for _, path := range journals {
		journal, err := os.ReadFile(path)
		require.NoError(t, err)
		for _, line := range regexp.MustCompile(`I(\d{4} [\d:.]+) .*Serving securely on 127.0.0.1:6444`).FindAllSubmatch(journal, -1) {
			start, err := time.Parse("2006 0102 15:04:05.999999", time.Now().UTC().Format("2006 ")+string(line[1]))
			require.NoError(t, err)
			starts = append(starts, start)
		}
	}
	return starts
}
