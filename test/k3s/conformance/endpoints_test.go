//go:build conformance

package conformance

import (
	"context"
	"net"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/k3s/internal/bootstrap"
	"github.com/capk3s/capk3s/test/k3scases"
)

// password is the token of most clusters here.
const password = k3scases.Password

// The callers that most cases use.
var (
	anonymous = caller{}
	asServer  = caller{User: "server", Password: password}
	asNode    = caller{User: "node", Password: password}
	asWrong   = caller{User: "server", Password: "wrong"}
)

// TestEndpoints runs the cases that are shared with the fake on one new server.
func TestEndpoints(t *testing.T) {
	besideOthers(t)
	s1 := newMachine(t, "p", 31)
	s1.configure(t, settings{"cluster-init": true, "token": password, "tls-san": []string{k3scases.ExtraName}})
	p := s1.start(t, "server")
	k3scases.Endpoints(t, &k3scases.Server{
		Name: s1.name, IP: s1.ip,
		DialLocal: func(ctx context.Context, network, address string) (net.Conn, error) {
			return dialOn(ctx, s1, network, address)
		},
		Files: os.DirFS(s1.server()), StoredFile: s1.storedFile,
		WaitUp: p.waitUp, Patience: patience,
	})
}

// storedFile decrypts the bootstrap data under a key of etcd, and returns one of its files.
func (m *machine) storedFile(t *testing.T, key, name string) []byte {
	t.Helper()
	stored, err := m.etcd(t).Get(withTimeout(t), key)
	require.NoError(t, err)
	require.Len(t, stored.Kvs, 1, key)
	plain, err := bootstrap.Decrypt(password, stored.Kvs[0].Value)
	require.NoError(t, err)
	data, err := bootstrap.Parse(plain)
	require.NoError(t, err)
	return data[name].Content
}
