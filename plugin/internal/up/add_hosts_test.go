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
