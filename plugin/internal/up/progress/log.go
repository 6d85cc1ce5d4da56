package progress

import (
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"sync"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

const (
	// LogHeader begins the part of each command.
	LogHeader = "=== "

	// maxLogSize limits the earlier commands in a log, and also the output of one command.
	maxLogSize = 1 << 20
)

// Log is NAME.log. It keeps its text in memory until open is called, so that a refusal leaves no file. Its callers redact the
// text. It is safe for concurrent use, and nil discards everything.
type Log struct {
	mutex sync.Mutex
	Name  string

	// Streams are the command's own outputs, which the user may have redirected to the same file.
	Streams []io.Writer

	pending bytes.Buffer
	written int

	// file is nil until the log is opened, and stays so if that fails with err.
	file *os.File
	err  error
}

// ErrRedirected means that the log was not written, because the file already receives the command's output.
var ErrRedirected = errors.New("the command's output is redirected to it")

func (l *Log) write(text string) {
	if l == nil {
		return
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.written > maxLogSize {
		return
	}
	if l.written += len(text); l.written > maxLogSize {
		text = "The rest of this command's output is omitted.\n"
	}
	l.append(text)
}

func (l *Log) append(text string) {
	switch {
	case l.err != nil:
	case l.file == nil:
		l.pending.WriteString(text)
	default:
		_, l.err = l.file.WriteString(text)
	}
}

// Open creates the file or appends to it, unless that is done. A log that cannot be written does not fail the command.
func (l *Log) Open() {
	if l == nil {
		return
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.file != nil || l.err != nil {
		return
	}
	if l.err = l.prepare(); l.err == nil {
		l.file, l.err = os.OpenFile(l.Name, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o600)
	}
	l.append(l.pending.String())
	l.pending.Reset()
}

// prepare makes an existing file private, and removes the oldest commands from a large one.
func (l *Log) prepare() error {
	info, err := os.Lstat(l.Name)
	switch {
	case err != nil:
		return nil // Opening the file reports a lasting problem.
	case !info.Mode().IsRegular():
		return errors.New("it is not a regular file")
	case slices.ContainsFunc(l.Streams, func(stream io.Writer) bool { return isFile(stream, info) }):
		return ErrRedirected
	}
	if err := os.Chmod(l.Name, 0o600); err != nil || info.Size() <= maxLogSize {
		return err
	}
	content, err := os.ReadFile(l.Name)
	if err != nil {
		return err
	}
	// Text before the first header is not from this command, and stays.
	first := bytes.Index(append([]byte("\n"), content...), []byte("\n"+LogHeader))
	if first < 0 {
		return nil
	}
	newer := content[max(first, len(content)-maxLogSize/2):]
	if next := bytes.Index(newer, []byte("\n"+LogHeader)); next >= 0 {
		return output.ReplaceFile(l.Name, slices.Concat(content[:first], newer[next+1:]))
	}
	return output.ReplaceFile(l.Name, content[:first])
}

func isFile(stream io.Writer, info os.FileInfo) bool {
	file, isFile := stream.(*os.File)
	if !isFile {
		return false
	}
	other, err := file.Stat()
	return err == nil && os.SameFile(info, other)
}

// Hint returns a line that names the log in an error, or "" if it is not being written.
func (l *Log) Hint() string {
	if l == nil {
		return ""
	}
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if l.file == nil || l.err != nil {
		return ""
	}
	return "\nThe log is in " + l.Name
}

// Close appends the command's error, which may be nil, and returns the log's own.
func (l *Log) Close(failure error) error {
	l.mutex.Lock()
	defer l.mutex.Unlock()
	if failure != nil {
		l.append("Error: " + failure.Error() + "\n")
	}
	if l.file == nil {
		return l.err
	}
	return errors.Join(l.err, l.file.Close())
}
