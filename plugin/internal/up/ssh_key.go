package up

import (
	"bytes"
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/pem"
	"fmt"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/refusal"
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

func (b *blueprint) hostSecret(name string, knownHosts []byte) *corev1.Secret {
	secret := b.newSSHSecret(name, map[string][]byte{
		infrav1.PrivateKeyKey: b.data(b.keySecretName(), infrav1.PrivateKeyKey), infrav1.KnownHostsKey: knownHosts,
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

func hasSameKey(a, b *corev1.Secret) bool {
	return bytes.Equal(a.Data[infrav1.PrivateKeyKey], b.Data[infrav1.PrivateKeyKey])
}

// hostSecretName returns the name that "up" gives to a host's Secret. It changes no Secret with a different name.
func hostSecretName(object *infrav1.KThreesSSHHost) string {
	return object.Spec.Pool + "-ssh-" + object.Name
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

func sameKeyAs(key ssh.PublicKey) func(ssh.Signer) bool {
	return func(signer ssh.Signer) bool { return bytes.Equal(signer.PublicKey().Marshal(), key.Marshal()) }
}

func (b *blueprint) leave(login hostops.Login, keys ...string) (bool, *refusal.Error) {
	return hostops.LeaveCluster(login, b.id(), keys...)
}

func (b *blueprint) usesKeyOn(object *infrav1.KThreesSSHHost, key string) bool {
	current := publicKeyOf(b.data(object.Spec.SecretName, infrav1.PrivateKeyKey))
	stored := named(b.secrets, b.keySecretName())
	isNext := stored != nil && metav1.HasAnnotation(stored.ObjectMeta, replacingAnnotation) && key == b.publicKey()
	// Without a usable Secret, it is unknown which key the host needs.
	return key == current || isNext || current == ""
}
