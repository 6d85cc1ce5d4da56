package members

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
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// AddSSHSecrets gives a new or recovered cluster a new key, and adds the Secret of each host. newest is the newest backup, or nil.
func AddSSHSecrets(b, newest *files.Blueprint, hosts access.Hosts) (err error) {
	predecessor := b
	if newest != nil && newest.ClusterKey() != nil && newest.IsSameCluster(b) {
		predecessor = newest
	}
	// The hosts may not have the key of an unfinished recovery yet, so it is not replaced again.
	secret := files.Named(predecessor.Secrets, b.KeySecretName())
	if secret == nil || predecessor.Snapshot() == "" {
		if secret, err = predecessor.NewKeySecret(); err != nil {
			return err
		}
	}
	if err := errors.Join(b.Put(secret), b.Reload()); err != nil {
		return err
	}
	for _, h := range hosts {
		if err := b.Put(b.HostSecret(files.Named(b.Hosts, h.Name).Spec.SecretName, h.Trust.File())); err != nil {
			return err
		}
	}
	return b.Reload()
}

// KeyStore reads and replaces the SSH key in the Secrets of a running cluster.
type KeyStore struct {
	Name      string
	Blueprint *files.Blueprint
	Hosts     access.Hosts
	Client    *target.Management
	Progress  *progress.Printer
}

// Adopt makes the command use the running cluster's key, because a backup can have a revoked one. It generates a key if the Secret is
// missing, or if a new host would otherwise get a key that the user has replaced in all hosts' Secrets. It reports whether a
// replacement of the key is under way.
func (k KeyStore) Adopt(ctx context.Context) (isReplacing bool, err error) {
	err = k.Progress.Await(ctx, k.Name, "Reading the cluster's SSH key", func() error {
		b := k.Blueprint
		live, err := livecluster.Read(ctx, k.Client, k.Name)
		if err != nil {
			return err
		}
		secrets, err := k.readHostSecrets(ctx, live)
		if err != nil {
			return err
		}
		stored := &corev1.Secret{}
		if err := k.Client.Get(ctx, client.ObjectKey{Namespace: b.Cluster.Namespace, Name: b.KeySecretName()}, stored); client.IgnoreNotFound(err) != nil {
			return err
		}
		if stored, err = k.storeKey(ctx, stored, secrets); err != nil {
			return err
		}
		isReplacing = metav1.HasAnnotation(stored.ObjectMeta, files.ReplacingAnnotation)
		for _, h := range k.Hosts {
			h.KeepsKey = k.keepsKey(h, live.Host(h.Name), secrets[h.Name], stored)
		}
		return errors.Join(b.Put(stored), b.Reload())
	})
	return isReplacing, err
}

// keepsKey decides [access.Host.KeepsKey], and prints the reason. object and secret are nil if they do not exist.
func (k KeyStore) keepsKey(h *access.Host, object *infrav1.KThreesSSHHost, secret, clusterKey *corev1.Secret) bool {
	if object == nil {
		return false
	}
	if own, providers := files.UserOf(h.Spec), files.UserOf(object.Spec); own != providers {
		patch := fmt.Sprintf(`--patch={"spec":{"user":%q}}`, own)
		k.Progress.Say(h.Name, "Warning: its SSH key stays as it is, because the cluster logs in as %s, and you as %s. Log in as %[1]s, or first run: %[3]s",
			providers, own, k.Client.Kubectl("patch", "kthreessshhost", h.Name, "--namespace", object.Namespace, "--type=merge", patch))
		return true
	}
	isReplaced := metav1.HasAnnotation(clusterKey.ObjectMeta, files.ReplacingAnnotation) && object.Spec.SecretName == files.HostSecretName(object)
	if secret == nil || files.HasSameKey(secret, clusterKey) || isReplaced {
		return false
	}
	k.Progress.Say(h.Name, "The host's Secret has an SSH key of your choice, so the cluster's own key is not added")
	return true
}

