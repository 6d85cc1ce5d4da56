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

// Event reasons for the cluster's CAs.
const (
	// CreatedEvent is the event reason used when the CAs of a new cluster are generated.
	CreatedEvent = "CertificatesCreated"

	// RestoredEvent is the event reason used when a missing CA Secret is restored.
	RestoredEvent = "CertificateRestored"
)

// recoveryRetry is the delay before a failed recovery or verification of keys is retried.
const recoveryRetry = 30 * time.Second

// Input holds the arguments of [Reconcile].
type Input struct {
	// Keeper reads and writes the CA Secrets.
	clustersecret.Keeper

	// Fingerprints identifies the keys that the cluster is known to use, as saved from an earlier [Set.Fingerprints] call. It is
	// empty if none were saved, for example in a cluster adopted from cluster-api-k3s.
	//
	// A key that is recovered from a server must match its fingerprint. If the key in a Secret does not match, it is used only
	// after a server has verified it. The same applies if the server CA's hash differs from the [CAHashKey] entry.
	Fingerprints map[string]string

	// Recover reads the key pairs from a running server, whose identity it must verify. It is called only if a Secret is
	// missing. The ServiceAccount pair may lack its public key. An error is logged, and the Secrets are reported as lost.
	Recover func(ctx context.Context) (map[Purpose]KeyPair, error)

	// RotateBefore requests a rotation of the CAs that were created before this time. If it is zero, no CA is rotated.
	RotateBefore time.Time

	// OldestWorker returns the creation time of the cluster's oldest worker, or zero if there are no workers. A nil function also
	// means that there are no workers. It is called only before a rotation gives the client CA its own root CA, because that
	// could lock out old workers; see [Set.ReplaceWorkersBefore].
	OldestWorker func(ctx context.Context) (time.Time, error)

	// FormerInUse is true if some servers may still use the CAs that the last rotation replaced.
	FormerInUse bool

	// Unverifiable is true if the cluster is about to be restored from a snapshot, and only the Secrets are left to say which
	// keys it uses. The keys in the Secrets are then used without verification, unless a server responds and reports different
	// keys.
	Unverifiable bool

	// Verify is called only if an initialized cluster has keys that do not match Fingerprints. [Verifications] can cache its
	// results.
	Verify VerifyFunc
}

// Reconcile returns a cluster's CAs. It generates the CAs for a new cluster, restores missing CA Secrets, and maintains the
// Secrets' owner references and labels. It overwrites an existing CA only during a rotation, or to replace an unused etcd CA that
// cluster-api-k3s generated. If nothing has changed, Reconcile reads only from the cache and writes nothing.
//
// If the CAs are not usable, Reconcile returns a [*refusal.Error] that says why. It returns both the CAs and such an error if a
// different controller keeps claiming a Secret, or if a requested rotation is not possible.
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

// read returns the existing CA Secrets. It reads from the cache, and falls back to the API server if an expected Secret is
// missing.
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

// canGenerate reports whether the missing CAs may be generated. That is the case if no CA Secret exists, or if this operator was
// interrupted while generating them. Resuming is safe, because the root Secret exists and no server has used the keys yet.
func (r *reconciler) canGenerate(secrets map[Purpose]*corev1.Secret) bool {
	for _, secret := range secrets {
		if !clustersecret.IsMarked(secret) {
			return false
		}
	}
	return len(secrets) == 0 || secrets[Root] != nil
}

// ensureMetadata updates the metadata of all CA Secrets. If a different controller keeps claiming a Secret, ensureMetadata
// continues with the remaining Secrets and returns that error in contested.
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
