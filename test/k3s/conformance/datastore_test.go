//go:build conformance

package conformance

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// noOtherToken is what a server says whose token doesn't open the data in the datastore outside of it.
const noOtherToken = fatal + "bootstrap data already found and encrypted with different token"

// TestDatastore runs servers with an external etcd, and rotates their tokens. Each case depends on the preceding ones.
func TestDatastore(t *testing.T) {
	besideOthers(t)
	d1, d2, d3 := newMachine(t, "d", 41), newMachine(t, "d", 42), newMachine(t, "d", 43)
	endpoint := startEtcd(t, 2379)
	d1.configure(t, settings{"datastore-endpoint": endpoint, "token": password})
	d2.configure(t, settings{"datastore-endpoint": endpoint, "token": password, "cluster-init": true})
	p1, p2 := d1.start(t, "server"), d2.start(t, "server")
	p1.waitUp(t)
	p2.waitUp(t)

	basis.Run(t, "no etcd of its own", basis.Observed(basis.SuiteRun, "/db/info and server-bootstrap return 400"), func(t *testing.T) {
		noEtcd(t, d1)
		noEtcd(t, d2)
	})
	basis.Run(t, "token check", basis.Observed(basis.SuiteRun, "/v1-k3s/token distinguishes callers, and /db/info does not"), func(t *testing.T) {
		tokenCheckWithoutEtcd(t, d1)
		tokenCheckWithoutEtcd(t, d2)
	})
	basis.Run(t, "servers that start at once are one cluster", basis.Observed(basis.SuiteRun, "both have the same CAs and objects"), func(t *testing.T) {
		sameFiles(t, d1, d2)
		createNode(t, d1.kube(t), "seen", nil, nil)
		_, err := d2.kube(t).CoreV1().Nodes().Get(t.Context(), "seen", metav1.GetOptions{})
		require.NoError(t, err)
	})
	basis.Run(t, "other token", basis.Observed(basis.SuiteRun, "a different token is fatal"), func(t *testing.T) {
		d3.configure(t, settings{"datastore-endpoint": endpoint, "token": "other", "server": d1.url("")})
		p := d3.start(t, "server")
		assert.Equal(t, 1, p.waitExit(t))
		assert.Contains(t, p.message(), noOtherToken)
	})

	datastore := externalEtcd(t, endpoint)
	basis.Run(t, "tunnel", basis.Observed(basis.SuiteRun, "CONNECT reaches the supervisor of each server"),
		func(t *testing.T) { tunnelsReachEachServer(t, d1, d1, d2) })
	basis.Run(t, "injected faults", basis.EmulatorOnly("a file makes a token request fail after a step"),
		func(t *testing.T) { injectedFaults(t, d1, datastore) })
	basis.Run(t, "token request", basis.Observed(basis.SuiteRun, "the request and its repair work as with embedded etcd"), func(t *testing.T) {
		interruptRequest(t, d1, d2, datastore)
		repairRequest(t, d1, d2, datastore)
		requestOnEveryServer(t, d1, datastore, d1, d2)
	})
	basis.Run(t, "restart after rotation", basis.Observed(basis.SuiteRun, "the old token fails at once, and the new ones need backdating"),
		func(t *testing.T) { p2 = restartWithDatastore(t, d2, p2) })
	basis.Run(t, "join after rotation", basis.Observed(basis.SuiteRun, "a server joins with the new tokens"), func(t *testing.T) {
		d3.reset(t)
		d3.configure(t, settings{"datastore-endpoint": endpoint, "token": rotated, "agent-token": agentToken, "egress-selector-mode": "pod"})
		requireStart(t, d3)
		assertAccepts(t, d3, newPair)
	})
	basis.Run(t, "tunnel in egress mode pod", basis.Observed(basis.SuiteRun, "a tunnel to a different Node's address ends without a response"),
		func(t *testing.T) { podEgressBreaksTunnels(t, d3, d2) })
	basis.Run(t, "injected exit", basis.EmulatorOnly("a file kills the server during a token request"),
		func(t *testing.T) { injectedExit(t, d2, p2) })
}

