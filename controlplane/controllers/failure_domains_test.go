package controllers

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
)

func TestMachineToDelete_BreaksTiesBetweenFailureDomainsByLeaseAndAge(t *testing.T) {
	for name, tc := range map[string]struct{ leaseHolder, want string }{
		"the oldest":                  {leaseHolder: "m2", want: "m0"},
		"not the holder of the Lease": {leaseHolder: "m0", want: "m1"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newScope(3)
			s.workload.etcdLeaseHolder = tc.leaseHolder
			for name, machine := range s.machines {
				machine.Spec.FailureDomain = "domain-of-" + name
				s.cluster.Status.FailureDomains = append(s.cluster.Status.FailureDomains,
					clusterv1.FailureDomain{Name: machine.Spec.FailureDomain, ControlPlane: ptr.To(true)})
			}
			// A choice that depends on the order of a map can be right by chance.
			for range 100 {
				require.Equal(t, tc.want, s.machineToDelete(nil).Name)
			}
		})
	}
}
