//go:build conformance

package conformance

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// TestRestoreScript runs the restore script of the bootstrap data on a host whose Node is in the snapshot.
func TestRestoreScript(t *testing.T) {
	besideOthers(t)
	onlyEmulator(t)
	m := newMachine(t, "h", 57)
	m.writeConfig(t, settings{"cluster-init": true, "token": password, "disable-cloud-controller": true, "kubelet-arg": []string{"provider-id=test://lost"}})
	lost := m.start(t, "server")
	lost.waitUp(t)
	waitReady(t, m, m.name)
	snapshot := m.read(t, m.server("db", "snapshots", m.snapshot(t, `{"operation":"save"}`).Created[0]))
	lost.kill()
	config := settings{"token": password, "agent-token": agentToken, "disable-cloud-controller": true, "kubelet-arg": []string{"provider-id=test://new"}}

	basis.Run(t, "log file", basis.Derived("Restoring a snapshot", "pkg/cli/cmds/log_linux.go"), func(t *testing.T) {
		runRestoreScript(t, m, snapshot, settings{"token": password, "node-name": "other", "log": "/var/log/k3s.log"})
	})
	basis.Run(t, "agent token", basis.Derived("Restoring a snapshot", "pkg/etcd/etcd.go", "pkg/cluster/bootstrap.go"), func(t *testing.T) {
		runRestoreScript(t, m, snapshot, config)
		// K3s tolerates a clock skew of three seconds, which may not have passed since the first server started.
		setPasswdTime(t, m, time.Now().Add(time.Minute))
		p := m.start(t, "server")
		assert.Equal(t, 1, p.waitExit(t))
		assert.Contains(t, p.message(), "cred/passwd newer than datastore")
	})
	basis.Run(t, "reused host", basis.Derived("Restoring a snapshot", "kubernetes/pkg/kubelet/kubelet_node_status.go"), func(t *testing.T) {
		setPasswdTime(t, m, time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC))
		p := m.start(t, "server")
		p.waitUp(t)
		p.waitLog(t, "Successfully registered node "+m.name)
		assert.Equal(t, "test://new", getNode(t, m.kube(t), m.name).Spec.ProviderID)
		assert.Equal(t, 200, caller{User: "node", Password: agentToken}.Get(t, m.url("/v1-k3s/config")).Code)
		waitMembers(t, m, m)
	})
}

func setPasswdTime(t *testing.T, m *machine, to time.Time) {
	t.Helper()
	require.NoError(t, os.Chtimes(m.server("cred", "passwd"), to, to))
}

// runRestoreScript empties the machine's disk and restores the snapshot.
func runRestoreScript(t *testing.T, m *machine, snapshot string, config settings) {
	t.Helper()
	m.reset(t)
	m.writeConfig(t, config)
	require.NoError(t, os.Symlink(binary, m.path("var", "k3s")))
	m.put(t, "environment", "INSTALL_K3S_BIN_DIR=/var\n")
	script := m.put(t, "restore.sh", m.read(t, filepath.Join(checkout.Root(), "bootstrap", "internal", "bootdata", "restore.sh")))
	out, err := exec.CommandContext(t.Context(), "ip",
		m.enter("sh", script, "/var/lib/rancher/k3s", m.put(t, "snapshot", snapshot), m.url(""))...).CombinedOutput()
	require.NoError(t, err, tail(string(out), 20))
}
