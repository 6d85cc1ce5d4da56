package openssh

import (
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"slices"
	"syscall"
	"time"

	"golang.org/x/crypto/ssh"
)

const (
	// batchTimeout limits a login without prompts. It allows for an agent that waits for a confirmation.
	batchTimeout = time.Minute

	// ssh's own timeout includes the login to a jump host, where the user may have to type. sshd waits for two minutes by default.
	batchConnectTimeout  = "ConnectTimeout=30"
	promptConnectTimeout = "ConnectTimeout=120"

	socketPollInterval = 5 * time.Millisecond
	stopTimeout        = 2 * time.Second
)

// lifeline is a script that becomes its arguments, and is terminated if its standard input ends without a line. That also happens if
// this process is killed.
const lifeline = `exec 3<&0 </dev/null; { read -r _ <&3 || kill $$; } >/dev/null 2>&1 & exec "$@" 3<&-`

// master is an ssh process that has logged in.
type master struct {
	socket  string
	process *os.Process
	exited  chan struct{}

	// client is the only connection to the socket, because ssh exits if one is closed while it has a channel.
	client *ssh.Client

	// disconnected is closed when that connection has ended.
	disconnected chan struct{}
}

// start logs in. It prompts on the terminal, unless that is nil. path is the prefix of the files that it writes.
func (c *Client) start(ctx context.Context, login Login, path string, terminal *os.File) (*master, error) {
	turn := c.logins
	if terminal != nil {
		turn = c.prompts
	}
	if err := acquire(ctx, turn); err != nil {
		return nil, err
	}
	defer func() { <-turn }()
	_ = os.Remove(path) // A process that was killed has left its socket.
	if err := os.WriteFile(path+".keys", []byte(login.KnownHosts), 0o600); err != nil {
		return nil, err
	}
	log, err := os.Create(path + ".log")
	if err != nil {
		return nil, err
	}
	defer log.Close()
	var timeout <-chan time.Time
	if terminal == nil {
		timeout = time.After(batchTimeout)
	} else {
		fmt.Fprintf(terminal, "Logging in to %s with ssh\n", login.destination())
	}
	m, err := launch(c.command(login, path, log, terminal), path)
	if err != nil {
		return nil, fmt.Errorf("starting ssh: %w", err)
	}
	if m.awaitSocket(ctx, timeout) {
		if m.connect() != nil {
			m.stop()
			return nil, login.lostError()
		}
		return m, nil
	}
	timedOut := m.isRunning()
	m.stop()
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	printed, _ := os.ReadFile(log.Name()) // The error then quotes nothing.
	return nil, login.explain(string(printed), timedOut, terminal != nil)
}

func (c *Client) command(login Login, path string, log, terminal *os.File) *exec.Cmd {
	arguments := []string{"-F", c.batchConfigFile(), "-o", batchConnectTimeout}
	if terminal != nil {
		arguments = []string{"-F", c.ConfigFile(), "-o", promptConnectTimeout, "-E", log.Name()}
	}
	for _, option := range slices.Concat(fixedOptions, c.supportedOptions(), []string{"ControlPath=" + path, "UserKnownHostsFile=" + path + ".keys"}) {
		arguments = append(arguments, "-o", option)
	}
	cmd := exec.Command("/bin/sh", slices.Concat([]string{"-c", lifeline, "sh", c.binary, "-N"}, arguments, c.keysInHome(login), login.arguments())...)
	if terminal != nil {
		cmd.Stderr = terminal
		return cmd
	}
	// BatchMode does not reach an ssh in a ProxyCommand. Without a terminal and a helper, that cannot prompt either.
	cmd.Stderr = log
	cmd.Env = append(os.Environ(), "SSH_ASKPASS_REQUIRE=never")
	detach(cmd)
	return cmd
}

func launch(cmd *exec.Cmd, socket string) (*master, error) {
	theirs, ours, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	defer theirs.Close()
	cmd.Stdin = theirs
	if err := cmd.Start(); err != nil {
		return nil, errors.Join(err, ours.Close())
	}
	m := &master{socket: socket, process: cmd.Process, exited: make(chan struct{})}
	go func() {
		_ = cmd.Wait() // The log has the cause.
		_, _ = ours.WriteString("\n")
		_ = ours.Close()
		close(m.exited)
	}()
	return m, nil
}

// awaitSocket reports whether the login has succeeded. ssh creates the socket only then.
func (m *master) awaitSocket(ctx context.Context, timeout <-chan time.Time) bool {
	for {
		if _, err := os.Stat(m.socket); err == nil {
			return true
		}
		select {
		case <-time.After(socketPollInterval):
		case <-m.exited:
			return false
		case <-timeout:
			return false
		case <-ctx.Done():
			return false
		}
	}
}

func (m *master) isRunning() bool { return !isClosed(m.exited) }

func (m *master) isConnected() bool { return m.isRunning() && !isClosed(m.disconnected) }

func isClosed(channel <-chan struct{}) bool {
	select {
	case <-channel:
		return true
	default:
		return false
	}
}

// stop first sends a signal that lets ssh restore the terminal during a prompt.
func (m *master) stop() {
	_ = m.process.Signal(syscall.SIGTERM) // It may have exited.
	select {
	case <-m.exited:
	case <-time.After(stopTimeout):
		_ = m.process.Kill()
		<-m.exited
	}
}

func (m *master) connect() error {
	conn, err := net.Dial("unix", m.socket)
	if err != nil {
		return err
	}
	connection, channels, requests, err := ssh.NewControlClientConn(conn)
	if err != nil {
		return errors.Join(err, conn.Close())
	}
	m.client = ssh.NewClient(connection, channels, requests)
	m.disconnected = make(chan struct{})
	go func() {
		_ = m.client.Wait() // The next login reports a lasting cause.
		close(m.disconnected)
	}()
	return nil
}
