package controllers

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/intstr"

	"github.com/capk3s/capk3s/test/tier"
)

// The random faults cannot show this, because their clusters have a MachineHealthCheck or a user who deletes unhealthy Machines.
func TestSimulate_EndsAFailedRolloutAfterARevert(t *testing.T) {
	tier.Extended(t)
	for _, tc := range []struct{ from, to, maxSurge int32 }{{1, 1, 1}, {1, 3, 1}, {3, 3, 1}, {3, 3, 0}} {
		for _, broken := range []defect{runsOnlyEtcd, neverJoins, neverStarts} {
			t.Run(fmt.Sprintf("%+v %s", tc, broken), func(t *testing.T) {
				for seed := range 4 {
					m := newPlainModel(seed)
					m.passiveUser = true
					m.lateAddresses = seed%2 == 0
					spec := &m.controlPlane.Spec
					spec.Replicas = new(tc.from)
					m.settle()

					working := spec.Version
					m.upgrade()
					m.brokenVersions[spec.Version] = broken
					spec.Replicas = new(tc.to)
					spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(tc.maxSurge))
					m.pause(4 * time.Minute)
					if broken == runsOnlyEtcd {
						require.Contains(t, fmt.Sprint(m.controller.waitsFor()), "K3s keeps exiting on Machine ", m.report(seed))
					}

					m.logf("the user reverts the change")
					spec.Version = working
					m.controller.wake()
					m.settle()
					require.Empty(t, m.broken, m.report(seed))
				}
			})
		}
	}
}
