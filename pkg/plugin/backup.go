package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/internal/backupfile"
	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/token"
)

// backup says what is in a backup. Nothing of a Secret's values is in it.
type backup struct {
	Namespace string `json:"namespace"`
	Cluster   string `json:"cluster"`
	File      string `json:"file"`

	// Objects are those in the file, as KIND/NAME.
	Objects []string `json:"objects"`

	// Restored reports that the objects are in this management cluster now.
	Restored bool `json:"restored"`

	// Paused reports that the restored Cluster is paused, and nobody looks after it yet.
	Paused bool `json:"paused,omitempty"`

	// Existing are those that were there before, and weren't changed.
	Existing []string `json:"existing,omitempty"`

	// Warnings describe keys that are missing from a new backup, or that could not be verified.
	Warnings []string `json:"warnings,omitempty"`
}

func (c *command) backup() *cobra.Command {
	var file, from string
	var yes bool
	key := &backupKey{}
	var cmd *cobra.Command
	cmd = c.about("backup", "Back up a cluster's Secrets and objects, or restore them",
		`Write one encrypted file with what another management cluster needs to manage the cluster: its
token and certificate authorities, its objects, and the Secrets that they name. The cluster is not
paused or changed. Its data is in the etcd snapshots, not in this file. The command fails if the
token or a certificate authority is known to be wrong.

With --restore FILE and no NAME, create the objects of a backup in their original namespace.
Existing objects are not changed. No other management cluster may still manage the cluster:
deleting the Cluster in either of them deletes the real machines.

The format is age (https://age-encryption.org), binary or armored. "age --decrypt FILE" prints a
list that kubectl can create. A backup may have 256 MiB, a key or passphrase file 1 MiB.`,
		func(ctx context.Context, s *subject) error {
			result, err := s.backUp(ctx, cmp.Or(file, s.cluster.Name+".age"), key)
			if err != nil {
				return err
			}
			for _, warning := range result.Warnings {
				fmt.Fprintln(cmd.ErrOrStderr(), "Warning:", warning)
			}
			return c.print(result)
		})
	cmd.Example = `  # Write my-cluster.age, and prompt for a passphrase
  clusterctl k3s backup my-cluster

  # Back up without a prompt, to a public key from age-keygen
  clusterctl k3s backup my-cluster --recipients-file key.pub --file nightly.age

  # Restore that backup
  clusterctl k3s backup --restore nightly.age --identity key.txt`
	cmd.Flags().StringVar(&file, "file", "", "The new file to write. Default: CLUSTER.age.")
	cmd.Flags().StringVar(&from, "restore", "", "Restore this file, or - for standard input.")
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "With --restore: do not ask for confirmation.")
	key.addFlags(cmd.Flags())
	cmd.PreRunE = func(*cobra.Command, []string) error { return key.load(cmd.InOrStdin(), from != "") }
	return or(cmd, func() bool { return from != "" }, func(ctx context.Context) error {
		source, err := backupfile.Open(from, cmd.InOrStdin())
		if err != nil {
			return fmt.Errorf("reading the backup: %w", err)
		}
		defer source.Close()
		if err := key.unlock(ctx, source, cmd.ErrOrStderr()); err != nil {
			return err
		}
		return c.report(c.restoreBackup(ctx, input.DisplayName(from), source, func(warning string) error {
			fmt.Fprint(cmd.ErrOrStderr(), warning)
			if yes {
				return nil
			}
			return confirm(ctx, cmd)
		}))
	})
}

