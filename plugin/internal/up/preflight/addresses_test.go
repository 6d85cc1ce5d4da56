package preflight

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
)

func TestFindAnchor_FollowsOnlyAWorkersAddressThatWasNamed(t *testing.T) {
	t.Parallel()
	reported := netip.MustParseAddr("10.0.0.2")
	for name, c := range map[string]struct {
		spec infrav1.KThreesSSHHostSpec
		want netip.Addr
	}{
		"its SSH address":    {infrav1.KThreesSSHHostSpec{Address: "10.0.0.2"}, reported},
		"a recorded address": {infrav1.KThreesSSHHostSpec{Address: "192.0.2.12", NodeIPs: []string{"10.0.0.2"}}, reported},
		"only its own word":  {infrav1.KThreesSSHHostSpec{Address: "192.0.2.12"}, netip.Addr{}},
	} {
		server := &node{Host: &access.Host{Server: true}, isNew: true}
		worker := &node{
			Host:    &access.Host{Spec: c.spec, Report: hostops.Report{Claim: "kept"}},
			network: hostNetwork{NodeIP: reported, Addresses: []hostops.InterfaceAddress{{Name: "eth1", Address: reported}}},
		}
		_, anchor, _ := findAnchor([]*node{server, worker}, podnet.IPv4)
		assert.Equal(t, c.want, anchor, name)
	}
}
