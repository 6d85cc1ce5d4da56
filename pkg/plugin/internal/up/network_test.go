package up

import (
	"context"
	"net"
	"net/netip"
	"os"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/sets"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func TestProbePorts_TellsAClosedPortFromAFilteredOne(t *testing.T) {
	t.Parallel()
	const withoutBash = `mkdir /tmp/tools; for tool in timeout wget; do ln -s "$(command -v busybox)" /tmp/tools/$tool; done; PATH=/tmp/tools`
	for name, prelude := range map[string]string{"bash": "", "BusyBox": withoutBash} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := &site{network: &network{hosts: []*taskhost.Host{taskhost.NewUnused(t)}}}
			s.hosts[0].Mounts = []string{"--unshare-net"}
			s.useLAN(`outside iptables -A INPUT -p tcp --dport 2379 -j DROP
outside iptables -A INPUT -p tcp --dport 2380 -j REJECT --reject-with icmp-host-prohibited`)
			probes := "192.0.2.50 22 192.0.2.50 6443 192.0.2.50 2379 192.0.2.50 2380 192.0.2.99 6443 2001:db8::1 6443"
			printed := s.hosts[0].Run("sh", "-c", withNetwork+operations+hostscript.Preflight+surveyFunctions+prelude+"\nprobe_ports "+probes)
			assert.ElementsMatch(t, []string{
				"192.0.2.50 22 open\n", "192.0.2.50 6443 closed\n", "192.0.2.50 2379 dropped\n", "192.0.2.50 2380 rejected\n", "192.0.2.99 6443 rejected\n",
				"2001:db8::1 6443 rejected\n",
			}, strings.Split(printed, "k3s-up: port ")[1:], s.hosts[0].Read("/test/network.log"))
		})
	}
}

func TestUp_RefusesAFilteredPortBeforeAnyChange(t *testing.T) {
	t.Parallel()
	s := newSite(t, 3)
	const arguments = "--endpoint 192.0.2.10 --servers pi1,pi2 --workers pi3"
	s.useLAN("outside iptables -A INPUT -d 192.0.2.12 -p tcp ! --dport 22 -j REJECT --reject-with icmp-host-prohibited")
	s.hosts[1].Tool("ufw", "echo 'Status: active'")
	refusal := s.refuse(arguments)
	assert.Contains(t, refusal, "host pi2: TCP port 6443, 10250 of 192.0.2.12 is filtered (rejected, or no route) for pi1, pi3; TCP port 2379, 2380 of")
	assert.Contains(t, refusal, "for source in 10.42.0.0/16 10.43.0.0/16 192.0.2.11 192.0.2.13; do sudo ufw allow from $source; done; sudo ufw allow 6443/tcp")
	assert.NotContains(t, refusal, "host pi1:")

	s.useLAN("outside iptables -A INPUT -d 192.0.2.13 -p tcp --dport 10250 -j REJECT --reject-with icmp-host-prohibited")
	output := s.up(arguments + " --dry-run")
	assert.Contains(t, output, "Warning: host pi3: TCP port 10250 of 192.0.2.13 is filtered")
	assert.Contains(t, output, "Warning: host pi2: its firewall may block the traffic of Pods")
}

func TestUp_RefusesAServerThatThisComputerCannotReach(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	r := &run{session: session{systems: s.systems()}}
	dial := r.dial
	r.dial = func(ctx context.Context, network, address string) (net.Conn, error) {
		if strings.HasSuffix(address, ":6443") {
			return nil, syscall.EHOSTUNREACH
		}
		return dial(ctx, network, address)
	}
	before := s.hostFiles()
	_, err := s.execute(r.command, "--servers pi1", "", "")
	require.ErrorContains(t, err, "TCP port 6443 of 192.0.2.11 is filtered (rejected, or no route) for this computer. Check the routes")
	assert.Equal(t, before, s.hostFiles())
}

func TestUp_ProbesFromTheRunningServersToANewHost(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	s.useLAN("outside iptables -A INPUT -d 192.0.2.12 -p tcp --dport 22 -j REJECT")
	assert.Contains(t, s.refuse("--workers pi2"), "host pi2: TCP port 22 of 192.0.2.12 is closed (refused) for pi1")
}

func TestPortPlan_IsLinearInTheWorkers(t *testing.T) {
	t.Parallel()
	count := func(workers int) int {
		var nodes []*node
		for i, address := 0, netip.MustParseAddr("10.0.0.1"); i < 3+workers; i, address = i+1, address.Next() {
			h := &host{server: i < 3, spec: infrav1.KThreesSSHHostSpec{Address: address.String() + ":22"}}
			nodes = append(nodes, &node{host: h, isNew: true, address: address})
		}
		probes, distinct := portPlan{apiPort: 6443, hasEtcd: true}.probes(nodes), sets.New[probe]()
		for _, p := range probes {
			distinct.Insert(*p)
		}
		assert.Len(t, probes, len(distinct))
		return len(probes)
	}
	assert.Equal(t, 3*4*200, count(200)-count(0))
}

// usePrivateNetwork gives each host a public address, and a private one that it reaches through a gateway.
func (s *site) usePrivateNetwork() {
	for n := 1; n <= len(s.hosts); n++ {
		s.useNetwork(n, "link eth0 "+s.prefixes("192.0.2.1%d/24", n)+" 192.0.2.1/24; ip route add default via 192.0.2.1\n"+
			"link enp7s0 "+s.prefixes("10.0.0.%d/32", n)+" 10.0.1.1/16; ip route add 10.0.0.0/16 via 10.0.1.1 dev enp7s0 onlink")
		s.alias(n, strings.Fields(s.prefixes("10.0.0.%d", n))[0])
	}
}

func TestUp_UsesThePrivateNetworkByWhichTheFirstServerIsNamed(t *testing.T) {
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

func TestHostObject_DropsTheNodeIPOfAPreviousAddress(t *testing.T) {
	t.Parallel()
	b := flavorBlueprint(t, nil)
	existing := &infrav1.KThreesSSHHost{Spec: infrav1.KThreesSSHHostSpec{Address: "10.0.0.1:22", NodeIPs: []string{"10.0.0.1"}, FlannelIface: "eth1"}}
	for address, want := range map[string][]string{"10.0.0.1:22": {"10.0.0.1"}, "10.0.0.2:22": nil} {
		object, err := b.hostObject(&host{name: "pi1", server: true, spec: infrav1.KThreesSSHHostSpec{Address: address}}, existing)
		require.NoError(t, err)
		assert.Equal(t, want, object.Spec.NodeIPs)
	}
}
