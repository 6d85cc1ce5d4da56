package backup

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/token/tokentext"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/plugin/internal/manifest"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// objectSource is the content of a backup. Each call visits new copies of the objects.
type objectSource interface {
	Each(visit func(*unstructured.Unstructured) error) error
}

// restoreBackup creates the objects of a backup that do not exist yet. It is safe to repeat after a partial restore.
func restoreBackup(ctx context.Context, c *cli.Env, file string, source objectSource, confirm func(warning string) error) (*backup, error) {
	index, err := indexOf(source)
	if err != nil {
		return nil, err
	}
	b, err := checkIndex(file, index, c.Access.Namespace)
	if err != nil {
		return nil, err
	}
	m, err := c.Access.Connect()
	if err != nil {
		return nil, err
	}
	b.DryRun = c.DryRun()
	if err := b.restore(ctx, m, source, confirm); err != nil {
		return nil, err
	}
	if b.DryRun {
		return b, nil
	}
	cluster := &clusterv1.Cluster{}
	if err := m.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: b.Cluster}, cluster); err != nil {
		return nil, fmt.Errorf("reading Cluster %s: %w", b.Cluster, err)
	}
	b.Restored, b.Paused = true, ptr.Deref(cluster.Spec.Paused, false)
	return b, nil
}

// checkIndex returns an error unless the objects are one cluster's. namespace is empty if the user has not named one.
func checkIndex(file string, index []unstructured.Unstructured, namespace string) (*backup, error) {
	b := newBackup(file, index)
	switch {
	case b.Cluster == "":
		return nil, fmt.Errorf("%s is not a cluster backup: it contains no Cluster", file)
	case namespace != "" && namespace != b.Namespace:
		return nil, fmt.Errorf("%s contains Cluster %s of namespace %s and cannot be restored into a different namespace: remove -n", file, b.Cluster, b.Namespace)
	}
	for i := range index {
		// Reject objects in other namespaces. An attacker with write access to the backup storage could have added them.
		if object := &index[i]; object.GetNamespace() != b.Namespace {
			return nil, fmt.Errorf("nothing was restored: %s is outside namespace %s of Cluster %s. "+
				"This plugin never writes such a backup, so the file may have been tampered with",
				nameOf(object), b.Namespace, b.Cluster)
		}
	}
	return b, nil
}

// indexOf reads the whole backup, which verifies its integrity, and returns the kind, namespace and name of each object.
func indexOf(source objectSource) ([]unstructured.Unstructured, error) {
	var index []unstructured.Unstructured
	err := source.Each(func(object *unstructured.Unstructured) error {
		entry := unstructured.Unstructured{}
		entry.SetGroupVersionKind(object.GroupVersionKind())
		entry.SetNamespace(object.GetNamespace())
		entry.SetName(object.GetName())
		index = append(index, entry)
		return nil
	})
	return index, err
}

// restore prompts for confirmation, and then creates the objects in the backup that are missing from the management cluster.
func (b *backup) restore(ctx context.Context, m *target.Management, source objectSource, confirm func(warning string) error) error {
	tokens := &savedTokens{}
	if err := source.Each(func(object *unstructured.Unstructured) error { return tokens.read(b.Cluster, object) }); err != nil {
		return err
	}
	if err := b.compare(ctx, m, source, tokens); err != nil || b.missing() == 0 {
		return err
	}
	warning := fmt.Sprintf("In the management cluster %s, this restore creates %d objects of Cluster %s/%s.\n"+
		"Make sure that no other management cluster still has this Cluster. If two copies exist, deleting either copy deletes the machines.\n",
		m.Host, b.missing(), b.Namespace, b.Cluster)
	if hasNextTokens(&tokens.secret) {
		warning += "The backup was taken during a token rotation, which the operator will resume. If a newer backup exists, restore that backup instead.\n"
	}
	if b.Note != "" {
		warning += b.Note + "\n"
	}
	// A dry run ends here. The API server cannot validate the objects, because their namespace may not exist yet.
	if err := confirm(warning); err != nil || b.DryRun {
		return err
	}
	// Compare again, because a GitOps tool may have applied the cluster while the prompt was waiting.
	if err := b.compare(ctx, m, source, tokens); err != nil || b.missing() == 0 {
		return err
	}
	namespace := &corev1.Namespace{Name: b.Namespace}
	// Ignore a Forbidden error. A user who is not allowed to create namespaces can still restore into an existing namespace.
	if err := m.Create(ctx, namespace); err != nil && !apierrors.IsAlreadyExists(err) && !apierrors.IsForbidden(err) {
		return fmt.Errorf("creating namespace %s: %w", b.Namespace, err)
	}
	existing := sets.New(b.Existing...)
	return source.Each(func(object *unstructured.Unstructured) error {
		var err error
		switch {
		case object.GetNamespace() != b.Namespace:
			err = fmt.Errorf("%s changed during the restore: run the restore again", b.File)
		case !existing.Has(nameOf(object)):
			err = create(ctx, m, object)
		case object.GetKind() == target.KindControlPlane.Name, object.GetKind() == target.KindHosted.Name:
			err = restoreRecords(ctx, m, object)
		case target.IsCluster(object):
			err = restoreClusterRefs(ctx, m, object)
		}
		return manifest.Redact(err, object)
	})
}