// storeKey returns the Secret with the cluster's key, after any change. stored is empty if it does not exist.
func (k KeyStore) storeKey(ctx context.Context, stored *corev1.Secret, hostSecrets map[string]*corev1.Secret) (*corev1.Secret, error) {
	isUsed := len(hostSecrets) == 0 || metav1.HasAnnotation(stored.ObjectMeta, files.ReplacingAnnotation)
	for _, secret := range hostSecrets {
		isUsed = isUsed || files.HasSameKey(secret, stored)
	}
	isNeeded := slices.ContainsFunc(k.Hosts, func(h *access.Host) bool { return hostSecrets[h.Name] == nil })
	wasReplacedByUser := isNeeded && !isUsed
	isMissing := files.SignerOf(stored.Data[infrav1.PrivateKeyKey]) == nil
	if !isMissing && !wasReplacedByUser {
		if len(stored.Data[files.IDKey]) > 0 {
			return stored, nil
		}
		stored.Data[files.IDKey] = []byte(k.Blueprint.ID())
		return stored, k.Client.Update(ctx, stored)
	}
	generated, err := k.Blueprint.NewKeySecret()
	if err != nil {
		return nil, err
	}
	if isMissing {
		metav1.SetMetaDataAnnotation(&generated.ObjectMeta, files.ReplacingAnnotation, "")
	}
	if generated.ResourceVersion = stored.ResourceVersion; generated.ResourceVersion == "" {
		err = k.Client.Create(ctx, generated)
	} else {
		err = k.Client.Update(ctx, generated)
	}
	if err == nil {
		k.Progress.Say(k.Name, "Generated a new SSH key for the cluster")
	}
	return generated, err
}

// readHostSecrets returns the existing Secrets of the cluster's hosts, by the name of the host.
func (k KeyStore) readHostSecrets(ctx context.Context, live *livecluster.State) (map[string]*corev1.Secret, error) {
	list := &corev1.SecretList{}
	if err := k.Client.List(ctx, list, client.InNamespace(live.Cluster.Namespace), client.MatchingFields{"type": string(infrav1.SecretType)}); err != nil {
		return nil, err
	}
	secrets := map[string]*corev1.Secret{}
	for _, object := range live.Hosts.Items {
		i := slices.IndexFunc(list.Items, func(secret corev1.Secret) bool { return secret.Name == object.Spec.SecretName })
		if i >= 0 && k.Blueprint.UsesPool(object.Spec.Pool) {
			secrets[object.Name] = &list.Items[i]
		}
	}
	return secrets, nil
}

// EndReplacement records that the key is replaced, if each Secret that "up" manages has the new one.
func (k KeyStore) EndReplacement(ctx context.Context) error {
	b := k.Blueprint
	live, err := livecluster.Read(ctx, k.Client, k.Name)
	if err != nil {
		return err
	}
	secrets, err := k.readHostSecrets(ctx, live)
	if err != nil {
		return err
	}
	stored := files.Named(b.Secrets, b.KeySecretName())
	for name, secret := range secrets {
		isManagedByUp := secret.Name == files.HostSecretName(live.Host(name))
		if isManagedByUp && !files.HasSameKey(secret, stored) {
			return nil
		}
	}
	return livecluster.MergePatch(ctx, k.Client, stored.DeepCopy(), `{"metadata":{"annotations":{%q:null}}}`, files.ReplacingAnnotation)
}

// WarnOfKeyReplacement names the command that completes a replacement of the key. b is the backup that was just written.
func (k KeyStore) WarnOfKeyReplacement(ctx context.Context, b *files.Blueprint) {
	stored := &corev1.Secret{}
	switch err := k.Client.Get(ctx, client.ObjectKey{Namespace: b.Cluster.Namespace, Name: b.KeySecretName()}, stored); {
	case client.IgnoreNotFound(err) != nil:
	case err != nil:
		k.Progress.Warn("Secret %s is missing, and the hosts still accept its key. To replace that key, run: %s", b.KeySecretName(), b.CommandWithHosts())
	case metav1.HasAnnotation(stored.ObjectMeta, files.ReplacingAnnotation):
		var previous []string
		for _, object := range b.Hosts {
			if object.Spec.SecretName == files.HostSecretName(object) && files.PublicKeyOf(b.Data(object.Spec.SecretName, infrav1.PrivateKeyKey)) != b.PublicKey() {
				previous = append(previous, object.Name)
			}
		}
		k.Progress.Warn("the replacement of the cluster's SSH key is unfinished, and the previous key still works on these hosts: %s. To finish it, run: %s",
			cmp.Or(strings.Join(previous, ", "), "none"), b.CommandWithHosts())
	}
}
