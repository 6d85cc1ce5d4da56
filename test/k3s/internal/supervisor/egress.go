package supervisor

import (
	"context"
	"net"
	"strconv"
	"sync"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/tools/cache"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// egressRoutes maps the addresses of Nodes and Pods to their Nodes. It follows K3s' pkg/daemons/control/tunnel.go.
type egressRoutes struct {
	mu sync.RWMutex
	// owners has the IP address as its key. The last Node or Pod that changed owns an address.
	owners map[string]addressOwner
	// clusterEgress has an entry for each Node, which is true if its agent accepts more than kubelet connections.
	clusterEgress map[string]bool
}

// addressOwner is the Node that has an address, or runs the Pod that has it. kubeletPort is empty for a Pod.
type addressOwner struct{ node, kubeletPort string }

// destination describes the target of a CONNECT request. The zero value is an address outside the cluster.
type destination struct {
	node                   string
	kubelet, clusterEgress bool
}

func newEgressRoutes() *egressRoutes {
	return &egressRoutes{owners: map[string]addressOwner{}, clusterEgress: map[string]bool{}}
}

// lookup treats every host that is not an IP address as the name of a Node.
func (e *egressRoutes) lookup(host, port string) destination {
	if net.ParseIP(host) == nil {
		return destination{node: host, kubelet: true}
	}
	e.mu.RLock()
	defer e.mu.RUnlock()
	owner, found := e.owners[host]
	if !found {
		return destination{}
	}
	return destination{
		node:          owner.node,
		kubelet:       owner.kubeletPort != "" && (port == owner.kubeletPort || port == config.StreamServerPort),
		clusterEgress: e.clusterEgress[owner.node],
	}
}

// watch keeps the routes current until the context ends. Pods are watched only in the modes that tunnel to them.
func (e *egressRoutes) watch(ctx context.Context, kube kubernetes.Interface, control *config.Control) error {
	if control.EgressSelectorMode == config.EgressDisabled {
		return nil
	}
	factory := informers.NewSharedInformerFactory(kube, 0)
	if err := onChange(factory.Core().V1().Nodes().Informer(), e.setNode); err != nil {
		return err
	}
	if control.TunnelsToPods() {
		if err := onChange(factory.Core().V1().Pods().Informer(), e.setPod); err != nil {
			return err
		}
	}
	factory.Start(ctx.Done())
	return nil
}

func onChange[T corev1.Node | corev1.Pod](informer cache.SharedIndexInformer, handle func(*T)) error {
	_, err := informer.AddEventHandler(cache.ResourceEventHandlerFuncs{
		AddFunc:    func(object any) { handle(object.(*T)) },
		UpdateFunc: func(_, object any) { handle(object.(*T)) },
	})
	return err
}

func (e *egressRoutes) setNode(node *corev1.Node) {
	e.mu.Lock()
	defer e.mu.Unlock()
	_, e.clusterEgress[node.Name] = node.Labels[config.ClusterEgressLabel]
	kubeletPort := strconv.Itoa(int(node.Status.DaemonEndpoints.KubeletEndpoint.Port))
	for _, address := range node.Status.Addresses {
		switch {
		case address.Type != corev1.NodeInternalIP && address.Type != corev1.NodeExternalIP:
		case node.DeletionTimestamp != nil:
			delete(e.owners, address.Address)
		default:
			e.owners[address.Address] = addressOwner{node: node.Name, kubeletPort: kubeletPort}
		}
	}
}

// setPod adds a Pod's addresses. As in K3s, they stay until a different Pod has them.
func (e *egressRoutes) setPod(pod *corev1.Pod) {
	if pod.Spec.HostNetwork || pod.DeletionTimestamp != nil {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	for _, ip := range pod.Status.PodIPs {
		e.owners[ip.IP] = addressOwner{node: pod.Spec.NodeName}
	}
}
