package k3s

import (
	"fmt"
	"net"
	"strconv"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

// Endpoint is the address of a cluster's control plane.
type Endpoint struct {
	// Host is a name or an IP address; an IPv6 address has no brackets.
	Host string

	// Port is the port of the supervisor and the kube-apiserver.
	Port int32
}

// EndpointOf returns the control plane endpoint of a Cluster, whose host may be an IPv6 address with or without
// brackets.
func EndpointOf(cluster *clusterv1.Cluster) Endpoint {
	endpoint := cluster.Spec.ControlPlaneEndpoint
	host := strings.TrimSuffix(strings.TrimPrefix(endpoint.Host, "["), "]")
	return Endpoint{Host: host, Port: endpoint.Port}
}

// String returns the address as host:port, with an IPv6 address in brackets.
func (e Endpoint) String() string {
	return net.JoinHostPort(e.Host, strconv.Itoa(int(e.Port)))
}

// MissingNameMessage returns the condition message for server certificates that do not include the endpoint's host.
func (e Endpoint) MissingNameMessage() string {
	return fmt.Sprintf("The servers' certificates do not include the control plane endpoint %[1]s, so no new server can join. "+
		"Set spec.controlPlaneEndpoint of the Cluster back to its previous value, "+
		"add %[1]s to spec.kthreesConfigSpec.serverConfig.tlsSan, wait for the rollout, and then change the endpoint. "+
		"If the previous endpoint no longer exists, add %[1]s to tls-san in %[2]s on each server and restart K3s", e.Host, ConfigPath)
}

// URL returns the address as https://host:port, with an IPv6 address in brackets.
func (e Endpoint) URL() string {
	return "https://" + e.String()
}
