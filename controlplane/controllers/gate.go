package controllers

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// disruption changes the set of running servers. It is either a machineChange or the removal of an etcd member.
type disruption struct {
	machineChange
	remove *removal
}

// machineChange creates or deletes one Machine. remediate accompanies delete if the Machine is unhealthy.
type machineChange struct {
	create    *machines.Creation
	delete    *clusterv1.Machine
	remediate *machines.Remediation
}

// removal is the removal of an etcd member. machine and node are nil if the member has none.
type removal struct {
	machine *clusterv1.Machine
	node    *corev1.Node
	member  string
}

// admit adds a disruption to the plan if etcd keeps its quorum and any required snapshot exists, and otherwise returns the cause.
// Planners call it after their own checks have passed, so that a snapshot is taken immediately before the rollout.
//
// Only a restore deletes Machines without it, because a restore gives up their etcd cluster: see mayDiscardServers.
func (p *plan) admit(s *scope, d disruption) *refusal.Error {
	if blocked := keepsQuorum(s, d); blocked != nil {
		return blocked
	}
	if blocked := p.requireSnapshot(s, d); blocked != nil {
		return blocked
	}
	switch {
	case d.remove == nil:
		p.machineChange = d.machineChange
	case d.remove.node != nil:
		p.remove = d.remove
	case s.workload.Placeholder == nil:
		p.placeholder = s.etcd().Member(d.remove.member)
	}
	return nil
}

// planCreate plans a new Machine if the checks and the gate pass.
func (p *plan) planCreate(s *scope, c change, creation machines.Creation, checks ...check) {
	if !p.waitFor(c, failed(s, checks...)...) {
		creation.FailureDomain = s.NextFailureDomain(s.outdated())
		p.waitFor(c, p.admit(s, disruption{machineChange: machineChange{create: &creation}}))
	}
}

// planDelete plans the deletion of a Machine, and reports whether the gate admitted it.
func (p *plan) planDelete(s *scope, machine *clusterv1.Machine) bool {
	return !p.waitFor(scaleDown, p.admit(s, disruption{machineChange: machineChange{delete: machine}}))
}

// keepsQuorum fails if a disruption would leave etcd without a quorum of healthy voters.
func keepsQuorum(s *scope, d disruption) *refusal.Error {
	switch {
	case d.remove != nil && d.remove.machine == nil:
		return s.etcd().CanRemoveOrphan(d.remove.member)
	case d.remove != nil:
		return s.etcd().CanRemove(d.remove.machine)
	case d.delete != nil && s.initialized():
		return s.etcd().CanRemove(d.delete)
	}
	return nil
}

// requireSnapshot fails if a disruption would start a rollout without a fresh snapshot, and plans to save one.
func (p *plan) requireSnapshot(s *scope, d disruption) *refusal.Error {
	if !s.needsSnapshot(d) {
		return nil
	}
	name := "before-" + strings.ReplaceAll(s.ControlPlane.Spec.Version, "+", "-")
	prefix := name + "-"
	if _, saveFailed := s.retries[failedSnapshotOperation]; saveFailed {
		// After a failure, any fresh snapshot is accepted. A load balancer's idle timeout can abort every request for a large
		// snapshot, but it does not affect scheduled ones.
		prefix = ""
	}
	if s.catalog().HasFresh(prefix) {
		return nil
	}
	if blocked := s.retryDue(saveSnapshotOperation, snapshotRequiredReason, "The etcd snapshot before the rollout is not available"); blocked != nil {
		blocked.Message += ". To continue without a snapshot, set spec.rollout.snapshotPolicy to " + string(controlplanev1.SnapshotNever)
		return blocked
	}
	p.requeue(fastPoll)
	if !s.savingSnapshot {
		p.snapshot = name
	}
	return refusal.New(snapshotRequiredReason, "Waiting for an etcd snapshot to be saved before the rollout")
}

// needsSnapshot reports whether a disruption is the first step of a rollout for which the snapshot policy requires a snapshot.
func (s *scope) needsSnapshot(d disruption) bool {
	policy := s.ControlPlane.Spec.Rollout.SnapshotPolicy
	switch {
	case d.remove != nil, policy == controlplanev1.SnapshotNever, !s.embeddedEtcd(), !s.initialized():
		return false
	case s.onlyHeldServers(), d.remediate != nil && !s.etcd().IsHealthyVoter(d.delete):
		// Repairs do not wait: held servers cannot be reached for a snapshot, and a failed server has no data to protect.
		return false
	case policy == controlplanev1.SnapshotAlways && len(s.outdated()) > 0 && !s.rolloutHasBegun():
		return true
	}
	version := s.ControlPlane.Spec.Version
	return len(s.Machines.Filter(func(m *clusterv1.Machine) bool {
		return k3s.SameMinor(m.Spec.Version, version) && !k3s.ChangesEtcd(m.Spec.Version, version)
	})) == 0
}

// rolloutHasBegun reports whether any Machine was created after the RollingOut condition became true.
func (s *scope) rolloutHasBegun() bool {
	rollingOut := conditions.Get(s.ControlPlane, controlplanev1.RollingOutCondition)
	return rollingOut != nil && rollingOut.Status == metav1.ConditionTrue &&
		len(s.Machines.Filter(func(m *clusterv1.Machine) bool { return !m.CreationTimestamp.Before(&rollingOut.LastTransitionTime) })) > 0
}
