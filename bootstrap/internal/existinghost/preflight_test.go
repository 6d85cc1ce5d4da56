package existinghost

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
)

func TestRender_RefusesAnUnfitHostUnlessTheSpecRepairsIt(t *testing.T) {
	t.Parallel()
	cgroups := func(file, content string) func(host, *bootdata.Machine) {
		return func(h host, _ *bootdata.Machine) {
			h.Write("/test/cgroup/"+file, content)
			h.Mounts = []string{"--ro-bind", h.Path("/test/cgroup"), "/sys/fs/cgroup"}
		}
	}
	hostName := func(name string) func(host, *bootdata.Machine) {
		return func(h host, _ *bootdata.Machine) { h.Mounts = []string{"--unshare-uts", "--hostname", name} }
	}
	for name, tc := range map[string]struct {
		prepare      func(host, *bootdata.Machine)
		want, repair string
	}{
		"cgroup v2":  {cgroups("cgroup.controllers", "cpuset cpu io pids\n"), "no memory cgroup", ": /boot/cmdline.txt"},
		"cgroup v1":  {cgroups("cpu/tasks", ""), "cgroup_enable=memory", ": update-grub"},
		"host name":  {hostName("pi_1"), "its name pi_1", ": hostnamectl"},
		"clock":      {func(_ host, m *bootdata.Machine) { m.ExistingHost.NotBefore = time.Now().Add(time.Hour) }, "clock is behind", ": chronyc"},
		"fit cgroup": {cgroups("cgroup.controllers", "cpuset cpu memory pids\n"), "", ":"},
		"no pids":    {cgroups("cgroup.controllers", "cpuset cpu memory\n"), "no pids cgroup", ": update-grub"},
		"upper case": {hostName("Pi-1.example"), "", ":"},
	} {
		t.Run(name, func(t *testing.T) {
			h, m := newHost(t), machine("first")
			tc.prepare(h, &m)
			if before := h.files(); tc.want != "" {
				assert.Contains(t, h.provision(m), tc.want)
				assert.Equal(t, before, h.files())
			}
			m.PreCommands = []string{tc.repair}
			assert.Empty(t, h.provision(m))
		})
	}
}

func TestRender_AddsTheClusterToTheExceptionsOfAHostsProxy(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), machine("first")
	h.Mounts = []string{"--setenv", "https_proxy", "http://proxy.example", "--setenv", "no_proxy", "own.example"}
	m.PreCommands = []string{"env >/test/environment"}
	require.Empty(t, h.provision(m))
	for _, name := range []string{"no_proxy", "NO_PROXY"} {
		assert.Regexp(t, name+`=own.example,192.0.2.10,.*10.0.0.0/8`, h.Read("/test/environment"))
	}
}

func TestPreflight_NamesTheInterfaceInTheEndpointsSubnet(t *testing.T) {
	t.Parallel()
	const network = `PATH=/usr/sbin:/sbin:/usr/bin:/bin
ip link add eth0 up type veth peer eth1; ip link set eth1 up
ip address add 192.0.2.11/24 dev eth0; ip address add 198.51.100.11/24 dev eth1; ip route add default via 192.0.2.1
ip link add wg0 up type veth peer wg1; ip link set wg1 up; ip route add 192.0.0.0/5 dev wg0
`
	h := newHost(t)
	h.Mounts = []string{"--cap-add", "CAP_NET_ADMIN"}
	for endpoint, want := range map[string]string{
		"198.51.100.10": "flannelIface.* to eth1", "198.51.100.11": "to eth1", "192.0.2.10": "^$", "203.0.113.1": "^$", "": "^$",
	} {
		variables := "machine=m data=/d bin=/b endpoint=" + endpoint + "\n"
		assert.Regexp(t, want, h.Run("sh", "-euc", network+variables+hostscript.Common+hostscript.Preflight+"warn_about_interface"), endpoint)
	}
}
