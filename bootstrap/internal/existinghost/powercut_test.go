package existinghost

import (
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

// ownFiles are the user's. The spec changes the first two, and the uninstall script erases the third.
var ownFiles = map[string]string{"/etc/hosts": "own\n", "/etc/motd": "own\n", "/var/lib/cni/own": "own\n"}

// unplugged is a host whose power is cut during the life of a KThreesSSHMachine.
type unplugged struct{ host }

func newUnplugged(t *testing.T, on *taskhost.Host) unplugged {
	t.Helper()
	on.OfferUnsyncedK3s()
	return unplugged{host{on, t}}
}

func newUnusedWithOwnFiles(t *testing.T) unplugged {
	t.Helper()
	tier.Extended(t)
	t.Parallel()
	h := newUnplugged(t, taskhost.NewUnused(t))
	for path, content := range ownFiles {
		h.Write(path, content)
	}
	return h
}

// provision repeats what the infrastructure provider does until the host reports the bootstrap.
func (h unplugged) provision() string {
	h.t.Helper()
	m := sshMachine()
	m.Role = bootdata.FirstServer
	m.Install.Environment["INSTALL_K3S_BIN_DIR"] = "/var/bin"
	m.Files = []bootdata.File{
		{Path: "/etc/hosts", Content: []byte("added\n"), Append: true},
		{Path: "/etc/motd", Content: []byte("replaced\n")},
		{Path: "/var/lib/rancher/k3s/server/tls/server-ca.key", Content: []byte("key\n"), Permissions: "0600"},
	}
	m.PostCommands = []string{"echo after >/etc/rancher/k3s/after"}
	data, err := Render(&bootstrapv1.KThreesConfigSpec{}, m)
	require.NoError(h.t, err)

	h.Write("/run/claim", hostops.Claim(&infrav1.KThreesSSHHost{}, claim.Claim{ID: "own", Machine: "m"}, time.Now()))
	printed := h.Run("sh", "/run/claim")
	report, refused := hostops.ParseReport(printed)
	if refused != nil || report.Claim != "own" {
		return printed
	}
	if report.Bootstrapped {
		return ""
	}
	h.Write("/run/cluster-api-k3s/script", "machine=own host_settings='node-name: a'\n"+string(data))
	return h.sh("sh /run/cluster-api-k3s/script")
}

// release runs the cleanup, unless the host has no claim.
func (h unplugged) release() string {
	return h.sh("[ ! -e " + state + "/machine ] || sh " + state + "/cleanup.sh --force")
}

// disk omits the files that have no effect: the rest of a claim, of a finished bootstrap, and of a check.
func (h unplugged) disk() map[string]string {
	files := h.Files("/etc", "/var")
	if files[taskhost.NodePassword] != "" {
		files[taskhost.NodePassword] = "random"
	}
	_, isDone := files[bootdata.Dir+"/done"]
	maps.DeleteFunc(files, func(path, _ string) bool {
		isOfClaim := strings.HasPrefix(path, state+"/") && path != state+"/machine"
		isOfBootstrap := isDone && strings.HasPrefix(path, bootdata.Dir+"/") && path != bootdata.Dir+"/done"
		return isOfClaim || isOfBootstrap || strings.Contains(path, "/.capk3s-probe")
	})
	return files
}

func TestBootstrap_FinishesAfterLostWritesAtEveryStep(t *testing.T) {
	h := newUnusedWithOwnFiles(t)
	before := h.disk()
	cuts := h.LostWrites(func() { require.Empty(t, h.provision()) }, "/etc", "/var")
	require.Greater(t, len(cuts), 20)
	require.Empty(t, h.provision())
	for _, cut := range cuts {
		resumed := newUnplugged(t, cut.Host)
		if !cut.IsLast && !assert.Empty(t, resumed.provision(), cut.Step) {
			continue
		}
		assert.Equal(t, h.disk(), resumed.disk(), cut.Step)
		assert.Empty(t, resumed.release(), cut.Step)
		assert.Equal(t, before, resumed.disk(), cut.Step)
	}
}

func TestCleanup_FinishesAfterLostWritesAtEveryStep(t *testing.T) {
	h := newUnusedWithOwnFiles(t)
	before := h.disk()
	require.Empty(t, h.provision())
	cuts := h.LostWrites(func() { require.Empty(t, h.release()) }, "/etc", "/var")
	require.Greater(t, len(cuts), 10)
	for _, cut := range cuts {
		resumed := newUnplugged(t, cut.Host)
		if !cut.IsLast {
			assert.Empty(t, resumed.release(), cut.Step)
		}
		assert.Equal(t, before, resumed.disk(), cut.Step)
	}
}

func TestCleanup_OfAnUnfinishedInstallationAcceptsAReadOnlyDirectory(t *testing.T) {
	t.Parallel()
	h, m := newHost(t), machine("a")
	h.Write("/test/image/k3s", "")
	h.Mounts = []string{"--ro-bind", h.Path("/test/image"), "/opt/bin"}
	before := h.files()
	m.PreCommands = []string{"false"}
	require.Contains(t, h.provision(m), "preK3sCommands/000 ended with status 1")

	assert.Empty(t, h.cleanUp(""))
	assert.Equal(t, before, h.files())
}

func TestRender_KeepsAnEditOfAnAppendedFileInTheNextAttempt(t *testing.T) {
	t.Parallel()
	const added = "tmpfs /scratch tmpfs defaults 0 0\n"
	h, m := newHost(t), machine("a")
	h.Write("/etc/fstab", "UUID=2 /opt ext4 ro 0 2\n")
	h.Write("/test/opt/.keep", "")
	h.Mounts = []string{"--ro-bind", h.Path("/test/opt"), "/opt"}
	m.Files = []bootdata.File{{Path: "/etc/fstab", Content: []byte(added), Append: true}, {Path: "/opt/tool.conf", Content: []byte("x\n")}}
	require.Contains(t, h.provision(m), "Make its directory writable")

	const edited = "UUID=2 /opt ext4 rw 0 2\nUUID=3 /srv ext4 defaults 0 2\n" + added
	h.Write("/etc/fstab", edited)
	h.Mounts[0] = "--bind"
	require.Empty(t, h.provision(m))
	assert.Equal(t, edited, h.Read("/etc/fstab"))
}
