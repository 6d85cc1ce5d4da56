package controllers

import (
	"context"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/controlplane/internal/workervolumes"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// WorkerVolumesReconciler delays the deletion of workers whose local volumes are protected. It runs beside [Reconciler] and shares
// its cluster cache.
type WorkerVolumesReconciler = workervolumes.Reconciler

// localVolumes is the result of listing the workload cluster's local volumes.
type localVolumes struct {
	items []localvolume.Volume
	err   error
}

// protectsVolumes reports whether a Machine's local volumes must not be deleted. The template counts too, because a new annotation
// reaches the Machines only after this reconcile has made its plan.
func (s *scope) protectsVolumes(machine *clusterv1.Machine) bool {
	requested := localvolume.Protects(machine.Annotations) || localvolume.Protects(s.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	return requested && !localvolume.HasConsent(machine) && localvolume.Recoverable(machine, s.etcd().NodeOf(machine))
}

// readLocalVolumes lists the volumes if a rollout or a scale-down may delete a protected server.
func (s *scope) readLocalVolumes(ctx context.Context) {
	protected := s.Active().Filter(s.protectsVolumes)
	if len(protected) == 0 || !s.mayDeleteServer() {
		return
	}
	if s.volumes.items, s.volumes.err = s.remote.LocalVolumes(ctx); s.volumes.err != nil {
		ctrl.LoggerFrom(ctx).Info("Failed to list the local volumes", "cause", s.volumes.err.Error())
	}
}

// mayDeleteServer must be true whenever [plan.keepsData] can reach the check of the volumes, which passes if they were not listed.
func (s *scope) mayDeleteServer() bool {
	return len(s.Active()) > s.Replicas() || len(s.toReplace()) > 0 || len(s.mayHaveFailed()) > 0
}

// volumesReleased returns an error while the deletion of a server would lose local volumes without the user's consent.
func (p *plan) volumesReleased(s *scope, machine *clusterv1.Machine) *refusal.Error {
	if !s.protectsVolumes(machine) {
		return nil
	}
	hold := localvolume.Hold(machine, s.etcd().NodeOf(machine).Name, s.volumes.items, s.volumes.err)
	if hold != nil {
		// The volumes are not watched.
		p.requeue(slowPoll)
	}
	return hold
}
