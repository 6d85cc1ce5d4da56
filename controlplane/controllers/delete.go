package controllers

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	clog "sigs.k8s.io/cluster-api/util/log"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// reconcileDelete waits for the workers to be deleted, deletes the servers, and removes the finalizer. It never contacts the
// workload cluster, so an unreachable cluster can be deleted too.
func (r *Reconciler) reconcileDelete(ctx context.Context, s *scope) (ctrl.Result, error) {
	if !conditions.IsTrue(s.ControlPlane, controlplanev1.DeletingCondition) {
		if err := r.warnOfTokenDeletion(ctx, s); err != nil {
			return ctrl.Result{}, err
		}
	}
	replaced := refusal.In(clustersecret.CheckControlPlaneRef(s.Cluster, s.ControlPlane)) != nil
	if !replaced || s.workersDependOnControlPlane() {
		workers, err := s.Workers(ctx, r.Client)
		if err != nil {
			return ctrl.Result{}, err
		}
		if len(workers) > 0 {
			message := "Waiting for workers to be deleted: " + clog.StringListToString(workers)
			if replaced {
				message += ". The Cluster references a different control plane, but its workers still need this KThreesControlPlane. " +
					"Do not remove the finalizer from this KThreesControlPlane: that would delete the servers, the token and the CAs"
			}
			reportDeleting(s, controlplanev1.WaitingForWorkersDeletionReason, message)
			// Poll until the workers are gone. The deletion of a worker triggers a reconcile only for the control plane that the
			// Cluster references, which may no longer be this KThreesControlPlane.
			return ctrl.Result{RequeueAfter: slowPoll}, r.writer(s).Sync(ctx)
		}
	}
	remaining := s.Machines
	if len(remaining) == 0 {
		// The cache may be stale, so the absence of Machines is confirmed by the API server.
		var err error
		if remaining, _, err = s.List(ctx, r.APIReader); err != nil {
			return ctrl.Result{}, err
		}
	}
	if len(remaining) > 0 {
		reportDeleting(s, controlplanev1.WaitingForMachinesDeletionReason, "Waiting for servers to be deleted: "+clog.StringListToString(machines.Names(remaining)))
		return ctrl.Result{}, r.deleteMachines(ctx, s)
	}
	reportDeleting(s, controlplanev1.DeletionCompletedReason, "")
	controllerutil.RemoveFinalizer(s.ControlPlane, controlplanev1.Finalizer)
	return ctrl.Result{}, nil
}

// workersDependOnControlPlane reports whether the Cluster's workers need this control plane's servers, token or CAs. They do not
// if the Cluster was recreated, if this control plane was never initialized, or if a different control plane owns all servers.
func (s *scope) workersDependOnControlPlane() bool {
	sameCluster := slices.ContainsFunc(s.ControlPlane.OwnerReferences, func(owner metav1.OwnerReference) bool { return owner.UID == s.Cluster.UID })
	wasInitialized := s.record.Served || s.initializedInStatus()
	notSuperseded := len(s.Machines) > 0 || len(s.Foreign) == 0
	return sameCluster && wasInitialized && notSuperseded
}

// warnOfTokenDeletion records a warning event if deleting the token Secret would make S3 snapshots or an external datastore
// unusable. K3s needs the token to decrypt them.
func (r *Reconciler) warnOfTokenDeletion(ctx context.Context, s *scope) error {
	data := "The data in the external datastore"
	if s.embeddedEtcd() {
		if data = "The snapshots in the bucket"; !s.catalog().HasBucket() {
			return nil
		}
	}
	secret := &corev1.Secret{}
	key := client.ObjectKey{Namespace: s.Cluster.Namespace, Name: token.SecretName(s.Cluster.Name)}
	if err := r.Client.Get(ctx, key, secret); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("reading Secret %s: %w", key.Name, err)
	}
	if metav1.IsControlledBy(secret, s.ControlPlane) {
		r.event(s, corev1.EventTypeWarning, "DeletingToken", "Delete", "%s cannot be used without Secret %s and the CA Secrets, which are deleted "+
			"with this control plane. To keep them, back up the Secrets with the label %s=%s now", data, key.Name, clusterv1.ClusterNameLabel, s.Cluster.Name)
	}
	return nil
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
	conditions.Set(s.ControlPlane, condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, clusterv1.NotAvailableReason, "The control plane is being deleted"))
}
