package fakek3s_test

import (
	"context"
	"net"
	"net/http"
	"sync/atomic"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/fakek3s"
	"github.com/capk3s/capk3s/test/k3scases"
)

// TestEndpoints runs the cases that also run against the emulator and a real K3s.
func TestEndpoints(t *testing.T) {
	const name = "s1"
	api := http.NewServeMux()
	api.HandleFunc("/version", func(http.ResponseWriter, *http.Request) {})
	cluster := fakek3s.New(fakek3s.Options{API: api})
	require.NoError(t, cluster.Init(fakek3s.Config{Name: name, Token: k3scases.Password, SANs: []string{k3scases.ExtraName}}))

	// The server advances by one phase every eight requests, so the case "start" sees each phase.
	var requests atomic.Int64
	listener := listen(t)
	t.Cleanup(cluster.ServeThrough(listener, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		cluster.SetPhase(min(fakek3s.Phase(requests.Add(1)/8), fakek3s.Ready))
		cluster.ServeHTTP(w, r)
	})))
	k3scases.Endpoints(t, &k3scases.Server{
		Name: name, IP: fakek3s.Address(name), Dial: dialer(listener), DialLocal: dialer(listener), Files: serverFiles(cluster, name),
		WaitUp: func(*testing.T) { requests.Add(8 * int64(fakek3s.Ready)) }, Patience: time.Minute,
		Skip: map[string]string{
			"loopback":  "the fake treats every client as remote; otherwise tests on 127.0.0.1 would bypass authentication",
			"datastore": "the fake has no etcd to read the encrypted data from",
			"files":     "the fake has no disk",
			"etcd":      "the fake has no etcd listeners",
		},
	})
}

func TestAnonymousAuth(t *testing.T) {
	k3scases.AnonymousAuth(t, func(t *testing.T, enabled bool) *k3scases.Server {
		const name = "s1"
		api := http.NewServeMux()
		api.HandleFunc("/version", func(http.ResponseWriter, *http.Request) {})
		cluster := fakek3s.New(fakek3s.Options{API: api})
		require.NoError(t, cluster.Init(fakek3s.Config{Name: name, Token: k3scases.Password, AnonymousAuth: enabled}))
		listener := listen(t)
		t.Cleanup(cluster.Serve(listener))
		return &k3scases.Server{Name: name, IP: fakek3s.Address(name), Dial: dialer(listener), Files: serverFiles(cluster, name)}
	})
}

// dialer connects to the listener, whatever the address is.
func dialer(listener net.Listener) k3scases.DialFunc {
	return func(ctx context.Context, network, _ string) (net.Conn, error) {
		return new(net.Dialer).DialContext(ctx, network, listener.Addr().String())
	}
}

func serverFiles(cluster *fakek3s.Cluster, name string) fstest.MapFS {
	files := fstest.MapFS{"db/etcd/name": {Data: []byte(fakek3s.MemberName(name))}}
	for path, content := range cluster.Files() {
		files["tls/"+path] = &fstest.MapFile{Data: content}
	}
	return files
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	return listener
}
