package integration

import (
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/types"
)

// hostingNode stands in for the volume provisioner, the load balancer controller, the scheduler, the kubelet and kube-proxy of
// one namespace. It acts only when a test calls sync. It runs no script, but reads the same variables and mounts as the scripts.
type hostingNode struct {
	*fixture
	endpoint *serviceEndpoint
	api      http.Handler

	// cordoned keeps new Pods pending. probesTimeOut makes running servers unready. endpointDown drops all backends.
	cordoned, probesTimeOut, endpointDown bool

	// ingress returns the address of the nth load balancer, or nil if it must stay pending.
	ingress   func(n int) *corev1.LoadBalancerIngress
	balancers int

	// datastores is keyed by the name of a PersistentVolume, or by the endpoint of a database.
	datastores map[string]*datastore
	sandboxes  map[types.UID]*sandbox

	// started lists the name of every Pod that was scheduled, in order.
	started []string
}

func newHostingNode(s *fixture) *hostingNode {
	n := &hostingNode{
		fixture: s, endpoint: newServiceEndpoint(s), api: workloadAPI(s, s.name), ingress: ipIngress, datastores: map[string]*datastore{},
	}
	s.Cleanup(n.powerOff)
	return n
}

// ipIngress returns an address that is reserved for documentation. Servers advertise it, but no client connects to it.
func ipIngress(n int) *corev1.LoadBalancerIngress {
	return &corev1.LoadBalancerIngress{IP: fmt.Sprintf("198.51.100.%d", n)}
}

func (n *hostingNode) sync(secrets map[string]map[string][]byte) {
	n.Helper()
	n.syncPods(n.syncClaims(), secrets)
	n.syncServices()
}

func (n *hostingNode) powerOff() {
	for _, b := range n.sandboxes {
		b.stop(nil)
	}
	n.sandboxes = nil
}

func (n *hostingNode) datastore(name string) *datastore {
	if n.datastores[name] == nil {
		n.datastores[name] = &datastore{}
	}
	return n.datastores[name]
}

// running returns the sandboxes in which K3s is running, sorted by name.
func (n *hostingNode) running() []*sandbox {
	sorted := slices.SortedFunc(maps.Values(n.sandboxes), func(a, b *sandbox) int { return strings.Compare(a.pod.Name, b.pod.Name) })
	return slices.DeleteFunc(sorted, func(b *sandbox) bool { return b.server == nil })
}

// syncClaims gives an empty volume to each claim that names none, and returns the bound claims by name.
func (n *hostingNode) syncClaims() map[string]*corev1.PersistentVolumeClaim {
	bound := map[string]*corev1.PersistentVolumeClaim{}
	for _, claim := range list(n.fixture, &corev1.PersistentVolumeClaimList{}).Items {
		var err error
		if claim.Spec.VolumeName == "" {
			claim.Spec.VolumeName = "pvc-" + string(claim.UID)
			err = n.env.Client.Update(background, &claim)
		}
		if err == nil && claim.Status.Phase != corev1.ClaimBound {
			claim.Status.Phase = corev1.ClaimBound
			err = n.env.Client.Status().Update(background, &claim)
		}
		if n.requireWritten(err); err == nil {
			bound[claim.Name] = &claim
		}
	}
	return bound
}

// syncServices assigns addresses to load balancers, and routes the endpoint to the ready Pods that its Service selects.
func (n *hostingNode) syncServices() {
	var backends []*agentlessServer
	for _, service := range list(n.fixture, &corev1.ServiceList{}).Items {
		if service.Spec.Type == corev1.ServiceTypeLoadBalancer && len(service.Status.LoadBalancer.Ingress) == 0 {
			if ingress := n.ingress(n.balancers + 1); ingress != nil {
				n.balancers++
				service.Status.LoadBalancer.Ingress = []corev1.LoadBalancerIngress{*ingress}
				n.requireWritten(n.env.Client.Status().Update(background, &service))
			}
			continue
		}
		port := service.Spec.Ports[0]
		if n.endpointDown || service.Name != hostedName || port.Port != n.endpoint.port || port.TargetPort.IntValue() != 6443 {
			continue
		}
		for _, b := range n.running() {
			if b.ready && labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(b.pod.Labels)) {
				backends = append(backends, b.server)
			}
		}
	}
	n.endpoint.setBackends(backends)
}
