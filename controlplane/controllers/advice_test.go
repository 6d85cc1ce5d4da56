package controllers

import (
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// startBoot gives a Machine its bootstrap data and its infrastructure at the given time.
func startBoot(machine *clusterv1.Machine, at time.Time) {
	machine.Spec.Bootstrap.DataSecretName = new(machine.Name)
	machine.Status.Conditions = []metav1.Condition{
		{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionTrue, LastTransitionTime: metav1.NewTime(at)},
	}
}

func TestDecide_AdvisesNoDeletionWhileAServerBootsOrRefusesRequests(t *testing.T) {
	held := testScope(1)
	markDeleting(held, "m0")
	loseAPI(held)
	withoutData(addServer(held, "mr"))
	for name, s := range map[string]*scope{"the replacement of a held server": held, "a restored server": newRestoringCluster(t)} {
		t.Run(name, func(t *testing.T) {
			const advice = "delete that Machine"
			s.now = s.now.Add(time.Hour)
			startBoot(s.Machines["mr"], s.now)
			assert.NotContains(t, waitMessages(decide(s)), advice, "the boot has just begun after a slow provisioning")

			s.now = s.now.Add(etcd.BootTimeout + time.Second)
			assert.Contains(t, waitMessages(decide(s)), advice)

			s.workload.MembersErr = &bootingError{cause: &k3s.StatusError{Code: http.StatusForbidden}}
			assert.NotContains(t, waitMessages(decide(s)), advice)
		})
	}
}

func TestDecide_AdvisesNoDeletionBesideAHeldServerIfAServerRefusesRequests(t *testing.T) {
	s := testScope(2)
	markDeleting(s, "m0")
	loseAPI(s)
	assert.Contains(t, waitMessages(decide(s)), "delete its Machine")
	s.workload.MembersErr = &k3s.StatusError{Code: http.StatusForbidden}
	assert.NotContains(t, waitMessages(decide(s)), "delete its Machine")
}

func TestRotationServers_AreDeadOnlyAfterMoreTimeThanARestartTakes(t *testing.T) {
	s := rotatingScope("")
	s.now = testTime.Add(time.Hour)
	for name, since := range map[string]time.Time{"m1": s.now.Add(-time.Minute), "m2": testTime} {
		s.workload.Nodes[name].Status.Conditions = []corev1.NodeCondition{
			{Type: corev1.NodeReady, Status: corev1.ConditionUnknown, LastTransitionTime: metav1.NewTime(since)},
		}
	}
	withoutData(addServer(s, "m3")).CreationTimestamp = metav1.NewTime(s.now)
	delete(s.workload.Nodes, "m3")
	dead := map[string]bool{}
	for _, server := range s.rotationServers() {
		dead[server.Name] = server.Dead
	}
	assert.Equal(t, map[string]bool{"m0": false, "m1": false, "m2": true, "m3": false}, dead)
}