// TestDatastore_Kine is the same with a database, which is reached through kine.
func TestDatastore_Kine(t *testing.T) {
	besideOthers(t)
	d4 := newMachine(t, "d", 44)
	start := func(t *testing.T, token string) *process {
		d4.configure(t, settings{"datastore-endpoint": "sqlite:///var/lib/outside.db?_journal=WAL&_busy_timeout=30000&_txlock=immediate", "token": token})
		return d4.start(t, "server")
	}
	p := start(t, password)
	p.waitUp(t)
	basis.Run(t, "no etcd of its own", basis.Observed(basis.SuiteRun, "/db/info and server-bootstrap return 400"), func(t *testing.T) {
		noEtcd(t, d4)
		assert.FileExists(t, d4.path("var", "lib", "outside.db"))
	})
	basis.Run(t, "token check", basis.Observed(basis.SuiteRun, "/v1-k3s/token distinguishes callers, and /db/info does not"),
		func(t *testing.T) { tokenCheckWithoutEtcd(t, d4) })
	p.stop(t)
	basis.Run(t, "other token", basis.Observed(basis.SuiteRun, "a different token is fatal"), func(t *testing.T) {
		p := start(t, "other")
		assert.Equal(t, 1, p.waitExit(t))
		assert.Contains(t, p.message(), noOtherToken)
	})
	basis.Run(t, "rotate", basis.Observed(basis.SuiteRun, "after a rotation, only the new token starts the server"), func(t *testing.T) {
		p := start(t, password)
		p.waitUp(t)
		got := asServer.Do(t, "PUT", d4.url("/v1-k3s/token"), `{"newToken":"`+rotated+`"}`)
		require.Equal(t, 200, got.Code, got.Body)
		p.stop(t)
		p = start(t, password)
		assert.Equal(t, 1, p.waitExit(t))
		assert.Contains(t, p.message(), noOtherToken)
		start(t, rotated).waitUp(t)
	})
}

// tokenCheckWithoutEtcd checks that /v1-k3s/token distinguishes callers, and that /db/info does not.
func tokenCheckWithoutEtcd(t *testing.T, m *machine) {
	t.Helper()
	for name, row := range map[string]struct {
		who   caller
		token int
	}{
		"anonymous": {anonymous, 403}, "server": {asServer, 405}, "node": {asNode, 403}, "wrong password": {asWrong, 401},
	} {
		assert.Contains(t, row.who.Get(t, m.url("/db/info")).Body, "etcd datastore disabled", name)
		assert.Equal(t, row.token, row.who.Get(t, m.url("/v1-k3s/token")).Code, name)
	}
}

func noEtcd(t *testing.T, m *machine) {
	t.Helper()
	for name, who := range map[string]caller{"anonymous": anonymous, "server": asServer, "node": asNode, "wrong password": asWrong} {
		assert.Equal(t, 400, who.Get(t, m.url("/db/info")).Code, name)
	}
	assert.Contains(t, asServer.Get(t, m.url("/db/info")).Body, "etcd datastore disabled")
	data := asServer.Get(t, m.url("/v1-k3s/server-bootstrap"))
	assert.Equal(t, 400, data.Code)
	assert.Contains(t, data.Body, "etcd disabled")
	assert.NoDirExists(t, m.server("db", "etcd"))
}

// startEtcd runs an etcd outside of the machines and returns its URL. It also uses the next port.
func startEtcd(t *testing.T, port int) string {
	t.Helper()
	program := filepath.Join(os.Getenv("KUBEBUILDER_ASSETS"), "etcd")
	if _, err := os.Stat(program); err != nil {
		program = filepath.Join(cacheDir(), "bin", "etcd")
	}
	url := fmt.Sprintf("http://%s:%d", gateway, port)
	runBeside(t, program, "--data-dir", t.TempDir(), "--listen-client-urls", url, "--advertise-client-urls", url,
		"--listen-peer-urls", fmt.Sprintf("http://127.0.0.1:%d", port+1), "--log-level", "error")
	return url
}

// runBeside runs a program outside of the machines until the test ends. It isn't tied to its parent: that would be the
// thread that starts it, and dialOn ends threads. What a test leaves behind ends with the environment.
func runBeside(t *testing.T, program string, args ...string) {
	t.Helper()
	cmd := exec.Command(program, args...)
	require.NoError(t, cmd.Start())
	t.Cleanup(func() {
		_ = cmd.Process.Kill()
		_ = cmd.Wait()
	})
}
