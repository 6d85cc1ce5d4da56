// Package backup implements "backup", which writes and restores an encrypted file with a cluster's objects and Secrets.
package backup

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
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

	// Note says which data of a hosted cluster is not in the backup. It is empty for other clusters.
	Note string `json:"note,omitempty"`

	// Warnings reports problems with a new backup, such as a missing Secret, or a token or CA that the operator has not verified.
	Warnings []string `json:"warnings,omitempty"`

	// written has the objects of a new backup, with their Secrets.
	written []unstructured.Unstructured
}

// Command returns the command "backup".
func Command(c *cli.Env) *cobra.Command {
	var file, from string
	var yes bool
	key := &backupKey{}
	var cmd *cobra.Command
	cmd = c.ControlPlaneCommand("backup", "Back up a cluster's Secrets and objects, or restore them",
		`Write one encrypted file with everything that a different management cluster needs to manage the cluster: its token, its
certificate authorities, its Cluster API objects and the Secrets that they reference. The cluster is not paused or changed.
The file does not contain the cluster's data, which is in the etcd snapshots. The command fails if the token or a certificate
authority is known to be wrong.

A hosted cluster can be backed up once it is initialized. The file does not contain its volume or its external database. A
restored control plane without that data reports DataLost, and never starts an empty cluster.

With --restore FILE and no NAME, create the objects of a backup in their original namespace, after a confirmation prompt.
Existing objects are not overwritten. Make sure that no other management cluster still manages the cluster: deleting the
Cluster in either management cluster deletes the real machines.

The file format is age (https://age-encryption.org), binary or ASCII-armored. --restore accepts up to 256 MiB and 50,000
objects. To restore a larger backup, run:

  age --decrypt FILE | kubectl create --filename=-`,
		func(ctx context.Context, s *target.Scope) error {
			result, err := backUp(ctx, s, cmp.Or(file, s.Cluster.Name+".age"), key)
			if err != nil {
				return err
			}
			for _, warning := range result.Warnings {
				fmt.Fprintln(cmd.ErrOrStderr(), "Warning:", warning)
			}
			return c.Print(result)
		})
	cmd.Example = `  # Write my-cluster.age, and prompt for a passphrase
  clusterctl k3s backup my-cluster

  # Back up without a prompt, to a public key from age-keygen and a file with today's date
  clusterctl k3s backup my-cluster --recipients-file key.pub --file "my-cluster-$(date +%F).age"

  # Restore such a backup
  clusterctl k3s backup --restore my-cluster-2027-01-01.age --identity key.txt`
	cmd.Flags().StringVar(&file, "file", "", "The backup file to write, which must not exist. Defaults to CLUSTER.age.")
	cmd.Flags().StringVar(&from, "restore", "", "Restore this backup file. Use - for standard input.")
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "With --restore: skip the confirmation prompt.")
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

// backUp writes the backup of a cluster into a new file.
func backUp(ctx context.Context, s *target.Scope, file string, key *backupKey, fallbacks ...unstructured.Unstructured) (*backup, error) {
	if file == "-" {
		return nil, errors.New("nothing was backed up: a backup cannot be written to standard output. Set --file to a file name")
	}
	if !s.Cluster.DeletionTimestamp.IsZero() {
		return nil, fmt.Errorf("nothing was backed up: Cluster %s is being deleted", s.Cluster.Name)
	}
	objects, err := consistentObjects(ctx, s)
	if err != nil {
		return nil, err
	}
	if err := checkHostedBackup(objects); err != nil {
		return nil, err
	}
	for _, secret := range append(keySecrets(s.Cluster.Name), s.ControlPlane.ExtraSecrets(s.Cluster.Name)...) {
		// Require every Secret except the one for the root CA that signs the other CAs. A cluster with user-supplied CAs does not
		// have that Secret.
		isThisSecret := func(o unstructured.Unstructured) bool { return nameOf(&o) == "Secret/"+secret }
		if secret != certs.Root.SecretName(s.Cluster.Name) && !slices.ContainsFunc(objects, isThisSecret) {
			return nil, fmt.Errorf("nothing was backed up: Secret %s is missing, and the cluster cannot be restored without it. The operator restores the Secret "+
				"unless the control plane is paused. For details, run: %s", secret, s.Command("status"))
		}
	}
	warnings, err := verifyKeys(ctx, s)
	if err != nil {
		return nil, fmt.Errorf("nothing was backed up: %w", err)
	}
	if err := checkBackupComplete(ctx, s, objects); err != nil {
		return nil, err
	}
	for _, fallback := range fallbacks {
		if !slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return nameOf(&o) == nameOf(&fallback) }) {
			objects = slices.Insert(objects, 0, fallback)
		}
	}
	encrypted, err := key.encrypt(ctx, objects)
	if err != nil {
		return nil, err
	}
	switch err := output.CreateFile(file, encrypted); {
	case errors.Is(err, fs.ErrExist):
		return nil, fmt.Errorf("%s already exists and was not overwritten: choose a different file with --file", file)
	case err != nil:
		return nil, fmt.Errorf("creating the backup: %w", err)
	}
	result := newBackup(file, objects)
	result.written = objects
	result.Note = missingDataNote(s.Fields())
	result.Warnings = slices.Concat(warnings, rotationWarnings(s, objects), updateWarnings(s), key.unusedForBackup())
	if slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return o.GetKind() == "RemoteMachine" }) {
		result.Warnings = append(result.Warnings, "The backup has neither the pools of existing hosts nor their reservations. Before you restore it, read "+
			"https://github.com/capk3s/capk3s/blob/main/docs/k0smotron.md#limits")
	}
	if len(encrypted) > input.MaxBackup || len(objects) > input.MaxObjects {
		result.Warnings = append(result.Warnings, "The backup exceeds the size limit of --restore. Restore it with: age --decrypt FILE | kubectl create --filename=-")
	}
	return result, nil
}

// keySecrets returns the names of the Secrets with the token and the keys that all servers of a cluster share.
func keySecrets(cluster string) []string {
	names := append([]string{token.SecretName(cluster)}, certs.SecretNames(cluster)...)
	return slices.DeleteFunc(names, func(name string) bool { return name == certs.KubeconfigSecretName(cluster) })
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
	default:
		fmt.Fprintf(w, "Backed up Cluster %s/%s to %s: %d objects.\n", b.Namespace, b.Cluster, b.File, len(b.Objects))
	}
	if b.Note != "" {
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
