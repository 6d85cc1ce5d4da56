package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
)

// probedEndpoint is a workload cluster whose endpoint fails with err, or responds if err is nil.
type probedEndpoint struct {
	workload.Cluster
	err error
}

func (e probedEndpoint) CACerts(context.Context) ([]byte, error) { return nil, e.err }

func TestRestoredCondition_ExplainsASilentEndpoint(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		// says are parts of the message. Without any, the endpoint must not be mentioned.
		says []string
	}{
		"the lost Machines exist": {
			func(*scope) {},
			[]string{
				"does not start while K3s is running on the previous Machines m0, m1, m2", saveFirst,
				"If K3s is running on Machine mr", "delete machine -n ns m0 m1 m2",
			},
		},
		"the provider reports a stopped machine": {func(s *scope) {
			s.Machines["m1"].Status.Conditions = []metav1.Condition{
				{Type: clusterv1.MachineInfrastructureReadyCondition, Status: metav1.ConditionFalse, Message: "* Container m1\n  is not running"},
			}
		}, []string{"The infrastructure of Machine m1 is not ready (* Container m1 is not running)"}},
		"a lost Machine is held": {
			func(s *scope) {
				markDeleting(s, "m0").DeletionTimestamp = new(metav1.NewTime(testTime.Add(-time.Hour)))
			},
			[]string{controlplanev1.PreTerminateHookAnnotation + " from Machine m0", "delete machine -n ns m1 m2"},
		},
		"the boot has just begun":          {change: func(s *scope) { startBoot(s.Machines["mr"], s.now.Add(-time.Minute)) }},
		"the server has no bootstrap data": {change: func(s *scope) { withoutData(s.Machines["mr"]) }},
		"a server responds":                {change: func(s *scope) { s.remote = probedEndpoint{} }},
		"no lost Machine exists":           {change: func(s *scope) { s.Machines = s.Machines.Difference(s.restoreState().PreviousMachines()) }},
	} {
		t.Run(name, func(t *testing.T) {
			s := newRestoringCluster(t)
			record := s.draftRecord()
			record.Time = metav1.NewTime(testTime)
			setRecord(t, s, record)
			s.now, s.remote = testTime.Add(3*time.Minute), probedEndpoint{err: errNoConnection}
			startBoot(s.Machines["mr"], testTime)
			tc.change(s)

			s.readSilentEndpoint(t.Context())
			p := decide(s)
			assert.Empty(t, p.discard)
			c, _ := restoredCondition(s, &p)
			for _, part := range tc.says {
				assert.Contains(t, c.Message, part)
			}
			if tc.says == nil {
				assert.NotContains(t, c.Message, "endpoint")
			}
		})
	}
}
