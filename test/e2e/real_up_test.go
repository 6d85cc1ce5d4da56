//go:build e2e && docker

package e2e

import (
	"cmp"
	"context"
	"fmt"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/test/environment"
)

// upCluster is a cluster from "clusterctl k3s up", whose user has a clean clone, an SSH agent, and the aliases pi1 and so on.
type upCluster struct {
	*siteCluster
	authorizedKeys string
}

func (s *dockerSuite) prepareUp(t *testing.T, hosts int) *upCluster {
	t.Helper()
	requireInputs(t, environment.CertManagerVariable)
	site, files := s.startSite(t, hosts)
	require.NoError(t, site.AddRoute(t.Context()))
	c := s.newUpCluster(t, site)
	for n := 1; n <= hosts; n++ {
		host, err := s.engine.Container(t.Context(), fmt.Sprint("host-", n))
		require.NoError(t, err)
		host.CollectPodLogs(t.Context())
		c.runOn(host.Name(), "chown -R admin /home/admin/.ssh")
	}
	c.pristine = c.inventory("host-1")
	c.logIn(hosts, files)
	return c
}

// newUpCluster returns the cluster "lab" of a user with a clone of the repository.
func (s *dockerSuite) newUpCluster(t *testing.T, site *environment.Site) *upCluster {
	t.Helper()
	user := s.release.NewUserWithClone(t, environment.HostedVariable+"=false", "KUBE_VIP_IMAGE="+environment.VirtualIPImage,
		"HOME=$PWD", "XDG_CONFIG_HOME=$PWD/.config", "SSH_AUTH_SOCK=$PWD/agent", "PATH=$PWD/out/bin:$PATH", "PLATFORMS=linux/"+runtime.GOARCH)
	// The shell's kubeconfig selects a different cluster, which the command must not use.
	user.At = s.user.At
	return &upCluster{siteCluster: &siteCluster{site: site, dockerCluster: &dockerCluster{engine: s.engine, user: user, cluster: &cluster{
		t: t, namespace: metav1.NamespaceDefault, name: "lab", controlPlaneName: "lab-control-plane", version: s.previous, existingHosts: true,
	}}}}
}

// logIn lets the user reach the hosts as pi1 and so on, and builds the checkout. files writes known_hosts and id_ed25519.
func (c *upCluster) logIn(hosts int, files string) {
	c.t.Helper()
	config := "Host *\nUser admin\n"
	for n := 1; n <= hosts; n++ {
		config += fmt.Sprintf("Host pi%d\nHostName 192.0.2.1%[1]d\n", n)
	}
	c.authorizedKeys = c.runOn("host-1", "cat /home/admin/.ssh/authorized_keys")
	c.run(files + "mkdir .ssh; mv known_hosts .ssh; chmod 600 id_ed25519\n" + saveAs(".ssh/config", config) + `echo a long passphrase of the test >passphrase
ssh-agent -a agent >agent.sh </dev/null; ssh-add id_ed25519; rm id_ed25519
make up`)
}

// withPassphrase passes the passphrase to each "up" and "down", which would prompt for it.
var withPassphrase = strings.NewReplacer(" up lab", " up lab --passphrase-file=passphrase", " down lab", " down lab --passphrase-file=passphrase").Replace

// run runs commands in the clone, with the passphrase.
func (c *upCluster) run(commands string) string {
	c.t.Helper()
	output := c.user.Run(c.t.(*testing.T), withPassphrase(commands))
	if strings.Contains(commands, "clusterctl k3s") {
		c.t.Logf("%s\n%s", commands, output)
	}
	return output
}

// writeManifest saves the manifest of a command as lab.yaml, with the settings that the test's hosts need. The check of those hosts may
// fail without them.
func (c *upCluster) writeManifest(up, serverConfig, more string) {
	c.t.Helper()
	patches := kustomizePatch("KThreesControlPlane", "spec: {kthreesConfigSpec: {agentConfig: "+allowCgroupV1+
		", serverConfig: {disableComponents: [traefik, metrics-server, local-storage]"+serverConfig+"}}}") +
		kustomizePatch("KThreesConfigTemplate", "spec: {template: {spec: {agentConfig: "+allowCgroupV1+"}}}")
	c.run(up + " --dry-run --version " + c.version + " >printed.yaml || test -s printed.yaml\n" +
		saveAs("kustomization.yaml", "resources: [printed.yaml]\npatches:\n"+patches) + saveAs("more.yaml", "---\n"+more) +
		"kubectl kustomize | cat - more.yaml >lab.yaml")
}

// killLastJob kills the shell's last background job with its process group, and waits until the system has released its locks.
const killLastJob = "kill -s KILL -- -$! || true; wait $! || true"

