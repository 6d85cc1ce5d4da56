package workertoken

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

var start = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

// fixture is an initialized cluster with the worker Machine w. One API server acts as both the management cluster and the
// workload cluster.
type fixture struct {
	*testing.T
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	machine      *clusterv1.Machine
	config       *bootstrapv1.KThreesConfig

	r        *Reconciler
	clock    *clocktesting.FakePassiveClock
	recorder *events.FakeRecorder

	// These count the requests of the reconciler's clients.
	cached, uncached, workload *envtest.Counter
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, clock: clocktesting.NewFakePassiveClock(start), recorder: events.NewFakeRecorder(100)}
	f.cluster = envtest.Cluster(env.Namespace(t), "c")
	f.controlPlane, f.machine = envtest.ControlPlane(f.cluster), envtest.Machine(f.cluster, "w")
	env.Create(t, f.cluster, f.controlPlane, f.machine)
	f.config = envtest.Config(f.machine, recordDefault)
	env.Create(t, f.config)
	// Cluster API always sets a phase. Without it, removing the only condition would leave an empty status, which is invalid.
	f.updateStatus(f.machine, func() { f.machine.Status.SetTypedPhase(clusterv1.MachinePhasePending) })
	f.recordCAHash("hash")
	f.setInitialized(metav1.ConditionTrue)
	f.restart(env.Client, env.Client)
	return f
}

// recordDefault requests a token as the bootstrap provider does for a spec without joinToken.
func recordDefault(config *bootstrapv1.KThreesConfig) {
	config.Annotations = map[string]string{bootstrapv1.DefaultJoinTokenAnnotation: string(bootstrapv1.PerMachineJoinToken)}
}

// restart replaces the reconciler with one that has no memory.
func (f *fixture) restart(management, workload client.WithWatch) {
	f.r = &Reconciler{Recorder: f.recorder, Clock: f.clock}
	f.r.Client, f.cached = envtest.Count(management)
	f.r.APIReader, f.uncached = envtest.Count(management)
	workload, f.workload = envtest.Count(workload)
	f.r.ClusterCache = clustercache.NewFakeClusterCache(workload, client.ObjectKeyFromObject(f.cluster))
}

func (f *fixture) disconnect() { f.r.ClusterCache = clustercache.NewFakeEmptyClusterCache() }

func (f *fixture) skip(d time.Duration) { f.clock.SetTime(f.clock.Now().Add(d)) }

func (f *fixture) update(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	patch := client.MergeFrom(object.DeepCopyObject().(client.Object))
	change()
	require.NoError(f, env.Client.Patch(f.Context(), object, patch))
}

func (f *fixture) updateStatus(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	patch := client.MergeFrom(object.DeepCopyObject().(client.Object))
	change()
	require.NoError(f, env.Client.Status().Patch(f.Context(), object, patch))
}

func (f *fixture) recordCAHash(hash string) {
	f.update(f.controlPlane, func() {
		f.controlPlane.Annotations = map[string]string{controlplanev1.InitializedAnnotation: `{"certificates":{"ca-hash":"` + hash + `"}}`}
	})
}

func (f *fixture) setInitialized(status metav1.ConditionStatus) {
	f.updateStatus(f.cluster, func() {
		conditions.Set(f.cluster, metav1.Condition{Type: clusterv1.ClusterControlPlaneInitializedCondition, Status: status, Reason: "Test"})
	})
}

func (f *fixture) pause(paused bool) { f.update(f.cluster, func() { f.cluster.Spec.Paused = &paused }) }

func (f *fixture) giveData() {
	f.update(f.machine, func() { f.machine.Spec.Bootstrap.DataSecretName = new("w") })
}

// provision gives the Machine a provider ID that is unique among the tests.
func (f *fixture) provision() {
	f.update(f.machine, func() { f.machine.Spec.ProviderID = "test://" + f.machine.Namespace })
}

func (f *fixture) giveNode() {
	f.updateStatus(f.machine, func() { f.machine.Status.NodeRef.Name = f.machine.Namespace })
}

