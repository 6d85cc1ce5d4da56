package certs

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// The copy is a Secret with the key pairs that [Reconcile] last accepted, without the roots. A deleted CA Secret is restored from
// it. If a tool such as cert-manager overwrites a CA Secret, the cluster runs on the copy instead, because that tool would revert
// a correction at once. [controlplanev1.CopyInUseAnnotation] then directs [Lookup] to the copy.

// CopySecretName returns the name of the Secret with a copy of the key pairs that a cluster's servers use.
func CopySecretName(cluster string) string { return cluster + "-ca-copy" }

// copiedKeys lists the data keys of a CA Secret that the copy stores, each as <purpose>.<key>.
var copiedKeys = []string{certKey, keyKey, previousCertKey, previousKeyKey}

func copyOf(secrets map[Purpose]*corev1.Secret) map[string][]byte {
	data := map[string][]byte{}
	for _, purpose := range requiredPurposes {
		for _, key := range copiedKeys {
			if value := secrets[purpose].Data[key]; len(value) > 0 {
				data[string(purpose)+"."+key] = value
			}
		}
	}
	return data
}

// secretsIn returns the CA Secrets as the copy stores them. Each has only data, and the name of the copy.
func secretsIn(copied *corev1.Secret) map[Purpose]*corev1.Secret {
	secrets := map[Purpose]*corev1.Secret{}
	for _, purpose := range requiredPurposes {
		secret := &corev1.Secret{Name: copied.Name, Data: map[string][]byte{}}
		for _, key := range copiedKeys {
			if value, found := copied.Data[string(purpose)+"."+key]; found {
				secret.Data[key] = value
			}
		}
		secrets[purpose] = secret
	}
	return secrets
}

// readCopy returns the copy, or nil if it is missing or this operator did not create it.
func readCopy(ctx context.Context, cluster client.ObjectKey, readers ...client.Reader) (*corev1.Secret, error) {
	secret, err := clustersecret.Read(ctx, client.ObjectKey{Namespace: cluster.Namespace, Name: CopySecretName(cluster.Name)}, readers...)
	if err != nil || !clustersecret.IsMarked(secret) {
		return nil, client.IgnoreNotFound(err)
	}
	return secret, nil
}

func inUse(copied *corev1.Secret) bool {
	return copied != nil && copied.Annotations[controlplanev1.CopyInUseAnnotation] != ""
}

// CheckCopyUnused returns a [*refusal.Error] with reason CertificatesMismatch while the cluster uses the copy instead of its CA Secrets.
func CheckCopyUnused(ctx context.Context, reader client.Reader, cluster client.ObjectKey) error {
	copied, err := readCopy(ctx, cluster, reader)
	if inUse(copied) {
		return refusal.New(controlplanev1.CertificatesMismatchReason,
			"A CA Secret is missing or does not have the servers' keys, so the cluster uses Secret %s. "+
				"Follow the control plane's CertificatesAvailable condition", copied.Name)
	}
	return err
}

// copyKeeper returns a Keeper whose writes set or remove [controlplanev1.CopyInUseAnnotation].
func (r *reconciler) copyKeeper(used bool) *clustersecret.Keeper {
	keeper := r.Keeper
	keeper.Annotations = map[string]string{controlplanev1.CopyInUseAnnotation: ""}
	if used {
		keeper.Annotations[controlplanev1.CopyInUseAnnotation] = "true"
	}
	return &keeper
}

// updateCopy makes the copy match the accepted Secrets, and ends its use.
func (r *reconciler) updateCopy(ctx context.Context, secrets map[Purpose]*corev1.Secret) error {
	if !r.KeepsCopy {
		return nil
	}
	keeper, name, data := r.copyKeeper(false), CopySecretName(r.Cluster.Name), copyOf(secrets)
	copied, err := keeper.Get(ctx, name)
	if apierrors.IsNotFound(err) {
		copied, _, err = keeper.Create(ctx, name, data)
	}
	if err != nil {
		return err
	}
	if !clustersecret.IsMarked(copied) {
		return refusal.New(controlplanev1.ForeignSecretReason,
			"Secret %s lacks the label %s, so the operator does not store a copy of the CAs in it. "+
				"Give that Secret a different name, or add the label to let the operator overwrite it", name, controlplanev1.ManagedLabel).RetryIn(recoveryRetry)
	}
	if err := keeper.Check(copied); err != nil {
		return err
	}
	if !maps.EqualFunc(copied.Data, data, bytes.Equal) {
		copied, err = keeper.Replace(ctx, copied, data)
		if apierrors.IsConflict(err) && r.Initialized {
			// The cache is stale, and its update starts the next reconcile.
			return nil
		}
		if err != nil {
			return err
		}
	}
	_, err = keeper.EnsureMetadata(ctx, copied)
	return err
}

