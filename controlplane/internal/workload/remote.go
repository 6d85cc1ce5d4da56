package workload

import (
	"context"
	"errors"
	"fmt"
	"net/netip"

	coordinationv1 "k8s.io/api/coordination/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Remote is a [Cluster] that is reached through the cluster cache and the K3s supervisor.
type Remote struct {
	Cluster *clusterv1.Cluster
	Cache   clustercache.ClusterCache

	// NodeWatchers watch the server Nodes. [Remote.ServerNodes] starts them on each new connection.
	NodeWatchers []clustercache.Watcher

	// GetSupervisor returns the client for the K3s supervisor. Remote never closes that client.
	GetSupervisor func() (*k3s.Supervisor, error)

	// GetProber returns the prober for the etcd members.
	GetProber func() (*etcdprobe.Prober, error)
}

func (r *Remote) key() client.ObjectKey { return client.ObjectKeyFromObject(r.Cluster) }

// CACerts implements [Cluster].
func (r *Remote) CACerts(ctx context.Context) ([]byte, error) {
	return k3s.FetchCACerts(ctx, k3s.EndpointOf(r.Cluster))
}

// Connected implements [Cluster].
func (r *Remote) Connected(ctx context.Context) bool {
	_, err := r.Cache.GetClient(ctx, r.key())
	return err == nil
}

// Supervisor implements [Cluster].
func (r *Remote) Supervisor() (Supervisor, error) {
	supervisor, err := r.GetSupervisor()
	if err != nil {
		return nil, err
	}
	return supervisor, nil
}

// Server implements [Cluster].
func (r *Remote) Server(address netip.AddrPort) (Server, error) {
	supervisor, err := r.GetSupervisor()
	if err != nil {
		return nil, err
	}
	return supervisor.Server(address), nil
}

// ProbeMembers implements [Cluster].
func (r *Remote) ProbeMembers(ctx context.Context, members []k3s.Member, supervisors map[string]string) etcdprobe.Results {
	prober, err := r.GetProber()
	if err != nil {
		return etcdprobe.Skipped(members, err.Error())
	}
	return prober.Probe(ctx, members, supervisors)
}

// Tasks implements [Cluster].
func (r *Remote) Tasks(ctx context.Context) (runner nodetask.Runner, err error) {
	err = r.uncached(ctx, func(c client.Client) error {
		config, err := r.Cache.GetRESTConfig(ctx, r.key())
		if err == nil {
			runner = nodetask.NewRunner(config, c)
		}
		return err
	})
	return runner, err
}

// HealthyClient returns the cached client of a cluster, or an error if it has no connection or failed its last health probe.
// It sends no request, so unreachable clusters do not block a reconcile worker.
func HealthyClient(ctx context.Context, cache clustercache.ClusterCache, cluster client.ObjectKey) (client.Client, error) {
	if cache.GetHealthCheckingState(ctx, cluster).ConsecutiveFailures > 0 {
		return nil, errors.New("the last health probe of the workload cluster failed")
	}
	return cache.GetClient(ctx, cluster)
}

// ServerNodes implements [Cluster].
func (r *Remote) ServerNodes(ctx context.Context) ([]corev1.Node, error) {
	c, err := HealthyClient(ctx, r.Cache, r.key())
	if err != nil {
		return nil, err
	}
	for _, watcher := range r.NodeWatchers {
		if err := r.Cache.Watch(ctx, r.key(), watcher); err != nil {
			return nil, err
		}
	}
	nodes := &corev1.NodeList{}
	if err := c.List(ctx, nodes, client.HasLabels{k3s.ControlPlaneLabel}); err != nil {
		return nil, fmt.Errorf("listing the Nodes of Cluster %s: %w", r.Cluster.Name, err)
	}
	return nodes.Items, nil
}

// uncached calls request with a workload cluster client that reads directly from the API server.
func (r *Remote) uncached(ctx context.Context, request func(client.Client) error) error {
	c, err := r.Cache.GetUncachedClient(ctx, r.key())
	if err != nil {
		return fmt.Errorf("connecting to Cluster %s: %w", r.Cluster.Name, err)
	}
	return request(c)
}

// AllNodes implements [Cluster].
func (r *Remote) AllNodes(ctx context.Context) ([]corev1.Node, error) {
	nodes := &corev1.NodeList{}
	if err := r.uncached(ctx, func(c client.Client) error { return c.List(ctx, nodes) }); err != nil {
		return nil, fmt.Errorf("listing the Nodes of Cluster %s: %w", r.Cluster.Name, err)
	}
	return nodes.Items, nil
}

// LocalVolumes implements [Cluster].
func (r *Remote) LocalVolumes(ctx context.Context) (volumes []localvolume.Volume, err error) {
	err = r.uncached(ctx, func(c client.Client) error {
		volumes, err = localvolume.List(ctx, c)
		return err
	})
	return volumes, err
}

// ClusterUID returns the UID of the Namespace kube-system, for a caller that has no [Supervisor].
func (r *Remote) ClusterUID(ctx context.Context) (types.UID, error) {
	namespace := &corev1.Namespace{}
	err := r.uncached(ctx, func(c client.Client) error {
		return c.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, namespace)
	})
	return namespace.UID, err
}

