package access

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/command/hosts"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sshserver"
)

func withoutTerminal() *os.File { return nil }

// laptop has the real ssh, and one host that runs no commands. Its alias pi1 has a name that only ssh can use, as with mDNS, and its
// address is 192.0.2.11.
type laptop struct {
	t                *testing.T
	home             string
	userKey, hostKey sshserver.Key
	server           *sshserver.Server

	// sudoOutput is the host's response to sudoScript, and makes sudo fail unless it is empty.
	sudoOutput string
}

// newLaptop calls change, which may be nil, before the host starts. config precedes the settings of pi1.
func newLaptop(t *testing.T, config string, change func(*laptop, *sshserver.Config)) *laptop {
	t.Helper()
	programs.Skip(t, programs.Installed("ssh"))
	l := &laptop{t: t, home: t.TempDir(), userKey: sshserver.NewKey(t), hostKey: sshserver.NewKey(t)}
	host := sshserver.Config{
		Authorized: func(_ string, key ssh.PublicKey) bool { return files.SameKeyAs(key)(l.userKey) },
		Handle:     l.handle, HostKeys: []ssh.Signer{l.hostKey},
		Forward: func(address string) (net.Conn, error) { return l.dial(t.Context(), "tcp", address) },
	}
	if change != nil {
		change(l, &host)
	}
	l.server = host.Start(t)
	_, port, _ := net.SplitHostPort(l.server.Address)
	l.write("id_ed25519", l.userKey.PEM)
	l.write("known_hosts", "* "+l.hostKey.Line)
	l.write("config", fmt.Sprintf("%s\nHost *\nHostName localhost\nAddressFamily inet\nPort %s\n", config, port))
	return l
}

func (l *laptop) write(name, content string) {
	require.NoError(l.t, os.MkdirAll(filepath.Join(l.home, ".ssh"), 0o700))
	require.NoError(l.t, os.WriteFile(filepath.Join(l.home, ".ssh", name), []byte(strings.ReplaceAll(content, "$HOME", l.home)), 0o600))
}

func (l *laptop) handle(command string, stdin io.Reader, stdout io.Writer) error {
	script, err := io.ReadAll(stdin)
	switch {
	case bytes.Contains(script, []byte("'describe_login'")):
		_, err = io.WriteString(stdout, "k3s-report: connection 192.0.2.1 50000 192.0.2.11 22\n")
	case bytes.Contains(script, []byte("'check_sudo'")):
		_, err = io.WriteString(stdout, l.sudoOutput)
	case strings.Contains(command, "sudo") && l.sudoOutput != "":
		return sshserver.ExitStatus(1)
	}
	return err
}

func (l *laptop) dial(_ context.Context, _, address string) (net.Conn, error) {
	if address == "192.0.2.11:22" || address == l.server.Address || strings.HasPrefix(address, "localhost:") {
		return net.Dial("tcp", l.server.Address)
	}
	return nil, syscall.ECONNREFUSED
}

// resolve returns the client of a command, and its only server, which is settled.
func (l *laptop) resolve(argument string) (*Client, *Host, error) {
	c := &Client{Home: l.home, Terminal: withoutTerminal, Dial: l.dial, Files: &files.Directory{Name: "lab", Path: l.home}, Progress: progress.New(io.Discard)}
	c.StartSSH(l.t.Context())
	l.t.Cleanup(c.Close)
	given, err := c.Resolve(l.t.Context(), []string{argument}, nil, "")
	if err != nil {
		return nil, nil, err
	}
	l.t.Cleanup(given.Hosts[0].Disconnect)
	return c, given.Hosts[0], c.Settle(l.t.Context(), given, nil, false)
}

func TestResolveHosts_ReadsTheAddressOfANameThatOnlySSHResolves(t *testing.T) {
	t.Parallel()
	l := newLaptop(t, "User admin", nil)
	_, h, err := l.resolve("pi1")
	require.NoError(t, err)
	assert.Equal(t, infrav1.KThreesSSHHostSpec{Address: "192.0.2.11:22", User: "admin"}, h.Spec)
	assert.Equal(t, "192.0.2.11 "+l.hostKey.Line, string(h.Trust.File()))

	second := h.SecondLogin()
	defer second.Disconnect()
	require.NoError(t, second.chooseUser(t.Context(), []string{"admin"}))
	assert.EqualValues(t, 1, l.server.Logins.Load(), "a second login needs no second touch")
}

