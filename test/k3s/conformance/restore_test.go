//go:build conformance

package conformance

import (
	"fmt"
	"net/http"
	"os"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// hasBeenReset is the only sign of a restore that is complete.
const hasBeenReset = `Shutdown request received: "Managed etcd cluster membership has been reset, restart without --cluster-reset flag now. ` +
	`Backup and delete ${datadir}/server/db on each peer etcd server and rejoin the nodes"`

// life is what a cluster had when its snapshot was taken.
type life struct {
	serviceKey string
	// version is a resourceVersion of before the snapshot, later one that the
	// cluster had long after it.
	version, later string
}

func namespace(name string) *corev1.Namespace {
	return &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: name}}
}

// firstLife gives the cluster a Node with a password, and a namespace.
func firstLife(t *testing.T, m *machine) life {
	t.Helper()
	kube := m.kube(t)
	createNode(t, kube, "old", nil, nil)
	require.Equal(t, 200, joinAs("old", "first").Get(t, m.url("/v1-k3s/serving-kubelet.crt")).Code)
	made, err := kube.CoreV1().Namespaces().Create(t.Context(), namespace("kept"), metav1.CreateOptions{})
	require.NoError(t, err)
	return life{serviceKey: m.read(t, m.server("tls", "service.key")), version: made.ResourceVersion}
}

// goOn makes changes that the snapshot doesn't have.
func (l *life) goOn(t *testing.T, m *machine) {
	t.Helper()
	etcd := m.etcd(t)
	for range 1000 {
		_, err := etcd.Put(t.Context(), "changed", "often")
		require.NoError(t, err)
	}
	made, err := m.kube(t).CoreV1().Namespaces().Create(t.Context(), namespace("too-late"), metav1.CreateOptions{})
	require.NoError(t, err)
	l.later = made.ResourceVersion
}

// joinAs is an agent with the token and a node's password.
func joinAs(node, nodePassword string) caller {
	who := asNode
	who.Header = http.Header{"K3s-Node-Name": {node}, "K3s-Node-Password": {nodePassword}}
	return who
}

// restoreFrom runs a restore to its end.
func restoreFrom(t *testing.T, m *machine, path string, args ...string) *process {
	t.Helper()
	// K3s sets the earlier database aside in a folder that is named by the second, and can't do that twice in one.
	eventually(t, func() error {
		aside := m.server("db", fmt.Sprintf("etcd-old-%d", time.Now().Unix()))
		if _, err := os.Stat(aside); err == nil {
			return fmt.Errorf("%s is there already", aside)
		}
		return nil
	})
	p := m.start(t, append([]string{"server", "--cluster-reset", "--cluster-reset-restore-path=" + path}, args...)...)
	p.waitExit(t)
	return p
}

// refusedRestores end at once, with exit code 1.
func refusedRestores(t *testing.T, m *machine, token, snapshot string) {
	for _, row := range []struct {
		name     string
		settings settings
		args     []string
		want     string
	}{
		{
			"server URL",
			settings{"token": token, "server": "https://10.99.0.99:6443"},
			[]string{"--cluster-reset", "--cluster-reset-restore-path=/var/good"},
			"Error: cannot perform cluster-reset while server URL is set - remove server from configuration before resetting",
		},
		{
			"no token",
			settings{},
			[]string{"--cluster-reset", "--cluster-reset-restore-path=/var/good"},
			"Error: /var/lib/rancher/k3s/server/token does not exist, please pass --token to complete the restoration",
		},
		{
			"path alone",
			settings{"token": token},
			[]string{"--cluster-reset-restore-path=/var/good"},
			"Error: invalid flag use; --cluster-reset required with --cluster-reset-restore-path",
		},
		{
			"no file",
			settings{"token": token},
			[]string{"--cluster-reset", "--cluster-reset-restore-path=/var/missing"},
			"start managed database: etcd: snapshot path does not exist: /var/missing",
		},
		{
			"truncated file",
			settings{"token": token},
			[]string{"--cluster-reset", "--cluster-reset-restore-path=/var/truncated"},
			"snapshot missing hash but --skip-hash-check=false",
		},
		{
			"compressed file",
			settings{"token": token},
			[]string{"--cluster-reset", "--cluster-reset-restore-path=/var/good.zip"},
			"open /var/lib/rancher/k3s/server/db/snapshots/var/good.zip: no such file or directory",
		},
	} {
		basis.Row(t, row.name, func(t *testing.T) {
			m.reset(t)
			m.put(t, "good", snapshot)
			m.put(t, "good.zip", snapshot)
			m.put(t, "truncated", snapshot[:len(snapshot)/2])
			m.configure(t, row.settings)
			p := m.start(t, append([]string{"server"}, row.args...)...)
			assert.Equal(t, 1, p.waitExit(t))
			assert.Contains(t, p.message(), row.want)
		})
	}
}

// interruptedRestore: one that is killed early leaves nothing that keeps K3s from
// founding a new, empty cluster. The pipe, which nobody writes to, keeps it early.
func interruptedRestore(t *testing.T, m *machine, token string) {
	m.reset(t)
	require.NoError(t, syscall.Mkfifo(m.path("var", "endless"), 0o600))
	m.configure(t, settings{"cluster-init": true, "token": token})
	p := m.start(t, "server", "--cluster-reset", "--cluster-reset-restore-path=/var/endless")
	p.waitLog(t, "Pre-restore etcd database moved to ")
	p.kill()

	p = m.start(t, "server")
	p.waitUp(t)
	_, err := m.kube(t).CoreV1().Namespaces().Get(t.Context(), "kept", metav1.GetOptions{})
	assert.True(t, apierrors.IsNotFound(err), "%v", err)
	p.kill()
}

