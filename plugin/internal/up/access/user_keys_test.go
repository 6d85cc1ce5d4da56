package access

import (
	"crypto/ed25519"
	"crypto/rand"
	"encoding/pem"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"
)

func TestUserKeys_TakesAKeyWithAPassphraseFromTheAgent(t *testing.T) {
	_, private, err := ed25519.GenerateKey(nil)
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKeyWithPassphrase(private, "", []byte("secret"))
	require.NoError(t, err)
	file, socket := filepath.Join(t.TempDir(), "key"), filepath.Join(os.TempDir(), fmt.Sprint("agent-", os.Getpid()))
	require.NoError(t, os.WriteFile(file, pem.EncodeToMemory(block), 0o600))
	require.ErrorContains(t, (&userKeys{}).load(file, nil), "ssh-add")

	keyring := agent.NewKeyring()
	require.NoError(t, keyring.Add(agent.AddedKey{PrivateKey: private}))
	listener, err := net.Listen("unix", socket)
	require.NoError(t, err)
	defer listener.Close()
	go func() {
		if conn, err := listener.Accept(); err == nil {
			_ = agent.ServeAgent(keyring, conn)
		}
	}()
	t.Setenv("SSH_AUTH_SOCK", socket)
	keys := &userKeys{}
	defer keys.close()
	require.NoError(t, keys.load(file, nil))
	_, err = keys.forHost(nil)[0].Sign(rand.Reader, []byte("a login"))
	require.NoError(t, err)
}
