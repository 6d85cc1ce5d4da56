//go:build conformance

package conformance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.yaml.in/yaml/v2"

	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
)

// The ways in which a start with the wrong token or password file ends.
const (
	// lateExit is logged when etcd is running, if the token was good enough to get there.
	lateExit = `Shutdown request received: "failed to save bootstrap data: bootstrap data already found and encrypted with different token"`

	newerPasswd = "/var/lib/rancher/k3s/server/cred/passwd newer than datastore"
)

// tokenPair is the server token and the agent token. An empty agent token means that agents use the server token.
type tokenPair struct{ server, agent string }

var (
	oldPair = tokenPair{server: password}
	newPair = tokenPair{server: rotated, agent: agentToken}

	// backdated is the time that the operator gives cred/passwd before each start.
	backdated = time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC)
)

// selectTokens does what the operator has systemd do before each start during a rotation. It writes the tokens to a drop-in file,
// leaves config.yaml alone, and backdates cred/passwd if that exists.
func (m *machine) selectTokens(t *testing.T, pair tokenPair) {
	t.Helper()
	content := settings{"token": pair.server}
	if pair.agent != "" {
		content["agent-token"] = pair.agent
	}
	raw, err := yaml.Marshal(content)
	require.NoError(t, err)
	require.NoError(t, os.MkdirAll(m.path("etc", "rancher", "k3s", "config.yaml.d"), 0o755))
	require.NoError(t, os.WriteFile(m.path("etc", "rancher", "k3s", "config.yaml.d", "95-token.yaml"), raw, 0o600))
	if _, err := os.Stat(m.server("cred", "passwd")); err == nil {
		setPasswdTime(t, m, backdated)
	}
}

// startUntilSettled starts a server, and waits until it has notified systemd that it is ready or has exited.
func startUntilSettled(t *testing.T, m *machine) (p *process, ready bool) {
	t.Helper()
	p, notifications := startNotified(t, m)
	eventually(t, func() error {
		if p.running() && len(notifications) == 0 {
			return errors.New("the server has neither exited nor become ready")
		}
		return nil
	})
	return p, len(notifications) > 0
}

// requireStart starts a server that must become ready.
func requireStart(t *testing.T, m *machine) *process {
	t.Helper()
	p, ready := startUntilSettled(t, m)
	require.True(t, ready, tail(p.message(), 20))
	return p
}

// requireFailedStart starts a server that must log the message and exit without having become ready. It returns the exit code.
func requireFailedStart(t *testing.T, m *machine, message string) int {
	t.Helper()
	p, ready := startUntilSettled(t, m)
	if ready {
		p.kill()
	}
	require.False(t, ready, "the server became ready")
	require.Contains(t, p.message(), message)
	return p.waitExit(t)
}

// through returns a caller for one request to target, with the operator's groups, through a tunnel that endpoint opens.
func through(t *testing.T, endpoint, target *machine) caller {
	t.Helper()
	cert := endpoint.mint(t, "operator", "k3s:server", "system:masters")
	conn, reader, got := connect(t, endpoint, cert, "", target.ip+":6443")
	require.Equal(t, 200, got.Code, got.Body)
	return caller{Cert: cert, Dial: func(context.Context, string, string) (net.Conn, error) { return bufferedConn{conn, reader}, nil }}
}

// putToken sends a token request to target through endpoint. As in the operator, the URL names the endpoint.
func putToken(t *testing.T, endpoint, target *machine, token string) answer {
	t.Helper()
	return through(t, endpoint, target).Do(t, "PUT", endpoint.url("/v1-k3s/token"), `{"newToken":"`+token+`"}`)
}

func requirePut(t *testing.T, endpoint, target *machine, token string) {
	t.Helper()
	got := putToken(t, endpoint, target, token)
	require.Equal(t, 200, got.Code, got.Body)
}

// assertAccepts checks that a running server accepts the tokens of the pair, and none of the others that the cases use.
func assertAccepts(t *testing.T, m *machine, pair tokenPair) {
	t.Helper()
	for _, token := range []string{oldPair.server, newPair.server, newPair.agent} {
		asServer, asAgent := 401, 401
		if token == pair.server {
			asServer = 405
		}
		if token == pair.agent || pair.agent == "" && token == pair.server {
			asAgent = 200
		}
		assert.Equal(t, asServer, caller{User: "server", Password: token}.Get(t, m.url("/v1-k3s/token")).Code, "%s, server token %s", m.name, token)
		assert.Equal(t, asAgent, caller{User: "node", Password: token}.Get(t, m.url("/v1-k3s/config")).Code, "%s, agent token %s", m.name, token)
	}
}

// storedEntries returns the encrypted copies of the bootstrap data, by key.
func storedEntries(t *testing.T, datastore *clientv3.Client) map[string]string {
	t.Helper()
	stored, err := datastore.Get(withTimeout(t), "/bootstrap", clientv3.WithPrefix())
	require.NoError(t, err)
	entries := map[string]string{}
	for _, kv := range stored.Kvs {
		entries[string(kv.Key)] = string(kv.Value)
	}
	return entries
}

// assertStoredWith checks that the datastore has bootstrap data for exactly these tokens.
func assertStoredWith(t *testing.T, datastore *clientv3.Client, tokens ...string) {
	t.Helper()
	var got, want []string
	for key := range storedEntries(t, datastore) {
		got = append(got, key)
	}
	for _, token := range tokens {
		want = append(want, bootstrap.Key(token))
	}
	assert.ElementsMatch(t, want, got, "the keys of tokens %v", tokens)
}

// storedData downloads the bootstrap data. It comes from the datastore if the server accepts the token and the token decrypts it.
func storedData(t *testing.T, m *machine, token string) bootstrap.Data {
	t.Helper()
	got := caller{User: "server", Password: token}.Get(t, m.url("/v1-k3s/server-bootstrap"))
	require.Equal(t, 200, got.Code, got.Body)
	var data bootstrap.Data
	require.NoError(t, json.Unmarshal([]byte(got.Body), &data))
	return data
}

// assertPasswd checks the passwords in the content of cred/passwd, whose rows have no fixed order.
func assertPasswd(t *testing.T, content, server, node string) {
	t.Helper()
	assert.ElementsMatch(t, []string{server + ",server,server,k3s:server", node + ",node,node,k3s:agent"}, strings.Fields(content))
}

// assertSnapshotLabel saves a snapshot on a server that accepts the old token, and checks which token its object names.
func assertSnapshotLabel(t *testing.T, m *machine, name, token string) {
	t.Helper()
	saved := m.snapshot(t, fmt.Sprintf(`{"operation":"save","name":[%q]}`, name))
	require.Len(t, saved.Created, 1)
	label := m.snapshotObjects(t)[saved.Created[0]].Metadata.Annotations["etcd.k3s.cattle.io/snapshot-token-hash"]
	assert.Equal(t, bootstrap.Key(token), "/bootstrap/"+label, "the snapshot of %s should have the hash of %s", m.name, token)
}
