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

// These stand-ins sync nothing, like the install script and K3s. The binary unpacks its programs as cmd/k3s does, which trusts an
// existing directory.
const (
	unsyncedInstall = `mkdir -p /var/bin
cat >/var/bin/k3s <<-'END'
	programs=/var/lib/rancher/k3s/data/hash
	if [ ! -e $programs ]; then
		mkdir -p $programs-tmp/bin && cd $programs-tmp/bin && echo complete >k3s && sha256sum k3s >.sha256sums
		ln -sfn $programs ${programs%/*}/current && mv $programs-tmp $programs
	fi
	[ -s $programs/bin/k3s ]
END
chmod +x /var/bin/k3s
echo 'rm -rf /etc/systemd/system/k3s.service /etc/rancher/k3s "$K3S_DATA_DIR" /var/lib/cni; rm -f /var/bin/k3s "$0"' >/var/bin/k3s-uninstall.sh
echo '[Service]' >/etc/systemd/system/k3s.service`

	unsyncedStart = `case $1 in
start) [ -s /etc/systemd/system/k3s.service ] && grep -q hunter2 /etc/rancher/k3s/config.yaml && /var/bin/k3s server || exit 0
	mkdir -p /var/lib/rancher/k3s/server && echo token >/var/lib/rancher/k3s/server/token && : >/run/active ;;
is-active) [ -e /run/active ] ;;
esac`
)

// ownFiles are the user's. The spec changes the first two, and the uninstall script erases the third.
var ownFiles = map[string]string{"/etc/hosts": "own\n", "/etc/motd": "own\n", "/var/lib/cni/own": "own\n"}

// unplugged is a host whose power is cut during the life of a KThreesSSHMachine.
type unplugged struct{ host }

func newUnplugged(t *testing.T, on *taskhost.Host) unplugged {
	t.Helper()
	h := unplugged{host{on, t}}
	h.Write("/test/install.sh", unsyncedInstall)
	h.Tool("systemctl", unsyncedStart)
	h.Tool("curl", "exit 7")
	return h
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
