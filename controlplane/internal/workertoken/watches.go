package workertoken

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/internal/token/joinsecret"
)

// controllerName identifies the controller in logs, metrics and watches.
const controllerName = "workertoken"

// SetupWithManager registers the reconciler with a manager. It adds no informer to those of the control plane controller, and
// watches nothing in the workload clusters.
func (r *Reconciler) SetupWithManager(_ context.Context, mgr ctrl.Manager, options controller.Options) error {
	r.Client = clusterindex.Client(r.Client, mgr.GetFieldIndexer())
	workers := predicate.NewPredicateFuncs(func(o client.Object) bool { return isWorker(o.(*clusterv1.Machine)) })
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	err := ctrl.NewControllerManagedBy(mgr).
		Named(controllerName).
		WithOptions(options).
		For(&clusterv1.Machine{}, builder.WithPredicates(workers)).
		Watches(&bootstrapv1.KThreesConfig{}, handler.EnqueueRequestForOwner(mgr.GetScheme(), mgr.GetRESTMapper(), &clusterv1.Machine{}),
			builder.WithPredicates(predicate.Funcs{UpdateFunc: configChanged})).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(secretToMachine)).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.clusterToWorkers),
			builder.WithPredicates(predicate.Funcs{UpdateFunc: clusterChanged})).
		Watches(&controlplanev1.KThreesControlPlane{}, handler.EnqueueRequestsFromMapFunc(r.controlPlaneToWorkers),
			builder.WithPredicates(predicate.Funcs{UpdateFunc: recordChanged})).
		WatchesRawSource(r.ClusterCache.GetClusterSource(controllerName, r.clusterToWorkers)).
		Complete(reconciler)
	if err != nil {
		return fmt.Errorf("setting up the worker token controller: %w", err)
	}
	return nil
}

// secretToMachine maps a join Secret to its Machine. It uses the name, because a restore from backup drops owner references.
func secretToMachine(_ context.Context, secret client.Object) []ctrl.Request {
	name, found := joinsecret.MachineName(secret.GetName())
	if !found {
		return nil
	}
	return []ctrl.Request{{Namespace: secret.GetNamespace(), Name: name}}
}

// configChanged reports whether a KThreesConfig requests a token before or after an update.
func configChanged(e event.UpdateEvent) bool {
	before, after := e.ObjectOld.(*bootstrapv1.KThreesConfig), e.ObjectNew.(*bootstrapv1.KThreesConfig)
	return joinsecret.IsRequestedBy(before) || joinsecret.IsRequestedBy(after)
}

// clusterChanged reports whether a Cluster update changes a field that the reconciler reads.
func clusterChanged(e event.UpdateEvent) bool {
	before, after := e.ObjectOld.(*clusterv1.Cluster), e.ObjectNew.(*clusterv1.Cluster)
	const initialized = clusterv1.ClusterControlPlaneInitializedCondition
	return ptr.Deref(before.Spec.Paused, false) != ptr.Deref(after.Spec.Paused, false) ||
		conditions.IsTrue(before, initialized) != conditions.IsTrue(after, initialized) ||
		before.Spec.ControlPlaneRef != after.Spec.ControlPlaneRef ||
		before.Labels[clusterv1.WatchLabel] != after.Labels[clusterv1.WatchLabel]
}

// recordChanged reports whether a control plane update changes the initialization record, which holds the CA hash and
// the state of a restore.
func recordChanged(e event.UpdateEvent) bool {
	const record = controlplanev1.InitializedAnnotation
	return e.ObjectOld.GetAnnotations()[record] != e.ObjectNew.GetAnnotations()[record]
}

func (r *Reconciler) clusterToWorkers(ctx context.Context, cluster client.Object) []ctrl.Request {
	return r.workers(ctx, cluster.GetNamespace(), cluster.GetName())
}

func (r *Reconciler) controlPlaneToWorkers(ctx context.Context, controlPlane client.Object) []ctrl.Request {
	return r.workers(ctx, controlPlane.GetNamespace(), controlPlane.GetLabels()[clusterv1.ClusterNameLabel])
}

func (r *Reconciler) workers(ctx context.Context, namespace, cluster string) []ctrl.Request {
	machines := &clusterv1.MachineList{}
	// Disable deep copies, because the Machines are only read.
	err := r.Client.List(ctx, machines, client.InNamespace(namespace), client.MatchingLabels{clusterv1.ClusterNameLabel: cluster},
		client.UnsafeDisableDeepCopy)
	if err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list Machines", "cluster", cluster)
		return nil
	}
	var requests []ctrl.Request
	for i := range machines.Items {
		if machine := &machines.Items[i]; isWorker(machine) {
			requests = append(requests, ctrl.Request{NamespacedName: client.ObjectKeyFromObject(machine)})
		}
	}
	return requests
}
