package backup

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apiextensionsv1 "k8s.io/apiextensions-apiserver/pkg/apis/apiextensions/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	addonsv1 "sigs.k8s.io/cluster-api/api/addons/v1beta2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// objectCollector selects the objects that belong in a cluster's backup. It does not use the object discovery of clusterctl move,
// which pauses every Cluster in the namespace and fails while a Machine is being provisioned.
type objectCollector struct {
	cluster *clusterv1.Cluster

	// owners is the set of UIDs of the objects selected for the backup so far. Objects that they own are also selected.
	owners map[types.UID]bool

	// names is the set of all strings in the specs of the objects selected for the backup so far. An object whose name is in the
	// set is also selected, because the string may be a reference to it.
	names map[string]bool
}

// collectObjects returns the cluster's objects in restore order. Secrets and ConfigMaps come first, before the objects that reference them. The
// Cluster comes last, because the controllers start reconciling when it exists.
func collectObjects(ctx context.Context, s *target.Scope) ([]unstructured.Unstructured, error) {
	left, err := candidates(ctx, s)
	if err != nil {
		return nil, err
	}
	b := &objectCollector{cluster: s.Cluster, owners: map[types.UID]bool{}, names: map[string]bool{}}
	var found []unstructured.Unstructured
	for before := -1; before < len(found); {
		before = len(found)
		left = slices.DeleteFunc(left, func(object unstructured.Unstructured) bool {
			if !b.include(&object) {
				return false
			}
			b.owners[object.GetUID()] = true
			b.addNames(object.Object["spec"])
			found = append(found, object)
			return true
		})
	}
	for i := range found {
		if err := makePortable(&found[i]); err != nil {
			return nil, err
		}
	}
	slices.SortStableFunc(found, func(a, b unstructured.Unstructured) int { return restoreOrder(s, &a) - restoreOrder(s, &b) })
	return found, nil
}

// candidates lists all objects in the namespace that could belong in a backup: Secrets, ConfigMaps, and the objects of Cluster
// API and its providers. Objects that are being deleted are omitted, except existing hosts, whose deletion waits for a Machine that
// may run for months.
func candidates(ctx context.Context, s *target.Scope) ([]unstructured.Unstructured, error) {
	kinds, err := listKinds(ctx, s)
	if err != nil {
		return nil, err
	}
	var all []unstructured.Unstructured
	for _, kind := range kinds {
		list := &unstructured.UnstructuredList{}
		list.SetGroupVersionKind(kind)
		if err := s.Client.List(ctx, list, client.InNamespace(s.Cluster.Namespace)); err != nil {
			return nil, fmt.Errorf("listing every %s in namespace %s: %w", kind.Kind, s.Cluster.Namespace, err)
		}
		all = append(all, list.Items...)
	}
	return slices.DeleteFunc(all, func(object unstructured.Unstructured) bool {
		// A deleted Machine can wait for weeks for the consent to delete its volumes. It is restored as one that is not deleted.
		annotations := object.GetAnnotations()
		_, hasHook := annotations[controlplanev1.DiskHookAnnotation]
		keepsDisk := hasHook && annotations[controlplanev1.LocalVolumesAnnotation] != ""
		return object.GetDeletionTimestamp() != nil && object.GetKind() != infrav1.HostKind && !keepsDisk
	}), nil
}

// checkBackupComplete returns an error if objects lacks the Cluster, its control plane, or an infrastructure object that they reference.
func checkBackupComplete(ctx context.Context, s *target.Scope, objects []unstructured.Unstructured) error {
	refs := []clusterv1.ContractVersionedObjectReference{
		{APIGroup: clusterv1.GroupVersion.Group, Kind: clusterv1.ClusterKind, Name: s.Cluster.Name},
		s.Cluster.Spec.ControlPlaneRef, s.Cluster.Spec.InfrastructureRef,
	}
	for _, ref := range append(refs, s.Fields().Templates...) {
		if !ref.IsDefined() {
			continue
		}
		object, err := s.GetReferenced(ctx, ref)
		if apierrors.IsNotFound(err) || meta.IsNoMatchError(err) {
			continue
		}
		if err != nil {
			return err
		}
		if !slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return nameOf(&o) == nameOf(object) }) {
			return fmt.Errorf("nothing was backed up: %s would be missing from the backup. Add the label %s to the CustomResourceDefinition of its kind",
				nameOf(object), clusterv1.ProviderNameLabel)
		}
	}
	return nil
}