func TestResolveHosts_RefusesAnUnknownKeyWithTheCommandThatRecordsIt(t *testing.T) {
	t.Parallel()
	l := newLaptop(t, "StrictHostKeyChecking no\nUserKnownHostsFile /dev/null", nil)
	l.write("known_hosts", "")
	_, _, err := l.resolve("admin@pi1")
	require.ErrorContains(t, err, "ssh -S none -o StrictHostKeyChecking=ask -o UserKnownHostsFile="+l.home+"/.ssh/known_hosts admin@pi1")
	assert.Zero(t, l.server.Logins.Load())
}

func TestResolveHosts_PinsTheKeyOfACertificateThatLacksTheAddress(t *testing.T) {
	t.Parallel()
	authority := sshserver.NewKey(t)
	l := newLaptop(t, "User admin\nHostKeyAlias pi1.example", func(l *laptop, host *sshserver.Config) {
		host.HostKeys = append(host.HostKeys, l.hostKey.Certify(t, authority, ssh.HostCert, "pi1.example"))
	})
	l.write("known_hosts", "@cert-authority *.example "+authority.Line)
	_, h, err := l.resolve("pi1")
	require.NoError(t, err)
	assert.Equal(t, "192.0.2.11 "+l.hostKey.Line, string(h.Trust.File()))
	connection, err := h.Login(t.Context(), "the key", l.userKey)
	require.NoError(t, err)
	connection.Close()
}

const throughJump = "Host pi1\nProxyJump jump\nHost *\nUser admin\nIdentityFile $HOME/.ssh/id_ed25519\nUserKnownHostsFile $HOME/.ssh/known_hosts"

func TestDialFromHere_IsForwardedBehindAJumpHost(t *testing.T) {
	t.Parallel()
	l := newLaptop(t, throughJump, nil)
	c, h, err := l.resolve("pi1")
	require.NoError(t, err)
	c.Dial = func(context.Context, string, string) (net.Conn, error) { return nil, syscall.EHOSTUNREACH }
	require.True(t, h.IsBehindJump())
	_, err = c.DialFromHere(t.Context(), h, "192.0.2.11:6443")
	require.ErrorIs(t, err, syscall.ECONNREFUSED)
	conn, err := c.DialFromHere(t.Context(), h, "192.0.2.11:22")
	require.NoError(t, err)
	require.NoError(t, conn.Close())
}

func TestResolveHosts_RefusesAServerBehindAJumpHostThatDoesNotForward(t *testing.T) {
	t.Parallel()
	l := newLaptop(t, "", func(_ *laptop, host *sshserver.Config) { host.Forward = nil })
	jump := sshserver.Config{
		Authorized: func(string, ssh.PublicKey) bool { return true }, HostKeys: []ssh.Signer{l.hostKey},
		Forward: func(string) (net.Conn, error) { return net.Dial("tcp", l.server.Address) },
	}.Start(t)
	l.write("config", strings.Replace(throughJump, "ProxyJump jump", "ProxyJump "+jump.Address, 1))
	_, _, err := l.resolve("pi1")
	require.ErrorIs(t, err, openssh.ErrProhibited)
	assert.ErrorContains(t, err, "nothing was changed")
	assert.ErrorContains(t, err, "set AllowTcpForwarding to local")
}

func TestChooseUser_FallsBackToRoot(t *testing.T) {
	t.Parallel()
	const needsPassword = "k3s-report: sudo sudo: a password is required\n"
	for name, tc := range map[string]struct{ accepted, sudoOutput, user, err string }{
		"both work":                 {accepted: "me root", user: "me"},
		"only root logs in":         {accepted: "root"},
		"only root has permissions": {accepted: "me root", sudoOutput: needsPassword},
		"sudo is the only obstacle": {
			accepted: "me", sudoOutput: needsPassword,
			err: `ssh -t me@pi1 "echo 'me ALL=(ALL) NOPASSWD: ALL' | sudo tee /etc/sudoers.d/zz-me"`,
		},
		"neither logs in": {err: "the logins as me and as root have failed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			var isSettled atomic.Bool
			l := newLaptop(t, "User admin", func(l *laptop, host *sshserver.Config) {
				host.Authorized = func(user string, _ ssh.PublicKey) bool { return user == "admin" || strings.Contains(tc.accepted, user) }
				host.Handle = func(command string, stdin io.Reader, stdout io.Writer) error {
					host := *l
					if isSettled.Load() {
						host.sudoOutput = tc.sudoOutput
					}
					return host.handle(command, stdin, stdout)
				}
			})
			_, h, err := l.resolve("pi1")
			require.NoError(t, err)
			isSettled.Store(true)
			h.Disconnect()
			err = h.chooseUser(t.Context(), []string{"me", ""})
			if tc.err != "" {
				require.ErrorContains(t, err, tc.err)
				return
			}
			require.NoError(t, err)
			assert.Equal(t, tc.user, h.Spec.User)
		})
	}
}

