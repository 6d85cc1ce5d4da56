package up

import (
	"bytes"
	"cmp"
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// The cluster's own SSH key is in the Secret CLUSTER-ssh-key, and each host's Secret has a copy. The user requests a new key by deleting
// that Secret, and each recovery generates one, because an older backup may have a revoked key.
const (
	// idKey has the cluster's ID, which hosts record. A Secret of v0.9.0 lacks it; the ID then follows from its key.
	idKey = "cluster-id"

	// previousKeyKey has the key that this one replaces. It still logs in to the hosts that have not received the new key.
	previousKeyKey = "previous-" + infrav1.PrivateKeyKey

	// replacingAnnotation is on that Secret until each host's Secret has the new key. Without it, a different key there is the user's choice.
	replacingAnnotation = "infrastructure.cluster.x-k8s.io/k3s-replacing-ssh-key"
)

func (b *blueprint) keySecretName() string { return target.SSHKeySecretName(b.cluster.Name) }

// clusterKey returns nil if the cluster has no key of its own.
func (b *blueprint) clusterKey() ssh.Signer {
	return signerOf(b.data(b.keySecretName(), infrav1.PrivateKeyKey))
}

// clusterKeys returns the cluster's key and its previous one, as far as they exist.
func (b *blueprint) clusterKeys() []ssh.Signer {
	return distinct(b.clusterKey(), signerOf(b.data(b.keySecretName(), previousKeyKey)))
}

// signerOf returns nil for an invalid key.
func signerOf(private []byte) ssh.Signer {
	signer, _ := sshauth.ParsePrivateKey(private)
	return signer
}

// distinct omits nil and repeated keys, because a server accepts only a few attempts.
func distinct(all ...ssh.Signer) (signers []ssh.Signer) {
	for _, signer := range all {
		if signer != nil && !slices.ContainsFunc(signers, sameKeyAs(signer.PublicKey())) {
			signers = append(signers, signer)
		}
	}
	return signers
}

// publicKeyOf returns the public key as authorized_keys has it, or "" for an invalid key.
func publicKeyOf(private []byte) string {
	if signer := signerOf(private); signer != nil {
		return hostops.KeyText(signer.PublicKey())
	}
	return ""
}

func (b *blueprint) publicKey() string {
	return publicKeyOf(b.data(b.keySecretName(), infrav1.PrivateKeyKey))
}

// id distinguishes clusters that have the same name or the same CAs. It is empty if the cluster has no key of its own.
func (b *blueprint) id() string {
	if stored := strings.TrimSpace(string(b.data(b.keySecretName(), idKey))); stored != "" || b.clusterKey() == nil {
		return stored
	}
	return idOf(b.publicKey())
}

func idOf(firstKey string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(firstKey))) }

func (b *blueprint) newSSHSecret(name string, data map[string][]byte) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: b.cluster.Namespace, Name: name, Labels: map[string]string{clusterctlv1.ClusterctlMoveLabel: ""}},
		Type:       infrav1.SecretType,
		Data:       data,
	}
}

func (b *blueprint) hostSecret(name string, h *host) *corev1.Secret {
	secret := b.newSSHSecret(name, map[string][]byte{
		infrav1.PrivateKeyKey: b.data(b.keySecretName(), infrav1.PrivateKeyKey), infrav1.KnownHostsKey: h.trust.File(),
	})
	secret.Annotations = map[string]string{existinghosts.AuthorizedAnnotation: ""}
	return secret
}

// newKeySecret returns a new key that succeeds the blueprint's, if that has one.
func (b *blueprint) newKeySecret() (*corev1.Secret, error) {
	_, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	block, err := ssh.MarshalPrivateKey(private, "")
	if err != nil {
		return nil, err
	}
	key := pem.EncodeToMemory(block)
	secret := b.newSSHSecret(b.keySecretName(), map[string][]byte{infrav1.PrivateKeyKey: key, idKey: []byte(cmp.Or(b.id(), idOf(publicKeyOf(key))))})
	if b.clusterKey() != nil {
		secret.Data[previousKeyKey] = b.data(b.keySecretName(), infrav1.PrivateKeyKey)
	}
	// No object references the Secret, so only this label brings it into later backups.
	secret.Labels[clusterv1.ClusterNameLabel] = b.cluster.Name
	return secret, nil
}