// compare checks the backup against the management cluster, and records the objects that already exist in b.Existing. It returns
// an error if restoring would be unsafe, for example because an existing token or CA Secret differs from the backup.
func (b *backup) compare(ctx context.Context, m *target.Management, source objectSource, tokens *savedTokens) error {
	b.Existing = nil
	// Check the tokens first. The comparison of each Secret would also reject most outdated backups, but could not name the cause.
	if err := b.checkNotOutdated(ctx, m, tokens); err != nil {
		return err
	}
	var saved *clusterv1.Cluster
	err := source.Each(func(object *unstructured.Unstructured) (err error) {
		if target.IsCluster(object) {
			if saved, err = target.AsCluster(object); err != nil {
				return manifest.Redact(err, object)
			}
		}
		if err := b.compareObject(ctx, m, object); err != nil {
			return err
		}
		hosted, err := hostedIn(*object)
		if hosted == nil || err != nil {
			return err
		}
		b.Note = missingDataNote(hosted.Fields())
		return checkHostedRestore(ctx, m, hosted)
	})
	if err != nil || saved == nil || b.missing() == 0 {
		return err
	}
	return b.checkExistingCluster(ctx, m, saved)
}

func (b *backup) compareObject(ctx context.Context, m *target.Management, object *unstructured.Unstructured) error {
	existing := &unstructured.Unstructured{}
	existing.SetGroupVersionKind(object.GroupVersionKind())
	err := m.Get(ctx, client.ObjectKeyFromObject(object), existing)
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case meta.IsNoMatchError(err):
		return fmt.Errorf("the management cluster at %s has no CRD for %s (%w): "+
			"first run clusterctl init with the providers of the original management cluster", m.Host, nameOf(object), err)
	case err != nil:
		return fmt.Errorf("reading %s: %w", nameOf(object), err)
	case existing.GetDeletionTimestamp() != nil:
		return fmt.Errorf("nothing was restored: %s is being deleted. Wait until the deletion finishes, then restore the backup again. A paused Cluster "+
			"blocks the deletion until you set its spec.paused to false. Unpausing a deleted Cluster also deletes its machines", nameOf(object))
	}
	isKey := object.GetKind() == "Secret" && slices.Contains(keySecrets(b.Cluster), object.GetName())
	if isKey && !b.sameKeys(object, existing) {
		return fmt.Errorf("nothing was restored: Secret %s in namespace %s differs from the backup. If the token or the certificate authorities of "+
			"Cluster %s were rotated, restore a newer backup. Otherwise a different cluster with the same name exists in this namespace",
			object.GetName(), b.Namespace, b.Cluster)
	}
	b.Existing = append(b.Existing, nameOf(object))
	return nil
}

// sameKeys returns true if the Secret in the backup and the existing Secret have the same data. Tokens are compared by value,
// because the same token can be written in different formats.
func (b *backup) sameKeys(saved, existing *unstructured.Unstructured) bool {
	same := bytes.Equal
	if saved.GetName() == token.SecretName(b.Cluster) {
		same = tokentext.Same
	}
	var first, second corev1.Secret
	converter := runtime.DefaultUnstructuredConverter
	return converter.FromUnstructured(saved.Object, &first) == nil && converter.FromUnstructured(existing.Object, &second) == nil &&
		maps.EqualFunc(first.Data, second.Data, same)
}

