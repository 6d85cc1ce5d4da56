package controllers

import (
	"cmp"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planEtcdRemoval plans the removal of the etcd members of deleted Machines, one at a time. Once a Machine's member is removed,
// it plans to remove the pre-terminate hook. It skips Machines that etcd still needs for its quorum, because a dead member may
// have to be removed before a healthy one.
func planEtcdRemoval(s *scope, p *plan) {
	var drained []*clusterv1.Machine
	for _, machine := range s.Deleting().Filter(etcd.HasHook).SortedByDeletionTimestamp() {
		switch {
		case mayRelease(s, machine):
			p.release = append(p.release, machine)
		case etcd.WaitsForHook(machine):
			drained = append(drained, machine)
		}
	}
	if len(p.release) == 0 {
		explainHeldServers(s, p)
	}
	if len(drained) == 0 {
		return
	}
	if p.waitFor(removeMember, apiReachable(s), membersKnown(s)) {
		p.requeue(slowPoll)
		return
	}
	if p.waitFor(removeMember, clusterUIDKnown(s), dataKept(s)) {
		return
	}
	p.requeue(fastPoll)
	view := s.etcd()
	for _, machine := range drained {
		node := view.NodeOf(machine)
		if node == nil || node.Annotations[k3s.EtcdRemoveAnnotation] != "true" {
			continue
		}
		if view.CanRemove(machine) == nil {
			p.waitFor(removeMember, waitingForRemoval(view.MemberNameOf(machine), machine))
			return
		}
		// Another voter has failed since the removal was requested, so the removal would now break the quorum. etcd rejects it
		// and K3s would retry forever, so cancel the request.
		p.withdraw = &removal{machine: machine, node: node, member: view.MemberNameOf(machine)}
	}
	for _, machine := range drained {
		if p.waitFor(removeMember, cmp.Or(view.CannotJoinLate(machine, s.BootStart(machine)), mayRequestRemoval(s, machine))) {
			continue
		}
		rm := &removal{machine: machine, node: view.NodeOf(machine), member: view.PresumedMemberOf(machine).Name}
		if p.waitFor(removeMember, p.admit(s, disruption{remove: rm})) {
			continue
		}
		if rm.node == nil {
			p.waitFor(removeMember, waitingForRemoval(rm.member, machine))
		}
		return
	}
}

func waitingForRemoval(member string, machine *clusterv1.Machine) *refusal.Error {
	return refusal.New(removingMemberReason, "Waiting for K3s to remove etcd member %s of Machine %s", member, machine.Name)
}

// mayRequestRemoval checks that the removal of a Machine's etcd member can be requested now. It fails while a different member is
// joining, and during the backoff after an earlier request.
func mayRequestRemoval(s *scope, machine *clusterv1.Machine) *refusal.Error {
	view := s.etcd()
	switch member := view.PresumedMemberOf(machine); {
	case member == nil:
		return view.NoMemberJoining(nil)
	case member.IsLearner:
		return cmp.Or(view.NoMemberJoining(member), noRecentRemovalRequest(s, member))
	default:
		return cmp.Or(view.NoMemberJoining(nil), noRecentRemovalRequest(s, member))
	}
}

func noRecentRemovalRequest(s *scope, member *k3s.Member) *refusal.Error {
	return s.retryDue(member.Name, backoffReason, "K3s did not remove etcd member "+member.Name)
}

// mayRelease reports whether it is safe for etcd to remove the pre-terminate hook from a deleted Machine. Without the hook,
// Cluster API deletes the Machine's infrastructure.
func mayRelease(s *scope, machine *clusterv1.Machine) bool {
	view := s.etcd()
	if view.External || !view.Initialized || initialization.ReinitAllowed(s.ControlPlane) && len(s.Active()) == 0 && !s.workload.Ready {
		return true
	}
	// If the endpoint serves a different cluster, the Machine is missing from the member list even though its disk may hold the
	// original cluster's data. The member list is therefore trusted only if the cluster UID matches.
	if view.NodesErr != nil || !servesRecordedCluster(s) {
		return false
	}
	// Check the member list instead of the Node's annotations, because K3s may remove a member without annotating the Node. A
	// learner that never started can be ignored, because K3s evicts it.
	member := view.PresumedMemberOf(machine)
	return (member == nil || !member.Started() && member.IsLearner) && view.CannotJoinLate(machine, s.BootStart(machine)) == nil
}

// planEtcdOrphans plans the removal of an etcd voter that has neither a Machine nor a Node. Such a voter remains if its Node was
// deleted while K3s could not remove the member. The removal needs a placeholder Node, which is deleted afterwards.
func planEtcdOrphans(s *scope, p *plan) {
	view := s.etcd()
	if view.External || view.NodesErr != nil || view.MembersErr != nil {
		return
	}
	if placeholder := s.workload.Placeholder; placeholder != nil {
		p.requeue(fastPoll)
		if placeholder.DeletionTimestamp.IsZero() && view.RemovalEnded(placeholder) {
			p.deleteNodes = append(p.deleteNodes, placeholder)
		}
		return
	}
	orphan := view.OrphanedVoter()
	if orphan == nil || p.remove != nil || p.placeholder != nil {
		return
	}
	p.requeue(slowPoll)
	if p.waitFor(removeMember, failed(s, noServerStarting, noOtherRemoval, noMemberJoining)...) {
		return
	}
	if server := view.ServerWithoutMemberName(); server != "" {
		p.waitFor(removeMember, refusal.New(etcd.OrphanReason, "etcd member %s has no Machine and no Node, but is kept because it may belong to %s", orphan.Name, server))
	} else if !p.waitFor(removeMember, noRecentRemovalRequest(s, orphan)) {
		p.waitFor(removeMember, p.admit(s, disruption{remove: &removal{member: orphan.Name}}))
	}
}
