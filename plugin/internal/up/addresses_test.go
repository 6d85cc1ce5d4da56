package up

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// usePrivateNetwork gives each host a public address, and a private one that it reaches through a gateway.
func (s *site) usePrivateNetwork() {
	for n := 1; n <= len(s.hosts); n++ {
		s.useNetwork(n, "link eth0 "+s.prefixes("192.0.2.1%d/24", n)+" 192.0.2.1/24; ip route add default via 192.0.2.1\n"+
			"link enp7s0 "+s.prefixes("10.0.0.%d/32", n)+" 10.0.1.1/16; ip route add 10.0.0.0/16 via 10.0.1.1 dev enp7s0 onlink")
		s.alias(n, strings.Fields(s.prefixes("10.0.0.%d", n))[0])
	}
}

func TestUp_UsesThePrivateNetworkByWhichTheFirstServerIsNamed(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.usePrivateNetwork()
	output := s.up("--dry-run --servers pi1=10.0.0.1 --workers pi2")
	assert.Contains(t, output, "pi1: K3s will use 10.0.0.1 on enp7s0, which is in the endpoint's subnet")
	assert.Contains(t, output, "pi2: K3s will use 10.0.0.2 on enp7s0, to reach pi1 at 10.0.0.1")
	assert.Contains(t, output, "  flannelIface: enp7s0\n  nodeIPs:\n  - 10.0.0.2\n")

	output = s.up("--dry-run --endpoint 192.0.2.10 --servers pi1=10.0.0.1 --workers pi2")
	assert.Contains(t, output, "pi1: K3s will use 10.0.0.1 on enp7s0, because you have named the host by this private address")
	assert.Equal(t, 2, strings.Count(output, "flannelIface: enp7s0"))

	output = s.up("--dry-run --endpoint 192.0.2.10 --servers pi1 --workers pi2=10.0.0.2")
	assert.Contains(t, output, "pi2: K3s will use 192.0.2.12 on eth0")
	assert.NotContains(t, output, "nodeIPs")

	// The user's own choice for the server stays, and the worker follows it.
	manifest := strings.Replace(output[strings.Index(output, "---"):], "  address: 192.0.2.11:22\n", "  address: 192.0.2.11:22\n  nodeIPs: [10.0.0.1]\n", 1)
	s.write("own.yaml", manifest)
	output = s.up("--dry-run -f ./own.yaml --servers pi1 --workers pi2=10.0.0.2")
	assert.Contains(t, output, "pi1: K3s will use 10.0.0.1 on enp7s0, as already configured")
	assert.Equal(t, 1, strings.Count(output, "flannelIface: enp7s0"))
}

func TestUp_LetsALaterHostFollowTheCluster(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.usePrivateNetwork()
	s.up("-f ./lab.yaml --servers pi1=10.0.0.1")
	assert.Contains(t, s.hosts[0].Read("/etc/rancher/k3s/config.yaml.d/zz-host.yaml"), "node-ip: \"10.0.0.1\"\nflannel-iface: \"enp7s0\"\n")

	s.up("--workers pi2")
	added := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), added))
	assert.Equal(t, []string{"10.0.0.2"}, added.Spec.NodeIPs)
	assert.Equal(t, "enp7s0", added.Spec.FlannelIface)
}

func TestUp_RefusesAHostWithoutTheClustersAddressFamilyOrADefaultRoute(t *testing.T) {
	tier.Extended(t)
	s := newSite(t, 1)
	s.useNetwork(1, "link eth0 192.0.2.11/24")
	assert.Contains(t, s.refuse("--servers pi1"), "host pi1: it has no IPv4 default route")

	s.useNetwork(1, "link eth0 2001:db8::11/64 2001:db8::1/64; ip -6 route add default via 2001:db8::1")
	s.alias(1, "[2001:db8::11]")
	s.alias(1, "2001:db8::11")
	refusal := s.refuse("--servers pi1=2001:db8::11")
	require.Contains(t, refusal, "host pi1: it has no IPv4 address")

	_, remedy, _ := strings.Cut(refusal, "of the other family, such as ")
	for assignment := range strings.FieldsSeq(remedy) {
		name, value, _ := strings.Cut(assignment, "=")
		t.Setenv(name, value)
	}
	require.NotEmpty(t, os.Getenv("POD_CIDR"))
	assert.Contains(t, s.up("--dry-run --servers pi1=2001:db8::11"), "K3s will use 2001:db8::11 on eth0")
}

// docs/existing-host-operations.md advises this recovery for the only server.
func TestUp_RecoversAServerAtItsNewAddress(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.useLAN("")
	s.up("-f ./lab.yaml --servers pi1")
	require.Contains(t, s.hosts[0].Read(taskhost.NodeIPFile), taskhost.OwnNodeIP)
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	s.move(1)
	s.useNetwork(1, "link eth0 192.0.2.21/24 192.0.2.1/24; ip route add default via 192.0.2.1")

	output := s.interrupt("--servers pi1=192.0.2.21 --snapshot ./snapshot --erase-hosts", "Bypassing")
	assert.Contains(t, output, "K3s will use 192.0.2.21 on eth0")
	assert.NotContains(t, files.Named(s.newestBackup().Hosts, "pi1").Spec.NodeIPs, "192.0.2.11")
	assert.NotContains(t, s.hosts[0].Read("/etc/rancher/k3s/config.yaml.d/zz-host.yaml"), "192.0.2.11")
}

func TestUp_LetsALaterWorkerFollowAServerWhoseDefaultAddressIsTheEndpoint(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	// Without a survey of the private network, the server gets no settings, as in v0.9.0.
	s.useLAN("outside ip address add 10.0.0.1/32 dev eth0")
	s.alias(1, "10.0.0.1")
	s.up(s.editManifest("192.0.2.10", "192.0.2.11") + "--servers pi1=10.0.0.1")
	require.Empty(t, files.Named(s.newestBackup().Hosts, "pi1").Spec.NodeIPs)
	require.NotContains(t, s.hosts[0].Read("/etc/rancher/k3s/config.yaml.d/zz-host.yaml"), "node-ip")

	s.usePrivateNetwork()
	output := s.up("--workers pi2")
	added := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi2"), added))
	assert.Empty(t, added.Spec.NodeIPs, "the server uses 192.0.2.11 on eth0\n%s", output)
	assert.Empty(t, added.Spec.FlannelIface)
}
