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

	// Fingerprints identifies the key pairs that the servers use. [Reconcile] compares the CA Secrets with it to detect changed
	// keys.
	//
	// Pass the saved result of an earlier [Set.Fingerprints] call, and add the saved [Set.CAHash] under the key [CAHashKey].
	// Leave the map empty if nothing was saved, for example in a cluster adopted from cluster-api-k3s.
	Fingerprints map[string]string

	// Recover reads the key pairs from a running server when a CA Secret is missing. It must verify the server's identity, and
	// may omit the service account public key. If it returns an error, [Reconcile] logs the error and reports the missing Secrets
	// as lost. Reconcile rejects a returned key pair that does not match its entry in Fingerprints.
	Recover func(ctx context.Context) (map[Purpose]KeyPair, error)

	// RecoversFrom names the source of Recover in messages if it is not a running server.
	RecoversFrom string

	// RotateBefore requests a rotation of the CAs that were created before this time. If it is zero, no CA is rotated.
	RotateBefore time.Time

	// OldestWorker returns the creation time of the cluster's oldest worker, or zero if there are no workers. If the function is
	// nil, the cluster is assumed to have no workers.
	//
	// It is called before a rotation moves the client CA to its own root CA, because the certificates of old workers may not be
	// trusted afterwards; see [Set.ReplaceWorkersBefore].
	OldestWorker func(ctx context.Context) (time.Time, error)

	// FormerInUse is true if some servers may still use the old CAs from before the last CA rotation.
	FormerInUse bool

	// Unverifiable lets [Reconcile] use the keys in the CA Secrets even if Verify cannot reach a server. Set it if the cluster is
	// about to be restored from a snapshot, because no server may be running then. Reconcile still rejects the keys if a server
	// responds and has different keys.
	Unverifiable bool

	// Verify checks that a running server has the same key pairs as the CA Secrets. It is called only if the Secrets of an
	// initialized cluster do not match Fingerprints. Their key pairs are then not used until Verify succeeds, unless Unverifiable
	// is set. [Verifications] can cache its results.
	Verify VerifyFunc

	// KeepsCopy maintains the Secret [CopySecretName], and uses it if a CA Secret is lost or overwritten. VerifyCopy is then
	// required. It is like Verify, but is called with the copy's key pairs, so it needs its own cache.
	KeepsCopy  bool
	VerifyCopy VerifyFunc

	// Cache avoids validating unchanged CAs again. It is optional.
	Cache *Cache
}

// Reconcile returns a cluster's CAs. It generates the CAs for a new cluster, restores missing CA Secrets, and maintains the
// Secrets' owner references and labels. It overwrites an existing CA only during a rotation, or to replace an unused etcd CA that
// cluster-api-k3s generated. If nothing has changed, Reconcile reads only from the cache and writes nothing.
//
// If the CAs are not usable, Reconcile returns a [*refusal.Error] that says why. These problems leave the CAs usable, and are
// returned together with them: an ownership conflict on a Secret, a requested rotation that is not possible, and unusable Secrets
// whose previous keys are in the copy; see [Input.KeepsCopy].
func Reconcile(ctx context.Context, in Input) (*Set, error) {
	r := reconciler{in}
	if err := r.EffectiveOwner().CheckControlPlaneRef(r.Cluster); err != nil {
		return nil, err
	}
	secrets, err := r.read(ctx)
	if err != nil {
		return nil, err
	}
	set, contested, err := r.accept(ctx, secrets)
	if refused := refusal.In(err); refused != nil {
		return r.fallBack(ctx, secrets, refused)
	}
	if err != nil {
		return nil, err
	}
	copyErr := r.updateCopy(ctx, secrets)
	if copyErr != nil && !r.Initialized {
		// The first server gets its keys from the copy.
		return nil, copyErr
	}
	return set, cmp.Or(contested, copyErr, r.rotate(ctx, secrets, set))
}

type reconciler struct{ Input }

// accept completes the Secrets and their metadata, and returns their key pairs if the cluster may use them. For contested, see
// [reconciler.ensureMetadata].
func (r *reconciler) accept(ctx context.Context, secrets map[Purpose]*corev1.Secret) (set *Set, contested, err error) {
	if _, err := r.check(secrets); err != nil {
		return nil, nil, err
	}
	if err := r.createMissing(ctx, secrets); err != nil {
		return nil, nil, err
	}
	if contested, err = r.ensureMetadata(ctx, secrets); err != nil {
		return nil, nil, err
	}
	// Validate the Secrets again. If a metadata patch conflicted, ensureMetadata read that Secret again, and its data may have
	// changed.
	if set, err = r.check(secrets); err != nil {
		return nil, nil, err
	}
	return set, contested, r.verify(ctx, set)
}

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
	return r.Cache.setOf(secrets, r.Now)
}

// createMissing creates the missing Secrets. It restores them if the cluster is initialized, and generates them otherwise. It
// never creates a supplied Secret, because the supplier could not change the Secret's type afterwards.
func (r *reconciler) createMissing(ctx context.Context, secrets map[Purpose]*corev1.Secret) error {
	missing := missingOf(requiredPurposes, secrets)
	switch {
	case len(missing) == 0:
		return nil
	case r.Supplies(controlplanev1.SuppliedCertificateAuthorities):
		return r.awaitSupplied(missing)
	case r.Initialized:
		return r.restore(ctx, secrets, missing)
	case r.canGenerate(secrets):
		return r.generate(ctx, secrets)
	}
	return refusal.New(controlplanev1.CertificatesIncompleteReason,
		"The supplied certificate authorities are incomplete: found %s, but not %s. Create each missing Secret. "+
			"If a tool creates them, add CertificateAuthorities to spec.suppliedSecrets. "+
			"To let the operator generate all CAs instead, save a copy of the existing Secrets, then delete them. "+
			"See https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#supply-your-own-cas",
		r.names(slices.Sorted(maps.Keys(secrets))), r.names(missing))
}

func (r *reconciler) awaitSupplied(missing []Purpose) error {
	wait := r.AwaitSupplied(controlplanev1.SuppliedCertificateAuthorities, r.names(missing))
	if r.Initialized {
		wait.Message += ". To let the operator restore the missing keys instead, remove that entry"
	}
	return wait
}

// canGenerate reports whether the missing CAs of a new cluster may be generated. That is true if no CA Secret exists yet, or if
// the operator was interrupted while it was creating the CA Secrets.
func (r *reconciler) canGenerate(secrets map[Purpose]*corev1.Secret) bool {
	for _, secret := range secrets {
		if !clustersecret.IsMarked(secret) {
			return false
		}
	}
	// The operator creates the root CA Secret before the other CA Secrets. If the root CA Secret exists, an earlier reconcile
	// therefore stopped before it had created all Secrets. Generating the remaining CAs is safe, because no server has used the
	// keys yet.
	return len(secrets) == 0 || secrets[Root] != nil
}

// ensureMetadata updates the labels and owner references of all CA Secrets. An ownership conflict with a different controller
// does not stop it. Such a conflict is returned as the first result, and any other error as the second.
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

// names formats the Secret names of the given key pairs for a message, for example "Secrets prod-ca, prod-etcd".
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

// serverFiles lists the files in which a server stores the given key pairs. The result completes a sentence such as "set its
// tls.crt and tls.key to the content of ...".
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
