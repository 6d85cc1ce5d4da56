package up

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"time"

	"k8s.io/client-go/tools/clientcmd"

	"github.com/capk3s/capk3s/pkg/k3s"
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

func (s *session) kubeconfigFile() string { return filepath.Join(s.directory, s.name+".kubeconfig") }

// checkKubeconfigFile returns an error if the file exists, and belongs to a different cluster.
func (s *session) checkKubeconfigFile(b *blueprint) error {
	file := s.kubeconfigFile()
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
func (s *session) listBackups() (own, others []string, _ error) {
	entries, err := os.ReadDir(filepath.Join(s.directory, "."))
	if err != nil {
		return nil, nil, fmt.Errorf("looking for a backup: %w", err)
	}
	for _, entry := range slices.Backward(entries) {
		file := filepath.Join(s.directory, entry.Name())
		switch match := ownBackup.FindStringSubmatch(entry.Name()); {
		case match != nil && match[1] == s.name:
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
func (s *session) newestBackup() (string, error) {
	own, _, err := s.listBackups()
	if len(own) == 0 {
		return "", err
	}
	return own[0], nil
}

// newestSnapshot returns the newest copy of a snapshot that has its backup, or "".
func (s *session) newestSnapshot() string {
	own, _, _ := s.listBackups() // The result is only for a message.
	for _, backup := range own {
		if fileExists(snapshotBeside(backup)) {
			return snapshotBeside(backup)
		}
	}
	return ""
}

// nextBackup returns a name that sorts after all earlier backups, even if the clock was set back.
func (s *session) nextBackup() (string, error) {
	newest, err := s.newestBackup()
	when := time.Now().UTC()
	if earliest := writtenAt(newest).Add(time.Second); newest != "" && when.Before(earliest) {
		when = earliest.UTC()
	}
	return filepath.Join(s.directory, s.name+"-"+when.Format(timeFormat)+backupSuffix), err
}

// readBackup reads a backup that the command works with.
func (s *session) readBackup(ctx context.Context, file string) (*blueprint, error) {
	if b := s.firstBackup; b != nil && b.file == file {
		s.firstBackup = nil
		return b, nil
	}
	b, err := s.readBackupWith(ctx, file, s.progress)
	if err == nil {
		s.addServersToRoute(b)
	}
	return b, err
}

func (s *session) readBackupWith(ctx context.Context, file string, notes io.Writer) (*blueprint, error) {
	objects, err := s.vault.Read(ctx, file, s.namespace, notes)
	if err != nil {
		return nil, err
	}
	return s.blueprintOf(file, objects)
}

func (s *session) blueprintOf(file string, o objects) (*blueprint, error) {
	b, err := newBlueprint(o, s.name)
	if err != nil {
		return nil, fmt.Errorf("%s cannot be used: %w", file, err)
	}
	b.file = file
	if s.progress != nil {
		s.progress.hideSecretsOf(b)
	}
	return b, nil
}

func fileExists(name string) bool {
	_, err := os.Lstat(name)
	return err == nil
}
