package etcd

import (
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/etcdprobe"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// NeverHadNode reports whether a Machine's server is known not to have registered a Node.
func (v *View) NeverHadNode(machine *clusterv1.Machine) bool {
	return v.NodesErr == nil && !machine.Status.NodeRef.IsDefined() && v.NodeOf(machine) == nil
}

// IsEstablished reports whether a Machine's Node has been ready for so long that K3s cannot have exited soon after its start.
func (v *View) IsEstablished(machine *clusterv1.Machine) bool {
	node := v.NodeOf(machine)
	if node == nil {
		return false
	}
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady && condition.Status == corev1.ConditionTrue {
			return v.Now.Sub(condition.LastTransitionTime.Time) > readyTimeout
		}
	}
	return false
}

// NeverWorked reports whether a server is known not to have worked so far. It reads only the Node and the Machine's annotations, which
// survive a restart of the operator, a move and a restore. Without such evidence, it returns false.
func (v *View) NeverWorked(machine *clusterv1.Machine) bool {
	node := v.NodeOf(machine)
	if node == nil {
		// K3s removes the member of a deleted Node. Once the Machine has also lost its status, only the member's name remains.
		memberRemoved := machine.Annotations[controlplanev1.EtcdMemberAnnotation] != "" && v.MemberOf(machine) == nil
		return v.NeverHadNode(machine) && !memberRemoved
	}
	recorded := metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.FailedStartAnnotation)
	failedAtStart := recorded || reportedOnlyAtStart(node)
	return !v.IsEstablished(machine) && failedAtStart
}

// reportedOnlyAtStart reports whether a Node's Ready condition was last written within startPeriod of the Node's creation.
func reportedOnlyAtStart(node *corev1.Node) bool {
	created := node.CreationTimestamp.Time
	for _, condition := range node.Status.Conditions {
		if condition.Type != corev1.NodeReady {
			continue
		}
		// A host without a battery-backed clock can report a time in the past after a reboot.
		changedLater := condition.LastTransitionTime.Sub(created).Abs() > startPeriod
		reportedLater := condition.LastHeartbeatTime.Sub(created) > startPeriod
		return !created.IsZero() && !changedLater && !reportedLater
	}
	return false
}

// HasFailedStart reports whether a Machine needs [controlplanev1.FailedStartAnnotation]. Each further attempt to start K3s can update
// the Node, which then no longer shows that the server never worked.
func (v *View) HasFailedStart(machine *clusterv1.Machine) bool {
	if metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.FailedStartAnnotation) {
		return !v.IsEstablished(machine)
	}
	return v.Probes.Count(etcdprobe.Down) > 0 && v.NodeOf(machine) != nil && v.KeepsExiting(machine)
}

// KeepsExiting reports whether a new server has joined etcd, but its K3s does not stay up. Its host then runs only etcd, or nothing.
// A server that has worked or has a ready Node never counts, because K3s also closes its own port first in a normal restart.
func (v *View) KeepsExiting(machine *clusterv1.Machine) bool {
	member := v.PresumedMemberOf(machine)
	if member == nil || v.NodeReady(machine) || !v.NeverWorked(machine) {
		return false
	}
	probe := v.Probes[member.Name]
	stopped := probe.State == etcdprobe.Down && !probe.K3sListens && v.NeverHadNode(machine)
	return probe.EtcdOnly || stopped
}

// memberIsStarting reports whether a new server's K3s runs, but its member does not respond yet. In a normal join, K3s can promote the
// member 15 seconds before it serves clients.
func (v *View) memberIsStarting(machine *clusterv1.Machine) bool {
	probe := v.probeOf(machine)
	return probe.State == etcdprobe.Down && probe.K3sListens && v.NeverHadNode(machine) && v.IsStarting(machine)
}

// NoServerExiting returns an error if [View.KeepsExiting] is true for any Machine.
func (v *View) NoServerExiting() *refusal.Error {
	if v.Probes.Count(etcdprobe.Down) == 0 {
		return nil
	}
	for _, machine := range v.sorted() {
		if v.KeepsExiting(machine) {
			return refusal.New(MemberFailingReason, "%s", v.exitMessage(machine))
		}
	}
	return nil
}

func (v *View) exitMessage(machine *clusterv1.Machine) string {
	state := "K3s has stopped or keeps exiting on Machine " + machine.Name
	if v.Probes[v.PresumedMemberOf(machine).Name].EtcdOnly {
		state = "K3s keeps exiting on Machine " + machine.Name + ", which runs only etcd to keep the quorum"
	}
	return state + ". For the cause, run journalctl -u k3s on that machine. Then revert or correct the spec. See " +
		"https://github.com/capk3s/capk3s/blob/main/docs/upgrades.md#revert-a-failed-rollout"
}