// checkExistingCluster returns an error if the Cluster already exists and is not safe to restore into. An existing Cluster must
// be paused, and must reference the same control plane and infrastructure as the backup.
//
// Restoring into an unpaused Cluster would recreate objects that were deliberately deleted after the backup, such as the Machines
// of replaced servers.
func (b *backup) checkExistingCluster(ctx context.Context, m *target.Management, saved *clusterv1.Cluster) error {
	cluster := &clusterv1.Cluster{}
	err := m.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: b.Cluster}, cluster)
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("reading Cluster %s: %w", b.Cluster, err)
	case !annotations.IsPaused(cluster, cluster):
		return fmt.Errorf("nothing was restored: Cluster %s/%s already exists and is not paused. If you recreated it from Git to prepare for this restore, "+
			"set its spec.paused to true and run the command again", b.Namespace, b.Cluster)
	}
	for _, refs := range [][2]clusterv1.ContractVersionedObjectReference{
		{cluster.Spec.ControlPlaneRef, saved.Spec.ControlPlaneRef}, {cluster.Spec.InfrastructureRef, saved.Spec.InfrastructureRef},
	} {
		if refs[0].IsDefined() && refs[0] != refs[1] {
			return fmt.Errorf("nothing was restored: Cluster %s/%s exists and references %s %s, but the backup references %s %s. "+
				"The backup can be restored only after the existing Cluster is deleted, which destroys its machines, data and keys. "+
				"If you do not need them, delete the Cluster, then set its spec.paused to false so that the deletion finishes",
				b.Namespace, b.Cluster, refs[0].Kind, refs[0].Name, refs[1].Kind, refs[1].Name)
		}
	}
	return nil
}

// restoreClusterRefs copies controlPlaneRef, infrastructureRef and a missing controlPlaneEndpoint from the backup to an existing
// Cluster. Controllers set these fields, so a Cluster that was recreated from Git may not have them. Without the references, the
// topology controller would create a second control plane.
func restoreClusterRefs(ctx context.Context, m *target.Management, object *unstructured.Unstructured) error {
	saved, err := target.AsCluster(object)
	if err != nil {
		return err
	}
	cluster := &clusterv1.Cluster{}
	if err := m.Get(ctx, client.ObjectKeyFromObject(object), cluster); err != nil {
		return fmt.Errorf("reading %s: %w", nameOf(object), err)
	}
	before := cluster.DeepCopy()
	cluster.Spec.ControlPlaneRef, cluster.Spec.InfrastructureRef = saved.Spec.ControlPlaneRef, saved.Spec.InfrastructureRef
	if !cluster.Spec.ControlPlaneEndpoint.IsValid() {
		cluster.Spec.ControlPlaneEndpoint = saved.Spec.ControlPlaneEndpoint
	}
	if err := m.Patch(ctx, cluster, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("restoring controlPlaneRef and infrastructureRef in %s: %w", nameOf(object), err)
	}
	return nil
}

// create creates an object from the backup and restores its managedFields. Without them, a later server-side apply could not
// remove the fields that it had set before the backup.
func create(ctx context.Context, m *target.Management, object *unstructured.Unstructured) error {
	managers := object.GetManagedFields()
	object.SetManagedFields(nil)
	if err := m.Create(ctx, object); err != nil {
		return fmt.Errorf("creating %s: %w", nameOf(object), err)
	}
	before := object.DeepCopy()
	object.SetManagedFields(managers)
	if err := m.Patch(ctx, object, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("setting the field managers of %s: %w", nameOf(object), err)
	}
	return nil
}

// restoreRecords copies the annotations that record the initialization, the encryption, the snapshots, the token rotation and the
// in-place update from the backup to an existing control plane, unless they are already set. A control plane that was recreated from
// Git lacks them. A hosted control plane may also lack the endpoint that the operator chose, so that is copied too.
func restoreRecords(ctx context.Context, m *target.Management, object *unstructured.Unstructured) error {
	kind, _ := target.FindKind(object.GetKind())
	s := &target.Scope{Client: m}
	if err := s.ReadControlPlane(ctx, object.GetNamespace(), target.Reference{Kind: kind, Name: object.GetName()}); err != nil {
		return err
	}
	saved, err := hostedIn(*object)
	if err != nil {
		return err
	}
	cp := s.Fields()
	names := []string{
		controlplanev1.InitializedAnnotation, controlplanev1.SnapshotsAnnotation, controlplanev1.SnapshotFolderAnnotation, controlplanev1.EmptiedAnnotation,
		controlplanev1.TokenRotationAnnotation, controlplanev1.SecretsEncryptionAnnotation,
	}
	// The operator removes the record of an update that has ended. If the control plane has kept its records, do not revive it.
	if !metav1.HasAnnotation(*cp.Meta, controlplanev1.RecordsRevisionAnnotation) {
		names = append(names, controlplanev1.InPlaceUpdateAnnotation)
	}
	return output.Patch(ctx, m, cp.Object, &output.Change{Kind: kind.Name, Field: "the records"}, func() {
		for _, name := range names {
			if value := object.GetAnnotations()[name]; value != "" && cp.Meta.Annotations[name] == "" {
				metav1.SetMetaDataAnnotation(cp.Meta, name, value)
			}
		}
		if saved != nil && !cp.Endpoint.IsValid() {
			*cp.Endpoint = *saved.Fields().Endpoint
		}
	})
}
