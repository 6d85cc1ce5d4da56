package etcd

import (
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	// JoinTimeout is how long a new Machine may take to get a Node. It equals the default of a MachineHealthCheck.
	JoinTimeout = 10 * time.Minute

	// BootTimeout is how long a server may take to become an etcd voter once it has bootstrap data and infrastructure.
	BootTimeout = 5 * time.Minute

	// readyTimeout is how long a new Node may take to become ready and to report its etcd member as a voter.
	readyTimeout = 2 * time.Minute

	// startPeriod is how long a new Node can report although K3s keeps exiting. It covers the host's second attempt after two minutes,
	// and the time until Kubernetes notices that the kubelet has stopped.
	startPeriod = 5 * time.Minute

	// deadTimeout is how long a server must be down before it counts as dead. It leaves time for a reboot.
	deadTimeout = 5 * time.Minute
)

// MemberHealth returns ConditionTrue if a Machine's etcd member is a healthy voter. Otherwise it returns ConditionFalse or
// ConditionUnknown, and a message with the cause.
//
// Both the probe and the Node must agree. The Node alone looks healthy for a minute after a failure, and the probe alone can succeed
// between two crashes of K3s.
func (v *View) MemberHealth(machine *clusterv1.Machine) (status metav1.ConditionStatus, message string) {
	if v.IsFailing(machine) {
		return metav1.ConditionFalse, v.failure(machine)
	}
	return v.healthOnNode(machine)
}

// healthOnNode is like [View.MemberHealth], but ignores the probe.
func (v *View) healthOnNode(machine *clusterv1.Machine) (status metav1.ConditionStatus, message string) {
	if !v.Initialized {
		return metav1.ConditionUnknown, "Waiting for the control plane to be initialized"
	}
	if unknown := v.MembersKnown(); unknown != nil {
		return metav1.ConditionUnknown, unknown.Message
	}
	node := v.NodeOf(machine)
	switch {
	case node == nil && v.LostMember(machine):
		return metav1.ConditionFalse, "The Machine has no Node and no etcd member"
	case node == nil:
		return metav1.ConditionUnknown, "The Machine has no Node"
	}
	switch member := v.MemberOf(machine); {
	case member == nil:
		return metav1.ConditionFalse, "The Machine has no etcd member"
	case member.IsLearner:
		return metav1.ConditionFalse, "The etcd member is a learner and does not vote yet"
	case k3s.NodeReady(node) == metav1.ConditionUnknown:
		return metav1.ConditionUnknown, "The Node has stopped reporting its status"
	}
	return k3s.Voter(node, v.lastHeartbeat())
}

// lastHeartbeat returns the newest etcd heartbeat of any Node. Heartbeats are compared with each other and not with the
// current time, because the clocks of the two clusters can differ.
func (v *View) lastHeartbeat() time.Time {
	var last time.Time
	for _, node := range v.Nodes {
		if heartbeat := k3s.VoterHeartbeat(node); heartbeat.After(last) {
			last = heartbeat
		}
	}
	return last
}

// MissesHeartbeat reports whether a server's Node is ready while the health of its etcd member is unknown. That happens when K3s
// has not recently updated the etcd condition on the Node.
func (v *View) MissesHeartbeat() bool {
	return !v.External && v.MembersErr == nil && len(v.Machines.Filter(v.NodeReady, func(machine *clusterv1.Machine) bool {
		status, _ := v.MemberHealth(machine)
		return status == metav1.ConditionUnknown
	})) > 0
}

// IsHealthyVoter reports whether a Machine's etcd member is known to be a healthy voter.
func (v *View) IsHealthyVoter(machine *clusterv1.Machine) bool {
	status, _ := v.MemberHealth(machine)
	return status == metav1.ConditionTrue
}

// MayBeHealthyVoter is like [View.IsHealthyVoter], but ignores the probe. Use it where an unhealthy member would skip a safeguard,
// because one failed probe must not cause a deletion.
func (v *View) MayBeHealthyVoter(machine *clusterv1.Machine) bool {
	status, _ := v.healthOnNode(machine)
	return status == metav1.ConditionTrue
}

