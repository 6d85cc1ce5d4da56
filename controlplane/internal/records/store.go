package records

import (
	"bytes"
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Store reads and writes a control plane's state annotations and the Secret that backs them up. Use a new Store for each
// reconcile, and call Load before Save.
type Store struct {
	// Keeper reads and writes the Secret that backs up the annotations.
	//
	// Keeper.Initialized must say whether the cluster was initialized. If it is true, the Keeper adopts Secrets that were left
	// over from a deleted cluster with the same name. So do not derive it from the backup Secret, which may itself be left over:
	// a new cluster would look initialized and inherit the deleted cluster's state.
	Keeper clustersecret.Keeper

	// Written is where the Store remembers the revision number of its last write to the backup Secret. The number increases
	// whenever the Secret's data changes, so a cached Secret with a lower number is stale. The caller must pass the same variable
	// in every reconcile.
	Written *int64

	// annotations holds the control plane's annotations as stored in the API server, without the in-memory repairs made by Load.
	annotations map[string]string

	// secret is the Secret that backs up the annotations. It is nil if that Secret does not exist or does not belong to this
	// cluster.
	secret *corev1.Secret

	// foreign is set if the backup Secret belongs to the user or to a different cluster.
	foreign *refusal.Error
}

// Load reads the backup Secret and uses it to repair the control plane's annotations, in memory only. It reports whether any
// annotation changed.
func (s *Store) Load(ctx context.Context) (repaired bool, err error) {
	controlPlane := s.Keeper.EffectiveOwner().Object
	s.annotations = controlPlane.GetAnnotations()
	secret, err := s.read(ctx)
	if err != nil {
		return false, client.IgnoreNotFound(err)
	}
	if s.foreign = s.checkOwner(secret); s.foreign == nil {
		s.secret = secret
		controlPlane.SetAnnotations(Merge(s.annotations, secret.Data))
	}
	return !maps.Equal(s.annotations, controlPlane.GetAnnotations()), nil
}

// Foreign returns an error if the name of the backup Secret is taken by a Secret of the user or of a different cluster. In that
// case [Store.Save] writes the annotations without a backup.
func (s *Store) Foreign() *refusal.Error { return s.foreign }

// read returns the backup Secret. It reads from the API server unless the cached Secret is known to be up to date.
func (s *Store) read(ctx context.Context) (*corev1.Secret, error) {
	key := client.ObjectKey{Namespace: s.Keeper.Cluster.Namespace, Name: s.name()}
	cached, err := clustersecret.Read(ctx, key, s.Keeper.Client)
	// The cached Secret is normally up to date if it matches the control plane's annotations. But both can be outdated: the cache
	// may lag, and kubectl replace may have reverted the annotations. To detect that, also require the cached Secret to have at
	// least the revision number that this process last wrote.
	if err == nil && Agree(s.annotations, cached.Data) && Data(cached.Data).revision() >= *s.Written {
		return cached, nil
	}
	live, err := clustersecret.Read(ctx, key, s.Keeper.APIReader)
	if err == nil {
		// The API server has the current revision number, so remember it. It can be lower than the number that this process last
		// wrote, if the Secret was restored from a backup. Keeping the higher number would make the cached Secret look stale in
		// every reconcile.
		*s.Written = Data(live.Data).revision()
	}
	return live, err
}

// checkOwner fails if the backup Secret does not belong to this cluster: it was created by the user, for a different cluster, or
// for a deleted cluster with the same name.
func (s *Store) checkOwner(secret *corev1.Secret) *refusal.Error {
	if !clustersecret.IsMarked(secret) {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s was not created by the operator, which needs that name to store the control plane's state. "+
				"Copy the Secret to a different name, then delete the original", secret.Name)
	}
	return refusal.In(s.Keeper.Check(secret))
}

// Save writes the given annotations to the control plane and to the backup Secret, unless they are unchanged. It adds the
// revision annotation to the map, which must not be nil. The caller must not act on the new values unless Save succeeds.
func (s *Store) Save(ctx context.Context, annotations map[string]string) error {
	if s.foreign != nil {
		if s.foreign.RetryAfter > 0 && !maps.Equal(annotations, s.annotations) {
			// The backup Secret is left over from a deleted cluster with the same name. Do not write the annotations until that
			// Secret is garbage collected, because they could mark this cluster as initialized. An initialized cluster adopts
			// leftover Secrets (see [Store.Keeper]), so it would inherit the deleted cluster's state.
			return fmt.Errorf("saving the records: %s", s.foreign.Message)
		}
		return s.annotate(ctx, annotations)
	}
	var stored Data
	if s.secret != nil {
		stored = s.secret.Data
	}
	data := Stamp(annotations, stored, s.Keeper.Now)
	// Patch the control plane before writing the backup Secret. The patch uses an optimistic lock, so it fails if the new
	// annotations were computed from a stale control plane.
	//
	// If the patch succeeds but the Secret write fails, the new annotations have no backup, and kubectl replace could revert
	// them. That is harmless, because Save returns an error and the caller does not act on them.
	if err := s.annotate(ctx, annotations); err != nil {
		return err
	}
	if !maps.EqualFunc(data, stored, bytes.Equal) {
		// Remember the new revision number before writing the Secret, because a write that returns an error may still have
		// succeeded. [Store.read] needs the number to recognize that the cached Secret predates this write.
		*s.Written = data.revision()
		if err := s.write(ctx, data); err != nil {
			return err
		}
	}
	if s.secret == nil {
		return nil
	}
	// If a different controller keeps taking ownership of the Secret, EnsureMetadata returns both the Secret and an error. Ignore
	// that error, because the data is already saved.
	if kept, err := s.Keeper.EnsureMetadata(ctx, s.secret); kept == nil {
		return err
	}
	return nil
}

// annotate writes the annotations to the control plane. It patches a copy of the object, because the response would overwrite the
// status that the reconcile is building.
func (s *Store) annotate(ctx context.Context, annotations map[string]string) error {
	if maps.Equal(annotations, s.annotations) {
		return nil
	}
	owner := s.Keeper.EffectiveOwner()
	before, after := owner.Object.DeepCopyObject().(client.Object), owner.Object.DeepCopyObject().(client.Object)
	before.SetAnnotations(s.annotations)
	after.SetAnnotations(maps.Clone(annotations))
	if err := s.Keeper.Client.Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("annotating %s %s: %w", owner.Kind.Kind, owner.Object.GetName(), err)
	}
	s.annotations = after.GetAnnotations()
	owner.Object.SetResourceVersion(after.GetResourceVersion())
	return nil
}

func (s *Store) write(ctx context.Context, data Data) (err error) {
	if s.secret != nil {
		s.secret, err = s.Keeper.Replace(ctx, s.secret, data)
		return err
	}
	secret, created, err := s.Keeper.Create(ctx, s.name(), data)
	if err != nil {
		return err
	}
	if !created {
		return fmt.Errorf("creating Secret %s: it already exists", s.name())
	}
	s.secret = secret
	return nil
}

func (s *Store) name() string { return clustersecret.RecordsSecretName(s.Keeper.Cluster.Name) }
