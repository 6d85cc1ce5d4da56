package controllers

import (
	"context"
	"fmt"
	"net/netip"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// readPeers returns the IP addresses of the cluster's other servers. Internal addresses come first, and
// older Machines come before newer ones.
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

// listServers returns the control plane Machines of a cluster, including those that are being deleted. It omits retired
// servers, which have left the cluster.
func (r *Reconciler) listServers(ctx context.Context, cluster *clusterv1.Cluster) (*clusterv1.MachineList, error) {
	servers := &clusterv1.MachineList{}
	err := r.Client.List(ctx, servers, client.InNamespace(cluster.Namespace),
		client.MatchingLabels{clusterv1.ClusterNameLabel: cluster.Name}, client.HasLabels{clusterv1.MachineControlPlaneLabel})
	if err != nil {
		return nil, fmt.Errorf("listing the servers of Cluster %s: %w", cluster.Name, err)
	}
	servers.Items = slices.DeleteFunc(servers.Items, func(server clusterv1.Machine) bool { return localvolume.IsRetired(&server) })
	return servers, nil
}

// serverConfigs returns the KThreesConfigs of the cluster's servers. It omits a server that has none.
func (r *Reconciler) serverConfigs(ctx context.Context, cluster *clusterv1.Cluster) ([]*bootstrapv1.KThreesConfig, error) {
	servers, err := r.listServers(ctx, cluster)
	if err != nil {
		return nil, err
	}
	var configs []*bootstrapv1.KThreesConfig
	for i := range servers.Items {
		name := configNameOf(servers.Items[i].Spec.Bootstrap)
		if name == "" {
			continue
		}
		config := &bootstrapv1.KThreesConfig{}
		switch err := r.Client.Get(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: name}, config); {
		case err == nil:
			configs = append(configs, config)
		case client.IgnoreNotFound(err) != nil:
			return nil, fmt.Errorf("reading KThreesConfig %s: %w", name, err)
		}
	}
	return configs, nil
}
