package backup

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"filippo.io/age"
	"github.com/spf13/cobra"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/plugin/internal/backupfile"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// Vault reads and writes backups with the same passphrase or private key, for a command that must be able to read its own files.
type Vault struct {
	key backupKey
}

// AddFlags adds the flags that select the passphrase or the key.
func (v *Vault) AddFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&v.key.identity, "identity", "", "Use the age private key in this file for the backups, instead of a passphrase.")
	cmd.Flags().StringVar(&v.key.passphraseFile, "passphrase-file", "", "Read the passphrase of the backups from this file instead of prompting for it.")
	cmd.MarkFlagsMutuallyExclusive("identity", "passphrase-file")
}

// Load reads the files that the flags name.
func (v *Vault) Load(stdin io.Reader) error {
	v.key.keyFlags = "an age private key with --identity"
	if err := v.key.load(stdin, v.key.identity != ""); err != nil {
		return err
	}
	for _, identity := range v.key.private {
		switch identity := identity.(type) {
		case *age.X25519Identity:
			v.key.public = append(v.key.public, identity.Recipient())
		case *age.HybridIdentity:
			v.key.public = append(v.key.public, identity.Recipient())
		default:
			return errors.New("--identity must be a private key file written by age-keygen")
		}
	}
	return nil
}

// Read returns the objects of a backup. namespace is empty if the user has not named one.
func (v *Vault) Read(ctx context.Context, file, namespace string, notes io.Writer) (objects []unstructured.Unstructured, _ error) {
	source, err := backupfile.Open(file, strings.NewReader(""))
	if err != nil {
		return nil, fmt.Errorf("reading the backup: %w", err)
	}
	defer source.Close()
	if err := v.key.unlock(ctx, source, notes); err != nil {
		return nil, fmt.Errorf("reading %s: %w", file, err)
	}
	err = source.Each(func(object *unstructured.Unstructured) error {
		objects = append(objects, *object)
		return nil
	})
	if err == nil {
		_, err = checkIndex(file, objects, namespace)
	}
	return objects, err
}

// Write creates a backup of objects that are in no cluster yet.
func (v *Vault) Write(ctx context.Context, file string, objects []unstructured.Unstructured) error {
	encrypted, err := v.key.encrypt(ctx, objects)
	if err != nil {
		return err
	}
	if err := output.CreateFile(file, encrypted); err != nil {
		return fmt.Errorf("creating the backup: %w", err)
	}
	return nil
}

// BackUp creates a backup of a cluster, as the command "backup" does, and returns its objects. It adds each of the Secrets in fallbacks
// that the cluster lacks.
func (v *Vault) BackUp(
	ctx context.Context, s *target.Scope, file string, fallbacks ...unstructured.Unstructured,
) (objects []unstructured.Unstructured, warnings []string, _ error) {
	key := v.key
	key.identity = "" // It would cause a warning that it is unused.
	result, err := backUp(ctx, s, file, &key, fallbacks...)
	if err != nil {
		return nil, nil, err
	}
	return result.written, result.Warnings, nil
}

// Encrypt returns a writer that encrypts a snapshot into a file. Closing it writes the last part.
func (v *Vault) Encrypt(ctx context.Context, file io.Writer) (io.WriteCloser, error) {
	return v.key.encrypter(ctx, file)
}

// Decrypt writes the content of an encrypted snapshot.
func (v *Vault) Decrypt(ctx context.Context, file string, to, notes io.Writer) error {
	source, err := backupfile.OpenSnapshot(file)
	if err != nil {
		return err
	}
	defer source.Close()
	if err := v.key.unlock(ctx, source, notes); err != nil {
		return fmt.Errorf("reading %s: %w", file, err)
	}
	_, err = source.WriteTo(to)
	return err
}

// Restore creates the objects of a backup that do not exist yet, as "backup --restore --yes" does.
func Restore(ctx context.Context, m *target.Management, file string, objects []unstructured.Unstructured) error {
	return newBackup(file, objects).restore(ctx, m, objectList(objects), func(string) error { return nil })
}

type objectList []unstructured.Unstructured

// Each implements [objectSource].
func (l objectList) Each(visit func(*unstructured.Unstructured) error) error {
	for i := range l {
		if err := visit(l[i].DeepCopy()); err != nil {
			return err
		}
	}
	return nil
}
