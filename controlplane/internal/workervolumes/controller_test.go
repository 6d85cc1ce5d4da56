package workervolumes

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.WithOnlyStorageVersions()) }

// fixture is a protected worker with a volume. One API server acts as both the management cluster and the workload cluster.
type fixture struct {
	*testing.T
	r       *Reconciler
	cluster *clusterv1.Cluster
	machine *clusterv1.Machine
	node    *corev1.Node
	volume  *corev1.PersistentVolume
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	f := &fixture{T: t, cluster: envtest.Cluster(env.Namespace(t), "c")}
	f.cluster.Finalizers = []string{clusterv1.ClusterFinalizer}
	name := metav1.ObjectMeta{Name: f.cluster.Namespace}
	f.node = &corev1.Node{ObjectMeta: name, Status: corev1.NodeStatus{Conditions: []corev1.NodeCondition{{Type: corev1.NodeReady, Status: corev1.ConditionTrue}}}}
	f.volume = &corev1.PersistentVolume{ObjectMeta: name, Spec: corev1.PersistentVolumeSpec{
		AccessModes:            []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Capacity:               corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")},
		ClaimRef:               &corev1.ObjectReference{Namespace: "shop", Name: "orders"},
		PersistentVolumeSource: corev1.PersistentVolumeSource{Local: &corev1.LocalVolumeSource{Path: "/data"}},
		NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
			MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{name.Name}}},
		}}}},
	}}
	env.Create(t, f.cluster, f.node, f.volume)
	f.machine = envtest.Machine(f.cluster, "w")
	f.machine.Annotations, f.machine.Finalizers = map[string]string{controlplanev1.ProtectLocalVolumesAnnotation: "true"}, []string{clusterv1.MachineFinalizer}
	env.Create(t, f.machine)
	f.updateStatus(f.volume, func() { f.volume.Status.Phase = corev1.VolumeBound })
	f.updateStatus(f.machine, func() { f.machine.Status.NodeRef.Name = name.Name })
	f.r = &Reconciler{
		Client: env.Client, Recorder: &events.FakeRecorder{},
		ClusterCache: clustercache.NewFakeClusterCache(env.Client, client.ObjectKeyFromObject(f.cluster)),
	}
	return f
}

func (f *fixture) updateStatus(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	change()
	require.NoError(f, env.Client.Status().Update(f.Context(), object))
}

func (f *fixture) annotate(key, value string) {
	f.Helper()
	f.machine.Annotations[key] = value
	require.NoError(f, env.Client.Update(f.Context(), f.machine))
}

func (f *fixture) delete(object client.Object) {
	require.NoError(f, env.Client.Delete(f.Context(), object))
}

// hasHook reconciles, and reports whether the Machine then has the hook.
func (f *fixture) hasHook() bool {
	f.Helper()
	key := client.ObjectKeyFromObject(f.machine)
	_, err := f.r.Reconcile(f.Context(), ctrl.Request{NamespacedName: key})
	require.NoError(f, err)
	f.machine = &clusterv1.Machine{}
	require.NoError(f, env.Client.Get(f.Context(), key, f.machine))
	return metav1.HasAnnotation(f.machine.ObjectMeta, hook)
}

// newHostFixture is like newFixture for a worker on an existing host.
func newHostFixture(t *testing.T) *fixture {
	t.Helper()
	f := newFixture(t)
	f.node.Spec.ProviderID = "k3s-ssh://" + f.node.Name
	require.NoError(t, env.Client.Update(t.Context(), f.node))
	f.machine.Spec.ProviderID = f.node.Spec.ProviderID
	f.machine.Spec.InfrastructureRef.APIGroup = infrav1.GroupVersion.Group
	f.machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	require.NoError(t, env.Client.Update(t.Context(), f.machine))
	return f
}

func (f *fixture) stopKubelet() {
	f.updateStatus(f.node, func() { f.node.Status.Conditions[0].Status = corev1.ConditionUnknown })
}

