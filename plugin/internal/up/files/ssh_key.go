package files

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
	// IDKey has the cluster's ID, which hosts record. A Secret of v0.9.0 lacks it; the ID then follows from its key.
	IDKey = "cluster-id"

	// previousKeyKey has the key that this one replaces. It still logs in to the hosts that have not received the new key.
	previousKeyKey = "previous-" + infrav1.PrivateKeyKey

	// ReplacingAnnotation is on that Secret until each host's Secret has the new key. Without it, a different key there is the user's choice.
	ReplacingAnnotation = "infrastructure.cluster.x-k8s.io/k3s-replacing-ssh-key"
)

// KeySecretName returns the name of the Secret with the cluster's own SSH key.
func (b *Blueprint) KeySecretName() string { return target.SSHKeySecretName(b.Cluster.Name) }

// ClusterKey returns nil if the cluster has no key of its own.
func (b *Blueprint) ClusterKey() ssh.Signer {
	return SignerOf(b.Data(b.KeySecretName(), infrav1.PrivateKeyKey))
}

// ClusterKeys returns the cluster's key and its previous one, as far as they exist.
func (b *Blueprint) ClusterKeys() []ssh.Signer {
	return Distinct(b.ClusterKey(), SignerOf(b.Data(b.KeySecretName(), previousKeyKey)))
}

// SignerOf returns nil for an invalid key.
func SignerOf(private []byte) ssh.Signer {
	signer, _ := sshauth.ParsePrivateKey(private)
	return signer
}

// PublicKeyOf returns the public key as authorized_keys has it, or "" for an invalid key.
func PublicKeyOf(private []byte) string {
	if signer := SignerOf(private); signer != nil {
		return hostops.KeyText(signer.PublicKey())
	}
	return ""
}

// PublicKey returns the cluster's key as authorized_keys has it, or "".
func (b *Blueprint) PublicKey() string {
	return PublicKeyOf(b.Data(b.KeySecretName(), infrav1.PrivateKeyKey))
}

// ID distinguishes clusters that have the same name or the same CAs. It is empty if the cluster has no key of its own.
func (b *Blueprint) ID() string {
	if stored := strings.TrimSpace(string(b.Data(b.KeySecretName(), IDKey))); stored != "" || b.ClusterKey() == nil {
		return stored
	}
	return IDOf(b.PublicKey())
}

// IDOf derives a cluster's ID from its first public key.
func IDOf(firstKey string) string { return fmt.Sprintf("%.8x", sha256.Sum256([]byte(firstKey))) }

func (b *Blueprint) newSSHSecret(name string, data map[string][]byte) *corev1.Secret {
	return &corev1.Secret{
		Namespace: b.Cluster.Namespace, Name: name, Labels: map[string]string{clusterctlv1.ClusterctlMoveLabel: ""},
		Type: infrav1.SecretType,
		Data: data,
	}
}

// HostSecret returns the Secret with which the provider logs in to a host with the cluster's key.
func (b *Blueprint) HostSecret(name string, knownHosts []byte) *corev1.Secret {
	secret := b.newSSHSecret(name, map[string][]byte{
		infrav1.PrivateKeyKey: b.Data(b.KeySecretName(), infrav1.PrivateKeyKey), infrav1.KnownHostsKey: knownHosts,
	})
	secret.Annotations = map[string]string{existinghosts.AuthorizedAnnotation: ""}
	return secret
}

// NewKeySecret returns a new key that succeeds the blueprint's, if that has one.
func (b *Blueprint) NewKeySecret() (*corev1.Secret, error) {
	_, private, err := ed25519.GenerateKey(nil)
	if err != nil {
		return nil, err
	}
	block, err := ssh.MarshalPrivateKey(private, "")
	if err != nil {
		return nil, err
	}
	key := pem.EncodeToMemory(block)
	secret := b.newSSHSecret(b.KeySecretName(), map[string][]byte{infrav1.PrivateKeyKey: key, IDKey: []byte(cmp.Or(b.ID(), IDOf(PublicKeyOf(key))))})
	if b.ClusterKey() != nil {
		secret.Data[previousKeyKey] = b.Data(b.KeySecretName(), infrav1.PrivateKeyKey)
	}
	// No object references the Secret, so only this label brings it into later backups.
	secret.Labels[clusterv1.ClusterNameLabel] = b.Cluster.Name
	return secret, nil
}

// HasSameKey reports whether two Secrets have the same private SSH key.
func HasSameKey(a, b *corev1.Secret) bool {
	return bytes.Equal(a.Data[infrav1.PrivateKeyKey], b.Data[infrav1.PrivateKeyKey])
}

// HostSecretName returns the name that "up" gives to a host's Secret. It changes no Secret with a different name.
func HostSecretName(object *infrav1.KThreesSSHHost) string {
	return object.Spec.Pool + "-ssh-" + object.Name
}

// Distinct omits nil and repeated keys, because a server accepts only a few attempts.
func Distinct(all ...ssh.Signer) (signers []ssh.Signer) {
	for _, signer := range all {
		if signer != nil && !slices.ContainsFunc(signers, SameKeyAs(signer.PublicKey())) {
			signers = append(signers, signer)
		}
	}
	return signers
}

// SameKeyAs returns a function that reports whether a signer has the public key.
func SameKeyAs(key ssh.PublicKey) func(ssh.Signer) bool {
	return func(signer ssh.Signer) bool { return bytes.Equal(signer.PublicKey().Marshal(), key.Marshal()) }
}

// Leave is [hostops.LeaveCluster] for this cluster.
func (b *Blueprint) Leave(login hostops.Login, keys ...string) (bool, *refusal.Error) {
	return hostops.LeaveCluster(login, b.ID(), keys...)
}

// UsesKeyOn reports whether the cluster may still need a public key on a host.
func (b *Blueprint) UsesKeyOn(object *infrav1.KThreesSSHHost, key string) bool {
	current := PublicKeyOf(b.Data(object.Spec.SecretName, infrav1.PrivateKeyKey))
	stored := Named(b.Secrets, b.KeySecretName())
	isNext := stored != nil && metav1.HasAnnotation(stored.ObjectMeta, ReplacingAnnotation) && key == b.PublicKey()
	// Without a usable Secret, it is unknown which key the host needs.
	return key == current || isNext || current == ""
}
