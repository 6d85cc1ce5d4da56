package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// addSSHSecrets gives a new or recovered cluster a new key, and adds the Secret of each host. newest is the newest backup, or nil.
func addSSHSecrets(b, newest *blueprint, hosts hostSet) (err error) {
	predecessor := b
	if newest != nil && newest.clusterKey() != nil && newest.isSameCluster(b) {
		predecessor = newest
	}
	// The hosts may not have the key of an unfinished recovery yet, so it is not replaced again.
	secret := named(predecessor.secrets, b.keySecretName())
	if secret == nil || predecessor.snapshot() == "" {
		if secret, err = predecessor.newKeySecret(); err != nil {
			return err
		}
	}
	if err := errors.Join(b.put(secret), b.reload()); err != nil {
		return err
	}
	for _, h := range hosts {
		if err := b.put(b.hostSecret(named(b.hosts, h.name).Spec.SecretName, h.trust.File())); err != nil {
			return err
		}
	}
	return b.reload()
}

// keyStore reads and replaces the SSH key in the Secrets of a running cluster.
type keyStore struct {
	name      string
	blueprint *blueprint
	hosts     hostSet
	client    *target.Management
	progress  *progress
}

// adoptKey makes the command use the running cluster's key, because a backup can have a revoked one. It generates a key if the Secret is
// missing, or if a new host would otherwise get a key that the user has replaced in all hosts' Secrets. It reports whether a
// replacement of the key is under way.
func (k keyStore) adoptKey(ctx context.Context) (isReplacing bool, err error) {
	err = k.progress.await(ctx, k.name, "Reading the cluster's SSH key", func() error {
		b := k.blueprint
		live, err := readCluster(ctx, k.client, k.name)
		if err != nil {
			return err
		}
		secrets, err := k.readHostSecrets(ctx, live)
		if err != nil {
			return err
		}
		stored := &corev1.Secret{}
		if err := k.client.Get(ctx, client.ObjectKey{Namespace: b.cluster.Namespace, Name: b.keySecretName()}, stored); client.IgnoreNotFound(err) != nil {
			return err
		}
		if stored, err = k.storeKey(ctx, stored, secrets); err != nil {
			return err
		}
		isReplacing = metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation)
		for _, h := range k.hosts {
			h.keepsKey = k.keepsKey(h, live.host(h.name), secrets[h.name], stored)
		}
		return errors.Join(b.put(stored), b.reload())
	})
	return isReplacing, err
}

// keepsKey decides [host.keepsKey], and prints the reason. object and secret are nil if they do not exist.
func (k keyStore) keepsKey(h *host, object *infrav1.KThreesSSHHost, secret, clusterKey *corev1.Secret) bool {
	if object == nil {
		return false
	}
	if own, providers := userOf(h.spec), userOf(object.Spec); own != providers {
		k.progress.say(h.name, "Warning: its SSH key stays as it is, because the cluster logs in as %s, and you as %s. Log in as %[1]s, or first run: %[3]s",
			providers, own, k.client.Kubectl("patch", "kthreessshhost", h.name, "--namespace", object.Namespace, "--type=merge", fmt.Sprintf(`--patch={"spec":{"user":%q}}`, own)))
		return true
	}
	isReplaced := metav1.HasAnnotation(clusterKey.ObjectMeta, replacingAnnotation) && object.Spec.SecretName == hostSecretName(object)
	if secret == nil || hasSameKey(secret, clusterKey) || isReplaced {
		return false
	}
	k.progress.say(h.name, "The host's Secret has an SSH key of your choice, so the cluster's own key is not added")
	return true
}