// NodeReady reports whether a Machine has a ready Node.
func (v *View) NodeReady(machine *clusterv1.Machine) bool {
	node := v.NodeOf(machine)
	return node != nil && k3s.NodeReady(node) == metav1.ConditionTrue
}

// IsHealthy reports whether a Machine has a nodeRef, a ready Node and, with embedded etcd, a healthy voter.
func (v *View) IsHealthy(machine *clusterv1.Machine) bool {
	datastoreHealthy := v.External || v.IsHealthyVoter(machine)
	return machine.Status.NodeRef.IsDefined() && v.NodeReady(machine) && datastoreHealthy
}

// IsDead reports whether a server has no Node or has been down for longer than deadTimeout. For a server that is down but not
// dead yet, it also returns the time left until that timeout. A server is never dead while its etcd member is a healthy voter.
func (v *View) IsDead(machine *clusterv1.Machine) (dead bool, remaining time.Duration) {
	node := v.NodeOf(machine)
	if node == nil {
		return v.NodesErr == nil || !machine.Status.NodeRef.IsDefined(), 0
	}
	since, down := k3s.DownSince(node)
	mayStillVote := !v.External && v.MayBeHealthyVoter(machine)
	if !down || mayStillVote {
		return false, 0
	}
	remaining = max(0, deadTimeout-v.Now.Sub(since))
	return remaining == 0, remaining
}

// LostMember reports whether a server has worked, but is no longer an etcd member. K3s removes the member of a deleted Node.
func (v *View) LostMember(machine *clusterv1.Machine) bool {
	hadMember := machine.Status.NodeRef.IsDefined() && machine.Annotations[controlplanev1.EtcdMemberAnnotation] != ""
	return hadMember && !v.External && v.MembersErr == nil && v.MemberOf(machine) == nil
}

// IsStarting reports whether a server is so new that a missing Node or etcd member is not a failure yet.
func (v *View) IsStarting(machine *clusterv1.Machine) bool {
	if !machine.DeletionTimestamp.IsZero() || v.LostMember(machine) {
		return false
	}
	node := v.NodeOf(machine)
	if node == nil || !machine.Status.NodeRef.IsDefined() {
		return v.Now.Sub(machine.CreationTimestamp.Time) < JoinTimeout
	}
	return v.Now.Sub(node.CreationTimestamp.Time) < readyTimeout
}

// RunningVersion returns the K3s version that a Machine's server runs, or "" if the Machine never had a Node.
func (v *View) RunningVersion(machine *clusterv1.Machine) string {
	if info := machine.Status.NodeInfo; info != nil && info.KubeletVersion != "" {
		return info.KubeletVersion
	}
	if machine.Status.NodeRef.IsDefined() || v.NodeOf(machine) != nil {
		// The Machine has a Node, but the kubelet version is not known yet.
		return machine.Spec.Version
	}
	// Do not fall back to spec.version, because this server may have failed to start with it. If that version counted as running,
	// reverting the failed upgrade would be rejected as a downgrade.
	return ""
}

// MemberVersions returns one K3s version per Machine, or "" for a Machine that has not joined etcd. Unlike [View.RunningVersion],
// it includes a new server that has joined etcd but has no Node yet.
func (v *View) MemberVersions() []string {
	var versions []string
	for _, machine := range v.sorted() {
		version := v.RunningVersion(machine)
		if version == "" && v.MemberNameOf(machine) != "" {
			version = machine.Spec.Version
		}
		versions = append(versions, version)
	}
	return versions
}

// sorted returns the Machines in the order of their names, which keeps messages stable.
func (v *View) sorted() []*clusterv1.Machine {
	machines := make([]*clusterv1.Machine, 0, len(v.Machines))
	for _, name := range slices.Sorted(maps.Keys(v.Machines)) {
		machines = append(machines, v.Machines[name])
	}
	return machines
}
