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

// Reasons of certificate events.
const (
	// CreatedEvent reports that the CAs of a new cluster were generated.
	CreatedEvent = "CertificatesCreated"

	// RestoredEvent reports that a lost CA was restored.
	RestoredEvent = "CertificateRestored"
)

// recoveryRetry is the delay before a failed recovery or verification of keys is retried.
const recoveryRetry = 30 * time.Second

// Input holds the arguments of [Reconcile].
type Input struct {
	// Keeper reads and writes the CA Secrets.
	clustersecret.Keeper

	// Fingerprints are the recorded [Set.Fingerprints] of the keys that the cluster uses. They are empty if none were recorded,
	// as for a cluster-api-k3s cluster. Recovered keys must match them. A Secret with a different key, or a server CA whose hash
	// differs from the entry [CAHashKey], is used only after a server has verified it.
	Fingerprints map[string]string

	// Recover reads the key pairs from a running server, whose identity it must verify. It is called only if a Secret is
	// missing. The ServiceAccount pair may lack its public key. An error is logged, and the Secrets are reported as lost.
	Recover func(ctx context.Context) (map[Purpose]KeyPair, error)

	// RotateBefore requests the rotation of CAs that were created before this time. Zero requests no rotation.
	RotateBefore time.Time

	// OldestWorker returns when the cluster's oldest worker was created, or zero if it has none. It is called only by a
	// rotation that would separate the client CA from a shared root. Nil means that there are no workers.
	OldestWorker func(ctx context.Context) (time.Time, error)

	// FormerInUse reports whether some servers may still use the previous CAs after a rotation.
	FormerInUse bool

	// Unverifiable reports that the cluster is about to be restored from a snapshot, and that the Secrets are the only record of
	// its keys. The keys are then used unless a server reports different keys.
	Unverifiable bool

	// Verify is called only if an initialized cluster has keys that do not match Fingerprints. [Verifications] can cache its
	// results.
	Verify VerifyFunc
}

// Reconcile returns a cluster's CAs. It generates them for a new cluster, restores lost CAs, and maintains the Secrets' owner
// and labels. It changes the data of an existing Secret only for a rotation, or to replace an unused etcd CA that
// cluster-api-k3s generated.
//
// A [*refusal.Error] explains why no usable set exists. If a different controller contests a Secret, or a rotation is not
// possible, the set is returned together with the error. If nothing has changed, Reconcile reads only from the cache and writes
// nothing.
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
	if err := r.createMissing(ctx, secrets); err != nil {
		return nil, err
	}
	contested, err := r.ensureMetadata(ctx, secrets)
	if err != nil {
		return nil, err
	}
	// Validate the Secrets again, because a patch that was retried after a conflict may have read different data.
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

// read returns the existing CA Secrets. It bypasses the cache only if an expected Secret is not cached.
func (r *reconciler) read(ctx context.Context) (map[Purpose]*corev1.Secret, error) {
	cluster := client.ObjectKeyFromObject(r.Cluster)
	expected := requiredPurposes
	if r.Fingerprints[string(Root)] != "" {
		// A manually restored root Secret may lack the cluster label, and is then not in the cache.
		expected = allPurposes
	}
	secrets, err := readSecrets(ctx, r.Client, cluster, allPurposes)
	if err != nil || len(missingOf(expected, secrets)) == 0 {
		return secrets, err
	}
	return readSecrets(ctx, r.APIReader, cluster, allPurposes)
}

// check validates the ownership and the content of the Secrets, and returns their key pairs.
func (r *reconciler) check(secrets map[Purpose]*corev1.Secret) (*Set, error) {
	for _, purpose := range slices.Sorted(maps.Keys(secrets)) {
		if err := r.Keeper.Check(secrets[purpose]); err != nil {
			return nil, err
		}
	}
	return setOf(secrets, r.Now)
}

// createMissing creates the missing Secrets. It restores them from a server if the cluster is initialized, and generates them
// otherwise.
func (r *reconciler) createMissing(ctx context.Context, secrets map[Purpose]*corev1.Secret) error {
	missing := missingOf(requiredPurposes, secrets)
	switch {
	case len(missing) == 0:
		return nil
	case r.Initialized:
		return r.restore(ctx, secrets, missing)
	case r.canGenerate(secrets):
		return r.generate(ctx, secrets)
	}
	return refusal.New(controlplanev1.CertificatesIncompleteReason,
		"The supplied certificate authorities are incomplete: found %s, but not %s. Create each missing Secret. "+
			"To let the operator generate all CAs instead, save a copy of the existing Secrets, then delete them. See docs/certificates.md",
		r.names(slices.Sorted(maps.Keys(secrets))), r.names(missing))
}

// canGenerate reports whether no Secret exists, or only those of an interrupted generation by this operator. Such a generation
// can be resumed, because no server has used its keys and the root Secret exists.
func (r *reconciler) canGenerate(secrets map[Purpose]*corev1.Secret) bool {
	for _, secret := range secrets {
		if !clustersecret.IsMarked(secret) {
			return false
		}
	}
	return len(secrets) == 0 || secrets[Root] != nil
}

// ensureMetadata updates the metadata of all Secrets. It continues after a contested Secret, and returns that error separately.
func (r *reconciler) ensureMetadata(ctx context.Context, secrets map[Purpose]*corev1.Secret) (contested, err error) {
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

// serverFiles lists, for a message, the files on a server that hold the key pairs for purposes.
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