// reopen sets the reopen annotation to the current time.
func (f *fixture) reopen() {
	f.update(f.machine, func() {
		f.machine.Annotations = map[string]string{bootstrapv1.ReopenJoinTokenAnnotation: f.clock.Now().Format(time.RFC3339)}
	})
}

// booting advances the worker until its token is valid.
func (f *fixture) booting() *fixture {
	f.Helper()
	f.reconcile(bootstrapv1.JoinTokenCreatedReason)
	f.giveData()
	f.provision()
	f.reconcile(bootstrapv1.JoinTokenValidReason)
	return f
}

// joined advances the worker until its token is revoked.
func (f *fixture) joined() *fixture {
	f.Helper()
	f.booting().giveNode()
	f.reconcile(bootstrapv1.JoinTokenRevokedReason)
	return f
}

func (f *fixture) tryReconcile() (ctrl.Result, error) {
	return f.r.Reconcile(f.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.machine)})
}

// reconcile reconciles once, checks the reason of the Machine's condition, and returns the requeue delay.
func (f *fixture) reconcile(reason string) time.Duration {
	f.Helper()
	result, err := f.tryReconcile()
	require.NoError(f, err)
	env.Refresh(f, f.machine)
	require.Equal(f, reason, conditions.GetReason(f.machine, bootstrapv1.MachineJoinTokenReadyCondition), f.message())
	return result.RequeueAfter
}

func (f *fixture) message() string {
	return conditions.GetMessage(f.machine, bootstrapv1.MachineJoinTokenReadyCondition)
}

// requireRest checks that a reconcile sends no request to either cluster and schedules no further reconcile.
func (f *fixture) requireRest(reason string) {
	f.Helper()
	f.restart(env.Client, env.Client)
	require.Zero(f, f.reconcile(reason))
	require.Empty(f, f.cached.Writes())
	require.Empty(f, f.uncached.Calls())
	require.Empty(f, f.workload.Calls())
}

// readSecret returns a Secret, or nil if it does not exist.
func (f *fixture) readSecret(namespace, name string) *corev1.Secret {
	f.Helper()
	secret := &corev1.Secret{}
	err := env.Client.Get(f.Context(), client.ObjectKey{Namespace: namespace, Name: name}, secret)
	if apierrors.IsNotFound(err) {
		return nil
	}
	require.NoError(f, err)
	return secret
}

func (f *fixture) secret() *corev1.Secret { return f.readSecret(f.machine.Namespace, "w-k3s-join") }

func (f *fixture) token() joinsecret.Token {
	f.Helper()
	token, err := joinsecret.Read(f.secret(), f.machine)
	require.NoError(f, err)
	return token
}

func (f *fixture) remote() *corev1.Secret {
	return f.readSecret("kube-system", "bootstrap-token-"+f.token().ID)
}

// requireValidFor checks that the workload cluster has the Machine's token, and when it expires.
func (f *fixture) requireValidFor(d time.Duration) {
	f.Helper()
	remote := f.remote()
	require.NotNil(f, remote)
	require.Equal(f, f.token().Secret, string(remote.Data["token-secret"]))
	require.Equal(f, f.clock.Now().Add(d).Format(time.RFC3339), string(remote.Data["expiration"]))
}

func (f *fixture) remove(object client.Object) {
	f.Helper()
	require.NoError(f, env.Client.Delete(f.Context(), object))
}

// move recreates the Machine and its Secret as a move or a restore does: with new UIDs, and without status and owner references.
func (f *fixture) move() {
	f.Helper()
	secret := f.secret()
	for _, object := range []client.Object{f.machine, secret} {
		f.remove(object)
		object.SetUID("")
		object.SetResourceVersion("")
		object.SetOwnerReferences(nil)
		env.Create(f, object)
	}
	f.restart(env.Client, env.Client)
}

func (f *fixture) events() []string {
	var all []string
	for len(f.recorder.Events) > 0 {
		all = append(all, <-f.recorder.Events)
	}
	return all
}
