//go:build conformance

package conformance

import (
	"encoding/json"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// rotation is a cluster of three servers whose tokens are rotated. The first server is also the endpoint.
type rotation struct {
	s1, s2, s3, joiner *machine
	processes          map[*machine]*process
	datastore          *clientv3.Client
	seed               *seed
	// snapshot is the content of a snapshot from before the rotation.
	snapshot string
}

// TestRotation checks each assumption of the operator's token rotation, in the order of a rotation. config.yaml keeps the old
// token throughout. Each case depends on the preceding ones.
func TestRotation(t *testing.T) {
	besideOthers(t)
	r := startRotationCluster(t)

	basis.Run(t, "tunnel", basis.Observed(basis.SuiteRun, "CONNECT reaches the supervisor of each server"),
		func(t *testing.T) { tunnelsReachEachServer(t, r.s1, r.s1, r.s2, r.s3) })
	basis.Run(t, "current token", basis.Observed(basis.SuiteRun, "a request with the current token stores the server's own files"),
		func(t *testing.T) { r.currentTokenStoresOwnFiles(t) })
	basis.Run(t, "new token too early", basis.Observed(basis.SuiteRun, "the new token fails before the request, and the old one still works"),
		func(t *testing.T) { r.newTokenFailsBeforeTheRequest(t) })
	basis.Run(t, "log file", basis.Observed(basis.SuiteRun, "with a log file, K3s notifies systemd before it reads the token"),
		func(t *testing.T) { r.logFileHidesAFailedStart(t) })

	// The third server misses the rotation.
	r.processes[r.s3].kill()
	basis.Run(t, "interrupted request",
		basis.Observed(basis.SuiteRun, "repeating a half-finished request fails until cred/passwd is repaired"),
		func(t *testing.T) {
			interruptRequest(t, r.s1, r.s1, r.datastore)
			assertSnapshotLabel(t, r.s1, "interrupted", rotated)
			repairRequest(t, r.s1, r.s1, r.datastore)
		})
	basis.Run(t, "two keys", basis.Observed(basis.SuiteRun, "two bootstrap keys need the same repair"),
		func(t *testing.T) { r.twoKeysNeedTheSameRepair(t) })
	basis.Run(t, "other servers", basis.Observed(basis.SuiteRun, "a server without the request mislabels snapshots and cannot store CAs"),
		func(t *testing.T) { r.otherServersKeepTheOldToken(t) })
	basis.Run(t, "every server", basis.Observed(basis.SuiteRun, "the request succeeds on each server, and can be repeated"), func(t *testing.T) {
		requestOnEveryServer(t, r.s1, r.datastore, r.s2, r.s1)
		assertSnapshotLabel(t, r.s2, "asked", rotated)
		assert.Equal(t, 204, through(t, r.s1, r.s2).Do(t, "PUT", r.s1.url("/v1-k3s/cert/cacerts"), "{}").Code)
	})

	// With an old timestamp in the datastore, the next cases need not wait for K3s' tolerance of three seconds to pass.
	setPasswdTime(t, r.s1, backdated)
	requirePut(t, r.s1, r.s1, rotated)
	stored := storedEntries(t, r.datastore)
	basis.Run(t, "server that was down", basis.Observed(basis.SuiteRun, "a stale server needs a start with the old token, then one with the new"),
		func(t *testing.T) { r.staleServerNeedsBothTokens(t) })
	basis.Run(t, "join too early", basis.Observed(basis.SuiteRun, "neither token joins through a server that has not restarted"),
		func(t *testing.T) { r.noTokenJoinsBeforeARestart(t) })
	basis.Run(t, "old token too late", basis.Observed(basis.SuiteRun, "after the request, only the new token starts a server"),
		func(t *testing.T) { r.oldTokenFailsAfterTheRequest(t) })
	basis.Run(t, "backdating", basis.Observed(basis.SuiteRun, "a changed agent token needs a backdated cred/passwd"),
		func(t *testing.T) { r.agentTokenNeedsBackdating(t) })
	basis.Run(t, "data after failed starts",
		basis.Observed(basis.SuiteRun, "failed starts change neither the bootstrap data nor the objects"),
		func(t *testing.T) {
			assert.Equal(t, stored, storedEntries(t, r.datastore))
			for _, m := range []*machine{r.s1, r.s2, r.s3} {
				assertKept(t, m)
			}
		})
	basis.Run(t, "stored agent token", basis.Observed(basis.SuiteRun, "a request to a restarted server stores its agent token"),
		func(t *testing.T) { r.requestStoresTheAgentToken(t) })
	basis.Run(t, "old snapshot", basis.Observed(basis.SuiteRun, "an old snapshot restores with its server token and the new agent token"),
		func(t *testing.T) { r.oldSnapshotRestoresWithTheNewAgentToken(t) })
}

func startRotationCluster(t *testing.T) *rotation {
	t.Helper()
	r := &rotation{
		s1: newMachine(t, "k", 71), s2: newMachine(t, "k", 72), s3: newMachine(t, "k", 73), joiner: newMachine(t, "k", 74),
		processes: map[*machine]*process{}, seed: newSeed(t),
	}
	r.seed.write(t, r.s1)
	r.s1.configure(t, settings{"cluster-init": true, "token": password})
	r.processes[r.s1] = requireStart(t, r.s1)
	_, err := r.s1.kube(t).CoreV1().Namespaces().Create(t.Context(), namespace("kept"), metav1.CreateOptions{})
	require.NoError(t, err)
	r.snapshot = r.s1.read(t, r.s1.server("db", "snapshots", r.s1.snapshot(t, `{"operation":"save"}`).Created[0]))
	for _, m := range []*machine{r.s2, r.s3} {
		m.configure(t, settings{"server": r.s1.url(""), "token": password})
		r.processes[m] = requireStart(t, m)
	}
	r.datastore = r.s1.etcd(t)
	return r
}

// assertKept checks that a server has the object that was created before the rotation.
func assertKept(t *testing.T, m *machine) {
	t.Helper()
	_, err := m.kube(t).CoreV1().Namespaces().Get(t.Context(), "kept", metav1.GetOptions{})
	assert.NoError(t, err, m.name)
}

// tunnelsReachEachServer checks that CONNECT leads to the supervisor of the addressed server, also if that is the endpoint itself.
func tunnelsReachEachServer(t *testing.T, endpoint *machine, servers ...*machine) {
	for _, m := range servers {
		who := through(t, endpoint, m)
		who.Cert, who.User, who.Password = nil, "node", password
		got := who.Get(t, endpoint.url("/v1-k3s/config"))
		var config struct{ ServerNodeName string }
		require.NoError(t, json.Unmarshal([]byte(got.Body), &config), got.Body)
		assert.Equal(t, m.name, config.ServerNodeName)
	}
}

// currentTokenStoresOwnFiles checks that a request with the current token changes no file, but stores the server's files with
// their timestamps. That reverts CAs which were uploaded since the server started.
func (r *rotation) currentTokenStoresOwnFiles(t *testing.T) {
	previous := r.seed.files["server-ca.crt"]
	r.seed.renew(t, "server-ca")
	body, err := json.Marshal(bootstrap.Data{
		"ServerCA":    {Timestamp: time.Now(), Content: r.seed.files["server-ca.crt"]},
		"ServerCAKey": {Timestamp: time.Now(), Content: r.seed.files["server-ca.key"]},
	})
	require.NoError(t, err)
	require.Equal(t, 204, asServer.Do(t, "PUT", r.s1.url("/v1-k3s/cert/cacerts"), string(body)).Code)
	require.Equal(t, string(r.seed.files["server-ca.crt"]), string(storedData(t, r.s1, password)["ServerCA"].Content))

	setPasswdTime(t, r.s2, backdated)
	requirePut(t, r.s1, r.s2, password)
	assertStoredWith(t, r.datastore, password)
	data := storedData(t, r.s1, password)
	assert.Equal(t, string(previous), string(data["ServerCA"].Content))
	assert.Equal(t, backdated, data["PasswdFile"].Timestamp.UTC())
}

// newTokenFailsBeforeTheRequest checks that the drop-in file overrides config.yaml, that the new token fails before the server
// changes its passwords, and that the old token works afterwards.
func (r *rotation) newTokenFailsBeforeTheRequest(t *testing.T) {
	r.processes[r.s3].kill()
	r.s3.selectTokens(t, newPair)
	assert.Equal(t, 1, requireFailedStart(t, r.s3, otherToken))
	assertPasswd(t, r.s3.read(t, r.s3.server("cred", "passwd")), password, password)
	assertStoredWith(t, r.datastore, password)

	r.s3.selectTokens(t, oldPair)
	r.processes[r.s3] = requireStart(t, r.s3)
	assertAccepts(t, r.s3, oldPair)
}

// logFileHidesAFailedStart checks the exception to the rule that a start with the wrong token never becomes ready: with a log
// file, K3s notifies systemd before it reads the token.
func (r *rotation) logFileHidesAFailedStart(t *testing.T) {
	r.joiner.configure(t, settings{"server": r.s1.url(""), "token": rotated, "log": "/var/log/k3s.log"})
	p, notifications := startNotified(t, r.joiner)
	assert.Equal(t, 1, p.waitExit(t))
	select {
	case notification := <-notifications:
		assert.Contains(t, notification, "READY=1")
	case <-withTimeout(t).Done():
		t.Error("K3s did not notify systemd")
	}
	r.joiner.reset(t)
}

// interruptRequest makes a request fail after it has rewritten cred/passwd, by replacing server/token with a directory. The server
// then takes the new token for the previous one, so repeating the request fails although the cause is gone.
func interruptRequest(t *testing.T, endpoint, m *machine, datastore *clientv3.Client) {
	require.NoError(t, os.Remove(m.server("token")))
	require.NoError(t, os.Mkdir(m.server("token"), 0o700))
	got := putToken(t, endpoint, m, rotated)
	require.NoError(t, os.Remove(m.server("token")))
	assert.Equal(t, 500, got.Code)
	assert.Regexp(t, `token error ID \d+$`, got.Status(t).Message)
	assertPasswd(t, m.read(t, m.server("cred", "passwd")), rotated, rotated)

	for range 2 {
		assert.Equal(t, 500, putToken(t, endpoint, m, rotated).Code)
	}
	assertStoredWith(t, datastore, password)
}

// repairRequest checks that a request with the previous token, followed by one with the new token, completes the rotation.
func repairRequest(t *testing.T, endpoint, m *machine, datastore *clientv3.Client) {
	requirePut(t, endpoint, m, password)
	assertStoredWith(t, datastore, password)
	requirePut(t, endpoint, m, rotated)
	assertStoredWith(t, datastore, rotated)
	assertPasswd(t, m.read(t, m.server("cred", "passwd")), rotated, rotated)
	assert.Contains(t, m.read(t, m.server("token")), "::server:"+rotated+"\n")
}

// twoKeysNeedTheSameRepair recreates the state after a request that could not delete the old key.
func (r *rotation) twoKeysNeedTheSameRepair(t *testing.T) {
	requirePut(t, r.s1, r.s1, password)
	old := storedEntries(t, r.datastore)[bootstrap.Key(password)]
	requirePut(t, r.s1, r.s1, rotated)
	_, err := r.datastore.Put(withTimeout(t), bootstrap.Key(password), old)
	require.NoError(t, err)

	assert.Equal(t, 500, putToken(t, r.s1, r.s1, rotated).Code)
	assertStoredWith(t, r.datastore, password, rotated)
	repairRequest(t, r.s1, r.s1, r.datastore)
}

// otherServersKeepTheOldToken checks a server that has not received the request: it mislabels snapshots and cannot store CAs.
func (r *rotation) otherServersKeepTheOldToken(t *testing.T) {
	assertPasswd(t, r.s2.read(t, r.s2.server("cred", "passwd")), password, password)
	assertSnapshotLabel(t, r.s1, "asked", rotated)
	assertSnapshotLabel(t, r.s2, "unasked", password)
	assert.Equal(t, 500, through(t, r.s1, r.s2).Do(t, "PUT", r.s1.url("/v1-k3s/cert/cacerts"), "{}").Code)
	assertStoredWith(t, r.datastore, rotated)
}

// requestOnEveryServer checks that the request succeeds on each server, and again when it is repeated. No server accepts the new
// token yet.
func requestOnEveryServer(t *testing.T, endpoint *machine, datastore *clientv3.Client, servers ...*machine) {
	for _, m := range slices.Concat(servers, servers) {
		requirePut(t, endpoint, m, rotated)
		assertStoredWith(t, datastore, rotated)
		assertPasswd(t, m.read(t, m.server("cred", "passwd")), rotated, rotated)
		assertAccepts(t, m, oldPair)
	}
}

// staleServerNeedsBothTokens alternates the tokens on a server whose copy of etcd is from before the rotation. Only a start with
// the old token gets far enough to update that copy. It also rewrites cred/passwd, which the next start must have backdated.
func (r *rotation) staleServerNeedsBothTokens(t *testing.T) {
	r.s3.selectTokens(t, newPair)
	assert.Equal(t, 1, requireFailedStart(t, r.s3, otherToken))
	r.s3.selectTokens(t, oldPair)
	assert.Equal(t, 0, requireFailedStart(t, r.s3, lateExit))

	written, err := os.Stat(r.s3.server("cred", "passwd"))
	require.NoError(t, err)
	r.s3.selectTokens(t, newPair)
	setPasswdTime(t, r.s3, written.ModTime())
	assert.Equal(t, 1, requireFailedStart(t, r.s3, newerPasswd))

	r.s3.selectTokens(t, newPair)
	r.processes[r.s3] = requireStart(t, r.s3)
	assertAccepts(t, r.s3, newPair)
}

// noTokenJoinsBeforeARestart joins through a server that has not restarted. The new token is rejected, and the old token leaves a
// voting member behind whose server does not run.
func (r *rotation) noTokenJoinsBeforeARestart(t *testing.T) {
	r.joiner.configure(t, settings{"server": r.s1.url(""), "token": rotated})
	assert.Equal(t, 1, requireFailedStart(t, r.joiner, fatal+"not authorized"))
	waitMembers(t, r.s1, r.s1, r.s2, r.s3)

	r.joiner.reset(t)
	r.joiner.configure(t, settings{"server": r.s1.url(""), "token": password})
	assert.Equal(t, 0, requireFailedStart(t, r.joiner, lateExit))
	waitMembers(t, r.s1, r.s1, r.s2, r.s3, r.joiner)

	members, err := r.s1.members(password)
	require.NoError(t, err)
	for _, member := range members.Members {
		if slices.Contains(member.PeerURLs, "https://"+r.joiner.ip+":2380") {
			eventually(t, func() error {
				_, err := r.datastore.MemberRemove(withTimeout(t), member.ID)
				return err
			})
		}
	}
}

// oldTokenFailsAfterTheRequest restarts the servers that received the request. The old token fails late on the server whose peer
// still accepts it, and early on the server without a server URL. The new token then works.
func (r *rotation) oldTokenFailsAfterTheRequest(t *testing.T) {
	for _, row := range []struct {
		server  *machine
		message string
	}{{r.s2, lateExit}, {r.s1, otherToken}} {
		r.processes[row.server].stop(t)
		row.server.selectTokens(t, oldPair)
		requireFailedStart(t, row.server, row.message)
		row.server.selectTokens(t, newPair)
		r.processes[row.server] = requireStart(t, row.server)
		assertAccepts(t, row.server, newPair)
	}
}

// agentTokenNeedsBackdating checks that a start does not store the configured agent token, so the next start fails unless
// cred/passwd is backdated.
func (r *rotation) agentTokenNeedsBackdating(t *testing.T) {
	assertPasswd(t, r.s1.read(t, r.s1.server("cred", "passwd")), rotated, agentToken)
	assertPasswd(t, string(storedData(t, r.s1, rotated)["PasswdFile"].Content), rotated, rotated)

	r.processes[r.s1].stop(t)
	assert.Equal(t, 1, requireFailedStart(t, r.s1, newerPasswd))
	setPasswdTime(t, r.s1, backdated)
	r.processes[r.s1] = requireStart(t, r.s1)
	assertAccepts(t, r.s1, newPair)
}

// requestStoresTheAgentToken checks that a request to a restarted server stores its agent token. A server that joins later
// therefore restarts without backdating.
func (r *rotation) requestStoresTheAgentToken(t *testing.T) {
	requirePut(t, r.s1, r.s1, rotated)
	assertPasswd(t, string(storedData(t, r.s2, rotated)["PasswdFile"].Content), rotated, agentToken)

	r.joiner.reset(t)
	r.joiner.configure(t, settings{"server": r.s1.url(""), "token": rotated, "agent-token": agentToken})
	requireStart(t, r.joiner).stop(t)
	// The time must not matter, because the file equals the stored one.
	setPasswdTime(t, r.joiner, time.Now().Add(time.Minute))
	r.processes[r.joiner] = requireStart(t, r.joiner)
	assertAccepts(t, r.joiner, newPair)
}

// oldSnapshotRestoresWithTheNewAgentToken restores the snapshot with the server token of its time. The restore applies the
// configured agent token to cred/passwd without storing it, so the start needs backdating.
func (r *rotation) oldSnapshotRestoresWithTheNewAgentToken(t *testing.T) {
	for _, p := range r.processes {
		p.kill()
	}
	m := r.joiner
	m.reset(t)
	m.configure(t, settings{"cluster-init": true, "token": password, "agent-token": agentToken})
	require.Contains(t, restoreFrom(t, m, m.put(t, "old", r.snapshot)).message(), hasBeenReset)
	assertPasswd(t, m.read(t, m.server("cred", "passwd")), password, agentToken)
	assert.Equal(t, 1, requireFailedStart(t, m, newerPasswd))

	setPasswdTime(t, m, backdated)
	requireStart(t, m)
	assertAccepts(t, m, tokenPair{server: password, agent: agentToken})
	assertKept(t, m)
}
