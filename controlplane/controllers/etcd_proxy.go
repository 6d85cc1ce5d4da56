package controllers

import (
	"context"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/internal/legacy"
)

// etcdProxy is the name of what the servers of cluster-api-k3s apply at each start from a manifest on their disk: K3s'
// record of the manifest, and the DaemonSet in it.
const etcdProxy = "etcd-proxy"

var etcdProxyKinds = []schema.GroupVersionKind{
	{Group: "k3s.cattle.io", Version: "v1", Kind: "Addon"},
	{Group: "apps", Version: "v1", Kind: "DaemonSet"},
}

// removeEtcdProxy deletes the proxy to etcd together with the last server that cluster-api-k3s made. It does no harm if it
// stays, so nothing waits for this.
func (r *Reconciler) removeEtcdProxy(ctx context.Context, s *scope, released *clusterv1.Machine) {
	older := s.machines.Filter(s.isOlderProviders)
	if len(older) != 1 || older[released.Name] == nil || !s.workload.ready {
		return
	}
	log := ctrl.LoggerFrom(ctx)
	workloadClient, err := r.ClusterCache.GetUncachedClient(ctx, client.ObjectKeyFromObject(s.cluster))
	if err != nil {
		log.Info("The etcd proxy of cluster-api-k3s stays in the workload cluster", "cause", err.Error())
		return
	}
	for _, kind := range etcdProxyKinds {
		object := &unstructured.Unstructured{}
		object.SetGroupVersionKind(kind)
		object.SetNamespace(metav1.NamespaceSystem)
		object.SetName(etcdProxy)
		switch err := workloadClient.Delete(ctx, object); {
		case apierrors.IsNotFound(err) || meta.IsNoMatchError(err):
			// Without K3s' record a DaemonSet of this name is somebody else's.
			return
		case err != nil:
			log.Info("The etcd proxy of cluster-api-k3s stays in the workload cluster", "kind", kind.Kind, "cause", err.Error())
			return
		}
	}
}

// isOlderProviders reports whether cluster-api-k3s made a server: it assigned no role.
func (s *scope) isOlderProviders(machine *clusterv1.Machine) bool {
	config := s.configs[machine.Name]
	return config != nil && legacy.BootstrapRole(config) == ""
}
