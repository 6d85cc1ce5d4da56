package machines

import (
	"testing"

	"github.com/stretchr/testify/require"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
)

func TestNextToDelete_BreaksTiesBetweenFailureDomainsByLeaseAndAge(t *testing.T) {
	for name, tc := range map[string]struct{ leaseHolder, want string }{
		"the oldest":                  {leaseHolder: "m2", want: "m0"},
		"not the holder of the Lease": {leaseHolder: "m0", want: "m1"},
	} {
		t.Run(name, func(t *testing.T) {
			d := newDesired(3)
			d.Etcd.LeaseHolder = tc.leaseHolder
			for name, machine := range d.Machines {
				machine.Spec.FailureDomain = "domain-of-" + name
				d.Cluster.Status.FailureDomains = append(d.Cluster.Status.FailureDomains,
					clusterv1.FailureDomain{Name: machine.Spec.FailureDomain, ControlPlane: new(true)})
			}
			// A choice that depends on map order could pass once by chance.
			for range 100 {
				require.Equal(t, tc.want, d.NextToDelete(d.Etcd, nil, collections.HasDeletionTimestamp).Name)
			}
		})
	}
}
