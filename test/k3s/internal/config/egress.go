package config

import "fmt"

// The values of egress-selector-mode, which selects the connections of kube-apiserver that use the agents' tunnels.
const (
	// EgressDisabled uses no tunnels.
	EgressDisabled = "disabled"
	// EgressAgent tunnels only to kubelets.
	EgressAgent = "agent"
	// EgressPod also tunnels to a node's Pods, and to the ports that its host-network Pods declare.
	EgressPod = "pod"
	// EgressCluster also tunnels to the cluster CIDRs, and to every port of a node.
	EgressCluster = "cluster"
)

const (
	// ClusterEgressLabel marks a Node whose agent accepts more than kubelet connections through its tunnels.
	ClusterEgressLabel = "egress.k3s.io/cluster"
	// KubeletPort is the kubelet's default port.
	KubeletPort = 10250
	// StreamServerPort is the port of containerd's streaming server, which K3s routes like the kubelet's.
	StreamServerPort = "10010"
)

// TunnelsToPods reports whether connections to Pods use the tunnels.
func (c *Critical) TunnelsToPods() bool {
	return c.EgressSelectorMode == EgressCluster || c.EgressSelectorMode == EgressPod
}

func checkEgressMode(mode string) error {
	switch mode {
	case EgressDisabled, EgressAgent, EgressPod, EgressCluster:
		return nil
	default:
		return fmt.Errorf("invalid egress-selector-mode %s", mode)
	}
}
