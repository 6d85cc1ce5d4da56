package certs

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// generate creates the root CAs, and then the other key pairs. It never overwrites an existing key, and it signs each CA with the
// root that is stored in the root Secret. This keeps the keys consistent even if a reconcile is interrupted or two run at once.
func (r *reconciler) generate(ctx context.Context, secrets map[Purpose]*corev1.Secret) error {
	if err := r.Keeper.MayGenerate(ctx); err != nil {
		return err
	}
	anyCreated, err := r.ensureRoots(ctx, secrets)
	if err != nil {
		return err
	}
	for _, profile := range profiles {
		if secrets[profile.purpose] != nil {
			continue
		}
		pair, err := r.newPair(secrets[Root], profile)
		if err != nil {
			return fmt.Errorf("generating Secret %s: %w", r.name(profile.purpose), err)
		}
		created, err := r.createManaged(ctx, secrets, profile.purpose, pair.data())
		if err != nil {
			return err
		}
		anyCreated = anyCreated || created
	}
	if anyCreated {
		r.Recorder.Eventf(r.EffectiveOwner().Object, nil, corev1.EventTypeNormal, CreatedEvent, "Provide",
			"Created the certificate authorities in %s", r.names(allPurposes))
	}
	return nil
}

// newPair generates the key pair that profile describes: either a CA signed by its root CA, or the service account key.
func (r *reconciler) newPair(rootSecret *corev1.Secret, profile profile) (KeyPair, error) {
	if profile.purpose == ServiceAccount {
		return newServiceAccount()
	}
	root, err := r.rootOf(rootSecret, profile.purpose)
	if err != nil {
		return KeyPair{}, err
	}
	return newCA(profile.commonName, r.Now, root)
}

// createManaged creates the Secret of one key pair, and reports whether this call created it. An existing Secret is an error only
// if this operator did not create it.
func (r *reconciler) createManaged(ctx context.Context, secrets map[Purpose]*corev1.Secret, purpose Purpose, data map[string][]byte) (bool, error) {
	created, err := r.create(ctx, secrets, purpose, data)
	if err == nil && !clustersecret.IsMarked(secrets[purpose]) {
		err = fmt.Errorf("creating Secret %s: a different client created it first", r.name(purpose))
	}
	return created, err
}

// create creates the Secret for purpose, and reports false if it already existed. In both cases it puts the stored Secret in
// secrets.
func (r *reconciler) create(ctx context.Context, secrets map[Purpose]*corev1.Secret, purpose Purpose, data map[string][]byte) (bool, error) {
	secret, created, err := r.Keeper.Create(ctx, r.name(purpose), data)
	if err != nil {
		return false, err
	}
	secrets[purpose] = secret
	return created, nil
}

// restore creates the missing CA Secrets from the copy, or else from a running server. A Secret may be missing because it was deleted,
// or because the cluster was created by cluster-api-k3s, which lets K3s generate some of the keys.
func (r *reconciler) restore(ctx context.Context, secrets map[Purpose]*corev1.Secret, missing []Purpose) error {
	if restored, err := r.restoreFromCopy(ctx, secrets, missing); restored || err != nil {
		return err
	}
	source := cmp.Or(r.RecoversFrom, "a server")
	pairs, err := r.Recover(ctx)
	if err != nil {
		// Log the error instead of adding it to the condition message. Its text can vary, and each new message causes a status
		// write.
		ctrl.LoggerFrom(ctx).Info("Could not read the missing certificate authorities from "+source, "cause", err.Error())
	}
	if err := r.correctEtcdCA(ctx, secrets, pairs[EtcdCA]); err != nil {
		return err
	}
	var lost []Purpose
	var rejections []string
	for _, purpose := range missing {
		pair, ok := pairs[purpose]
		if !ok {
			lost = append(lost, purpose)
			continue
		}
		validated, err := r.validateRecovered(purpose, pair)
		if err != nil {
			lost = append(lost, purpose)
			rejections = append(rejections, fmt.Sprintf(" The key pair that %s returned for Secret %s was rejected: %v.", source, r.name(purpose), err))
			continue
		}
		if err := r.restoreSecret(ctx, secrets, purpose, validated.data(), source); err != nil {
			return err
		}
	}
	if len(lost) == 0 {
		return nil
	}
	advice := "Restore"
	if r.RecoversFrom == "" {
		advice = "The operator will retry, but that can succeed only if a server is reachable and the cluster does not use an external datastore. " +
			"Otherwise, restore"
	}
	return refusal.New(controlplanev1.CertificatesLostReason,
		"Could not restore the missing %s from %s.%s No new keys are generated, because the cluster depends on the existing keys. "+
			"%s each Secret from a backup. Without a backup, create the Secret with type cluster.x-k8s.io/secret, and set its %s and %s to the content of %s. "+
			"See https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#recover-the-cas",
		r.names(lost), source, strings.Join(rejections, ""), advice, certKey, keyKey, serverFiles(lost)).RetryIn(recoveryRetry)
}

func (r *reconciler) restoreSecret(ctx context.Context, secrets map[Purpose]*corev1.Secret, purpose Purpose, data map[string][]byte, source string) error {
	created, err := r.create(ctx, secrets, purpose, data)
	if created {
		r.Recorder.Eventf(r.EffectiveOwner().Object, secrets[purpose], corev1.EventTypeNormal, RestoredEvent, "Provide",
			"Restored Secret %s from %s", r.name(purpose), source)
	}
	return err
}

// correctEtcdCA replaces an etcd CA that cluster-api-k3s generated but the servers do not use. That provider generates a new CA
// whenever the Secret is missing.
func (r *reconciler) correctEtcdCA(ctx context.Context, secrets map[Purpose]*corev1.Secret, used KeyPair) error {
	secret := secrets[EtcdCA]
	if secret == nil || !clustersecret.HoldsOlderProvidersData(secret) || sameKey(used, KeyPair{Key: secret.Data[keyKey]}) {
		return nil
	}
	validated, err := r.validateRecovered(EtcdCA, used)
	if err != nil {
		return nil //nolint:nilerr // No server returned a usable etcd CA. The CA in the Secret is verified later.
	}
	if secrets[EtcdCA], err = r.Keeper.Replace(ctx, secret, validated.data()); err != nil {
		return err
	}
	r.Recorder.Eventf(r.EffectiveOwner().Object, secret, corev1.EventTypeNormal, RestoredEvent, "Provide",
		"Restored the servers' etcd CA in Secret %s, replacing an unused CA that cluster-api-k3s had generated", secret.Name)
	return nil
}

// validateRecovered validates a key pair that was read from a server. If a fingerprint was saved for purpose, the key must match
// it.
func (r *reconciler) validateRecovered(purpose Purpose, pair KeyPair) (KeyPair, error) {
	validated, err := pair.validated(purpose, r.Now)
	if err != nil {
		return KeyPair{}, err
	}
	fingerprint, err := Fingerprint(validated.Cert)
	if err != nil {
		return KeyPair{}, err
	}
	if recorded := r.Fingerprints[string(purpose)]; recorded != "" && recorded != fingerprint {
		return KeyPair{}, fmt.Errorf("the returned public key differs from the key recorded for this cluster")
	}
	return validated, nil
}
