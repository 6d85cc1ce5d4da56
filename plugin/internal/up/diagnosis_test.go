package up

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/test/tier"
)

func TestUp_AsksTheServersWhyTheEndpointIsSilent(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	s := newSite(t, 2)
	s.up("-f ./lab.yaml --servers pi1,pi2")
	s.join(2, s.secret("lab-ca")[corev1.TLSCertKey])
	s.write("snapshot", s.snapshot())
	s.running.Store(false)
	assert.Contains(t, s.refuse(""), "K3s is stopped on pi1, pi2")

	first := s.hosts[0]
	first.Write("/test/state", "activating\n")
	route, _ := s.routes.LoadAndDelete("192.0.2.12:22")
	assert.Contains(t, s.refuse("--servers pi1"), "K3s runs on pi1, but etcd has no quorum. First restore the power or the network of pi2")
	first.Write("/test/ready", "")
	assert.Contains(t, s.refuse(""), "nothing serves the endpoint")
	first.Write("/test/endpoint", "")
	assert.Contains(t, s.refuse(""), "The cluster works")
	assert.Contains(t, s.refuse("--servers pi1 --erase-hosts --snapshot ./snapshot"), "the cluster needs no recovery")

	// The server works again after a recovery has written its backup.
	first.Remove("/test/ready")
	s.interrupt("--servers pi1 --erase-hosts --snapshot ./snapshot", "Wrote the cluster's keys")
	first.Write("/test/ready", "")
	assert.Contains(t, s.refuse("--snapshot ./snapshot"), "the previous cluster works again")
	s.up("--cancel-recovery")

	first.Run("sh", "/var/lib/cluster-api-k3s/cleanup.sh", "--force")
	assert.Contains(t, s.refuse(""), "may still have the data")
	s.routes.Store("192.0.2.12:22", route)
	s.hosts[1].Remove(databaseFile[:strings.Index(databaseFile, "/member")])
	assert.Contains(t, s.refuse(""), "run: clusterctl k3s up lab --snapshot "+files.SnapshotBeside(s.backups()[1]))
}
