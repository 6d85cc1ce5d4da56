package plugin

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

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backupfile"
	"github.com/capk3s/capk3s/internal/manifest"
	"github.com/capk3s/capk3s/internal/tokentext"
	"github.com/capk3s/capk3s/pkg/token"
)

// restoreBackup creates the objects of a backup that don't exist. It can be repeated until all of them do.
func (c *command) restoreBackup(ctx context.Context, file string, source *backupfile.File, ask func(warning string) error) (*backup, error) {
	index, err := indexOf(source)
	if err != nil {
		return nil, err
	}
	b := newBackup(file, index)
	switch {
	case b.Cluster == "":
		return nil, fmt.Errorf("%s isn't the backup of a cluster: there is no Cluster in it", file)
	case c.access.namespace != "" && c.access.namespace != b.Namespace:
		return nil, fmt.Errorf("%s holds Cluster %s of namespace %s, and can't be restored into another one: leave out -n", file, b.Cluster, b.Namespace)
	}
	for i := range index {
		// Whoever can write to where the backups are kept may have put it there.
		if object := &index[i]; object.GetNamespace() != b.Namespace {
			return nil, fmt.Errorf("nothing was restored: %s isn't in namespace %s like Cluster %s, and no backup has such an object: find out who changed the file",
				nameOf(object), b.Namespace, b.Cluster)
		}
	}
	m, err := c.access.connect()
	if err != nil {
		return nil, err
	}
	if err := b.restore(ctx, m, source, ask); err != nil {
		return nil, err
	}
	cluster := &clusterv1.Cluster{}
	if err := m.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: b.Cluster}, cluster); err != nil {
		return nil, fmt.Errorf("reading Cluster %s: %w", b.Cluster, err)
	}
	b.Restored, b.Paused = true, ptr.Deref(cluster.Spec.Paused, false)
	return b, nil
}

// indexOf reads a whole backup, which verifies it, and returns its objects with only their kinds, namespaces and names.
func indexOf(source *backupfile.File) ([]unstructured.Unstructured, error) {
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

// restore creates what is missing, if the user agrees.
func (b *backup) restore(ctx context.Context, m *management, source *backupfile.File, ask func(warning string) error) error {
	if err := b.compare(ctx, m, source); err != nil || b.missing() == 0 {
		return err
	}
	warning := fmt.Sprintf("In the management cluster %s, %d objects of Cluster %s/%s are created.\n"+
		"Make sure that no other management cluster looks after it: whoever deletes the Cluster in one of them deletes its machines.\n",
		m.host, b.missing(), b.Namespace, b.Cluster)
	if err := ask(warning); err != nil {
		return err
	}
	// The answer may have taken long enough for a GitOps tool to apply the cluster.
	if err := b.compare(ctx, m, source); err != nil || b.missing() == 0 {
		return err
	}
	namespace := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: b.Namespace}}
	// Who may not create namespaces may have one all the same.
	if err := m.Create(ctx, namespace); err != nil && !apierrors.IsAlreadyExists(err) && !apierrors.IsForbidden(err) {
		return fmt.Errorf("creating namespace %s: %w", b.Namespace, err)
	}
	existing := sets.New(b.Existing...)
	return source.Each(func(object *unstructured.Unstructured) error {
		var err error
		switch {
		case object.GetNamespace() != b.Namespace:
			err = fmt.Errorf("%s changed during the restore: restore it again", b.File)
		case !existing.Has(nameOf(object)):
			err = create(ctx, m, object)
		case object.GetKind() == controlplanev1.KThreesControlPlaneKind:
			err = addRecord(ctx, m, object)
		case isCluster(object):
			err = completeCluster(ctx, m, object)
		}
		return manifest.Redact(err, object)
	})
}

// compare finds out what exists, and refuses the backup if the cluster has other keys here, is being deleted, or may not be added to.
func (b *backup) compare(ctx context.Context, m *management, source *backupfile.File) error {
	b.Existing = nil
	var saved *clusterv1.Cluster
	err := source.Each(func(object *unstructured.Unstructured) (err error) {
		if isCluster(object) {
			if saved, err = asCluster(object); err != nil {
				return manifest.Redact(err, object)
			}
		}
		return b.compareObject(ctx, m, object)
	})
	if err != nil || saved == nil || b.missing() == 0 {
		return err
	}
	return b.mayCreate(ctx, m, saved)
}

