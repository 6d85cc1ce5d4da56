package workerupdate

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	runtimehooksv1 "sigs.k8s.io/cluster-api/api/runtime/hooks/v1alpha1"
	runtimev1 "sigs.k8s.io/cluster-api/api/runtime/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.Shared()) }

const (
	oldVersion   = "v1.35.9+k3s1"
	newVersion   = "v1.36.3+k3s1"
	laterVersion = "v1.36.3+k3s2"
)

var start = time.Date(2030, 1, 1, 12, 0, 0, 0, time.UTC)

// fixture is a cluster with servers of newVersion and one worker of oldVersion. One API server acts as both the management cluster
// and the workload cluster.
type fixture struct {
	*testing.T
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	deployment   *clusterv1.MachineDeployment
	machine      *clusterv1.Machine
	config       *bootstrapv1.KThreesConfig
	node         *corev1.Node

	r        *Reconciler
	hooks    *Hooks
	host     *host
	clock    *clocktesting.FakePassiveClock
	recorder *events.FakeRecorder

	// These count the requests of the reconciler's clients.
	cached, uncached *envtest.Counter
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, clock: clocktesting.NewFakePassiveClock(start), recorder: events.NewFakeRecorder(100)}
	f.cluster = envtest.Cluster(env.Namespace(t), "c")
	f.controlPlane, f.machine = envtest.ControlPlane(f.cluster), envtest.Machine(f.cluster, "w")
	f.controlPlane.Spec.Version, f.machine.Spec.Version = newVersion, oldVersion
	f.machine.Labels[clusterv1.MachineDeploymentNameLabel], f.machine.Labels[clusterv1.MachineDeploymentUniqueLabel] = "md", "hash"
	f.deployment = &clusterv1.MachineDeployment{
		Namespace: f.cluster.Namespace, Name: "md",
		Spec: clusterv1.MachineDeploymentSpec{
			ClusterName: "c", Selector: metav1.LabelSelector{MatchLabels: f.machine.Labels}, Template: clusterv1.MachineTemplateSpec{Spec: f.machine.Spec},
		},
	}
	f.config, f.node = envtest.Config(f.machine), &corev1.Node{Name: f.cluster.Namespace}
	env.Create(t, f.cluster, f.controlPlane, f.deployment, f.machine, f.config, f.node)
	f.updateStatus(f.controlPlane, func() { f.controlPlane.Status.Version = newVersion })
	f.updateStatus(f.machine, func() { f.machine.Status.NodeRef.Name = f.node.Name })
	f.setNodeVersion(oldVersion)
	f.host, f.hooks = &host{f: f}, &Hooks{APIReader: env.Client}
	f.restart()
	return f
}

// restart replaces the reconciler with one that has no memory.
func (f *fixture) restart() {
	f.r = &Reconciler{Recorder: f.recorder, Clock: f.clock, runner: f.host}
	f.r.Client, f.cached = envtest.Count(env.Client)
	f.r.APIReader, f.uncached = envtest.Count(env.Client)
	f.r.ClusterCache = clustercache.NewFakeClusterCache(env.Client, client.ObjectKeyFromObject(f.cluster))
}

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

func (f *fixture) annotate(key, value string) {
	f.update(f.machine, func() { metav1.SetMetaDataAnnotation(&f.machine.ObjectMeta, key, value) })
}

func (f *fixture) setNodeVersion(version string) {
	f.updateStatus(f.node, func() { f.node.Status = readyNode(version).Status })
}

func readyNode(version string) *corev1.Node {
	return &corev1.Node{Name: "n", Status: corev1.NodeStatus{
		NodeInfo:   corev1.NodeSystemInfo{KubeletVersion: version},
		Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}},
	}}
}

func (f *fixture) setDeploymentVersion(version string) {
	f.update(f.deployment, func() { f.deployment.Spec.Template.Spec.Version = version })
}

// request makes the changes of a MachineDeployment's user, and then those of Cluster API's MachineSet controller.
func (f *fixture) request(version string) *fixture {
	f.setDeploymentVersion(version)
	f.update(f.machine, func() { mark(f.machine, version) })
	return f
}

