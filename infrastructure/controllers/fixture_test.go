package controllers

import (
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"os"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostscript"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/sshserver"
	"github.com/capk3s/capk3s/test/taskhost"
)

var env *envtest.Env

func TestMain(m *testing.M) {
	ctrl.SetLogger(logr.Discard())
	connectionRetry = backoff.Policy{First: 500 * time.Millisecond, Limit: time.Second, Factor: 2}
	bootstrapRetry = connectionRetry
	envtest.Main(m, &env, envtest.Shared())
}

const tokenFile = "/var/lib/rancher/k3s/server/token"

// installation stands for rendered bootstrap data, which the tests of package existinghost run.
const installation = hostscript.Marker + `: >/var/lib/cluster-api-k3s/settings; mkdir -p /etc/cluster-api/k3s /var/lib/rancher/k3s/server
echo "$machine" >>/test/starts; echo hunter2 | tee ` + tokenFile + ` && test ! -e /test/broken && touch /etc/cluster-api/k3s/done`

// fixture is a namespace with a Cluster. The test acts as Cluster API.
type fixture struct {
	t       testing.TB
	cluster *clusterv1.Cluster
	// events discards the events, unless a test gives it a channel.
	events events.FakeRecorder
	*network
}

// network maps the addresses of hosts to local servers, which all have the same key.
type network struct {
	key         sshserver.Key
	routes      sync.Map
	connections atomic.Int32
}

func (n *network) dial(_ context.Context, _, address string) (net.Conn, error) {
	n.connections.Add(1)
	if local, found := n.routes.Load(strings.TrimSuffix(address, ":22")); found {
		return net.Dial("tcp", local.(string))
	}
	return nil, syscall.EHOSTUNREACH
}

func newFixture(t testing.TB) *fixture { return (&network{key: sshserver.NewKey(t)}).addNamespace(t) }

func (n *network) addNamespace(t testing.TB) *fixture {
	f := &fixture{t: t, cluster: envtest.Cluster(env.Namespace(t), "c"), network: n}
	env.Create(t, f.cluster, f.secret())
	return f
}

func (f *fixture) meta(name string) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: f.cluster.Namespace, Name: name}
}

func (f *fixture) secret() *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: f.meta("ssh"),
		Type:       infrav1.SecretType,
		StringData: map[string]string{infrav1.PrivateKeyKey: f.key.PEM, infrav1.KnownHostsKey: "* " + f.key.Line},
	}
}

func (f *fixture) start() *fixture {
	f.startIn(f.cluster.Namespace, func() error { return nil })
	return f
}

// startIn runs the provider until stop is called or the test ends. An error of afterWrite replaces the API server's response.
func (f *fixture) startIn(namespace string, afterWrite func() error) (stop func()) {
	access := rest.CopyConfig(env.Config)
	access.Impersonate.UserName = f.grantRole()
	access.Wrap(func(next http.RoundTripper) http.RoundTripper { return observedTransport{next, afterWrite} })
	mgr, err := ctrl.NewManager(access, ctrl.Options{
		Scheme: env.Scheme, Metrics: metricsserver.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)},
		Cache: cache.Options{DefaultNamespaces: map[string]cache.Config{namespace: {}}, DefaultTransform: cachetrim.ForBootstrap},
	})
	require.NoError(f.t, err)
	ctx, cancel := context.WithCancel(f.t.Context())
	p := &Provider{Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), Recorder: &f.events, Namespace: namespace, dial: f.dial}
	require.NoError(f.t, p.SetupWithManager(ctx, mgr, controller.Options{MaxConcurrentReconciles: 10}))
	var running sync.WaitGroup
	running.Go(func() { assert.NoError(f.t, mgr.Start(ctx)) })
	f.t.Cleanup(running.Wait)
	return func() {
		cancel()
		running.Wait()
	}
}

type observedTransport struct {
	next       http.RoundTripper
	afterWrite func() error
}

func (o observedTransport) RoundTrip(request *http.Request) (*http.Response, error) {
	response, err := o.next.RoundTrip(request)
	if err == nil && request.Method != http.MethodGet {
		if err := o.afterWrite(); err != nil {
			return nil, errors.Join(err, response.Body.Close())
		}
	}
	return response, err
}

// disk is a host that runs the real scripts in a sandbox.
type disk struct {
	*taskhost.Host
	server *sshserver.Server

	// untilLoss counts down to the session whose connection is lost after its script has run.
	untilLoss atomic.Int32
}

