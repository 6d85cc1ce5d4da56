package setup

import (
	"fmt"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/selection"
	toolscache "k8s.io/client-go/tools/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	capicontrollerutil "sigs.k8s.io/cluster-api/util/controller"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	controlplanecontrollers "github.com/capk3s/capk3s/controlplane/controllers"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
)

// managementCacheOptions limits the management cluster cache to the objects and fields that the controllers read, to save memory.
func managementCacheOptions(scheme *runtime.Scheme, o *options) (cache.Options, error) {
	secrets, err := secretSelector(o)
	if err != nil {
		return cache.Options{}, err
	}
	cacheOptions := cache.Options{
		SyncPeriod:       &o.syncPeriod,
		DefaultTransform: managementTransform(o),
		ByObject:         map[client.Object]cache.ByObject{&corev1.Secret{}: {Label: secrets}},
		NewInformer:      capicontrollerutil.NewInformerFunc(scheme, managerName),
	}
	hosted, err := labels.NewRequirement(controlplanev1.HostedLabel, selection.Exists, nil)
	if err != nil {
		return cache.Options{}, fmt.Errorf("selecting the objects of hosted control planes: %w", err)
	}
	// An entry starts no informer, so it needs no permission while the hosted controller is disabled.
	for _, kind := range controlplanecontrollers.HostedKinds() {
		cacheOptions.ByObject[kind] = cache.ByObject{Label: labels.NewSelector().Add(*hosted)}
	}
	if o.namespace != "" {
		cacheOptions.DefaultNamespaces = map[string]cache.Config{o.namespace: {}}
	}
	return cacheOptions, nil
}

// secretSelector returns the label selector for the Secret cache. Only Secrets with the cluster name label are cached, because a
// management cluster may have thousands of unrelated Secrets. Bootstrap data Secrets are cached only if the bootstrap provider is
// enabled.
func secretSelector(o *options) (labels.Selector, error) {
	labelled, err := labels.NewRequirement(clusterv1.ClusterNameLabel, selection.Exists, nil)
	if err != nil {
		return nil, fmt.Errorf("selecting Secrets: %w", err)
	}
	selector := labels.NewSelector().Add(*labelled)
	if o.runs(bootstrapControllers) {
		return selector, nil
	}
	noBootstrapData, err := labels.NewRequirement(bootstrapv1.DataSecretLabel, selection.DoesNotExist, nil)
	if err != nil {
		return nil, fmt.Errorf("selecting Secrets: %w", err)
	}
	return selector.Add(*noBootstrapData), nil
}

// keepAppliedFields is a cache transform that drops most managedFields entries to save memory. It keeps the server-side apply
// entries and the "before-first-apply" entry, because the controllers need them to remove stale labels and annotations.
func keepAppliedFields(object any) (any, error) {
	accessor, err := meta.Accessor(object)
	if err != nil {
		return object, nil //nolint:nilerr // The object is a deletion tombstone, which has no managedFields.
	}
	var applied []metav1.ManagedFieldsEntry
	for _, entry := range accessor.GetManagedFields() {
		if entry.Operation == metav1.ManagedFieldsOperationApply || entry.Manager == controlplanecontrollers.GuessedManager {
			applied = append(applied, entry)
		}
	}
	accessor.SetManagedFields(applied)
	return object, nil
}

// managementTransform returns the transform of the management cluster cache. A process that runs only the bootstrap provider
// needs far fewer fields than one that runs the control plane provider.
func managementTransform(o *options) toolscache.TransformFunc {
	if !o.runs(controlPlaneControllers) {
		return cachetrim.ForBootstrap
	}
	return func(object any) (any, error) {
		trimmed, err := cachetrim.ForControlPlane(object)
		// The managed fields that remain on a Secret show whether cluster-api-k3s wrote its data, so all entries are needed.
		if _, isSecret := trimmed.(*corev1.Secret); isSecret || err != nil {
			return trimmed, err
		}
		return keepAppliedFields(trimmed)
	}
}
