//go:build e2e && docker

package e2e

import (
	"slices"
	"strings"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const nodeIPFile = "/etc/rancher/k3s/config.yaml.d/zz-node-ip.yaml"

func siteAddressOf(server host) string {
	return "192.0.2.1" + strings.TrimPrefix(server.Name(), "host-")
}

// requireNodeIPAfterRotation removes the node-ip of the bootstrap, which servers from v0.9.0 lack. A token rotation must add it.
func (c *siteCluster) requireNodeIPAfterRotation() {
	c.t.Helper()
	requireNodeIP := func(server host) {
		require.Contains(c.t, c.runOn(server.Name(), "cat "+nodeIPFile), `node-ip: "`+siteAddressOf(server)+`"`)
	}
	servers, machines := c.serverHosts(), c.machineUIDs()
	for _, server := range servers {
		requireNodeIP(server)
		c.runOn(server.Name(), "rm "+nodeIPFile)
	}
	c.rotateTokens()
	for _, server := range servers {
		requireNodeIP(server)
	}
	assert.Equal(c.t, machines, c.machineUIDs())
	c.reconnect()
}

// requireRestartWithVirtualIPFirst adds a server's address again, as systemd-networkd does after a link loss, and lets K3s crash.
func (c *siteCluster) requireRestartWithVirtualIPFirst() {
	c.t.Helper()
	servers := c.serverHosts()
	server := servers[0]
	if i := slices.IndexFunc(servers, c.holdsEndpoint); i >= 0 {
		server = servers[i]
	}
	name, address := server.Name(), siteAddressOf(server)
	c.moveEndpointTo(name)

	// The suspended kube-vip cannot release its address before K3s has started.
	c.runOn(name, "pkill -STOP "+virtualIPProcesses)
	c.runOn(name, "ip address del "+address+"/24 dev eth0; ip address add "+address+"/24 dev eth0; ip route replace default via 192.0.2.2")
	require.Contains(c.t, c.runOn(name, "ip -4 -o address show dev eth0 | head -n 1"), " 192.0.2.10/32 ")
	c.runOn(name, "kill -KILL $(systemctl show --value --property=MainPID k3s); timeout 180 systemctl restart k3s")
	require.True(c.t, c.holdsEndpoint(server))
	c.runOn(name, "ip address flush to 192.0.2.10/32; pkill -KILL "+virtualIPProcesses)

	assert.Contains(c.t, c.runOn(name, "grep ^listen-peer-urls: /var/lib/rancher/k3s/server/db/etcd/config"), "https://"+address+":2380")
	journal := c.runOn(name, "journalctl _SYSTEMD_INVOCATION_ID=$(systemctl show --value --property=InvocationID k3s)")
	assert.NotContains(c.t, journal, "not a member of the etcd cluster")
	assert.NotContains(c.t, c.runOn(name, "k3s kubectl get nodes --output=jsonpath={..addresses}"), "192.0.2.10")
	c.reconnect()
}
