package controllers

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planEtcdRemoval plans to remove the etcd members of deleted Machines one at a time, and then their pre-terminate hooks. A
// member that is needed for quorum is skipped for now, so that a dead member can be removed first.
func planEtcdRemoval(s *scope, p *plan) {
	for _, machine := range s.Deleting().SortedByDeletionTimestamp() {
		p.waitFor(removeMember, machines.HostBlocksDeletion(machine))
	}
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
	if s.mayReachRemovedServer() {
		p.requeue(removalPoll)
	}
	view := s.etcd()
	for _, machine := range drained {
		node := view.NodeOf(machine)
		if node == nil || !s.removalRequested(node) {
			continue
		}
		if view.CanRemove(machine) == nil {
			p.waitFor(removeMember, waitingForRemoval(view.MemberNameOf(machine), machine))
			return
		}
		// Another voter has failed since the removal was requested, and must be removed first. Cancel the request, because
		// K3s retries it forever if etcd rejects it.
		p.withdraw = &removal{machine: machine, node: node, member: view.MemberNameOf(machine)}
	}
	for _, machine := range drained {
		if p.waitFor(removeMember, cmp.Or(view.CannotJoinLate(machine, s.BootStart(machine)), mayRequestRemoval(s, machine))) {
			continue
		}
		if p.waitFor(removeMember, p.planLastTasks(s, machine)) {
			return
		}
		rm := &removal{machine: machine, node: view.NodeOf(machine), member: view.PresumedMemberOf(machine).Name}
		if p.waitFor(removeMember, p.admit(s, disruption{remove: rm})) {
			continue
		}
		if rm.node == nil {
			p.waitFor(removeMember, waitingForRemoval(rm.member, machine))
		} else {
			p.requeue(removalPoll)
		}
		return
	}
}

// removalRequested reports whether K3s has a request to remove a Node's member, even if the cached Node does not show it yet.
func (s *scope) removalRequested(node *corev1.Node) bool {
	cacheIsStale := s.removalBase != "" && node.ResourceVersion == s.removalBase
	return node.Annotations[k3s.EtcdRemoveAnnotation] == "true" || cacheIsStale
}

func waitingForRemoval(member string, machine *clusterv1.Machine) *refusal.Error {
	return refusal.Wait(removingMemberReason, "Waiting for K3s to remove etcd member %s of Machine %s", member, machine.Name)
}

// mayRequestRemoval returns an error if it is too early to remove a Machine's etcd member: either a different member is still
// joining, or a previous removal request is in backoff.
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

// mayRelease reports whether a deleted Machine's pre-terminate hook can be removed without endangering the etcd cluster. Once the
// hook is removed, Cluster API deletes the Machine's infrastructure.
func mayRelease(s *scope, machine *clusterv1.Machine) bool {
	view := s.etcd()
	holdsNoData := view.External || !view.Initialized
	dataGivenUp := initialization.ReinitAllowed(s.ControlPlane) && len(s.Active()) == 0 && !s.workload.Ready
	if holdsNoData || dataGivenUp {
		return true
	}
	// Trust the etcd member list only if the cluster UID is unchanged. A different cluster at the endpoint would not list this
	// Machine, which would then be deleted although its disk may hold the original data.
	if view.NodesErr != nil || !servesRecordedCluster(s) {
		return false
	}
	// Use the etcd member list to confirm the removal, because K3s does not always annotate the Node afterwards. A learner that
	// never started counts as removed, because K3s will evict it.
	member := view.PresumedMemberOf(machine)
	neverStarted := member != nil && member.IsLearner && !member.Started()
	removed := member == nil || neverStarted
	return removed && view.CannotJoinLate(machine, s.BootStart(machine)) == nil
}

// planEtcdOrphans plans the removal of an etcd member that has neither a Machine nor a Node. Such a member remains if its Node was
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
	orphan := cmp.Or(view.OrphanedLearner(), view.OrphanedVoter())
	if orphan == nil || p.remove != nil || p.placeholder != nil {
		return
	}
	p.requeue(slowPoll)
	checks := []check{noServerStarting}
	if !orphan.IsLearner {
		// A learner must not wait for other removals, because they wait for it.
		checks = append(checks, noOtherRemoval, noMemberJoining)
	}
	if p.waitFor(removeMember, failed(s, checks...)...) {
		return
	}
	if server := view.ServerWithoutMemberName(); server != "" {
		kept := refusal.New(etcd.OrphanReason, "etcd member %s has no Machine and no Node, but is kept because it may belong to %s", orphan.Name, server)
		p.waitFor(removeMember, kept)
	} else if !p.waitFor(removeMember, noRecentRemovalRequest(s, orphan)) {
		p.waitFor(removeMember, p.admit(s, disruption{remove: &removal{member: orphan.Name}}))
	}
}

// planLeftoverNodes plans the deletion of server Nodes that Cluster API failed to delete with their Machines.
func planLeftoverNodes(s *scope, p *plan) {
	if view := s.etcd(); !view.External && view.NoAlarm() == nil && servesRecordedCluster(s) {
		p.deleteNodes = append(p.deleteNodes, view.LeftoverNodes()...)
	}
}
