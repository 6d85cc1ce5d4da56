package workertoken

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// deleteNode sets the condition with which Cluster API reports a deleted Node.
func deleteNode(machine *clusterv1.Machine) {
	conditions.Set(machine, metav1.Condition{
		Type: clusterv1.MachineNodeReadyCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineNodeDeletedReason,
	})
}

func TestPlanToken_ExpiresWithoutAProviderIDUntilTheMachineGetsOne(t *testing.T) {
	machine := &clusterv1.Machine{}
	last := planToken(machine, state{Waits: maxWaits - 1}, start)
	assert.Equal(t, bootstrapv1.JoinTokenValidReason, last.outcome.reason)

	later := start.Add(time.Hour)
	assert.Equal(t, bootstrapv1.JoinTokenExpiredReason, planToken(machine, last.state, later).outcome.reason)
	machine.Spec.ProviderID = "test://late"
	assert.Equal(t, bootstrapv1.JoinTokenValidReason, planToken(machine, last.state, later).outcome.reason)
}

func TestPlanToken_FollowsTheReopenAnnotation(t *testing.T) {
	const valid, revoked, invalid = bootstrapv1.JoinTokenValidReason, bootstrapv1.JoinTokenRevokedReason, bootstrapv1.InvalidReopenTimeReason
	joined := state{Joined: true}
	for name, tc := range map[string]struct {
		state             state
		annotation        string
		reason            string
		validFor, requeue time.Duration
	}{
		"now":                  {joined, "2030-01-01T12:00:00Z", valid, 15 * time.Minute, 5 * time.Minute},
		"other time zone":      {joined, "2030-01-01T13:00:00+01:00", valid, 15 * time.Minute, 5 * time.Minute},
		"almost over":          {joined, "2030-01-01T11:46:00Z", valid, time.Minute, time.Minute},
		"over":                 {joined, "2030-01-01T11:45:00Z", revoked, 0, 0},
		"in the future":        {joined, "2030-01-01T14:00:00Z", revoked, 0, 2 * time.Hour},
		"set before the join":  {state{Joined: true, Fulfilled: "2030-01-01T12:00:00Z"}, "2030-01-01T12:00:00Z", revoked, 0, 0},
		"not a time":           {state{Joined: true, Expires: start.Add(time.Minute)}, "true", invalid, 0, 0},
		"not a time, joining":  {state{}, "true", invalid, 15 * time.Minute, 5 * time.Minute},
		"old, joining":         {state{}, "2030-01-01T11:46:00Z", valid, 15 * time.Minute, 5 * time.Minute},
		"after the join limit": {state{Extensions: maxExtensions}, "2030-01-01T11:58:00Z", valid, 13 * time.Minute, 5 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			machine := &clusterv1.Machine{}
			machine.Annotations = map[string]string{bootstrapv1.ReopenJoinTokenAnnotation: tc.annotation}
			p := planToken(machine, tc.state, start)
			assert.Equal(t, tc.reason, p.outcome.reason)
			assert.Equal(t, tc.validFor, max(p.state.Expires.Sub(start), 0))
			assert.Equal(t, tc.requeue, p.outcome.requeueAfter)
		})
	}
}

// On a machine without capk3s-unlock, a reopened token has no effect until the certificate is removed.
func TestPlanToken_AdvisesRemovingTheCertificateWhileReopened(t *testing.T) {
	for annotation, s := range map[string]state{"2030-01-01T12:00:00Z": {Joined: true}, "": {Joined: true, RejoinUntil: start.Add(lifetime)}} {
		machine := &clusterv1.Machine{}
		machine.Annotations = map[string]string{bootstrapv1.ReopenJoinTokenAnnotation: annotation}
		deleteNode(machine)
		got := planToken(machine, s, start).outcome
		assert.Equal(t, bootstrapv1.JoinTokenValidReason, got.reason)
		assert.Contains(t, got.message, "remove agent/client-kubelet.crt")
	}
}
