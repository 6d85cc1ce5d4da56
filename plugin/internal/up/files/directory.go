package files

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
	"github.com/capk3s/capk3s/plugin/internal/up/redact"
)

// The files of a cluster are NAME.kubeconfig, NAME.authorizations, NAME.log, the backups NAME-TIME.age, and their snapshots
// NAME-TIME.snapshot.age.
const (
	timeFormat     = "20060102-150405"
	BackupSuffix   = ".age"
	SnapshotSuffix = ".snapshot.age"

	// CanceledSuffix is appended to the backup of a canceled recovery, so that no command finds it.
	CanceledSuffix = ".canceled"
)

var ownBackup = regexp.MustCompile(`^(.+)-(\d{8}-\d{6})\.age$`)

// SnapshotBeside returns the name of the snapshot that is written with a backup.
func SnapshotBeside(backup string) string {
	return strings.TrimSuffix(backup, BackupSuffix) + SnapshotSuffix
}

// BackupBeside returns the backup that was written with a snapshot, or "" if there is none.
func BackupBeside(snapshot string) string {
	if base, isCopy := strings.CutSuffix(snapshot, SnapshotSuffix); isCopy && Exists(base+BackupSuffix) {
		return base + BackupSuffix
	}
	if file, isStreamed := strings.CutSuffix(snapshot, backup.SnapshotSuffix); isStreamed && Exists(file) {
		return file
	}
	return ""
}

// Directory has the files of one cluster. Call [Directory.Close] when the command ends.
type Directory struct {
	// Path is empty for the working directory. Cache is the user's directory for caches, or empty.
	Path, Cache string
	// Name is the cluster's. Namespace is empty unless the user has named one.
	Name, Namespace string
	Vault           *backup.Vault
	// Secrets learns the secrets of each backup that is read. It may be nil.
	Secrets *redact.Redactor

	locks []*flock.Flock
	// temporary is a directory that is deleted when the command ends, or empty.
	temporary string
}

// Close releases the locks, and deletes the temporary files.
func (d *Directory) Close() {
	for _, lock := range d.locks {
		_ = lock.Close()
	}
	_ = os.RemoveAll(d.temporary) // An empty path is ignored.
}

// ClustersIn returns the names of the clusters that have a backup in a directory, as far as it can be read.
func ClustersIn(path string) (names []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(path, "."))
	for _, entry := range entries {
		if match := ownBackup.FindStringSubmatch(entry.Name()); match != nil {
			names = append(names, match[1])
		}
	}
	return names, err
}

// KubeconfigFile returns the path of NAME.kubeconfig.
func (d *Directory) KubeconfigFile() string { return filepath.Join(d.Path, d.Name+".kubeconfig") }

// CheckKubeconfigFile returns an error if the file exists, and belongs to a different cluster.
func (d *Directory) CheckKubeconfigFile(b *Blueprint) error {
	file := d.KubeconfigFile()
	if !Exists(file) {
		return nil
	}
	if config, err := clientcmd.BuildConfigFromFlags("", file); err == nil && b.File != "" {
		// A user can change the address, and a rotation the CA. Clusters with a common root differ in both.
		hasEndpoint := config.Host == k3s.EndpointOf(b.Cluster).URL()
		if b.HasServerCA(config.CAData) || (hasEndpoint && b.SharesRoot(config.CAData)) {
			return nil
		}
	}
	return fmt.Errorf("%s exists, and no backup in this directory belongs to it. Move the file away, or name the backup of its cluster with --backup", file)
}

// ListBackups returns the files that "up" has written for the cluster, and the other files that may be its backups, newest first.
func (d *Directory) ListBackups() (own, others []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(d.Path, "."))
	if err != nil {
		return nil, nil, fmt.Errorf("looking for a backup: %w", err)
	}
	for _, entry := range slices.Backward(entries) {
		file := filepath.Join(d.Path, entry.Name())
		switch match := ownBackup.FindStringSubmatch(entry.Name()); {
		case match != nil && match[1] == d.Name:
			own = append(own, file)
		case match == nil && strings.HasSuffix(file, BackupSuffix) && !strings.HasSuffix(file, SnapshotSuffix):
			others = append(others, file)
		}
	}
	slices.SortStableFunc(others, NewerFirst)
	return own, others, nil
}

// NewerFirst orders backups by [WrittenAt].
func NewerFirst(a, b string) int { return WrittenAt(b).Compare(WrittenAt(a)) }

// WrittenAt prefers the time in a backup's name, because a copy has a new modification time.
func WrittenAt(file string) time.Time {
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

// NewestBackup returns the newest file that "up" has written for the cluster, or "".
func (d *Directory) NewestBackup() (string, error) {
	own, _, err := d.ListBackups()
	if len(own) == 0 {
		return "", err
	}
	return own[0], nil
}

// NewestSnapshot returns the newest copy of a snapshot that has its backup, or "".
func (d *Directory) NewestSnapshot() string {
	own, _, _ := d.ListBackups() // The result is only for a message.
	for _, backup := range own {
		if Exists(SnapshotBeside(backup)) {
			return SnapshotBeside(backup)
		}
	}
	return ""
}

// NextBackup returns a name that sorts after all earlier backups, even if the clock was set back.
func (d *Directory) NextBackup() (string, error) {
	newest, err := d.NewestBackup()
	when := time.Now().UTC()
	if earliest := WrittenAt(newest).Add(time.Second); newest != "" && when.Before(earliest) {
		when = earliest.UTC()
	}
	return filepath.Join(d.Path, d.Name+"-"+when.Format(timeFormat)+BackupSuffix), err
}

// ReadBackup decrypts a backup of the cluster. notes receives prompts and warnings.
func (d *Directory) ReadBackup(ctx context.Context, file string, notes io.Writer) (*Blueprint, error) {
	objects, err := d.Vault.Read(ctx, file, d.Namespace, notes)
	if err != nil {
		return nil, err
	}
	return d.BlueprintOf(file, objects)
}

// BlueprintOf returns the blueprint for the objects of a backup, and adds its secrets to the redaction.
func (d *Directory) BlueprintOf(file string, o Objects) (*Blueprint, error) {
	b, err := NewBlueprint(o, d.Name)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", file, err)
	}
	b.File = file
	if d.Secrets != nil {
		b.HideSecrets(d.Secrets)
	}
	return b, nil
}

// Exists reports whether a path exists, even as a broken link.
func Exists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}

// LogFile returns the path of NAME.log.
func (d *Directory) LogFile() string { return filepath.Join(d.Path, d.Name+".log") }

// TemporaryFile returns a private file that is deleted when the command ends. etcd's database cannot be read as a stream.
func (d *Directory) TemporaryFile(write func(io.Writer) error) (_ string, err error) {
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

// Checksum returns the SHA-256 of a file in hexadecimal.
func Checksum(name string) (string, error) {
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

// RemovalRecordOf returns the file with which "down" records that it has removed the creation in a backup.
func RemovalRecordOf(backup string) string {
	return strings.TrimSuffix(backup, BackupSuffix) + removedSuffix
}
