package up

import (
	"context"
	"maps"
	"net"
	"net/netip"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func TestProbePorts_TellsAClosedPortFromAFilteredOne(t *testing.T) {
	t.Parallel()
	want := map[netip.AddrPort]hostops.PortState{}
	for target, state := range map[string]hostops.PortState{
		"192.0.2.50:22": hostops.PortOpen, "192.0.2.50:6443": hostops.PortClosed, "192.0.2.50:2379": hostops.PortDropped,
		"192.0.2.50:2380": hostops.PortRejected, "192.0.2.99:6443": hostops.PortRejected, "[2001:db8::1]:6443": hostops.PortRejected,
	} {
		want[netip.MustParseAddrPort(target)] = state
	}
	const withoutBash = `mkdir /tmp/tools; for tool in timeout wget; do ln -s "$(command -v busybox)" /tmp/tools/$tool; done; PATH=/tmp/tools`
	for name, prelude := range map[string]string{"bash": "", "BusyBox": withoutBash} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := taskhost.NewUnused(t)
			s := &site{network: &network{hosts: []*taskhost.Host{h}}}
			s.useLAN(`outside iptables -A INPUT -p tcp --dport 2379 -j DROP
outside iptables -A INPUT -p tcp --dport 2380 -j REJECT --reject-with icmp-host-prohibited`)
			shell := hostops.Shell(func(_ context.Context, script string) (string, error) {
				return h.Run("sh", "-c", withNetwork+prelude+"\n"+script), nil
			})
			states, err := shell.ProbePorts(t.Context(), slices.Collect(maps.Keys(want)))
			require.NoError(t, err)
			assert.Equal(t, want, states, h.Read("/test/network.log"))
		})
	}
}

func TestUp_RefusesAFilteredPortBeforeAnyChange(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 3)
	const arguments = "--endpoint 192.0.2.10 --servers pi1,pi2 --workers pi3"
	s.useLAN("outside iptables -A INPUT -d 192.0.2.12 -p tcp ! --dport 22 -j REJECT --reject-with icmp-host-prohibited")
	s.enableUFW(2)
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
	r := &run{systems: s.systems()}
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

// The server is behind 1:1 NAT, and advertises its external address. The worker is in a different network.
func TestUp_ProbesAServerAtItsExternalAddressFromAWorker(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.useNetwork(1, "link eth0 172.31.0.5/24 172.31.0.1/24 192.0.2.11/32 192.0.2.12/32; ip route add default via 172.31.0.1")
	s.useNetwork(2, "link eth0 192.0.2.12/24 192.0.2.1/24 192.0.2.11/24; ip route add default via 192.0.2.1")
	const address = "  address: 192.0.2.11:22\n"
	output := s.up("--dry-run --servers pi1")
	manifest := strings.NewReplacer(
		address, address+"  nodeExternalIPs: [192.0.2.11]\n",
		"    serverConfig:\n", "    serverConfig:\n      flannelBackend: wireguard-native\n      flannelExternalIP: true\n",
		"      disableCloudController: true\n", "",
	).Replace(output[strings.Index(output, "---"):])
	s.write("hybrid.yaml", manifest)
	_, err := s.upUntil("--dry-run -f ./hybrid.yaml --servers pi1 --workers pi2", "")
	assert.NoError(t, err)
}

// The administrator has limited the API to known addresses, and only the new worker is missing among them.
func TestUp_DoesNotAdviseOpeningTheAPIOfARunningServer(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1")
	s.useLAN("outside iptables -A INPUT -d 192.0.2.11 -p tcp --dport 6443 -j REJECT --reject-with icmp-host-prohibited")
	s.enableUFW(1)
	refusal := s.refuse("--workers pi2")
	require.Contains(t, refusal, "sudo ufw allow from $source")
	assert.NotContains(t, refusal, "sudo ufw allow 6443/tcp")
}
