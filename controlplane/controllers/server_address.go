package controllers

import (
	"errors"
	"net/netip"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// supervisorAddress returns the address at which the other servers reach a server's supervisor.
func supervisorAddress(node *corev1.Node, config k3s.Config, endpoint k3s.Endpoint) (netip.AddrPort, error) {
	port, err := strconv.ParseUint(config.Effective("https-listen-port"), 10, 16)
	if err != nil {
		return netip.AddrPort{}, errors.New("the setting https-listen-port is not a port number")
	}
	address := boundAddress(config)
	if !address.IsValid() {
		address = nodeAddress(node, endpoint)
	}
	if !address.IsValid() {
		return netip.AddrPort{}, errors.New("the Node has no IP address")
	}
	return netip.AddrPortFrom(address, uint16(port)), nil
}

// boundAddress returns the only address on which a server's supervisor listens, or the zero value if it listens on all.
func boundAddress(config k3s.Config) netip.Addr {
	if bound, err := netip.ParseAddr(config.Effective("bind-address")); err == nil && !bound.IsUnspecified() {
		return bound
	}
	return netip.Addr{}
}

// nodeAddress selects one of a Node's IP addresses, or returns the zero value if it has none.
//
// A cloud controller manager can report only external addresses, several networks and families in any order, and a virtual IP that
// moves between servers. The address of the etcd member is preferred, because the servers already reach each other there.
func nodeAddress(node *corev1.Node, endpoint k3s.Endpoint) netip.Addr {
	member, _ := netip.ParseAddr(node.Annotations[k3s.EtcdNodeAddressAnnotation])
	internal, external := addressesOfType(node, corev1.NodeInternalIP), addressesOfType(node, corev1.NodeExternalIP)
	if slices.Contains(internal, member) || slices.Contains(external, member) {
		return member
	}
	addresses := internal
	if len(addresses) == 0 {
		addresses = external
	}
	if len(addresses) == 0 {
		return netip.Addr{}
	}
	// The endpoint's address is a virtual IP only if the Node has a second one of its kind.
	shared, _ := netip.ParseAddr(endpoint.Host)
	own := slices.IndexFunc(addresses, func(ip netip.Addr) bool { return ip != shared && ip.Is4() == addresses[0].Is4() })
	return addresses[max(own, 0)]
}

func addressesOfType(node *corev1.Node, addressType corev1.NodeAddressType) (addresses []netip.Addr) {
	for _, address := range node.Status.Addresses {
		if ip, err := netip.ParseAddr(address.Address); err == nil && address.Type == addressType && !ip.IsLinkLocalUnicast() {
			addresses = append(addresses, ip)
		}
	}
	return addresses
}
