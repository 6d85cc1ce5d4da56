package up

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/test/tier"
)

const (
	admittedHosts = hostops.OwnDirectory + "/vxlan/hosts"
	filterService = "/etc/init.d/capk3s-vxlan"
)

// useOpenRC adds the programs with which the filter's service is installed. Package hostops tests its rules.
func (s *site) useOpenRC() {
	for _, h := range s.hosts {
		h.Tool("rc-update", "")
		h.Write("/etc/init.d/.keep", "")
	}
}

func TestUp_LimitsVXLANOfAnExistingClusterWithAPublicAddress(t *testing.T) {
	t.Parallel()
	s := newSite(t, 3)
	s.useOpenRC()
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.up("")
	require.NoFileExists(t, s.hosts[0].Path(admittedHosts))

	object := &infrav1.KThreesSSHHost{}
	require.NoError(t, env.Client.Get(t.Context(), s.key("pi1"), object))
	object.Status.Addresses = []clusterv1.MachineAddress{{Type: clusterv1.MachineInternalIP, Address: "192.88.99.11"}}
	require.NoError(t, env.Client.Status().Update(t.Context(), object))
	reconnect := s.disconnect(2)
	output := s.up("")
	assert.Contains(t, output, "pi1: Limited VXLAN")
	assert.Contains(t, output, "Warning: host pi2 may accept VXLAN from anyone")
	assert.Equal(t, "192.0.2.11\n192.0.2.12\n192.88.99.11\n", s.hosts[0].Read(admittedHosts))
	assert.FileExists(t, s.hosts[0].Path(filterService))

	reconnect()
	s.interrupt("--workers pi3", "Adding the hosts")
	for _, h := range s.hosts {
		assert.Equal(t, "192.0.2.11\n192.0.2.12\n192.0.2.13\n192.88.99.11\n", h.Read(admittedHosts))
	}
	assert.NoFileExists(t, s.hosts[1].Path(filterService), "a spare")

	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.NoFileExists(t, s.hosts[0].Path(filterService))
	for _, h := range s.hosts {
		assert.NoFileExists(t, h.Path(admittedHosts))
	}
}

func TestUp_KeepsAndLimitsTheUsersOwnVXLAN(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.useOpenRC()
	s.usePublicAddresses("")
	output := s.up(s.editManifest("    serverConfig:\n", "    serverConfig:\n      flannelBackend: vxlan\n") + "--servers pi1")
	assert.Contains(t, output, "Warning: host pi1 has the public address 192.88.99.11, and the cluster's backend VXLAN does not encrypt")
	assert.EqualValues(t, podnet.VXLANBackend, s.controlPlane().Spec.KThreesConfigSpec.ServerConfig.FlannelBackend)
	assert.FileExists(t, s.hosts[0].Path(filterService))

	s.write("snapshot", s.snapshot())
	s.attempt("--servers pi2 --snapshot ./snapshot")
	assert.Equal(t, "192.0.2.12\n192.88.99.12\n", s.hosts[1].Read(admittedHosts))
	assert.FileExists(t, s.hosts[1].Path(filterService))
}
