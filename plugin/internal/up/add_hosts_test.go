package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_AddsHostsAndUndoesNoScaleDown(t *testing.T) {
	t.Parallel()
	s := newSite(t, 5)
	s.up("-f ./lab.yaml --servers pi1")
	s.up("--servers pi1,pi2 --workers pi4")
	assert.Equal(t, [2]int32{1, 1}, s.replicas())
	s.up("--servers pi1,pi2,pi3")
	s.up("--servers pi1")
	assert.Equal(t, [2]int32{3, 1}, s.replicas())
	assert.Contains(t, s.refuse("--servers pi4"), "already in pool lab-workers")
	assert.Contains(t, s.refuse("--workers pi4=pi5"), "already in pool lab-workers")
	assert.Contains(t, s.refuse("--endpoint 192.0.2.99"), "cannot change")

	s.scale(1, 0)
	s.up("")
	s.up("--servers pi1,pi2,pi3 --workers pi4")
	assert.Equal(t, [2]int32{1, 0}, s.replicas())
	s.up("--servers pi1,pi2,pi3 --workers pi4,pi5")
	assert.Equal(t, [2]int32{1, 1}, s.replicas())
}

func TestWanted_ScalesOnlyForNewHosts(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		pool        pool
		added, want int
	}{
		"no new host after a scale-down":    {pool{replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 0, 1},
		"a worker after a scale-down":       {pool{replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 1, 2},
		"a worker for one that has left":    {pool{replicas: 2, previous: 2, earlier: 1}, 1, 2},
		"interrupted after the scale-up":    {pool{replicas: 2, previous: 1, earlier: 3}, 1, 2},
		"two servers":                       {pool{hasServers: true, replicas: 1, previous: 1, earlier: 1}, 2, 3},
		"a spare server":                    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 3}, 1, 3},
		"a server, named with the spare":    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 4, namesSpare: true}, 1, 5},
		"a second spare":                    {pool{hasServers: true, replicas: 3, previous: 3, earlier: 4}, 1, 3},
		"a server after a scale-down":       {pool{hasServers: true, replicas: 1, previous: 1, earlier: 3, namesSpare: true}, 1, 1},
		"two servers for two that are gone": {pool{hasServers: true, replicas: 5, previous: 5, earlier: 3}, 2, 5},
	} {
		c.pool.added = make([]*infrav1.KThreesSSHHost, c.added)
		assert.Equal(t, c.want, c.pool.wanted(), name)
	}
}

func TestUp_UpdatesTheSecretOfAHostThatReturnsWithANewAddress(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 3)
	s.up("-f ./lab.yaml --servers pi1 --workers pi2,pi3")
	s.scale(1, 1)
	s.deleteHost("pi2")
	s.move(2)

	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	assert.Contains(t, s.refuse("--workers pi2=192.0.2.22"), "which the cluster no longer has. To erase the host")
	s.hosts[1].Remove("/var/lib/cluster-api-k3s")
	s.hosts[1].Run("sh", "/test/bin/k3s-uninstall.sh")
	s.hosts[1].Run("rm", "-rf", "/var/lib/rancher")

	output := s.up("--workers pi2=192.0.2.22")
	assert.NotContains(t, output, "has left")
	require.True(t, strings.HasPrefix(string(s.secret("lab-workers-ssh-pi2")[infrav1.KnownHostsKey]), "192.0.2.22 "))
	assert.Equal(t, [2]int32{1, 1}, s.replicas())
	assert.Len(t, s.clusterKeysOn(2), 1)
}
