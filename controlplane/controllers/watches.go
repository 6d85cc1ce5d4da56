package controllers

import (
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/controllers/clustercache"
	"sigs.k8s.io/cluster-api/feature"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/k0smotron"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/snapshots"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
	"github.com/capk3s/capk3s/internal/remote/isolation"
)

// controllerName identifies the controller in logs, metrics and watches.
const controllerName = "kthreescontrolplane"

// SetupWithManager registers the reconciler with a manager. It watches Machines, KThreesConfigs, labeled Secrets, Clusters and
// the connections to the workload clusters. The Nodes of a workload cluster are watched once it is connected. It wraps Client, so
// that lists use an index of the manager's cache.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	if err := r.gracePeriods().validate(); err != nil {
		return err
	}
	r.Client = clusterindex.Client(r.Client, mgr.GetFieldIndexer())
	r.probeTurns = isolation.NewTurns(concurrentProbes, probeTurn)
	log := ctrl.LoggerFrom(ctx).WithValues("controller", controllerName)
	toControlPlane := handler.EnqueueRequestsFromMapFunc(r.labelledToControlPlane)
	changedSnapshots, err := r.watchSnapshots(mgr, options)
	if err != nil {
		return err
	}
	hosts := &k0smotron.Reconciler{Client: r.Client, APIReader: r.APIReader, WatchFilterValue: r.WatchFilterValue}
	if err := hosts.SetupWithManager(mgr, controller.Options{SkipNameValidation: options.SkipNameValidation}); err != nil {
		return err
	}
	options, reconciler := isolation.Workers(mgr.GetLogger(), options, r)
	inShard := predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue)
	b := capicontrollerutil.NewControllerManagedBy(mgr, log).
		Named(controllerName).
		For(&controlplanev1.KThreesControlPlane{}, builder.WithPredicates(inShard, r.withoutRedundantResyncs())).
		Watches(&controlplanev1.KThreesControlPlane{}, isolation.SpecChangesFirst(), inShard).
		Watches(&clusterv1.Machine{}, toControlPlane, machines.IgnoreWorkerUpdates()).
		Watches(&bootstrapv1.KThreesConfig{}, toControlPlane, deletionsAndSpecChanges).
		Watches(&corev1.Secret{}, toControlPlane).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(clusterToControlPlane), machines.IgnoreWorkerUpdates()).
		WatchesRawSource(r.ClusterCache.GetClusterSource(controllerName, clusterToControlPlane, clustercache.WatchForProbeFailure(outageNotice))).
		WatchesRawSource(changedSnapshots).
		WithOptions(options)
	if feature.Gates.Enabled(feature.MachinePool) {
		b = b.Watches(&clusterv1.MachinePool{}, toControlPlane, onlyDeletions)
	}
	if r.controller, err = b.Build(ctx, reconciler); err != nil {
		return fmt.Errorf("setting up the KThreesControlPlane controller: %w", err)
	}
	r.machineDeleter, err = capicontrollerutil.NewClientWithDeleteResponse(&clusterv1.Machine{},
		schema.GroupResource{Group: clusterv1.GroupVersion.Group, Resource: "machines"}, mgr.GetScheme(), mgr.GetConfig(), mgr.GetHTTPClient())
	if err != nil {
		return fmt.Errorf("creating the client for deleting Machines: %w", err)
	}
	return nil
}

// deletionsAndSpecChanges is the predicate for KThreesConfigs. A user edits a server's spec after changing that server by hand, for
// example to encrypt Secrets, and the control plane's records follow it.
var deletionsAndSpecChanges = predicate.Funcs{
	CreateFunc:  func(event.CreateEvent) bool { return false },
	UpdateFunc:  predicate.GenerationChangedPredicate{}.Update,
	GenericFunc: func(event.GenericEvent) bool { return false },
}

// onlyDeletions is a predicate that passes only delete events. Other changes to MachinePools need no reconcile.
var onlyDeletions = predicate.Funcs{
	CreateFunc:  func(event.CreateEvent) bool { return false },
	UpdateFunc:  func(event.UpdateEvent) bool { return false },
	GenericFunc: func(event.GenericEvent) bool { return false },
}

