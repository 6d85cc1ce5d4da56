package agent

import (
	"context"
	"net"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/capk3s/capk3s/test/k3s/internal/config"
)

// authorizer decides which addresses servers may connect to through the tunnels. It follows authorized in K3s'
// pkg/agent/tunnel/tunnel.go.
type authorizer struct {
	cfg     *config.Config
	control *config.Control
	kube    kubernetes.Interface
	// hasNode is false for a server with disable-agent, which accepts only kubelet connections in every mode.
	hasNode bool
}

func (a authorizer) allows(ctx context.Context, protocol, address string) bool {
	host, port, err := net.SplitHostPort(address)
	if err != nil || protocol != "tcp" {
		return false
	}
	if (host == "127.0.0.1" || host == "::1") && (port == strconv.Itoa(config.KubeletPort) || port == config.StreamServerPort) {
		return true
	}
	ip := net.ParseIP(host)
	if ip == nil || !a.hasNode {
		return false
	}
	isNodeIP := slices.ContainsFunc(a.cfg.NodeIPs, ip.Equal)
	switch a.control.EgressSelectorMode {
	case config.EgressCluster:
		return isNodeIP || slices.ContainsFunc(a.control.ClusterIPRanges, func(cidr *net.IPNet) bool { return cidr.Contains(ip) })
	case config.EgressPod:
		return slices.ContainsFunc(a.pods(ctx), func(pod corev1.Pod) bool {
			if pod.Spec.HostNetwork {
				return isNodeIP && declaresPort(pod, port)
			}
			return slices.Contains(pod.Status.PodIPs, corev1.PodIP{IP: host})
		})
	default:
		return false
	}
}

// pods returns the node's Pods that are not being deleted, or nil if they cannot be listed. K3s watches them instead.
func (a authorizer) pods(ctx context.Context) []corev1.Pod {
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	list, err := a.kube.CoreV1().Pods(metav1.NamespaceAll).List(ctx, metav1.ListOptions{
		FieldSelector: "spec.nodeName=" + a.cfg.NodeName, ResourceVersion: "0",
	})
	if err != nil {
		return nil
	}
	return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.DeletionTimestamp != nil })
}

// declaresPort reports whether a container of the Pod declares the TCP port.
func declaresPort(pod corev1.Pod, port string) bool {
	return slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool {
			return p.Protocol == corev1.ProtocolTCP && strconv.Itoa(int(p.ContainerPort)) == port
		})
	})
}