// interrupt kills a command as soon as it has printed a step, once for each step.
func (c *upCluster) interrupt(up string, steps ...string) {
	c.t.Helper()
	for _, step := range steps {
		c.run(fmt.Sprintf(`: >up.log; setsid %s >up.log 2>&1 &
until grep -q %q up.log; do kill -0 $! || { cat up.log; exit 1; }; sleep 0.05; done
%s; cat up.log`, up, step, killLastJob))
	}
}

// attach makes the user and the test use the cluster's own kubeconfig.
func (c *upCluster) attach() {
	c.t.Helper()
	at, err := c.engine.Attach(c.name, []byte(c.run("cat lab.kubeconfig")))
	require.NoError(c.t, err)
	c.at = at
	c.user.At = at
	// A cluster of an earlier release is in "default". An unfinished one has no Cluster yet.
	c.namespace = cmp.Or(c.run("kubectl get clusters --all-namespaces --output=jsonpath={.items[*].metadata.namespace} 2>/dev/null || true"), upNamespace)
	c.workload = nil
	_, err = c.connect(c.t.Context())
	require.NoError(c.t, err)
	require.NoError(c.t, guard.Watch(c.t.Context(), at.Config))
}

// testOperations runs what the providers do to their own cluster, all of which must keep its Machines.
func (c *upCluster) testOperations(t *testing.T, s *dockerSuite, want *clusterSpec) {
	machines := c.machineUIDs()
	c.testRestart(t, *want)
	s.upgradeScenario(t, c.dockerCluster, "upgrade", func() {
		c.version, want.Version = s.current, s.current
		assert.Contains(c.t, c.run("clusterctl k3s upgrade lab --version "+s.current), "clusterctl k3s up lab")
		c.reconnect()
		c.awaitSpec(*want)
	})
	c.testTokenRotation(t)
	assert.Equal(t, machines, c.machineUIDs())
}

func (c *siteCluster) testRestart(t *testing.T, want clusterSpec) {
	c.scenario(t, "restart after the token Secret was deleted", func() {
		token, runs := c.tokenSecret(), c.k3sRunsOn("host-1")
		require.NoError(c.t, c.at.Client.Delete(c.t.Context(), token))
		c.runAsUser("clusterctl rollout restart my-cluster; clusterctl rollout status my-cluster --timeout " + patience.String())
		c.reconnect()
		c.awaitSpec(want)
		assert.Equal(c.t, token.Data["value"], c.tokenSecret().Data["value"])
		assert.NotEqual(c.t, runs, c.k3sRunsOn("host-1"))
	})
}

func (c *upCluster) testTokenRotation(t *testing.T) {
	c.scenario(t, "token rotation", func() {
		previous := c.tokens()
		c.rotateTokens()
		assert.NotEqual(c.t, previous, c.tokens())
		c.run("clusterctl k3s token verify lab")
	})
}

// awaitAdvice returns the error of "up" without hosts, once it has a text. The servers need a while to notice a failure.
func (c *upCluster) awaitAdvice(text string) (output string) {
	c.t.Helper()
	c.eventually("the advice "+text, func(context.Context) error {
		output = c.run("clusterctl k3s up lab --dry-run || true")
		if !strings.Contains(output, text) {
			return fmt.Errorf("the command has printed: %s", output)
		}
		return nil
	})
	return output
}

func (c *upCluster) requireRemoved(hosts ...string) {
	c.t.Helper()
	c.run("echo y | clusterctl k3s down lab")
	c.requirePristine(hosts...)
	for _, host := range hosts {
		assert.Equal(c.t, c.authorizedKeys, c.runOn(host, "cat /home/admin/.ssh/authorized_keys"), host)
	}
}

// requireRecovered checks the cluster after a recovery from a snapshot that has only the mark "kept".
func (c *upCluster) requireRecovered(want clusterSpec, token []byte) {
	c.t.Helper()
	c.attach()
	c.awaitSpec(want)
	assert.Equal(c.t, []string{"kept"}, c.marks())
	assert.Equal(c.t, token, c.tokenSecret().Data["value"])
	assert.NotContains(c.t, c.runAsUser("kubectl get nodes --output=jsonpath={..taints}; "+
		"kubectl get clusters,mutatingwebhookconfigurations,validatingwebhookconfigurations --output=yaml"), "k3s-recovering")
}

