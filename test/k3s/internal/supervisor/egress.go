package supervisor

import (
	"context"
	"net"
	"net/http"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// connect answers a CONNECT request. With egress-selector-mode "pod", K3s forwards a connection for the address of another Node
// to that Node's agent. If the agent rejects it, the client has already received status 200, and then reads EOF.
func (s *Supervisor) connect(w http.ResponseWriter, r *http.Request, who *identity) {
	if node, rejects := s.rejectingAgent(r.Context(), r.Host); rejects {
		// The emulator's sessions carry no data, so a connection through one ends at once.
		_, port, _ := net.SplitHostPort(r.Host)
		r.Host = net.JoinHostPort(node, port)
	}
	s.tunnel.dial(w, r, who)
}

// rejectingAgent returns the name of the Node whose agent would receive and reject a connection to the address. It follows
// dialBackend in K3s' pkg/daemons/control/tunnel.go, and authorized in pkg/agent/tunnel/tunnel.go.
func (s *Supervisor) rejectingAgent(ctx context.Context, address string) (name string, rejects bool) {
	host, port, err := net.SplitHostPort(address)
	kube := s.Kube()
	if err != nil || kube == nil || s.control.EgressSelectorMode != "pod" {
		return "", false
	}
	nodes, err := kube.CoreV1().Nodes().List(ctx, metav1.ListOptions{})
	if err != nil {
		return "", false
	}
	i := slices.IndexFunc(nodes.Items, func(node corev1.Node) bool {
		return slices.ContainsFunc(node.Status.Addresses, func(a corev1.NodeAddress) bool {
			return a.Address == host && (a.Type == corev1.NodeInternalIP || a.Type == corev1.NodeExternalIP)
		})
	})
	if i < 0 {
		return "", false
	}
	node := nodes.Items[i]
	isKubelet := port == strconv.Itoa(int(node.Status.DaemonEndpoints.KubeletEndpoint.Port))
	if isKubelet || node.Name == s.control.ServerNodeName || !s.tunnel.hasSession(node.Name) {
		return "", false
	}
	pods, err := kube.CoreV1().Pods(metav1.NamespaceAll).List(ctx, metav1.ListOptions{FieldSelector: "spec.nodeName=" + node.Name})
	return node.Name, err != nil || !slices.ContainsFunc(pods.Items, func(pod corev1.Pod) bool { return declaresHostPort(pod, port) })
}

// declaresHostPort reports whether a Pod uses the host's network and declares the TCP port.
func declaresHostPort(pod corev1.Pod, port string) bool {
	return pod.Spec.HostNetwork && slices.ContainsFunc(pod.Spec.Containers, func(c corev1.Container) bool {
		return slices.ContainsFunc(c.Ports, func(p corev1.ContainerPort) bool {
			return p.Protocol == corev1.ProtocolTCP && strconv.Itoa(int(p.ContainerPort)) == port
		})
	})
}
