package volumemove

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/tools/events"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/test/envtest"
)

var env *envtest.Env

func TestMain(m *testing.M) { envtest.Main(m, &env, envtest.WithOnlyStorageVersions()) }

const (
	volumePath = "/storage/pvc-1_shop_orders"
	newNode    = "a-111111"
)

// fixture is a restored server on a host that keeps a volume of its previous Node. One API server acts as both the management cluster
// and the workload cluster, so the tests do not run in parallel.
type fixture struct {
	*testing.T
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	machine      *clusterv1.Machine
	host         *infrav1.KThreesSSHHost
	volume       *corev1.PersistentVolume
}

func newFixture(t *testing.T) *fixture {
	t.Helper()
	id := "k3s-ssh://" + strings.Repeat("1", 32)
	f := &fixture{T: t, cluster: envtest.Cluster(env.Namespace(t), "c")}
	f.controlPlane = envtest.ControlPlane(f.cluster)
	f.machine = envtest.Machine(f.cluster, "m", envtest.OfControlPlane(f.controlPlane))
	f.machine.Spec.ProviderID = id
	f.machine.Spec.InfrastructureRef.Kind = infrav1.MachineKind
	f.host = f.newHost("a")
	claim.Claim{ID: id, Machine: "m", Phase: claim.Claimed}.SetOn(f.host)
	node := &corev1.Node{Name: newNode, Spec: corev1.NodeSpec{ProviderID: id}}
	f.volume = &corev1.PersistentVolume{
		Name: "pvc-1", Labels: map[string]string{"app": "shop"}, Annotations: map[string]string{localvolume.NodeAnnotation: "a-000000"},
		Spec: corev1.PersistentVolumeSpec{
			AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
			Capacity:    corev1.ResourceList{corev1.ResourceStorage: resource.MustParse("1Mi")},
			ClaimRef:    &corev1.ObjectReference{Namespace: "shop", Name: "orders", UID: "claim"},
			Local:       &corev1.LocalVolumeSource{Path: volumePath},
			NodeAffinity: &corev1.VolumeNodeAffinity{Required: &corev1.NodeSelector{NodeSelectorTerms: []corev1.NodeSelectorTerm{{
				MatchExpressions: []corev1.NodeSelectorRequirement{{Key: corev1.LabelHostname, Operator: corev1.NodeSelectorOpIn, Values: []string{"a-000000"}}},
			}}}},
			PersistentVolumeReclaimPolicy: corev1.PersistentVolumeReclaimDelete,
		},
	}
	env.Create(t, f.cluster, f.controlPlane, f.machine, f.host, node, f.volume)
	t.Cleanup(func() {
		ctx := context.Background()
		require.NoError(t, env.Client.Patch(ctx, f.volume, client.RawPatch(types.MergePatchType, []byte(`{"metadata":{"finalizers":null}}`))))
		require.NoError(t, env.Client.Delete(ctx, f.volume))
		require.NoError(t, env.Client.Delete(ctx, node))
	})
	f.updateStatus(f.controlPlane, func() { f.controlPlane.Status.Replicas = new(int32(1)) })
	f.updateStatus(f.machine, func() { f.machine.Status.NodeRef.Name = newNode })
	f.setPhase(corev1.VolumeBound)
	f.read(f.host, infrav1.HostClaimed, volumePath)
	return f
}

func (f *fixture) newHost(name string) *infrav1.KThreesSSHHost {
	return &infrav1.KThreesSSHHost{Namespace: f.cluster.Namespace, Name: name, Spec: infrav1.KThreesSSHHostSpec{Pool: "p", Address: name, SecretName: "s"}}
}

func (f *fixture) updateStatus(object client.Object, change func()) {
	f.Helper()
	env.Refresh(f, object)
	change()
	require.NoError(f, env.Client.Status().Update(f.Context(), object))
}

func (f *fixture) setPhase(phase corev1.PersistentVolumePhase) {
	f.volume = &corev1.PersistentVolume{Name: f.volume.Name}
	f.updateStatus(f.volume, func() { f.volume.Status.Phase = phase })
}

// read sets the status of a host as a login does.
func (f *fixture) read(host *infrav1.KThreesSSHHost, state infrav1.HostState, directories ...string) {
	f.updateStatus(host, func() {
		host.Status = infrav1.KThreesSSHHostStatus{State: state, ObservedRevision: claim.Revision(host)}
		if len(directories) > 0 {
			host.Status.KeptVolumes = infrav1.KeptVolumes{Cluster: f.cluster.Namespace + "/c", Directories: directories}
		}
	})
}

// reconcileWith runs a new process that sends all requests through a client. It returns the delay until the next reconcile.
func (f *fixture) reconcileWith(c client.Client) time.Duration {
	f.Helper()
	key := client.ObjectKeyFromObject(f.cluster)
	r := &Reconciler{Client: c, APIReader: c, ClusterCache: clustercache.NewFakeClusterCache(c, key), Recorder: &events.FakeRecorder{}}
	result, err := r.Reconcile(f.Context(), ctrl.Request{NamespacedName: key})
	require.NoError(f, err)
	return result.RequeueAfter
}