// exemptions returns the events that end the wait with every infrastructure provider.
func exemptions() map[string]func(*fixture) {
	return map[string]func(*fixture){
		"consent":                   func(f *fixture) { f.annotate(controlplanev1.DeleteLocalVolumesAnnotation, "true") },
		"the protection is removed": func(f *fixture) { f.annotate(controlplanev1.ProtectLocalVolumesAnnotation, "false") },
		"a requested remediation":   func(f *fixture) { f.annotate(clusterv1.RemediateMachineAnnotation, "") },
		"the claim is deleted":      func(f *fixture) { f.updateStatus(f.volume, func() { f.volume.Status.Phase = corev1.VolumeReleased }) },
		"the Cluster is deleted":    func(f *fixture) { f.delete(f.cluster) },
		"the Node is gone":          func(f *fixture) { f.delete(f.node) },
		"a failed health check": func(f *fixture) {
			f.updateStatus(f.machine, func() {
				conditions.Set(f.machine, metav1.Condition{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse, Reason: "Test"})
			})
		},
	}
}

func TestReconcile_HoldsADeletedWorkerUntilWaitingSavesNothing(t *testing.T) {
	releases := exemptions()
	releases["the Node is unreachable"] = (*fixture).stopKubelet
	for name, release := range releases {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newFixture(t)
			require.True(t, f.hasHook())
			f.delete(f.machine)
			require.True(t, f.hasHook())
			assert.Regexp(t, "shop/orders.*kubectl annotate machine w ", conditions.GetMessage(f.machine, controlplanev1.MachineWaitingForConsentCondition))
			unchanged := f.machine.ResourceVersion
			require.True(t, f.hasHook())
			assert.Equal(t, unchanged, f.machine.ResourceVersion)

			release(f)
			assert.False(t, f.hasHook())
			assert.False(t, conditions.Has(f.machine, controlplanev1.MachineWaitingForConsentCondition))
		})
	}
}

// The user reboots the host, or stops K3s to copy a volume. The provider erases an existing host whenever it can log in again.
func TestReconcile_HoldsAnExistingHostWhileItsNodeIsUnreachable(t *testing.T) {
	for name, release := range exemptions() {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newHostFixture(t)
			require.True(t, f.hasHook())
			f.delete(f.machine)
			require.True(t, f.hasHook())

			f.stopKubelet()
			require.True(t, f.hasHook(), "the hook was removed without consent")
			assert.Contains(t, conditions.GetMessage(f.machine, controlplanev1.MachineWaitingForConsentCondition),
				"kubectl annotate machine w -n "+f.machine.Namespace+" controlplane.cluster.x-k8s.io/k3s-delete-local-volumes=true")

			release(f)
			assert.False(t, f.hasHook())
		})
	}
}

func TestReconcile_HoldsAnExistingHostWhoseMachineHasLostItsStatus(t *testing.T) {
	f := newHostFixture(t)
	require.True(t, f.hasHook())
	f.updateStatus(f.machine, func() { f.machine.Status = clusterv1.MachineStatus{Phase: string(clusterv1.MachinePhasePending)} })
	f.delete(f.machine)
	require.True(t, f.hasHook())
	assert.Equal(t, controlplanev1.LocalVolumesReason, conditions.GetReason(f.machine, controlplanev1.MachineWaitingForConsentCondition))

	f.delete(f.node)
	assert.False(t, f.hasHook())
}

func TestReconcile_HoldsADeletedWorkerWhileTheClusterIsUnreachable(t *testing.T) {
	f := newFixture(t)
	f.r.ClusterCache = clustercache.NewFakeEmptyClusterCache()
	require.True(t, f.hasHook())
	f.delete(f.machine)
	assert.True(t, f.hasHook())
	assert.Equal(t, controlplanev1.LocalVolumesUnknownReason, conditions.GetReason(f.machine, controlplanev1.MachineWaitingForConsentCondition))
}