// addSSHSecrets gives a new or recovered cluster a new key, and adds the Secret of each host.
func (r *run) addSSHSecrets() (err error) {
	b, predecessor := r.blueprint, r.blueprint
	if r.newest != nil && r.newest.clusterKey() != nil && r.newest.isSameCluster(b) {
		predecessor = r.newest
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
	for _, h := range r.hosts {
		if err := b.put(b.hostSecret(named(b.hosts, h.name).Spec.SecretName, h)); err != nil {
			return err
		}
	}
	return b.reload()
}

// adoptKey makes the command use the running cluster's key, because a backup can have a revoked one. It generates a key if the Secret is
// missing, or if a new host would otherwise get a key that the user has replaced in all hosts' Secrets.
func (r *run) adoptKey(ctx context.Context) error {
	return r.await(ctx, "Reading the cluster's SSH key", func() error {
		b := r.blueprint
		live, err := readCluster(ctx, r.client, r.name)
		if err != nil {
			return err
		}
		secrets, err := r.readHostSecrets(ctx, live)
		if err != nil {
			return err
		}
		stored := &corev1.Secret{}
		if err := r.client.Get(ctx, client.ObjectKey{Namespace: b.cluster.Namespace, Name: b.keySecretName()}, stored); client.IgnoreNotFound(err) != nil {
			return err
		}
		if stored, err = r.storeKey(ctx, stored, secrets); err != nil {
			return err
		}
		r.replacesKey = metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation)
		for _, h := range r.hosts {
			h.keepsKey = r.keepsKey(h, live.host(h.name), secrets[h.name], stored)
		}
		return errors.Join(b.put(stored), b.reload())
	})
}

// keepsKey decides [host.keepsKey], and prints the reason. object and secret are nil if they do not exist.
func (r *run) keepsKey(h *host, object *infrav1.KThreesSSHHost, secret, clusterKey *corev1.Secret) bool {
	if object == nil {
		return false
	}
	if own, providers := userOf(h.spec), userOf(object.Spec); own != providers {
		r.progress.say(h.name, "Warning: its SSH key stays as it is, because the cluster logs in as %s, and you as %s. Log in as %[1]s, or first run: %[3]s",
			providers, own, r.client.Kubectl("patch", "kthreessshhost", h.name, "--namespace", object.Namespace, "--type=merge", fmt.Sprintf(`--patch={"spec":{"user":%q}}`, own)))
		return true
	}
	isReplaced := r.replacesKey && object.Spec.SecretName == hostSecretName(object)
	if secret == nil || hasSameKey(secret, clusterKey) || isReplaced {
		return false
	}
	r.progress.say(h.name, "The host's Secret has an SSH key of your choice, so the cluster's own key is not added")
	return true
}

// adoptKeyAfterHandOver is for a resumed command, whose cluster may have received a new key since.
func (r *run) adoptKeyAfterHandOver(ctx context.Context) error {
	if !r.responds(ctx, k3s.EndpointOf(r.blueprint.cluster)) || !fileExists(r.kubeconfigFile()) {
		return nil
	}
	if err := r.connectWithKubeconfig(ctx); err != nil {
		return err
	}
	if live, err := readCluster(ctx, r.client, r.name); err == nil && live.isRecorded() && live.comesFrom(r.blueprint) {
		return r.adoptKey(ctx)
	}
	return nil
}

// storeKey returns the Secret with the cluster's key, after any change. stored is empty if it does not exist.
func (r *run) storeKey(ctx context.Context, stored *corev1.Secret, hostSecrets map[string]*corev1.Secret) (*corev1.Secret, error) {
	isUsed := len(hostSecrets) == 0 || metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation)
	for _, secret := range hostSecrets {
		isUsed = isUsed || hasSameKey(secret, stored)
	}
	isNeeded := slices.ContainsFunc(r.hosts, func(h *host) bool { return hostSecrets[h.name] == nil })
	wasReplacedByUser := isNeeded && !isUsed
	isMissing := signerOf(stored.Data[infrav1.PrivateKeyKey]) == nil
	if !isMissing && !wasReplacedByUser {
		if len(stored.Data[idKey]) > 0 {
			return stored, nil
		}
		stored.Data[idKey] = []byte(r.blueprint.id())
		return stored, r.client.Update(ctx, stored)
	}
	generated, err := r.blueprint.newKeySecret()
	if err != nil {
		return nil, err
	}
	if isMissing {
		metav1.SetMetaDataAnnotation(&generated.ObjectMeta, replacingAnnotation, "")
	}
	if generated.ResourceVersion = stored.ResourceVersion; generated.ResourceVersion == "" {
		err = r.client.Create(ctx, generated)
	} else {
		err = r.client.Update(ctx, generated)
	}
	if err == nil {
		r.progress.say(r.name, "Generated a new SSH key for the cluster")
	}
	return generated, err
}