func mark(machine *clusterv1.Machine, version string) {
	machine.Spec.Version = version
	metav1.SetMetaDataAnnotation(&machine.ObjectMeta, clusterv1.UpdateInProgressAnnotation, "")
	machine.Annotations[runtimev1.PendingHooksAnnotation] = "UpdateMachine"
}

// complete does what Cluster API's Machine controller does after the hook has reported the end of the update.
func (f *fixture) complete() {
	f.update(f.machine, func() {
		delete(f.machine.Annotations, clusterv1.UpdateInProgressAnnotation)
		delete(f.machine.Annotations, runtimev1.PendingHooksAnnotation)
	})
}

// reconcile reconciles the Machine once, and advances the clock to the next reconcile.
func (f *fixture) reconcile() ctrl.Result {
	f.Helper()
	result, err := f.r.Reconcile(f.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.machine)})
	require.NoError(f, err)
	f.clock.SetTime(f.clock.Now().Add(result.RequeueAfter))
	env.Refresh(f, f.machine)
	return result
}

func (f *fixture) reconcileUntil(done func() bool) {
	f.Helper()
	for range 100 {
		require.Positive(f, f.reconcile().RequeueAfter, "a requested update must be reconciled again")
		if done() {
			return
		}
	}
	require.FailNow(f, "the update does not continue", "%v", conditions.Get(f.machine, controlplanev1.UpdatingInPlaceCondition))
}

// callHook calls UpdateMachine with a request that has only the Machine's name.
func (f *fixture) callHook() *runtimehooksv1.UpdateMachineResponse {
	req, resp := &runtimehooksv1.UpdateMachineRequest{}, &runtimehooksv1.UpdateMachineResponse{}
	req.Desired.Machine.Namespace, req.Desired.Machine.Name = f.machine.Namespace, f.machine.Name
	f.hooks.updateMachine(f.Context(), req, resp)
	require.Equal(f, runtimehooksv1.ResponseStatusSuccess, resp.Status, resp.Message)
	return resp
}

func (f *fixture) finished() bool { return f.callHook().RetryAfterSeconds == 0 }

func (f *fixture) eventReasons() (reasons []string) {
	for len(f.recorder.Events) > 0 {
		reasons = append(reasons, strings.Fields(<-f.recorder.Events)[1])
	}
	return reasons
}

// host is a task runner whose tasks end at once, with the configured results. As on a real host, only the last task is kept.
type host struct {
	nodetask.Runner
	f *fixture

	// A zero status means success.
	stageStatus, switchStatus nodetask.Status

	id     string
	status nodetask.Status

	// last is the Host of the last call, and switches lists the inputs of each switch.
	last     nodetask.Host
	switches []map[string][]byte
}

// Run implements [nodetask.Runner].
func (h *host) Run(_ context.Context, target nodetask.Host, task nodetask.Task) (nodetask.Status, error) {
	if h.last = target; task.ID == h.id {
		return h.status, nil
	}
	env.Refresh(h.f, h.f.machine)
	record := recordOf(h.f.machine)
	require.True(h.f, record.Active(), "the record must be saved before a task starts")
	h.id, h.status = task.ID, nodetask.Status{}
	switch task.ID {
	case updatetask.Finish(record.ID).ID:
	case updatetask.SwitchID(record.ID):
		require.Contains(h.f, h.f.machine.Annotations, clusterv1.MachineSkipRemediationAnnotation)
		h.switches = append(h.switches, task.Inputs)
		if h.status = h.switchStatus; h.status.State == "" {
			h.f.setNodeVersion(record.Version)
		}
	default:
		h.status = h.stageStatus
	}
	if h.status.State == "" {
		h.status.State = nodetask.Succeeded
	}
	return h.status, nil
}

// Status implements [nodetask.Runner].
func (h *host) Status(_ context.Context, _ nodetask.Host, id string) (nodetask.Status, error) {
	if id != h.id {
		return nodetask.Status{State: nodetask.Absent}, nil
	}
	return h.status, nil
}

// Read implements [nodetask.Runner].
func (h *host) Read(context.Context, nodetask.Host, ...string) (map[string][]byte, bool, error) {
	return nil, true, nil
}

// Clean implements [nodetask.Runner].
func (h *host) Clean(context.Context, nodetask.Host) (bool, error) {
	h.id = ""
	return true, nil
}