func (b *backup) compareObject(ctx context.Context, m *management, object *unstructured.Unstructured) error {
	existing := &unstructured.Unstructured{}
	existing.SetGroupVersionKind(object.GroupVersionKind())
	err := m.Get(ctx, client.ObjectKeyFromObject(object), existing)
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case meta.IsNoMatchError(err):
		return fmt.Errorf("the cluster at %s doesn't know the kind of %s (%w): install the same providers with clusterctl init first", m.host, nameOf(object), err)
	case err != nil:
		return fmt.Errorf("reading %s: %w", nameOf(object), err)
	case existing.GetDeletionTimestamp() != nil:
		return fmt.Errorf("nothing was restored: %s is being deleted. Wait until it is gone, and restore the backup again. While the Cluster is paused "+
			"it stays; when you set spec.paused to false, its machines are deleted, too", nameOf(object))
	}
	isKey := object.GetKind() == "Secret" && slices.Contains(keySecrets(b.Cluster), object.GetName())
	if isKey && !b.sameKeys(object, existing) {
		return fmt.Errorf("nothing was restored: Secret %s in namespace %s has other data than the backup. Either the backup is too old, since the "+
			"token or the certificate authorities of Cluster %s were rotated: restore a newer one. Or another cluster has the same name here",
			object.GetName(), b.Namespace, b.Cluster)
	}
	b.Existing = append(b.Existing, nameOf(object))
	return nil
}

// sameKeys reports whether two versions of a Secret hold the same keys. The same token may be written in different forms.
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

// mayCreate refuses to add to a cluster that is looked after here: what it misses was deleted, as lost servers are.
func (b *backup) mayCreate(ctx context.Context, m *management, saved *clusterv1.Cluster) error {
	cluster := &clusterv1.Cluster{}
	err := m.Get(ctx, client.ObjectKey{Namespace: b.Namespace, Name: b.Cluster}, cluster)
	switch {
	case apierrors.IsNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("reading Cluster %s: %w", b.Cluster, err)
	case !annotations.IsPaused(cluster, cluster):
		return fmt.Errorf("nothing was restored: Cluster %s/%s exists, and isn't paused. If it came from Git before the backup, set its spec.paused to true "+
			"and restore again", b.Namespace, b.Cluster)
	}
	for _, refs := range [][2]clusterv1.ContractVersionedObjectReference{
		{cluster.Spec.ControlPlaneRef, saved.Spec.ControlPlaneRef}, {cluster.Spec.InfrastructureRef, saved.Spec.InfrastructureRef},
	} {
		if refs[0].IsDefined() && refs[0] != refs[1] {
			return fmt.Errorf("nothing was restored: Cluster %s/%s exists and names %s %s, and in the backup %s %s. If it has no data and no keys that you need, "+
				"delete that Cluster, set its spec.paused to false so that it goes, and restore the backup again", b.Namespace, b.Cluster, refs[0].Kind, refs[0].Name, refs[1].Kind, refs[1].Name)
		}
	}
	return nil
}

func asCluster(object *unstructured.Unstructured) (*clusterv1.Cluster, error) {
	cluster := &clusterv1.Cluster{}
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(object.Object, cluster); err != nil {
		return nil, fmt.Errorf("decoding %s: %w", nameOf(object), err)
	}
	return cluster, nil
}

// completeCluster gives a Cluster that came from Git what controllers had set. With a topology they would make another control
// plane else.
func completeCluster(ctx context.Context, m *management, object *unstructured.Unstructured) error {
	saved, err := asCluster(object)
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
		return fmt.Errorf("completing %s: %w", nameOf(object), err)
	}
	return nil
}

// create creates an object with the field managers that it had: who applied it can also remove fields then.
func create(ctx context.Context, m *management, object *unstructured.Unstructured) error {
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

// addRecord gives a control plane that came from Git the annotations by which the operator knows the cluster and its snapshots.
func addRecord(ctx context.Context, m *management, object *unstructured.Unstructured) error {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	if err := m.Get(ctx, client.ObjectKeyFromObject(object), controlPlane); err != nil {
		return fmt.Errorf("reading %s: %w", nameOf(object), err)
	}
	before := controlPlane.DeepCopy()
	for _, name := range []string{controlplanev1.InitializedAnnotation, controlplanev1.SnapshotsAnnotation} {
		if value := object.GetAnnotations()[name]; value != "" && controlPlane.Annotations[name] == "" {
			metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, name, value)
		}
	}
	if err := m.Patch(ctx, controlPlane, client.MergeFrom(before)); err != nil {
		return fmt.Errorf("annotating %s: %w", nameOf(object), err)
	}
	return nil
}
