package up

import (
	"net/netip"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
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

func TestIsPublic_ExcludesTheRangesThatTheInternetDoesNotRoute(t *testing.T) {
	t.Parallel()
	for _, address := range parseAddresses("192.88.99.11,2002:c058:630b::1") {
		assert.True(t, isPublic(address), address)
	}
	for _, address := range parseAddresses("10.0.0.1,172.31.0.1,192.168.1.1,100.100.1.1,169.254.0.1,127.0.0.1,192.0.2.11,198.18.0.1,fd00::1,fe80::1,2001:db8::1") {
		assert.False(t, isPublic(address), address)
	}
	assert.False(t, isPublic(netip.Addr{}))
}

func TestBackend_LeavesTheUsersOwnChoice(t *testing.T) {
	t.Parallel()
	const dropIn = "/etc/rancher/k3s/config.yaml.d/own.yaml"
	type spec = bootstrapv1.KThreesConfigSpec
	file := func(content string) func(*spec) {
		return func(s *spec) { s.Files = append(s.Files, bootstrapv1.File{Path: dropIn, Content: content}) }
	}
	for name, tc := range map[string]struct {
		change    func(*spec)
		want      string
		isDecided bool
	}{
		"the flavor":      {func(*spec) {}, vxlanBackend, false},
		"explicit VXLAN":  {func(s *spec) { s.ServerConfig.FlannelBackend = vxlanBackend }, vxlanBackend, true},
		"a different CNI": {func(s *spec) { s.ServerConfig.FlannelBackend = "none" }, "none", true},
		"a drop-in file":  {file("flannel-backend: host-gw"), "host-gw", true},
		"flannel-conf":    {file("flannel-conf: /etc/flannel.json"), "", true},
		"Tailscale":       {file("vpn-auth-file: /etc/vpn"), "", true},
		"a command":       {func(s *spec) { s.PreK3sCommands = []string{"echo flannel-backend: none >" + dropIn} }, "", true},
		"a drop-in file from a Secret": {func(s *spec) {
			file("")(s)
			s.Files[len(s.Files)-1].ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "own", Key: "own"}
		}, vxlanBackend, false},
	} {
		b := flavorBlueprint(t, nil)
		tc.change(b.serverSpec())
		backend, isDecided := b.backend()
		assert.Equal(t, tc.want, backend, name)
		assert.Equal(t, tc.isDecided, isDecided, name)
	}
}

func TestSetTunnelAddresses_FollowsFlannelAndNotTheNode(t *testing.T) {
	t.Parallel()
	own := parseAddresses("192.88.99.11,2001:db8::11,10.0.0.1")
	network := hostNetwork{Default4: "eth0", Default6: "eth0", Addresses: []hostops.InterfaceAddress{
		{Name: "eth0", Address: own[0]}, {Name: "eth0", Address: own[1]}, {Name: "eth1", Address: own[2]},
	}}
	for name, tc := range map[string]struct {
		spec         infrav1.KThreesSSHHostSpec
		config       k3s.Config
		usesExternal bool
		want         string
	}{
		"the bootstrap's interface": {want: "10.0.0.1"},
		"only nodeIPs":              {spec: infrav1.KThreesSSHHostSpec{NodeIPs: []string{"10.0.0.1"}}, want: "192.88.99.11,2001:db8::11"},
		"only node-ip":              {config: k3s.Config{"node-ip": "10.0.0.1"}, want: "192.88.99.11,2001:db8::11"},
		"nodeIPs and flannelIface":  {spec: infrav1.KThreesSSHHostSpec{NodeIPs: []string{"10.0.0.1"}, FlannelIface: "eth1"}, want: "10.0.0.1"},
		"an external address":       {usesExternal: true, want: "192.88.99.21"},
	} {
		n := &node{host: &host{spec: tc.spec}, network: network, config: tc.config, isNew: true, address: own[2], external: parseAddresses("192.88.99.21")}
		n.setTunnelAddresses([]family{ipv4, ipv6}, tc.usesExternal)
		assert.Equal(t, parseAddresses(tc.want), n.tunnelAddresses, name)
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
	assert.Contains(t, s.hosts[0].Read(taskhost.Config), wireGuardBackend)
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
