package controllers

import (
	"context"
	"net/netip"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
)

// readPeers returns the IP addresses of the cluster's other servers. Internal addresses come first, and older Machines come
// before newer ones.
func (r *Reconciler) readPeers(ctx context.Context, s *scope) ([]netip.Addr, error) {
	// Include Machines that are being deleted, because a new server may need to copy the etcd data from them. A pre-terminate
	// hook keeps each of those Machines running until its etcd member is removed.
	list, err := r.listServers(ctx, s.cluster)
	if err != nil {
		return nil, err
	}
	servers := collections.FromMachineList(list)
	delete(servers, s.owner.GetName())
	var peers []netip.Addr
	for _, addressType := range []clusterv1.MachineAddressType{clusterv1.MachineInternalIP, clusterv1.MachineExternalIP} {
		for _, server := range servers.SortedByCreationTimestamp() {
			for _, address := range server.Status.Addresses {
				ip, err := netip.ParseAddr(address.Address)
				if err == nil && address.Type == addressType && ip.IsGlobalUnicast() && ip.Zone() == "" && !slices.Contains(peers, ip) {
					peers = append(peers, ip)
				}
			}
		}
	}
	return peers, nil
}
