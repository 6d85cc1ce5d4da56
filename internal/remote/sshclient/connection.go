package sshclient

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"io"
	"regexp"
	"strings"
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
	client *ssh.Client
	cancel context.CancelFunc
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
	return c.execute(command, strings.NewReader("{\n"+script+"\n} </dev/null\n"), script)
}

var plainPath = regexp.MustCompile(`^/[a-zA-Z0-9/._-]+$`)

// Upload writes a file that only root can read, into an existing directory. It has no time limit while the host accepts data. A file
// can be incomplete without an error, so verify it.
func (c *Connection) Upload(path string, content io.Reader) *refusal.Error {
	if !plainPath.MatchString(path) {
		return refusal.New(infrav1.UnsupportedReason, "The path %q has characters that a shell would interpret", path)
	}
	command := `sh -c 'umask 077; cat >` + path + `'`
	if c.target.user != "root" {
		command = `cat | sh -c 'exec 3<&0 </dev/null; sudo -n sh -c "umask 077; cat /proc/$$/fd/3 >` + path + `"; exit $?'`
	}
	deadline := time.AfterFunc(scriptTimeout, c.cancel)
	defer deadline.Stop()
	_, refused := c.execute(command, extendingReader{content, deadline}, "")
	return refused
}

// extendingReader postpones a deadline at each read.
type extendingReader struct {
	reader   io.Reader
	deadline *time.Timer
}

// Read implements [io.Reader].
func (r extendingReader) Read(p []byte) (int, error) {
	r.deadline.Reset(scriptTimeout)
	return r.reader.Read(p)
}

// execute quotes no part of secret in its errors.
func (c *Connection) execute(command string, stdin io.Reader, secret string) (string, *refusal.Error) {
	t := c.target
	session, err := c.client.NewSession()
	if err != nil {
		return "", t.unreachable("the host did not open a session")
	}
	defer session.Close()
	var stderr bytes.Buffer
	session.Stdin, session.Stderr = stdin, &stderr
	output, err := session.Output(command)
	if exit, found := errors.AsType[*ssh.ExitError](err); found {
		said := cmp.Or(lastWords(stderr.String(), secret), lastWords(string(output), secret))
		return "", refusal.New(infrav1.LoginFailedReason, "The shell of user %s ended with status %d on %s%s. The user needs a shell and a password "+
			"that has not expired. Unless it is root, it also needs sudo without a password or a terminal", t.user, exit.ExitStatus(), t.hostPort, said)
	}
	if err != nil {
		return "", t.unreachable("the session was interrupted, timed out or sent too much output")
	}
	return string(output), nil
}
