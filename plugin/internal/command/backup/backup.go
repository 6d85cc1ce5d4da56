// Package backup implements "backup", which writes and restores an encrypted file with a cluster's objects and Secrets, and saves a
// snapshot of its data. "up" writes its backups with the same code, through a [Vault].
package backup

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/plugin/internal/backupfile"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// backup is the result of writing or restoring a backup. Its output contains no Secret data.
type backup struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	File      string `json:"file"`

	// Objects lists the objects in the backup file, as KIND/NAME.
	Objects []string `json:"objects"`

	// Restored is true after a restore, and false after writing a backup.
	Restored bool `json:"restored"`

	// DryRun is true if a restore was only checked. Restored is then false.
	DryRun bool `json:"dryRun,omitempty"`

	// Paused is true if the restored Cluster is paused and therefore not yet reconciled.
	Paused bool `json:"paused,omitempty"`

	// Existing lists the objects that the restore did not create because they already existed.
	Existing []string `json:"existing,omitempty"`

	// After a restore, Data has only the note for a hosted cluster.
	Data

	// Warnings reports problems with a new backup, such as a missing Secret, or a token or CA that the operator has not verified.
	Warnings []string `json:"warnings,omitempty"`
}

// Command returns the command "backup".
func Command(c *cli.Env) *cobra.Command {
	var file, from string
	var yes, keysOnly bool
	key := &backupKey{}
	var cmd *cobra.Command
	cmd = c.ControlPlaneCommand("backup", "Back up a cluster's keys and data, or restore its objects",
		`Write one encrypted file with everything that a different management cluster needs to manage the cluster: its token, its
certificate authorities, its Cluster API objects and the Secrets that they reference. The cluster is not paused. The command
fails if the token or a certificate authority is known to be wrong.

The command then saves an etcd snapshot with the cluster's data: in the cluster's bucket if it has one, and otherwise in the
encrypted file FILE.snapshot. This computer must reach the control plane endpoint. If no snapshot is saved, the command keeps
the first file, and exits with 2. An external datastore and the content of volumes need their own backups.

A hosted cluster can be backed up once it is initialized. The file does not contain its volume or its external database. A
restored control plane without that data reports DataLost, and never starts an empty cluster.

With --restore FILE and no NAME, create the objects of a backup in their original namespace, after a confirmation prompt.
Existing objects are not overwritten. Make sure that no other management cluster still manages the cluster: deleting the
Cluster in either management cluster deletes the real machines. To restore the data too, see
https://github.com/capk3s/capk3s/blob/main/docs/backup.md#restore-the-data

The file format is age (https://age-encryption.org), binary or ASCII-armored. --restore accepts up to 256 MiB and 50,000
objects. To restore a larger backup, run:

  age --decrypt FILE | kubectl create --filename=-`,
		func(ctx context.Context, s *target.Scope) error {
			result, err := backUp(ctx, s, cmp.Or(file, s.Cluster.Name+".age"), key, keysOnly)
			if err != nil {
				return err
			}
			for _, warning := range result.Warnings {
				fmt.Fprintln(cmd.ErrOrStderr(), "Warning:", warning)
			}
			const retry = "Correct the cause, and run the command with a different --file. To back up only the keys, add --keys-only"
			return errors.Join(c.Print(result), result.Err(result.File, retry))
		})
	cmd.Example = `  # Write my-cluster.age and a snapshot, and prompt for a passphrase
  clusterctl k3s backup my-cluster

  # Back up without a prompt, to a public key from age-keygen and a file with today's date
  clusterctl k3s backup my-cluster --recipients-file key.pub --file "my-cluster-$(date +%F).age"

  # Restore such a backup
  clusterctl k3s backup --restore my-cluster-2027-01-01.age --identity key.txt`
	cmd.Flags().StringVar(&file, "file", "", "The backup file to write, which must not exist. Defaults to CLUSTER.age.")
	cmd.Flags().StringVar(&from, "restore", "", "Restore this backup file. Use - for standard input.")
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "With --restore: skip the confirmation prompt.")
	AddKeysOnlyFlag(cmd, &keysOnly)
	key.addFlags(cmd.Flags())
	c.AddDryRunFlag(cmd, "With --restore: compare the backup with the management cluster, without creating any object.")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if c.DryRun() && from == "" {
			return errors.New("--dry-run applies only to --restore, because writing a backup does not change the cluster: remove --dry-run")
		}
		return key.load(cmd.InOrStdin(), from != "")
	}
	return cli.WithAlternative(cmd, func() bool { return from != "" }, func(ctx context.Context) error {
		source, err := backupfile.Open(from, cmd.InOrStdin())
		if err != nil {
			return fmt.Errorf("reading the backup: %w", err)
		}
		defer source.Close()
		if err := key.unlock(ctx, source, cmd.ErrOrStderr()); err != nil {
			return err
		}
		return c.Report(restoreBackup(ctx, c, input.DisplayName(from), source, func(warning string) error {
			fmt.Fprint(cmd.ErrOrStderr(), warning)
			if yes || c.DryRun() {
				return nil
			}
			return cli.Confirm(ctx, cmd)
		}))
	})
}

