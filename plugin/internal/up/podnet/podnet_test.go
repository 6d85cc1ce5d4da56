package podnet

import (
	"net/netip"
	"testing"

	"github.com/stretchr/testify/assert"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/up/uptest"
)

func TestIsPublic_ExcludesTheRangesThatTheInternetDoesNotRoute(t *testing.T) {
	t.Parallel()
	for _, address := range ParseAddresses("192.88.99.11,2002:c058:630b::1") {
		assert.True(t, IsPublic(address), address)
	}
	for _, address := range ParseAddresses("10.0.0.1,172.31.0.1,192.168.1.1,100.100.1.1,169.254.0.1,127.0.0.1,192.0.2.11,198.18.0.1,fd00::1,fe80::1,2001:db8::1") {
		assert.False(t, IsPublic(address), address)
	}
	assert.False(t, IsPublic(netip.Addr{}))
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
		"the flavor":      {func(*spec) {}, VXLANBackend, false},
		"explicit VXLAN":  {func(s *spec) { s.ServerConfig.FlannelBackend = VXLANBackend }, VXLANBackend, true},
		"a different CNI": {func(s *spec) { s.ServerConfig.FlannelBackend = "none" }, "none", true},
		"a drop-in file":  {file("flannel-backend: host-gw"), "host-gw", true},
		"flannel-conf":    {file("flannel-conf: /etc/flannel.json"), "", true},
		"Tailscale":       {file("vpn-auth-file: /etc/vpn"), "", true},
		"a command":       {func(s *spec) { s.PreK3sCommands = []string{"echo flannel-backend: none >" + dropIn} }, "", true},
		"a drop-in file from a Secret": {func(s *spec) {
			file("")(s)
			s.Files[len(s.Files)-1].ContentFrom.Secret = bootstrapv1.SecretFileSource{Name: "own", Key: "own"}
		}, VXLANBackend, false},
	} {
		b := uptest.FlavorBlueprint(t, nil)
		tc.change(b.ServerSpec())
		backend, isDecided := BackendOf(b)
		assert.Equal(t, tc.want, backend, name)
		assert.Equal(t, tc.isDecided, isDecided, name)
	}
}

func TestAddressesOf_HasOnlyTheFamiliesOfTheCluster(t *testing.T) {
	t.Parallel()
	objects := []*infrav1.KThreesSSHHost{
		{Spec: infrav1.KThreesSSHHostSpec{Address: "[2001:db8::11]:22", NodeIPs: []string{"10.0.0.1"}}},
		{Spec: infrav1.KThreesSSHHostSpec{Address: "pi2.example", NodeExternalIPs: []string{"192.88.99.12"}}},
	}
	assert.Equal(t, ParseAddresses("10.0.0.1,192.88.99.12"), addressesOf(nil, objects, nil))
	assert.Equal(t, ParseAddresses("2001:db8::11"), addressesOf(nil, objects, []Family{IPv6}))
}
