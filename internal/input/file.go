package input

import (
	"bufio"
	"errors"
	"fmt"
	"io"
	"os"
)

// Stdin is the file name that stands for the standard input.
const Stdin = "-"

// These limits keep the plugin within 1 GB of memory. Update the documentation if you change them.
const (
	// MaxKeyFile limits the size of a file that contains a passphrase, private keys or public keys.
	MaxKeyFile = 1 << 20

	// MaxManifests limits the total size of the manifests that one command reads.
	MaxManifests = 16 << 20

	// MaxBackup limits the size of a backup. Backups are streamed, so they need not fit in memory.
	MaxBackup = 256 << 20

	// MaxObjects limits the number of objects in the manifests of one command, and in a backup.
	MaxObjects = 50_000

	// MaxValues limits the number of values in one document; see [CountValues].
	MaxValues = 100_000
)

// headSize is the number of bytes read to detect a file's format. It allows for leading blank lines.
const headSize = 4096

// TooLargeError reports a file that exceeds its size limit.
type TooLargeError struct {
	// Name is the name of the file, as [DisplayName] returns it.
	Name string

	// Limit is the size limit in bytes.
	Limit int64
}

// Error names the file and the limit.
func (e *TooLargeError) Error() string {
	return fmt.Sprintf("%s is larger than the limit of %d MiB", e.Name, e.Limit>>20)
}

// DisplayName returns the name of a file for messages.
func DisplayName(name string) string {
	if name == Stdin {
		return "standard input"
	}
	return name
}

// File is an open file, pipe or device with a size limit.
type File struct {
	name   string
	limit  int64
	stream *bufio.Reader

	// opened is the file that [Open] opened and [File.Close] must close. It is nil for standard input, which the caller owns.
	opened *os.File

	// regular is a seekable file with the input's content: either the input file itself, or a temporary copy if the input is a
	// pipe. For a pipe, it is nil until [File.Reader] is first called.
	regular *os.File
}

// Open opens a file, or stdin for the name [Stdin]. A regular file above the limit gives a [*TooLargeError] without being read.
func Open(name string, stdin io.Reader, limit int64) (*File, error) {
	f := &File{name: DisplayName(name), limit: limit}
	if name != Stdin {
		if err := f.open(name); err != nil {
			return nil, err
		}
		stdin = f.opened
	}
	f.stream = bufio.NewReaderSize(io.LimitReader(stdin, limit+1), headSize)
	return f, nil
}

func (f *File) open(name string) (err error) {
	if f.opened, err = os.Open(name); err != nil {
		return err
	}
	info, err := f.opened.Stat()
	switch {
	case err != nil:
	case info.IsDir():
		err = fmt.Errorf("%s is a directory, not a file", name)
	case info.Mode().IsRegular() && info.Size() > f.limit:
		err = &TooLargeError{Name: f.name, Limit: f.limit}
	case info.Mode().IsRegular():
		f.regular = f.opened
	}
	if err != nil {
		f.Close()
	}
	return err
}

// Read returns the bytes of a file. It reads at most one byte more than the limit, and then returns a [*TooLargeError].
func Read(name string, stdin io.Reader, limit int64) ([]byte, error) {
	f, err := Open(name, stdin, limit)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	content, err := io.ReadAll(f.stream)
	if err != nil {
		return nil, err
	}
	if int64(len(content)) > limit {
		return nil, &TooLargeError{Name: f.name, Limit: limit}
	}
	return content, nil
}

// Head returns the first bytes of the file. Call it before [File.Reader].
func (f *File) Head() ([]byte, error) {
	head, err := f.stream.Peek(headSize)
	if errors.Is(err, io.EOF) {
		err = nil
	}
	return head, err
}

// Reader returns a new reader that starts at the beginning of the file. Use it only for encrypted content, because input from a
// pipe is first copied to a temporary file on disk.
func (f *File) Reader() (io.Reader, error) {
	if f.regular == nil {
		if err := f.spool(); err != nil {
			return nil, err
		}
	}
	return io.NewSectionReader(f.regular, 0, f.limit), nil
}

func (f *File) spool() (err error) {
	if f.regular, err = os.CreateTemp("", "clusterctl-k3s-"); err != nil {
		return fmt.Errorf("copying %s to a temporary file: %w", f.name, err)
	}
	size, err := io.Copy(f.regular, f.stream)
	if err != nil {
		return fmt.Errorf("copying %s to a temporary file: %w", f.name, err)
	}
	if size > f.limit {
		return &TooLargeError{Name: f.name, Limit: f.limit}
	}
	return nil
}

// Close closes the file and deletes its temporary copy.
func (f *File) Close() {
	if f.regular != nil && f.regular != f.opened {
		_ = f.regular.Close()
		_ = os.Remove(f.regular.Name())
	}
	if f.opened != nil {
		_ = f.opened.Close() // Closing a read-only file cannot lose data.
	}
}

// CountValues estimates the number of values in a YAML or JSON document by counting punctuation. Use it to reject a document
// before parsing it. A size limit alone is not enough, because even a one-byte value takes hundreds of bytes of memory once
// decoded.
func CountValues(document []byte) int {
	count := 0
	for i, b := range document {
		switch b {
		case ':', ',', '[', '{', '?':
			count++
		case '-':
			if i+1 == len(document) || document[i+1] <= ' ' {
				count++
			}
		}
	}
	return count
}
