package up

import (
	"os"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

// The only server has a disk at its data directory, as docs/ssh.md recommends.
func TestUp_NeverCallsAServerLostWhoseDataDiskExists(t *testing.T) {
	t.Parallel()
	s := newSite(t, 1)
	h := s.hosts[0]
	require.NoError(t, os.MkdirAll(h.Path("/test/ssd"), 0o755))
	require.NoError(t, os.MkdirAll(h.Path(taskhost.DataDir), 0o755))
	withoutDisk, withDisk := h.Mounts, slices.Concat(h.Mounts, []string{"--bind", h.Path("/test/ssd"), taskhost.DataDir})
	h.Mounts = withDisk
	s.up("-f ./lab.yaml --servers pi1")
	s.running.Store(false)
	assert.Contains(t, s.refuse(""), "K3s is stopped on pi1, and the data is there")

	h.Mounts = withoutDisk
	assert.Contains(t, s.refuse(""), "The data of pi1 is away, because the disk for "+taskhost.DataDir+" is not mounted")

	// The user reinstalls the system, and mounts the disk again.
	h.Mounts = withDisk
	h.Run("sh", "-c", "rm -rf /var/lib/cluster-api-k3s* /etc/rancher /etc/cluster-api /etc/systemd/system/*k3s* /test/bin/k3s*")
	h.Write(authorizedKeys, s.userKey.Line)
	assert.Regexp(t, "still has the cluster's data. Keep those files.* clusterctl k3s up lab --snapshot ", s.refuse("--servers pi1"))

	h.Write("/test/ssd/server/tls/server-ca.crt", string(s.secret("lab-cca")["tls.crt"]))
	assert.Contains(t, s.refuse("--servers pi1"), "The servers are lost", "the data of a different cluster")
}
