package controllers

import (
	"cmp"
	"net/netip"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// disruption is a change to the set of running servers: creating a Machine, deleting a Machine, removing an etcd member, or
// restarting K3s.
type disruption struct {
	machineChange
	remove  *removal
	restart *clusterv1.Machine
}

// machineChange describes the creation or deletion of one Machine. If the Machine is deleted because it is unhealthy, the
// remediate field is set in addition to the delete field.
type machineChange struct {
	create    *machines.Creation
	delete    *clusterv1.Machine
	remediate *machines.Remediation
}

// removal identifies an etcd member to remove. The machine and node fields are nil if the member has no Machine or no Node.
type removal struct {
	machine *clusterv1.Machine
	node    *corev1.Node
	member  string
}

// admit adds a Machine creation, Machine deletion or etcd member removal to the plan. For a restart, it only runs the checks. It
// returns an error instead if a different operation excludes the change, if etcd has an alarm or might lose quorum, if the user has
// not allowed the loss of the server's data, or if the pre-rollout snapshot has not been taken yet. Call it after all other checks, so
// that the snapshot is as recent as possible.
//
// Snapshot restores and control plane deletion bypass admit, because they discard the whole etcd cluster.
func (p *plan) admit(s *scope, d disruption) *refusal.Error {
	view := s.etcd()
	if blocked := cmp.Or(
		keepsEndpoint(s, d),
		view.NoAlarm(),
		p.mayChangeMachines(s, d),
		p.quorumKnown(s, d),
		keepsQuorum(s, d),
		view.HealthKnown(),
		p.keepsData(s, d),
	); blocked != nil {
		return blocked
	}
	if blocked := p.requireSnapshot(s, d); blocked != nil {
		return blocked
	}
	p.disrupts = true
	switch {
	case d.restart != nil:
	case d.remove == nil:
		p.machineChange = d.machineChange
	case d.remove.node != nil:
		p.remove = d.remove
	case s.workload.Placeholder == nil:
		p.placeholder = view.Member(d.remove.member)
	}
	return nil
}

// planCreate adds a new Machine to the plan if the given checks pass and [plan.admit] allows it.
func (p *plan) planCreate(s *scope, c change, creation machines.Creation, checks ...check) {
	if !p.waitFor(c, failed(s, checks...)...) {
		creation.FailureDomain = s.NextFailureDomain(s.toReplace().Difference(s.passedOver()))
		p.waitFor(c, p.admit(s, disruption{create: &creation}))
	}
}

// planDelete adds the deletion of a Machine to the plan if [plan.admit] allows it.
func (p *plan) planDelete(s *scope, machine *clusterv1.Machine) {
	p.waitFor(scaleDown, p.admit(s, disruption{delete: machine}))
}

// mayChangeMachines returns an error if the creation or deletion of a Machine must wait for a different operation.
func (p *plan) mayChangeMachines(s *scope, d disruption) *refusal.Error {
	kind := operation.Scaling
	switch {
	case d.machineChange == machineChange{}:
		return nil
	case d.create != nil && d.create.Snapshot != "":
		kind = operation.Restore
	case d.remediate != nil:
		kind = operation.Remediation
	case len(s.toReplace()) > 0:
		kind = operation.Rollout
	}
	return p.operations(s).MayStart(kind)
}

// quorumKnown returns an error if [keepsQuorum] cannot be trusted, because K3s may be restarting on a server whose Node still looks
// ready.
func (p *plan) quorumKnown(s *scope, d disruption) *refusal.Error {
	update := s.inPlace.record
	rotating := s.rotation.record.Exclusive()
	updated := s.Machines[update.Machine]
	restarting := s.Active()[s.rotation.record.Restarting]
	restartsOther := d.restart != nil && d.restart != updated
	removesOther := d.remove != nil && d.remove.machine != updated
	disruptsOther := restartsOther || removesOther
	switch {
	case updated == nil:
	case update.Exclusive(s.now) && disruptsOther:
		return update.Progress(s.now).Wait
	case d.create != nil && d.create.Snapshot == "" && update.Rewind && update.Phase == inplace.Switching && updated.DeletionTimestamp.IsZero():
		// Even an overdue host may still rewind its database, which would corrupt a cluster of several members.
		return update.Progress(s.now).Wait
	}
	switch {
	case rotating && d.remove != nil && restarting != nil:
		return refusal.Wait(operation.WaitReason, "Waiting for Machine %s to restart K3s", restarting.Name)
	case rotating && d.restart != nil:
		return noLeavingVoterAtRisk(s, p)
	}
	return nil
}

// keepsQuorum returns an error if the given Machine deletion, member removal or restart would cause etcd to lose quorum.
func keepsQuorum(s *scope, d disruption) *refusal.Error {
	switch {
	case d.restart != nil:
		return s.etcd().CanRestart(d.restart)
	case d.remove != nil && d.remove.machine == nil:
		return s.etcd().CanRemoveOrphan(d.remove.member)
	case d.remove != nil:
		return s.etcd().CanRemove(d.remove.machine)
	case d.delete != nil && s.initialized():
		return s.etcd().CanRemove(d.delete)
	}
	return nil
}

// keepsData returns an error if a Machine's deletion would erase a server that the rollout strategy must keep, or protected local
// volumes. It does not delay a remediation, whose volumes the hook keeps, or the deletion of a server that has not joined a cluster.
func (p *plan) keepsData(s *scope, d disruption) *refusal.Error {
	if d.delete == nil || d.remediate != nil || !s.initialized() || s.onlyHeldServers() {
		return nil
	}
	surplus := len(s.Active()) > s.Replicas()
	replaceable := s.ControlPlane.Spec.Rollout.Strategy.ReplacesMachines() || s.etcd().NeverWorked(d.delete) || s.yielding().Has(d.delete)
	if !surplus && !replaceable {
		return refusal.New(controlplanev1.ReplacementRequiredReason, "Keeping Machine %s, because the rollout strategy does not replace servers. %s. "+
			"To allow that, %s", d.delete.Name, inplace.ReplacementErases, inplace.AllowReplacement(s.Cluster))
	}
	return p.volumesReleased(s, d.delete)
}

// keepsEndpoint returns an error if the change would remove the server whose own address is the control plane endpoint. It compares
// the address of the etcd member, because a Machine's addresses can include a virtual IP.
func keepsEndpoint(s *scope, d disruption) *refusal.Error {
	machine := d.delete
	if d.remove != nil {
		machine = d.remove.machine
	}
	if machine == nil {
		return nil
	}
	endpoint, err := netip.ParseAddr(s.Cluster.Spec.ControlPlaneEndpoint.Host)
	member := s.etcd().MemberOf(machine)
	if err != nil || endpoint.IsLoopback() || member == nil || !slices.Contains(member.PeerURLs, "https://"+netip.AddrPortFrom(endpoint, 2380).String()) {
		return nil
	}
	return refusal.New(machines.ServerHeldReason, "Keeping Machine %s, because its address %s is the control plane endpoint. Change the endpoint first. See "+
		"https://github.com/capk3s/capk3s/blob/main/docs/deletion.md#delete-a-server", machine.Name, endpoint)
}

// requireSnapshot blocks the start of a rollout until a recent etcd snapshot exists, if spec.rollout.snapshotPolicy requires one.
// It adds a request for the missing snapshot to the plan.
func (p *plan) requireSnapshot(s *scope, d disruption) *refusal.Error {
	if !s.needsSnapshot(d) {
		return nil
	}
	// The server with the snapshot is replaced last, so prefer one that waits for consent anyway.
	p.snapshotOn = s.passedOver().Filter(s.etcd().NodeReady).Newest()
	return p.awaitSnapshot(s, snapshotBeforeRollout(s), time.Time{}, "before the rollout")
}

// snapshotBeforeRollout returns the name of the snapshot that precedes a rollout.
func snapshotBeforeRollout(s *scope) string {
	return "before-" + strings.ReplaceAll(s.ControlPlane.Spec.Version, "+", "-")
}

// awaitSnapshot returns an error until a recent etcd snapshot with the given name exists, and adds a request for it to the plan.
// The snapshot must not be older than since, which may be zero. purpose completes the messages, such as "before the rollout".
func (p *plan) awaitSnapshot(s *scope, name string, since time.Time, purpose string) *refusal.Error {
	prefix := name + "-"
	if _, saveFailed := s.retries[failedSnapshotOperation]; saveFailed {
		// If the last snapshot request failed, accept any recent snapshot, such as a scheduled one. For a large cluster, every
		// request may be cut off by the load balancer's idle timeout, while scheduled snapshots still succeed.
		prefix = ""
		since = time.Time{}
	}
	if s.catalog().HasFresh(prefix, since) {
		return nil
	}
	return cmp.Or(p.requestSnapshot(s, name, "The etcd snapshot "+purpose+" is not available"),
		refusal.New(snapshotRequiredReason, "Waiting for an etcd snapshot to be saved %s", purpose))
}

// requestSnapshot adds a request for a snapshot to the plan, unless one is being saved. While the previous request is too recent, it
// returns an error that starts with state.
func (p *plan) requestSnapshot(s *scope, name, state string) *refusal.Error {
	for _, attempt := range []string{failedSnapshotOperation, savedSnapshotOperation + name} {
		if blocked := s.retryDue(attempt, snapshotRequiredReason, state); blocked != nil {
			blocked.Message += ". To continue without a snapshot, set spec.rollout.snapshotPolicy to " + string(controlplanev1.SnapshotNever)
			return blocked
		}
	}
	p.requeue(fastPoll)
	if !s.savingSnapshot {
		p.snapshot = name
	}
	return nil
}

// needsSnapshot reports whether the given change starts a rollout for which spec.rollout.snapshotPolicy requires an etcd
// snapshot.
func (s *scope) needsSnapshot(d disruption) bool {
	policy := s.ControlPlane.Spec.Rollout.SnapshotPolicy
	switch {
	case d.remove != nil, d.restart != nil, policy == controlplanev1.SnapshotNever, !s.embeddedEtcd(), !s.initialized():
		return false
	case s.onlyHeldServers():
		// All servers are being deleted and the cluster is unreachable, so no snapshot can be taken.
		return false
	case d.remediate != nil && !s.etcd().MayBeHealthyVoter(d.delete):
		// Deleting a server that is not a healthy etcd voter puts no data at risk.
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