// reconcile returns the reason of the condition afterwards.
func (f *fixture) reconcile() string {
	f.Helper()
	f.reconcileWith(env.Client)
	f.controlPlane.Status.Conditions = nil
	env.Refresh(f, f.controlPlane)
	return conditions.GetReason(f.controlPlane, controlplanev1.LocalVolumesAvailableCondition)
}

func (f *fixture) inspect() localvolume.Assessment {
	found, err := localvolume.Inspect(f.Context(), env.Client, env.Client, f.cluster)
	require.NoError(f, err)
	return found
}

func (f *fixture) requireAtRest() time.Duration {
	f.Helper()
	counted, counter := envtest.Count(env.Client)
	delay := f.reconcileWith(counted)
	require.Empty(f, counter.Writes())
	return delay
}

func TestReconcile_RecreatesAVolumeAfterAFailureOfEachWrite(t *testing.T) {
	for verb, writes := range map[envtest.Verb]int{envtest.Patch: 2, envtest.Create: 3, envtest.Delete: 2} {
		for nth := 1; nth <= writes; nth++ {
			t.Run(fmt.Sprint(verb, nth), func(t *testing.T) {
				f := newFixture(t)
				want := f.volume.DeepCopy()
				localvolume.Pin(want.Spec.NodeAffinity, newNode)
				f.reconcileWith(envtest.FailOn(env.Client, verb, nth, assert.AnError))
				env.Refresh(t, f.controlPlane)
				require.Contains(t, conditions.GetMessage(f.controlPlane, controlplanev1.LocalVolumesAvailableCondition), assert.AnError.Error())
				interrupted := f.inspect()
				assert.Len(t, interrupted.Waiting, 1)
				assert.Empty(t, interrupted.Unused)

				for range 2 {
					require.Equal(t, controlplanev1.MovingVolumesReason, f.reconcile())
				}
				f.setPhase(corev1.VolumeBound)
				require.Equal(t, corev1.PersistentVolumeReclaimRetain, f.volume.Spec.PersistentVolumeReclaimPolicy, "the policy must wait for the binding")
				f.reconcile()
				require.Empty(t, f.reconcile())
				f.setPhase(corev1.VolumeBound)
				assert.Equal(t, want.Spec, f.volume.Spec)
				assert.Equal(t, want.Labels, f.volume.Labels)
				assert.Equal(t, map[string]string{localvolume.NodeAnnotation: newNode}, f.volume.Annotations)
				assert.True(t, apierrors.IsNotFound(env.Client.Get(t.Context(), localvolume.MoveRecord, &corev1.Secret{})))

				env.Refresh(t, f.host)
				assert.Equal(t, claim.VolumesInUse{ID: f.machine.Spec.ProviderID, Directories: []string{volumePath}}, claim.VolumesInUseOf(f.host))
				f.read(f.host, infrav1.HostClaimed)
				assert.Zero(t, f.requireAtRest())
			})
		}
	}
}

func TestReconcile_RetainsAVolumeWhoseClaimWasDeletedDuringTheMove(t *testing.T) {
	f := newFixture(t)
	f.reconcile()
	f.setPhase(corev1.VolumeReleased)
	f.reconcile()
	assert.Empty(t, f.reconcile())
	env.Refresh(t, f.volume)
	assert.Equal(t, corev1.PersistentVolumeReclaimRetain, f.volume.Spec.PersistentVolumeReclaimPolicy)
}

func TestReconcile_ReportsALostVolumeAndAnUnusedDirectoryWithoutChangingThem(t *testing.T) {
	f := newFixture(t)
	f.read(f.host, infrav1.HostClaimed, "/storage/newer")
	require.Equal(t, controlplanev1.VolumesLostReason, f.reconcile())
	assert.Regexp(t, `(?s)claim shop/orders is lost.*Host a keeps the directory "/storage/newer"`,
		conditions.GetMessage(f.controlPlane, controlplanev1.LocalVolumesAvailableCondition))
	assert.Equal(t, slowPoll, f.requireAtRest())

	version := f.volume.ResourceVersion
	env.Refresh(t, f.volume)
	assert.Equal(t, version, f.volume.ResourceVersion)
}

func TestReconcile_MarksAServerForReplacementWhileAnUnusedHostHasTheVolume(t *testing.T) {
	f := newFixture(t)
	unused := f.newHost("b")
	env.Create(t, unused)
	f.read(f.host, infrav1.HostClaimed)
	f.read(unused, infrav1.HostAvailable, volumePath)
	assert.Equal(t, controlplanev1.MovingVolumesReason, f.reconcile())
	env.Refresh(t, f.machine)
	assert.Equal(t, "b", f.machine.Annotations[controlplanev1.YieldsToVolumesAnnotation])
	f.requireAtRest()

	f.read(unused, infrav1.HostAvailable)
	f.reconcile()
	f.machine.Annotations = nil
	env.Refresh(t, f.machine)
	assert.NotContains(t, f.machine.Annotations, controlplanev1.YieldsToVolumesAnnotation)
}
