package cloud

import (
	"cmp"
	"context"
	"net"
	"net/netip"
	"slices"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	discoveryv1 "k8s.io/api/discovery/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/handler"

	"github.com/capk3s/capk3s/test/sandbox/proxy"
)

// AddressAnnotation requests an address for a Service's load balancer. It takes precedence over spec.loadBalancerIP.
const AddressAnnotation = "sandbox.infrastructure.cluster.x-k8s.io/load-balancer-ip"

// addressRetryInterval is how often a Service asks again for an address that is unavailable.
const addressRetryInterval = time.Second

// LoadBalancer gives each Service of type LoadBalancer an address, and forwards its TCP ports to the ready endpoints in turn.
// Connections stay open when their endpoint is removed, as they do with kube-proxy.
type LoadBalancer struct {
	Client client.Client
	// Pool must hold addresses that this process can listen on.
	Pool *Pool

	// frontends needs no lock, because the controller has one worker.
	frontends map[client.ObjectKey]*frontend
}

// frontend is the load balancer of one Service.
type frontend struct {
	service types.UID
	address netip.Addr
	// proxies has one entry for each port of the Service.
	proxies map[int32]*proxy.Proxy
}

// SetupWithManager registers the controller.
func (l *LoadBalancer) SetupWithManager(mgr ctrl.Manager) error {
	l.frontends = map[client.ObjectKey]*frontend{}
	serviceOf := func(_ context.Context, slice client.Object) []ctrl.Request {
		name := slice.GetLabels()[discoveryv1.LabelServiceName]
		return []ctrl.Request{{Namespace: slice.GetNamespace(), Name: name}}
	}
	return ctrl.NewControllerManagedBy(mgr).For(&corev1.Service{}).
		Watches(&discoveryv1.EndpointSlice{}, handler.EnqueueRequestsFromMapFunc(serviceOf)).
		Complete(l)
}

// Close closes all load balancers and releases their addresses. The manager must have stopped.
func (l *LoadBalancer) Close() {
	for key := range l.frontends {
		l.remove(key)
	}
}

// Reconcile opens, updates or closes the load balancer of a Service.
func (l *LoadBalancer) Reconcile(ctx context.Context, req ctrl.Request) (ctrl.Result, error) {
	service := &corev1.Service{}
	if err := l.Client.Get(ctx, req.NamespacedName, service); client.IgnoreNotFound(err) != nil {
		return ctrl.Result{}, err
	}
	if service.Spec.Type != corev1.ServiceTypeLoadBalancer || !service.DeletionTimestamp.IsZero() {
		l.remove(req.NamespacedName)
		return ctrl.Result{}, nil
	}
	front, err := l.frontendOf(service)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Waiting for an address", "reason", err.Error())
		return ctrl.Result{RequeueAfter: addressRetryInterval}, l.report(ctx, service, nil)
	}
	list := &discoveryv1.EndpointSliceList{}
	err = l.Client.List(ctx, list, client.InNamespace(service.Namespace), client.MatchingLabels{discoveryv1.LabelServiceName: service.Name})
	if err != nil {
		return ctrl.Result{}, err
	}
	if err := front.forward(service.Spec.Ports, list.Items); err != nil {
		return ctrl.Result{}, err
	}
	return ctrl.Result{}, l.report(ctx, service, []corev1.LoadBalancerIngress{{IP: front.address.String()}})
}

// frontendOf returns the Service's frontend. It replaces the frontend if the Service was created again or requests a different address.
func (l *LoadBalancer) frontendOf(service *corev1.Service) (*frontend, error) {
	key := client.ObjectKeyFromObject(service)
	requested := cmp.Or(service.Annotations[AddressAnnotation], service.Spec.LoadBalancerIP)
	if front := l.frontends[key]; front != nil && front.service == service.UID && (requested == "" || requested == front.address.String()) {
		return front, nil
	}
	l.remove(key)
	address, err := l.Pool.acquire(requested)
	if err != nil {
		return nil, err
	}
	l.frontends[key] = &frontend{service: service.UID, address: address, proxies: map[int32]*proxy.Proxy{}}
	return l.frontends[key], nil
}

func (l *LoadBalancer) remove(key client.ObjectKey) {
	front := l.frontends[key]
	if front == nil {
		return
	}
	for _, p := range front.proxies {
		p.Close()
	}
	l.Pool.release(front.address)
	delete(l.frontends, key)
}

func (l *LoadBalancer) report(ctx context.Context, service *corev1.Service, ingress []corev1.LoadBalancerIngress) error {
	if slices.EqualFunc(service.Status.LoadBalancer.Ingress, ingress, func(a, b corev1.LoadBalancerIngress) bool { return a.IP == b.IP }) {
		return nil
	}
	service.Status.LoadBalancer.Ingress = ingress
	return l.Client.Status().Update(ctx, service)
}

// forward listens on exactly the given TCP ports, and updates their backends.
func (f *frontend) forward(ports []corev1.ServicePort, endpointSlices []discoveryv1.EndpointSlice) error {
	for number, p := range f.proxies {
		if !slices.ContainsFunc(ports, func(port corev1.ServicePort) bool { return port.Port == number }) {
			p.Close()
			delete(f.proxies, number)
		}
	}
	for _, port := range ports {
		if port.Protocol != corev1.ProtocolTCP {
			continue
		}
		if f.proxies[port.Port] == nil {
			p, err := proxy.Listen(hostPort(f.address.String(), port.Port))
			if err != nil {
				return err
			}
			f.proxies[port.Port] = p
		}
		f.proxies[port.Port].Redirect(readyEndpoints(endpointSlices, port.Name))
	}
	return nil
}

// readyEndpoints returns host:port for each ready endpoint of the named port. If a Service has publishNotReadyAddresses, the
// EndpointSlice controller marks all its endpoints as ready.
func readyEndpoints(endpointSlices []discoveryv1.EndpointSlice, portName string) []string {
	var ready []string
	for _, slice := range endpointSlices {
		for _, port := range slice.Ports {
			if ptr.Deref(port.Name, "") != portName || port.Port == nil {
				continue
			}
			for _, endpoint := range slice.Endpoints {
				if ptr.Deref(endpoint.Conditions.Ready, true) {
					ready = append(ready, hostPort(endpoint.Addresses[0], *port.Port))
				}
			}
		}
	}
	return ready
}

func hostPort(host string, port int32) string { return net.JoinHostPort(host, strconv.Itoa(int(port))) }
