//go:build conformance

package conformance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// TestUpgrade replaces the binary of a single server with a release that has the same etcd minor version.
func TestUpgrade(t *testing.T) {
	besideOthers(t)
	m := newMachine(t, "u", 62)
	previous, current := m.otherBinary(t, "K3S_PREVIOUS_BINARY", "v1.35.6+k3s1"), m.currentBinary(t)
	// Only the emulator can run an agent here, so only its server has a Node.
	config := func(args ...string) settings {
		return settings{"cluster-init": true, "token": password, "disable-agent": !emulated, "kube-apiserver-arg": append(args, "profiling=false")}
	}
	m.configure(t, config())
	p := m.startBinary(t, previous)
	p.waitUp(t)
	m.createNamespace(t, "before")
	p.stop(t)

	basis.Run(t, "previous binary", basis.Derived("In-place updates", "cmd/k3s/main.go", "pkg/etcd/etcd.go"), func(t *testing.T) {
		m.configure(t, config("no-such-flag=1"))
		m.startBinary(t, current).waitExit(t)
		m.configure(t, config())
		p := m.startBinary(t, previous)
		p.waitUp(t)
		assertRunsItsBinary(t, m)
		p.stop(t)
	})
	basis.Run(t, "new binary", basis.Derived("In-place updates", "cmd/k3s/main.go", "kubernetes/pkg/kubelet/nodestatus/setters.go"), func(t *testing.T) {
		require.NotEqual(t, m.versionOf(t, previous), m.versionOf(t, current))
		m.startBinary(t, current).waitUp(t)
		assertRunsItsBinary(t, m)
	})
}

// TestUpgrade_Etcd replaces the binary of a single server with a release that has the next etcd minor version.
func TestUpgrade_Etcd(t *testing.T) {
	besideOthers(t)
	m := newMachine(t, "u", 63)
	older, current := m.otherBinary(t, "K3S_OLDER_ETCD_BINARY", "v1.33.8+k3s1"), m.currentBinary(t)
	m.configure(t, settings{"cluster-init": true, "token": password})
	p := m.startBinary(t, older)
	p.waitUp(t)
	m.createNamespace(t, "before")
	p.stop(t)
	m.copyDatabase(t)

	basis.Run(t, "raised version", basis.Derived("In-place updates", "etcd/server/etcdserver/version/monitor.go", "etcd/server/etcdserver/version/downgrade.go"),
		func(t *testing.T) {
			p := m.startBinary(t, current)
			p.waitUp(t)
			p.stop(t)
			// The message depends on the etcd release, which can also refuse the storage version.
			p, ready := startUntilSettled(t, m.with(older))
			require.False(t, ready, "the older etcd must refuse the data")
			assert.NotZero(t, p.waitExit(t))
		})
	basis.Run(t, "copied database", basis.Derived("In-place updates", "pkg/etcd/etcd.go", "pkg/cluster/bootstrap.go"), func(t *testing.T) {
		m.useDatabaseCopy(t)
		m.startBinary(t, older).waitUp(t)
		assert.True(t, m.hasNamespace(t, "before"))
	})
}

// assertRunsItsBinary checks that the server has its data, and reports the version of the machine's binary.
func assertRunsItsBinary(t *testing.T, m *machine) {
	want, kube := m.versionOf(t, m.binary), m.kube(t)
	assert.True(t, m.hasNamespace(t, "before"))
	info, err := kube.Discovery().ServerVersion()
	require.NoError(t, err)
	assert.Equal(t, want, info.GitVersion)
	if emulated {
		waitNode(t, kube, m.name, func(node *corev1.Node) error {
			if got := node.Status.NodeInfo.KubeletVersion; got != want {
				return fmt.Errorf("the Node has version %s instead of %s", got, want)
			}
			return nil
		})
	}
}

// currentBinary returns the K3s under test. For the emulator, this is a launcher as the sandbox machines have it.
func (m *machine) currentBinary(t *testing.T) string {
	t.Helper()
	if !emulated {
		return binary
	}
	return m.emulatedRelease(t, "v1.36.3+k3s1")
}

// otherBinary returns an emulated release, or the real binary that a variable names. It skips the test if the variable is empty.
func (m *machine) otherBinary(t *testing.T, variable, emulatedVersion string) string {
	t.Helper()
	if emulated {
		return m.emulatedRelease(t, emulatedVersion)
	}
	path := os.Getenv(variable)
	if path == "" {
		t.Skipf("needs a second K3s release: set %s", variable)
	}
	return path
}

func (m *machine) emulatedRelease(t *testing.T, version string) string {
	t.Helper()
	link := m.path(release.Emulator)
	require.NoError(t, os.RemoveAll(link))
	require.NoError(t, os.MkdirAll(filepath.Dir(link), 0o755))
	require.NoError(t, os.Symlink(binary, link))
	content, err := release.Binary(filepath.Join(filepath.Dir(binary), "k3s-launcher"), version, release.Good)
	require.NoError(t, err)
	// A separate process writes the executable. A descriptor that a parallel test's fork inherited would cause ETXTBSY.
	require.NoError(t, os.WriteFile(m.path("release"), content, 0o644))
	require.NoError(t, runCommand("install", m.path("release"), m.path("k3s-"+version)))
	return m.path("k3s-" + version)
}

// with replaces the machine's binary and returns the machine.
func (m *machine) with(binary string) *machine {
	m.binary = binary
	return m
}

func (m *machine) startBinary(t *testing.T, binary string) *process {
	t.Helper()
	return m.with(binary).start(t, "server")
}

func (m *machine) versionOf(t *testing.T, binary string) string {
	t.Helper()
	words := strings.Fields(m.output(t, binary, "--version"))
	require.Greater(t, len(words), 2)
	return words[2]
}

// output runs a command on the machine and returns its standard output. The command must succeed.
func (m *machine) output(t *testing.T, command ...string) string {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "ip", m.enter(command...)...)
	// The user's own kubeconfig must not be used.
	cmd.Env = []string{"PATH=" + os.Getenv("PATH"), "HOME=/var/home"}
	var stderr strings.Builder
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	require.NoError(t, err, stderr.String())
	return string(out)
}

// databaseDirs are the directories below server that a rewind replaces together.
var databaseDirs = []string{"db/etcd", "cred", "tls"}

// copyDatabase copies the data of a stopped server.
func (m *machine) copyDatabase(t *testing.T) {
	t.Helper()
	for _, dir := range databaseDirs {
		require.NoError(t, runCommand("cp", "-a", m.server(dir), m.server(dir+".copy")))
	}
}

// useDatabaseCopy replaces the data of a stopped server with the copy, and keeps the newer data beside it.
func (m *machine) useDatabaseCopy(t *testing.T) {
	t.Helper()
	for _, dir := range databaseDirs {
		require.NoError(t, os.Rename(m.server(dir), m.server(dir+".newer")))
		require.NoError(t, os.Rename(m.server(dir+".copy"), m.server(dir)))
	}
}

func (m *machine) createNamespace(t *testing.T, name string) {
	t.Helper()
	_, err := m.kube(t).CoreV1().Namespaces().Create(t.Context(), namespace(name), metav1.CreateOptions{})
	require.NoError(t, err)
}

func (m *machine) hasNamespace(t *testing.T, name string) bool {
	t.Helper()
	_, err := m.kube(t).CoreV1().Namespaces().Get(t.Context(), name, metav1.GetOptions{})
	if apierrors.IsNotFound(err) {
		return false
	}
	require.NoError(t, err)
	return true
}