// CreateNode implements [Cluster].
func (r *Remote) CreateNode(ctx context.Context, node *corev1.Node) error {
	return r.uncached(ctx, func(c client.Client) error { return c.Create(ctx, node) })
}

// PatchNode implements [Cluster].
func (r *Remote) PatchNode(ctx context.Context, before, after *corev1.Node) error {
	return r.uncached(ctx, func(c client.Client) error {
		return c.Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	})
}

// DeleteNode implements [Cluster].
func (r *Remote) DeleteNode(ctx context.Context, node *corev1.Node) error {
	if err := r.uncached(ctx, func(c client.Client) error { return client.IgnoreNotFound(c.Delete(ctx, node)) }); err != nil {
		return fmt.Errorf("deleting Node %s: %w", node.Name, err)
	}
	return nil
}

// EtcdLeaseHolder implements [Cluster]. The Lease is not cached, because K3s renews it every two seconds.
func (r *Remote) EtcdLeaseHolder(ctx context.Context) (string, error) {
	lease := &coordinationv1.Lease{}
	err := r.uncached(ctx, func(c client.Client) error {
		return c.Get(ctx, client.ObjectKey{Namespace: metav1.NamespaceSystem, Name: k3s.EtcdLease}, lease)
	})
	return ptr.Deref(lease.Spec.HolderIdentity, ""), err
}

// Snapshots implements [Cluster]. It reads from the API server instead of a cache. A watch on snapshots would account for a third
// of the memory that the operator needs for each cluster. The Node watch still shows when the snapshot list may have
// changed, because K3s then updates an annotation on the server's Node.
func (r *Remote) Snapshots(ctx context.Context, controlPlane *controlplanev1.KThreesControlPlane) (listed []snapshot.Snapshot, err error) {
	err = r.uncached(ctx, func(c client.Client) error {
		listed, err = snapshot.ListOf(ctx, c, controlPlane)
		return err
	})
	return listed, err
}

// NewestSnapshot implements [Cluster].
func (*Remote) NewestSnapshot(ctx context.Context, search snapshot.Search) (*snapshot.Snapshot, error) {
	search.RefuseLocal = true
	return search.Newest(ctx)
}

// etcdProxyKinds are the kinds of the etcd proxy's objects: the Addon in which K3s tracks the manifest, and its DaemonSet.
var etcdProxyKinds = []schema.GroupVersionKind{
	{Group: "k3s.cattle.io", Version: "v1", Kind: "Addon"},
	{Group: "apps", Version: "v1", Kind: "DaemonSet"},
}

// DeleteEtcdProxy implements [Cluster].
func (r *Remote) DeleteEtcdProxy(ctx context.Context) error {
	return r.uncached(ctx, func(c client.Client) error {
		for _, kind := range etcdProxyKinds {
			object := &unstructured.Unstructured{}
			object.SetGroupVersionKind(kind)
			object.SetNamespace(metav1.NamespaceSystem)
			object.SetName("etcd-proxy")
			switch err := c.Delete(ctx, object); {
			case apierrors.IsNotFound(err) || meta.IsNoMatchError(err):
				// If the Addon does not exist, K3s did not install the etcd proxy. Stop here, because a DaemonSet with the same
				// name would belong to the user.
				return nil
			case err != nil:
				return fmt.Errorf("deleting %s %s: %w", kind.Kind, object.GetName(), err)
			}
		}
		return nil
	})
}