func listKinds(ctx context.Context, s *target.Scope) ([]schema.GroupVersionKind, error) {
	definitions := &metav1.PartialObjectMetadataList{}
	definitions.SetGroupVersionKind(apiextensionsv1.SchemeGroupVersion.WithKind("CustomResourceDefinitionList"))
	if err := s.Client.List(ctx, definitions); err != nil {
		return nil, fmt.Errorf("listing the CustomResourceDefinitions: %w", err)
	}
	kinds := []schema.GroupVersionKind{corev1.SchemeGroupVersion.WithKind("Secret"), corev1.SchemeGroupVersion.WithKind("ConfigMap")}
	for i := range definitions.Items {
		_, hasClusterctlLabel := definitions.Items[i].Labels[clusterctlv1.ClusterctlLabel]
		// Include CRDs that have either the clusterctl label or the provider label. CRDs installed without clusterctl have only
		// the provider label.
		if _, hasProviderLabel := definitions.Items[i].Labels[clusterv1.ProviderNameLabel]; !hasClusterctlLabel && !hasProviderLabel {
			continue
		}
		plural, group, _ := strings.Cut(definitions.Items[i].Name, ".")
		if group == addonsv1.GroupVersion.Group {
			continue // Skip add-ons: clusters share them, and Cluster API applies them again.
		}
		kind, err := s.Client.RESTMapper().KindFor(schema.GroupVersionResource{Group: group, Resource: plural})
		if err != nil {
			return nil, fmt.Errorf("looking up the kind of %s: %w", definitions.Items[i].Name, err)
		}
		// List the hosted kinds only for a hosted cluster. Permissions that were granted for an earlier release do not include them.
		name := strings.TrimSuffix(kind.Kind, clusterv1.TemplateSuffix)
		if name == target.KindHosted.Name && name != s.Fields().Kind.Name {
			continue
		}
		// The same applies to the cluster kinds for existing hosts.
		if name == infrav1.ClusterKind && name != s.Cluster.Spec.InfrastructureRef.Kind {
			continue
		}
		mapping, err := s.Client.RESTMapper().RESTMapping(kind.GroupKind(), kind.Version)
		if err != nil {
			return nil, fmt.Errorf("looking up %s: %w", kind, err)
		}
		if mapping.Scope.Name() == meta.RESTScopeNameNamespace {
			kinds = append(kinds, kind)
		}
	}
	return kinds, nil
}

func (b *objectCollector) include(object *unstructured.Unstructured) bool {
	_, isRecoverySecret := object.GetLabels()[controlplanev1.RecoveryLabel]
	switch label := object.GetLabels()[clusterv1.ClusterNameLabel]; {
	case isRecoverySecret: // The operator writes it again, and it may belong to a deleted cluster with the same name.
		return false
	case target.IsCluster(object):
		return object.GetName() == b.cluster.Name
	case label == b.cluster.Name:
		return true
	case label != "" && object.GetKind() != "Secret": // A Secret with a different cluster's label may be shared with this cluster.
		return false
	}
	if object.GetKind() == infrav1.HostKind {
		// Spare hosts belong to the backup too.
		pool, _, _ := unstructured.NestedString(object.Object, "spec", "pool")
		return b.names[pool] || b.names[object.GetName()]
	}
	return b.names[object.GetName()] ||
		slices.ContainsFunc(object.GetOwnerReferences(), func(owner metav1.OwnerReference) bool { return b.owners[owner.UID] })
}

func (b *objectCollector) addNames(value any) {
	switch value := value.(type) {
	case string:
		b.names[value] = true
	case []any:
		for _, item := range value {
			b.addNames(item)
		}
	case map[string]any:
		for _, item := range value {
			b.addNames(item)
		}
	}
}

func restoreOrder(s *target.Scope, object *unstructured.Unstructured) int {
	switch {
	case s.Fields().RunsPods && nameOf(object) == "Secret/"+clustersecret.RecordsSecretName(s.Cluster.Name):
		return -1 // After an interrupted restore, CAs without the record could seed an empty cluster.
	case object.GetAPIVersion() == "v1":
		return 0
	case target.IsCluster(object):
		return 2
	}
	return 1
}

// makePortable prepares an object to be created in a different management cluster. Like Velero, it removes the status and the
// metadata that is specific to the current cluster.
//
// Owner references are removed too. The owners get new UIDs when they are restored, and the garbage collector would delete
// objects that still reference the old UIDs. The controllers add the owner references again.
func makePortable(object *unstructured.Unstructured) error {
	if err := keepHostStatus(object); err != nil {
		return err
	}
	metadata := map[string]any{}
	for _, field := range []string{"name", "namespace", "labels", "annotations", "finalizers", "managedFields"} {
		if value, found, _ := unstructured.NestedFieldNoCopy(object.Object, "metadata", field); found {
			metadata[field] = value
		}
	}
	object.Object["metadata"] = metadata
	delete(object.Object, "status")
	return nil
}

// keepHostStatus saves the status of a Metal3 BareMetalHost in the baremetalhost.metal3.io/status annotation. Metal3 restores the
// status from this annotation, as it does after clusterctl move. Without the status, Metal3 would reprovision a running machine.
func keepHostStatus(object *unstructured.Unstructured) error {
	status, found, _ := unstructured.NestedMap(object.Object, "status")
	if !found || object.GroupVersionKind().GroupKind() != (schema.GroupKind{Group: "metal3.io", Kind: "BareMetalHost"}) {
		return nil
	}
	delete(status, "hardware") // The hardware details are too large for an annotation, and Metal3 also stores them in a separate object.
	content, err := json.Marshal(status)
	if err != nil {
		return fmt.Errorf("encoding the status of %s: %w", nameOf(object), err)
	}
	annotations := object.GetAnnotations()
	if annotations == nil {
		annotations = map[string]string{}
	}
	annotations["baremetalhost.metal3.io/status"] = string(content)
	object.SetAnnotations(annotations)
	return nil
}
