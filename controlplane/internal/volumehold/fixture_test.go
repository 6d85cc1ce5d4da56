package volumehold

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.WithOnlyStorageVersions()) }

// fixture is a worker with a volume. One API server acts as both the management cluster and the workload cluster.
type fixture struct {
	*testing.T
	*workload.Remote

	r       *Reconciler
	clock   *clocktesting.FakePassiveClock
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	volume  *corev1.PersistentVolume

	// failure is the error of each list of the volumes, or nil.
	failure error
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, cluster: envtest.Cluster(env.Namespace(t), "c"), clock: clocktesting.NewFakePassiveClock(time.Now())}
	f.cluster.Finalizers = []string{clusterv1.ClusterFinalizer}
	name := f.cluster.Namespace
	f.node = &corev1.Node{
		Name: name, Spec: corev1.NodeSpec{ProviderID: "test://" + name},
		Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}},
	}
	f.machine = envtest.Machine(f.cluster, "w")
	f.machine.Finalizers = []string{clusterv1.MachineFinalizer}
	f.machine.Spec.ProviderID = f.node.Spec.ProviderID
	env.Create(t, f.cluster, f.node, f.machine)
	f.bindVolume()
	f.updateStatus(f.machine, func() { f.machine.Status.NodeRef.Name = name })
	f.setCondition(clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionTrue, clusterv1.ReadyReason)
	f.Remote = &workload.Remote{Cluster: f.cluster, Cache: clustercache.NewFakeClusterCache(env.Client, client.ObjectKeyFromObject(f.cluster))}
	f.r = &Reconciler{
		Client: env.Client, Recorder: &events.FakeRecorder{}, Clock: f.clock,
		Connect: func(context.Context, *clusterv1.Cluster) (Workload, error) { return f, nil },
	}
	return f
}

func (f *fixture) LocalVolumes(ctx context.Context) ([]localvolume.Volume, error) {
	if f.failure != nil {
		return nil, f.failure
	}
	return f.Remote.LocalVolumes(ctx)
}

// bindVolume creates a volume with the reclaim policy Retain.
func (f *fixture) bindVolume() {
	f.Helper()
	f.volume = &corev1.PersistentVolume{GenerateName: "pvc-", Spec: corev1.PersistentVolumeSpec{
		AccessModes:            []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")},
		ClaimRef:               &corev1.ObjectReference{Namespace: "shop", Name: "orders"},
		PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: "/data"}},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{f.node.Name}}},
		}}}},
	}}
	env.Create(f, f.volume)
	f.updateStatus(f.volume, func() { f.volume.Status.Phase = corev1.VolumeBound })
}

func (f *fixture) deleteVolume() {
	f.Helper()
	f.update(f.volume, func() { f.volume.Finalizers = nil })
	f.delete(f.volume)
}

func (f *fixture) update(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	change()
	require.NoError(f, env.Client.Update(f.Context(), object))
}

func (f *fixture) updateStatus(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	change()
	require.NoError(f, env.Client.Status().Update(f.Context(), object))
}

func (f *fixture) delete(object client.Object) {
	f.Helper()
	require.NoError(f, env.Client.Delete(f.Context(), object))
}

func (f *fixture) annotate(key, value string) {
	f.update(f.machine, func() { metav1.SetMetaDataAnnotation(&f.machine.ObjectMeta, key, value) })
}

func (f *fixture) setCondition(conditionType string, status metav1.ConditionStatus, reason string) {
	f.updateStatus(f.machine, func() {
		conditions.Set(f.machine, metav1.Condition{Type: conditionType, Status: status, Reason: reason})
	})
}

func (f *fixture) makeServer() {
	f.update(f.machine, func() { metav1.SetMetaDataLabel(&f.machine.ObjectMeta, clusterv1.MachineControlPlaneLabel, "") })
}

func (f *fixture) useExistingHost() {
	f.update(f.machine, func() {
		f.machine.Spec.InfrastructureRef.APIGroup = infrav1.GroupVersion.Group
		f.machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	})
}

func (f *fixture) stopKubelet() {
	f.updateStatus(f.node, func() { f.node.Status.Conditions[0].Status = corev1.ConditionUnknown })
}

// finishDrain reports what Cluster API does once it has drained the Node, or has skipped the drain.
func (f *fixture) finishDrain() {
	f.setCondition(clusterv1.MachineDeletingCondition, metav1.ConditionTrue, clusterv1.MachineDeletingWaitingForPreTerminateHookReason)
}

// reconcile returns the hooks that the Machine has afterwards.
func (f *fixture) reconcile() (hooks []string) {
	f.Helper()
	_, err := f.r.Reconcile(f.Context(), ctrl.Request{NamespacedName: client.ObjectKeyFromObject(f.cluster)})
	require.NoError(f, err)
	key := client.ObjectKeyFromObject(f.machine)
	f.machine = &clusterv1.Machine{}
	require.NoError(f, env.Client.Get(f.Context(), key, f.machine))
	return slices.DeleteFunc([]string{drainHook, diskHook}, func(hook string) bool { return !has(f.machine, hook) })
}

// pass advances the clock, and reconciles in each half of a list interval.
func (f *fixture) pass(length time.Duration) {
	f.Helper()
	for end := f.clock.Now().Add(length); f.clock.Now().Before(end); {
		f.clock.SetTime(f.clock.Now().Add(min(listInterval, length) / 2))
		f.reconcile()
	}
}
