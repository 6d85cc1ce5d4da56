package hosted

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	corev1ac "k8s.io/client-go/applyconfigurations/core/v1"
	netutils "k8s.io/utils/net"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// serverPort is the port on which K3s listens in the Pods.
const serverPort = 6443

// serviceNames returns the name of the endpoint's Service, followed by those of the servers' own Services.
//
// A worker opens one tunnel for each advertised address, and servers do not share tunnels. So several servers each need an address,
// while a single server advertises the endpoint's. A server keeps its own Service while it is alone or stopped, because a
// different address would need a restart.
func (f *facts) serviceNames() []string {
	names := []string{f.name()}
	for ordinal := range cmp.Or(f.replicas(), maxReplicas) {
		existing := f.services[f.serverName(ordinal)]
		deleted := existing == nil || !existing.DeletionTimestamp.IsZero()
		if f.replicas() <= 1 && deleted {
			break
		}
		names = append(names, f.serverName(ordinal))
	}
	return names
}

// unusedServices returns the Services of servers that have been removed.
func (f *facts) unusedServices() (unused []*corev1.Service) {
	needed := f.serviceNames()
	for ordinal := range maxReplicas {
		name := f.serverName(ordinal)
		running := slices.ContainsFunc(f.pods, func(pod server) bool { return pod.ordinal == ordinal })
		if service := f.services[name]; service != nil && service.DeletionTimestamp.IsZero() && !running && !slices.Contains(needed, name) {
			unused = append(unused, service)
		}
	}
	return unused
}

func (f *facts) serviceType() corev1.ServiceType {
	return cmp.Or(f.spec().Service.Type, corev1.ServiceTypeLoadBalancer)
}

func (f *facts) servicePort() int32 { return cmp.Or(f.spec().ControlPlaneEndpoint.Port, serverPort) }

// advertisePort returns the port at which workers reach the advertised addresses.
func (f *facts) advertisePort() int32 { return cmp.Or(f.spec().Service.NodePort, f.servicePort()) }

func (f *facts) serviceAnnotations(name string) map[string]string {
	annotations := map[string]string{}
	maps.Copy(annotations, f.spec().Service.Annotations)
	if name == f.name() {
		maps.Copy(annotations, f.spec().Service.EndpointAnnotations)
	}
	return annotations
}

func (f *facts) desiredService(name string, options *PodOptions) *corev1ac.ServiceApplyConfiguration {
	port := corev1ac.ServicePort().WithName("https").WithProtocol(corev1.ProtocolTCP).WithPort(f.servicePort()).WithTargetPort(intstr.FromInt32(serverPort))
	if nodePort := f.spec().Service.NodePort; nodePort != 0 {
		port.WithNodePort(nodePort)
	}
	spec := corev1ac.ServiceSpec().WithType(f.serviceType()).WithPorts(port).WithSelector(f.labels())
	if class := f.loadBalancerClass(name, options); class != "" {
		spec.WithLoadBalancerClass(class)
	}
	if name != f.name() {
		// Workers open their tunnels before the server is ready, so that it can reach them with its first request.
		spec.WithSelector(map[string]string{appsv1.StatefulSetPodNameLabel: name}).WithPublishNotReadyAddresses(true)
	}
	return corev1ac.Service(name, f.cluster.Namespace).WithLabels(f.labels()).WithAnnotations(f.serviceAnnotations(name)).
		WithOwnerReferences(f.ownerReference()).WithSpec(spec)
}

// addressOf returns the IP address and the host name of a Service. Either may be empty. Of a dual-stack load balancer's
// addresses, it prefers one in the family of the first Service range, because kube-apiserver can advertise no other.
func (f *facts) addressOf(name string) (ip, hostname string) {
	service := f.services[name]
	if service == nil || service.Spec.Type != f.serviceType() {
		return "", ""
	}
	if service.Spec.Type == corev1.ServiceTypeClusterIP {
		return service.Spec.ClusterIP, ""
	}
	firstRange, _, _ := strings.Cut(f.k3sSpec().ServerConfig.ServiceCidr[0], ",")
	preferred := ""
	for _, ingress := range service.Status.LoadBalancer.Ingress {
		if netutils.IsIPv6String(ingress.IP) == netutils.IsIPv6CIDRString(firstRange) {
			preferred = cmp.Or(preferred, ingress.IP)
		}
		ip, hostname = cmp.Or(ip, ingress.IP), cmp.Or(hostname, ingress.Hostname)
	}
	return cmp.Or(preferred, ip), hostname
}

// addresses returns the IP address that each server advertises, or why an address is not known.
func (f *facts) addresses() ([]string, *refusal.Error) {
	names := f.serviceNames()
	count := max(f.replicas(), 1)
	if given := f.spec().Service.AdvertiseAddresses; len(given) >= count {
		return given[:count], nil
	}
	if len(names) > 1 {
		names = names[1:]
	}
	var addresses []string
	for _, name := range names[:count] {
		switch ip, hostname := f.addressOf(name); {
		case ip != "":
			addresses = append(addresses, ip)
		case hostname != "":
			return nil, refusal.New(controlplanev1.WaitingForAddressReason, "Service %s has only the host name %s, but a server can advertise "+
				"only an IP address. Give the load balancer a fixed IP address, and set it in spec.service.advertiseAddresses", name, hostname)
		default:
			return nil, waitingForAddress(name)
		}
	}
	return addresses, nil
}

func waitingForAddress(service string) *refusal.Error {
	return refusal.Wait(controlplanev1.WaitingForAddressReason,
		"Waiting for Service %s to get an address. If the management cluster has no load balancer, set spec.service.type to NodePort", service)
}

// defaultEndpoint returns the value for a spec.controlPlaneEndpoint without a host. It is not valid until the Service has an address.
func (f *facts) defaultEndpoint() clusterv1.APIEndpoint {
	if endpoint := f.cluster.Spec.ControlPlaneEndpoint; endpoint.IsValid() && f.evidence() != "" {
		// The field was removed, for example by kubectl replace, and the workers use this endpoint.
		return endpoint
	}
	ip, hostname := f.addressOf(f.name())
	if given := f.spec().Service.AdvertiseAddresses; len(given) > 0 && len(f.serviceNames()) == 1 {
		ip, hostname = given[0], ""
	}
	return clusterv1.APIEndpoint{Host: cmp.Or(hostname, ip), Port: f.advertisePort()}
}

// withEndpoint returns a shallow copy of the Cluster with the control plane's endpoint. Cluster API copies the endpoint only after
// the initialization, which needs it earlier.
func (f *facts) withEndpoint() *clusterv1.Cluster {
	cluster := *f.cluster
	cluster.Spec.ControlPlaneEndpoint = f.spec().ControlPlaneEndpoint
	return &cluster
}
