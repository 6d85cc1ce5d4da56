//go:build e2e && docker

package e2e

import (
	"context"
	"errors"
	"net"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	"github.com/capk3s/capk3s/test/environment"
	"github.com/capk3s/capk3s/test/quickstart"
)

// testSiteBehindNAT follows docs/nat.md and docs/ssh.md. The management cluster reaches the hosts only through the tunnel.
func (s *dockerSuite) testSiteBehindNAT(t *testing.T) {
	const bastion, password = environment.BastionAddress, "proxy-password"
	c, want := s.prepareSite(t, "nat", 3), clusterSpec{Servers: 1, Version: s.previous}
	_, err := (&net.Dialer{}).DialContext(t.Context(), "tcp", "192.0.2.11:22")
	require.ErrorIs(t, err, syscall.ENETUNREACH)

	at := strings.NewReplacer("10.0.0.5", bastion, "bastion.example.com", bastion).Replace
	tunnel, proxy := readSection(t, "nat.md", "Open a tunnel").sh, readSection(t, "nat.md", "Use the proxy")
	key := c.runOn("gateway", tunnel[0]+"ssh-keyscan "+bastion+" >/etc/ssh/ssh_known_hosts; cat /etc/ssh/site-1.pub")
	c.runOn("bastion", saveAs("/etc/ssh/site-1.pub", key+"\n")+at(tunnel[1]))
	c.runOn("gateway", at(tunnel[2]))
	c.proxy = at("socks5://10.0.0.5:1080")
	c.runAsUser(at(proxy.sh[0]))
	c.addHosts("servers", 1, 2, 3)
	c.version = s.previous
	c.createFrom("ssh.md", proxy.yaml[0], "192.0.2.10", "192.0.2.10 CONTROL_PLANE_MAX_SURGE=1", "count 3", "count 1")
	c.awaitSpec(want)
	c.mark("kept")

	c.scenario(t, "new proxy URL, and scaling", func() {
		first := c.machineUIDs()
		c.patch(c.secret("nat-site"), `{"stringData":{"url":"socks5://user:`+password+`@`+bastion+`:1080"}}`)
		c.patch(c.controlPlane(), `{"spec":{"replicas":3,"rollout":{"strategy":{"rollingUpdate":{"maxSurge":0}}}}}`)
		want.Servers = 3
		c.awaitSpec(want)
		assert.Subset(c.t, c.machineUIDs(), first)
		assert.True(c.t, strings.Contains(string(c.secret("nat-kubeconfig").Data["value"]), password))
	})
	c.scenario(t, "a rolling restart waits for the tunnel", func() {
		c.awaitMovable()
		before := c.serverNames()
		c.runOn("gateway", "systemctl stop site-tunnel")
		c.rollout("restart", c.name)
		c.eventually("the reported outage", func(context.Context) error {
			if conditions.IsTrue(get(c.cluster, &clusterv1.Cluster{}), clusterv1.ClusterRemoteConnectionProbeCondition) {
				return errors.New("the probe has not failed")
			}
			return nil
		})
		c.t.Log(summary(c.controlPlane()))
		assert.NotContains(c.t, summary(c.controlPlane()), password)
		assert.ElementsMatch(c.t, before, c.serverNames())
		for _, machine := range c.machines() {
			assert.Nil(c.t, machine.DeletionTimestamp, machine.Name)
		}
		c.runOn("gateway", "systemctl start site-tunnel")
		c.rollout("status --timeout 30m", c.name)
		for _, name := range before {
			c.awaitMachineGone(name)
		}
		c.awaitSpec(want)
	})
	s.upgradeScenario(t, c.dockerCluster, "in-place upgrade", func() {
		before := c.machineUIDs()
		c.patch(c.controlPlane(), `{"spec":{"rollout":{"strategy":{"type":"InPlace"}}}}`)
		c.runAsUser(readSection(c.t, "ssh.md", "Upgrade").sh[0], quickstart.SecondK3s, s.current)
		c.awaitUpdated(s.current)
		assert.Equal(c.t, before, c.machineUIDs())
	})
	c.scenario(t, "token rotation", func() {
		c.awaitMovable()
		c.requireTokenRotation()
		assert.Equal(c.t, []string{"kept"}, c.marks())
	})
	c.scenario(t, "deletion", func() {
		assert.Empty(c.t, c.runOn("host-1", "grep -rlF "+bastion+":1080 /etc || true"), "Machines must not get the proxy")
		c.remove()
		c.requirePristine("host-1", "host-2", "host-3")
		for _, path := range []string{c.at.ControlPlane.LogPath, c.at.Bootstrap.LogPath, c.at.Core.LogPath} {
			log, err := os.ReadFile(path)
			require.NoError(c.t, err)
			assert.False(c.t, strings.Contains(string(log), password), "%s has the proxy's password", path)
		}
	})
}
