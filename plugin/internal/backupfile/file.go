// Package backupfile reads the plugin's backups: a JSON list of objects encrypted with age, in binary form or ASCII armor. The file is
// streamed, so memory use does not depend on its size. Unlike age's errors, the errors of this package never quote the file or a key.
package backupfile

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"io"
	"math"
	"runtime"
	"strings"

	"filippo.io/age"
	"filippo.io/age/armor"

	"github.com/capk3s/capk3s/internal/input"
)

const (
	binaryIntro = "age-encryption.org/"

	// maxWorkFactor limits scrypt to 512 MiB. The plugin and the age CLI use work factor 18, which needs 256 MiB.
	maxWorkFactor = 19
)

// ErrWrongKey means that none of the given keys or passphrases decrypts the backup.
var ErrWrongKey = errors.New("none of the given keys decrypts the backup")

// File is an open backup.
type File struct {
	name    string
	source  *input.File
	armored bool
	header  []byte

	// key is age's symmetric key for this backup. It is cached so that the slow scrypt step is not repeated each time the backup
	// is read.
	key age.Identity
}

// Open checks the size and the format of a backup. It needs no key.
func Open(name string, stdin io.Reader) (*File, error) {
	f := &File{name: input.DisplayName(name)}
	err := f.open(name, stdin, input.MaxBackup)
	if _, tooLarge := errors.AsType[*input.TooLargeError](err); tooLarge {
		err = fmt.Errorf("%w. Check that you passed the right file. "+
			"To restore a backup of this size, run: age --decrypt FILE | kubectl create --filename=-", err)
	}
	if err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// OpenSnapshot is like [Open], for the encrypted copy of an etcd snapshot, which can have any size. Read it with [File.WriteTo].
func OpenSnapshot(name string) (*File, error) {
	f := &File{name: name}
	if err := f.open(name, strings.NewReader(""), math.MaxInt64-1); err != nil {
		f.Close()
		return nil, err
	}
	return f, nil
}

// IsEncrypted reports whether the first bytes of a file are those of age's binary format or of its ASCII armor.
func IsEncrypted(head []byte) bool {
	text := bytes.TrimSpace(input.Text(head))
	return bytes.HasPrefix(text, []byte(binaryIntro)) || bytes.HasPrefix(text, []byte(armor.Header))
}

func (f *File) open(name string, stdin io.Reader, limit int64) (err error) {
	if f.source, err = input.Open(name, stdin, limit); err != nil {
		return err
	}
	head, err := f.source.Head()
	if err != nil {
		return err
	}
	text := bytes.TrimSpace(input.Text(head))
	f.armored = bytes.HasPrefix(text, []byte(armor.Header))
	switch {
	case f.armored, bytes.HasPrefix(head, []byte(binaryIntro)):
	case bytes.HasPrefix(text, []byte(binaryIntro)):
		return f.damaged()
	default:
		return DamagedError(f.name + " is not a backup: it is not encrypted with age. Pass the file that clusterctl k3s backup wrote. " +
			"ASCII armor must be UTF-8, or UTF-16 with a byte order mark")
	}
	encrypted, err := f.encrypted()
	if err != nil {
		return err
	}
	if f.header, err = age.ExtractHeader(encrypted); err != nil {
		return f.damaged()
	}
	return nil
}

// Close closes the file.
func (f *File) Close() {
	if f.source != nil {
		f.source.Close()
	}
}

// HasPassphrase reports whether the backup is encrypted with a passphrase, and not with public keys.
func (f *File) HasPassphrase() bool { return bytes.Contains(f.header, []byte("\n-> scrypt ")) }

// Unlock prepares the backup for reading, using age private keys. It returns [ErrWrongKey] if none of them can decrypt the
// backup.
func (f *File) Unlock(identities ...age.Identity) error {
	key, err := age.DecryptHeader(f.header, identities...)
	switch _, noMatch := errors.AsType[*age.NoIdentityMatchError](err); {
	case noMatch:
		return ErrWrongKey
	// Match the error text with which the age library rejects a file whose scrypt work factor is above maxWorkFactor.
	case err != nil && strings.Contains(err.Error(), "work factor too large"):
		return fmt.Errorf("decrypting %s with its passphrase exceeds the memory limit of 512 MiB. Decrypt and re-encrypt the file with the age CLI", f.name)
	case err != nil:
		return f.damaged()
	}
	f.key = age.NewInjectedFileKeyIdentity(key)
	return nil
}

// UnlockWithPassphrase prepares the backup for reading, using a passphrase. It takes about a second, and returns [ErrWrongKey] if
// the passphrase is wrong.
func (f *File) UnlockWithPassphrase(passphrase string) error {
	identity, err := age.NewScryptIdentity(passphrase)
	if err != nil {
		return err
	}
	identity.SetMaxWorkFactor(maxWorkFactor)
	defer runtime.GC() // The next attempt can then reuse scrypt's memory.
	return f.Unlock(identity)
}

// DamagedError means that no key can decrypt a file.
type DamagedError string

func (e DamagedError) Error() string { return string(e) }

func (f *File) damaged() error {
	return DamagedError(f.name + " is damaged: it was truncated, modified or transferred in text mode. Use another copy of the backup")
}

// WriteTo implements [io.WriterTo] for the decrypted content of an unlocked file.
func (f *File) WriteTo(w io.Writer) (int64, error) {
	plain, err := f.decrypted()
	if err != nil {
		return 0, err
	}
	n, err := io.Copy(w, plain)
	if plain.damaged {
		err = f.damaged()
	}
	return n, err
}

func (f *File) decrypted() (*plainReader, error) {
	encrypted, err := f.encrypted()
	if err != nil {
		return nil, err
	}
	plain, err := age.Decrypt(encrypted, f.key)
	if err != nil {
		return nil, f.damaged()
	}
	return &plainReader{from: plain}, nil
}

// plainReader records whether the decryption has failed.
type plainReader struct {
	from    io.Reader
	damaged bool
}

func (r *plainReader) Read(p []byte) (int, error) {
	n, err := r.from.Read(p)
	if err != nil && err != io.EOF { // errors.Is would hide truncation, for which age may wrap io.EOF.
		r.damaged = true
	}
	return n, err
}

// encrypted returns the file in age's binary format.
func (f *File) encrypted() (io.Reader, error) {
	r, err := f.source.Reader()
	if err != nil || !f.armored {
		return r, err
	}
	lines := bufio.NewScanner(input.NewTextReader(r))
	lines.Split(splitAtCROrLF)
	return armor.NewReader(&trimmedLines{lines: lines}), nil
}

func splitAtCROrLF(data []byte, atEOF bool) (advance int, line []byte, _ error) {
	if i := bytes.IndexAny(data, "\r\n"); i >= 0 {
		return i + 1, data[:i], nil
	}
	return bufio.ScanLines(data, atEOF)
}

// trimmedLines is a reader that drops blank lines and the white space around each line, because age's ASCII armor allows neither.
type trimmedLines struct {
	lines   *bufio.Scanner
	pending bytes.Buffer
}

func (t *trimmedLines) Read(p []byte) (int, error) {
	for t.pending.Len() < len(p) && t.lines.Scan() {
		if line := bytes.TrimSpace(t.lines.Bytes()); len(line) > 0 {
			t.pending.Write(line)
			t.pending.WriteByte('\n')
		}
	}
	if err := t.lines.Err(); err != nil {
		return 0, err
	}
	return t.pending.Read(p)
}
