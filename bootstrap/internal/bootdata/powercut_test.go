package bootdata

import (
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/capk3s/capk3s/internal/spec/renewal"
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

// cloud-init writes the files and runs the command once. At later boots, it runs only the per-boot scripts.
func TestScript_ResumesFromItsPerBootScriptAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	const perBoot, unit = "/var/lib/cloud/scripts/per-boot/k3s-bootstrap", "/etc/systemd/system/k3s.service"
	h, m := taskhost.NewUnused(t), testMachine(FirstServer)
	require.NoError(t, yaml.Unmarshal([]byte("{scriptPath: /test/install.sh, environment: {INSTALL_K3S_BIN_DIR: /var/bin}}"), &m.Install))
	m.CAFiles = []File{{Path: dataDir + "/server/tls/server-ca.key", Content: []byte("key\n")}}
	// A journal commit saves an append within a file's last block, but not one that needs a new block.
	m.Files = []File{
		{Path: "/etc/hosts", Content: []byte("added\n"), Append: true},
		{Path: "/etc/motd", Content: []byte("added\n"), Append: true},
	}
	m.PreCommands = []string{"/var/bin/k3s check-config"}
	m.PostCommands = []string{"echo after >/etc/after"}
	plan := planOf(t, m)
	h.OfferUnsyncedK3s()
	// The image has the binary, so the user's command unpacks K3s before the installation.
	h.Run("sh", "/test/install.sh")
	h.Remove(unit)
	h.Write("/etc/hosts", "own\n")
	h.Write("/etc/motd", strings.Repeat("\n", 4096))
	h.Write("/var/lib/cloud/data/instance-id", "i-1\n")
	h.Write("/var/lib/cloud/scripts/per-boot/other", "")
	boot := func() {
		for _, file := range ForCloudInit(plan.Files) {
			h.Write(file.Path, string(file.Content))
		}
		h.Run(plan.Command...)
	}
	// The node's password is random, and the rest of the bootstrap's own files has no effect.
	result := func(h *taskhost.Host) map[string]string {
		files := h.Files("/etc", "/var")
		files[taskhost.NodePassword] = strconv.Itoa(len(files[taskhost.NodePassword]))
		maps.DeleteFunc(files, func(path, _ string) bool { return strings.HasPrefix(path, Dir+"/") })
		return files
	}

	cuts := h.LostWrites(boot, "/etc", "/var")
	require.Greater(t, len(cuts), 10)
	boot()
	for _, cut := range cuts {
		if cut.Files("/var")[perBoot] == "" {
			assert.NoFileExists(t, cut.Path(unit), "%s: K3s was installed before the bootstrap could resume", cut.Step)
			continue
		}
		cut.OfferUnsyncedK3s()
		cut.Run("sh", perBoot)
		assert.Equal(t, result(h), result(cut.Host), cut.Step)
		assert.FileExists(t, cut.Path("/run/cluster-api/bootstrap-success.complete"), cut.Step)
	}
}

// K3s overwrites its certificates without a sync. The script does not record its restart, so it repeats a renewal that was lost.
func TestRenew_RepeatsARenewalAfterLostWrites(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	h := taskhost.New(t)
	writeCertificate(t, h, kubeletCertificate, 10)
	writeCertificate(t, h, serverCertificate, 10)
	writeCertificate(t, h, "/var/renewed.crt", 365)
	h.Write(renewal.ScriptPath, string(renewScript))
	renew := func(h *taskhost.Host) {
		h.Tool("systemctl", `[ $1 != restart ] || for file in `+serverCertificate+" "+kubeletCertificate+`; do cp /var/renewed.crt $file; done`)
		h.Run("sh", renewal.ScriptPath, dataDir, "k3s")
	}

	cuts := h.LostWrites(func() { renew(h) }, "/var")
	require.Greater(t, len(cuts), 2)
	for _, cut := range cuts {
		renew(cut.Host)
		for _, path := range []string{serverCertificate, kubeletCertificate} {
			assert.Equal(t, h.Read("/var/renewed.crt"), cut.Read(path), cut.Step)
		}
	}
}