// testUpOnOneHost interrupts a creation and a recovery at each step.
func (s *dockerSuite) testUpOnOneHost(t *testing.T) {
	c, want := s.prepareUp(t, 2), clusterSpec{Servers: 1, Version: s.previous}
	const up = "clusterctl k3s up lab --servers pi1"
	c.scenario(t, "an interruption at each step", func() {
		c.writeManifest(up, "", "")
		c.requirePristine("host-1")
		c.interrupt(up+" -f lab.yaml", "Checked", "Wrote the cluster", "Copying", "Installing K3s", "Started the first server", "Installing cert-manager")
		c.run(`setsid ` + up + ` >up.log 2>&1 &
until kubectl --kubeconfig lab.kubeconfig get namespace capi-k3s-bootstrap-system >/dev/null 2>&1; do kill -0 $! || { cat up.log; exit 1; }; sleep 0.2; done
` + killLastJob)
		c.interrupt(up, "Waiting for the providers", "Handing the cluster over", "Waiting for all hosts")
		assert.Contains(c.t, c.run(up), "Snapshots stay on the servers")
		assert.Equal(c.t, "3\n", c.run("ls lab-*.age | wc -l"))
		c.attach()
		c.awaitSpec(want)
		assert.Equal(c.t, c.controlPlane().UID, metav1.GetControllerOf(c.tokenSecret()).UID)
	})
	c.scenario(t, "the cluster's own namespace", c.requireOwnNamespace)
	c.scenario(t, "the guards", func() {
		assert.Contains(c.t, c.run("! kubectl delete cluster lab --namespace "+upNamespace), "manages itself")
		assert.Contains(c.t, c.run("! kubectl delete kthreescontrolplanes --all --namespace "+upNamespace), "manages itself")
		c.awaitReplaceable(&c.servers()[0], existinghosts.EndpointAddressReason)
		assert.Contains(c.t, c.run("! kubectl delete machines --all --namespace "+upNamespace), "is the control plane endpoint")
		assert.Contains(c.t, c.run("! kubectl delete namespace capi-system"), "manages itself")
		assert.Contains(c.t, c.run("! "+up+" --snapshot lab-*.snapshot.age --erase-hosts"), "a server responds")
	})
	c.scenario(t, "a backup from cron while the providers are stopped", c.testScheduledBackup)
	c.scenario(t, "advice while the server works", func() {
		for advice, interfaces := range map[string]string{"The cluster works": "! -i lo", "nothing serves the endpoint": ""} {
			rule := "INPUT " + interfaces + " -d 192.0.2.11 -p tcp --syn --dport 6443 -j REJECT"
			c.runOn("host-1", "iptables -I "+rule)
			assert.Contains(c.t, c.run("! clusterctl k3s up lab"), advice)
			assert.Contains(c.t, c.run("! clusterctl k3s up lab --erase-hosts --snapshot $(ls lab-*.snapshot.age)"), "needs no recovery")
			c.runOn("host-1", "iptables -D "+rule)
		}
	})
	c.scenario(t, "a new worker", func() {
		c.run("clusterctl k3s up lab --workers pi2")
		want.Workers = 1
		c.awaitSpec(want)
	})
	c.scenario(t, "a failed restore and its cancellation", func() { c.testCanceledRecovery(want) })
	c.scenario(t, "recovery from a file on the same host", func() {
		c.mark("kept")
		c.run(saveAs("webhook.yaml", deadWebhook) + "kubectl apply -f webhook.yaml")
		c.runOn("host-1", "k3s etcd-snapshot save --name=manual --etcd-snapshot-compress")
		c.run("kubectl delete -f webhook.yaml")
		c.run("docker exec host-1 sh -c 'cat /var/lib/rancher/k3s/server/db/snapshots/manual-*' >snapshot")
		c.mark("lost")
		token, worker := c.tokenSecret().Data["value"], c.onlyWorker().Spec.ProviderID
		c.runOn("host-1", "systemctl stop k3s")

		const recovery = up + " --workers pi2 --snapshot snapshot"
		assert.Contains(c.t, c.run("! "+up), "K3s is stopped on pi1")
		assert.Contains(c.t, c.run("! "+recovery), "may be newer than the snapshot: pi1.")
		c.interrupt(recovery+" --erase-hosts",
			"Wrote the cluster", "Stopping K3s", "Setting the previous", "Removing the previous", "Installing K3s", "Deleting the stale",
			"Starting K3s", "Handing the cluster over", "Erasing the previous")
		c.run("kubectl delete -f webhook.yaml")
		assert.Contains(c.t, c.run("clusterctl k3s up lab --dry-run"), "would end the recovery")
		c.run("clusterctl k3s up lab")
		c.runOn("host-1", "! ls -d /var/lib/rancher/k3s/.capk3s-previous /var/lib/cluster-api-k3s-up/previous | grep .")
		c.requireRecovered(want, token)
		assert.Equal(c.t, worker, c.onlyWorker().Spec.ProviderID)

		runs := c.k3sRunsOn("host-1")
		assert.Contains(c.t, c.run(recovery+" --erase-hosts"), "already recovered")
		assert.Equal(c.t, runs, c.k3sRunsOn("host-1"))
	})
	c.scenario(t, "a newer build", func() {
		const images = "kubectl get deployments --all-namespaces --output=jsonpath={..image}"
		before := c.run(images)
		c.run("echo 'func init() { _ = os.Getenv(\"NEWER\") }' >>main.go; make up")
		assert.Contains(c.t, c.run(up+" --workers pi2"), "Upgrading the K3s providers")
		assert.NotEqual(c.t, before, c.run(images))
	})
	c.testOperations(t, s, &want)
	c.scenario(t, "down", func() { c.requireRemoved("host-1", "host-2") })
	requireNoRequestForbidden(t, s.engine)
}

