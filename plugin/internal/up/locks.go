package up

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
func (d *directory) tryLock(file string) (bool, error) {
	lock := flock.New(file)
	locked, err := lock.TryLock()
	if locked {
		d.locks = append(d.locks, lock)
	}
	return locked, err
}

func (d *directory) lockFiles() error {
	file := filepath.Join(d.path, "."+d.name+".lock")
	switch locked, err := d.tryLock(file); {
	case err != nil:
		return fmt.Errorf("nothing was changed, because the cluster's files cannot be locked: %w. Use a directory that you can write to", err)
	case !locked:
		return fmt.Errorf("nothing was changed, because a different command is using the files of cluster %s in this directory. Wait until it has ended", d.name)
	}
	return nil
}

// isLocked reports whether this command has locked the files.
func (d *directory) isLocked() bool { return len(d.locks) > 0 }

// endpointFile returns the file that names the backup of an unfinished command whose server may start at an endpoint. It returns "" if the
// user has no cache directory; the hosts' reservations still apply then.
func (d *directory) endpointFile(b *blueprint) string {
	directory := filepath.Join(d.cache, "clusterctl-k3s", "endpoints")
	if d.cache == "" || os.MkdirAll(directory, 0o700) != nil {
		return ""
	}
	return filepath.Join(directory, strings.NewReplacer(":", "_", "/", "_").Replace(k3s.EndpointOf(b.cluster).String()))
}

// lockEndpoint keeps this computer from starting two clusters at one endpoint, even if they have no host in common.
func (d *directory) lockEndpoint(b *blueprint) error {
	file, endpoint := d.endpointFile(b), k3s.EndpointOf(b.cluster)
	if file == "" {
		return nil
	}
	if locked, err := d.tryLock(file + ".lock"); err == nil && !locked {
		return fmt.Errorf("a different command on this computer is starting a cluster at %s. Wait until it has ended, or choose a different endpoint", endpoint)
	}
	if other := d.unfinishedAt(b); other != "" && !d.isOwnFile(other) && fileExists(other) {
		return fmt.Errorf("the unfinished command that has written %s may still start a server at %s. In that directory, finish it, cancel it, or run "+
			"clusterctl k3s down. If its hosts are no longer in use, delete %s", other, endpoint, file)
	}
	return nil
}

func (d *directory) unfinishedAt(b *blueprint) string {
	content, _ := os.ReadFile(d.endpointFile(b)) // A missing file names no backup.
	return string(content)
}

func (d *directory) isOwnFile(backup string) bool {
	match := ownBackup.FindStringSubmatch(filepath.Base(backup))
	return filepath.Dir(backup) == d.absoluteDirectory() && match != nil && match[1] == d.name
}

// holdEndpoint outlasts the command, because a host continues a bootstrap by itself.
func (d *directory) holdEndpoint(b *blueprint) error {
	file := d.endpointFile(b)
	if file == "" {
		return nil
	}
	return output.ReplaceFile(file, []byte(filepath.Join(d.absoluteDirectory(), filepath.Base(b.file))))
}

// releaseEndpoint is for a cluster whose server responds at the endpoint, or will never start.
func (d *directory) releaseEndpoint(b *blueprint) {
	if d.isOwnFile(d.unfinishedAt(b)) {
		_ = os.Remove(d.endpointFile(b)) // The error of lockEndpoint names a file that is left.
	}
}

func (d *directory) absoluteDirectory() string {
	directory, err := filepath.Abs(filepath.Join(d.path, "."))
	if err != nil {
		return d.path
	}
	if resolved, err := filepath.EvalSymlinks(directory); err == nil {
		return resolved
	}
	return directory
}

// token identifies the commands for this cluster in this directory, of which only one runs at a time.
func (d *directory) token() string {
	computer, _ := os.Hostname() // The directory still distinguishes the commands on one computer.
	return fmt.Sprintf("%.8x", sha256.Sum256(fmt.Appendln(nil, computer, d.absoluteDirectory(), d.name)))
}
