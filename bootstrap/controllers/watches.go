package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/feature"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/cluster-api/util/predicates"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/builder"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/predicate"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/clusterindex"
)

// SetupWithManager adds the controller to a manager. The manager should cache only Secrets with the cluster name label. It wraps
// Client, so that lists use an index of the manager's cache.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", "kthreesconfig")
	if err := mgr.GetFieldIndexer().IndexField(ctx, &bootstrapv1.KThreesConfig{}, secretIndex, secretKeys); err != nil {
		return fmt.Errorf("indexing KThreesConfigs by their Secrets: %w", err)
	}
	r.Client = clusterindex.Client(r.Client, mgr.GetFieldIndexer())
	var err error
	if r.unlabelled.client, err = client.NewWithWatch(mgr.GetConfig(), client.Options{HTTPClient: mgr.GetHTTPClient(), Mapper: mgr.GetRESTMapper()}); err != nil {
		return fmt.Errorf("creating the client that watches Secrets: %w", err)
	}
	b := ctrl.NewControllerManagedBy(mgr).
		For(&bootstrapv1.KThreesConfig{},
			builder.WithPredicates(predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue))).
		Named("kthreesconfig").
		WithOptions(options).
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(machineToConfig), builder.WithPredicates(ownerPredicate())).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.clusterToConfigs),
			builder.WithPredicates(clusterPredicate())).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(r.secretToConfigs),
			// Ignore resyncs. Each KThreesConfig has a resync of its own.
			builder.WithPredicates(predicate.ResourceVersionChangedPredicate{})).
		WatchesRawSource(source.Func(r.unlabelled.start))
	if feature.Gates.Enabled(feature.MachinePool) {
		b = b.Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(machinePoolToConfig), builder.WithPredicates(ownerPredicate()))
	}
	if err := b.Complete(r); err != nil {
		return fmt.Errorf("setting up the KThreesConfig controller: %w", err)
	}
	return nil
}

func machineToConfig(_ context.Context, object client.Object) []reconcile.Request {
	return requestFor(object.GetNamespace(), configNameOf(object.(*clusterv1.Machine).Spec.Bootstrap))
}

func machinePoolToConfig(_ context.Context, object client.Object) []reconcile.Request {
	return requestFor(object.GetNamespace(), configNameOf(object.(*clusterv1.MachinePool).Spec.Template.Spec.Bootstrap))
}

func requestFor(namespace, name string) []reconcile.Request {
	if name == "" {
		return nil
	}
	return []reconcile.Request{{Namespace: namespace, Name: name}}
}

// ownerPredicate filters out updates of a Machine or MachinePool unless they change a field that the reconciler reads.
func ownerPredicate() predicate.Predicate {
	type fields struct {
		owner    owner
		uid      types.UID
		config   string
		deleting bool
	}
	of := func(object client.Object) fields {
		f := fields{uid: object.GetUID(), deleting: !object.GetDeletionTimestamp().IsZero()}
		switch o := object.(type) {
		case *clusterv1.Machine:
			f.config = configNameOf(o.Spec.Bootstrap)
			f.owner = *ownerFromMachine(o, f.config)
		case *clusterv1.MachinePool:
			f.config = configNameOf(o.Spec.Template.Spec.Bootstrap)
			f.owner = *ownerFromMachinePool(o, f.config)
		}
		f.owner.Object = nil
		return f
	}
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool { return of(e.ObjectOld) != of(e.ObjectNew) }}
}

// clusterPredicate filters out Cluster updates unless they change a field that a KThreesConfig may be waiting for.
func clusterPredicate() predicate.Predicate {
	type waitedFor struct {
		paused, provisioned, initialized bool
		endpoint                         clusterv1.APIEndpoint
		controlPlane                     clusterv1.ContractVersionedObjectReference
	}
	of := func(object client.Object) waitedFor {
		cluster := object.(*clusterv1.Cluster)
		return waitedFor{
			paused:       ptr.Deref(cluster.Spec.Paused, false),
			provisioned:  ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false),
			initialized:  conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition),
			endpoint:     cluster.Spec.ControlPlaneEndpoint,
			controlPlane: cluster.Spec.ControlPlaneRef,
		}
	}
	return predicate.Funcs{
		UpdateFunc: func(e event.UpdateEvent) bool { return of(e.ObjectOld) != of(e.ObjectNew) },
		DeleteFunc: func(event.DeleteEvent) bool { return false },
	}
}

func (r *Reconciler) clusterToConfigs(ctx context.Context, object client.Object) []reconcile.Request {
	return r.requests(ctx, object.GetNamespace(), client.MatchingLabels{clusterv1.ClusterNameLabel: object.GetName()})
}

// secretToConfigs maps a Secret to the config whose bootstrap data it may hold, and to the configs that render their data from it.
func (r *Reconciler) secretToConfigs(ctx context.Context, secret client.Object) []reconcile.Request {
	namespace, name := secret.GetNamespace(), secret.GetName()
	requests := r.requests(ctx, namespace, client.MatchingFields{secretIndex: name})
	if err := r.Client.Get(ctx, client.ObjectKeyFromObject(secret), &bootstrapv1.KThreesConfig{}); !apierrors.IsNotFound(err) {
		requests = append(requests, requestFor(namespace, name)...)
	}
	// Check the name as well as the label. Otherwise each new bootstrap data Secret would wake all waiting configs of the cluster.
	if cluster := secret.GetLabels()[clusterv1.ClusterNameLabel]; slices.Contains(clusterSecretNames(cluster), name) {
		requests = append(requests, r.requests(ctx, namespace, client.MatchingFields{secretIndex: credentialsKey(cluster)})...)
	}
	return requests
}

func (r *Reconciler) requests(ctx context.Context, namespace string, matching client.ListOption) []reconcile.Request {
	configs := &bootstrapv1.KThreesConfigList{}
	// Disable deep copies. Only the names are read, and copying hundreds of KThreesConfigs would be expensive.
	if err := r.Client.List(ctx, configs, client.InNamespace(namespace), matching, client.UnsafeDisableDeepCopy); err != nil {
		ctrl.LoggerFrom(ctx).Error(err, "Failed to list KThreesConfigs")
		return nil
	}
	var requests []reconcile.Request
	for i := range configs.Items {
		requests = append(requests, requestFor(namespace, configs.Items[i].Name)...)
	}
	return requests
}
