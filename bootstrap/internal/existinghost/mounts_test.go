package existinghost

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/releases"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	dataDir = taskhost.DataDir
	share   = "/test/share"
)

// eachInstaller runs a test with each shell, on a host that has a share with one file. If K3S_DIR is set, it also runs the test with
// the real scripts of K3s.
func eachInstaller(t *testing.T, test func(*testing.T, host)) {
	t.Helper()
	installers := map[string]string{"stand-in": installScript}
	if dir := os.Getenv("K3S_DIR"); dir != "" {
		script, err := os.ReadFile(filepath.Join(dir, "install.sh"))
		require.NoError(t, err)
		installers["K3s"] = "cp /bin/true /test/bin/k3s\nexport INSTALL_K3S_SKIP_DOWNLOAD=true INSTALL_K3S_SKIP_SELINUX_RPM=true\n" + string(script)
	}
	for name, script := range installers {
		for _, shell := range taskhost.Shells {
			t.Run(name+" with "+shell, func(t *testing.T) {
				h := newHost(t)
				h.Shell = shell
				h.Write("/test/install.sh", script)
				h.Write("/etc/passwd", "root:x:0:0::/:/bin/sh\n")
				h.Write("/etc/group", "root:x:0:\n")
				h.allowMounts()
				test(t, h)
			})
		}
	}
}

func (h host) allowMounts() {
	h.Mounts = []string{"--cap-add", "CAP_SYS_ADMIN"}
	h.Write(share+"/file", "data")
}

// mount mounts a directory for each later command.
func (h host) mount(source, target string) {
	h.Mounts = append(h.Mounts, "--bind", h.Path(source), target)
}

func TestCleanup_DetachesTheMountsOfItsMachine(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		require.Empty(t, h.provision(machine("a")))
		const busy, stacked = "/var/lib/kubelet/pods/a/volume", "/var/lib/kubelet/plugins/b"
		for _, target := range []string{dataDir + "/server/db/snapshots", dataDir + `/storage/a 1\*`, busy, stacked, stacked, "/etc/rancher/k3s/a", "/run/k3s/a"} {
			h.mount(share, target)
		}
		assert.Empty(t, h.sh("exec 3<"+busy+"/file; sh "+state+"/cleanup.sh && ! grep -E 'rancher|kubelet' /proc/self/mounts"))
		require.FileExists(t, h.Path(share+"/file"))
		h.allowMounts()
		assert.Empty(t, h.provision(machine("b")))
	})
}

func TestCleanup_KeepsTheMountsOfTheHost(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		h.mount(share, dataDir+"/storage")
		require.Empty(t, h.provision(machine("a")))
		h.mount(share, "/var/lib/kubelet/later")
		h.Write("/etc/fstab", "server:/share /var/lib/kubelet/later nfs defaults\n")
		assert.Empty(t, h.sh("sh "+state+"/cleanup.sh && cat "+dataDir+"/storage/file /var/lib/kubelet/later/file"))
		assert.Empty(t, h.provision(machine("b")))
	})
}

func TestCleanup_EmptiesALinkedOrMountedDataDirectory(t *testing.T) {
	t.Parallel()
	eachInstaller(t, func(t *testing.T, h host) {
		const disk = "/test/a disk"
		require.Empty(t, h.sh("mkdir -p /var/lib/rancher '"+disk+"' && ln -s '"+disk+"' "+dataDir))
		for _, test := range []string{"test -L", "mountpoint"} {
			require.Empty(t, h.provision(machine("a")))
			h.Write(disk+"/.state", "")
			mountShare := "mkdir " + dataDir + "/storage && mount --bind " + share + " " + dataDir + "/storage"
			assert.Empty(t, h.sh(mountShare+" && sh "+state+"/cleanup.sh && "+test+" "+dataDir))
			assert.Equal(t, map[string]string{share + "/file": "data"}, h.Files(disk, share))
			h.Remove(dataDir)
			h.mount(disk, dataDir)
		}
	})
}

func TestCleanup_FailsBeforeTheUninstallIfAMountRemains(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	require.Empty(t, h.provision(machine("a")))
	h.Write(share+"/file", "data")
	h.Mounts = []string{"--cap-drop", "ALL"}
	h.mount(share, dataDir+"/storage")
	assert.Contains(t, h.cleanUp(""), dataDir+"/storage could not be unmounted")
	assert.FileExists(t, h.Path(share+"/file"))
}

func TestRender_RefusesAMountWithADatabase(t *testing.T) {
	t.Parallel()
	h := newHost(t)
	h.Write(share+"/etcd/name", "theirs")
	h.mount(share, dataDir+"/server/db")
	assert.Contains(t, h.provision(machine("a")), "it has the file "+dataDir+"/server/db/etcd/name")
}

func TestCleanup_OfV070IsReplacedByTheDocumentedCommand(t *testing.T) {
	t.Parallel()
	page, err := os.ReadFile("../../../docs/operator-upgrades.md")
	require.NoError(t, err)
	command := strings.TrimPrefix(regexp.MustCompile(`sudo sh -ec '[^']*cleanup.sh[^']*'`).FindString(string(page)), "sudo ")
	release, _ := releases.Get("v0.7.0")
	fixtures, err := release.Fixtures()
	require.NoError(t, err)
	h, _ := releasedHost(t)
	unused := h.files()
	for path, content := range fixtures.Host {
		h.Write(path, content)
	}
	require.NotEmpty(t, h.sh("cd /test && "+command), "the new files are missing")
	require.Equal(t, fixtures.Host[state+"/cleanup.sh"], h.Read(state+"/cleanup.sh"))

	h.Write("/test/common.sh", hostscript.Common)
	h.Write("/test/cleanup.sh", hostscript.Cleanup)
	for range 2 {
		require.Empty(t, h.sh("cd /test && "+command))
	}
	h.allowMounts()
	h.mount(share, dataDir+"/storage")
	assert.Empty(t, h.cleanUp(""))
	assert.FileExists(t, h.Path(share+"/file"))
	assert.Equal(t, unused, h.files())
}
