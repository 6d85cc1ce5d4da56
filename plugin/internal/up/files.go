package up

import (
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/gofrs/flock"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/redact"
)

// The files of a cluster are NAME.kubeconfig, NAME.authorizations, NAME.log, the backups NAME-TIME.age, and their snapshots
// NAME-TIME.snapshot.age.
const (
	timeFormat     = "20060102-150405"
	backupSuffix   = ".age"
	snapshotSuffix = ".snapshot.age"

	// canceledSuffix is appended to the backup of a canceled recovery, so that no command finds it.
	canceledSuffix = ".canceled"
)

var ownBackup = regexp.MustCompile(`^(.+)-(\d{8}-\d{6})\.age$`)

func snapshotBeside(backup string) string {
	return strings.TrimSuffix(backup, backupSuffix) + snapshotSuffix
}

// backupBeside returns the backup that was written with a snapshot, or "" if there is none.
func backupBeside(snapshot string) string {
	if base, isCopy := strings.CutSuffix(snapshot, snapshotSuffix); isCopy && fileExists(base+backupSuffix) {
		return base + backupSuffix
	}
	return ""
}

// directory has the files of one cluster. Call [directory.close] when the command ends.
type directory struct {
	// path is empty for the working directory. cache is the user's directory for caches, or empty.
	path, cache string
	// name is the cluster's. namespace is empty unless the user has named one.
	name, namespace string
	vault           *backup.Vault
	// secrets learns the secrets of each backup that is read. It may be nil.
	secrets *redact.Redactor

	locks []*flock.Flock
	// temporary is a directory that is deleted when the command ends, or empty.
	temporary string
}

// close releases the locks, and deletes the temporary files.
func (d *directory) close() {
	for _, lock := range d.locks {
		_ = lock.Close()
	}
	_ = os.RemoveAll(d.temporary) // An empty path is ignored.
}

// clustersIn returns the names of the clusters that have a backup in a directory, as far as it can be read.
func clustersIn(path string) (names []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(path, "."))
	for _, entry := range entries {
		if match := ownBackup.FindStringSubmatch(entry.Name()); match != nil {
			names = append(names, match[1])
		}
	}
	return names, err
}

func (d *directory) kubeconfigFile() string { return filepath.Join(d.path, d.name+".kubeconfig") }

// checkKubeconfigFile returns an error if the file exists, and belongs to a different cluster.
func (d *directory) checkKubeconfigFile(b *blueprint) error {
	file := d.kubeconfigFile()
	if !fileExists(file) {
		return nil
	}
	if config, err := clientcmd.BuildConfigFromFlags("", file); err == nil && b.file != "" {
		// A user can change the address, and a rotation the CA. Clusters with a common root differ in both.
		hasEndpoint := config.Host == k3s.EndpointOf(b.cluster).URL()
		if b.hasServerCA(config.CAData) || (hasEndpoint && b.sharesRoot(config.CAData)) {
			return nil
		}
	}
	return fmt.Errorf("%s exists, and no backup in this directory belongs to it. Move the file away, or name the backup of its cluster with --backup", file)
}

// listBackups returns the files that "up" has written for the cluster, and the other files that may be its backups, newest first.
func (d *directory) listBackups() (own, others []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(d.path, "."))
	if err != nil {
		return nil, nil, fmt.Errorf("looking for a backup: %w", err)
	}
	for _, entry := range slices.Backward(entries) {
		file := filepath.Join(d.path, entry.Name())
		switch match := ownBackup.FindStringSubmatch(entry.Name()); {
		case match != nil && match[1] == d.name:
			own = append(own, file)
		case match == nil && strings.HasSuffix(file, backupSuffix) && !strings.HasSuffix(file, snapshotSuffix):
			others = append(others, file)
		}
	}
	slices.SortStableFunc(others, newerFirst)
	return own, others, nil
}

func newerFirst(a, b string) int { return writtenAt(b).Compare(writtenAt(a)) }

// writtenAt prefers the time in a backup's name, because a copy has a new modification time.
func writtenAt(file string) time.Time {
	if match := ownBackup.FindStringSubmatch(filepath.Base(file)); match != nil {
		if when, err := time.Parse(timeFormat, match[2]); err == nil {
			return when
		}
	}
	if info, err := os.Stat(file); err == nil {
		return info.ModTime()
	}
	return time.Time{}
}

