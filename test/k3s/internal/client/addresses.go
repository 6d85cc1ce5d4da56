package client

import (
	"net"
	"strconv"

	discoveryv1 "k8s.io/api/discovery/v1"
)

// ServerAddresses returns the addresses in the EndpointSlices of the Service default/kubernetes, each with its port. The
// result is never nil.
func ServerAddresses(slices ...discoveryv1.EndpointSlice) []string {
	addresses := []string{}
	for _, slice := range slices {
		port := "443"
		if len(slice.Ports) > 0 && slice.Ports[0].Port != nil {
			port = strconv.Itoa(int(*slice.Ports[0].Port))
		}
		for _, endpoint := range slice.Endpoints {
			for _, address := range endpoint.Addresses {
				addresses = append(addresses, net.JoinHostPort(address, port))
			}
		}
	}
	return addresses
}