func hasSameKey(a, b *corev1.Secret) bool {
	return bytes.Equal(a.Data[infrav1.PrivateKeyKey], b.Data[infrav1.PrivateKeyKey])
}

// hostSecretName returns the name that "up" gives to a host's Secret. It changes no Secret with a different name.
func hostSecretName(object *infrav1.KThreesSSHHost) string {
	return object.Spec.Pool + "-ssh-" + object.Name
}

// readHostSecrets returns the existing Secrets of the cluster's hosts, by the name of the host.
func (r *run) readHostSecrets(ctx context.Context, live *liveCluster) (map[string]*corev1.Secret, error) {
	list := &corev1.SecretList{}
	if err := r.client.List(ctx, list, client.InNamespace(live.Cluster.Namespace), client.MatchingFields{"type": string(infrav1.SecretType)}); err != nil {
		return nil, err
	}
	secrets := map[string]*corev1.Secret{}
	for _, object := range live.hosts.Items {
		i := slices.IndexFunc(list.Items, func(secret corev1.Secret) bool { return secret.Name == object.Spec.SecretName })
		if i >= 0 && r.blueprint.usesPool(object.Spec.Pool) {
			secrets[object.Name] = &list.Items[i]
		}
	}
	return secrets, nil
}

// finishKeyReplacement revokes the previous key without waiting for the cluster's health, because that key may have leaked.
func (r *run) finishKeyReplacement(ctx context.Context) error {
	if !r.replacesKey {
		return nil
	}
	err := r.await(ctx, "Backing up the new SSH key", func() error {
		b := r.blueprint
		live, err := readCluster(ctx, r.client, r.name)
		if err != nil {
			return err
		}
		secrets, err := r.readHostSecrets(ctx, live)
		if err != nil {
			return err
		}
		stored := named(b.secrets, b.keySecretName())
		isComplete := true
		for name, secret := range secrets {
			isManagedByUp := secret.Name == hostSecretName(live.host(name))
			if isManagedByUp && !hasSameKey(secret, stored) {
				isComplete = false
			}
		}
		if isComplete {
			if err := mergePatch(ctx, r.client, stored.DeepCopy(), `{"metadata":{"annotations":{%q:null}}}`, replacingAnnotation); err != nil {
				return err
			}
		}
		return r.writeBackup(ctx)
	})
	if err != nil {
		return err
	}
	return r.revokeStaleKeys(ctx)
}

// warnOfKeyReplacement names the command that completes a replacement of the key.
func (r *run) warnOfKeyReplacement(ctx context.Context) {
	b, stored := r.written, &corev1.Secret{}
	switch err := r.client.Get(ctx, client.ObjectKey{Namespace: b.cluster.Namespace, Name: b.keySecretName()}, stored); {
	case client.IgnoreNotFound(err) != nil:
	case err != nil:
		r.progress.warn("Secret %s is missing, and the hosts still accept its key. To replace that key, run: %s", b.keySecretName(), r.commandWithHosts(b))
	case metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation):
		var previous []string
		for _, object := range b.hosts {
			if object.Spec.SecretName == hostSecretName(object) && publicKeyOf(b.data(object.Spec.SecretName, infrav1.PrivateKeyKey)) != b.publicKey() {
				previous = append(previous, object.Name)
			}
		}
		r.progress.warn("the replacement of the cluster's SSH key is unfinished, and the previous key still works on these hosts: %s. To finish it, run: %s",
			cmp.Or(strings.Join(previous, ", "), "none"), r.commandWithHosts(b))
	}
}
