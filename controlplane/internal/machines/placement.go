package machines

import (
	"context"
	"slices"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/failuredomains"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
)

// NextFailureDomain returns the failure domain with the fewest up-to-date Machines, or "" if the cluster has no domains.
func (g *Group) NextFailureDomain(outdated collections.Machines) string {
	return failuredomains.PickFewest(context.Background(), g.failureDomains(), g.Active(), g.Active().Difference(outdated))
}

// NextToDelete selects the Machine to delete in a scale-down. It narrows down the candidates by these preferences, in order:
//
//   - Machines with the delete-machine annotation or, if there are none, outdated Machines
//   - unhealthy Machines
//   - Machines without a healthy etcd voter
//   - Machines in the failure domain with the most servers
//   - Machines for which kept is false, because their deletion need not wait for the user
//   - Machines that do not hold K3s's etcd Lease
//   - the oldest Machine
func (g *Group) NextToDelete(view *etcd.View, outdated collections.Machines, kept collections.Func) *clusterv1.Machine {
	eligible := g.Active()
	prefer := func(preferred collections.Func) bool {
		some := eligible.Filter(preferred)
		if len(some) > 0 {
			eligible = some
		}
		return len(some) > 0
	}
	if !prefer(collections.HasAnnotationKey(clusterv1.DeleteMachineAnnotation)) {
		prefer(outdated.Has)
	}
	prefer(collections.Not(view.IsHealthy))
	if !view.External {
		prefer(collections.Not(view.IsHealthyVoter))
	}
	eligible = g.inFullestDomain(eligible)
	prefer(collections.Not(kept))
	// Avoid the server that holds K3s's etcd Lease, because it performs all etcd member removals. After removing its own member,
	// it could not report the result, and further removals would stall for 45 seconds until the Lease expires.
	prefer(collections.Not(view.HoldsLease))
	return eligible.Oldest()
}

// inFullestDomain returns the eligible Machines in the failure domain with the most servers. Machines in domains that the Cluster
// no longer lists take precedence. If domains tie, it returns the Machines of all of them, because Cluster API would break the
// tie differently in each reconcile.
func (g *Group) inFullestDomain(eligible collections.Machines) collections.Machines {
	domains := g.failureDomains()
	if len(domains) == 0 {
		return eligible
	}
	var names []string
	for _, domain := range domains {
		names = append(names, domain.Name)
	}
	if outside := eligible.Filter(collections.Not(collections.InFailureDomains(names...))); len(outside) > 0 {
		return outside
	}
	load := func(domain string) [2]int {
		inDomain := collections.InFailureDomains(domain)
		return [2]int{len(eligible.Filter(inDomain)), len(g.Active().Filter(inDomain))}
	}
	most := load(failuredomains.PickMost(context.Background(), domains, g.Active(), eligible))
	return eligible.Filter(func(machine *clusterv1.Machine) bool { return load(machine.Spec.FailureDomain) == most })
}

// failureDomains returns the failure domains that are suitable for control plane Machines.
func (g *Group) failureDomains() []clusterv1.FailureDomain {
	return slices.DeleteFunc(slices.Clone(g.Cluster.Status.FailureDomains), func(domain clusterv1.FailureDomain) bool {
		return !ptr.Deref(domain.ControlPlane, false)
	})
}
