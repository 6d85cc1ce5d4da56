package controllers

import (
	"cmp"
	"slices"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// blockedRemediation describes an unhealthy Machine that cannot be replaced now. The error's reason is RemediationDeferred if the
// cause is temporary, and CannotBeRemediated if the user must act.
type blockedRemediation struct {
	machine *clusterv1.Machine
	*refusal.Error
}

func deferred(format string, args ...any) *refusal.Error {
	return refusal.New(controlplanev1.RemediationDeferredReason, format, args...)
}

func impossible(format string, args ...any) *refusal.Error {
	return refusal.New(controlplanev1.CannotBeRemediatedReason, format, args...)
}

// planRemediation plans the deletion of at most one unhealthy Machine; a later scale-up creates the replacement. It returns true
// if scaling must wait. If several etcd members are dead, all are removed before the first replacement is created, because etcd
// rejects new members while a voter is down.
func planRemediation(s *scope, p *plan) (exclusive bool) {
	unhealthy := s.Unhealthy().Filter(collections.ActiveMachines)
	if len(unhealthy) == 0 {
		// A remediation is complete when its replacement Machine exists, or when no Machine is missing. Do not rely on the number
		// of Machines during a rollout. The rollout's surge Machine can raise that number to spec.replicas although the unhealthy
		// Machine has not been replaced yet.
		if pending := s.PendingRemediation(); pending != nil {
			noneMissing := !s.LacksServer() && len(s.toReplace()) == 0
			p.remediated = s.HasReplacement(pending) || noneMissing
		}
		return false
	}
	for _, machine := range byRemediationPriority(s.etcd(), unhealthy) {
		record, wait := s.NextRemediation(machine, s.isOutdated(machine), s.now)
		refused := mayRemediate(s, machine, record, wait)
		if refused == nil {
			switch blocked := p.admit(s, disruption{delete: machine, remediate: &record}); {
			case blocked == nil:
				p.refused = nil
				// A remediation requests a new snapshot if it deletes the last one, but does not wait for it.
				_ = p.keepsSnapshot(s, machine)
				return true
			case blocked.Reason == snapshotRequiredReason:
				p.refused = &blockedRemediation{machine, deferred("Waiting for an etcd snapshot before the Machine is replaced")}
				return p.waitFor(scaleDown, blocked)
			case blocked.Reason == operation.WaitReason, blocked.Reason == etcd.HealthUnknownReason, blocked.Reason == etcd.MemberFailingReason:
				refused = deferred("%s", blocked.Message)
			default:
				refused = impossible("%s", blocked.Message)
			}
		}
		p.requeue(wait)
		if p.refused == nil {
			p.refused = &blockedRemediation{machine, refused}
		}
	}
	return false
}

// byRemediationPriority sorts unhealthy Machines into the order in which to remediate them. Machines with the remediate-machine
// annotation come first, then those without a Node, then those whose etcd member is not a healthy voter. Ties go to the oldest.
func byRemediationPriority(view *etcd.View, unhealthy collections.Machines) []*clusterv1.Machine {
	rank := func(m *clusterv1.Machine) int {
		switch {
		case annotations.HasRemediateMachine(m):
			return 0
		case !m.Status.NodeRef.IsDefined():
			return 1
		case !view.External && !view.IsHealthyVoter(m):
			return 2
		}
		return 3
	}
	sorted := unhealthy.SortedByCreationTimestamp()
	slices.SortStableFunc(sorted, func(a, b *clusterv1.Machine) int { return cmp.Compare(rank(a), rank(b)) })
	return sorted
}

// mayRemediate returns an error if an unhealthy Machine must not be replaced now, for example because the retry limit is reached,
// the spec is invalid, or the Machine is the only server.
func mayRemediate(s *scope, machine *clusterv1.Machine, record machines.Remediation, wait time.Duration) *refusal.Error {
	switch limit := s.ControlPlane.Spec.Remediation.MaxRetry; {
	case wait > 0:
		return deferred("The last replacement failed less than spec.remediation.retryPeriodSeconds ago. Retrying at %s", text.Time(s.now.Add(wait)))
	case limit != nil && record.RetryCount > *limit:
		return impossible("The limit of %d retries in spec.remediation.maxRetry is reached. Repair the Machine, or raise the limit", *limit)
	}
	if failure := cmp.Or(topologyVersionSettled(s), specValid(s), upgradePathSafe(s)); failure != nil {
		return deferred("%s", failure.Message)
	}
	if !s.initialized() {
		// The cluster is not initialized yet, so deleting its first server loses no data.
		return nil
	}
	if failure := bootstrapDataRenders(s); failure != nil {
		return deferred("%s", failure.Message)
	}
	return mayLoseServer(s, machine)
}

// mayLoseServer returns an error if it is unsafe to delete an unhealthy Machine of an initialized cluster now. For example, the
// Machine is the only server, the cluster is unreachable, or a different Machine is being deleted. It leaves the etcd quorum
// check to [plan.admit].
func mayLoseServer(s *scope, machine *clusterv1.Machine) *refusal.Error {
	view := s.etcd()
	timedOut := conditions.GetReason(machine, clusterv1.MachineHealthCheckSucceededCondition) == clusterv1.MachineHealthCheckNodeStartupTimeoutReason
	switch {
	case timedOut && view.NodeReady(machine):
		// The MachineHealthCheck timed out although the Node is ready. After the management cluster is restored from a backup,
		// the node startup timeout can expire before Cluster API has reconnected and set the nodeRef.
		if problem := providerIDMatches(s, machine); problem != nil {
			return deferred("%s", problem.Message)
		}
		return deferred("The server has a ready Node that Cluster API has not matched to the Machine yet. If this persists, compare their provider IDs")
	case len(s.Machines) <= 1 && view.External:
		return impossible("The Machine is the only server. Repair it, or delete the Machine to get a new server that uses the existing datastore")
	case len(s.Machines) <= 1:
		return impossible("The Machine is the only server, so replacing it would lose the cluster's data. Repair it, or restore a snapshot: "+
			"clusterctl k3s restore %s -n %s --from latest", s.Cluster.Name, s.Cluster.Namespace)
	}
	checks := []check{noOtherRemoval, apiReachable, membersKnown, clusterUIDKnown, dataKept}
	if view.External || view.MayBeHealthyVoter(machine) {
		// This server is possibly still working, so delete it only if its replacement can be created. These checks are skipped
		// for a server with a dead etcd member. That server must be deleted first in any case, because etcd rejects new members
		// until the dead member is removed.
		checks = append(checks, noServerStarting, noServerMissing)
		checks = append(checks, tokenAvailable, certificatesAvailable, endpointInCertificates, templateExists, noRecentCreateFailure)
	}
	if view.External && view.IsHealthy(machine) {
		checks = append(checks, enoughServersReady)
	}
	if failures := failed(s, checks...); len(failures) > 0 {
		return deferred("%s", failures[0].Message)
	}
	if failure := anotherServerReady(s, machine); failure != nil {
		return impossible("%s", failure.Message)
	}
	return nil
}

// noOtherRemoval returns an error while a Machine is being deleted.
//
// It ignores a Machine whose deletion is blocked because etcd needs its member for quorum. That deletion cannot finish until the
// unhealthy member is removed. If the remediation waited for it, each would wait for the other forever.
func noOtherRemoval(s *scope) *refusal.Error {
	view := s.etcd()
	return waitingForDeletion(s.Deleting().Filter(func(m *clusterv1.Machine) bool { return !etcd.WaitsForHook(m) || view.CanRemove(m) == nil }))
}

// noServerStarting returns an error while any server is still starting. A server counts as starting until its Machine gets a
// nodeRef or is marked unhealthy.
func noServerStarting(s *scope) *refusal.Error {
	for _, name := range machines.Names(s.Machines) {
		if machine := s.Machines[name]; !machine.Status.NodeRef.IsDefined() && !collections.IsUnhealthy(machine) {
			return waitingForProvisioning(s, machine)
		}
	}
	return nil
}

// noServerMissing fails while there are fewer servers than replicas. With embedded etcd, only healthy voters count.
func noServerMissing(s *scope) *refusal.Error {
	view := s.etcd()
	if len(s.Active().Filter(func(m *clusterv1.Machine) bool { return view.External || view.IsHealthyVoter(m) })) >= s.Replicas() {
		return nil
	}
	return refusal.New(replacementFirstReason, "Waiting for a missing or failed server to be replaced first")
}

// enoughServersReady returns an error while fewer than spec.replicas servers are healthy.
//
// The check applies with an external datastore, when a Machine is marked for remediation although its Node is ready. Without the
// check, remediation could replace all working servers with servers that never start.
func enoughServersReady(s *scope) *refusal.Error {
	if len(s.Active().Filter(s.etcd().IsHealthy)) >= s.Replicas() {
		return nil
	}
	return refusal.New(replacementFirstReason, "Waiting for the servers without a ready Node to recover or be replaced")
}
