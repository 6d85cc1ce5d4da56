//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
	"github.com/capk3s/capk3s/test/totals"
)

// testOneExistingHost runs one server without a virtual IP, and follows a worker's host through refusals and cleanups.
func (s *dockerSuite) testOneExistingHost(t *testing.T) {
	c := s.prepareSite(t, "ssh-one", 2)
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addHosts("servers", 1)
	c.addHosts("workers", 2)
	asInV080 := kustomizePatch("Cluster", "spec: {infrastructureRef: null}") + kustomizePatch("KThreesSSHCluster", "$patch: delete")
	ownToken := kustomizePatch("KThreesConfigTemplate", "spec: {template: {spec: {joinToken: PerMachine}}}")
	c.createWith("ssh.md", asInV080+ownToken, "192.0.2.10", "192.0.2.11", "count 3", "count 1")
	scale := func(workers int) {
		c.scale(1, int32(workers))
		c.awaitSpec(clusterSpec{Servers: 1, Workers: workers, Version: s.current})
		c.awaitMovable() // Cluster API deletes only the Node that a Machine references.
	}
	scale(0)
	assert.NotContains(t, c.inWorkload("get pods --all-namespaces"), "kube-vip")

	c.scenario(t, "a Cluster without infrastructure gets it", func() {
		const inactive = "MachineHealthChecks are inactive"
		c.awaitMessage(controlplanev1.RemediatingCondition, inactive)
		runs := c.k3sRuns()
		doc := readSection(c.t, "operator-upgrades.md", "Add a KThreesSSHCluster")
		c.runAsUser(saveAs("infrastructure.yaml", doc.yaml[0]) + doc.sh[0])
		c.awaitSpec(clusterSpec{Servers: 1, Version: s.current})
		assert.Equal(c.t, runs, c.k3sRuns())
		c.runAsUser("while kubectl get kthreescontrolplanes --output=yaml | grep -q '" + inactive + "'; do sleep 1; done")
	})
	c.scenario(t, "an update does not create kube-vip", func() {
		c.updateUndisturbed(func() { c.editFile(virtualIPFile, leaseSetting, changedLeaseSetting) })
		assert.Empty(c.t, c.runOn("host-1", "ls -A "+path.Dir(virtualIPFile)))
	})
	c.scenario(t, "cleanup of a worker", func() {
		scale(1)
		c.runOn("host-2", `mkdir /srv/share; echo kept >/srv/share/file
for target in rancher/k3s/storage kubelet/plugins/busy; do mount --mkdir --bind /srv/share /var/lib/$target; done
systemd-run --working-directory=/var/lib/kubelet/plugins/busy sleep infinity`)
		scale(0)
		assert.Equal(c.t, "kept", c.runOn("host-2", "cat /srv/share/file"))
		c.requirePristine("host-2")
	})
	c.scenario(t, "cleanup of a worker that has rebooted", c.workerScenario(scale, c.testRebootedWorker))
	c.scenario(t, "sudo's input log", c.workerScenario(scale, c.testInputLog))
	c.scenario(t, "a port in use", c.workerScenario(scale, c.testPortInUse))
	c.scenario(t, "causes of a failed login", c.testLoginFailures)
	c.scenario(t, "a K3s that replaced the Machine's", c.workerScenario(scale, c.testReplacedK3s))
	c.scenario(t, "a host that returns", c.workerScenario(scale, func(scale func(int)) {
		scale(1)
		c.runOn("host-2", "systemctl stop ssh")
		c.scale(1, 0)
		assert.Contains(c.t, c.awaitHost(2, infrav1.UnreachableReason), "Until it is cleaned")
		c.runOn("host-2", "systemctl start ssh")
		scale(0)
	}))
	c.scenario(t, "power cut during the bootstrap", func() {
		c.scale(1, 1)
		c.runOn("host-2", "until [ -e /var/lib/cluster-api-k3s/written ]; do sleep 0.1; done")
		c.reboot("host-2", "--time=0")
		scale(1)
		scale(0)
	})
	c.scenario(t, "a failing command", func() {
		c.testFailingCommand()
		scale(0)
		c.requirePristine("host-2")
	})
	c.scenario(t, "a host with its own K3s", func() {
		c.runOn("host-2", "mkdir -p /etc/rancher/k3s; printf 'disable-agent: true\\n' >/etc/rancher/k3s/config.yaml\n"+
			"curl -sfL https://get.k3s.io | INSTALL_K3S_VERSION="+s.current+" sh -")
		const installation = `systemctl show --property=ActiveState,InvocationID k3s
find /etc/rancher /etc/systemd /usr/local /var/lib/rancher/k3s/server/token /var/lib/rancher/k3s/server/tls/*-ca.* /run/cluster-api* \
  /var/lib/cluster-api* -type f -printf '%p %C@\n' 2>/dev/null | sort`
		before := c.runOn("host-2", installation)
		require.Contains(c.t, before, "ActiveState=active")
		c.scale(1, 1)
		assert.Contains(c.t, c.awaitHost(2, infrav1.UnfitReason), "/etc/systemd/system/k3s.service")
		scale(0)
		assert.Equal(c.t, before, c.runOn("host-2", installation))
	})
	c.scenario(t, "a different host key", func() {
		c.runOn("host-2", "rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh")
		c.awaitHost(2, infrav1.HostKeyRejectedReason)
	})
	c.scenario(t, "a host certificate", func() {
		ca := c.runOn("host-2", `cd /etc/ssh; ssh-keygen -q -t ed25519 -N '' -f ca; ssh-keygen -q -s ca -h -I pi2 -n 192.0.2.12 ssh_host_ed25519_key.pub
echo "HostCertificate $PWD/ssh_host_ed25519_key-cert.pub" >>sshd_config; systemctl restart ssh; cat ca.pub`)
		c.runAsUser(saveAs("known_hosts", "@cert-authority 192.0.2.* "+ca+"\n"))
		c.addHosts("workers", 2)
		// Only a login can find the host's own K3s.
		c.awaitHost(2, infrav1.UnfitReason)
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		c.requirePristine("host-1")
		assert.Contains(c.t, c.runOn("host-1", "ip address"), "192.0.2.11/24")
	})
}

