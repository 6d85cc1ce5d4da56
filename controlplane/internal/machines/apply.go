package machines

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	// fieldManager owns the Machine fields that the control plane sets.
	fieldManager = "capi-kthreescontrolplane"

	// metadataManager is the default field manager for the labels and annotations of KThreesConfigs and infrastructure machines.
	metadataManager = "capi-kthreescontrolplane-metadata"

	// GuessedManager is the field manager that the API server creates on the first server-side apply to an object that has no
	// managed fields. It owns all fields that existed before that apply.
	GuessedManager = "before-first-apply"
)

// Sync updates all Machines in place, without a rollout. It applies their labels, annotations, deletion timeouts, readiness gates
// and taints. Their KThreesConfigs and infrastructure machines get the labels and annotations too.
//
// Sync also sets each Machine's owner references to the control plane and the Cluster, which are missing after the Machine is
// restored from a backup.
func (w *Writer) Sync(ctx context.Context) error {
	all := w.WithRetired()
	for _, name := range Names(all) {
		if err := w.syncMachine(ctx, all[name]); err != nil {
			return err
		}
	}
	return nil
}

func (w *Writer) syncMachine(ctx context.Context, machine *clusterv1.Machine) error {
	if err := w.dropGuessedManager(ctx, machine); err != nil {
		return err
	}
	desired := w.Machine(machine)
	if machineNeedsApply(machine, desired) {
		err := w.applyMachine(ctx, desired)
		if apierrors.IsConflict(err) && !machine.DeletionTimestamp.IsZero() {
			// The deletion has finished since the Machine was read. The apply failed because no Machine has its UID any more.
			return nil
		}
		if err != nil {
			return err
		}
		*machine = *desired
	}
	if !machine.DeletionTimestamp.IsZero() {
		return nil
	}
	if config := w.Configs[machine.Name]; config != nil {
		config.SetGroupVersionKind(bootstrapv1.GroupVersion.WithKind(bootstrapv1.KThreesConfigKind))
		if err := errors.Join(w.applyMetadata(ctx, config), w.annotateExpiry(ctx, machine, config)); err != nil {
			return err
		}
	}
	if infra := w.InfraMachines[machine.Name]; infra != nil {
		return w.applyMetadata(ctx, infra)
	}
	return nil
}

// applyMetadata applies the labels and annotations in spec.machineTemplate to a KThreesConfig or an infrastructure machine.
func (w *Writer) applyMetadata(ctx context.Context, current client.Object) error {
	labels := w.machineLabels()
	annotations := copyMap(w.ControlPlane.Spec.MachineTemplate.ObjectMeta.Annotations)
	manager := metadataOwner(current)
	if metadataApplied(current, manager, labels, annotations) {
		return nil
	}
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(current.GetObjectKind().GroupVersionKind())
	u.SetNamespace(current.GetNamespace())
	u.SetName(current.GetName())
	u.SetUID(current.GetUID())
	u.SetLabels(labels)
	u.SetAnnotations(annotations)
	if err := w.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(manager), client.ForceOwnership); err != nil {
		return fmt.Errorf("applying metadata to %s %s: %w", u.GetKind(), u.GetName(), WithRoleAdvice(err, u.GroupVersionKind().Group))
	}
	return nil
}

// metadataOwner returns the field manager to use when applying an object's labels and annotations, normally metadataManager.
func metadataOwner(object client.Object) string {
	for _, entry := range object.GetManagedFields() {
		// cluster-api-k3s up to v0.4 applied labels and annotations with the field manager capi-kthreescontrolplane. Only that
		// field manager can remove them, so keep using it if it has applied fields to this object.
		//
		// If capi-kthreescontrolplane also owns the object's spec, use metadataManager instead. Applying only metadata as the
		// owner of the spec would delete the spec.
		if entry.Manager == fieldManager && entry.Operation == metav1.ManagedFieldsOperationApply && entry.FieldsV1 != nil &&
			!bytes.Contains(entry.FieldsV1.GetRawBytes(), []byte(`"f:spec"`)) {
			return fieldManager
		}
	}
	return metadataManager
}

