package connections

import (
	"context"
	"net"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"
	"k8s.io/client-go/util/workqueue"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/source"

	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	envtest.Main(m, &env, envtest.WithOnlyStorageVersions())
}

func await(t testing.TB, what string, condition func() bool) {
	t.Helper()
	require.Eventually(t, condition, 20*time.Second, 10*time.Millisecond, "waiting for "+what)
}

// endpoint is a workload cluster's endpoint. It forwards to the API server of env, and accepts all tokens that are not revoked.
type endpoint struct {
	*httptest.Server
	revoked, paths        sync.Map
	sockets, gets         atomic.Int64
	dropping, unavailable atomic.Bool

	// intercept, unless it is nil, reports whether it has handled a request.
	intercept atomic.Pointer[func(http.ResponseWriter, *http.Request) bool]
}

func newEndpoint(t *testing.T) *endpoint {
	t.Helper()
	target, err := url.Parse(env.Config.Host)
	require.NoError(t, err)
	proxy, e := httputil.NewSingleHostReverseProxy(target), &endpoint{}
	proxy.Transport, err = rest.TransportFor(env.Config)
	require.NoError(t, err)
	e.Server = httptest.NewUnstartedServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if _, revoked := e.revoked.Load(strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer ")); revoked {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		if e.unavailable.Load() {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		if intercept := e.intercept.Load(); intercept != nil && (*intercept)(w, r) {
			return
		}
		if r.Method == http.MethodGet {
			e.gets.Add(1)
		}
		e.paths.Store(r.URL.Path, true)
		r.Header.Del("Authorization")
		proxy.ServeHTTP(w, r)
	}))
	e.Listener, e.EnableHTTP2 = lossyListener{e.Listener, e}, true
	e.StartTLS()
	t.Cleanup(func() {
		e.CloseClientConnections()
		e.Close()
	})
	return e
}

type lossyListener struct {
	net.Listener
	endpoint *endpoint
}

func (l lossyListener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	l.endpoint.sockets.Add(1)
	return &lossyConn{Conn: conn, endpoint: l.endpoint}, nil
}

// lossyConn silently discards all data from the moment that its endpoint is dropping.
type lossyConn struct {
	net.Conn
	endpoint     *endpoint
	dead, closed atomic.Bool
}

func (c *lossyConn) isDead() bool {
	c.dead.CompareAndSwap(false, c.endpoint.dropping.Load())
	return c.dead.Load()
}

func (c *lossyConn) Read(p []byte) (int, error) {
	for {
		if n, err := c.Conn.Read(p); err != nil || !c.isDead() {
			return n, err
		}
	}
}

func (c *lossyConn) Write(p []byte) (int, error) {
	if c.isDead() {
		return len(p), nil
	}
	return c.Conn.Write(p)
}

func (c *lossyConn) Close() error {
	if !c.closed.Swap(true) {
		c.endpoint.sockets.Add(-1)
	}
	return c.Conn.Close()
}

func (e *endpoint) kubeconfig(t *testing.T, token string) []byte {
	t.Helper()
	data, err := clientcmd.Write(clientcmdapi.Config{
		Clusters:       map[string]*clientcmdapi.Cluster{"c": {Server: e.URL, InsecureSkipTLSVerify: true}},
		AuthInfos:      map[string]*clientcmdapi.AuthInfo{"c": {Token: token}},
		Contexts:       map[string]*clientcmdapi.Context{"c": {Cluster: "c", AuthInfo: "c"}},
		CurrentContext: "c",
	})
	require.NoError(t, err)
	return data
}

// newManager returns a manager for one namespace.
func newManager(t testing.TB, namespace string) ctrl.Manager {
	t.Helper()
	mgr, err := ctrl.NewManager(env.Config, ctrl.Options{
		Scheme: env.Scheme, Metrics: metricsserver.Options{BindAddress: "0"},
		Controller: config.Controller{SkipNameValidation: new(true), UsePriorityQueue: new(false)},
		Cache:      cache.Options{DefaultNamespaces: map[string]cache.Config{namespace: {}}},
	})
	require.NoError(t, err)
	return mgr
}

func run(t testing.TB, mgr ctrl.Manager) {
	done := make(chan error, 1)
	go func() { done <- mgr.Start(t.Context()) }()
	t.Cleanup(func() { require.NoError(t, <-done) })
}