// recordedCopy returns the copy, and its key pairs together with a valid root. The set is nil unless it matches Fingerprints: a
// backup can contain an outdated copy.
func (r *reconciler) recordedCopy(ctx context.Context, root *corev1.Secret) (*corev1.Secret, *Set, error) {
	if !r.KeepsCopy || !r.Initialized {
		return nil, nil, nil
	}
	copied, err := readCopy(ctx, client.ObjectKeyFromObject(r.Cluster), r.Client, r.APIReader)
	if copied == nil || r.Keeper.Check(copied) != nil {
		return nil, nil, err
	}
	secrets := secretsIn(copied)
	if root != nil {
		if _, err := fromSecret(Root, root, r.Now); err == nil {
			secrets[Root] = root
		}
	}
	if set, err := setOf(secrets, r.Now); err == nil && len(r.changed(set)) == 0 {
		return copied, set, nil
	}
	return copied, nil, nil
}

// fallBack returns the key pairs of the copy if the Secrets cannot be used, together with a refusal that gives the way out. It returns
// only refused if the copy cannot be used either.
func (r *reconciler) fallBack(ctx context.Context, secrets map[Purpose]*corev1.Secret, refused *refusal.Error) (*Set, error) {
	copied, set, err := r.recordedCopy(ctx, secrets[Root])
	if err != nil {
		return nil, err
	}
	if copied == nil {
		return nil, refused
	}
	usable := set != nil && refused.Reason != controlplanev1.ForeignSecretReason
	if usable && refused.Reason == controlplanev1.CertificatesMismatchReason {
		// After a manual rotation that the Secrets reflect only in part, the servers have left the copy's keys too.
		_, outdated := errors.AsType[*mismatchError](r.VerifyCopy(ctx, set))
		usable = !outdated
	}
	if kept, err := r.copyKeeper(usable).EnsureMetadata(ctx, copied); kept == nil {
		return nil, err
	}
	if !usable {
		return nil, refused
	}
	set.fromCopy = true
	return set, r.copyRefusal(refused, set, differing(secrets, secretsIn(copied)))
}

// differing returns the key pairs whose Secret is missing or has different data than the copy.
func differing(secrets, copies map[Purpose]*corev1.Secret) []Purpose {
	return slices.DeleteFunc(slices.Clone(requiredPurposes), func(p Purpose) bool {
		return secrets[p] != nil && bytes.Equal(secrets[p].Data[certKey], copies[p].Data[certKey]) && bytes.Equal(secrets[p].Data[keyKey], copies[p].Data[keyKey])
	})
}

func (r *reconciler) copyRefusal(refused *refusal.Error, used *Set, changed []Purpose) *refusal.Error {
	if onlyRootIsInvalid := len(changed) == 0; onlyRootIsInvalid {
		return refused
	}
	cause := refused.Message
	switch refused.Reason {
	case controlplanev1.CertificatesMismatchReason:
		cause = fmt.Sprintf("The servers do not use the keys or certificates in %s", r.names(changed))
	case controlplanev1.CertificatesUnverifiedReason:
		cause = fmt.Sprintf("Waiting for a reachable server to verify the changed keys or certificates in %s", r.names(changed))
	}
	wayOut := "stop the tool that writes the changed Secrets, save them, and delete them"
	if r.Supplies(controlplanev1.SuppliedCertificateAuthorities) {
		wayOut = "supply the previous content again"
	}
	return refusal.New(refused.Reason, "%s. The cluster keeps using its previous keys from Secret %s until they expire on %s, "+
		"but backups and CA rotations are blocked. To keep those keys, %s. To switch to different keys, rotate the CAs manually. "+
		"See https://github.com/capk3s/capk3s/blob/main/docs/certificates.md#secrets-that-differ-from-the-servers",
		cause, CopySecretName(r.Cluster.Name), used.firstExpiry().UTC().Format(time.DateOnly), wayOut).RetryIn(recoveryRetry)
}

// restoreFromCopy creates the missing Secrets from the copy, and reports false if there is no usable copy.
func (r *reconciler) restoreFromCopy(ctx context.Context, secrets map[Purpose]*corev1.Secret, missing []Purpose) (bool, error) {
	copied, set, err := r.recordedCopy(ctx, nil)
	if set == nil {
		return false, err
	}
	copies := secretsIn(copied)
	for _, purpose := range missing {
		if err := r.restoreSecret(ctx, secrets, purpose, copies[purpose].Data, "Secret "+copied.Name); err != nil {
			return false, err
		}
	}
	return true, nil
}
