package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/internal/spec/encryption"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
)

// canResumeRecovery reports whether the unfinished recovery of the same snapshot also has the inputs that the command line names.
func (r *run) canResumeRecovery(ctx context.Context) (bool, error) {
	b := r.newest
	if r.version != "" && r.version != b.ControlPlane.Spec.Version {
		return false, nil
	}
	machine := b.FirstMachine()
	source, isRecorded := machine.Annotations[files.SourceAnnotation]
	if !isRecorded {
		return r.canResumeRecoveryOfV090(ctx)
	}
	if r.backupFile == "" || r.backupFile == b.File {
		return true, nil
	}
	sum, err := files.Checksum(r.backupFile)
	return sum == source, err
}

// canResumeRecoveryOfV090 returns false until the first host has been erased, because the bootstrap data of v0.9.0 refuses a host with
// data that was set aside.
func (r *run) canResumeRecoveryOfV090(ctx context.Context) (bool, error) {
	b, machine := r.newest, r.newest.FirstMachine()
	if r.backupFile != "" {
		named, err := r.readBackup(ctx, r.backupFile)
		if err != nil || named.ServerToken(ctx) != b.ServerToken(ctx) {
			return false, err
		}
	}
	first, object := r.hosts.Find(machine.Spec.Host), files.Named(b.Hosts, machine.Spec.Host)
	if first == nil && object != nil {
		first, _ = r.access.HostOf(b, object)
	}
	if first == nil {
		return true, nil // The checks name the problem.
	}
	defer first.Disconnect()
	isInUse := first.Inspect(ctx) == nil && first.Report.Claim != ""
	return !isInUse || first.Report.Claim == machine.Spec.ProviderID, nil
}

// selectBackup reads the snapshot, and continues with the backup that fits it best.
func (r *run) selectBackup(ctx context.Context) error {
	b, err := r.snapshotReader().findBackup(ctx)
	if err != nil {
		return preflight.Unchanged(err)
	}
	return r.use(b)
}

// suitability orders the backups for a snapshot.
type suitability int

const (
	wrongToken suitability = iota
	// unverifiedToken means that the backup was written before the operator had verified its token, or during a rotation.
	unverifiedToken
	unfinishedBackup
	differentCAs
	exactMatch
)

// findBackup returns the first candidate of the highest suitability.
func (s snapshotReader) findBackup(ctx context.Context) (*files.Blueprint, error) {
	var readErr error
	var best *files.Blueprint
	rank := wrongToken
	for b, err := range s.candidates(ctx) {
		if err != nil {
			readErr = cmp.Or(readErr, err)
			continue
		}
		if best == nil {
			best = b
			if err := s.openSnapshot(ctx, b); err != nil {
				return nil, err
			}
		}
		if found := s.source.suitabilityOf(ctx, b); found > rank {
			best, rank = b, found
		}
		if rank == exactMatch {
			return best, nil
		}
	}
	switch {
	case ctx.Err() != nil:
		return nil, ctx.Err()
	case best == nil:
		return nil, cmp.Or(readErr, errors.New("a recovery needs the cluster's backup: run the command in its directory, or name it with --backup"))
	case rank == wrongToken:
		return nil, errors.Join(fmt.Errorf("the snapshot was not saved with the token in %s. Use a backup of the same cluster, with no token rotation between "+
			"it and the snapshot", cmp.Or(s.backupFile, "any backup in this directory")), readErr)
	case rank == unverifiedToken:
		const unverified = "%s was written during a token rotation, or before the operator had verified its token. Use a different backup, with its own snapshot"
		return nil, fmt.Errorf(unverified, best.File)
	case rank == differentCAs:
		s.progress.Warn("the CAs were rotated between the snapshot and %s. If you have a backup from the time of the snapshot, use it instead", best.File)
	}
	return best, nil
}

