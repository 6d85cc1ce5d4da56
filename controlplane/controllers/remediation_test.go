package controllers

import (
	"encoding/json"
	"errors"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	v1beta1conditions "sigs.k8s.io/cluster-api/util/conditions/deprecated/v1beta1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// markUnhealthy sets the conditions that a MachineHealthCheck sets on an unhealthy Machine.
func markUnhealthy(s *scope, name string) *clusterv1.Machine {
	machine := s.Machines[name]
	for _, t := range []string{clusterv1.MachineHealthCheckSucceededCondition, clusterv1.MachineOwnerRemediatedCondition} {
		conditions.Set(machine, metav1.Condition{Type: t, Status: metav1.ConditionFalse, Reason: "Test", LastTransitionTime: metav1.NewTime(testTime)})
	}
	return machine
}

// kill simulates a dead server whose Machine was marked unhealthy.
func kill(s *scope, name string) *clusterv1.Machine {
	setNode(s, name, corev1.NodeReady, corev1.ConditionUnknown)
	setNode(s, name, k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
	return markUnhealthy(s, name)
}

// neverJoined simulates a server that never started: its Machine has no Node and no etcd member.
func neverJoined(s *scope, name string) *clusterv1.Machine {
	machine := s.Machines[name]
	machine.Status.NodeRef, machine.Spec.ProviderID = clusterv1.MachineNodeReference{}, ""
	delete(s.workload.Nodes, name)
	removeMemberOf(s, name)
	return machine
}

func remediationRecord(machine string, age time.Duration, retries int32) string {
	value, err := json.Marshal(machines.Remediation{Machine: machine, Timestamp: metav1.NewTime(testTime.Add(-age)), RetryCount: retries})
	if err != nil {
		panic(err)
	}
	return string(value)
}

func TestDecide_RemediatesOnlyWhenSafe(t *testing.T) {
	const deferred, cannot = controlplanev1.RemediationDeferredReason, controlplanev1.CannotBeRemediatedReason
	cases := []struct {
		name    string
		servers int
		change  func(*scope)
		want    string
		reason  string
		message string
	}{
		{name: "one of three", servers: 3, want: "m1", change: func(s *scope) { kill(s, "m1") }},
		{name: "one of five", servers: 5, want: "m4", change: func(s *scope) { kill(s, "m4") }},
		{name: "two of five: the first", servers: 5, want: "m1", change: func(s *scope) { kill(s, "m3"); kill(s, "m1") }},
		{name: "two of five: the second, before any replacement joins", servers: 5, want: "m3", change: func(s *scope) {
			kill(s, "m3")
			s.Machines = s.Machines.Filter(func(m *clusterv1.Machine) bool { return m.Name != "m1" })
			delete(s.workload.Nodes, "m1")
			removeMemberOf(s, "m1")
			setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m1", time.Minute, 0))
		}},
		{name: "two of three: quorum is lost already", servers: 3, reason: cannot, message: "needs 2", change: func(s *scope) { kill(s, "m0"); kill(s, "m1") }},
		{name: "a healthy server that the user marked", servers: 3, want: "m2", change: func(s *scope) {
			markUnhealthy(s, "m2").Annotations[clusterv1.RemediateMachineAnnotation] = ""
		}},
		{name: "a dead server before a healthy server that the user marked", servers: 5, want: "m0", change: func(s *scope) {
			kill(s, "m0")
			markUnhealthy(s, "m3").Annotations[clusterv1.RemediateMachineAnnotation] = ""
		}},
		{name: "a server without a Node before an unhealthy server", servers: 5, want: "m4", change: func(s *scope) {
			kill(s, "m0")
			neverJoined(s, "m4")
			markUnhealthy(s, "m4")
		}},
		{name: "a server with an unhealthy member before a server that is not ready", servers: 5, want: "m3", change: func(s *scope) {
			setNode(s, "m1", corev1.NodeReady, corev1.ConditionFalse)
			markUnhealthy(s, "m1")
			kill(s, "m3")
		}},
		{name: "a learner has no vote to lose", servers: 3, want: "m2", change: func(s *scope) {
			s.workload.Members[2].IsLearner = true
			markUnhealthy(s, "m2")
		}},
		{name: "learners are not counted as voters", servers: 3, reason: cannot, message: "needs 1", change: func(s *scope) {
			// Two voters, one of them dead, and a learner.
			s.workload.Members[2].IsLearner = true
			setNode(s, "m0", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
			setNode(s, "m1", k3s.EtcdIsVoterCondition, corev1.ConditionFalse)
			markUnhealthy(s, "m1")
		}},
		{name: "the only server", servers: 1, reason: cannot, message: "clusterctl k3s restore c1 -n ns --from latest", change: func(s *scope) { kill(s, "m0") }},
		{name: "the only server, with an external datastore", servers: 1, reason: cannot, message: "delete the Machine", change: func(s *scope) {
			useDatabase(s)
			kill(s, "m0")
		}},
		{
			name:    "another server is being deleted",
			servers: 5,
			reason:  deferred,
			message: "m0 to be deleted",
			change:  func(s *scope) { kill(s, "m1"); markDeleting(s, "m0") },
		},
		{
			name:    "another server is being deleted, but the dead server blocks its removal",
			servers: 3,
			want:    "m1",
			change:  func(s *scope) { kill(s, "m1"); markDeleting(s, "m0") },
		},
		{name: "another server is being provisioned", servers: 5, reason: deferred, message: "m4 to be provisioned", change: func(s *scope) {
			markUnhealthy(s, "m1")
			neverJoined(s, "m4")
		}},
		{name: "another server is being provisioned, but the dead server blocks its join", servers: 5, want: "m1", change: func(s *scope) {
			kill(s, "m1")
			neverJoined(s, "m4")
		}},
		{name: "unreachable", servers: 3, reason: deferred, message: "down", change: func(s *scope) { kill(s, "m1"); s.workload.NodesErr = errors.New("down") }},
		{
			name:    "etcd not readable",
			servers: 3,
			reason:  deferred,
			message: "no leader",
			change:  func(s *scope) { kill(s, "m1"); s.workload.MembersErr = errors.New("no leader") },
		},
		{
			name: "marked unhealthy before Cluster API found its ready Node", servers: 3, reason: deferred, message: "compare their provider IDs",
			change: func(s *scope) {
				// After a restore, the cluster was unreachable for longer than the startup timeout.
				for name, machine := range s.Machines {
					machine.Status.NodeRef = clusterv1.MachineNodeReference{}
					markUnhealthy(s, name)
					conditions.Set(machine, metav1.Condition{
						Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse, Reason: clusterv1.MachineHealthCheckNodeStartupTimeoutReason,
					})
				}
			},
		},
		{name: "no other server is ready", servers: 3, reason: cannot, message: "no other server", change: func(s *scope) {
			for name := range s.Machines {
				setNode(s, name, corev1.NodeReady, corev1.ConditionFalse)
			}
			markUnhealthy(s, "m1")
		}},
		{name: "topology about to upgrade", servers: 3, reason: deferred, message: "v1.37.0+k3s1", change: func(s *scope) {
			kill(s, "m1")
			s.Cluster.Spec.Topology.Version = "v1.37.0+k3s1"
		}},
		{name: "a voter whose replacement cannot be created", servers: 3, reason: deferred, message: "does not exist", change: func(s *scope) {
			markUnhealthy(s, "m1")
			s.Template = nil
		}},
		{name: "a dead server whose replacement cannot be created yet", servers: 3, want: "m1", change: func(s *scope) {
			kill(s, "m1")
			s.Template = nil
		}},
		{name: "the first server never started", servers: 1, want: "m0", change: func(s *scope) {
			*s = *newFirstServer(1)
			markUnhealthy(s, "m0")
		}},
		{name: "external datastore has no quorum to lose", servers: 3, want: "m0", change: func(s *scope) {
			useDatabase(s)
			kill(s, "m0")
			kill(s, "m1")
		}},
	}
	for _, tc := range cases {
		t.Run(tc.name, func(t *testing.T) {
			s := testScope(tc.servers)
			tc.change(s)
			p := decide(s)
			if tc.want != "" {
				require.NotNil(t, p.remediate)
				assert.Equal(t, tc.want, p.delete.Name)
				assert.Equal(t, tc.want, p.remediate.Machine)
				assert.Nil(t, p.create, "one change at a time")
				return
			}
			require.Nil(t, p.remediate)
			require.NotNil(t, p.refused)
			assert.Equal(t, tc.reason, p.refused.Reason)
			assert.Contains(t, p.refused.Message, tc.message)
		})
	}
}

func TestDecide_RemovesDeadMemberBeforeCreatingItsReplacement(t *testing.T) {
	for _, servers := range []int{3, 5} {
		t.Run(fmt.Sprintf("of %d", servers), func(t *testing.T) {
			s := testScope(servers)
			kill(s, "m1")
			require.NotNil(t, decide(s).remediate)

			setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m1", time.Minute, 0))
			markDeleting(s, "m1")
			p := decide(s)
			require.NotNil(t, p.remove, "a majority of healthy voters can remove the dead member")
			assert.Equal(t, memberOf("m1"), p.remove.member)
			assert.Nil(t, p.create)

			s.Machines = s.Machines.Filter(func(m *clusterv1.Machine) bool { return m.Name != "m1" })
			assert.Nil(t, decide(s).create, "the member is still there")
			removeMemberOf(s, "m1")
			delete(s.workload.Nodes, "m1")
			p = decide(s)
			assert.NotNil(t, p.create)
			assert.False(t, p.remediated, "the replacement does not exist yet")

			addServer(s, fmt.Sprintf("m%d", servers))
			p = decide(s)
			assert.Nil(t, p.create)
			assert.True(t, p.remediated)
		})
	}
}

// Machines may be unhealthy because of their kubelets or a user's annotation, while all etcd members are healthy.
func TestDecide_RemediatesNoHealthyVoterWhileAReplacementIsPending(t *testing.T) {
	s := testScope(3)
	for _, name := range []string{"m1", "m2"} {
		setNode(s, name, corev1.NodeReady, corev1.ConditionFalse)
		markUnhealthy(s, name)
	}
	p := decide(s)
	require.NotNil(t, p.remediate)
	assert.Equal(t, "m1", p.delete.Name)

	setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m1", time.Minute, 0))
	removeMemberOf(s, "m1")
	delete(s.Machines, "m1")
	delete(s.workload.Nodes, "m1")
	p = decide(s)
	assert.Nil(t, p.remediate)
	assert.Contains(t, p.refused.Message, "to be replaced first")
	assert.NotNil(t, p.create, "the replacement is created although another kubelet is not ready")
}

func TestDecide_BlockedRemediationDoesNotBlockAnother(t *testing.T) {
	s := testScope(3)
	kill(s, "m0")
	markUnhealthy(s, "m2").Annotations[clusterv1.RemediateMachineAnnotation] = ""
	p := decide(s)
	require.NotNil(t, p.remediate, "the quorum needs the server that the user marked")
	assert.Equal(t, "m0", p.delete.Name)
}

func TestDecide_KeepsRemediationPendingUntilReplacedDuringRollout(t *testing.T) {
	s := testScope(3)
	s.ControlPlane.Spec.Version = "v1.36.4+k3s1"
	setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("m3", time.Minute, 1))
	p := decide(s)
	assert.NotNil(t, p.create, "the rollout adds a surge Machine")
	assert.False(t, p.remediated, "the retry count is kept for the next Machine")

	addServer(s, "m4").Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("m3", time.Minute, 1)
	assert.True(t, decide(s).remediated)
}

func TestRemediation_IsReported(t *testing.T) {
	s := testScope(3)
	s.Machines["m0"].Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("old", time.Hour, 0)
	s.Machines["m2"].Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("newer", time.Minute, 2)
	machine := kill(s, "m1")

	p := plan{refused: &blockedRemediation{machine, refusal.New(controlplanev1.RemediationDeferredReason, "wait for it")}}
	c := remediatingCondition(s, &p)
	assert.Equal(t, metav1.ConditionTrue, c.Status)
	assert.Equal(t, "* Machine m1: wait for it", c.Message)
	reportRemediated(&p, machine)
	assert.Equal(t, controlplanev1.RemediationDeferredReason, conditions.GetReason(machine, clusterv1.MachineOwnerRemediatedCondition))

	p = plan{delete: machine, remediate: &machines.Remediation{Machine: machine.Name}}
	assert.Equal(t, "* Machine m1 is being deleted and will be replaced", remediatingCondition(s, &p).Message)
	deleting := machine.DeepCopy()
	deleting.DeletionTimestamp = new(metav1.Now())
	reportRemediated(&plan{}, deleting)
	assert.Equal(t, controlplanev1.MachineDeletingReason, conditions.GetReason(deleting, clusterv1.MachineOwnerRemediatedCondition))

	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionTrue, Reason: "Test"})
	v1beta1conditions.MarkFalse(machine, clusterv1.MachineOwnerRemediatedV1Beta1Condition, "Test", clusterv1.ConditionSeverityWarning, "")
	reportRemediated(&plan{}, machine)
	assert.Nil(t, conditions.Get(machine, clusterv1.MachineOwnerRemediatedCondition), "healthy again")
	assert.Nil(t, v1beta1conditions.Get(machine, clusterv1.MachineOwnerRemediatedV1Beta1Condition), "the v1beta1 condition is removed too")
	assert.Equal(t, metav1.ConditionFalse, remediatingCondition(s, &plan{}).Status)

	setAnnotation(s, controlplanev1.RemediationInProgressAnnotation, remediationRecord("gone", time.Second, 0))
	assert.Equal(t, "* Waiting to create the replacement for Machine gone", remediatingCondition(s, &plan{}).Message)

	conditions.Set(machine, metav1.Condition{Type: clusterv1.MachineHealthCheckSucceededCondition, Status: metav1.ConditionFalse, Reason: "Test"})
	delete(s.ControlPlane.Annotations, controlplanev1.RemediationInProgressAnnotation)
	c = remediatingCondition(s, &plan{})
	assert.Equal(t, metav1.ConditionFalse, c.Status, "an external remediation is not reported as in progress")
	assert.Contains(t, c.Message, "m1 is unhealthy")

	reportLastRemediation(s)
	assert.Equal(t, "newer", s.ControlPlane.Status.LastRemediation.Machine)
	assert.Equal(t, new(int32(2)), s.ControlPlane.Status.LastRemediation.RetryCount)
}

func TestDecide_UsesTheShortestRequeue(t *testing.T) {
	s := testScope(5)
	markDeleting(s, "m0")
	kill(s, "m1").Annotations[controlplanev1.RemediationForAnnotation] = remediationRecord("x", time.Minute, 0)
	p := decide(s)
	require.NotNil(t, p.remove)
	require.NotNil(t, p.refused, "one change at a time")
	assert.Equal(t, removalPoll, p.requeueAfter, "the removal is still polled")

	s.ControlPlane.Spec.Remediation.RetryPeriodSeconds = new(int32(600))
	assert.Equal(t, removalPoll, decide(s).requeueAfter, "a longer retry period does not delay the poll")
}
