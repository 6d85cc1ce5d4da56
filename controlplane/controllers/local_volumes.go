package controllers

import (
	"context"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/volumehold"
	"github.com/capk3s/capk3s/controlplane/internal/volumemove"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// A hook keeps the disk of every deleted Machine that has local volumes. A deletion cannot be canceled, though, and the volumes' Pods
// stop with it. The checks in this file therefore make a rollout, a scale-down and a restore wait before they delete a server.

// LocalVolumesReconciler sets and releases those hooks. It runs beside [Reconciler] and shares its cluster cache.
type LocalVolumesReconciler = volumehold.Reconciler

// VolumeMoveReconciler gives the volumes that existing hosts have kept through a restore to their new Nodes, and reports lost volumes.
type VolumeMoveReconciler = volumemove.Reconciler

// yielding returns the servers that [VolumeMoveReconciler] has selected for replacement. That is the last step of a restore, which has
// replaced all servers anyway, so it does not depend on the rollout strategy.
func (s *scope) yielding() collections.Machines {
	return s.Active().Filter(collections.HasAnnotationKey(controlplanev1.YieldsToVolumesAnnotation))
}

// localVolumes is the result of listing the workload cluster's local volumes.
type localVolumes struct {
	claims localvolume.Claims
	err    error
}

// protectsVolumes reports whether a Machine's local volumes must not be deleted. The template counts too, because a changed
// annotation reaches the Machines only after this reconcile has made its plan.
func (s *scope) protectsVolumes(machine *clusterv1.Machine) bool {
	annotations := s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations
	if _, set := annotations[controlplanev1.ProtectLocalVolumesAnnotation]; !set {
		annotations = machine.Annotations
	}
	return localvolume.Protects(annotations) && localvolume.NeedsConsent(machine) && s.hasJoined(machine)
}

// readLocalVolumes lists the volumes if a rollout, a scale-down or a restore may delete a protected server.
func (s *scope) readLocalVolumes(ctx context.Context) {
	if len(s.Machines.Filter(s.protectsVolumes)) == 0 || !s.mayDeleteServer() {
		return
	}
	if s.volumes.err = s.workload.NodesErr; s.volumes.err != nil {
		return
	}
	volumes, err := s.remote.LocalVolumes(ctx)
	if err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to list the local volumes", "cause", err.Error())
	}
	s.volumes = localVolumes{claims: localvolume.ClaimsByNode(volumes), err: err}
}

// mayDeleteServer must be true whenever a planner can reach [scope.volumesHold], which passes if the volumes were not listed.
func (s *scope) mayDeleteServer() bool {
	return len(s.Active()) > s.Replicas() || len(s.toReplace()) > 0 || len(s.mayHaveFailed()) > 0 || s.requestedRestore() != nil
}

// volumesHold returns an error if the deletion of a server would lose local volumes without the user's consent.
func (s *scope) volumesHold(machine *clusterv1.Machine, advice string) *refusal.Error {
	if !s.protectsVolumes(machine) {
		return nil
	}
	node := s.etcd().NodeOf(machine)
	nodeName := machine.Status.NodeRef.Name
	if node != nil {
		nodeName = node.Name
	}
	recordsCurrent := len(s.WithRetired().Filter(func(m *clusterv1.Machine) bool { return localvolume.ConfirmsRecords(s.Cluster, m) })) > 0
	return localvolume.Hold(machine, localvolume.Evidence{
		Listed:      s.volumes.claims[nodeName],
		Complete:    s.volumes.err == nil || recordsCurrent,
		NodeMissing: node == nil && s.workload.NodesErr == nil && dataKept(s) == nil,
	}, advice)
}

// keepsServer returns why a rollout or a scale-down must not delete a server yet, or nil. A dead server is deleted although it has
// volumes: the hook keeps its disk, and its member must not weaken etcd in the meantime.
func (s *scope) keepsServer(machine *clusterv1.Machine) *refusal.Error {
	if dead, _ := s.etcd().IsDead(machine); dead {
		return nil
	}
	advice := "To keep them, revert the change"
	if s.isOutdated(machine) && s.ControlPlane.Spec.Rollout.Strategy.Type != controlplanev1.InPlace {
		advice = localvolume.InPlaceAdvice
	}
	return s.volumesHold(machine, advice)
}

func (s *scope) isKept(machine *clusterv1.Machine) bool { return s.keepsServer(machine) != nil }

// passedOver returns the outdated servers that wait for consent while a rollout replaces others. They may stay for a long time.
func (s *scope) passedOver() collections.Machines {
	candidates := s.withoutSnapshotHolder(s.toReplace())
	if kept := candidates.Filter(s.isKept); len(kept) < len(candidates) {
		return s.toReplace().Filter(s.isKept)
	}
	return nil
}

