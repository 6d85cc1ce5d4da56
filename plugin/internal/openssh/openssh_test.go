package openssh

import (
	"bytes"
	"context"
	"encoding/pem"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"
	"golang.org/x/sync/errgroup"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/test/sshserver"
)

const jumpHost = "Host jump\nUserKnownHostsFile $HOME/known\nHostKeyAlias jump\nHost *\nIdentityFile $HOME/key"

func TestConnect_LogsInAsSSHDoes(t *testing.T) {
	t.Parallel()
	for name, config := range map[string][]string{
		"IdentityAgent":                {"IdentityAgent $HOME/agent", "IdentityFile $HOME/public.pub"},
		"a token in IdentityFile":      {"IdentityFile $HOME/%r-key"},
		"ProxyJump":                    {"Host pi1", "ProxyJump jump", jumpHost},
		"ProxyCommand":                 {"Host pi1", "ProxyCommand ssh -F $HOME/.ssh/config -W %h:%p jump", jumpHost},
		"an option that ssh must skip": {"IgnoreUnknown UseKeychain", "UseKeychain yes", "IdentityFile $HOME/key"},
		"settings for a shell": {
			"IdentityFile $HOME/key", "RequestTTY force", "RemoteCommand tmux", "PermitLocalCommand yes", "LocalCommand touch $HOME/unwanted",
			"LocalForward $HOME/unwanted 127.0.0.1:1", "RemoteForward 2222 127.0.0.1:1", "ExitOnForwardFailure yes",
			"ControlMaster auto", "ControlPath $HOME/unwanted", "ControlPersist 1h",
		},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newComputer(t, nil)
			var keys []sshserver.Key
			for range 7 { // The server allows six attempts.
				keys = append(keys, sshserver.NewKey(t))
			}
			c.startAgent(append(keys, c.userKey)...)
			c.write("public.pub", c.userKey.Line)
			c.write("admin-key", c.userKey.PEM)
			c.write("known", "jump "+c.hostKey.Line)
			c.configure(config...)
			client := c.client()
			require.NoError(t, c.run(client, c.login()))
			assert.NoFileExists(t, c.path("unwanted"))
			client.Close()
			assert.NoDirExists(t, client.directory)
			assert.Eventually(t, func() bool { return c.server.Connected.Load() == 0 }, time.Minute, 10*time.Millisecond)
		})
	}
}

func TestConnect_UsesTheUsersCertificate(t *testing.T) {
	t.Parallel()
	var certificate ssh.PublicKey
	c := newComputer(t, func(c *computer, config *sshserver.Config) {
		certificate = c.userKey.Certify(t, sshserver.NewKey(t), ssh.UserCert, "admin").PublicKey()
		config.Authorized = func(_ string, key ssh.PublicKey) bool { return bytes.Equal(key.Marshal(), certificate.Marshal()) }
	})
	c.write("key-cert.pub", string(ssh.MarshalAuthorizedKey(certificate)))
	require.NoError(t, c.run(c.client(), c.login()))
}

func TestConnect_AcceptsOnlyThePinnedKeys(t *testing.T) {
	t.Parallel()
	for name, config := range map[string][]string{
		"no check":          {"StrictHostKeyChecking no", "UserKnownHostsFile /dev/null"},
		"the user's file":   {"UserKnownHostsFile $HOME/known"},
		"the system's file": {"GlobalKnownHostsFile $HOME/known"},
		"a command":         {"IgnoreUnknown KnownHostsCommand", "KnownHostsCommand /bin/cat $HOME/known"},
		"localhost":         {"NoHostAuthenticationForLocalhost yes"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newComputer(t, nil)
			c.write("known", "* "+c.hostKey.Line)
			c.configure(append(config, "IdentityFile $HOME/key")...)
			client, login := c.client(), c.login()
			require.NoError(t, c.run(client, login))
			attempts := c.server.Logins.Load()
			login.KnownHosts = "* " + sshserver.NewKey(t).Line
			assert.Equal(t, infrav1.HostKeyRejectedReason, failureOf(t, c.run(client, login)).Reason)
			assert.Equal(t, attempts, c.server.Logins.Load())
		})
	}
}

func failureOf(t *testing.T, err error) *Error {
	t.Helper()
	failed, isLogin := errors.AsType[*Error](err)
	require.True(t, isLogin, "%v", err)
	return failed
}

