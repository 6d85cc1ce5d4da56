//go:build e2e && docker

package e2e

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/totals"
)

// testOneExistingHost runs one server without a virtual IP, and follows a worker's host through refusals and cleanups.
func (s *dockerSuite) testOneExistingHost(t *testing.T) {
	c := s.prepareSite(t, "ssh-one", 2)
	require.NoError(t, c.site.AddRoute(t.Context()))
	c.addHosts("servers", 1)
	c.addHosts("workers", 2)
	c.createFrom("ssh.md", "", "192.0.2.10", "192.0.2.11 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1")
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
	c.scenario(t, "a host that returns", func() {
		scale(1)
		c.runOn("host-2", "systemctl stop ssh")
		c.scale(1, 0)
		assert.Contains(c.t, c.awaitHost(2, infrav1.UnreachableReason), "Until it is cleaned")
		c.runOn("host-2", "systemctl start ssh")
		scale(0)
		c.requirePristine("host-2")
	})
	c.scenario(t, "power cut during the bootstrap", func() {
		c.scale(1, 1)
		c.runOn("host-2", "until [ -e /var/lib/cluster-api-k3s/written ]; do sleep 0.1; done")
		c.docker("restart", "--time=0", "host-2")
		c.runOn("host-2", "ip route replace default via 192.0.2.2")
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
		assert.Contains(c.t, c.awaitHost(2, infrav1.UnfitReason), "/etc/systemd/system/k3s.service")
		scale(0)
		assert.Equal(c.t, before, c.runOn("host-2", installation))
	})
	c.scenario(t, "a different host key", func() {
		c.runOn("host-2", "rm /etc/ssh/ssh_host_*; ssh-keygen -A; systemctl restart ssh")
		c.awaitHost(2, infrav1.HostKeyRejectedReason)
	})
	c.scenario(t, "deletion", func() {
		c.remove()
		c.requirePristine("host-1")
		assert.Contains(c.t, c.runOn("host-1", "ip address"), "192.0.2.11/24")
	})
}

// testExistingHosts follows docs/ssh.md with three hosts and no spare one.
func (s *dockerSuite) testExistingHosts(t *testing.T) {
	c, want := s.prepareSite(t, "ssh", 3), clusterSpec{Servers: 3, Version: s.previous}
	require.NoError(t, c.site.AddRoute(t.Context()))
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
	c.scenario(t, "failover of the endpoint", func() {
		c.measureFailover()
		requireData()
	})
	c.scenario(t, "deletion", func() {
		c.remove()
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
	c.runOn(holder, "ip link set eth0 up; ip route replace default via 192.0.2.2")
	c.reconnect()
}
