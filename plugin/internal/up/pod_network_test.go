package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// usePublicAddresses is like [site.useLAN], but each host's first address is 192.88.99.1N. That range counts as public, and has had no
// owner since the end of the 6to4 relays.
func (s *site) usePublicAddresses(commands string) {
	for n := 1; n <= len(s.hosts); n++ {
		own, others, _ := strings.Cut(s.prefixes("192.0.2.1%d/24", n), " ")
		s.useNetwork(n, "link eth0 "+s.prefixes("192.88.99.1%d/24", n)+" 192.0.2.1/24 "+others+
			"; ip address add "+own+" dev eth0; ip route add default via 192.0.2.1\n"+commands)
	}
}

const lacksWireGuard = "host pi2: the host's kernel lacks the module wireguard"

func TestUp_EncryptsThePodNetworkOfPublicHosts(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	const create = "--dry-run --servers pi1 --workers pi2"
	s.useLAN("")
	assert.NotContains(t, s.up(create), "flannelBackend")

	s.usePublicAddresses("")
	output := s.up(create)
	assert.Contains(t, output, "WireGuard will encrypt the traffic of Pods, because host pi1 has the public address 192.88.99.11")
	assert.Contains(t, output, "flannelBackend: wireguard-native")
	assert.NotContains(t, output, "UDP")

	s.hosts[1].Write(withoutWireGuard, "")
	assert.Contains(t, s.refuse(create), lacksWireGuard)
}

func TestUp_ChecksWireGuardOnLaterHosts(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.usePublicAddresses("")
	s.up("-f ./lab.yaml --servers pi1")
	assert.Contains(t, s.hosts[0].Read(taskhost.Config), podnet.WireGuardBackend)
	assert.NoDirExists(t, s.hosts[0].Path(hostops.OwnDirectory+"/vxlan"))
	assert.NotContains(t, s.up("-f ./lab.yaml --dry-run"), "flannelBackend")

	s.usePublicAddresses("outside iptables -A INPUT -d 192.88.99.12 -p udp --dport 51820 -j DROP")
	assert.Contains(t, s.up("--dry-run --workers pi2"), "Warning: host pi2: UDP port 51820 of 192.88.99.12 is filtered (no response) for pi1")

	s.usePublicAddresses("ip link add listener up type vxlan id 1 dstport 51820")
	assert.Contains(t, s.refuse("--workers pi2"), "host pi2: port 51820/udp is in use")

	s.usePublicAddresses("")
	s.hosts[1].Write(withoutWireGuard, "")
	assert.Contains(t, s.refuse("--workers pi2"), lacksWireGuard)

	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	assert.Contains(t, s.refuse("--servers pi2 --snapshot ./snapshot"), lacksWireGuard)
}
