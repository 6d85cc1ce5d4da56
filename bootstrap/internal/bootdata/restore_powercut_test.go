package bootdata

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

func TestRestore_NeverLetsK3sStartWithPartialDataAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const script = Dir + "/restore.sh"
	runRestore := func(h *taskhost.Host) {
		h.Tool("curl", "exit 7")
		h.Tool("k3s", `cd `+dataDir+`/server && mkdir -p db/etcd/member/snap tls
cp /var/snapshot db/etcd/member/snap/db && cp /var/snapshot tls/server-ca.key && printf new-0123abcd >db/etcd/name
echo "Managed etcd cluster membership has been reset, restart"`)
		h.Run("sh", script, dataDir, "/var/snapshot", "https://192.0.2.10:6443")
	}
	h, m := taskhost.NewUnused(t), testMachine(RestoredServer)
	m.Snapshot = "/var/snapshot"
	h.Write(script, contentOf(t, planOf(t, m), script))
	h.Write(m.Snapshot, "data\n")
	h.Write(dataDir+"/server/token", "token\n")

	cuts := h.LostWrites(func() { runRestore(h) }, "/var")
	require.Greater(t, len(cuts), 4)
	runRestore(h)
	for _, cut := range cuts {
		// systemd runs the script before each start. After its end, K3s can have accepted writes, so it must not restore again.
		if !cut.IsLast {
			runRestore(cut.Host)
		}
		assert.Equal(t, h.Files("/var"), cut.Files("/var"), cut.Step)
	}
}
