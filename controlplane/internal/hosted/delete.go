package hosted

import (
	"context"
	"errors"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clog "sigs.k8s.io/cluster-api/util/log"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// reconcileDelete waits for the workers to be deleted, deletes the servers, and removes the finalizer. It deletes the claim, the keys
// and their copies only together with the Cluster, and never touches an external datastore.
func (r *Reconciler) reconcileDelete(ctx context.Context, s *scope) error {
	live, err := r.readLive(ctx, s)
	if err != nil {
		return err
	}
	referenced := refusal.In(r.owner(s).CheckControlPlaneRef(live.cluster)) == nil
	withCluster := referenced && !live.cluster.DeletionTimestamp.IsZero()
	// If the Cluster is deleted too, the copies may already have the owner that ownCopies sets, and must keep it.
	if !withCluster {
		if err := r.disown(ctx, s); err != nil {
			return err
		}
	}
	if !withCluster && !clustersecret.OwnedByPreviousCluster(s.controlPlane, live.cluster) {
		keeper := r.keeper(s)
		if err := keeper.KeepWithCluster(ctx, credentials.SecretNames(s.cluster.Name)...); err != nil {
			return err
		}
	}
	// A foreground deletion removes the servers first. The workers then need a new control plane, which this one must not block.
	serversGone := !withCluster && live.statefulSet == nil && len(live.pods) == 0
	mayHaveWorkers := referenced || live.record.Served
	if mayHaveWorkers && !serversGone {
		workers, err := (&machines.Group{Cluster: s.cluster}).Workers(ctx, r.APIReader)
		if err != nil {
			return err
		}
		if len(workers) > 0 {
			r.reportDeleting(s, controlplanev1.WaitingForWorkersDeletionReason, "Waiting for workers to be deleted: "+clog.StringListToString(workers))
			return nil
		}
	}

	remaining := live.deletable(withCluster && live.claim != nil)
	if len(remaining) == 0 {
		if withCluster {
			if err := errors.Join(r.leaveKeys(ctx, s), r.ownCopies(ctx, s)); err != nil {
				return err
			}
		}
		return r.patch(ctx, s.controlPlane, func(c *controlplanev1.KThreesHostedControlPlane) {
			controllerutil.RemoveFinalizer(c, controlplanev1.Finalizer)
		})
	}
	var errs []error
	var waiting []string
	for _, object := range remaining {
		if waiting = append(waiting, object.GetName()); object.GetDeletionTimestamp().IsZero() {
			errs = append(errs, r.delete(ctx, object))
		}
	}
	slices.Sort(waiting)
	objects := clog.StringListToString(slices.Compact(waiting))
	r.reportDeleting(s, controlplanev1.WaitingForServersDeletionReason, "Waiting for the servers' objects to be deleted: "+objects)
	return errors.Join(errs...)
}

// leaveKeys completes the recovery Secret, unless no server ever had the keys.
func (r *Reconciler) leaveKeys(ctx context.Context, s *scope) error {
	if s.state().Phase == initialization.NotStarted {
		return nil
	}
	return r.recovery(s).Leave(ctx)
}

// deletable returns the objects to delete next. The garbage collector cannot be relied on, because a restore drops owner
// references. The NetworkPolicy outlives the Pods that it confines.
func (f *facts) deletable(withClaim bool) (objects []client.Object) {
	if f.statefulSet != nil {
		objects = append(objects, f.statefulSet)
	}
	for _, pod := range f.pods {
		objects = append(objects, pod.Pod)
	}
	if f.policy != nil && len(objects) == 0 {
		objects = append(objects, f.policy)
	}
	for _, service := range f.services {
		objects = append(objects, service)
	}
	if f.budget != nil {
		objects = append(objects, f.budget)
	}
	if withClaim {
		objects = append(objects, f.claim)
	}
	return objects
}

func (r *Reconciler) reportDeleting(s *scope, reason, message string) {
	r.setConditions(s,
		condition{Type: controlplanev1.DeletingCondition, Status: metav1.ConditionTrue, Reason: reason, Message: message},
		warning(controlplanev1.AvailableCondition, refusal.Wait(clusterv1.NotAvailableReason, "The control plane is being deleted")))
}