// storeKey returns the Secret with the cluster's key, after any change. stored is empty if it does not exist.
func (k keyStore) storeKey(ctx context.Context, stored *corev1.Secret, hostSecrets map[string]*corev1.Secret) (*corev1.Secret, error) {
	isUsed := len(hostSecrets) == 0 || metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation)
	for _, secret := range hostSecrets {
		isUsed = isUsed || hasSameKey(secret, stored)
	}
	isNeeded := slices.ContainsFunc(k.hosts, func(h *host) bool { return hostSecrets[h.name] == nil })
	wasReplacedByUser := isNeeded && !isUsed
	isMissing := signerOf(stored.Data[infrav1.PrivateKeyKey]) == nil
	if !isMissing && !wasReplacedByUser {
		if len(stored.Data[idKey]) > 0 {
			return stored, nil
		}
		stored.Data[idKey] = []byte(k.blueprint.id())
		return stored, k.client.Update(ctx, stored)
	}
	generated, err := k.blueprint.newKeySecret()
	if err != nil {
		return nil, err
	}
	if isMissing {
		metav1.SetMetaDataAnnotation(&generated.ObjectMeta, replacingAnnotation, "")
	}
	if generated.ResourceVersion = stored.ResourceVersion; generated.ResourceVersion == "" {
		err = k.client.Create(ctx, generated)
	} else {
		err = k.client.Update(ctx, generated)
	}
	if err == nil {
		k.progress.say(k.name, "Generated a new SSH key for the cluster")
	}
	return generated, err
}

// readHostSecrets returns the existing Secrets of the cluster's hosts, by the name of the host.
func (k keyStore) readHostSecrets(ctx context.Context, live *liveCluster) (map[string]*corev1.Secret, error) {
	list := &corev1.SecretList{}
	if err := k.client.List(ctx, list, client.InNamespace(live.Cluster.Namespace), client.MatchingFields{"type": string(infrav1.SecretType)}); err != nil {
		return nil, err
	}
	secrets := map[string]*corev1.Secret{}
	for _, object := range live.hosts.Items {
		i := slices.IndexFunc(list.Items, func(secret corev1.Secret) bool { return secret.Name == object.Spec.SecretName })
		if i >= 0 && k.blueprint.usesPool(object.Spec.Pool) {
			secrets[object.Name] = &list.Items[i]
		}
	}
	return secrets, nil
}

// endReplacement records that the key is replaced, if each Secret that "up" manages has the new one.
func (k keyStore) endReplacement(ctx context.Context) error {
	b := k.blueprint
	live, err := readCluster(ctx, k.client, k.name)
	if err != nil {
		return err
	}
	secrets, err := k.readHostSecrets(ctx, live)
	if err != nil {
		return err
	}
	stored := named(b.secrets, b.keySecretName())
	for name, secret := range secrets {
		isManagedByUp := secret.Name == hostSecretName(live.host(name))
		if isManagedByUp && !hasSameKey(secret, stored) {
			return nil
		}
	}
	return mergePatch(ctx, k.client, stored.DeepCopy(), `{"metadata":{"annotations":{%q:null}}}`, replacingAnnotation)
}

// warnOfKeyReplacement names the command that completes a replacement of the key. b is the backup that was just written.
func (k keyStore) warnOfKeyReplacement(ctx context.Context, b *blueprint) {
	stored := &corev1.Secret{}
	switch err := k.client.Get(ctx, client.ObjectKey{Namespace: b.cluster.Namespace, Name: b.keySecretName()}, stored); {
	case client.IgnoreNotFound(err) != nil:
	case err != nil:
		k.progress.warn("Secret %s is missing, and the hosts still accept its key. To replace that key, run: %s", b.keySecretName(), b.commandWithHosts())
	case metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation):
		var previous []string
		for _, object := range b.hosts {
			if object.Spec.SecretName == hostSecretName(object) && publicKeyOf(b.data(object.Spec.SecretName, infrav1.PrivateKeyKey)) != b.publicKey() {
				previous = append(previous, object.Name)
			}
		}
		k.progress.warn("the replacement of the cluster's SSH key is unfinished, and the previous key still works on these hosts: %s. To finish it, run: %s",
			cmp.Or(strings.Join(previous, ", "), "none"), b.commandWithHosts())
	}
}
