package integration

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"net/http/httputil"
	"net/url"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"

	"github.com/capk3s/capk3s/test/envtest/authority"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// workload boots the machines of one cluster into a fake K3s, and records what they did.
type workload struct {
	id       string
	port     int32
	listener net.Listener
	k3s      *fakek3s.Cluster
	endpoint freezer
	balancer balancer
	// withoutProviderIDs makes new Nodes register without a provider ID.
	withoutProviderIDs atomic.Bool
	// withoutNodes keeps new machines from registering their Nodes. A server then is an etcd voter without a Node, as while K3s boots.
	withoutNodes atomic.Bool
	// hosted is the endpoint if the servers are Pods. No server then runs in k3s.
	hosted *serviceEndpoint

	mu sync.Mutex
	// firstServers are the Machines that were told to initialize the cluster, in that order.
	firstServers []string
	// restored are the Machines that started from a snapshot, in that order.
	restored []string
	// refused are the Machines whose join or restore was rejected.
	refused []string
	// lost are the Machines that were killed while they were etcd members.
	lost []string
	// saved is the snapshot that restores use. Nil means a snapshot of the current state.
	saved *fakek3s.Backup
}

// newWorkload listens at the endpoint of a cluster in which no server is running yet.
func newWorkload(t testing.TB, id string) *workload {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	w := &workload{
		id: id, listener: listener, port: int32(listener.Addr().(*net.TCPAddr).Port), //nolint:gosec // a port
		k3s: fakek3s.New(fakek3s.Options{API: workloadAPI(t, id), Snapshots: snapshotObjects{workload: id}}),
	}
	w.balancer.k3s, w.endpoint.next = w.k3s, &w.balancer
	t.Cleanup(w.k3s.ServeThrough(w.listener, &w.endpoint))
	return w
}

// workloadAPI forwards to the API server of env, where a label separates the Nodes and snapshots of the clusters.
func workloadAPI(t testing.TB, id string) http.Handler {
	t.Helper()
	transport, err := rest.TransportFor(env.Config)
	require.NoError(t, err)
	api, err := url.Parse(env.Config.Host)
	require.NoError(t, err)
	return &httputil.ReverseProxy{
		Transport:     transport,
		FlushInterval: -1,
		ErrorLog:      discardLog,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(api)
			r.Out.Header.Del("Authorization")
			if r.In.URL.Path == "/api/v1/nodes" || r.In.URL.Path == snapshotsPath {
				query := r.In.URL.Query()
				query.Set("labelSelector", strings.Trim(query.Get("labelSelector")+","+workloadLabel+"="+id, ","))
				r.Out.URL.RawQuery = query.Encode()
			}
		},
		ErrorHandler: func(rw http.ResponseWriter, _ *http.Request, _ error) { rw.WriteHeader(http.StatusBadGateway) },
	}
}

// boot starts a machine with its bootstrap data. An error means that the machine must try again.
func (w *workload) boot(machine string, server bool, data []byte) error {
	boot, err := parseBootstrapData(data)
	if err != nil {
		return err
	}
	if w.hosted != nil {
		return w.hosted.joinAgent(boot.token)
	}
	config := fakek3s.Config{Name: machine, Token: boot.token, AgentToken: boot.agentToken, Files: boot.files, AnonymousAuth: boot.anonymousAuth}
	w.mu.Lock()
	defer w.mu.Unlock()
	switch running := w.k3s.Running(); {
	case slices.Contains(running, machine):
		return nil
	case boot.restores && len(running) > 0:
		return fmt.Errorf("machine %s waits: a server is reachable at the endpoint", machine)
	case boot.restores:
		err = w.restore(config)
	case boot.init:
		w.firstServers = append(w.firstServers, machine)
		return w.k3s.Init(config)
	case !w.balancer.hasBackend() && !slices.ContainsFunc(running, boot.hasPeer):
		return fakek3s.ErrNoServer
	case server:
		err = w.k3s.Join(config)
	default:
		err = w.k3s.JoinAgent(boot.token)
	}
	if err != nil && !errors.Is(err, fakek3s.ErrNoServer) {
		w.refused = append(w.refused, machine)
	}
	return err
}

// restore starts the cluster from its snapshot. The API still has the previous Nodes.
func (w *workload) restore(config fakek3s.Config) error {
	from := w.k3s.Backup()
	if w.saved != nil {
		from = *w.saved
	}
	if err := w.k3s.Restore(config, from); err != nil {
		return err
	}
	w.restored = append(w.restored, config.Name)
	return nil
}

// save takes the snapshot that later restores use.
func (w *workload) save() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.saved = new(w.k3s.Backup())
}

// kill stops a machine for good. Its etcd member remains, as after a power failure.
func (w *workload) kill(machine string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.k3s.Kill(machine)
	w.balancer.jammed.Store(false)
	if slices.Contains(w.k3s.Members(), fakek3s.MemberName(machine)) {
		w.lost = append(w.lost, machine)
	}
}

// stop stops all servers at once, until the returned function starts them again.
func (w *workload) stop() (start func()) { return w.k3s.Stop() }

// lose stops all servers for good.
func (w *workload) lose() { _ = w.stop() }

// rotate is "k3s token rotate". Running servers refuse the new token until the returned function restarts them.
func (w *workload) rotate(token string) (restart func()) {
	w.k3s.RotateToken(token)
	return func() {
		if err := w.k3s.Restart(); err != nil {
			panic(err) // The servers have started with these CAs before.
		}
	}
}

// rotateCAs is "k3s certificate rotate-ca --force" and a restart of all servers. The CAs are keyed by Secret suffix.
func (w *workload) rotateCAs(cas map[string]*authority.CA) error {
	files := fakek3s.Files{}
	for suffix, ca := range cas {
		files[caFiles[suffix]+".crt"], files[caFiles[suffix]+".key"] = ca.Cert, ca.Key
	}
	if err := w.k3s.ReplaceCAs(files, true); err != nil {
		return err
	}
	return w.k3s.Restart()
}

// dropWorkersToken makes workers use the server token.
func (w *workload) dropWorkersToken() { w.k3s.SetAgentToken("") }

func (w *workload) currentToken() string {
	token, _ := w.k3s.Tokens()
	return token
}

// key returns the private key that the servers use, by the suffix of its Secret.
func (w *workload) key(suffix string) string {
	if suffix == "-sa" {
		return string(w.k3s.Files()["service.key"])
	}
	return string(w.k3s.Files()[caFiles[suffix]+".key"])
}

// size is the number of etcd members.
func (w *workload) size() int { return len(w.k3s.Members()) }

func (w *workload) setDiskFull(full bool) { w.k3s.SetDiskFull(full) }

func (w *workload) savedSnapshots() int { return w.k3s.SavedSnapshots() }

func (w *workload) history() (firstServers, refused []string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.firstServers), slices.Clone(w.refused)
}

// fleet finds the workload of a namespace.
type fleet struct {
	mu       sync.Mutex
	clusters map[string]*workload
}

func (f *fleet) add(w *workload) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.clusters[w.id] = w
}

func (f *fleet) of(_ context.Context, namespace string) *workload {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.clusters[namespace]
}