// volumesReleased returns the error of [scope.keepsServer], and adds it to the plan for the Machine's conditions.
func (p *plan) volumesReleased(s *scope, machine *clusterv1.Machine) *refusal.Error {
	hold := s.keepsServer(machine)
	if hold != nil {
		_, deadIn := s.etcd().IsDead(machine)
		p.requeue(deadIn)
	}
	return p.awaitConsent(machine.Name, hold)
}

// deadServerHasSuccessor returns an error if a dead server with volumes has an existing host, and no other host is free. That host
// stays claimed, so the deletion would gain no server, and would keep this one from returning.
func (p *plan) deadServerHasSuccessor(s *scope, machine *clusterv1.Machine) *refusal.Error {
	hold := s.volumesHold(machine, "No host is free for its successor. Repair the server, or add a host to the pool")
	if hold == nil {
		return nil
	}
	if blocked := p.hostAvailable(s, nil); blocked == nil || blocked.Waiting {
		return blocked
	}
	return p.awaitConsent(machine.Name, hold)
}

// awaitConsent adds the reason why a Machine is not deleted to the plan, and returns it. hold may be nil.
func (p *plan) awaitConsent(machine string, hold *refusal.Error) *refusal.Error {
	if hold == nil {
		return nil
	}
	if p.withheld == nil {
		p.withheld = map[string]*refusal.Error{}
	}
	p.withheld[machine] = hold
	// The volumes are not watched.
	p.requeue(slowPoll)
	return hold
}

// restoreHolds returns the consent that a restore lacks, by the name of the Machine. A KThreesSSHHost keeps its volumes, and needs none.
func (s *scope) restoreHolds() map[string]*refusal.Error {
	holds := map[string]*refusal.Error{}
	for name, machine := range s.Machines {
		neverServed := name == s.record.Machine && !s.record.Served
		released := !machine.DeletionTimestamp.IsZero() && !metav1.HasAnnotation(machine.ObjectMeta, controlplanev1.DiskHookAnnotation)
		if neverServed || released || localvolume.SurviveRestore(machine) {
			continue
		}
		if hold := s.volumesHold(machine, "A restore replaces all servers, and a snapshot has no volumes"); hold != nil {
			holds[name] = hold
		}
	}
	return holds
}

// reportConsent sets the condition WaitingForConsent of a server that is not being deleted. Afterwards, [LocalVolumesReconciler] owns it.
func reportConsent(p *plan, machine *clusterv1.Machine) {
	const waiting = controlplanev1.MachineWaitingForConsentCondition
	switch hold := p.withheld[machine.Name]; {
	case !machine.DeletionTimestamp.IsZero():
	case hold != nil:
		conditions.Set(machine, condition(waiting, metav1.ConditionTrue, hold.Reason, hold.Message))
	default:
		conditions.Delete(machine, waiting)
	}
}

// consentCondition lists the servers whose deletion waits for consent.
func consentCondition(s *scope) metav1.Condition {
	c := condition(controlplanev1.WaitingForConsentCondition, metav1.ConditionFalse, controlplanev1.NotWaitingReason, "")
	servers := s.WithRetired()
	var messages []string
	for _, name := range machines.Names(servers) {
		if waiting := conditions.Get(servers[name], controlplanev1.MachineWaitingForConsentCondition); waiting != nil {
			messages = append(messages, waiting.Message)
			if c.Reason != controlplanev1.LocalVolumesReason {
				c.Reason = waiting.Reason
			}
		}
	}
	if len(messages) == 0 {
		return c
	}
	withoutHost := s.Active().Filter(func(machine *clusterv1.Machine) bool {
		return conditions.GetReason(machine, clusterv1.MachineInfrastructureReadyCondition) == infrav1.WaitingForHostReason
	})
	if len(withoutHost) > 0 && slices.ContainsFunc(servers.UnsortedList(), localvolume.IsHeld) {
		messages = append(messages, "No host is free for "+text.Machines(withoutHost)+", because a deleted server keeps its host until then. "+
			"Add a host to the pool, or give the consent")
	}
	if running := s.Retired.Filter(s.stillRuns); len(running) > 0 && !s.embeddedEtcd() {
		messages = append(messages, "K3s still runs on "+text.Machines(running)+", with the tokens and CAs that it started with. "+
			"If the operator does not stop it within minutes, run there: systemctl disable --now k3s")
	}
	c.Status = metav1.ConditionTrue
	c.Message = text.Bullets(messages)
	return c
}
