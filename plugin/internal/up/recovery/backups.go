package recovery

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"iter"
	"slices"

	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// suitability orders the backups for a snapshot.
type suitability int

const (
	wrongToken suitability = iota
	// unverifiedToken means that the backup was written before the operator had verified its token, or during a rotation.
	unverifiedToken
	// previousToken means that the snapshot's token is in the backup's history.
	previousToken
	unfinishedBackup
	differentCAs
	exactMatch
)

// SelectBackup reads the snapshot, and returns the first backup of the highest suitability.
func (r *Recovery) SelectBackup(ctx context.Context) (*files.Blueprint, error) {
	var readErr error
	var best *files.Blueprint
	rank := wrongToken
	for b, err := range r.candidates(ctx) {
		if err != nil {
			readErr = cmp.Or(readErr, err)
			continue
		}
		if best == nil {
			best = b
			if err := r.openSnapshot(ctx, b); err != nil {
				return nil, err
			}
		}
		if found := r.source.suitabilityOf(ctx, b); found > rank {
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
			"it and the snapshot", cmp.Or(r.BackupFile, "any backup in this directory")), readErr)
	case rank == unverifiedToken:
		const unverified = "%s was written during a token rotation, or before the operator had verified its token. Use a different backup, with its own snapshot"
		return nil, fmt.Errorf(unverified, best.File)
	case rank != unfinishedBackup && !r.source.hasCAsOf(ctx, best):
		r.Progress.Warn("the CAs were rotated between the snapshot and %s. If you have a backup from the time of the snapshot, use it instead", best.File)
	}
	return best, nil
}

// candidates yields the backup of --backup. Without that flag, it yields the snapshot's own backup, and then each file in the directory
// that may be a backup of the cluster, newest first.
func (r *Recovery) candidates(ctx context.Context) iter.Seq2[*files.Blueprint, error] {
	return func(yield func(*files.Blueprint, error) bool) {
		if r.BackupFile != "" {
			yield(r.ReadBackup(ctx, r.BackupFile))
			return
		}
		own, others, err := r.Files.ListBackups()
		if err != nil {
			yield(nil, err)
			return
		}
		all := slices.Concat(own, others)
		slices.SortStableFunc(all, files.NewerFirst)
		if beside := files.BackupBeside(r.source.file); beside != "" {
			all = slices.Insert(all, 0, beside)
		}
		for _, file := range all {
			if ctx.Err() != nil || !yield(r.Files.ReadBackup(ctx, file, io.Discard)) {
				return
			}
		}
	}
}

// openSnapshot reads the snapshot. For one in the bucket, it uses the settings in a backup.
func (r *Recovery) openSnapshot(ctx context.Context, b *files.Blueprint) error {
	if r.source.file != "" {
		return r.openSnapshotFile(ctx)
	}
	name := r.source.onHost
	b.FindSnapshotFolder()
	folders, err := snapshot.Folders(ctx, b.Store(), b.ControlPlane)
	if err != nil || len(folders) == 0 {
		return cmp.Or(err, fmt.Errorf("there is no file %s, and the cluster has no bucket", name))
	}
	r.Progress.Say(r.Name, "Checking the snapshot in the bucket")
	var bucket k3s.SnapshotBucket
	file, err := r.Files.TemporaryFile(func(to io.Writer) (err error) {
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
		r.Progress.Warn("the snapshot cannot be checked in advance, because this computer cannot download it: %v", err)
		return ctx.Err()
	}
	if err := r.readSnapshot(file); err != nil {
		return fmt.Errorf("%s is not a complete etcd snapshot: %w", bucket.Location(name), err)
	}
	return nil
}

func (s snapshotSource) suitabilityOf(ctx context.Context, b *files.Blueprint) suitability {
	switch server := s.tokenFor(ctx, b); {
	case server == "":
		return wrongToken
	case !b.HasVerifiedToken(ctx):
		return unverifiedToken
	case server != b.ServerToken(ctx):
		return previousToken
	case b.Unfinished():
		return unfinishedBackup
	case !s.hasCAsOf(ctx, b):
		return differentCAs
	}
	return exactMatch
}

// opensWith reports whether the snapshot was saved with a server token, as far as a backup knows.
func (s snapshotSource) opensWith(b *files.Blueprint, server string) bool {
	if s.content != nil {
		return s.content.Open(server) != nil
	}
	recorded, _ := snapshot.RecordOf(b.ControlPlane) // The snapshot is usually newer than the record.
	known := snapshot.Find(recorded, s.onHost)
	return known == nil || known.TokenHash == "" || known.TokenHash == k3s.TokenHash(server)
}

// hasCAsOf needs a backup that opens the snapshot. It returns true if the snapshot could not be read.
func (s snapshotSource) hasCAsOf(ctx context.Context, b *files.Blueprint) bool {
	if s.content == nil {
		return true
	}
	stored := s.content.Open(s.tokenFor(ctx, b))
	return b.HasCA(certs.ServerCA, stored.ServerCA) && b.HasCA(certs.ClientCA, stored.ClientCA)
}

// WasCompletedBy reports whether a backup is that of a cluster whose recovery from the snapshot has finished.
func (r *Recovery) WasCompletedBy(b *files.Blueprint) bool {
	if b.Record == nil || b.Record.Restore == nil {
		return false
	}
	return b.Record.Restore.Result == initialization.RestoreCompleted && b.Record.Restore.Snapshot == r.source.onHost
}

// HasInputsOf reports whether a backup is that of an attempt with the snapshot, the version and the backup that the options name.
func (r *Recovery) HasInputsOf(ctx context.Context, b *files.Blueprint) (bool, error) {
	switch {
	case b.Snapshot() != r.source.onHost, r.Version != "" && r.Version != b.ControlPlane.Spec.Version:
		return false, nil
	case r.BackupFile == "" || r.BackupFile == b.File:
		return true, nil
	}
	if source, isRecorded := b.FirstMachine().Annotations[files.SourceAnnotation]; isRecorded {
		sum, err := files.Checksum(r.BackupFile)
		return sum == source, err
	}
	// v0.9.0 did not record its backup.
	named, err := r.ReadBackup(ctx, r.BackupFile)
	return err == nil && named.ServerToken(ctx) == b.ServerToken(ctx), err
}

// CanResume reports whether the observed hosts can continue the attempt. See [CanResume].
func (r *Recovery) CanResume() bool { return CanResume(r.state) }
