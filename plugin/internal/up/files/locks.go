package files

import (
	"crypto/sha256"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/gofrs/flock"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// Three locks keep commands apart: one for the cluster's files, one for its endpoint on this computer, and a reservation on each host.
// The system releases the first two when the process ends. A reservation expires, and the same directory can take it over at once.

// tryLock holds a file's lock until the command ends. It returns false if a different process has it.
func (d *Directory) tryLock(file string) (bool, error) {
	lock := flock.New(file)
	locked, err := lock.TryLock()
	if locked {
		d.locks = append(d.locks, lock)
	}
	return locked, err
}

// LockFiles keeps other commands from the cluster's files until [Directory.Close]. It does not wait for the lock.
func (d *Directory) LockFiles() error {
	file := filepath.Join(d.Path, "."+d.Name+".lock")
	switch locked, err := d.tryLock(file); {
	case err != nil:
		return fmt.Errorf("nothing was changed, because the cluster's files cannot be locked: %w. Use a directory that you can write to", err)
	case !locked:
		return fmt.Errorf("nothing was changed, because a different command is using the files of cluster %s in this directory. Wait until it has ended", d.Name)
	}
	return nil
}

// IsLocked reports whether this command has locked the files.
func (d *Directory) IsLocked() bool { return len(d.locks) > 0 }

// endpointFile returns the file that names the backup of an unfinished command whose server may start at an endpoint. It returns "" if the
// user has no cache directory; the hosts' reservations still apply then.
func (d *Directory) endpointFile(b *Blueprint) string {
	directory := filepath.Join(d.Cache, "clusterctl-k3s", "endpoints")
	if d.Cache == "" || os.MkdirAll(directory, 0o700) != nil {
		return ""
	}
	return filepath.Join(directory, strings.NewReplacer(":", "_", "/", "_").Replace(k3s.EndpointOf(b.Cluster).String()))
}

// LockEndpoint keeps this computer from starting two clusters at one endpoint, even if they have no host in common.
func (d *Directory) LockEndpoint(b *Blueprint) error {
	file, endpoint := d.endpointFile(b), k3s.EndpointOf(b.Cluster)
	if file == "" {
		return nil
	}
	if locked, err := d.tryLock(file + ".lock"); err == nil && !locked {
		return fmt.Errorf("a different command on this computer is starting a cluster at %s. Wait until it has ended, or choose a different endpoint", endpoint)
	}
	if other := d.unfinishedAt(b); other != "" && !d.isOwnFile(other) && Exists(other) {
		return fmt.Errorf("the unfinished command that has written %s may still start a server at %s. In that directory, finish it, cancel it, or run "+
			"clusterctl k3s down. If its hosts are no longer in use, delete %s", other, endpoint, file)
	}
	return nil
}

func (d *Directory) unfinishedAt(b *Blueprint) string {
	content, _ := os.ReadFile(d.endpointFile(b)) // A missing file names no backup.
	return string(content)
}

func (d *Directory) isOwnFile(backup string) bool {
	match := ownBackup.FindStringSubmatch(filepath.Base(backup))
	return filepath.Dir(backup) == d.absoluteDirectory() && match != nil && match[1] == d.Name
}

// HoldEndpoint outlasts the command, because a host continues a bootstrap by itself.
func (d *Directory) HoldEndpoint(b *Blueprint) error {
	file := d.endpointFile(b)
	if file == "" {
		return nil
	}
	return output.ReplaceFile(file, []byte(filepath.Join(d.absoluteDirectory(), filepath.Base(b.File))))
}

// ReleaseEndpoint is for a cluster whose server responds at the endpoint, or will never start.
func (d *Directory) ReleaseEndpoint(b *Blueprint) {
	if d.isOwnFile(d.unfinishedAt(b)) {
		_ = os.Remove(d.endpointFile(b)) // The error of LockEndpoint names a file that is left.
	}
}

func (d *Directory) absoluteDirectory() string {
	directory, err := filepath.Abs(filepath.Join(d.Path, "."))
	if err != nil {
		return d.Path
	}
	if resolved, err := filepath.EvalSymlinks(directory); err == nil {
		return resolved
	}
	return directory
}

// Token identifies the commands for this cluster in this directory, of which only one runs at a time.
func (d *Directory) Token() string {
	computer, _ := os.Hostname() // The directory still distinguishes the commands on one computer.
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, computer, d.absoluteDirectory(), d.Name)))
}
