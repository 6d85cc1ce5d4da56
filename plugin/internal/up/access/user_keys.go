package access

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/internal/remote/sshauth"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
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
	content, err := input.ReadText(file, stdin, input.MaxKeyFile)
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
		if i := slices.IndexFunc(k.fromAgent, files.SameKeyAs(locked.PublicKey)); i >= 0 {
			return k.fromAgent[i], nil
		}
	}
	return sshauth.ParsePrivateKey(content)
}

// forHost returns the keys to try. A host's own files come first, because a server accepts only a few attempts.
func (k *userKeys) forHost(keyFiles []string) (signers []ssh.Signer) {
	if k.named != nil {
		return []ssh.Signer{k.named}
	}
	for _, file := range keyFiles {
		if content, err := input.ReadText(file, strings.NewReader(""), input.MaxKeyFile); err == nil {
			if signer, err := k.signerFor(content); err == nil {
				signers = append(signers, signer)
			}
		}
	}
	for _, signer := range k.fromAgent {
		if !slices.ContainsFunc(signers, files.SameKeyAs(signer.PublicKey())) {
			signers = append(signers, signer)
		}
	}
	return signers
}
