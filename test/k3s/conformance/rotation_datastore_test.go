//go:build conformance

package conformance

import (
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	clientv3 "go.etcd.io/etcd/client/v3"
	"go.uber.org/zap"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/test/k3scases/basis"
)

// externalEtcd returns a client for the etcd that [startEtcd] started.
func externalEtcd(t *testing.T, endpoint string) *clientv3.Client {
	t.Helper()
	client, err := clientv3.New(clientv3.Config{Endpoints: []string{endpoint}, Logger: zap.NewNop()})
	require.NoError(t, err)
	t.Cleanup(func() { _ = client.Close() })
	return client
}

// injectedFaults checks which token the datastore has after a failure at each step of a token request, and that the repair works
// from there. It ends with the old token.
func injectedFaults(t *testing.T, m *machine, datastore *clientv3.Client) {
	onlyEmulator(t)
	for _, row := range []struct {
		step     string
		stored   []string
		repeated int
	}{
		{"read", []string{password}, 200},
		{"passwd", []string{password}, 500},
		{"token-file", []string{password}, 500},
		{"create-key", []string{password, rotated}, 500},
		{"delete-key", []string{rotated}, 200},
		{"memory", []string{rotated}, 200},
		{"save", []string{rotated}, 200},
	} {
		basis.Row(t, row.step, func(t *testing.T) {
			require.NoError(t, os.WriteFile(m.server("fail-token-request"), []byte(row.step+"\n"), 0o600))
			assert.Equal(t, 500, putToken(t, m, m, rotated).Code)
			assertStoredWith(t, datastore, row.stored...)
			assert.Equal(t, row.repeated, putToken(t, m, m, rotated).Code)
			repairRequest(t, m, m, datastore)
			requirePut(t, m, m, password)
		})
	}
}

// injectedExit checks that a fault can kill the server in the middle of a token request.
func injectedExit(t *testing.T, m *machine, p *process) {
	onlyEmulator(t)
	require.NoError(t, os.WriteFile(m.server("fail-token-request"), []byte("passwd exit"), 0o600))
	_, err := caller{User: "server", Password: rotated}.Request("PUT", m.url("/v1-k3s/token"), strings.NewReader(`{"newToken":"other"}`))
	require.Error(t, err)
	assert.Equal(t, -1, p.waitExit(t))
	assertPasswd(t, m.read(t, m.server("cred", "passwd")), "other", agentToken)
}

// restartWithDatastore checks that with an external datastore the old token fails at once, although a peer still accepts it, and
// that the new tokens need backdating from the second start on. It returns the running server.
func restartWithDatastore(t *testing.T, m *machine, p *process) *process {
	setPasswdTime(t, m, backdated)
	requirePut(t, m, m, rotated)
	p.stop(t)
	m.selectTokens(t, oldPair)
	assert.Equal(t, 1, requireFailedStart(t, m, noOtherToken))
	m.selectTokens(t, newPair)
	requireStart(t, m).stop(t)

	assert.Equal(t, 1, requireFailedStart(t, m, newerPasswd))
	m.selectTokens(t, newPair)
	p = requireStart(t, m)
	assertAccepts(t, m, newPair)
	return p
}

// podEgressBreaksTunnels checks that with egress-selector-mode "pod" a tunnel to the address of another Node ends without a
// response, while the endpoint still reaches itself. The Nodes have the label and address that an agent would give them.
func podEgressBreaksTunnels(t *testing.T, endpoint, other *machine) {
	for _, m := range []*machine{endpoint, other} {
		_, err := endpoint.kube(t).CoreV1().Nodes().Create(t.Context(), &corev1.Node{
			ObjectMeta: metav1.ObjectMeta{Name: m.name, Labels: map[string]string{"egress.k3s.io/cluster": "true"}},
			Status:     corev1.NodeStatus{Addresses: []corev1.NodeAddress{{Type: corev1.NodeInternalIP, Address: m.ip}}},
		}, metav1.CreateOptions{})
		require.NoError(t, err)
	}
	// K3s dials directly until it has seen the Node and the agent has connected.
	eventually(t, func() error {
		got, err := through(t, endpoint, other).Request("GET", endpoint.url("/ping"), nil)
		if err == nil {
			return fmt.Errorf("the tunnel to %s works: %s", other.name, got.Body)
		}
		return nil
	})
	assert.Equal(t, "pong", anonymous.Get(t, other.url("/ping")).Body)
	assert.Equal(t, "pong", through(t, endpoint, endpoint).Get(t, endpoint.url("/ping")).Body)
}