// restoreWithWrongToken leaves a database that no server starts with.
func restoreWithWrongToken(t *testing.T, m *machine, seed *seed, token, snapshot string) {
	m.reset(t)
	seed.write(t, m)
	path := m.put(t, "good", snapshot)
	m.configure(t, settings{"cluster-init": true, "token": "wrong"})
	p := restoreFrom(t, m, path)
	assert.Equal(t, 1, p.cmd.ProcessState.ExitCode())
	assert.Contains(t, p.message(), "bootstrap data already found and encrypted with different token")
	assert.FileExists(t, m.server("db", "reset-flag"))
	assert.DirExists(t, m.server("db", "etcd", "member"))

	m.configure(t, settings{"cluster-init": true, "token": token})
	p = m.start(t, "server")
	assert.Equal(t, 1, p.waitExit(t))
	assert.Contains(t, p.message(), "newer than datastore and could cause a cluster outage")
}

// restore: the snapshot's CAs win, whatever failed before. A server URL that is
// left in config.yaml does no harm if the flag is empty.
func restore(t *testing.T, m *machine, seed *seed, token string) {
	newSeed(t).write(t, m)
	m.configure(t, settings{"cluster-init": true, "token": token, "server": "https://10.99.0.99:6443"})
	p := restoreFrom(t, m, "/var/good", "--server=")
	require.Equal(t, 0, p.cmd.ProcessState.ExitCode(), tail(p.message(), 20))
	assert.Contains(t, p.message(), hasBeenReset)
	assert.Equal(t, string(seed.files["server-ca.crt"]), m.read(t, m.server("tls", "server-ca.crt")))
	assert.Subset(t, names(t, m.server("db")), []string{"etcd", "etcd-old-<time>", "reset-flag"})
	assert.ElementsMatch(t, []string{"config", "member", "name"}, names(t, m.server("db", "etcd")))
	assert.Contains(t, names(t, m.server()), "tls-<time>")

	again := m.start(t, "server", "--server=", "--cluster-reset")
	assert.Equal(t, 1, again.waitExit(t))
	assert.Contains(t, again.message(), "Managed etcd cluster membership was previously reset, please remove the cluster-reset flag and start k3s normally.")
}

// restoredCAs checks that the snapshot replaced every seeded CA and key.
func restoredCAs(t *testing.T, m *machine, seed *seed) {
	for name, content := range seed.files {
		assert.Equal(t, string(content), m.read(t, m.server("tls", name)), name)
	}
}

// secondLife: the cluster is what it was when the snapshot was taken.
func secondLife(t *testing.T, m *machine, token string, first life) {
	m.configure(t, settings{"cluster-init": true, "token": token})
	m.start(t, "server").waitUp(t)
	waitMembers(t, m, m)
	kube := m.kube(t)
	kept, err := kube.CoreV1().Namespaces().Get(t.Context(), "kept", metav1.GetOptions{})
	require.NoError(t, err)
	assert.Equal(t, first.version, kept.ResourceVersion)
	_, err = kube.CoreV1().Namespaces().Get(t.Context(), "too-late", metav1.GetOptions{})
	assert.True(t, apierrors.IsNotFound(err), "%v", err)
	// Watches of that version get no error, and no events either.
	list := caller{Cert: m.admin(t)}.Get(t, m.url("/api/v1/namespaces?resourceVersion="+first.later))
	assert.Equal(t, 504, list.Code)
	assert.Contains(t, list.Body, "Too large resource version")
	assert.Equal(t, first.serviceKey, m.read(t, m.server("tls", "service.key")))

	getNode(t, kube, "old")
	joins := m.url("/v1-k3s/serving-kubelet.crt")
	assert.Equal(t, 200, joinAs("old", "first").Get(t, joins).Code, "a worker that survived")
	refused := joinAs("old", "second").Get(t, joins)
	assert.Equal(t, 403, refused.Code, "a new machine with the name of an old Node")
	assert.Contains(t, refused.Body, "unable to verify password for node old: hash does not match")

	assert.FileExists(t, m.server("db", "reset-flag"))
	createNode(t, kube, m.name, map[string]string{"x": "y"}, map[string]string{"x": "y"})
	eventually(t, func() error {
		if _, err := os.Stat(m.server("db", "reset-flag")); err == nil {
			return os.ErrExist
		}
		return nil
	})
}

// resetNothing checks that a reset without a path creates a new database on an empty disk. K3s then stores its keys and reads them
// concurrently. If the read comes first, K3s logs the same line as after a restore. Otherwise it may miss the keys on the disk, and fail.
func resetNothing(t *testing.T, m *machine) {
	m.reset(t)
	m.configure(t, settings{"cluster-init": true, "token": password})
	p := m.start(t, "server", "--cluster-reset")
	code := p.waitExit(t)
	outcomes := map[int]string{0: hasBeenReset, 1: `level=fatal msg="no bootstrap data found in datastore`}
	require.Contains(t, outcomes, code)
	assert.Contains(t, p.message(), outcomes[code])
	assert.DirExists(t, m.server("db", "etcd", "member"))
	assert.FileExists(t, m.server("db", "reset-flag"))
}