// newestBackup returns the newest file that "up" has written for the cluster, or "".
func (d *directory) newestBackup() (string, error) {
	own, _, err := d.listBackups()
	if len(own) == 0 {
		return "", err
	}
	return own[0], nil
}

// newestSnapshot returns the newest copy of a snapshot that has its backup, or "".
func (d *directory) newestSnapshot() string {
	own, _, _ := d.listBackups() // The result is only for a message.
	for _, backup := range own {
		if fileExists(snapshotBeside(backup)) {
			return snapshotBeside(backup)
		}
	}
	return ""
}

// nextBackup returns a name that sorts after all earlier backups, even if the clock was set back.
func (d *directory) nextBackup() (string, error) {
	newest, err := d.newestBackup()
	when := time.Now().UTC()
	if earliest := writtenAt(newest).Add(time.Second); newest != "" && when.Before(earliest) {
		when = earliest.UTC()
	}
	return filepath.Join(d.path, d.name+"-"+when.Format(timeFormat)+backupSuffix), err
}

// readBackupWith decrypts a backup of the cluster. notes receives prompts and warnings.
func (d *directory) readBackupWith(ctx context.Context, file string, notes io.Writer) (*blueprint, error) {
	objects, err := d.vault.Read(ctx, file, d.namespace, notes)
	if err != nil {
		return nil, err
	}
	return d.blueprintOf(file, objects)
}

func (d *directory) blueprintOf(file string, o objects) (*blueprint, error) {
	b, err := newBlueprint(o, d.name)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", file, err)
	}
	b.file = file
	if d.secrets != nil {
		b.hideSecrets(d.secrets)
	}
	return b, nil
}

func fileExists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}

func (d *directory) logFile() string { return filepath.Join(d.path, d.name+".log") }

// temporaryFile returns a private file that is deleted when the command ends. etcd's database cannot be read as a stream.
func (d *directory) temporaryFile(write func(io.Writer) error) (_ string, err error) {
	if d.temporary == "" {
		if d.temporary, err = os.MkdirTemp("", "clusterctl-k3s-"); err != nil {
			return "", err
		}
	}
	file, err := os.CreateTemp(d.temporary, "snapshot-")
	if err != nil {
		return "", err
	}
	err = errors.Join(write(file), file.Close())
	if failed, found := errors.AsType[*os.PathError](err); found && filepath.Dir(failed.Path) == d.temporary {
		err = fmt.Errorf("%w. Set TMPDIR to a directory with room for the snapshot", err)
	}
	return file.Name(), err
}

// writeEncrypted creates a file only if it decrypts to a complete snapshot. No part of the snapshot reaches the disk in clear text.
func (d *directory) writeEncrypted(ctx context.Context, name string, download func(io.Writer) error) error {
	return output.CreateFileWith(name, func(file *os.File) error {
		encrypted, err := d.vault.Encrypt(ctx, file)
		if err != nil {
			return err
		}
		if err := download(encrypted); err != nil {
			return err
		}
		if err := errors.Join(encrypted.Close(), file.Sync()); err != nil {
			return err
		}
		decrypted, to := io.Pipe()
		defer decrypted.Close()
		go func() { to.CloseWithError(d.vault.Decrypt(ctx, file.Name(), to, io.Discard)) }()
		if _, err := etcdsnapshot.Verify(decrypted); err != nil {
			return fmt.Errorf("the copy of the snapshot is incomplete: %w", err)
		}
		return nil
	})
}

func checksum(name string) (string, error) {
	file, err := os.Open(name)
	if err != nil {
		return "", err
	}
	defer file.Close()
	hash := sha256.New()
	_, err = io.Copy(hash, file)
	return fmt.Sprintf("%x", hash.Sum(nil)), err
}

// removedSuffix replaces the suffix of a backup in the name of the file that records that verification.
const removedSuffix = ".removed"

func removalRecordOf(backup string) string {
	return strings.TrimSuffix(backup, backupSuffix) + removedSuffix
}
