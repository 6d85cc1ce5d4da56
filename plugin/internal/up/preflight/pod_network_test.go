package preflight

import (
	"testing"

	"github.com/stretchr/testify/assert"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

func TestSetTunnelAddresses_FollowsFlannelAndNotTheNode(t *testing.T) {
	t.Parallel()
	own := podnet.ParseAddresses("192.88.99.11,2001:db8::11,10.0.0.1")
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
		external := podnet.ParseAddresses("192.88.99.21")
		n := &node{Host: &access.Host{Spec: tc.spec}, network: network, config: tc.config, isNew: true, address: own[2], external: external}
		n.setTunnelAddresses([]podnet.Family{podnet.IPv4, podnet.IPv6}, tc.usesExternal)
		assert.Equal(t, podnet.ParseAddresses(tc.want), n.tunnelAddresses, name)
	}
}
