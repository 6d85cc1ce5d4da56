package backup

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// Data says where the data of a backup is. At most one field is set.
type Data struct {
	// Snapshot is the encrypted file with an etcd snapshot.
	Snapshot string `json:"snapshot,omitempty"`

	// SnapshotURL is the snapshot in the cluster's bucket, as s3://BUCKET/FOLDER/NAME.
	SnapshotURL string `json:"snapshotURL,omitempty"`

	// Note says why the backup is complete without the data.
	Note string `json:"note,omitempty"`

	// SnapshotProblem says why the data is missing.
	SnapshotProblem string `json:"snapshotProblem,omitempty"`
}

// Err returns the error with which a command must end after it has printed its result, or nil. retry is the advice for a new attempt.
func (d *Data) Err(file, retry string) error {
	if d.SnapshotProblem == "" {
		return nil
	}
	return fmt.Errorf("the cluster's data is NOT backed up: %s\n%s has only the keys and the objects, so keep your previous files. %s",
		d.SnapshotProblem, file, retry)
}

// AddKeysOnlyFlag adds the flag that [Saved.AddData] takes.
func AddKeysOnlyFlag(cmd *cobra.Command, keysOnly *bool) {
	cmd.Flags().BoolVar(keysOnly, "keys-only", false, "Back up only the keys and the objects, and succeed without a snapshot of the cluster's data.")
}

// SaveSnapshot stores a snapshot off the servers, and returns its place. The snapshot must have the token with the given [k3s.TokenHash].
type SaveSnapshot func(ctx context.Context, tokenHash string) (Data, error)

// AddData calls save if the backup needs a snapshot, and records a success. A failure is part of the result, because the keys are
// already saved: the command reports them, and then returns [Data.Err].
func (b *Saved) AddData(ctx context.Context, keysOnly bool, save SaveSnapshot) Data {
	s := b.scope
	switch {
	case s.Fields().RunsPods:
		return Data{Note: missingDataNote(s.Fields())}
	case k3s.UsesDatastore(s.ControlPlane.ServerSpec()):
		return Data{Note: "The backup does not contain the cluster's data, which is in the external datastore. That datastore needs its own backup."}
	case keysOnly:
		return Data{Note: "The backup does not contain the cluster's data, because --keys-only is set."}
	case b.tokenHash == "":
		return Data{SnapshotProblem: "its token is being rotated or is not verified, so this backup might not open a snapshot. For details, run: " +
			s.Command("status")}
	}
	data, err := save(ctx, b.tokenHash)
	if err != nil {
		return Data{SnapshotProblem: output.OneLine(err.Error())}
	}
	if !b.isRecorded {
		return data
	}
	if err := backuprecord.Save(ctx, s.Client, s.Fields().Object, backuprecord.Record{DataSavedAt: metav1.NewTime(s.Client.Now())}); err != nil {
		b.Warnings = append(b.Warnings, "The cluster's status does not show this snapshot: "+output.OneLine(err.Error()))
	}
	return data
}

// Server is a source of snapshots.
type Server struct {
	Name string

	// Download writes an uncompressed snapshot.
	Download func(ctx context.Context, to io.Writer) error
}

// CopySnapshot encrypts the snapshot of the first server that sends a complete one into a new file, with the backup's key.
func (b *Saved) CopySnapshot(ctx context.Context, file string, servers []Server) (Data, error) {
	var problems []string
	for _, server := range servers {
		err := b.key.writeSnapshot(ctx, file, server.Download)
		_, isLocal := errors.AsType[*os.PathError](err)
		switch {
		case err == nil:
			return Data{Snapshot: file}, nil
		case isLocal || ctx.Err() != nil:
			return Data{}, err // A different server would not help.
		}
		problems = append(problems, fmt.Sprintf("server %s: %v", server.Name, err))
	}
	return Data{}, errors.New(cmp.Or(strings.Join(problems, "; "), "the cluster has no server"))
}

// writeSnapshot creates a file only if the snapshot is complete. No part of the snapshot reaches the disk in clear text.
func (k *backupKey) writeSnapshot(ctx context.Context, name string, download func(context.Context, io.Writer) error) error {
	return output.CreateFileWith(name, func(file *os.File) error {
		encrypted, err := k.encrypter(ctx, file)
		if err != nil {
			return err
		}
		received, to := io.Pipe()
		done := make(chan struct{})
		go func() {
			defer close(done)
			to.CloseWithError(download(ctx, to))
		}()
		_, err = etcdsnapshot.Verify(io.TeeReader(received, encrypted))
		received.CloseWithError(err)
		<-done
		if errors.Is(err, etcdsnapshot.ErrChecksum) {
			return fmt.Errorf("the copy of the snapshot is incomplete: %w", err)
		}
		return cmp.Or(err, encrypted.Close())
	})
}
