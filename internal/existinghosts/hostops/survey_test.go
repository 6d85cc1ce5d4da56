package hostops

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestDescribeNetwork_ReadsTheLastSettingsAndOmitsTheVirtualIP(t *testing.T) {
	t.Parallel()
	h := taskhost.NewUnused(t)
	h.Write("/test/addresses", "2: eth0 inet 192.0.2.11/24\n2: eth0 inet 192.0.2.10/32\n")
	h.Write(claimState+"/virtual-ip", "")
	h.Write("/etc/rancher/k3s/config.yaml.d/a.yaml", "node-ip: 192.0.2.99\nflannel-iface: eth0\n")
	h.Write("/etc/rancher/k3s/config.yaml.d/zz-host.yaml", "node-ip: \"192.0.2.11,fd00::11\"\n")
	own := netip.MustParseAddr("192.0.2.11")
	want := Network{
		Addresses: []InterfaceAddress{{"eth0", own}}, NodeIP: own, FlannelInterface: "eth0",
		ToEndpoint: []Route{{Destination: netip.MustParseAddr("192.0.2.10")}},
	}
	for _, h.Shell = range taskhost.Shells {
		found, err := shellOf(h).DescribeNetwork(t.Context(), "192.0.2.10", "10.42.0.0/16")
		require.NoError(t, err)
		assert.Equal(t, want, found, h.Shell)
	}
}