// newExpiry returns the date for the certificate expiry annotation of a server's KThreesConfig, or zero to leave it unchanged.
func (w *Writer) newExpiry(machine *clusterv1.Machine, config *bootstrapv1.KThreesConfig) time.Time {
	annotation := config.Annotations[clusterv1.MachineCertificatesExpiryDateAnnotation]
	if annotation != "" {
		// The estimate precedes the boot, so a small difference is no renewal. An earlier date is ignored, because short-lived
		// certificates would cause an endless rollout.
		recorded, _ := time.Parse(time.RFC3339, annotation)
		if seen := w.Etcd.CertificateExpiry(machine); seen.Sub(recorded) > 24*time.Hour {
			return seen
		}
		return time.Time{}
	}
	// cluster-api-k3s sets no annotation. K3s issues its certificates just before it registers the Node. If those have expired, it
	// has renewed them during a restart.
	if node := w.Etcd.NodeOf(machine); node != nil && w.Etcd.Now.Sub(node.CreationTimestamp.Time) <= k3s.CertificateLifetime {
		return node.CreationTimestamp.Add(k3s.CertificateLifetime)
	}
	return w.Etcd.CertificateExpiry(machine)
}

// annotateExpiry keeps the certificate expiry annotation of a KThreesConfig current.
func (w *Writer) annotateExpiry(ctx context.Context, machine *clusterv1.Machine, config *bootstrapv1.KThreesConfig) error {
	expiry := w.newExpiry(machine, config)
	if expiry.IsZero() {
		return nil
	}
	patch := client.MergeFrom(config.DeepCopy())
	metav1.SetMetaDataAnnotation(&config.ObjectMeta, clusterv1.MachineCertificatesExpiryDateAnnotation, expiry.UTC().Format(time.RFC3339))
	if err := w.Client.Patch(ctx, config, patch); err != nil {
		return fmt.Errorf("annotating KThreesConfig %s: %w", config.Name, err)
	}
	return nil
}

// dropGuessedManager removes the before-first-apply field manager from a Machine's managed fields. While that manager co-owns a
// field, removing the field from spec.machineTemplate would not remove it from the Machine.
func (w *Writer) dropGuessedManager(ctx context.Context, machine *clusterv1.Machine) error {
	isGuessed := func(entry metav1.ManagedFieldsEntry) bool { return entry.Manager == GuessedManager }
	if !slices.ContainsFunc(machine.ManagedFields, isGuessed) {
		return nil
	}
	// The patch replaces the whole list, from which the cache has dropped the entries of other managers.
	live := &clusterv1.Machine{}
	if err := w.APIReader.Get(ctx, client.ObjectKeyFromObject(machine), live); err != nil {
		return fmt.Errorf("reading the managed fields of Machine %s: %w", machine.Name, err)
	}
	machine.ManagedFields = live.ManagedFields
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	machine.ManagedFields = slices.DeleteFunc(machine.ManagedFields, isGuessed)
	if err := w.Client.Patch(ctx, machine, patch); err != nil {
		return fmt.Errorf("correcting the managed fields of Machine %s: %w", machine.Name, err)
	}
	return nil
}

// machineNeedsApply reports whether a Machine differs from its desired state in a mutable field, or has lost its managed fields.
func machineNeedsApply(current, desired *clusterv1.Machine) bool {
	applied := slices.ContainsFunc(current.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		return entry.Manager == fieldManager && entry.Operation == metav1.ManagedFieldsOperationApply
	})
	lacksOwner := slices.ContainsFunc(desired.OwnerReferences, func(wanted metav1.OwnerReference) bool {
		return !slices.ContainsFunc(current.OwnerReferences, func(ref metav1.OwnerReference) bool { return equality.Semantic.DeepEqual(ref, wanted) })
	})
	return lacksOwner || !applied ||
		!metadataApplied(current, fieldManager, desired.Labels, desired.Annotations) ||
		!equality.Semantic.DeepEqual(current.Spec.ReadinessGates, desired.Spec.ReadinessGates) ||
		!equality.Semantic.DeepEqual(current.Spec.Deletion, desired.Spec.Deletion) ||
		!equality.Semantic.DeepEqual(current.Spec.Taints, desired.Spec.Taints)
}