// testFailingCommand adds a worker on host-2, whose command prints a secret and fails.
func (c *siteCluster) testFailingCommand() {
	const step = "preK3sCommands/000 ended with status 7"
	const failingCommand = `{"spec":{"template":{"spec":{"preK3sCommands":["echo hunter2; (exit 7)"]}}}}`
	c.patch(getNamed(c.cluster, c.workersName, &bootstrapv1.KThreesConfigTemplate{}), failingCommand)
	c.scale(1, 1)
	c.eventually("the failed step in a condition", func(ctx context.Context) error {
		machines, err := c.at.Kubectl(ctx, "get", "kthreessshmachines", "--namespace="+c.namespace, "--output=jsonpath={..message}")
		require.NotContains(c.t, machines, "hunter2")
		if !strings.Contains(machines, step) {
			return errors.Join(fmt.Errorf("the messages are %q", machines), err)
		}
		return nil
	})
	console := c.docker("logs", "host-2")
	assert.Contains(c.t, console, "k3s-bootstrap: FAILED: "+step)
	assert.NotContains(c.t, console, "hunter2")
}

// routeToManagement is the only route through the gateway of a host whose default route uses a second interface.
var routeToManagement = "ip route replace " + environment.Subnet.String() + " via 192.0.2.2"

// addDefaultInterface gives hosts a second interface for their default route. As with Vagrant, it has the same address on each of them.
func (c *siteCluster) addDefaultInterface(hosts ...string) {
	c.t.Helper()
	for _, host := range hosts {
		c.runOn(host, routeToManagement+`
ip link add nat0 up type veth peer nat1; ip link set nat1 up; ip address add 10.0.2.15/24 dev nat0; ip route replace default via 10.0.2.2`)
	}
}