// candidates yields the backup of --backup. Without that flag, it yields the snapshot's own backup, and then each file in the directory
// that may be a backup of the cluster, newest first.
func (s snapshotReader) candidates(ctx context.Context) iter.Seq2[*files.Blueprint, error] {
	return func(yield func(*files.Blueprint, error) bool) {
		if s.backupFile != "" {
			yield(s.readBackup(ctx, s.backupFile))
			return
		}
		own, others, err := s.files.ListBackups()
		if err != nil {
			yield(nil, err)
			return
		}
		all := slices.Concat(own, others)
		slices.SortStableFunc(all, files.NewerFirst)
		if beside := files.BackupBeside(s.source.file); beside != "" {
			all = slices.Insert(all, 0, beside)
		}
		for _, file := range all {
			if ctx.Err() != nil || !yield(s.files.ReadBackup(ctx, file, io.Discard)) {
				return
			}
		}
	}
}

// openSnapshot reads the snapshot. For one in the bucket, it uses the settings in a backup.
func (s snapshotReader) openSnapshot(ctx context.Context, b *files.Blueprint) error {
	if s.source.file != "" {
		return s.openSnapshotFile(ctx)
	}
	name := s.source.onHost
	b.FindSnapshotFolder()
	folders, err := snapshot.Folders(ctx, b.Store(), b.ControlPlane)
	if err != nil || len(folders) == 0 {
		return cmp.Or(err, fmt.Errorf("there is no file %s, and the cluster has no bucket", name))
	}
	s.progress.Say(s.name, "Checking the snapshot in the bucket")
	var bucket k3s.SnapshotBucket
	file, err := s.files.TemporaryFile(func(to io.Writer) (err error) {
		for _, bucket = range folders {
			if err = snapshotbucket.Download(ctx, bucket, name, to); !errors.Is(err, snapshotbucket.ErrNotInBucket) {
				break
			}
		}
		return err
	})
	switch {
	case errors.Is(err, snapshotbucket.ErrNotInBucket):
		return fmt.Errorf("there is no file %s, and no snapshot %s. If its upload has failed, copy the file from the server's disk", name, folders[0].Location(name))
	case err != nil:
		s.progress.Warn("the snapshot cannot be checked in advance, because this computer cannot download it: %v", err)
		return ctx.Err()
	}
	if err := s.readSnapshot(file); err != nil {
		return fmt.Errorf("%s is not a complete etcd snapshot: %w", bucket.Location(name), err)
	}
	return nil
}

// suitabilityOf compares a backup with the snapshot. If that could not be read, it only uses the token that the backup has recorded for it.
func (s snapshotSource) suitabilityOf(ctx context.Context, b *files.Blueprint) suitability {
	password := b.ServerToken(ctx)
	var opens, hasCAs bool
	if s.content == nil {
		recorded, _ := snapshot.RecordOf(b.ControlPlane) // The snapshot is usually newer than the record.
		known := snapshot.Find(recorded, s.onHost)
		opens = known == nil || known.TokenHash == "" || known.TokenHash == k3s.TokenHash(password)
		hasCAs = true
	} else if files := s.content.Open(password); files != nil {
		opens = true
		hasCAs = b.HasCA(certs.ServerCA, files.ServerCA) && b.HasCA(certs.ClientCA, files.ClientCA)
	}
	switch {
	case !opens:
		return wrongToken
	case !b.HasVerifiedToken(ctx):
		return unverifiedToken
	case b.Unfinished():
		return unfinishedBackup
	case !hasCAs:
		return differentCAs
	}
	return exactMatch
}

