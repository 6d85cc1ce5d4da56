package sshclient

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"strings"
	"sync/atomic"
	"time"

	"golang.org/x/crypto/ssh"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// sudoCommand runs the standard input as root, but not through sudo's own input, which the option log_input records. The root shell
// opens the pipe of its parent instead. cat turns the input into a pipe, and the last command keeps the parent from being replaced.
const sudoCommand = `cat | sh -c 'exec 3<&0 </dev/null; sudo -n sh /proc/$$/fd/3; exit $?'`

// Connection is a login to a host. After an error, it may be unusable.
type Connection struct {
	target *Target
	cancel context.CancelFunc

	// run returns the error of [runSession].
	run func(command string, stdin io.Reader, stdout, stderr io.Writer) error

	// remaining is the number of bytes that the host may still send.
	remaining *atomic.Int64
}

// Close ends the login.
func (c *Connection) Close() { c.cancel() }

// Run runs a shell script as root, and returns its standard output. The script must report its own failures there, and exit with 0.
func (c *Connection) Run(script string) (string, *refusal.Error) {
	if c.target.user == "root" {
		return c.RunAsUser(script)
	}
	return c.runScript(sudoCommand, script)
}

// RunAsUser is like [Connection.Run], without sudo.
func (c *Connection) RunAsUser(script string) (string, *refusal.Error) {
	return c.runScript("sh -s", script)
}

func (c *Connection) runScript(command, script string) (string, *refusal.Error) {
	deadline := time.AfterFunc(scriptTimeout, c.cancel)
	defer deadline.Stop()
	// The shell reads a compound command to its end before it runs any part, so a truncated script does nothing. Unlike an argument, the
	// standard input does not appear in the process list.
	var output strings.Builder
	if refused := c.execute(command, strings.NewReader("{\n"+script+"\n} </dev/null\n"), &output, script); refused != nil {
		return "", refused
	}
	return output.String(), nil
}

// execute quotes no part of secret in its errors. It quotes the standard output only if that is a [strings.Builder].
func (c *Connection) execute(command string, stdin io.Reader, stdout io.Writer, secret string) *refusal.Error {
	t := c.target
	var stderr bytes.Buffer
	err := c.run(command, stdin, stdout, &stderr)
	if errors.Is(err, errNoSession) {
		return t.unreachable(err.Error())
	}
	if exit, found := errors.AsType[*ssh.ExitError](err); found {
		said := lastWords(stderr.String(), secret)
		if output, isText := stdout.(*strings.Builder); isText {
			said = cmp.Or(said, lastWords(output.String(), secret))
		}
		return refusal.New(infrav1.LoginFailedReason, "The shell of user %s ended with status %d on %s%s. The user needs a shell and a password "+
			"that has not expired. Unless it is root, it also needs sudo without a password or a terminal", t.user, exit.ExitStatus(), t.hostPort, said)
	}
	if err != nil {
		return t.unreachable("the session was interrupted, timed out or sent too much output")
	}
	return nil
}

var errNoSession = errors.New("the host did not open a session")

// runSession closes the session when ctx ends.
func runSession(ctx context.Context, client *ssh.Client, command string, stdin io.Reader, stdout, stderr io.Writer) error {
	session, err := client.NewSession()
	if err != nil {
		return errNoSession
	}
	defer session.Close()
	if err := ctx.Err(); err != nil {
		return err
	}
	defer context.AfterFunc(ctx, func() { _ = session.Close() })()
	session.Stdin, session.Stdout, session.Stderr = stdin, stdout, stderr
	return session.Run(command)
}
