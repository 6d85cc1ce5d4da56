package up

import (
	"bytes"
	"crypto/ed25519"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	clusterctlv1 "sigs.k8s.io/cluster-api/cmd/clusterctl/api/v1alpha3"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
)

// userKeys are the user's own SSH keys, which only sign logins.
type userKeys struct {
	// named is the key of --ssh-key, or nil.
	named ssh.Signer

	// agent is nil without ssh-agent.
	agent     net.Conn
	fromAgent []ssh.Signer
}

func (k *userKeys) load(file string, stdin io.Reader) error {
	// Like ssh, continue without an agent that is unusable.
	if conn, err := net.Dial("unix", os.Getenv("SSH_AUTH_SOCK")); err == nil {
		k.agent = conn
		k.fromAgent, _ = agent.NewClient(conn).Signers()
	}
	if file == "" {
		return nil
	}
	content, err := input.Read(file, stdin, input.MaxKeyFile)
	if err != nil {
		return err
	}
	if k.named, err = k.signerFor(content); err != nil {
		return fmt.Errorf("%s %w. For a key that ssh can use, you can also run ssh-add, and omit --ssh-key", input.DisplayName(file), err)
	}
	return nil
}

func (k *userKeys) close() {
	if k.agent != nil {
		_ = k.agent.Close()
	}
}

// signerFor returns the key in a file. It takes a key that has a passphrase from the agent.
func (k *userKeys) signerFor(content []byte) (ssh.Signer, error) {
	_, err := ssh.ParsePrivateKey(content)
	if locked, found := errors.AsType[*ssh.PassphraseMissingError](err); found && locked.PublicKey != nil {
		if i := slices.IndexFunc(k.fromAgent, sameKeyAs(locked.PublicKey)); i >= 0 {
			return k.fromAgent[i], nil
		}
	}
	return sshauth.ParsePrivateKey(content)
}

func sameKeyAs(key ssh.PublicKey) func(ssh.Signer) bool {
	return func(signer ssh.Signer) bool { return bytes.Equal(signer.PublicKey().Marshal(), key.Marshal()) }
}

// forHost returns the keys to try. A host's own files come first, because a server accepts only a few attempts.
func (k *userKeys) forHost(files []string) (signers []ssh.Signer) {
	if k.named != nil {
		return []ssh.Signer{k.named}
	}
	for _, file := range files {
		if content, err := input.Read(file, strings.NewReader(""), input.MaxKeyFile); err == nil {
			if signer, err := k.signerFor(content); err == nil {
				signers = append(signers, signer)
			}
		}
	}
	for _, signer := range k.fromAgent {
		if !slices.ContainsFunc(signers, sameKeyAs(signer.PublicKey())) {
			signers = append(signers, signer)
		}
	}
	return signers
}

// keySecretName returns the name of the Secret with the cluster's own SSH key. Each host's Secret has a copy.
func (b *blueprint) keySecretName() string { return target.SSHKeySecretName(b.cluster.Name) }

// clusterKey returns nil if the cluster has no key of its own.
func (b *blueprint) clusterKey() ssh.Signer {
	signer, _ := sshauth.ParsePrivateKey(b.data(b.keySecretName(), infrav1.PrivateKeyKey))
	return signer
}

// publicKey returns the type and the data of the cluster's key, as authorized_keys has them.
func (b *blueprint) publicKey() string {
	return strings.TrimSpace(string(ssh.MarshalAuthorizedKey(b.clusterKey().PublicKey())))
}

func (b *blueprint) newSSHSecret(name string, data map[string][]byte) *corev1.Secret {
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: b.cluster.Namespace, Name: name, Labels: map[string]string{clusterctlv1.ClusterctlMoveLabel: ""}},
		Type:       infrav1.SecretType,
		Data:       data,
	}
}

func (b *blueprint) hostSecret(name string, h *host) *corev1.Secret {
	return b.newSSHSecret(name, map[string][]byte{
		infrav1.PrivateKeyKey: b.data(b.keySecretName(), infrav1.PrivateKeyKey), infrav1.KnownHostsKey: h.trust.File(),
	})
}

// addSSHSecrets adds the Secret of each host, and generates the cluster's key unless it has one.
func (b *blueprint) addSSHSecrets(hosts []*host) error {
	if b.clusterKey() == nil {
		_, private, err := ed25519.GenerateKey(nil)
		if err != nil {
			return err
		}
		block, err := ssh.MarshalPrivateKey(private, "")
		if err != nil {
			return err
		}
		secret := b.newSSHSecret(b.keySecretName(), map[string][]byte{infrav1.PrivateKeyKey: pem.EncodeToMemory(block)})
		// No object references the Secret, so only this label brings it into later backups.
		secret.Labels[clusterv1.ClusterNameLabel] = b.cluster.Name
		if err := errors.Join(b.put(secret), b.reload()); err != nil {
			return err
		}
	}
	for _, h := range hosts {
		if err := b.put(b.hostSecret(named(b.hosts, h.name).Spec.SecretName, h)); err != nil {
			return err
		}
	}
	return b.reload()
}
