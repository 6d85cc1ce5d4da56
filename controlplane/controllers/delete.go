package controllers

import (
	"context"
	"errors"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"
	clog "sigs.k8s.io/cluster-api/util/log"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

// reconcileDelete deletes the servers of a deleted control plane if its Cluster is deleted too, and otherwise keeps them for a
// successor. It never contacts the workload cluster, so an unreachable cluster can be deleted too.
func (r *Reconciler) reconcileDelete(ctx context.Context, s *scope) (ctrl.Result, error) {
	// The current Cluster and its workers have nothing to do with a control plane that a previous Cluster left behind.
	leftOver := !s.Referenced() && clustersecret.OwnedByPreviousCluster(s.ControlPlane, s.Cluster)
	switch {
	case leftOver:
		return ctrl.Result{}, r.deleteServers(ctx, s, func(context.Context, *scope) error { return nil })
	case s.Cluster.DeletionTimestamp.IsZero():
		// A control plane that the Cluster no longer references gets no watch event for the Cluster or the workers, so it polls.
		return ctrl.Result{RequeueAfter: slowPoll}, r.awaitSuccessor(ctx, s)
	}
	workers, err := s.Workers(ctx, r.Client)
	if err != nil {
		return ctrl.Result{}, err
	}
	superseded := !s.Referenced() && len(s.Machines) == 0
	if superseded || len(workers) == 0 {
		if err := r.copyLastRecords(ctx, s); err != nil {
			return ctrl.Result{}, err
		}
		return ctrl.Result{RequeueAfter: slowPoll}, r.deleteServers(ctx, s, r.leaveKeys)
	}
	reportDeleting(s, controlplanev1.WaitingForWorkersDeletionReason, "Waiting for workers to be deleted: "+clog.StringListToString(workers))
	if s.Referenced() {
		err = r.writer(s).Sync(ctx)
	}
	return ctrl.Result{RequeueAfter: slowPoll}, err
}

// prepareForDeletion adds the Cluster as an owner of the servers and the keys if the reconcile has not reached all of them. A
// foreground deletion would remove them before [Reconciler.awaitSuccessor] runs.
func (r *Reconciler) prepareForDeletion(ctx context.Context, s *scope) error {
	reconciled := s.credentials.Token != nil && s.credentials.Certificates != nil
	if reconciled || clustersecret.OwnedByPreviousCluster(s.ControlPlane, s.Cluster) {
		return nil
	}
	keeper := r.keeper(s)
	// This state can last, so a missing Secret must not cost a request. The update of a stale cache starts the next reconcile.
	keeper.APIReader = r.Client
	if err := r.keepWithCluster(ctx, s, keeper); !apierrors.IsConflict(err) {
		return err
	}
	return nil
}

func (r *Reconciler) keepWithCluster(ctx context.Context, s *scope, keeper clustersecret.Keeper) error {
	return errors.Join(keeper.KeepWithCluster(ctx, credentials.SecretNames(s.Cluster.Name)...), r.writer(s).KeepWithCluster(ctx))
}

// awaitSuccessor keeps the servers and the keys until a different control plane has adopted the servers. The finalizer stays until
// then, because Cluster API would not delete the servers with the Cluster. The Machines keep their hooks: like an operator that is
// down, the control plane starts and continues no operation.
func (r *Reconciler) awaitSuccessor(ctx context.Context, s *scope) error {
	if err := r.keepWithCluster(ctx, s, r.keeper(s)); err != nil {
		return err
	}
	remaining, err := r.remainingServers(ctx, s)
	if err != nil {
		return err
	}
	if len(remaining) == 0 {
		finishDeletion(s)
		return nil
	}
	message := successorMessage(s, remaining)
	if conditions.GetMessage(s.ControlPlane, controlplanev1.DeletingCondition) != message {
		r.event(s, corev1.EventTypeWarning, controlplanev1.WaitingForSuccessorReason, "Delete", "%s", message)
	}
	reportDeleting(s, controlplanev1.WaitingForSuccessorReason, message)
	return nil
}

func successorMessage(s *scope, servers collections.Machines) string {
	ref := s.Cluster.Spec.ControlPlaneRef
	successor := "a different control plane"
	action := "Reference a new or the previous KThreesControlPlane in the Cluster's spec.controlPlaneRef, or delete the Cluster"
	if !s.Referenced() {
		successor, action = ref.Kind+" "+ref.Name, "Create that control plane, or read its Available condition"
	}
	message := fmt.Sprintf("Waiting for %s to adopt %s. Servers and keys are deleted only with Cluster %s", successor, text.Machines(servers), s.Cluster.Name)
	if held := servers.Filter(collections.HasDeletionTimestamp, etcd.HasHook); len(held) > 0 {
		message += fmt.Sprintf(". The deletion of %s waits too", text.Machines(held))
	}
	return message + ". " + action + ". See https://github.com/capk3s/capk3s/blob/main/docs/deletion.md#delete-or-rename-a-control-plane"
}

// deleteServers deletes the servers. When they are gone, it calls last and removes the finalizer.
func (r *Reconciler) deleteServers(ctx context.Context, s *scope, last func(context.Context, *scope) error) error {
	remaining, err := r.remainingServers(ctx, s)
	if err != nil {
		return err
	}
	if len(remaining) == 0 {
		if err := last(ctx, s); err != nil {
			return err
		}
		finishDeletion(s)
		return nil
	}
	reportDeleting(s, controlplanev1.WaitingForMachinesDeletionReason, "Waiting for servers to be deleted: "+clog.StringListToString(machines.Names(remaining)))
	return r.deleteMachines(ctx, s)
}

// copyLastRecords updates the recovery Secret before the servers are deleted, because its copies are not replaced afterwards.
func (r *Reconciler) copyLastRecords(ctx context.Context, s *scope) error {
	if !s.Referenced() || !s.hasServerWithNode() {
		return nil
	}
	if err := r.loadRecords(ctx, s); err != nil {
		return err
	}
	return r.recovery(s).Update(ctx, &credentials.Result{})
}

// leaveKeys completes the recovery Secret, unless no server ever had the keys.
func (r *Reconciler) leaveKeys(ctx context.Context, s *scope) error {
	if err := r.loadRecords(ctx, s); err != nil || s.state().Phase == initialization.NotStarted {
		return err
	}
	return r.recovery(s).Leave(ctx)
}

// remainingServers returns the control plane's Machines. The cache may be stale, so the API server confirms their absence.
func (r *Reconciler) remainingServers(ctx context.Context, s *scope) (collections.Machines, error) {
	if len(s.Machines) > 0 {
		return s.Machines, nil
	}
	remaining, _, err := s.List(ctx, r.APIReader)
	return remaining, err
}

func finishDeletion(s *scope) {
	reportDeleting(s, controlplanev1.DeletionCompletedReason, "")
	controllerutil.RemoveFinalizer(s.ControlPlane, controlplanev1.Finalizer)
}

// deleteWithoutCluster removes the finalizer of a control plane that no Cluster owns, unless a server is left. Cluster API neither
// waits for a control plane that the Cluster no longer references, nor owns it again after a restore.
func (r *Reconciler) deleteWithoutCluster(ctx context.Context, controlPlane *controlplanev1.KThreesControlPlane) (finished bool, _ error) {
	name := controlPlane.Labels[clusterv1.ClusterNameLabel]
	if name == "" {
		return false, nil
	}
	group := machines.Group{ControlPlane: controlPlane, Cluster: &clusterv1.Cluster{Namespace: controlPlane.Namespace, Name: name}}
	if own, _, err := group.List(ctx, r.APIReader); err != nil || len(own) > 0 {
		return false, err
	}
	before := controlPlane.DeepCopy()
	controllerutil.RemoveFinalizer(controlPlane, controlplanev1.Finalizer)
	if err := r.Client.Patch(ctx, controlPlane, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
		return false, fmt.Errorf("removing the finalizer of KThreesControlPlane %s: %w", controlPlane.Name, err)
	}
	return true, nil
}

// deleteMachines deletes all servers at once, without removing their etcd members.
func (r *Reconciler) deleteMachines(ctx context.Context, s *scope) error {
	w := r.writer(s)
	var errs []error
	for _, name := range machines.Names(s.Machines) {
		machine := s.Machines[name]
		errs = append(errs, w.Release(ctx, machine))
		if !machine.DeletionTimestamp.IsZero() {
			continue
		}
		if err := r.Client.Delete(ctx, machine); client.IgnoreNotFound(err) != nil {
			w.Event(name, corev1.EventTypeWarning, "FailedDelete", "Delete", "Failed to delete Machine %s: %v", name, err)
			errs = append(errs, fmt.Errorf("deleting Machine %s: %w", name, err))
		}
	}
	return errors.Join(errs...)
}

func reportDeleting(s *scope, reason, message string) {
	reportReplicas(s)
	conditions.Set(s.ControlPlane, condition(controlplanev1.DeletingCondition, metav1.ConditionTrue, reason, message))
	unavailable := condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, clusterv1.NotAvailableReason, "The control plane is being deleted")
	conditions.Set(s.ControlPlane, unavailable)
}
