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

// Store reads and writes the records of one control plane during one reconcile. Call Load before Save.
type Store struct {
	// Keeper has the clients and the control plane. Its Initialized field must not depend on the records Secret.
	Keeper clustersecret.Keeper

	// Written is the last revision that was written for this control plane, and must outlive the reconcile. It detects a stale
	// Secret in the cache.
	Written *int64

	// annotations are the control plane's annotations as stored in the API server.
	annotations map[string]string

	// secret is nil if the Secret does not exist or cannot be used.
	secret *corev1.Secret

	// foreign is the reason why the Secret cannot be used, or nil.
	foreign *refusal.Error
}

// Load reads the Secret and merges its records into the control plane's annotations, in memory only. It reports whether that
// changed the annotations.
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

// Foreign returns the reason why the Secret cannot be used, or nil. The records are then stored only in the annotations.
func (s *Store) Foreign() *refusal.Error { return s.foreign }

// read uses the cache only if the cached Secret agrees with the annotations and with the last write. The second condition
// catches an old manifest that matches an equally old Secret in the cache.
func (s *Store) read(ctx context.Context) (*corev1.Secret, error) {
	key := client.ObjectKey{Namespace: s.Keeper.Cluster.Namespace, Name: s.name()}
	cached, err := clustersecret.Read(ctx, key, s.Keeper.Client)
	if err == nil && Agree(s.annotations, cached.Data) && Data(cached.Data).revision() >= *s.Written {
		return cached, nil
	}
	live, err := clustersecret.Read(ctx, key, s.Keeper.APIReader)
	if err == nil {
		// The revision can go down if the Secret is restored from a backup.
		*s.Written = Data(live.Data).revision()
	}
	return live, err
}

// checkOwner fails if the Secret belongs to the user, to a different cluster, or to a deleted cluster of this name.
func (s *Store) checkOwner(secret *corev1.Secret) *refusal.Error {
	if !clustersecret.IsMarked(secret) {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s was not created by the operator, which needs that name for the cluster's records. Copy the Secret to a different name, then delete it",
			secret.Name)
	}
	return refusal.In(s.Keeper.Check(secret))
}

// Save writes annotations to the control plane, then copies the records among them to the Secret. It writes only what differs,
// and modifies annotations, which must not be nil. The caller may act on the records only after it returns nil.
//
// The control plane is written first because its optimistic lock rejects a plan that was made from a stale object. If the
// second write fails and the object is replaced before the retry, only a record that was never acted on is lost.
func (s *Store) Save(ctx context.Context, annotations map[string]string) error {
	if s.foreign != nil {
		if s.foreign.RetryAfter > 0 && !maps.Equal(annotations, s.annotations) {
			// Once the new cluster had a record, it would count as initialized and adopt the deleted cluster's Secret.
			return fmt.Errorf("saving the records: %s", s.foreign.Message)
		}
		return s.annotate(ctx, annotations)
	}
	var stored Data
	if s.secret != nil {
		stored = s.secret.Data
	}
	data := Stamp(annotations, stored, s.Keeper.Now)
	if err := s.annotate(ctx, annotations); err != nil {
		return err
	}
	if !maps.EqualFunc(data, stored, bytes.Equal) {
		// The revision is remembered before the write, which can succeed even if it returns an error.
		*s.Written = data.revision()
		if err := s.write(ctx, data); err != nil {
			return err
		}
	}
	if s.secret == nil {
		return nil
	}
	// A contested controller reference is not an error, because the Secret still has the records.
	if kept, err := s.Keeper.EnsureMetadata(ctx, s.secret); kept == nil {
		return err
	}
	return nil
}

// annotate patches a copy, because the response would overwrite the status that the reconcile is building.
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
		return fmt.Errorf("creating Secret %s: it appeared during the reconcile", s.name())
	}
	s.secret = secret
	return nil
}

func (s *Store) name() string { return clustersecret.RecordsSecretName(s.Keeper.Cluster.Name) }
