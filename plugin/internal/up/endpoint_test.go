package up

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_GivesOneVerdictOnTheEndpointWithFlagsAManifestAndADryRun(t *testing.T) {
	t.Parallel()
	for endpoint, want := range map[string]string{
		"192.0.2.50":      "the endpoint 192.0.2.50 is in use",
		"198.51.100.10":   "host pi2: the endpoint 198.51.100.10 is outside its subnets",
		"192.0.2.11":      "the endpoint 192.0.2.11 is the address of host pi1, which would not be the only server",
		"api.lab.invalid": "host pi1: it cannot resolve the endpoint api.lab.invalid",
	} {
		t.Run(endpoint, func(t *testing.T) {
			t.Parallel()
			s := newSite(t, 2)
			s.useLAN("")
			const servers = " --servers pi1,pi2"
			assert.Contains(t, s.refuse("--endpoint "+endpoint+servers), want)
			output, err := s.upUntil("--dry-run --endpoint "+endpoint+servers, "")
			require.ErrorContains(t, err, want)
			s.write("printed.yaml", output[strings.Index(output, "---"):])
			assert.Contains(t, s.refuse("-f ./printed.yaml"+servers), strings.TrimPrefix(want, "host pi1: "))
		})
	}
}

func TestUp_AcceptsALoadBalancerByName(t *testing.T) {
	t.Parallel()
	s := newSite(t, 2)
	s.useLAN("")
	for _, h := range s.hosts {
		// This stands in for DNS.
		h.Tool("getent", "echo '192.0.2.50      STREAM api.lab.example'")
	}
	output := s.up("--dry-run --endpoint API.lab.example:443 --servers pi1,pi2")
	assert.Contains(t, output, "    host: api.lab.example\n    port: 443\n")
	assert.Contains(t, output, `[ "false" = false ]`)
	assert.NotContains(t, output, "Warning: host pi1: the endpoint")
}

func TestUp_StartsOverWithADifferentEndpointAfterDown(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 1)
	s.interrupt("-f ./lab.yaml --servers pi1", "Installing cert-manager")
	first := s.backups()[0]
	assert.Contains(t, s.refuse("--endpoint 192.0.2.20 --servers pi1"), "To erase it and start over, run clusterctl k3s down lab, and then this command")
	for range 2 {
		output, err := s.down("y\n")
		require.NoError(t, err, output)
	}
	assert.Contains(t, s.refuse("--servers pi1 --backup "+first), "was removed, and cannot be resumed")

	assert.Contains(t, s.up(s.editManifest("192.0.2.10", "192.0.2.20")+"--servers pi1"), "Starting over")
	assert.Equal(t, "192.0.2.20", s.newestBackup().Cluster.Spec.ControlPlaneEndpoint.Host)
	assert.False(t, s.newestBackup().IsSameCluster(s.readBackup(first+files.CanceledSuffix)))
	kubeconfig, err := os.ReadFile(s.path("lab.kubeconfig"))
	require.NoError(t, err)
	assert.Contains(t, string(kubeconfig), "192.0.2.20")

	// A finished cluster may be recovered, so its files stay in use.
	output, err := s.down("y\n")
	require.NoError(t, err, output)
	assert.Contains(t, s.refuse("--endpoint 192.0.2.30 --servers pi1"), "which cannot change")
}

// Debian and Ubuntu list a host's own name in /etc/hosts with 127.0.1.1. DNS has the real address.
func TestUp_AcceptsTheNameOfTheOnlyServerAsTheEndpoint(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	s.useLAN("")
	s.hosts[0].Tool("getent", `if [ "$1" = -s ]; then echo '192.0.2.11 STREAM pi1.lab.example'; else echo '127.0.1.1 STREAM pi1.lab.example'; fi`)
	_, err := s.upUntil("--dry-run --endpoint pi1.lab.example --servers pi1", "")
	assert.NoError(t, err)
}

// keepalived holds the address on pi1, and HAProxy listens on 8443 of each server.
func TestUp_AcceptsALoadBalancerOnTheServers(t *testing.T) {
	t.Setenv(virtualIPVariable, "false")
	s := newSite(t, 3)
	s.useLAN("outside ip address add 192.0.2.10/24 dev eth0; outside busybox httpd -p 8443")
	s.useNetwork(1, "link eth0 "+s.prefixes("192.0.2.1%d/24", 1)+" 192.0.2.1/24; ip route add default via 192.0.2.1\n"+
		"ip address add 192.0.2.10/32 dev eth0; busybox httpd -p 8443")
	_, err := s.upUntil("--dry-run --endpoint 192.0.2.10:8443 --servers pi1,pi2,pi3", "")
	assert.NoError(t, err)
}