func (n *network) addDisk(t *testing.T, addresses ...string) *disk {
	d := &disk{Host: taskhost.NewUnused(t)}
	// The host has OpenRC, because the sandbox cannot run systemd-run.
	d.Remove("/run/systemd")
	require.NoError(t, os.Symlink("/bin/true", d.Path("/test/bin/rc-service")))
	d.Write("/test/addresses", "2: eth0 inet 192.0.2.11/24\n3: docker0 inet 172.17.0.1/16\n")
	var sessions sync.RWMutex
	t.Cleanup(sessions.Lock)
	d.server = sshserver.Start(t, n.key.PublicKey(), func(command string, stdin io.Reader, stdout io.Writer) error {
		sessions.RLock()
		defer sessions.RUnlock()
		err := d.Exec(context.Background(), strings.Fields(command), stdin, stdout, io.Discard)
		if d.untilLoss.Add(-1) == 0 {
			return assert.AnError
		}
		return err
	}, n.key)
	for _, address := range addresses {
		n.routes.Store(address, d.server.Address)
	}
	return d
}

// addHost creates a host whose address is its name.
func (f *fixture) addHost(name string) *infrav1.KThreesSSHHost {
	host := &infrav1.KThreesSSHHost{ObjectMeta: f.meta(name), Spec: infrav1.KThreesSSHHostSpec{Pool: "pool", Address: name, SecretName: "ssh"}}
	env.Create(f.t, host)
	return host
}

func (f *fixture) addMachine(name string) *infrav1.KThreesSSHMachine {
	return f.restoreMachine(&infrav1.KThreesSSHMachine{ObjectMeta: f.meta(name), Spec: infrav1.KThreesSSHMachineSpec{Pool: "pool"}})
}

// restoreMachine creates a machine from its name and spec, together with its Machine and its bootstrap data.
func (f *fixture) restoreMachine(saved *infrav1.KThreesSSHMachine) *infrav1.KThreesSSHMachine {
	owner := envtest.Machine(f.cluster, saved.Name, func(m *clusterv1.Machine) {
		m.Finalizers = []string{clusterv1.MachineFinalizer}
		m.Spec.Bootstrap.DataSecretName = new(saved.Name)
		m.Spec.ProviderID = saved.Spec.ProviderID
	})
	env.Create(f.t, envtest.Secret(f.cluster, saved.Name, map[string]string{"value": installation}), owner)
	machine := &infrav1.KThreesSSHMachine{ObjectMeta: f.meta(saved.Name), Spec: saved.Spec}
	machine.Labels = owner.Labels
	require.NoError(f.t, controllerutil.SetOwnerReference(owner, machine, env.Scheme))
	env.Create(f.t, machine)
	return machine
}

// deleteMachine deletes a machine as Cluster API does after the drain and the hooks.
func (f *fixture) deleteMachine(machine *infrav1.KThreesSSHMachine) {
	owner := &clusterv1.Machine{ObjectMeta: f.meta(machine.Name)}
	f.delete(owner)
	f.delete(machine)
	env.Refresh(f.t, owner)
	conditions.Set(owner, deleting(clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason))
	require.NoError(f.t, env.Client.Status().Update(f.t.Context(), owner))
}

func deleting(reason string) metav1.Condition {
	return metav1.Condition{Type: clusterv1.MachineDeletingCondition, Status: metav1.ConditionTrue, Reason: reason}
}

func (f *fixture) delete(object client.Object) {
	require.NoError(f.t, env.Client.Delete(f.t.Context(), object))
}

func (f *fixture) patch(object client.Object, change func()) {
	before := object.DeepCopyObject().(client.Object)
	change()
	require.NoError(f.t, env.Client.Patch(f.t.Context(), object, client.MergeFrom(before)))
}

// until reads an object until a check passes.
func (f *fixture) until(object client.Object, check func() bool) {
	f.t.Helper()
	require.EventuallyWithT(f.t, func(c *assert.CollectT) {
		require.NoError(c, env.Client.Get(f.t.Context(), client.ObjectKeyFromObject(object), object))
		object.SetManagedFields(nil)
		assert.True(c, check(), "%+v", object)
	}, 2*time.Minute, 50*time.Millisecond)
}

// await waits for a reason of the Ready condition, and returns its message.
func (f *fixture) await(object conditioned, reason string) string {
	f.t.Helper()
	f.until(object, func() bool { return conditions.GetReason(object, clusterv1.ReadyCondition) == reason })
	return conditions.GetMessage(object, clusterv1.ReadyCondition)
}

func (f *fixture) awaitState(host *infrav1.KThreesSSHHost, state infrav1.HostState) {
	f.t.Helper()
	f.until(host, func() bool { return host.Status.State == state })
}

func (f *fixture) awaitGone(object client.Object) {
	f.t.Helper()
	require.Eventually(f.t, func() bool {
		return apierrors.IsNotFound(env.Client.Get(f.t.Context(), client.ObjectKeyFromObject(object), object))
	}, 2*time.Minute, 50*time.Millisecond)
}

// provision adds a host, and a ready machine on it.
func (f *fixture) provision(name string) (*infrav1.KThreesSSHHost, *infrav1.KThreesSSHMachine) {
	f.t.Helper()
	host, machine := f.addHost(name), f.addMachine(name)
	f.await(machine, clusterv1.ReadyReason)
	f.awaitState(host, infrav1.HostClaimed)
	return host, machine
}
