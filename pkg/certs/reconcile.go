package certs

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Reasons of the events about certificates.
const (
	// CreatedEvent says that the certificate authorities of a new cluster were made.
	CreatedEvent = "CertificatesCreated"

	// RestoredEvent says that a lost certificate authority was put back.
	RestoredEvent = "CertificateRestored"
)

// retryRecovery is when a server is asked again for what was lost.
const retryRecovery = 30 * time.Second

// Input is what [Reconcile] needs.
type Input struct {
	// Keeper keeps the Secrets.
	clustersecret.Keeper

	// Fingerprints are those of the set that the cluster was initialized with, as Set.Fingerprints gave them; empty
	// when they weren't recorded, as for a cluster of another provider. What a server gives back must match them, and
	// other keys are used only once a server has verified them. So is a server CA whose hash differs from the one under
	// [CAHashKey], if that is recorded.
	Fingerprints map[string]string

	// Recover reads the key pairs from a live server that the caller has verified. It is called only when one is
	// missing. The certificate of ServiceAccount may be empty. An error is logged; the loss is what is reported.
	Recover func(ctx context.Context) (map[Purpose]KeyPair, error)

	// RotateBefore has CAs replaced that were created before this time; zero: none.
	RotateBefore time.Time

	// OldestWorker returns when the cluster's oldest worker was created, or zero if it has none. It is called only by a
	// rotation that would separate the client CA from a shared root. Nil means that there are no workers.
	OldestWorker func(ctx context.Context) (time.Time, error)

	// FormerInUse reports whether servers may use the CAs of before a rotation, though the cluster was given the new ones.
	FormerInUse bool

	// Unverifiable reports that the cluster is to be restored from a snapshot, and nothing but the Secrets tells its keys. They are
	// used unless a server says that it has others.
	Unverifiable bool

	// Verify is called only when an initialized cluster has keys that aren't among Fingerprints; see [Verifications]
	// for not asking in each pass.
	Verify VerifyFunc
}

// Reconcile returns the certificate authorities of a cluster and sees to it that they aren't lost: it makes them for
// a new cluster, puts lost ones back, and keeps the Secrets' owner and labels. It never changes the data of a Secret
// that exists, but for a rotation, and for a CA of etcd that cluster-api-k3s made anew and no server uses.
//
// A [*refusal.Error] says why there is no usable set. When another controller contests a Secret, or a rotation isn't
// possible, the set is returned together with a [*refusal.Error]. A pass that finds all well reads the Secrets from the
// cache and writes nothing.
func Reconcile(ctx context.Context, in Input) (*Set, error) {
	r := reconciler{in}
	if err := r.EffectiveOwner().CheckControlPlaneRef(r.Cluster); err != nil {
		return nil, err
	}
	secrets, err := r.read(ctx)
	if err != nil {
		return nil, err
	}
	if _, err := r.check(secrets); err != nil {
		return nil, err
	}
	if err := r.complete(ctx, secrets); err != nil {
		return nil, err
	}
	contested, err := r.keep(ctx, secrets)
	if err != nil {
		return nil, err
	}
	// After a conflict these aren't the Secrets that were read before.
	set, err := r.check(secrets)
	if err != nil {
		return nil, err
	}
	if err := r.verify(ctx, set); err != nil {
		return nil, err
	}
	return set, cmp.Or(contested, r.rotate(ctx, secrets, set))
}

type reconciler struct{ Input }

// read returns the Secrets that exist. The API server is asked only if the cached ones aren't enough.
func (r *reconciler) read(ctx context.Context) (map[Purpose]*corev1.Secret, error) {
	cluster := client.ObjectKeyFromObject(r.Cluster)
	expected := full
	if r.Fingerprints[string(Root)] != "" {
		// One that was put back by hand may have no label yet, without which it isn't cached.
		expected = known
	}
	secrets, err := readSecrets(ctx, r.Client, cluster, known)
	if err != nil || len(missingOf(expected, secrets)) == 0 {
		return secrets, err
	}
	return readSecrets(ctx, r.APIReader, cluster, known)
}

// check returns the set, or what is wrong with one of the Secrets.
func (r *reconciler) check(secrets map[Purpose]*corev1.Secret) (*Set, error) {
	for _, purpose := range slices.Sorted(maps.Keys(secrets)) {
		if err := r.Keeper.Check(secrets[purpose]); err != nil {
			return nil, err
		}
	}
	return setOf(secrets, r.Now)
}

// complete adds what is missing: from a live server once the cluster was initialized, new before that.
func (r *reconciler) complete(ctx context.Context, secrets map[Purpose]*corev1.Secret) error {
	missing := missingOf(full, secrets)
	switch {
	case len(missing) == 0:
		return nil
	case r.Initialized:
		return r.restore(ctx, secrets, missing)
	case r.allOurs(secrets):
		return r.generate(ctx, secrets)
	}
	return refusal.New(controlplanev1.CertificatesIncompleteReason,
		"The supplied certificate authorities are incomplete: found %s, but not %s. Create each missing Secret. "+
			"To let the operator generate all CAs instead, save a copy of the existing Secrets, then delete them. See docs/certificates.md",
		r.names(slices.Sorted(maps.Keys(secrets))), r.names(missing))
}

// allOurs reports whether there is nothing, or what is left of an interrupted generation by this operator. The latter
// can be finished, because nothing was ever used of it and the root that signs the rest is there.
func (r *reconciler) allOurs(secrets map[Purpose]*corev1.Secret) bool {
	for _, secret := range secrets {
		if !clustersecret.IsMarked(secret) {
			return false
		}
	}
	return len(secrets) == 0 || secrets[Root] != nil
}

// keep makes the metadata of all Secrets right. A contested one doesn't stop the others.
func (r *reconciler) keep(ctx context.Context, secrets map[Purpose]*corev1.Secret) (contested, err error) {
	for _, purpose := range slices.Sorted(maps.Keys(secrets)) {
		kept, err := r.Keeper.EnsureMetadata(ctx, secrets[purpose])
		if kept == nil {
			return nil, err
		}
		secrets[purpose] = kept
		contested = cmp.Or(err, contested)
	}
	return contested, nil
}

func (r *reconciler) name(purpose Purpose) string { return purpose.SecretName(r.Cluster.Name) }

// names returns "Secret a" or "Secrets a, b", for messages.
func (r *reconciler) names(purposes []Purpose) string {
	names := make([]string, len(purposes))
	for i, purpose := range purposes {
		names[i] = r.name(purpose)
	}
	if len(names) == 1 {
		return "Secret " + names[0]
	}
	return "Secrets " + strings.Join(names, ", ")
}

// serverFiles tells the user which files on a server belong in tls.crt and tls.key of the Secrets for purposes.
func serverFiles(purposes []Purpose) string {
	var files []string
	for _, profile := range profiles {
		if !slices.Contains(purposes, profile.purpose) {
			continue
		}
		file := strings.TrimPrefix(profile.key, "server/tls/")
		if profile.cert == "" {
			files = append(files, file+" (omit tls.crt)")
		} else {
			files = append(files, strings.TrimSuffix(file, "key")+"{crt,key}")
		}
	}
	return "these files in /var/lib/rancher/k3s/server/tls on a server: " + strings.Join(files, ", ")
}