func TestUsersFor_PrefersTheNamedUserAndThenTheBackups(t *testing.T) {
	t.Parallel()
	recorded := &infrav1.KThreesSSHHost{Spec: infrav1.KThreesSSHHostSpec{Address: "192.0.2.11:22"}}
	c, b := &Client{ssh: &openssh.Client{}}, &files.Blueprint{Hosts: []*infrav1.KThreesSSHHost{recorded}}
	byDefault := hosts.Resolved{HasDefaultUser: true, Login: openssh.Login{User: "me"}}
	at := func(address, user string) *Host {
		return &Host{Name: "pi", Spec: infrav1.KThreesSSHHostSpec{Address: address, User: user}}
	}
	assert.Equal(t, []string{"admin"}, c.usersFor(at("192.0.2.11:22", "admin"), hosts.Resolved{}, b))
	assert.Equal(t, []string{""}, c.usersFor(at("192.0.2.11:22", ""), byDefault, b))
	assert.Equal(t, []string{"me", ""}, c.usersFor(at("192.0.2.12:22", ""), byDefault, b))
}

// printingLogin is a [hostops.Login] on which every script prints the same text.
type printingLogin string

func (l printingLogin) Run(string) (string, *refusal.Error)       { return string(l), nil }
func (l printingLogin) RunAsUser(string) (string, *refusal.Error) { return string(l), nil }

func TestChooseAddress_ReturnsAnAddressThatOtherHostsCanReach(t *testing.T) {
	t.Parallel()
	const source = "k3s-report: source 192.0.2.11\n"
	for printed, want := range map[string]string{
		"motd\nk3s-report: connection 10.0.0.1 5 10.0.0.5 2222\n" + source: "10.0.0.5:2222",
		"k3s-report: connection 127.0.0.1 5 127.0.0.1 22\n" + source:       "192.0.2.11:22",
		"k3s-report: connection fe80::1%eth0 5 fe80::2%eth0 22\n" + source: "192.0.2.11:22",
		"k3s-report: connection 2001:db8::1 5 2001:db8::5 22\n":            "[2001:db8::5]:22",
		"k3s-report: connection ::1 5 ::1 22\n":                            "",
		"k3s-report: connection \n":                                        "",
	} {
		found, refused := hostops.ReadLoginAddresses(printingLogin(printed))
		require.Nil(t, refused)
		assert.Equal(t, want, chooseAddress(found), printed)
	}
}

func TestSudoAdvice_HasTheCommandForEachCause(t *testing.T) {
	t.Parallel()
	const rule, file = "'a.b ALL=(ALL) NOPASSWD: ALL'", "/etc/sudoers.d/zz-a_b"
	for printed, want := range map[string]string{
		"k3s-report: sudo sudo: a password is required\n":                    `ssh -t pi1 "echo ` + rule + " | sudo tee " + file + `"`,
		"k3s-report: sudo sudo-rs: interactive authentication is required\n": "sudo needs a password",
		"k3s-report: sudo sudo: sorry, you must have a tty to run sudo\n":    `printf '%s\n' 'Defaults:a.b !requiretty' ` + rule + " | sudo tee " + file,
		"k3s-report: sudo a.b is not in the sudoers file.\n":                 "as root on the host: echo " + rule + " >" + file,
		"k3s-report: no-sudo\nk3s-report: install apk add sudo\n":            "apk add sudo && echo " + rule + " >" + file,
	} {
		assert.Contains(t, sudoAdvice(hostops.CheckSudo(printingLogin(printed)), "a.b", "ssh -t pi1"), want)
	}
	assert.Empty(t, sudoAdvice(hostops.Sudo{Output: "sudo: unable to resolve host pi1"}, "a.b", "ssh -t pi1"))
}
