package sshclient

import (
	"bytes"
	"io"
	"regexp"
	"strings"
	"time"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/pkg/refusal"
)

var plainPath = regexp.MustCompile(`^/[a-zA-Z0-9/._-]+$`)

func checkPath(path string) *refusal.Error {
	if !plainPath.MatchString(path) {
		return refusal.New(infrav1.UnsupportedReason, "The path %q has characters that a shell would interpret", path)
	}
	return nil
}

// Upload writes a file that only root can read, into an existing directory. It has no time limit while the host accepts data. A file
// can be incomplete without an error, so verify it.
func (c *Connection) Upload(path string, content io.Reader) *refusal.Error {
	if refused := checkPath(path); refused != nil {
		return refused
	}
	command := `sh -c 'umask 077; cat >` + path + `'`
	if c.target.user != "root" {
		command = `cat | sh -c 'exec 3<&0 </dev/null; sudo -n sh -c "umask 077; cat /proc/$$/fd/3 >` + path + `"; exit $?'`
	}
	deadline := time.AfterFunc(scriptTimeout, c.cancel)
	defer deadline.Stop()
	return c.execute(command, extendingReader{content, deadline}, &strings.Builder{}, "")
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

// startOfFile precedes the content of a download, because the user's login scripts may print first.
const startOfFile = "capk3s-start-of-file\n"

// Download copies a file that root can read. It has no time limit while the host sends data. A file can be incomplete without an
// error, so verify it. If the writer fails, the connection is closed, and that error is returned.
func (c *Connection) Download(path string, to io.Writer) error {
	if refused := checkPath(path); refused != nil {
		return refused
	}
	command := "cat " + path
	if c.target.user != "root" {
		// The content bypasses sudo's own output, which the option log_output records.
		command = `sh -c 'exec 3>&1 >/dev/null; sudo -n sh -c "cat ` + path + ` >/proc/$$/fd/3"; exit $?' | cat`
	}
	deadline := time.AfterFunc(scriptTimeout, c.cancel)
	defer deadline.Stop()
	received := &download{connection: c, deadline: deadline, to: to}
	refused := c.execute("echo "+strings.TrimSpace(startOfFile)+"; "+command, nil, received, "")
	if received.err == nil && refused != nil {
		return refused
	}
	return received.err
}

// download receives the output of [Connection.Download].
type download struct {
	connection *Connection
	deadline   *time.Timer
	to         io.Writer

	// skipped has the output until the file has started.
	skipped []byte
	started bool
	err     error
}

// Write implements [io.Writer].
func (d *download) Write(p []byte) (int, error) {
	content := p
	if !d.started {
		d.skipped = append(d.skipped, p...)
		if _, content, d.started = bytes.Cut(d.skipped, []byte(startOfFile)); !d.started {
			return len(p), nil
		}
	}
	d.deadline.Reset(scriptTimeout)
	// The file does not count toward the connection's limit. The factor allows for the protocol's overhead.
	d.connection.remaining.Add(2 * int64(len(content)))
	if _, d.err = d.to.Write(content); d.err != nil {
		d.connection.Close()
		return 0, d.err
	}
	return len(p), nil
}