// adoptVersion sets the servers' version to that of --version, or else to the newest that the cluster is known to have run.
func (p recoveryPlanner) adoptVersion() error {
	b := p.blueprint
	saved := p.snapshotVersion()
	known := []string{saved, b.ControlPlane.Spec.Version}
	for _, h := range p.hosts {
		// A worker reports its own version, and must not make the servers skip a minor version.
		isPlausible := h.Server || saved != "" || !k3s.SkipsMinor(b.ControlPlane.Spec.Version, h.Version)
		if isPlausible && (saved == "" || h.StaysWorkerIn(b)) {
			known = append(known, h.Version)
		}
	}
	version := cmp.Or(p.version, etcdsnapshot.Newest(known...))
	if _, err := k3s.ParseVersion(version); err != nil {
		return fmt.Errorf("--version is invalid: %w", err)
	}
	switch {
	case saved == "":
		p.progress.Warn("the K3s version that saved the snapshot is unknown, and the recovery installs %s. An older version cannot read a "+
			"newer snapshot. If the cluster ran a newer one, name it with --version", version)
	case k3s.Compare(saved, version) > 0:
		return fmt.Errorf("the snapshot was saved by K3s %s, and an older version cannot read it: remove --version", saved)
	case k3s.SkipsMinor(saved, version):
		return fmt.Errorf("the snapshot was saved by K3s %s, and %s would skip a minor version: add --version %[1]s, and upgrade afterwards", saved, version)
	}
	if err := p.checkWorkersAgainst(version); err != nil || version == b.ControlPlane.Spec.Version {
		return err
	}
	const changed = "The servers get K3s %s instead of the backup's %s. For the workers, run clusterctl k3s upgrade afterwards"
	p.progress.Say(p.name, changed, version, b.ControlPlane.Spec.Version)
	return errors.Join(unstructured.SetNestedField(b.ControlPlaneFields(), version, "spec", "version"), b.Reload())
}

// snapshotVersion returns "" if the version that saved the snapshot is unknown.
func (p recoveryPlanner) snapshotVersion() string {
	if p.source.content != nil {
		return p.source.content.Version
	}
	recorded, _ := snapshot.RecordOf(p.blueprint.ControlPlane) // Without a record, the version is unknown.
	if known := snapshot.Find(recorded, p.source.onHost); known != nil {
		return known.Version
	}
	return ""
}

// checkWorkersAgainst returns an error if a worker would run a newer minor version than the servers, which Kubernetes does not support.
func (p recoveryPlanner) checkWorkersAgainst(version string) error {
	b := p.blueprint
	for _, h := range p.hosts {
		var workers string
		switch {
		case h.StaysWorkerIn(b):
			workers = h.Version
		case !h.Server && b.Workers != nil:
			workers = b.Workers.Spec.Template.Spec.Version
		}
		if workers != "" && k3s.Compare(workers, version) > 0 && !k3s.SameMinor(workers, version) {
			return fmt.Errorf("worker %s would run K3s %s, which is newer than %s: use --version %[2]s, or omit that host", h.Name, workers, version)
		}
	}
	return nil
}

// adoptEncryption gives the servers the snapshot's setting for secrets encryption. Without it, they could not read an encrypted snapshot.
// With it and an unencrypted snapshot, each server would generate a key of its own.
func (p recoveryPlanner) adoptEncryption(ctx context.Context) error {
	b := p.blueprint
	// The first server is rendered from the spec alone.
	if record, _ := encryption.RecordOf(b.ControlPlane); record.Enabled && encryption.Setting(b.ServerSpec()) == nil {
		if err := b.SetServerConfig("secretsEncryption", true); err != nil {
			return err
		}
	}
	enabled := encryption.Enabled(b.ServerSpec())
	if p.source.content == nil {
		if enabled && p.source.savedAt().Before(files.WrittenAt(b.File)) {
			const mayBeOlder = "the snapshot may be older than the secrets encryption in %s. " +
				"Download the snapshot and name that file, or name an older backup with --backup"
			return fmt.Errorf(mayBeOlder, b.File)
		}
		return nil
	}
	files := p.source.content.Open(b.ServerToken(ctx))
	if files.Encrypted == enabled {
		return nil
	}
	b.ServerSpec().ServerConfig.SecretsEncryption = new(files.Encrypted)
	if encryption.Enabled(b.ServerSpec()) != files.Encrypted {
		return fmt.Errorf("the snapshot and a drop-in file in %s differ in secrets-encryption: name a backup from the time of the snapshot with --backup", b.File)
	}
	const changed = "The servers get secretsEncryption: %t from the snapshot, although the backup differs. Change it in your own manifests too"
	p.progress.Say(p.name, changed, files.Encrypted)
	err := b.SetServerConfig("secretsEncryption", files.Encrypted)
	if files.Secretbox {
		err = errors.Join(err, b.SetServerConfig("secretsEncryptionProvider", "secretbox"))
	}
	return err
}
