// Package servicelb finds the ports that a Service of type LoadBalancer must not use in a K3s cluster.
//
// ServiceLB, the default load balancer of K3s, opens a Service's port on every Node, including the servers. It reserves no port, so a
// Service on port 6443 takes over the cluster's own API. It ignores Services that have a loadBalancerClass.
package servicelb

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// PodLabel marks the Pods with which ServiceLB opens a Service's ports.
const PodLabel = "svccontroller.k3s.cattle.io/svcname"

// nodePorts lists the TCP ports of SSH, etcd, the embedded registry, the supervisor, kube-apiserver, containerd, and the kubelet and
// the other Kubernetes components.
var nodePorts = []int32{22, 2379, 2380, 2381, 2382, 5001, 6443, 6444, 10010, 10248, 10249, 10250, 10256, 10257, 10258, 10259}

// Ports holds the ports that are in use. The zero value describes a cluster without ServiceLB.
type Ports struct {
	// Assumed is true if ServiceLB may be disabled, because no Service shows which load balancer the cluster has.
	Assumed bool

	enabled  bool
	services []int32
}

// Read returns the ports of a cluster whose API server has the given version. It sends requests only if that is a version of K3s.
func Read(ctx context.Context, reader client.Reader, version string) (Ports, error) {
	if !strings.Contains(version, "+k3s") {
		return Ports{}, nil
	}
	pods, services := &corev1.PodList{}, &corev1.ServiceList{}
	if err := reader.List(ctx, pods, client.HasLabels{PodLabel}, client.Limit(1)); err != nil {
		return Ports{}, fmt.Errorf("listing the Pods of ServiceLB: %w", err)
	}
	if err := reader.List(ctx, services); err != nil {
		return Ports{}, fmt.Errorf("listing the Services of all namespaces: %w", err)
	}
	p := Ports{enabled: true, Assumed: len(pods.Items) == 0}
	for i := range services.Items {
		service := &services.Items[i]
		if service.Spec.Type != corev1.ServiceTypeLoadBalancer || service.Spec.LoadBalancerClass != nil {
			continue
		}
		if p.Assumed && len(service.Status.LoadBalancer.Ingress) > 0 {
			// A different load balancer has provided this address.
			return Ports{}, nil
		}
		for _, port := range service.Spec.Ports {
			if port.Protocol == corev1.ProtocolTCP {
				p.services = append(p.services, port.Port)
			}
		}
	}
	return p, nil
}

// User says what uses a port on the Nodes, or returns "" if a new Service may have it. It names no Service, because that may belong
// to a different tenant.
func (p Ports) User(port int32) string {
	switch {
	case p.enabled && slices.Contains(nodePorts, port):
		return "the Nodes themselves"
	case slices.Contains(p.services, port):
		return "a different Service"
	}
	return ""
}