func closedPort(t *testing.T) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	require.NoError(t, err)
	require.NoError(t, listener.Close())
	_, port, _ := net.SplitHostPort(listener.Addr().String())
	return port
}

func TestConnect_NamesTheCauseOfAFailure(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		config       []string
		reason, text string
		needsUser    bool
	}{
		"a refused key":         {[]string{"IdentityFile $HOME/none"}, infrav1.LoginFailedReason, "Permission denied", true},
		"a closed port":         {[]string{"Port " + closedPort(t)}, infrav1.UnreachableReason, "Connection refused", false},
		"a jump host's refusal": {[]string{"Host pi1", "ProxyJump other@jump", jumpHost}, infrav1.UnreachableReason, "The jump host", true},
		"an unknown jump host": {
			[]string{"Host pi1", "ProxyJump jump", "Host jump", "UserKnownHostsFile /dev/null"},
			infrav1.UnreachableReason,
			"The jump host",
			true,
		},
		"a closed port beyond it": {[]string{"Host pi1", "ProxyJump jump", "Port " + closedPort(t), jumpHost}, infrav1.UnreachableReason, "refused", false},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newComputer(t, nil)
			c.write("known", "jump "+c.hostKey.Line)
			c.configure(tc.config...)
			login := c.login()
			if strings.Contains(strings.Join(tc.config, " "), "ProxyJump") {
				login.Jump = "jump"
			}
			failed := failureOf(t, c.run(c.client(), login))
			assert.Equal(t, tc.reason, failed.Reason)
			assert.Equal(t, tc.needsUser, failed.NeedsUser)
			assert.Contains(t, failed.Message, tc.text)
			assert.Contains(t, failed.Message, "ssh admin@pi1")
		})
	}
}

func TestExplain_IgnoresTheWordsOfABanner(t *testing.T) {
	t.Parallel()
	failed := Login{Host: "pi1"}.explain("Idle sessions are timed out\x1b[0m\r\nadmin@pi1: Permission denied (publickey).\r\n", false, false)
	assert.Equal(t, infrav1.LoginFailedReason, failed.Reason)
	assert.NotContains(t, failed.Message, "\x1b")
}

func TestConnect_LogsInOnceUntilTheConnectionEnds(t *testing.T) {
	t.Parallel()
	c := newComputer(t, nil)
	client := c.client()
	var group errgroup.Group
	for range 5 {
		group.Go(func() error { return c.run(client, c.login()) })
	}
	require.NoError(t, group.Wait())
	assert.EqualValues(t, 1, c.server.Logins.Load())

	m, err := client.masterFor(t.Context(), c.login())
	require.NoError(t, err)
	require.NoError(t, m.process.Kill())
	<-m.exited
	require.NoError(t, c.run(client, c.login()))
	assert.EqualValues(t, 2, c.server.Logins.Load())
}

// ssh calls a helper instead of reading the terminal. It writes to the same file as the line that announces each login.
func TestConnect_PromptsOnlyOnATerminalAndForOneHostAtATime(t *testing.T) {
	c := newComputer(t, nil)
	private, err := ssh.ParseRawPrivateKey([]byte(c.userKey.PEM))
	require.NoError(t, err)
	block, err := ssh.MarshalPrivateKeyWithPassphrase(private, "", []byte("secret"))
	require.NoError(t, err)
	c.write("key", string(pem.EncodeToMemory(block)))
	c.write("askpass", "#!/bin/sh\necho prompt >>$HOME/terminal; echo secret\n")
	c.write("terminal", "")
	t.Setenv("SSH_ASKPASS", c.path("askpass"))
	t.Setenv("SSH_ASKPASS_REQUIRE", "force")
	shown := func() string {
		content, err := os.ReadFile(c.path("terminal"))
		require.NoError(t, err)
		return string(content)
	}
	client, quiet := c.client(), c.login()
	assert.Contains(t, failureOf(t, c.run(client, c.login())).Message, "ssh-agent")
	c.terminal, quiet.MayPrompt = c.path("terminal"), false
	assert.True(t, failureOf(t, c.run(client, quiet)).NeedsUser)
	assert.Empty(t, shown())

	var group errgroup.Group
	for n := range 3 {
		login := c.login()
		login.Host = fmt.Sprint("pi", n+1)
		group.Go(func() error { return c.run(client, login) })
	}
	require.NoError(t, group.Wait())
	require.NoError(t, c.run(client, quiet))
	assert.Regexp(t, `^(Logging in to admin@pi\d with ssh\nprompt\n){3}$`, shown())
}

