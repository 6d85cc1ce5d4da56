package controllers

import (
	"context"
	"fmt"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/cache"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/internal/cache/cachetrim"
	"github.com/capk3s/capk3s/pkg/clustersecret"
)

const (
	// recentSecretCount and recentSecretSize limit [recentSecrets] to 4 MiB. The count covers the token and the CAs of about 30
	// clusters that are creating machines at the same time.
	recentSecretCount = 256
	recentSecretSize  = 16 << 10

	// recentSecretLifetime is how long a Secret is reused after it was read from the API server.
	recentSecretLifetime = time.Minute
)

// recentSecrets holds the Secrets that were last read from the API server because the cache omits their content. Without it, each
// Machine of a large scale-up would read the same token and six CAs. The zero value is ready to use.
type recentSecrets struct {
	once    sync.Once
	entries *cache.LRUExpireCache
}

// complete returns a Secret with its content, given the same Secret from the cache. The result is at least as new as cached.
func (r *recentSecrets) complete(ctx context.Context, cached *corev1.Secret, apiReader client.Reader) (*corev1.Secret, error) {
	r.once.Do(func() { r.entries = cache.NewLRUExpireCache(recentSecretCount) })
	if entry, found := r.entries.Get(cached.UID); found && entry.(*corev1.Secret).ResourceVersion == cached.ResourceVersion {
		return entry.(*corev1.Secret).DeepCopy(), nil
	}
	live, err := clustersecret.Read(ctx, client.ObjectKeyFromObject(cached), apiReader)
	if err == nil && live.Size() <= recentSecretSize {
		r.entries.Add(live.UID, live.DeepCopy(), recentSecretLifetime)
	}
	return live, err
}

// inputReader reads the Secrets from which bootstrap data is rendered. It reads from the cache, and gets any content that the cache
// omits from the API server. A Secret that is not in the cache is NotFound, so waiting for it costs no request.
type inputReader struct {
	client.Reader

	reconciler *Reconciler

	// versions receives the resourceVersion of each Secret that is returned, by name.
	versions map[string]string
}

// inputs returns the reader for the Secrets that one reconcile renders from. Use it instead of r.Client, whose Secrets may lack
// their content.
func (r *Reconciler) inputs(s *scope) client.Reader {
	return inputReader{Reader: r.Client, reconciler: r, versions: s.inputVersions}
}

// Get implements [client.Reader]. It never returns a Secret whose content was omitted.
func (i inputReader) Get(ctx context.Context, key client.ObjectKey, object client.Object, options ...client.GetOption) error {
	err := i.Reader.Get(ctx, key, object, options...)
	secret, isSecret := object.(*corev1.Secret)
	if err != nil || !isSecret {
		return err
	}
	if cachetrim.ContentOmitted(secret) {
		complete, err := i.reconciler.recentSecrets.complete(ctx, secret, i.reconciler.APIReader)
		if err != nil {
			// The caller may pass the same object to another reader, which would keep the fields that it does not decode.
			*secret = corev1.Secret{}
			return err
		}
		*secret = *complete
	}
	i.versions[key.Name] = secret.ResourceVersion
	return nil
}

// readReferencedSecret reads a Secret that a KThreesConfig references, from reader or else from the API server. If the Secret is
// not in the cache, it also watches the Secret, so that creating or changing it triggers a reconcile.
func (r *Reconciler) readReferencedSecret(ctx context.Context, reader client.Reader, config *bootstrapv1.KThreesConfig, name string) (*corev1.Secret, error) {
	key := client.ObjectKey{Namespace: config.Namespace, Name: name}
	secret, err := clustersecret.Read(ctx, key, reader, r.APIReader)
	if apierrors.IsNotFound(err) {
		r.unlabelled.await(key, "", client.ObjectKeyFromObject(config))
	} else if err == nil && secret.Labels[clusterv1.ClusterNameLabel] == "" {
		// The Secret exists, but the manager does not watch it, because it lacks the cluster name label. Watch it here: the
		// user may need to fix its content, and a MachinePool's bootstrap data must reflect every change to the Secret.
		r.unlabelled.await(key, secret.ResourceVersion, client.ObjectKeyFromObject(config))
	}
	return secret, err
}

// readDataSecret stores the bootstrap data Secret in the scope, or nil if it does not exist. Its content may be omitted.
func (r *Reconciler) readDataSecret(ctx context.Context, s *scope, name string) (err error) {
	// The API reader is a fallback, because the cache holds only Secrets with the cluster name label. A Machine that has joined no
	// longer needs its data, so a Secret that was deleted afterwards is not looked for again in every resync.
	readers := []client.Reader{r.Client}
	if !s.owner.joined || s.owner.dataSecretName == "" || !conditions.IsTrue(s.config, bootstrapv1.DataSecretAvailableCondition) {
		readers = append(readers, r.APIReader)
	}
	s.secret, err = clustersecret.Read(ctx, client.ObjectKey{Namespace: s.config.Namespace, Name: name}, readers...)
	return client.IgnoreNotFound(err)
}

// completeDataSecret reads the content of the bootstrap data Secret if the cache omits it. It returns errStaleCache if the Secret
// has changed since it was cached, because the ownership checks used the cached version.
func (r *Reconciler) completeDataSecret(ctx context.Context, s *scope) error {
	if s.secret == nil || !cachetrim.ContentOmitted(s.secret) {
		return nil
	}
	live, err := clustersecret.Read(ctx, client.ObjectKeyFromObject(s.secret), r.APIReader)
	if client.IgnoreNotFound(err) != nil {
		return err
	}
	if live == nil || live.ResourceVersion != s.secret.ResourceVersion {
		return fmt.Errorf("reading Secret %s: %w", s.secret.Name, errStaleCache)
	}
	s.secret = live
	return nil
}
