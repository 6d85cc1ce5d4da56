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

// Vault reads and writes backups with the same passphrase or private key, for a command that reads its own files. With only public
// keys, it can only write.
type Vault struct {
	key      backupKey
	isLoaded bool
}

// AddFlags adds the flags that select the passphrase or the key.
func (v *Vault) AddFlags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&v.key.identity, "identity", "", "Use the age private key in this file for the backups, instead of a passphrase.")
	cmd.Flags().StringVar(&v.key.passphraseFile, "passphrase-file", "", "Read the passphrase of the backups from this file instead of prompting for it.")
	cmd.MarkFlagsMutuallyExclusive("identity", "passphrase-file")
}

// AddRecipientFlags adds the flags for public keys. Call it after [Vault.AddFlags].
func (v *Vault) AddRecipientFlags(cmd *cobra.Command) {
	v.key.addRecipientFlags(cmd.Flags())
	cmd.MarkFlagsMutuallyExclusive("recipient", "passphrase-file")
	cmd.MarkFlagsMutuallyExclusive("recipients-file", "passphrase-file")
}

// HasFlags reports whether the command line names a key or a passphrase file.
func (v *Vault) HasFlags() bool {
	return v.key.hasRecipients() || v.key.identity != "" || v.key.passphraseFile != ""
}

// IsWriteOnly reports whether the command line has only public keys.
func (v *Vault) IsWriteOnly() bool { return v.key.hasRecipients() && v.key.identity == "" }

// Load reads the files that the flags name. A further call does nothing, because the standard input can be read only once.
func (v *Vault) Load(stdin io.Reader) error {
	if v.isLoaded {
		return nil
	}
	v.isLoaded = true
	v.key.keyFlags = "an age private key with --identity"
	if err := v.key.load(stdin, v.key.identity != ""); err != nil || v.key.identity == "" {
		return err
	}
	if err := v.key.loadRecipients(stdin); err != nil {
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
	// A creation would otherwise fail only after its checks.
	if _, err := age.Encrypt(io.Discard, v.key.public...); err != nil {
		return fmt.Errorf("the keys cannot be combined: %w", err)
	}
	return nil
}

// HasPassphrase reports whether a file is a backup that a passphrase decrypts.
func HasPassphrase(file string) bool {
	source, err := backupfile.Open(file, strings.NewReader(""))
	if err != nil {
		return false
	}
	defer source.Close()
	return source.HasPassphrase()
}

// Read returns the objects of a backup. namespace is empty if the user has not named one.
func (v *Vault) Read(ctx context.Context, file, namespace string, notes io.Writer) (objects []unstructured.Unstructured, _ error) {
	if v.IsWriteOnly() {
		return nil, fmt.Errorf("%s cannot be read with only a public key: add --identity", file)
	}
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

// SaveKeys writes the keys and objects of a cluster, as the command "backup" does. It adds each of the Secrets in fallbacks that the
// cluster lacks.
func (v *Vault) SaveKeys(ctx context.Context, s *target.Scope, file string, fallbacks ...unstructured.Unstructured) (*Saved, error) {
	return saveKeys(ctx, s, file, &v.key, fallbacks...)
}

// WriteSnapshot encrypts a snapshot into a new file. It leaves no file unless the snapshot is complete.
func (v *Vault) WriteSnapshot(ctx context.Context, file string, download func(context.Context, io.Writer) error) error {
	return v.key.writeSnapshot(ctx, file, download)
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
