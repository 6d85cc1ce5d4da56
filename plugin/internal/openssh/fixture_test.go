package openssh

import (
	"bytes"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"golang.org/x/crypto/ssh/agent"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sshserver"
)

// computer has a home directory and the real ssh. Its alias pi1 leads to a server that prints each command.
type computer struct {
	t                *testing.T
	home             string
	userKey, hostKey sshserver.Key
	server           *sshserver.Server

	// terminal is the file for prompts, or empty.
	terminal string
}

// newComputer calls change, which may be nil, before the server starts.
func newComputer(t *testing.T, change func(*computer, *sshserver.Config)) *computer {
	t.Helper()
	programs.Skip(t, programs.Installed("ssh"))
	// The path of an agent's socket must be short.
	home, err := os.MkdirTemp("/tmp", "home")
	require.NoError(t, err)
	t.Cleanup(func() { _ = os.RemoveAll(home) })
	require.NoError(t, os.Mkdir(filepath.Join(home, ".ssh"), 0o700))
	c := &computer{t: t, home: home, userKey: sshserver.NewKey(t), hostKey: sshserver.NewKey(t)}
	config := sshserver.Config{
		Authorized: func(user string, key ssh.PublicKey) bool {
			return user == "admin" && bytes.Equal(key.Marshal(), c.userKey.PublicKey().Marshal())
		},
		Handle: func(command string, _ io.Reader, stdout io.Writer) error {
			_, err := io.WriteString(stdout, command)
			return err
		},
		HostKeys: []ssh.Signer{c.hostKey},
		Forward:  func(address string) (net.Conn, error) { return net.Dial("tcp", address) },
	}
	if change != nil {
		change(c, &config)
	}
	c.server = config.Start(t)
	c.write("key", c.userKey.PEM)
	c.configure("IdentityFile $HOME/key")
	return c
}

func (c *computer) path(name string) string { return filepath.Join(c.home, name) }

func (c *computer) write(name, content string) {
	require.NoError(c.t, os.WriteFile(c.path(name), []byte(strings.ReplaceAll(content, "$HOME", c.home)), 0o700))
}

// configure replaces the configuration. Its lines precede the defaults.
func (c *computer) configure(lines ...string) {
	_, port, _ := net.SplitHostPort(c.server.Address)
	c.write(".ssh/config", strings.Join(lines, "\n")+"\nHost *\nHostName 127.0.0.1\nPort "+port+"\nUser admin\nIdentitiesOnly yes\nIdentityAgent none\n")
}

// startAgent serves the keys at $HOME/agent.
func (c *computer) startAgent(keys ...sshserver.Key) {
	keyring := agent.NewKeyring()
	for _, key := range keys {
		private, err := ssh.ParseRawPrivateKey([]byte(key.PEM))
		require.NoError(c.t, err)
		require.NoError(c.t, keyring.Add(agent.AddedKey{PrivateKey: private}))
	}
	listener, err := net.Listen("unix", c.path("agent"))
	require.NoError(c.t, err)
	c.t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			conn, err := listener.Accept()
			if err != nil {
				return
			}
			go func() { _ = agent.ServeAgent(keyring, conn) }()
		}
	}()
}

func (c *computer) client() *Client {
	client, err := New(c.home, func() *os.File {
		terminal, _ := os.OpenFile(c.terminal, os.O_WRONLY|os.O_APPEND, 0) // An empty name returns nil.
		return terminal
	})
	require.NoError(c.t, err)
	c.t.Cleanup(client.Close)
	return client
}

func (c *computer) login() Login {
	return Login{Host: "pi1", User: "admin", KnownHosts: "* " + c.hostKey.Line, MayPrompt: true}
}

// run runs a command through the control socket.
func (c *computer) run(client *Client, login Login) error {
	connected, err := client.Connect(c.t.Context(), login)
	if err != nil {
		return err
	}
	session, err := connected.NewSession()
	if err != nil {
		return err
	}
	printed, err := session.Output("the command")
	if err == nil && string(printed) != "the command" {
		c.t.Errorf("the host ran %q", printed)
	}
	return err
}
