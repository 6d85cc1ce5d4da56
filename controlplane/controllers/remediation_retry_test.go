package controllers

import (
	"cmp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestDecide_CountsTheRetriesOfARemediation(t *testing.T) {
	cases := []struct {
		name   string
		spec   controlplanev1.RemediationSpec
		record string
		// since is how long the Machine has been unhealthy. version, if set, replaces spec.version.
		since   time.Duration
		version string
		noNode  bool
		pending string
		count   int32
		wait    time.Duration
		reason  string
	}{
		{name: "first time"},
		{name: "a replacement fails", record: remediationRecord("x", time.Minute, 0), count: 1},
		{name: "a later replacement fails", record: remediationRecord("x", time.Minute, 4), count: 5},
		{name: "a failure after the default healthy period is not a retry", record: remediationRecord("x", time.Hour, 4)},
		{
			name:   "a failure after minHealthyPeriodSeconds is not a retry",
			record: remediationRecord("x", 10*time.Minute, 4),
			spec:   controlplanev1.RemediationSpec{MinHealthyPeriodSeconds: new(int32(600))},
		},
		{name: "a replacement that never got a Node is always a retry", record: remediationRecord("x", 2*time.Hour, 4), noNode: true, count: 5},
		{
			name:   "a replacement that failed early is a retry, however late it is remediated",
			record: remediationRecord("x", 2*time.Hour, 4),
			since:  2*time.Hour - time.Minute,
			count:  5,
		},
		{
			name: "waiting does not reset maxRetry", record: remediationRecord("x", 2*time.Hour, 2), since: 2*time.Hour - time.Minute,
			spec: controlplanev1.RemediationSpec{MaxRetry: new(int32(2))}, reason: controlplanev1.CannotBeRemediatedReason,
		},
		{
			name: "the user corrects the spec after the last retry", record: remediationRecord("x", time.Minute, 2), version: "v1.36.4+k3s1",
			spec: controlplanev1.RemediationSpec{MaxRetry: new(int32(2)), RetryPeriodSeconds: new(int32(600))},
		},
		{
			name:   "within the retry period",
			record: remediationRecord("x", time.Minute, 0),
			spec:   controlplanev1.RemediationSpec{RetryPeriodSeconds: new(int32(90))},
			wait:   30 * time.Second,
			reason: controlplanev1.RemediationDeferredReason,
		},
		{
			name:   "after the retry period",
			record: remediationRecord("x", time.Minute, 0),
			spec:   controlplanev1.RemediationSpec{RetryPeriodSeconds: new(int32(60))},
			count:  1,
		},
		{name: "maxRetry reached", record: remediationRecord("x", time.Minute, 1), spec: controlplanev1.RemediationSpec{MaxRetry: new(int32(2))}, count: 2},
		{
			name:   "maxRetry exceeded",
			record: remediationRecord("x", time.Minute, 2),
			spec:   controlplanev1.RemediationSpec{MaxRetry: new(int32(2))},
			reason: controlplanev1.CannotBeRemediatedReason,
		},
		{name: "maxRetry 0 allows the first remediation", spec: controlplanev1.RemediationSpec{MaxRetry: new(int32(0))}},
		{name: "malformed annotation", record: "{", count: 0},
		{name: "the count of a pending remediation is carried over", pending: remediationRecord("other", time.Minute, 3), count: 3},
		{
			name:    "a remediation interrupted before the deletion is not counted twice",
			pending: remediationRecord("m1", time.Minute, 3),
			record:  remediationRecord("x", 2*time.Minute, 0),
			count:   1,
		},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(3)
			s.ControlPlane.Spec.Remediation = tc.spec
			machine := kill(s, "m1")
			conditions.Delete(machine, clusterv1.MachineHealthCheckSucceededCondition)
			conditions.Set(machine, metav1.Condition{
				Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse, Reason: "Test",
				LastTransitionTime: metav1.NewTime(testTime.Add(-tc.since)),
			})
			s.ControlPlane.Spec.Version = cmp.Or(tc.version, s.ControlPlane.Spec.Version)
			if tc.noNode {
				machine.Status.NodeRef = clusterv1.MachineNodeReference{}
			}
			if tc.record != "" {
				machine.Annotations[controlplanev1.RemediationForAnnotation] = tc.record
			}
			if tc.pending != "" {
				setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, tc.pending)
			}
			p := decide(s)
			if tc.reason != "" {
				require.NotNil(t, p.refused)
				assert.Equal(t, tc.reason, p.refused.Reason)
				assert.Equal(t, tc.wait, p.requeueAfter, "no watch event marks the end of the retry period")
				return
			}
			require.NotNil(t, p.remediate)
			assert.Equal(t, tc.count, p.remediate.RetryCount)
			assert.True(t, p.remediate.Timestamp.Time.Equal(testTime))
		})
	}
}

// A message that changed on every reconcile would be written every time, and each write would trigger another reconcile.
func TestDecide_KeepsMessageStableDuringRetryPeriod(t *testing.T) {
	s := testScope(3)
	s.ControlPlane.Spec.Remediation.RetryPeriodSeconds = new(int32(600))
	kill(s, "m1").Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("x", time.Minute, 0)
	before := decide(s).refused
	require.NotNil(t, before)
	s.now = s.now.Add(7 * time.Second)
	after := decide(s).refused
	require.NotNil(t, after)
	assert.Equal(t, before.Message, after.Message)
}