// backUp writes the backup of a cluster into a new file.
func (s *subject) backUp(ctx context.Context, file string, key *backupKey) (*backup, error) {
	if file == "-" {
		return nil, errors.New("nothing was backed up: a backup isn't written to the standard output. Write the name of a file (--file)")
	}
	if !s.cluster.DeletionTimestamp.IsZero() {
		return nil, fmt.Errorf("nothing was backed up: Cluster %s is being deleted", s.cluster.Name)
	}
	objects, err := s.objects(ctx)
	if err != nil {
		return nil, err
	}
	for _, secret := range keySecrets(s.cluster.Name) {
		// Users' own certificate authorities have no root here.
		if secret != certs.Root.SecretName(s.cluster.Name) && !slices.ContainsFunc(objects, func(o unstructured.Unstructured) bool { return nameOf(&o) == "Secret/"+secret }) {
			return nil, fmt.Errorf("nothing was backed up: Secret %s is missing, without which no snapshot can be restored. The control plane puts it back, "+
				"unless it is paused: see %s", secret, s.command("status"))
		}
	}
	warnings, err := s.verifyKeys(ctx)
	if err != nil {
		return nil, fmt.Errorf("nothing was backed up: %w", err)
	}
	if err := s.complete(ctx, objects); err != nil {
		return nil, err
	}
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List"}, Items: objects}
	content, err := list.MarshalJSON()
	if err != nil {
		return nil, fmt.Errorf("encoding the objects of Cluster %s: %w", s.cluster.Name, err)
	}
	encrypted, err := key.encrypt(ctx, content)
	if err != nil {
		return nil, err
	}
	if err := createFile(file, encrypted); err != nil {
		return nil, err
	}
	result := newBackup(file, objects)
	result.Warnings = append(warnings, key.unusedForBackup()...)
	if len(encrypted) > input.MaxBackup || len(objects) > input.MaxObjects {
		result.Warnings = append(result.Warnings, "The backup exceeds the size limit of --restore. Restore it with: age --decrypt FILE | kubectl create --filename=-")
	}
	return result, nil
}

// keySecrets names the Secrets with what all servers of a cluster have in common.
func keySecrets(cluster string) []string {
	names := append([]string{token.SecretName(cluster)}, certs.SecretNames(cluster)...)
	return slices.DeleteFunc(names, func(name string) bool { return name == certs.KubeconfigSecretName(cluster) })
}

// createFile writes a file that didn't exist, for the user alone.
func createFile(name string, content []byte) error {
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o600)
	if errors.Is(err, fs.ErrExist) {
		return fmt.Errorf("%s exists and isn't overwritten: choose another file with --file", name)
	}
	if err != nil {
		return fmt.Errorf("creating the backup: %w", err)
	}
	_, err = file.Write(content)
	if err := errors.Join(err, file.Close()); err != nil {
		_ = os.Remove(name) // Half a backup is none.
		return fmt.Errorf("writing the backup: %w", err)
	}
	return nil
}

func newBackup(file string, objects []unstructured.Unstructured) *backup {
	b := &backup{File: file}
	for i := range objects {
		b.Objects = append(b.Objects, nameOf(&objects[i]))
		if isCluster(&objects[i]) {
			b.Namespace, b.Cluster = objects[i].GetNamespace(), objects[i].GetName()
		}
	}
	return b
}

func nameOf(object *unstructured.Unstructured) string {
	return object.GetKind() + "/" + object.GetName()
}

// missing is the number of objects that a restore creates.
func (b *backup) missing() int { return len(b.Objects) - len(b.Existing) }

func (b *backup) text(w io.Writer) error {
	if !b.Restored {
		_, err := fmt.Fprintf(w, "Cluster %s/%s is backed up in %s: %d objects.\n", b.Namespace, b.Cluster, b.File, len(b.Objects))
		return err
	}
	if len(b.Existing) > 0 {
		fmt.Fprintf(w, "Existed already, and stay as they are: %s.\n", strings.Join(b.Existing, ", "))
	}
	_, err := fmt.Fprintf(w, "Cluster %s/%s is restored from %s: %d objects were created.\n", b.Namespace, b.Cluster, b.File, b.missing())
	if b.Paused {
		_, err = fmt.Fprint(w, "Nothing happens yet: the Cluster is paused. Set its spec.paused to false.\n")
	}
	return err
}