// createCluster creates a provisioned Cluster and its kubeconfig Secret, unless that exists.
func createCluster(t testing.TB, key client.ObjectKey, kubeconfig []byte, labels map[string]string) *clusterv1.Cluster {
	t.Helper()
	cluster := envtest.Cluster(key.Namespace, key.Name)
	cluster.Labels = labels
	require.NoError(t, client.IgnoreAlreadyExists(env.Client.Create(t.Context(), kubeconfigSecret(key, kubeconfig))))
	env.Create(t, cluster)
	cluster.Status.Initialization.InfrastructureProvisioned = new(true)
	require.NoError(t, env.Client.Status().Update(t.Context(), cluster))
	return cluster
}

func kubeconfigSecret(key client.ObjectKey, kubeconfig []byte) *corev1.Secret {
	return &corev1.Secret{Namespace: key.Namespace, Name: key.Name + "-kubeconfig", Data: map[string][]byte{"value": kubeconfig}}
}

// createServer creates the Node of a server until the test ends.
func createServer(t testing.TB, name string, change ...func(*corev1.Node)) *corev1.Node {
	t.Helper()
	node := &corev1.Node{Name: name, Labels: map[string]string{k3s.ControlPlaneLabel: "true"}}
	for _, f := range change {
		f(node)
	}
	env.Create(t, node)
	t.Cleanup(func() { require.NoError(t, client.IgnoreNotFound(env.Client.Delete(context.Background(), node))) })
	return node
}

// events stands in for a controller. It counts the events of its sources by the object's name.
type events struct {
	ctx    context.Context
	counts sync.Map
}

func (e *events) Watch(s source.TypedSource[ctrl.Request]) error {
	// The queue is never used, because record returns no requests.
	var queue workqueue.TypedRateLimitingInterface[ctrl.Request]
	return s.Start(e.ctx, queue)
}

func (e *events) counter(name string) *atomic.Int64 {
	counter, _ := e.counts.LoadOrStore(name, &atomic.Int64{})
	return counter.(*atomic.Int64)
}

func (e *events) record(_ context.Context, object client.Object) []ctrl.Request {
	e.counter(object.GetName()).Add(1)
	return nil
}

func (e *events) nodeWatcher() clustercache.Watcher {
	return clustercache.NewWatcher(clustercache.WatcherOptions{
		Name: "nodes", Watcher: e, Kind: &corev1.Node{}, EventHandler: handler.EnqueueRequestsFromMapFunc(e.record),
	})
}

// fixture is a running Cache with short intervals. Nodes are cluster-scoped, so its tests do not run in parallel.
type fixture struct {
	*Cache
	t        *testing.T
	key      client.ObjectKey
	endpoint *endpoint
	events   *events
}

func newFixture(t *testing.T, change ...func(*Options)) *fixture {
	t.Helper()
	f := &fixture{t: t, key: client.ObjectKey{Namespace: env.Namespace(t), Name: "c"}, events: &events{ctx: t.Context()}}
	f.endpoint = newEndpoint(t)
	mgr := newManager(t, f.key.Namespace)
	options := Options{
		Kubeconfigs: certs.NewKubeconfigReader(env.Client), Secrets: env.Client,
		ProbeInterval: 50 * time.Millisecond, RetryInterval: 50 * time.Millisecond, RequestTimeout: 2 * time.Second,
	}
	for _, apply := range change {
		apply(&options)
	}
	var err error
	f.Cache, err = SetupWithManager(t.Context(), mgr, options, controller.Options{MaxConcurrentReconciles: 4})
	require.NoError(t, err)
	require.NoError(t, f.events.Watch(f.GetClusterSource("test", f.events.record)))
	run(t, mgr)
	return f
}

// connected creates a Cluster whose token is "first", and waits for its connection.
func (f *fixture) connected(key client.ObjectKey, labels map[string]string) *clusterv1.Cluster {
	f.t.Helper()
	cluster := createCluster(f.t, key, f.endpoint.kubeconfig(f.t, "first"), labels)
	await(f.t, "the connection", func() bool { return f.current(key) != nil })
	return cluster
}

func (f *fixture) current(key client.ObjectKey) *connection {
	conn, _ := f.connection(key)
	return conn
}

func (f *fixture) awaitEvents(name string, count int64) {
	f.t.Helper()
	await(f.t, "events for "+name, func() bool { return f.events.counter(name).Load() == count })
}
