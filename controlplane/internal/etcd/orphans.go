package etcd

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Orphans returns the etcd members and server Nodes that have no Machine. Each entry has the form "etcd member <name>" or
// "Node <name>". A Node does not count as an orphan if its server has already left etcd.
func (v *View) Orphans() (orphans []string) {
	members, nodes := v.orphanNames()
	for _, name := range members {
		orphans = append(orphans, "etcd member "+name)
	}
	for _, name := range nodes {
		orphans = append(orphans, "Node "+name)
	}
	slices.Sort(orphans)
	return orphans
}

// explainsOrphans reports whether all orphans can be the working members and the Nodes of the given unmatched Machines. Cluster API
// copies a machine's addresses and provider ID only once it is provisioned, which can be after its server has joined.
func (v *View) explainsOrphans(unmatched collections.Machines) bool {
	members, nodes := v.orphanNames()
	failing := slices.ContainsFunc(members, func(name string) bool { return v.Probes[name].Failing() })
	membersExplained := len(members) <= len(unmatched.Filter(v.mayHaveJoined))
	nodesExplained := len(nodes) <= len(unmatched)
	return membersExplained && nodesExplained && !failing
}

// onlyExitingOrphans reports whether the only orphan is the presumed member of an unmatched Machine whose K3s keeps exiting.
func (v *View) onlyExitingOrphans(unmatched collections.Machines) bool {
	exiting := unmatched.Filter(v.KeepsExiting).Oldest()
	return exiting != nil && v.MatchesMachines(exiting) == nil
}

func (v *View) orphanNames() (memberNames, nodeNames []string) {
	members := map[*k3s.Member]bool{}
	nodes := map[*corev1.Node]bool{}
	for _, machine := range v.Machines {
		members[v.MemberOf(machine)] = true
		members[v.Member(machine.Annotations[controlplanev1.EtcdMemberAnnotation])] = true
		nodes[v.NodeOf(machine)] = true
	}
	for i := range v.Members {
		if m := &v.Members[i]; m.Started() && !members[m] {
			memberNames = append(memberNames, m.Name)
		}
	}
	for name, node := range v.Nodes {
		// Ignore a Node that is left over from a server that is no longer in etcd. K3s normally annotates such a Node, but the
		// annotation can be missing if the member was removed soon after it joined, or if the server failed while starting. So
		// check the member list as well.
		_, down := k3s.DownSince(node)
		member := k3s.EtcdMemberName(node)
		notJoining := member != "" || down
		lostMember := !v.External && v.Member(member) == nil && notJoining
		leftover := k3s.LeftEtcd(node) || lostMember
		if !nodes[node] && !leftover {
			nodeNames = append(nodeNames, name)
		}
	}
	return memberNames, nodeNames
}

// MatchesMachines returns an error if the etcd member list is unknown, or if an etcd member or a server Node has no Machine.
// The presumed member of leaving, which may be nil, is not an orphan: it is removed when that Machine is deleted.
func (v *View) MatchesMachines(leaving *clusterv1.Machine) *refusal.Error {
	if v.External || v.MembersErr != nil {
		return v.MembersKnown()
	}
	orphans := v.Orphans()
	if leaving != nil {
		member := v.PresumedMemberOf(leaving)
		orphans = slices.DeleteFunc(orphans, func(orphan string) bool { return member != nil && orphan == "etcd member "+member.Name })
	}
	if len(orphans) > 0 {
		return refusal.New(OrphanReason, "No Machine matches %s. See the %s condition for how to fix this",
			strings.Join(orphans, ", "), controlplanev1.EtcdClusterHealthyCondition)
	}
	return nil
}

// OrphanedVoter returns a voter that has neither a Machine nor a Node, or nil.
func (v *View) OrphanedVoter() *k3s.Member { return v.orphan(false) }

// OrphanedLearner is like [View.OrphanedVoter] for a learner that has started. K3s evicts only a learner that has not: for any other,
// it mistakes the leader's progress for the learner's.
func (v *View) OrphanedLearner() *k3s.Member { return v.orphan(true) }

func (v *View) orphan(learner bool) *k3s.Member {
	known := map[string]bool{}
	for _, machine := range v.Machines {
		known[v.MemberNameOf(machine)] = true
		known[machine.Annotations[controlplanev1.EtcdMemberAnnotation]] = true
	}
	for _, node := range v.Nodes {
		known[k3s.EtcdMemberName(node)] = true
	}
	return v.findMember(func(m *k3s.Member) bool { return m.Started() && m.IsLearner == learner && !known[m.Name] })
}

// ServerWithoutMemberName returns a server whose etcd member name is not known yet, as "Machine a" or "Node b". It returns "" if
// there is none. The name can be unknown for a while, because K3s writes it to the Node only some time after the member becomes a
// voter.
func (v *View) ServerWithoutMemberName() string {
	for _, machine := range v.sorted() {
		if v.MemberNameOf(machine) == "" {
			return "Machine " + machine.Name
		}
	}
	for _, name := range slices.Sorted(maps.Keys(v.Nodes)) {
		if node := v.Nodes[name]; k3s.EtcdMemberName(node) == "" && !k3s.LeftEtcd(node) {
			return "Node " + name
		}
	}
	return ""
}

