package etcd

import (
	"cmp"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Reasons for the errors that the checks in this package return.
const (
	MembersUnknownReason  = "EtcdMembersUnknown"
	MemberJoiningReason   = "EtcdMemberJoining"
	MemberUnhealthyReason = "EtcdMemberUnhealthy"
	MemberFailingReason   = "EtcdMemberFailing"
	HealthUnknownReason   = "EtcdHealthUnknown"
	AlarmReason           = "EtcdAlarm"
	MayStillJoinReason    = "ServerMayStillJoin"
	OrphanReason          = "ServerWithoutMachine"
	QuorumReason          = "EtcdQuorumAtRisk"
)

// quorum returns how many of the given number of voters must be healthy.
func quorum(voters int) int { return voters/2 + 1 }

// Voters returns the number of members that are not learners.
func (v *View) Voters() int {
	n := 0
	for _, m := range v.Members {
		if !m.IsLearner {
			n++
		}
	}
	return n
}

// healthyVoters returns the number of Machines whose etcd member is a healthy voter. It does not count the given Machine, or
// Machines whose infrastructure is being deleted.
func (v *View) healthyVoters(excluded *clusterv1.Machine) int {
	return v.countVoters(v.IsHealthyVoter, excluded)
}

func (v *View) countVoters(healthy collections.Func, excluded *clusterv1.Machine) int {
	return len(v.Machines.Filter(healthy, func(machine *clusterv1.Machine) bool {
		keepsRunning := machine.DeletionTimestamp.IsZero() || HasHook(machine)
		return machine != excluded && keepsRunning
	}))
}

// MembersKnown returns an error if the cluster has embedded etcd and the member list could not be read.
func (v *View) MembersKnown() *refusal.Error {
	if v.MembersErr == nil || v.External {
		return nil
	}
	return refusal.New(MembersUnknownReason, "Failed to list the etcd members: %v", v.MembersErr)
}

// NoMemberJoining returns an error if an etcd member is still a learner or has not started. The given member, which may be nil,
// is ignored.
func (v *View) NoMemberJoining(except *k3s.Member) *refusal.Error {
	for i := range v.Members {
		switch m := &v.Members[i]; {
		case m == except:
		case !m.Started():
			return refusal.New(MemberJoiningReason, "Waiting for the etcd member at %s to start", strings.Join(m.PeerURLs, ","))
		case m.IsLearner:
			return refusal.New(MemberJoiningReason, "Waiting for etcd learner %s to become a voter", m.Name)
		}
	}
	return nil
}

// CanAdd returns an error unless every Machine's etcd member is a healthy voter. etcd rejects new members while an existing
// member is a learner or is down.
func (v *View) CanAdd() *refusal.Error {
	if v.External {
		return nil
	}
	if blocked := cmp.Or(v.NoAlarm(), v.NoMemberFailing(), v.NoMemberJoining(nil)); blocked != nil {
		return blocked
	}
	for _, machine := range v.sorted() {
		if status, message := v.MemberHealth(machine); status != metav1.ConditionTrue {
			return refusal.New(MemberUnhealthyReason, "The etcd member of Machine %s is not healthy: %s", machine.Name, message)
		}
	}
	return nil
}

// CanRemove returns an error if removing a Machine's etcd member would leave too few healthy voters for a quorum, or if the member
// is healthy while a different one is failing. It returns nil if the member list is unknown, so callers must check
// [View.MembersKnown] first.
func (v *View) CanRemove(machine *clusterv1.Machine) *refusal.Error {
	if v.External || v.MembersErr != nil {
		return nil
	}
	member := v.PresumedMemberOf(machine)
	if member == nil || member.IsLearner {
		return nil
	}
	switch voters, healthy := v.Voters()-1, v.healthyVoters(machine); {
	case voters == 0:
		return refusal.New(QuorumReason, "Machine %s is the only etcd voter. Waiting for a replacement to become a voter", machine.Name)
	case healthy < quorum(voters):
		return refusal.New(QuorumReason, "Removing Machine %s would leave etcd with %d healthy voters of %d, but its quorum needs %d%s",
			machine.Name, healthy, voters, quorum(voters), v.missingNodesAdvice(machine))
	case v.IsHealthyVoter(machine):
		return v.NoMemberFailing()
	}
	return nil
}

// CanRestart returns an error if etcd would lose its quorum while K3s restarts on a Machine, and waiting could avoid that. With
// one or two voters, every restart causes a short outage, so it is allowed once all other voters are healthy.
func (v *View) CanRestart(machine *clusterv1.Machine) *refusal.Error {
	if v.External || v.MembersErr != nil {
		return v.MembersKnown()
	}
	voters := v.Voters()
	healthy := v.healthyVoters(machine)
	if healthy >= min(quorum(voters), voters-1) {
		return nil
	}
	return refusal.New(QuorumReason, "Restarting K3s on Machine %s would leave etcd with %d healthy voters of %d, but its quorum needs %d%s",
		machine.Name, healthy, voters, quorum(voters), v.missingNodesAdvice(machine))
}

// missingNodesAdvice explains the voters that have no Node. They do not count as healthy, because their health is read from the Node.
//
// A restart is advised only if Cluster API reports that the Node was deleted. A booting server votes before it registers its Node,
// and that Node is not listed as a server's until K3s has labeled it.
func (v *View) missingNodesAdvice(except *clusterv1.Machine) string {
	missing := v.Machines.Filter(func(machine *clusterv1.Machine) bool {
		member := v.MemberOf(machine)
		return machine != except && v.NodesErr == nil && v.NodeOf(machine) == nil && member != nil && !member.IsLearner
	})
	deleted := missing.Filter(func(machine *clusterv1.Machine) bool {
		return conditions.GetReason(machine, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeDeletedReason
	})
	advice := ""
	if booting := missing.Difference(deleted); len(booting) > 0 {
		advice = ". Waiting for " + text.Machines(booting) + " to register a Node"
	}
	if len(deleted) > 0 {
		advice += ". Restart K3s on " + text.Machines(deleted) + " to register the deleted Node again"
	}
	return advice
}

// CanRemoveOrphan returns an error if removing an etcd voter that has no Machine would leave too few healthy voters for a quorum.
func (v *View) CanRemoveOrphan(member string) *refusal.Error {
	if v.healthyVoters(nil) >= quorum(v.Voters()-1) {
		return nil
	}
	return refusal.New(QuorumReason, "etcd member %s has no Machine and no Node, but cannot be removed because too few other voters are healthy", member)
}

// HasQuorum returns an error if etcd has too few healthy voters for a quorum. A server that is still starting counts as healthy.
// A failed probe is ignored, because listing the members has just needed a quorum.
func (v *View) HasQuorum() *refusal.Error {
	if v.External || v.MembersErr != nil {
		return v.MembersKnown()
	}
	voters := v.Voters()
	healthy := voters - len(v.Machines.Filter(func(machine *clusterv1.Machine) bool {
		member := v.MemberOf(machine)
		mayVote := v.MayBeHealthyVoter(machine) || v.IsStarting(machine) || v.probeOf(machine).EtcdOnly
		return member != nil && !member.IsLearner && !mayVote
	}))
	if healthy >= quorum(voters) {
		return nil
	}
	return refusal.New(QuorumReason, "etcd has %d healthy voters of %d, but its quorum needs %d", healthy, voters, quorum(voters))
}

// CannotJoinLate checks that it is safe to delete a Machine that has no known etcd member. It returns an error if the server may
// already have joined etcd, or may still join. Deleting the server would then leave a dead member behind, and a two-member etcd
// cluster would lose its quorum.
//
// bootStart is when the server began to boot, or zero if it has no bootstrap data.
func (v *View) CannotJoinLate(machine *clusterv1.Machine, bootStart time.Time) *refusal.Error {
	member := v.PresumedMemberOf(machine)
	memberStarted := member != nil && member.Started()
	hasJoined := machine.Status.NodeRef.IsDefined() || v.MemberNameOf(machine) != "" || memberStarted
	if hasJoined || bootStart.IsZero() {
		return nil
	}
	voters := v.Voters()
	healthy := v.healthyVoters(machine)
	if orphans := v.Orphans(); len(orphans) > 0 && healthy < quorum(voters) {
		return refusal.New(OrphanReason, "No Machine matches %s. This may be the server of Machine %s, which is being deleted. "+
			"If it is, delete the server's Node so that K3s removes its etcd member",
			strings.Join(orphans, ", "), machine.Name)
	}
	if learner := v.unmatchedLearner(); learner != nil {
		return refusal.New(MayStillJoinReason, "Waiting for the etcd learner at %s to become a voter or be removed, because it may be the server of Machine %s",
			PeerHost(learner), machine.Name)
	}
	// Wait for the server to join etcd only if all voters are healthy. Otherwise it cannot join, because etcd rejects new
	// members.
	mayJoin := v.countVoters(v.MayBeHealthyVoter, machine) == voters
	if deadline := bootStart.Add(BootTimeout); mayJoin && deadline.After(v.Now) {
		return refusal.New(MayStillJoinReason, "Machine %s may still join etcd, so its deletion is delayed until %s. If you know that K3s cannot start "+
			"on this Machine, remove the annotation %s from it to skip the delay", machine.Name, text.Time(deadline), controlplanev1.PreTerminateHookAnnotation)
	}
	return nil
}

// unmatchedLearner returns a learner that belongs to no Machine as far as is known, or nil.
func (v *View) unmatchedLearner() *k3s.Member {
	return v.findMember(func(m *k3s.Member) bool {
		return m.IsLearner && len(v.Machines.Filter(func(machine *clusterv1.Machine) bool { return v.MemberOf(machine) == m })) == 0
	})
}