// clusterToControlPlane maps a Cluster to its control plane.
func clusterToControlPlane(_ context.Context, o client.Object) []ctrl.Request {
	cluster := o.(*clusterv1.Cluster)
	if !controlplanev1.IsKThreesControlPlane(cluster.Spec.ControlPlaneRef) {
		return nil
	}
	return []ctrl.Request{{Namespace: cluster.Namespace, Name: cluster.Spec.ControlPlaneRef.Name}}
}

// labelledToControlPlane maps an object with the cluster name label to that Cluster's control plane. If a KThreesControlPlane
// controls the object, it is enqueued as well. Worker Machines are not filtered out, because a control plane that is being
// deleted waits for them.
func (r *Reconciler) labelledToControlPlane(ctx context.Context, o client.Object) []ctrl.Request {
	name := o.GetLabels()[clusterv1.ClusterNameLabel]
	if name == "" {
		return nil
	}
	requests := r.keyToControlPlane(ctx, client.ObjectKey{Namespace: o.GetNamespace(), Name: name})
	if owner := metav1.GetControllerOf(o); owner != nil && owner.Kind == controlplanev1.KThreesControlPlaneKind {
		requests = append(requests, ctrl.Request{Namespace: o.GetNamespace(), Name: owner.Name})
	}
	return requests
}

func (r *Reconciler) keyToControlPlane(ctx context.Context, key client.ObjectKey) []ctrl.Request {
	cluster := &clusterv1.Cluster{}
	if err := r.Client.Get(ctx, key, cluster); err != nil {
		if client.IgnoreNotFound(err) != nil {
			ctrl.LoggerFrom(ctx).Error(err, "Failed to read the Cluster of a changed object", "cluster", key.Name)
		}
		return nil
	}
	return clusterToControlPlane(ctx, cluster)
}

// nodeWatcher returns the watch that reconciles a cluster's control plane when a server Node changes.
func (r *Reconciler) nodeWatcher(key client.ObjectKey) clustercache.Watcher {
	return clustercache.NewWatcher(clustercache.WatcherOptions{
		Name:    controllerName + "-nodes",
		Watcher: r.controller,
		Kind:    &corev1.Node{},
		EventHandler: handler.EnqueueRequestsFromMapFunc(func(ctx context.Context, _ client.Object) []ctrl.Request {
			return r.keyToControlPlane(ctx, key)
		}),
		Predicates: []predicate.TypedPredicate[client.Object]{predicate.Funcs{UpdateFunc: nodeChanged}},
	})
}

// nodeChanged reports whether a Node update is relevant to the control plane. Updates that only renew a heartbeat or announce
// snapshots are not.
func nodeChanged(e event.UpdateEvent) bool {
	before, after := e.ObjectOld.(*corev1.Node), e.ObjectNew.(*corev1.Node)
	return before.Spec.ProviderID != after.Spec.ProviderID ||
		before.DeletionTimestamp.IsZero() != after.DeletionTimestamp.IsZero() ||
		before.Status.NodeInfo.KubeletVersion != after.Status.NodeInfo.KubeletVersion ||
		!maps.Equal(before.Labels, after.Labels) ||
		annotationsDiffer(before, after, func(key string) bool { return !snapshots.IsAnnouncement(key) }) ||
		!slices.EqualFunc(before.Status.Conditions, after.Status.Conditions, func(a, b corev1.NodeCondition) bool {
			return a.Type == b.Type && a.Status == b.Status && a.Reason == b.Reason
		})
}

// annotationsDiffer reports whether two objects differ in a selected annotation. An empty annotation equals a missing one.
func annotationsDiffer(a, b client.Object, selected func(key string) bool) bool {
	for _, annotations := range []map[string]string{a.GetAnnotations(), b.GetAnnotations()} {
		for key := range annotations {
			if selected(key) && a.GetAnnotations()[key] != b.GetAnnotations()[key] {
				return true
			}
		}
	}
	return false
}
