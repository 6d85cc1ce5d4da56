package controllers

import (
	"cmp"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planReplicas plans the next step of scaling or of a rollout by replacement. A step creates or deletes one Machine.
func planReplicas(s *scope, p *plan) {
	outdated := s.toReplace()
	switch failedServer := s.failedServer(); {
	case ptr.Deref(s.ControlPlane.Spec.Replicas, 1) <= 0:
	case len(s.Machines) == 0:
		planFirstMachine(s, p)
	case !s.initialized():
		planBootingServer(s, p)
	case s.onlyHeldServers():
		planReplacementOfHeldServers(s, p)
	case failedServer != nil:
		planScaleDown(s, p, failedServer, outdated)
	case len(s.Active()) > s.Replicas():
		planSurplusServer(s, p, s.nextToDelete(), outdated)
	case s.LacksServer():
		p.planCreate(s, scaleUp, machines.Creation{}, mayAddServer...)
	case len(outdated) > 0 && s.MaxSurge() > 0:
		// The new server is not created while its predecessor must stay, because etcd would keep an even number of members.
		if !p.waitFor(scaleUp, p.volumesReleased(s, s.nextToDelete())) {
			p.planCreate(s, scaleUp, machines.Creation{}, append([]check{bootstrapDataRenders}, mayAddServer...)...)
		}
	case len(outdated) > 0:
		planReplacement(s, p, s.nextToDelete(), outdated)
	}
}

func (s *scope) nextToDelete() *clusterv1.Machine {
	replaceableNow := s.withoutSnapshotHolder(s.toReplace()).Difference(s.passedOver())
	return s.NextToDelete(s.etcd(), replaceableNow, s.isKept)
}

func planScaleDown(s *scope, p *plan, machine *clusterv1.Machine, outdated collections.Machines) {
	if !p.waitForRemoval(s, machine, outdated) && !p.waitFor(scaleDown, p.keepsSnapshot(s, machine)) {
		p.planDelete(s, machine)
	}
}

// planSurplusServer deletes a server in a scale-down, or in a rollout whose new server already exists. After a manual token rotation, the
// server's disk may have the only copy of the datastore's token.
func planSurplusServer(s *scope, p *plan, machine *clusterv1.Machine, outdated collections.Machines) {
	if p.waitFor(scaleDown, p.volumesReleased(s, machine)) {
		return
	}
	replacesWorking := outdated.Has(machine) && s.etcd().NodeReady(machine)
	if !replacesWorking || !p.waitFor(scaleDown, tokenOpensDatastore(s)) {
		planScaleDown(s, p, machine, outdated)
	}
}

// planReplacement deletes a server of a rollout with maxSurge 0, whose successor is created afterwards.
func planReplacement(s *scope, p *plan, machine *clusterv1.Machine, outdated collections.Machines) {
	noSuccessor := p.waitFor(scaleDown, failed(s, mayCreateSuccessor...)...)
	keepsVolumes := p.waitFor(scaleDown, p.volumesReleased(s, machine))
	if p.waitForRemoval(s, machine, outdated) || noSuccessor || keepsVolumes {
		return
	}
	var noHost *refusal.Error
	if s.etcd().NodeReady(machine) {
		noHost = p.hostAvailable(s, collections.FromMachines(machine))
	} else {
		// A server that does not work loses only its volumes, and its host may never be usable again.
		noHost = p.deadServerHasSuccessor(s, machine)
	}
	if !p.waitFor(scaleDown, noHost) && !p.waitFor(scaleDown, p.keepsSnapshot(s, machine)) {
		p.planDelete(s, machine)
	}
}

// waitForRemoval adds the reasons why a server cannot be deleted yet to the plan. It returns true if there are any.
func (p *plan) waitForRemoval(s *scope, machine *clusterv1.Machine, outdated collections.Machines) (blocked bool) {
	view := s.etcd()
	_, deadIn := view.IsDead(machine)
	p.requeue(deadIn)
	// [plan.admit] enforces the etcd quorum. It is also checked here, so that the user sees a quorum problem together with all other
	// failed checks.
	return p.waitFor(scaleDown, append(failed(s, mayRemoveServer...),
		view.MatchesMachines(machine), othersReady(s, machine, outdated), cmp.Or(mayRequestRemoval(s, machine), view.CanRemove(machine)))...)
}

// othersReady returns an error if the given Machine must not be deleted yet because of the state of the other servers. Normally,
// all other servers must be provisioned and at least one must be ready.
func othersReady(s *scope, machine *clusterv1.Machine, outdated collections.Machines) *refusal.Error {
	view := s.etcd()
	if dead, _ := view.IsDead(machine); dead {
		// Do not wait for new servers to be provisioned. They cannot join, because etcd rejects new members until the dead member
		// is removed.
		return anotherServerReady(s, machine)
	}
	for _, name := range machines.Names(s.Active()) {
		switch other := s.Machines[name]; {
		case name == machine.Name:
		case !other.Status.NodeRef.IsDefined():
			// etcd rejects a new member while a voter is failing, so the new Machine is not the cause then.
			return cmp.Or(view.NoAlarm(), view.NoMemberFailing(), waitingForProvisioning(s, other))
		case outdated.Has(machine) && !outdated.Has(other) && !view.NodeReady(other):
			// A rollout waits for every up-to-date server, so that a broken spec cannot replace all working servers.
			return cmp.Or(view.NoServerExiting(), refusal.New(machines.ServerNotReadyReason, "Waiting for the Node of the up-to-date Machine %s to become ready", name))
		}
	}
	return anotherServerReady(s, machine)
}

// A server is called "held" if its Machine is being deleted but the pre-terminate hook keeps the server running. Many load
// balancers stop forwarding to such a server at once. If all servers are held, the cluster can therefore be unreachable although
// its data is intact. The control plane then creates one replacement, which joins through the IP address of a held server and
// becomes the load balancer's new backend.

// mayReplaceHeldServers lists the checks that must pass before [planReplacementOfHeldServers] creates a server. All old Machines
// are being deleted at that point, and the load balancer no longer forwards to them. The cluster is therefore unreachable, so the
// list omits the etcd health checks. That is safe because etcd itself rejects unsafe joins.
var mayReplaceHeldServers = []check{
	tokenAvailable, certificatesAvailable, endpointKnown, templateExists, specValid, noRecentCreateFailure, upgradePathSafe,
	topologyVersionSettled,
}

// hasJoined reports whether a Machine's server is known to have been part of the cluster.
func (s *scope) hasJoined(machine *clusterv1.Machine) bool {
	return machine.Status.NodeRef.IsDefined() || machine.Annotations[controlplanev1.EtcdMemberAnnotation] != "" || machine.Name == s.record.Machine
}

// held returns the Machines whose server is held, and may have the cluster's etcd data.
func (s *scope) held() collections.Machines { return s.Deleting().Filter(etcd.HasHook, s.hasJoined) }

// unreachableHeld returns the held Machines of an unreachable cluster, or nil if the cluster is reachable.
func (s *scope) unreachableHeld() collections.Machines {
	reachable := s.workload.NodesErr == nil && s.workload.MembersErr == nil
	if reachable || !s.embeddedEtcd() || !s.initialized() {
		return nil
	}
	return s.held()
}

// needsNewServer reports whether all servers are deleted while the cluster's data still exists, either in an external datastore or
// on held servers. With embedded etcd, Machines that have not joined the cluster are ignored.
func (s *scope) needsNewServer() bool {
	if !s.embeddedEtcd() {
		return len(s.Active()) == 0
	}
	return len(s.held()) > 0 && len(s.Active().Filter(s.hasJoined)) == 0
}

// onlyHeldServers reports whether an unreachable cluster has only held servers left.
func (s *scope) onlyHeldServers() bool { return len(s.unreachableHeld()) > 0 && s.needsNewServer() }

// planReplacementOfHeldServers recovers a cluster whose Machines are all being deleted. The pre-terminate hook keeps ("holds")
// the old servers running, but the cluster is unreachable because the load balancer no longer forwards to them. The function
// plans one new server, which joins through the IP address of an old server and becomes the load balancer's new backend.
func planReplacementOfHeldServers(s *scope, p *plan) {
	p.requeue(slowPoll)
	switch replacement := s.Active().Oldest(); {
	case initialization.ReinitAllowed(s.ControlPlane):
		// The user has set the k3s-allow-init annotation to give up the data and start a new cluster. An earlier reconcile may
		// already have created a replacement Machine. Delete that Machine, because [mayRelease] keeps the pre-terminate hooks of
		// the old servers until every Machine is being deleted.
		if replacement != nil {
			p.planDelete(s, replacement)
		}
	case replacement == nil:
		p.planCreate(s, scaleUp, machines.Creation{}, mayReplaceHeldServers...)
	default:
		joining := refusal.New(machines.ServerNotReadyReason, "Waiting for Machine %s to join etcd and become reachable at the endpoint", replacement.Name)
		p.waitFor(removeMember, joining)
		if s.IsOverdue(replacement, replacement.CreationTimestamp.Time, s.now) && !s.workload.RefusedByServer() {
			// Do not delete the new server automatically, because it may already be an etcd voter.
			p.waitFor(removeMember, refusal.New(machines.ServerOverdueReason, "If Machine %s cannot join etcd, correct the cause and delete that Machine. "+
				"The operator then creates a new Machine. For possible causes, see "+
				"https://github.com/capk3s/capk3s/blob/main/docs/deletion.md#delete-all-servers", replacement.Name))
		}
	}
}

// explainHeldServers tells the user why deleted Machines are kept running while the cluster is unreachable. The messages must not
// suggest restoring or re-initializing the cluster, because either would discard servers that are probably healthy.
func explainHeldServers(s *scope, p *plan) {
	held := s.unreachableHeld()
	if len(held) == 0 {
		return
	}
	p.waitFor(removeMember, refusal.New(machines.ServerHeldReason, "Keeping %s running. The cluster is unreachable, but a deleted server "+
		"may hold the cluster's data. Do not remove the pre-terminate hook or the finalizer", text.Machines(held)))
	if others := s.Active().Filter(s.hasJoined); len(others) > 0 && !s.inGracePeriod() && !s.workload.RefusedByServer() {
		p.waitFor(removeMember, refusal.New(serverDownReason, "Check %s and start any server that is down. If it cannot be repaired, delete "+
			"its Machine: the operator will keep that server running while it creates a replacement", text.Machines(others)))
	}
}
