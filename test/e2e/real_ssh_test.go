//go:build e2e && docker

package e2e

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// testOneExistingHost runs one server without a virtual IP, and follows a worker's host through refusals and cleanups.
func (s *dockerSuite) testOneExistingHost(t *testing.T) {
	c := s.prepareSite(t, "ssh-one", 2)
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addHosts("servers", "192.0.2.11:22")
	c.addHosts("workers", "192.0.2.12:22")
	c.createFromPage("", "192.0.2.10", "192.0.2.11 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1")
	scale := func(workers int) {
		c.scale(1, int32(workers))
		c.awaitSpec(clusterSpec{Servers: 1, Workers: workers, Version: s.current})
		c.awaitMovable() // Cluster API deletes only the Node that a Machine references.
	}
	scale(0)
	assert.NotContains(t, c.inWorkload("get pods --all-namespaces"), "kube-vip")

	c.scenario(t, "cleanup of a worker", func() {
		scale(1)
		c.runOn("host-2", `mkdir /srv/share; echo kept >/srv/share/file
for target in rancher/k3s/storage kubelet/plugins/busy; do mount --mkdir --bind /srv/share /var/lib/$target; done
systemd-run --working-directory=/var/lib/kubelet/plugins/busy sleep infinity`)
		scale(0)
		assert.Equal(c.t, "kept", c.runOn("host-2", "cat /srv/share/file"))
		c.requirePristine("host-2")
	})
	c.scenario(t, "failed cleanup", func() {
		scale(1)
		previous := c.onlyWorker().Name
		c.runOn("host-2", "systemctl stop ssh")
		scale(0)
		c.runOn("host-2", "systemctl start ssh")
		c.scale(1, 1)
		c.awaitRefusal("it has the data of Machine " + c.namespace + "/" + previous)
		c.followPage("ssh.md", "Recover from a failed cleanup", "host-2")
		scale(1)
		scale(0)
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
		c.awaitRefusal("it has the file /etc/systemd/system/k3s.service")
		scale(0)
		assert.Equal(c.t, before, c.runOn("host-2", installation))
	})
	c.scenario(t, "release without a cleanup", func() {
		c.runOn("host-2", "k3s-uninstall.sh; rm -rf /etc/rancher")
		scale(1)
		// k0smotron copies the pool's address to the RemoteMachine, as it does after a lost reservation.
		worker := c.onlyWorker()
		c.runAsUser(`kubectl patch pooledremotemachine 192.0.2.12-22 --type=merge --patch='{"spec":{"machine":{"address":"192.0.2.11"}}}'
kubectl annotate remotemachine REMOTE example.com/reconcile=now
kubectl wait remotemachine REMOTE --for=jsonpath='{.spec.address}'=192.0.2.11`, "REMOTE", worker.Spec.InfrastructureRef.Name)
		c.releaseWorker("WrongHost")
		assert.Equal(c.t, "active", c.runOn("host-1", "systemctl is-active k3s"))

		// The pool's only host is still reserved.
		c.scale(1, 1)
		c.runAsUser(`until kubectl get remotemachine --selector=cluster.x-k8s.io/deployment-name --output=yaml | grep k0smotron.io/finalizer; do sleep 1; done`)
		c.releaseWorker("NoHost")
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		c.requirePristine("host-1")
		assert.Contains(c.t, c.runOn("host-1", "ip address"), "192.0.2.11/24")
	})
}

// releaseWorker deletes the only worker, expects its deletion to be blocked, and follows docs/ssh.md.
func (c *siteCluster) releaseWorker(reason string) {
	c.t.Helper()
	name := c.onlyWorker().Name
	c.scale(1, 0)
	c.runAsUser(`kubectl wait machine ` + name + ` --timeout=5m --for=jsonpath='{.status.conditions[?(@.type=="HostReleaseBlocked")].reason}'=` + reason)
	c.followPage("ssh.md", "Release a Machine without a cleanup", name)
	c.awaitMachineGone(name)
}

// testExistingHosts follows docs/ssh.md with three hosts and no spare one.
func (s *dockerSuite) testExistingHosts(t *testing.T) {
	c, want := s.prepareSite(t, "ssh", 3), clusterSpec{Servers: 3, Version: s.previous}
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.version = s.previous
	c.addHosts("servers", documentedHosts)
	c.createFromPage("spec: {kthreesConfigSpec: {serverConfig: {secretsEncryption: true}}}")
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
		c.runAsUser(readSection(c.t, "ssh.md", "Upgrade").sh[0], "v1.36.3+k3s1", s.current)
		requireData()
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		c.requirePristine("host-1", "host-2", "host-3")
	})
}