func TestConnect_UsesTheTerminalAtOnceForASecurityKey(t *testing.T) {
	t.Parallel()
	c := newComputer(t, nil)
	c.write("token.pub", "sk-ssh-ed25519@openssh.com AAAA")
	c.write("terminal", "")
	c.terminal = c.path("terminal")
	login := c.login()
	login.ConfiguredKeys = []string{c.path("token")}
	require.NoError(t, c.run(c.client(), login))
	shown, err := os.ReadFile(c.terminal)
	require.NoError(t, err)
	assert.Contains(t, string(shown), "Logging in")
}

func TestDial_ReportsWhatTheHostHasSeen(t *testing.T) {
	t.Parallel()
	waiting, release := make(chan struct{}), make(chan struct{})
	c := newComputer(t, func(_ *computer, config *sshserver.Config) {
		config.Forward = func(address string) (net.Conn, error) {
			if address == "slow:1" {
				close(waiting)
				<-release
			}
			if address == "closed:1" {
				return nil, errors.New("Connection refused") // This is the text of sshd.
			}
			near, far := net.Pipe()
			go func() { _, _ = io.Copy(far, far) }()
			return near, nil
		}
	})
	client := c.client()
	_, err := client.Dial(t.Context(), c.login(), "closed:1")
	require.ErrorIs(t, err, syscall.ECONNREFUSED)

	ctx, cancel := context.WithCancel(t.Context())
	go func() { <-waiting; cancel() }()
	_, err = client.Dial(ctx, c.login(), "slow:1")
	require.ErrorIs(t, err, context.Canceled)
	close(release)

	conn, err := client.Dial(t.Context(), c.login(), "echo:1")
	require.NoError(t, err)
	defer conn.Close()
	require.NoError(t, conn.SetDeadline(time.Now().Add(time.Minute)))
	_, err = io.WriteString(conn, "ping")
	require.NoError(t, err)
	echoed, err := io.ReadAll(io.LimitReader(conn, 4))
	require.NoError(t, err)
	assert.Equal(t, "ping", string(echoed))
	assert.EqualValues(t, 1, c.server.Logins.Load())

	c = newComputer(t, func(_ *computer, config *sshserver.Config) { config.Forward = nil })
	_, err = c.client().Dial(t.Context(), c.login(), "echo:1")
	require.ErrorIs(t, err, ErrProhibited)
}

func TestConnect_OutlastsACommandThatIsCanceledDuringATransfer(t *testing.T) {
	t.Parallel()
	const size = 80 << 20 // This exceeds the limit for other output.
	c := newComputer(t, func(_ *computer, config *sshserver.Config) {
		config.Handle = func(_ string, _ io.Reader, stdout io.Writer) error {
			_, _ = stdout.Write(append([]byte("capk3s-start-of-file\n"), make([]byte, size)...)) // Only one client reads it all.
			return nil
		}
	})
	client := c.client()
	attach := func() *sshclient.Connection {
		connected, err := client.Connect(t.Context(), c.login())
		require.NoError(t, err)
		target, err := sshclient.NewUserTarget(&infrav1.KThreesSSHHostSpec{Address: "pi1"}, nil, "")
		require.NoError(t, err)
		return target.Attach(t.Context(), connected)
	}
	closed, full := io.Pipe()
	require.NoError(t, closed.Close())
	require.ErrorIs(t, attach().Download("/file", full), io.ErrClosedPipe)
	_, refused := attach().Run(":")
	require.NotNil(t, refused)
	assert.Contains(t, refused.Message, "too much output")

	var received bytes.Buffer
	require.NoError(t, attach().Download("/file", &received))
	assert.Equal(t, size, received.Len())
	assert.EqualValues(t, 1, c.server.Logins.Load())
}

func TestLifeline_EndsTheProcessWithItsParent(t *testing.T) {
	t.Parallel()
	cmd := exec.CommandContext(t.Context(), "/bin/sh", "-c", lifeline, "sh", "sleep", "60")
	pipe, err := cmd.StdinPipe()
	require.NoError(t, err)
	require.NoError(t, cmd.Start())
	require.NoError(t, pipe.Close())
	require.ErrorContains(t, cmd.Wait(), "terminated")
}