// metadataApplied reports whether a server-side apply of the given labels and annotations is unnecessary. The object must already
// have them, and the given field manager must own no other labels or annotations. Ownership is read from the object's managed
// fields, so no state has to be kept between reconciles.
func metadataApplied(current client.Object, manager string, labels, annotations map[string]string) bool {
	var applied struct {
		Metadata struct {
			Labels      map[string]any `json:"f:labels"`
			Annotations map[string]any `json:"f:annotations"`
		} `json:"f:metadata"`
	}
	for _, entry := range current.GetManagedFields() {
		if entry.Manager != manager || entry.Operation != metav1.ManagedFieldsOperationApply || entry.FieldsV1 == nil {
			continue
		}
		if err := json.Unmarshal(entry.FieldsV1.GetRawBytes(), &applied); err != nil {
			return false
		}
	}
	return isApplied(labels, current.GetLabels(), applied.Metadata.Labels) &&
		isApplied(annotations, current.GetAnnotations(), applied.Metadata.Annotations)
}

func isApplied(wanted, current map[string]string, fields map[string]any) bool {
	for key, value := range wanted {
		if found, ok := current[key]; !ok || found != value {
			return false
		}
	}
	for field := range fields {
		if _, ok := wanted[strings.TrimPrefix(field, "f:")]; !ok {
			return false
		}
	}
	return true
}

// applyMachine creates or updates a Machine with server-side apply, and overwrites machine with the response.
func (w *Writer) applyMachine(ctx context.Context, machine *clusterv1.Machine) error {
	content, err := runtime.DefaultUnstructuredConverter.ToUnstructured(machine)
	if err != nil {
		return fmt.Errorf("converting Machine %s: %w", machine.Name, err)
	}
	delete(content, "status")
	u := &unstructured.Unstructured{Object: content}
	unstructured.RemoveNestedField(u.Object, "metadata", "creationTimestamp")
	if err := w.Client.Apply(ctx, client.ApplyConfigurationFromUnstructured(u), client.FieldOwner(fieldManager), client.ForceOwnership); err != nil {
		return fmt.Errorf("applying Machine %s: %w", machine.Name, err)
	}
	applied := &clusterv1.Machine{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(u.Object, applied); err != nil {
		return fmt.Errorf("decoding Machine %s: %w", machine.Name, err)
	}
	*machine = *applied
	return nil
}

// OwnTemplate adds the Cluster as an owner of the infrastructure template, so that clusterctl move includes the template. It
// skips a missing template, and one that belongs to a ClusterClass and is therefore shared.
func (w *Writer) OwnTemplate(ctx context.Context) error {
	if w.Template == nil || util.HasOwner(w.Template.GetOwnerReferences(), clusterv1.GroupVersion.String(), []string{"ClusterClass"}) {
		return nil
	}
	owner := clustersecret.ClusterReference(w.Cluster)
	if util.HasExactOwnerRef(w.Template.GetOwnerReferences(), owner) {
		return nil
	}
	after := w.Template.DeepCopy()
	after.SetOwnerReferences(util.EnsureOwnerRef(after.GetOwnerReferences(), owner))
	if err := w.Client.Patch(ctx, after, client.MergeFromWithOptions(w.Template, client.MergeFromWithOptimisticLock{})); err != nil {
		err = WithRoleAdvice(err, after.GroupVersionKind().Group)
		return fmt.Errorf("adding Cluster %s as an owner of %s %s: %w", w.Cluster.Name, after.GetKind(), after.GetName(), err)
	}
	return nil
}