// RemovalEnded reports whether K3s has either removed an etcd member or rejected the request to remove it.
//
// K3s accepts such a request only as an annotation on a Node. The placeholder argument is the temporary Node that the operator
// created to carry the annotation for a member without a Node. K3s rejects the request by deleting the annotation.
func (v *View) RemovalEnded(placeholder *corev1.Node) bool {
	removed := placeholder.Annotations[k3s.EtcdRemovedNodeNameAnnotation]
	rejected := removed == "" && placeholder.Annotations[k3s.EtcdRemoveAnnotation] != "true"
	return rejected || v.Member(cmp.Or(removed, k3s.EtcdMemberName(placeholder))) == nil
}

// StaleNodes returns the server Nodes that have neither a Machine nor an etcd member, as after a restore. It omits Nodes that
// are already being deleted, which K3s keeps for another minute.
func (v *View) StaleNodes() []*corev1.Node {
	known := map[*corev1.Node]bool{}
	for _, machine := range v.Machines {
		known[v.NodeOf(machine)] = true
	}
	var stale []*corev1.Node
	for _, name := range slices.Sorted(maps.Keys(v.Nodes)) {
		node := v.Nodes[name]
		if member := k3s.EtcdMemberName(node); node.DeletionTimestamp.IsZero() && !known[node] && member != "" && v.Member(member) == nil {
			stale = append(stale, node)
		}
	}
	return stale
}

// LeftoverNodes returns the silent Nodes of servers that have left etcd and have no Machine. Cluster API leaves such a Node behind
// if the cluster rejects writes when the Machine is deleted.
//
// Deleting a Node removes its member, and a new server may reuse a name. So the result is empty unless every member belongs to a
// healthy Machine with a different Node.
func (v *View) LeftoverNodes() []*corev1.Node {
	if len(v.Nodes) <= len(v.Machines) {
		return nil
	}
	healthy := len(v.Machines.Filter(collections.ActiveMachines, v.IsHealthy))
	if healthy != len(v.Machines) || healthy != len(v.Members) {
		return nil
	}
	var leftover []*corev1.Node
	for _, name := range slices.Sorted(maps.Keys(v.Nodes)) {
		node := v.Nodes[name]
		member := k3s.EtcdMemberName(node)
		memberGone := member != "" && v.Member(member) == nil
		left := memberGone || k3s.LeftEtcd(node)
		if left && k3s.NodeReady(node) == metav1.ConditionUnknown && node.DeletionTimestamp.IsZero() {
			leftover = append(leftover, node)
		}
	}
	return leftover
}

// Problems returns a message for each unhealthy etcd member, and for each member or server Node that has no Machine. It omits
// servers that are still starting, unless their member has failed.
func (v *View) Problems() []string {
	var problems []string
	advice := "Restore the Machine from a newer backup of the management cluster. Do not delete the Node: " +
		"K3s would then remove this server from etcd. The existing Machines could not keep the cluster running, " +
		"because none of them is an etcd member"
	for _, machine := range v.sorted() {
		starting := v.IsStarting(machine) && !v.IsFailing(machine)
		excused := starting || v.memberIsStarting(machine)
		if v.KeepsExiting(machine) {
			problems = append(problems, v.exitMessage(machine))
		} else if status, message := v.MemberHealth(machine); status != metav1.ConditionTrue && !excused {
			problems = append(problems, "Machine "+machine.Name+": "+message)
		}
	}
	unmatched := v.Machines.Filter(func(m *clusterv1.Machine) bool {
		// K3s labels a new Node a moment before it adds the name of its member.
		awaitsNode := v.MemberOf(m) != nil && !m.Status.NodeRef.IsDefined() && v.NodeOf(m) == nil
		return awaitsNode || v.mayHaveJoined(m)
	})
	switch {
	case v.explainsOrphans(unmatched.Filter(v.IsStarting)), v.onlyExitingOrphans(unmatched):
		return problems
	case len(v.Machines.Filter(func(m *clusterv1.Machine) bool { return v.MemberOf(m) != nil })) == 0:
	case len(unmatched) > 0:
		advice = "It may belong to " + text.Machines(unmatched) + ", whose Node or member is not known yet. If this persists, " +
			"compare the addresses and provider IDs of the Machines and the Nodes"
	default:
		advice = "Restore the Machine from a backup to keep this server. To remove the server instead, delete its Node, " +
			"wait for K3s to remove its etcd member, and then shut down the server"
	}
	for _, orphan := range v.Orphans() {
		problems = append(problems, orphan+" has no Machine. "+advice)
	}
	return problems
}
