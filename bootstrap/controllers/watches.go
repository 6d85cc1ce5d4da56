package controllers

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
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
	"github.com/capk3s/capk3s/bootstrap/internal/bootdata"
)

// SetupWithManager adds the controller to a manager. The manager should cache only Secrets with the cluster name label.
func (r *Reconciler) SetupWithManager(ctx context.Context, mgr ctrl.Manager, options controller.Options) error {
	log := ctrl.LoggerFrom(ctx).WithValues("controller", "kthreesconfig")
	if err := mgr.GetFieldIndexer().IndexField(ctx, &bootstrapv1.KThreesConfig{}, secretIndex, secretKeys); err != nil {
		return fmt.Errorf("indexing KThreesConfigs by their Secrets: %w", err)
	}
	var err error
	if r.unlabelled.client, err = client.NewWithWatch(mgr.GetConfig(), client.Options{HTTPClient: mgr.GetHTTPClient(), Mapper: mgr.GetRESTMapper()}); err != nil {
		return fmt.Errorf("creating the client that watches Secrets: %w", err)
	}
	b := ctrl.NewControllerManagedBy(mgr).
		For(&bootstrapv1.KThreesConfig{},
			builder.WithPredicates(predicates.ResourceHasFilterLabel(mgr.GetScheme(), log, r.WatchFilterValue))).
		Named("kthreesconfig").
		WithOptions(options).
		Watches(&clusterv1.Machine{}, handler.EnqueueRequestsFromMapFunc(machineToConfig)).
		Watches(&clusterv1.Cluster{}, handler.EnqueueRequestsFromMapFunc(r.clusterToConfigs),
			builder.WithPredicates(clusterPredicate())).
		Watches(&corev1.Secret{}, handler.EnqueueRequestsFromMapFunc(r.secretToConfigs)).
		WatchesRawSource(source.Func(r.unlabelled.start))
	if feature.Gates.Enabled(feature.MachinePool) {
		b = b.Watches(&clusterv1.MachinePool{}, handler.EnqueueRequestsFromMapFunc(machinePoolToConfig))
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
	return []reconcile.Request{{NamespacedName: types.NamespacedName{Namespace: namespace, Name: name}}}
}

// clusterPredicate filters out Cluster updates unless they change a field that a KThreesConfig may be waiting for.
func clusterPredicate() predicate.Predicate {
	type waitedFor struct {
		paused, provisioned, initialized bool
		endpoint                         clusterv1.APIEndpoint
	}
	of := func(object client.Object) waitedFor {
		cluster := object.(*clusterv1.Cluster)
		return waitedFor{
			paused:      ptr.Deref(cluster.Spec.Paused, false),
			provisioned: ptr.Deref(cluster.Status.Initialization.InfrastructureProvisioned, false),
			initialized: conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneInitializedCondition),
			endpoint:    cluster.Spec.ControlPlaneEndpoint,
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

// secretIndex is the name of the index that maps a Secret to the configs that depend on it.
const secretIndex = "secrets"

// clusterIndexKey returns the index key for a cluster's token and CAs. The slash prevents a collision with a Secret name.
func clusterIndexKey(cluster string) string { return "cluster/" + cluster }

// secretKeys returns the index keys for the Secrets that a KThreesConfig depends on. The bootstrap data Secret is always
// included. The token, the CAs and the Secrets referenced in the spec are included only while the bootstrap data may still be
// rendered.
func secretKeys(object client.Object) []string {
	config := object.(*bootstrapv1.KThreesConfig)
	keys := []string{config.Name}
	if conditions.IsTrue(config, bootstrapv1.DataSecretAvailableCondition) && !isOwnedByMachinePool(config) {
		return keys
	}
	if cluster := config.Labels[clusterv1.ClusterNameLabel]; cluster != "" {
		keys = append(keys, clusterIndexKey(cluster))
	}
	for _, source := range bootdata.SecretsOf(&config.Spec) {
		if source.Name != "" {
			keys = append(keys, source.Name)
		}
	}
	return keys
}

// secretToConfigs maps a Secret to the configs that depend on it. It uses an index, because there may be thousands of Secrets.
func (r *Reconciler) secretToConfigs(ctx context.Context, object client.Object) []reconcile.Request {
	requests := r.requests(ctx, object.GetNamespace(), client.MatchingFields{secretIndex: object.GetName()})
	if cluster := object.GetLabels()[clusterv1.ClusterNameLabel]; cluster != "" {
		requests = append(requests, r.requests(ctx, object.GetNamespace(), client.MatchingFields{secretIndex: clusterIndexKey(cluster)})...)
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