// backUp writes the keys of a cluster into a new file, and then saves its data.
func backUp(ctx context.Context, s *target.Scope, file string, key *backupKey, keysOnly bool) (*backup, error) {
	saved, err := saveKeys(ctx, s, file, key)
	if err != nil {
		return nil, err
	}
	result := newBackup(file, saved.Objects)
	result.Data = saved.AddData(ctx, keysOnly, saved.saveThroughEndpoint)
	result.Warnings = slices.Concat(saved.Warnings, key.unusedForBackup())
	return result, nil
}

func newBackup(file string, objects []unstructured.Unstructured) *backup {
	b := &backup{File: file}
	for i := range objects {
		b.Objects = append(b.Objects, nameOf(&objects[i]))
		if target.IsCluster(&objects[i]) {
			b.Namespace, b.Cluster = objects[i].GetNamespace(), objects[i].GetName()
		}
	}
	return b
}

func nameOf(object *unstructured.Unstructured) string {
	return object.GetKind() + "/" + object.GetName()
}

// missing returns the number of objects that a restore must create.
func (b *backup) missing() int { return len(b.Objects) - len(b.Existing) }

// Text implements [cli.TextPrinter].
func (b *backup) Text(to io.Writer) error {
	w := bufio.NewWriter(to)
	if len(b.Existing) > 0 {
		fmt.Fprintf(w, "Kept existing objects: %s.\n", strings.Join(b.Existing, ", "))
	}
	switch {
	case b.DryRun:
		fmt.Fprintf(w, "Would restore Cluster %s/%s from %s: %d objects would be created.\n", b.Namespace, b.Cluster, b.File, b.missing())
	case b.Restored:
		fmt.Fprintf(w, "Restored Cluster %s/%s from %s: %d objects were created.\n", b.Namespace, b.Cluster, b.File, b.missing())
	case b.SnapshotProblem != "":
		fmt.Fprintf(w, "Wrote only the keys of Cluster %s/%s to %s: %d objects.\n", b.Namespace, b.Cluster, b.File, len(b.Objects))
	default:
		fmt.Fprintf(w, "Backed up Cluster %s/%s to %s: %d objects.\n", b.Namespace, b.Cluster, b.File, len(b.Objects))
	}
	switch {
	case b.Snapshot != "":
		fmt.Fprintf(w, "Saved the cluster's data, without its volumes, to %s.\n", b.Snapshot)
	case b.SnapshotURL != "":
		folder, name := path.Split(output.OneLine(b.SnapshotURL))
		fmt.Fprintf(w, "Saved the cluster's data, without its volumes, as snapshot %s in %s.\n", name, folder)
	case b.Note != "":
		fmt.Fprintln(w, b.Note)
	}
	if b.Paused {
		fmt.Fprint(w, "The Cluster is paused. To start reconciling it, set its spec.paused to false.\n")
	}
	if b.DryRun {
		fmt.Fprintln(w, output.DryRunNote)
	}
	return w.Flush()
}