// testUpOnThreeHosts follows docs/self-management.md, and recovers on one previous server and two new ones.
func (s *dockerSuite) testUpOnThreeHosts(t *testing.T) {
	store, err := here.StartS3(t.Context(), 9000, true)
	require.NoError(t, err)
	t.Cleanup(store.Stop)
	c, want := s.prepareUp(t, 5), clusterSpec{Servers: 3, Workers: 1, Version: s.previous}
	const up = "clusterctl k3s up lab --servers pi1,pi2,pi3 --workers pi4"
	c.scenario(t, "creation", func() {
		s3 := fmt.Sprintf(", etcdSnapshots: {s3: {bucket: %s, endpoint: %q, secret: {name: bucket}}}", environment.S3Bucket, store.Endpoint)
		c.writeManifest(up+" --endpoint 192.0.2.10", s3,
			"apiVersion: v1\nkind: Secret\nmetadata: {name: bucket}\nstringData: "+toJSON(c.t.(*testing.T), map[string]string{
				"etcd-s3-access-key": store.AccessKey, "etcd-s3-secret-key": store.SecretKey, "etcd-s3-endpoint-ca": string(store.CA),
			})+"\n")
		assert.Contains(c.t, c.run(up+" -f lab.yaml"), "Snapshots are uploaded to the bucket")
		c.attach()
		c.awaitSpec(want)
	})
	c.testOperations(t, s, &want)
	c.scenario(t, "recovery from the bucket", func() {
		c.run("clusterctl k3s up lab")
		c.mark("kept")
		snapshot, token := c.saveSnapshot(), c.tokenSecret().Data["value"]
		c.mark("lost")
		// The first server is gone, the second is reinstalled, and the third still has its data.
		c.docker("kill", "host-1")
		c.runOn("host-2", "sh /var/lib/cluster-api-k3s/cleanup.sh --force; rm -r /var/lib/cluster-api-k3s-up")
		c.runOn("host-3", "systemctl stop k3s")
		recovery := readSection(c.t, "self-management.md", "Recover from the loss of all servers").sh[1]
		recovery = strings.Replace(strings.TrimSpace(recovery), "pi1,pi2,pi3", "pi3,pi2,pi5", 1) + " --erase-hosts"
		assert.Contains(c.t, c.run("! "+strings.Replace(recovery, "SNAPSHOT", "mistyped", 1)), "no snapshot s3://")
		recovery = strings.Replace(recovery, "SNAPSHOT", snapshot, 1)
		c.interrupt(recovery, "Deleting the stale")
		output := c.run("cat up.log")
		assert.Contains(c.t, output, "host pi1 leaves the cluster")
		assert.NotContains(c.t, output, "cannot be checked")
		c.runOn("host-3", "test -e /var/lib/rancher/k3s/server/db/etcd/member")
		c.run(recovery)
		c.requireRecovered(want, token)
	})
	c.scenario(t, "the providers start on a cleaned host", func() {
		assert.Contains(c.t, c.runOn("host-3", "k3s ctr images list | grep localhost/capk3s"), "io.cri-containerd.pinned=pinned")
		c.run(`kubectl cordon --selector='infrastructure.cluster.x-k8s.io/k3s-host!=pi3'
kubectl delete pods --all-namespaces --selector='cluster.x-k8s.io/provider in (bootstrap-k3s,control-plane-k3s,infrastructure-k3s)'
kubectl wait pods --all-namespaces --selector=cluster.x-k8s.io/provider --for=condition=Ready --timeout=5m`)
	})
	c.scenario(t, "down", func() {
		assert.Contains(c.t, c.run("! echo y | clusterctl k3s down lab"), "may still have its data or its SSH key: pi1.")
		c.run(`sed -i '/host: pi1$/,/state:/s/state: .*/state: gone/' lab.authorizations`)
		c.requireRemoved("host-2", "host-3", "host-4", "host-5")
	})
	requireNoRequestForbidden(t, s.engine)
}
