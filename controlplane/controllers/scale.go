package controllers

import (
	"cmp"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/text"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// planReplicas plans the next step of scaling or of a rollout. A step creates or deletes one Machine.
func planReplicas(s *scope, p *plan) {
	switch outdated := s.outdated(); {
	case ptr.Deref(s.ControlPlane.Spec.Replicas, 1) <= 0:
	case len(s.Machines) == 0:
		planFirstMachine(s, p)
	case !s.initialized():
		planBootingServer(s, p)
	case s.onlyHeldServers():
		planReplacementOfHeldServers(s, p)
	case len(s.Active()) > s.Replicas():
		planScaleDown(s, p, outdated, mayRemoveServer)
	case s.LacksServer(), len(outdated) > 0 && s.MaxSurge() > 0:
		p.planCreate(s, scaleUp, machines.Creation{}, mayAddServer...)
	case len(outdated) > 0:
		planScaleDown(s, p, outdated, mayReplaceServer)
	}
}

func planScaleDown(s *scope, p *plan, outdated collections.Machines, checks []check) {
	view := s.etcd()
	machine := s.NextToDelete(view, outdated)
	// The gate checks the quorum too. It is checked here so that the user sees it together with the other failures.
	failures := append(failed(s, checks...), othersReady(s, machine, outdated), cmp.Or(mayRequestRemoval(s, machine), view.CanRemove(machine)))
	if p.waitFor(scaleDown, failures...) || !p.planDelete(s, machine) {
		_, deadIn := view.IsDead(machine)
		p.requeue(deadIn)
	}
}

// othersReady fails until all other servers are provisioned and, in a rollout, all up-to-date ones are ready. Otherwise a broken
// spec would replace every working server. A dead server does not wait for that, because etcd rejects new members until it is removed.
func othersReady(s *scope, machine *clusterv1.Machine, outdated collections.Machines) *refusal.Error {
	view := s.etcd()
	if dead, _ := view.IsDead(machine); dead {
		return anotherServerReady(s, machine)
	}
	for _, name := range machines.Names(s.Active()) {
		switch other := s.Machines[name]; {
		case name == machine.Name:
		case !other.Status.NodeRef.IsDefined():
			return waitingForProvisioning(name)
		case outdated.Has(machine) && !outdated.Has(other) && !view.NodeReady(other):
			return refusal.New(serverNotReadyReason, "Waiting for the Node of the up-to-date Machine %s to become ready", name)
		}
	}
	return anotherServerReady(s, machine)
}

// A held server has a deleted Machine, but keeps running because of the pre-terminate hook. Many load balancers remove it from
// the endpoint at once. If all servers are held, an unreachable cluster is therefore no evidence of lost data. The control plane
// then creates one replacement, which joins at a held server's own address and becomes the endpoint's new backend.

// mayReplaceHeldServers are the checks of mayAddServer that need no connection. etcd itself rejects an unsafe join.
var mayReplaceHeldServers = []check{
	tokenAvailable, certificatesAvailable, endpointKnown, templateExists, specValid, noRecentCreateFailure, upgradePathSafe,
	topologyVersionSettled,
}

// hasJoined reports whether a Machine's server is known to have been part of the cluster.
func (s *scope) hasJoined(machine *clusterv1.Machine) bool {
	return machine.Status.NodeRef.IsDefined() || machine.Annotations[controlplanev1.EtcdMemberAnnotation] != "" || machine.Name == s.record.Machine
}

// unreachableHeld returns the held servers of an unreachable cluster. They may have the cluster's data.
func (s *scope) unreachableHeld() collections.Machines {
	if s.workload.NodesErr == nil && s.workload.MembersErr == nil || !s.embeddedEtcd() || !s.initialized() {
		return nil
	}
	return s.Deleting().Filter(etcd.HasHook, s.hasJoined)
}

// onlyHeldServers reports whether the cluster is unreachable and all servers that have joined it are being deleted.
func (s *scope) onlyHeldServers() bool {
	return len(s.unreachableHeld()) > 0 && len(s.Active().Filter(s.hasJoined)) == 0
}

// planReplacementOfHeldServers creates one replacement and waits for it. Only the user can abandon the replacement, because it
// may already be an etcd voter.
func planReplacementOfHeldServers(s *scope, p *plan) {
	p.requeue(slowPoll)
	switch replacement := s.Active().Oldest(); {
	case initialization.ReinitAllowed(s.ControlPlane):
		// The user has declared the data lost. mayRelease releases all Machines once none is active.
		if replacement != nil {
			p.planDelete(s, replacement)
		}
	case replacement == nil:
		p.planCreate(s, scaleUp, machines.Creation{}, mayReplaceHeldServers...)
	default:
		p.waitFor(removeMember, refusal.New(serverNotReadyReason, "Waiting for Machine %s to join etcd and become reachable at the endpoint", replacement.Name))
		if s.now.Sub(replacement.CreationTimestamp.Time) > etcd.JoinTimeout {
			p.waitFor(removeMember, refusal.New(serverOverdueReason, "If Machine %s cannot join, correct the cause and delete that Machine to get a new one. "+
				`The causes are listed under "Delete all servers" in docs/deletion.md`, replacement.Name))
		}
	}
}

// explainHeldServers reports why deleted Machines are kept while the cluster is unreachable. It never suggests a restore or a new
// initialization, because both would discard servers that are probably healthy.
func explainHeldServers(s *scope, p *plan) {
	held := s.unreachableHeld()
	if len(held) == 0 {
		return
	}
	p.waitFor(removeMember, refusal.New(heldServerReason, "Keeping %s, which may hold the cluster's data even if the load balancer no longer "+
		"forwards to it. Do not remove the pre-terminate hook or the finalizer", text.Machines(held)))
	if others := s.Active().Filter(s.hasJoined); len(others) > 0 && !s.inGracePeriod() {
		p.waitFor(removeMember, refusal.New(serverDownReason, "Check %s and start any server that is down. If it cannot be repaired, delete "+
			"its Machine: the operator keeps that server too, and creates a replacement", text.Machines(others)))
	}
}
