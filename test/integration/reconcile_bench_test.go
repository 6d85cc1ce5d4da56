package integration

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/manager"

	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/test/fakek3s"
)

// BenchmarkReconcile compares the median time of one reconcile of settled control planes with three servers. They differ in the
// number of Machines in their namespace, or in their number of snapshots. The reconciles alternate, so that all have the same
// conditions.
func BenchmarkReconcile(b *testing.B) {
	const rounds = 500
	small, crowded, archive := newSettledFixture(b, 5), newSettledFixture(b, 5), newSettledFixture(b, 2000)
	mgr := newManager(b, env.Config, "operator", cachingSecrets)
	r := &controlplanecontrollers.Reconciler{
		Client: mgr.GetClient(), APIReader: mgr.GetAPIReader(), ClusterCache: &silentSource{core.workloads}, Recorder: &recorder{sink: spoken},
	}
	require.NoError(b, r.SetupWithManager(b.Context(), withoutControllers{mgr}, controller.Options{}))
	go func() { _ = mgr.Start(b.Context()) }()
	require.True(b, mgr.GetCache().WaitForCacheSync(b.Context()))
	small.fillCache(mgr, 300)
	crowded.fillCache(mgr, 10_000)
	archive.fillCache(mgr, 300)

	timed := func(s *fixture) time.Duration {
		start := time.Now()
		_, err := r.Reconcile(background, ctrl.Request{NamespacedName: s.key()})
		require.NoError(b, err)
		return time.Since(start)
	}
	times := map[*fixture][]time.Duration{}
	for range rounds {
		for _, s := range []*fixture{small, crowded, archive} {
			times[s] = append(times[s], timed(s))
		}
	}
	median := func(s *fixture) float64 { return slices.Sorted(slices.Values(times[s]))[rounds/2].Seconds() }
	recorded, err := snapshot.RecordOf(archive.controlPlane())
	require.NoError(b, err)
	require.NotEmpty(b, recorded, "the snapshots were never listed")

	b.ReportMetric(median(small)*1000, "ms/reconcile")
	b.ReportMetric(median(crowded)/median(small), "ratio-of-10000-to-300-machines")
	b.ReportMetric(median(archive)/median(small), "ratio-of-2000-to-5-snapshots")
	b.ReportMetric(times[archive][0].Seconds()*1000, "ms/reconcile-that-lists-2000-snapshots")
	b.ReportMetric(0, "ns/op") // The time of the whole benchmark is mostly setup.
}

// withoutControllers is a manager that never starts a controller, so that only the benchmark calls Reconcile.
type withoutControllers struct{ ctrl.Manager }

func (withoutControllers) Add(manager.Runnable) error { return nil }

// newSettledFixture returns a cluster with three servers and the given number of snapshots, which no operator reconciles.
func newSettledFixture(b *testing.B, snapshots int) *fixture {
	s := newFixture(b)
	s.scale(3)
	s.await("three servers", newOperator(s, &schedule{}).step, func() error { return s.settled(3, 0) })
	servers := list(s, &clusterv1.MachineList{}).Items
	var group errgroup.Group
	group.SetLimit(8)
	for i := range snapshots {
		var o fakek3s.SnapshotObject
		o.SetGroupVersionKind(snapshot.Kind)
		o.Spec.NodeName = servers[i%len(servers)].Name
		o.Name = fmt.Sprintf("etcd-snapshot-%s-%d", o.Spec.NodeName, i)
		o.Spec.SnapshotName, o.Spec.Location = o.Name, "file:///var/lib/rancher/k3s/server/db/snapshots/"+o.Name
		o.Status.ReadyToUse, o.Status.Size, o.Status.CreationTime = true, "1048576", metav1.NewTime(time.Now().Add(-time.Duration(i)*time.Minute))
		group.Go(func() error { return snapshotObjects{workload: s.name}.Create(background, o) })
	}
	require.NoError(b, group.Wait())
	announce := fmt.Appendf(nil, `{"metadata":{"annotations":{"etcd.k3s.cattle.io/local-snapshots-timestamp":%q}}}`, time.Now().Format(time.RFC3339))
	for i := range servers {
		node := &corev1.Node{Name: servers[i].Name}
		require.NoError(b, env.Client.Patch(background, node, client.RawPatch(types.MergePatchType, announce)))
	}
	return s
}

// fillCache adds Machines to a manager's cache until the cluster's namespace has the given number. Half are this cluster's
// workers, and half are servers of other clusters. They are not created in the API server, so that Cluster API ignores them.
func (s *fixture) fillCache(mgr ctrl.Manager, total int) {
	informer, err := mgr.GetCache().GetInformer(background, &clusterv1.Machine{})
	require.NoError(s, err)
	servers := list(s, &clusterv1.MachineList{}).Items
	for i := len(servers); i < total; i++ {
		machine := servers[0].DeepCopy()
		machine.Name, machine.OwnerReferences = fmt.Sprintf("other-%d", i), nil
		if i%2 == 0 {
			delete(machine.Labels, clusterv1.MachineControlPlaneLabel)
		} else {
			machine.Labels[clusterv1.ClusterNameLabel] = fmt.Sprintf("other-%d", i/6)
		}
		require.NoError(s, informer.(toolscache.SharedIndexInformer).GetIndexer().Add(machine))
	}
	cached := &clusterv1.MachineList{}
	require.NoError(s, mgr.GetClient().List(background, cached, client.InNamespace(s.name), client.UnsafeDisableDeepCopy))
	require.Len(s, cached.Items, total)
}
