// Package openssh logs in to hosts with the system's ssh, which knows the user's agents, certificates, security keys and jump hosts.
//
// ssh only authenticates, and holds the connection as a ControlMaster. Commands and forwarded connections use its control socket in
// proxy mode, in which ssh relays the SSH connection protocol. The user's settings for sessions therefore do not apply to them.
package openssh

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"

	"golang.org/x/crypto/ssh"
)

// maxLogins stays below the ten unauthenticated connections from which sshd drops new ones, because all may pass one jump host.
const maxLogins = 8

// Client keeps one ssh process for each login until it is closed. It is safe for concurrent use.
type Client struct {
	binary, home, directory string

	// terminal returns a file that the caller closes, or nil if the user cannot be prompted.
	terminal func() *os.File

	// logins and prompts are semaphores.
	logins, prompts chan struct{}

	supportedOptions func() []string

	mutex    sync.Mutex
	slots    map[string]*slot
	jumps    map[string]*jump
	isClosed bool
}

// slot holds the process of one login.
type slot struct {
	// path is the prefix of the login's files.
	path string

	// lock guards the following fields. It is a channel, so that waiting ends with a context.
	lock chan struct{}

	// master is nil before the first successful login.
	master *master

	// needsUser is true once a login has failed for a reason that a prompt can remove.
	needsUser bool
}

// ErrUnavailable means that this computer has no ssh that can share a connection.
var ErrUnavailable = errors.New("ssh is not available")

// New returns a client that reads the configuration in a home directory. terminal is usually [OpenTerminal].
func New(home string, terminal func() *os.File) (*Client, error) {
	binary, err := exec.LookPath("ssh")
	if err != nil || !hasControlSockets {
		return nil, ErrUnavailable
	}
	directory, err := makeSocketDirectory()
	if err != nil {
		return nil, fmt.Errorf("creating a directory for ssh: %w", err)
	}
	c := &Client{
		binary: binary, home: home, directory: directory, terminal: terminal,
		logins: make(chan struct{}, maxLogins), prompts: make(chan struct{}, 1), slots: map[string]*slot{}, jumps: map[string]*jump{},
	}
	c.supportedOptions = sync.OnceValue(c.findSupportedOptions)
	// Unlike an option on the command line, a file also applies to the ssh that ProxyJump starts.
	err = errors.Join(os.WriteFile(c.ConfigFile(), []byte(Config(home)), 0o600), os.WriteFile(c.batchConfigFile(), []byte("BatchMode yes\n"+Config(home)), 0o600))
	if err != nil {
		c.Close()
		return nil, fmt.Errorf("writing a configuration for ssh: %w", err)
	}
	return c, nil
}

// Config returns a configuration that includes the files that ssh reads for a user with a home directory.
func Config(home string) string {
	return fmt.Sprintf("Include \"%s\"\nInclude /etc/ssh/ssh_config\n", filepath.Join(home, ".ssh", "config"))
}

// ConfigFile returns a file with the result of [Config].
func (c *Client) ConfigFile() string { return filepath.Join(c.directory, "config") }

func (c *Client) batchConfigFile() string { return filepath.Join(c.directory, "batch-config") }

// usableParent matches a path in which ssh expands nothing, and which leaves room for a socket's name. macOS allows 104 bytes in all.
var usableParent = regexp.MustCompile(`^/[a-zA-Z0-9/._-]{0,54}$`)

func makeSocketDirectory() (string, error) {
	parent := os.TempDir()
	if !usableParent.MatchString(parent) {
		parent = "/tmp"
	}
	return os.MkdirTemp(parent, "k3s-ssh")
}

// HasTerminal reports whether a login can prompt the user.
func (c *Client) HasTerminal() bool {
	terminal := c.terminal()
	if terminal != nil {
		_ = terminal.Close()
	}
	return terminal != nil
}

// Close ends all processes, and deletes their files.
func (c *Client) Close() {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	c.isClosed = true
	for _, s := range c.slots {
		select {
		case s.lock <- struct{}{}:
			if s.master != nil {
				s.master.stop()
			}
			<-s.lock
		default: // A login that is still running ends with its context, or with this process.
		}
	}
	_ = os.RemoveAll(c.directory) // It has no secrets.
}

// Connect returns the client of a login, which all callers share and none may close. It logs in unless an earlier process is still
// connected. The error of a failed login is an [*Error].
func (c *Client) Connect(ctx context.Context, login Login) (*ssh.Client, error) {
	m, err := c.masterFor(ctx, login)
	if err != nil {
		return nil, err
	}
	return m.client, nil
}

func (c *Client) slotFor(login Login) (*slot, error) {
	c.mutex.Lock()
	defer c.mutex.Unlock()
	if c.isClosed {
		return nil, net.ErrClosed
	}
	key := fmt.Sprintf("%q %q", login.arguments(), login.KnownHosts)
	if c.slots[key] == nil {
		c.slots[key] = &slot{path: filepath.Join(c.directory, strconv.Itoa(len(c.slots))), lock: make(chan struct{}, 1)}
	}
	return c.slots[key], nil
}

// masterFor first logs in without a terminal, so that hosts that need no prompt, and hosts that are down, do not wait for each other.
func (c *Client) masterFor(ctx context.Context, login Login) (*master, error) {
	s, err := c.slotFor(login)
	if err != nil {
		return nil, err
	}
	if err := acquire(ctx, s.lock); err != nil {
		return nil, err
	}
	defer func() { <-s.lock }()
	if s.master != nil && s.master.isConnected() {
		return s.master, nil
	}
	if s.master != nil {
		s.master.stop()
	}
	terminal := c.terminal()
	if terminal != nil {
		defer terminal.Close()
	}
	mayPrompt := terminal != nil && login.MayPrompt
	// ssh asks for a touch only on a terminal, and a security key serves one login at a time.
	needsTouch := terminal != nil && login.hasSecurityKey()
	if needsTouch && !mayPrompt {
		return nil, login.needsTouchError()
	}
	if promptsAtOnce := needsTouch || (mayPrompt && s.needsUser); !promptsAtOnce {
		s.master, err = c.startSilently(ctx, login, s.path)
		failed, _ := errors.AsType[*Error](err)
		s.needsUser = failed != nil && failed.NeedsUser
		if !s.needsUser || !mayPrompt {
			return s.master, err
		}
	}
	s.master, err = c.start(ctx, login, s.path, terminal)
	return s.master, err
}

func acquire(ctx context.Context, semaphore chan<- struct{}) error {
	select {
	case semaphore <- struct{}{}:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
