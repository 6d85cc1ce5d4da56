package access

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"time"

	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/internal/remote/sshclient"
	"github.com/capk3s/capk3s/plugin/internal/command/hosts"
	"github.com/capk3s/capk3s/plugin/internal/openssh"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// The system's ssh makes the user's logins. This process makes those with the cluster's key, as the operator does, so that key is never
// on disk. It also makes the user's logins with --ssh-key, and on a computer without ssh. Behind a jump host, it has no connection of
// its own: ssh logs in, and the host forwards the other connections.

// userLogin is the way in which ssh reaches a host. It does not change, so copies of the host share it.
type userLogin struct {
	client *openssh.Client

	// settings lacks the user and the host keys, which the host has.
	settings openssh.Login

	// route has the servers that can forward a connection if this host does not.
	route *apiRoute
}

// StartSSH prepares the logins of ssh. They do not prompt once the command is interrupted.
func (c *Client) StartSSH(ctx context.Context) {
	if c.Terminal == nil {
		return
	}
	client, err := openssh.New(c.Home, func() *os.File {
		if ctx.Err() != nil {
			return nil
		}
		return c.Terminal()
	})
	if err != nil && !errors.Is(err, openssh.ErrUnavailable) {
		c.Progress.Warn("the command logs in without ssh: %v", err)
	}
	c.ssh = client
}

func (c *Client) resolver() hosts.Resolver {
	c.route.readDestinations.Do(func() { c.route.destinations = c.Files.RecordedDestinations() })
	return hosts.Resolver{Home: c.Home, Warnings: c.Progress, UsesSSH: c.ssh != nil, Destinations: c.route.destinations}
}

// configTimeout limits "ssh -G", which runs the commands of "Match exec".
const configTimeout = 30 * time.Second

// knownLogin returns the settings of ssh for a host from a file. They have no host if ssh cannot be used.
func (c *Client) knownLogin(h *Host, hostPort string) openssh.Login {
	withoutSSH := openssh.Login{ConfiguredKeys: hosts.Resolver{Home: c.Home}.DefaultKeyFiles()}
	if c.ssh == nil {
		return withoutSSH
	}
	ctx, cancel := context.WithTimeout(context.Background(), configTimeout)
	defer cancel()
	settings, err := c.resolver().LoginFor(ctx, c.ssh.ConfigFile(), h.Name, files.UserOf(h.Spec), hostPort)
	if err != nil {
		c.Progress.Say(h.Name, "Warning: the SSH configuration is ignored: %v", err)
		return withoutSSH
	}
	if h.Trust.HasAuthority() {
		// The authority also vouches for other hosts, to which the alias may lead by now.
		settings.KeyAlias, _, _ = net.SplitHostPort(hostPort)
	}
	return settings
}

// addUserLogin gives a host either the login of ssh, or the user's keys.
func (c *Client) addUserLogin(h *Host, settings openssh.Login) {
	hasNamedKey := c.keys.named != nil
	if c.ssh == nil || settings.Host == "" || (hasNamedKey && settings.Jump == "") {
		h.Signers = c.keys.forHost(settings.ConfiguredKeys)
		return
	}
	c.useSSH(h, settings)
}

func (c *Client) useSSH(h *Host, settings openssh.Login) {
	// A key from a pipe cannot be read again.
	if info, err := os.Stat(c.KeyFile); err == nil && info.Mode().IsRegular() {
		settings.KeyFile = c.KeyFile
	}
	h.userLogin = &userLogin{client: c.ssh, settings: settings, route: &c.route}
}

// IsBehindJump reports whether ssh reaches the host with ProxyJump or ProxyCommand.
func (h *Host) IsBehindJump() bool { return h.userLogin != nil && h.userLogin.settings.Jump != "" }

// SecondLogin returns a copy of the host that a different goroutine may use. The copy never prompts, and the caller disconnects it.
// Call this method before that goroutine starts, or at least while no operation of the host is running.
func (h *Host) SecondLogin() *Host {
	second := *h
	second.Connection = nil
	second.Signers = slices.Clone(h.Signers)
	second.neverPrompts = true
	return &second
}

// sshSettings is for a host with a userLogin.
func (h *Host) sshSettings() openssh.Login {
	settings := h.userLogin.settings
	settings.User = cmp.Or(h.Spec.User, "root")
	settings.KnownHosts = h.Trust.FileForAnyName()
	settings.MayPrompt = !h.neverPrompts
	return settings
}