// testExistingHosts follows docs/ssh.md with three hosts and no spare one.
func (s *dockerSuite) testExistingHosts(t *testing.T) {
	c, want := s.prepareSite(t, "ssh", 3), clusterSpec{Servers: 3, Version: s.previous}
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addDefaultInterface("host-1", "host-2", "host-3")
	c.pristine = c.inventory("host-1")
	c.version = s.previous
	c.addHosts("servers", 1, 2, 3)
	c.createFrom("ssh.md", "spec: {kthreesConfigSpec: {serverConfig: {secretsEncryption: true}}}")
	c.awaitSpec(want)
	c.inWorkload("create secret generic kept --from-literal=key=text")
	requireData := func() {
		c.awaitSpec(want)
		for _, host := range c.serverHosts() {
			assert.Equal(c.t, "text", c.runOn(host.Name(), `k3s kubectl --cache-dir=/dev/shm/kubectl get secret kept --template='{{.data.key | base64decode}}'`))
		}
	}

	c.scenario(t, "rotation of the secrets encryption key", func() {
		const keys = "sha256sum /var/lib/rancher/k3s/server/cred/encryption-config.json"
		steps, before := readSection(c.t, "SECURITY.md", "Rotate the secrets encryption key").sh, c.runOn("host-3", keys)
		c.runAsUser(steps[0])
		c.runOn("host-1", steps[1])
		// A user who stops here, or has not paused, is warned.
		c.runAsUser(steps[3])
		c.awaitMessage(controlplanev1.AvailableCondition, "different keys for secrets encryption")
		c.runAsUser(steps[0])
		for _, host := range []string{"host-1", "host-2", "host-3"} {
			c.runOn(host, steps[2])
		}
		c.runOn("host-1", "until k3s secrets-encrypt status | grep 'All hashes match'; do sleep 1; done")
		c.runAsUser(steps[3])
		assert.NotEqual(c.t, before, c.runOn("host-3", keys))
		requireData()
	})
	s.upgradeScenario(t, c.dockerCluster, "upgrade without a spare host", func() {
		want.Version = s.current
		c.runAsUser(readSection(c.t, "ssh.md", "Upgrade").sh[0], quickstart.SecondK3s, s.current)
		requireData()
	})
	c.scenario(t, "failover of the endpoint", func() {
		c.measureFailover()
		requireData()
	})
	c.scenario(t, "teardown", func() {
		c.runAsUser("kubectl delete kthreessshhosts --all --wait=false\nkubectl delete secrets --wait=false --field-selector=type=" + infrav1.SecretType)
		c.remove()
		c.runAsUser("while kubectl get kthreessshhosts,secrets --output=name | grep pi; do sleep 1; done")
		c.requirePristine("host-1", "host-2", "host-3")
	})
}

// measureFailover disconnects the server with the virtual IP, and prints how long no other server responds at that address.
func (c *siteCluster) measureFailover() {
	c.t.Helper()
	servers := c.serverHosts()
	i := slices.IndexFunc(servers, c.holdsEndpoint)
	require.GreaterOrEqual(c.t, i, 0)
	holder := servers[i].Name()
	c.runOn(holder, "ip link set eth0 down")
	start := time.Now()
	c.runOn("gateway", "until curl -skf --connect-timeout 0.5 --max-time 2 https://192.0.2.10:6443/ping; do sleep 0.1; done")
	totals.Print("endpoint failover", "%s", time.Since(start).Round(100*time.Millisecond))
	c.runOn(holder, "ip link set eth0 up; "+routeToManagement)
	c.reconnect()
	// K3s exits when it loses a Lease, and its Node stays ready during the restart.
	c.awaitServersReady()
}
