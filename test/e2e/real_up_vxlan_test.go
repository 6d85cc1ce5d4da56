//go:build e2e && docker

package e2e

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

// givePublicAddress makes 192.88.99.1N the first address of a host, which K3s then takes. That range counts as public, and has had no
// owner since the end of the 6to4 relays.
func (c *upCluster) givePublicAddress(n int) {
	c.t.Helper()
	c.runOn(fmt.Sprint("host-", n), fmt.Sprintf(`ip address add 192.88.99.1%d/24 dev eth0
ip address del 192.0.2.1%[1]d/24 dev eth0; ip address add 192.0.2.1%[1]d/24 dev eth0; ip route replace default via 192.0.2.2`, n))
}

// testUpLimitsVXLAN runs a cluster with VXLAN on public addresses.
func (s *dockerSuite) testUpLimitsVXLAN(t *testing.T) {
	c := s.prepareUp(t, 2)
	c.givePublicAddress(1)
	c.givePublicAddress(2)
	const up = "clusterctl k3s up lab --servers pi1"
	// The gateway sends a packet for the Pod network to the server.
	acceptsStranger := func() bool {
		const received = "cat /sys/class/net/flannel.1/statistics/rx_packets"
		before := c.runOn("host-1", received)
		c.runOn("gateway", `ip link add vx up type vxlan id 1 remote 192.0.2.11 dstport 8472; ip address add 10.42.99.1/30 dev vx
bash -c 'echo >/dev/udp/10.42.99.2/9'; ip link delete vx`)
		return c.runOn("host-1", received) != before
	}
	c.scenario(t, "a cluster without the filter", func() {
		c.writeManifest(up, ", flannelBackend: vxlan", "")
		assert.Contains(c.t, c.run(up+" -f lab.yaml"), "does not encrypt the traffic of Pods")
		assert.False(c.t, acceptsStranger())
		c.runOn("host-1", "cd /var/lib/cluster-api-k3s-up; sh $PWD/vxlan/filter.sh disable; rm -r vxlan")
		assert.True(c.t, acceptsStranger())
	})
	c.scenario(t, "a backup adds the filter", func() {
		assert.Contains(c.t, c.run("clusterctl k3s up lab"), "pi1: Limited VXLAN")
		assert.False(c.t, acceptsStranger())
	})
	c.scenario(t, "a worker that the server's list lacks", func() {
		c.run("clusterctl k3s up lab --workers pi2")
		assert.Equal(c.t, "enabled", c.runOn("host-2", "systemctl is-enabled capk3s-vxlan"))
		c.runOn("host-1", `sed -i '/\.12$/d' /var/lib/cluster-api-k3s-up/vxlan/hosts; systemctl restart capk3s-vxlan
timeout 30 sh -c 'until iptables -t mangle -S CAPK3S-VXLAN; do sleep 1; done'`)
		address := c.runOn("host-1", "ip -4 -o address show flannel.1 | grep -o '10[.][.0-9]*' | head -n 1")
		c.runOn("host-2", "iptables -t mangle -S CAPK3S-VXLAN; curl --insecure --max-time 10 --retry 5 --retry-all-errors https://"+address+":6443/ping")
	})
	c.scenario(t, "down", func() {
		c.run("echo y | clusterctl k3s down lab")
		for _, host := range []string{"host-1", "host-2"} {
			assert.NotContains(c.t, c.runOn(host, "iptables -t mangle -S"), "VXLAN", host)
			assert.Equal(c.t, "inactive", c.runOn(host, "systemctl is-active capk3s-vxlan || true"), host)
		}
	})
}