// sshCommand returns a command line of ssh for the user. options precede the destination.
func (h *Host) sshCommand(options ...string) string {
	var settings openssh.Login
	if h.userLogin != nil {
		settings = h.userLogin.settings
	} else {
		settings.Host, settings.Port = splitDestination(cmp.Or(h.Destination, h.Spec.Address))
	}
	settings.User = cmp.Or(h.Spec.User, "root")
	return output.ShellWords(slices.Concat([]string{"ssh"}, options, settings.Arguments())...)
}

func splitDestination(destination string) (host, port string) {
	if host, port, err := net.SplitHostPort(destination); err == nil {
		return host, port
	}
	return destination, ""
}

// connect prefers the cluster's keys, which need neither a prompt nor an agent.
func (h *Host) connect(ctx context.Context) (*sshclient.Connection, error) {
	if h.userLogin == nil || (len(h.Signers) > 0 && !h.IsBehindJump()) {
		connection, err := h.Login(ctx, "your SSH keys", h.Signers...)
		if !isRefusal(err) || (h.userLogin == nil && h.loginFailure == nil) {
			return connection, err
		}
	}
	if h.loginFailure != nil {
		return nil, h.loginFailure
	}
	return h.loginWithSSH(ctx)
}

func (h *Host) loginWithSSH(ctx context.Context) (*sshclient.Connection, error) {
	target, err := sshclient.NewUserTarget(&h.Spec, h.Trust, "")
	if err != nil {
		return nil, err
	}
	client, err := h.userLogin.client.Connect(ctx, h.sshSettings())
	if failed, isLogin := errors.AsType[*openssh.Error](err); isLogin {
		return nil, &loginError{reason: failed.Reason, message: failed.Message, needsUser: failed.NeedsUser}
	}
	if err != nil {
		return nil, err
	}
	return target.Attach(ctx, client), nil
}

// Login logs in without ssh. keys names the signers in messages.
func (h *Host) Login(ctx context.Context, keys string, signers ...ssh.Signer) (*sshclient.Connection, error) {
	if len(signers) == 0 {
		return nil, errors.New("no SSH key was found. Add yours to ssh-agent with ssh-add, or name it with --ssh-key")
	}
	target, err := h.target(keys, signers...)
	if err != nil {
		return nil, err
	}
	connection, refused := target.Connect(ctx)
	if refused != nil {
		return nil, &loginError{reason: refused.Reason, message: refused.Message}
	}
	return connection, nil
}

func (h *Host) target(keys string, signers ...ssh.Signer) (*sshclient.Target, error) {
	target, err := sshclient.NewUserTarget(&h.Spec, h.Trust, keys, signers...)
	target.Dial = h.Dial
	if h.IsBehindJump() {
		target.Dial = func(ctx context.Context, _, _ string) (net.Conn, error) { return h.dialOwnSSHPort(ctx) }
	}
	return target, err
}

// dialOwnSSHPort connects to a host behind a jump host at the address that the operator uses. Only the servers must allow forwarding.
func (h *Host) dialOwnSSHPort(ctx context.Context) (net.Conn, error) {
	conn, err := h.forward(ctx, h.Spec.Address)
	if errors.Is(err, openssh.ErrProhibited) && !h.Server && h.userLogin.route.isForwarded() {
		return h.userLogin.route.forward(ctx, h.Spec.Address)
	}
	return conn, err
}

// forward lets a host with a userLogin connect to HOST:PORT. It is safe for concurrent use.
func (h *Host) forward(ctx context.Context, address string) (net.Conn, error) {
	conn, err := h.userLogin.client.Dial(ctx, h.sshSettings(), address)
	if errors.Is(err, openssh.ErrProhibited) {
		return nil, fmt.Errorf("%w, which a host behind a jump host must allow. In its /etc/ssh/sshd_config, set AllowTcpForwarding to local, remove "+
			"DisableForwarding and PermitOpen, and reload sshd. Your line in authorized_keys must have neither restrict nor no-port-forwarding", err)
	}
	return conn, err
}

// loginError has the reason of a condition, which its message omits.
type loginError struct {
	reason, message string

	// needsUser is true if a login with prompts may succeed.
	needsUser bool
}

func (e *loginError) Error() string { return e.message }

// isRefusal reports whether a verified host has refused a login.
func isRefusal(err error) bool {
	failed, isLogin := errors.AsType[*loginError](err)
	return isLogin && failed.reason == infrav1.LoginFailedReason
}

// RefusesAll reports whether an error proves that the host accepts none of the public keys.
func (h *Host) RefusesAll(err error, keys []string) bool {
	wasNotTried := func(key string) bool {
		return !slices.ContainsFunc(h.Signers, func(signer ssh.Signer) bool { return hostops.KeyText(signer.PublicKey()) == key })
	}
	return isRefusal(err) && !h.IsBehindJump() && !slices.ContainsFunc(keys, wasNotTried)
}
