package backup

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"runtime"

	"filippo.io/age"
	"github.com/spf13/pflag"
	"golang.org/x/term"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	"github.com/capk3s/capk3s/internal/input"
	"github.com/capk3s/capk3s/plugin/internal/backupfile"
)

// backupKey holds the age keys or the passphrase that encrypt or decrypt a backup. If no age key is specified, a passphrase is
// used.
type backupKey struct {
	recipients, recipientFiles []string
	identity, passphraseFile   string

	// keyFlags names the command's flags for age keys, if they differ from those of "backup".
	keyFlags string

	// These fields hold the parsed keys and the contents of the passphrase file. They are set by load.
	public           []age.Recipient
	private          []age.Identity
	passphraseSource []byte

	// typed is the passphrase from the terminal, which one command prompts for only once.
	typed []byte
}

func (k *backupKey) addRecipientFlags(flags *pflag.FlagSet) {
	flags.StringArrayVar(&k.recipients, "recipient", nil, "Encrypt to this age public key. Can be repeated.")
	flags.StringArrayVar(&k.recipientFiles, "recipients-file", nil, "Encrypt to the age public keys in this file. Can be repeated.")
}

func (k *backupKey) addFlags(flags *pflag.FlagSet) {
	k.addRecipientFlags(flags)
	flags.StringVar(&k.identity, "identity", "", "With --restore: the file with the age private key.")
	flags.StringVar(&k.passphraseFile, "passphrase-file", "", "Read the passphrase from this file instead of prompting for it.")
}

func (k *backupKey) hasRecipients() bool { return len(k.recipients)+len(k.recipientFiles) > 0 }

// load reads the key files or the passphrase file. It runs first, so that an invalid file is reported before any other work is
// done.
func (k *backupKey) load(stdin io.Reader, restoring bool) error {
	if !restoring && k.hasRecipients() {
		return k.loadRecipients(stdin)
	}
	if restoring && k.identity != "" {
		content, err := input.Read(k.identity, stdin, input.MaxKeyFile)
		if err != nil {
			return fmt.Errorf("reading the private key (--identity): %w", err)
		}
		if k.private, err = backupfile.ParseIdentities(content); err != nil {
			return fmt.Errorf("--identity must be a private key file written by age-keygen: %s: %w", input.DisplayName(k.identity), err)
		}
	}
	if k.passphraseFile == "" {
		return nil
	}
	var err error
	if k.passphraseSource, err = input.Read(k.passphraseFile, stdin, input.MaxKeyFile); err != nil {
		return fmt.Errorf("reading the passphrase (--passphrase-file): %w", err)
	}
	// Reject a whitespace-only passphrase or an unsupported encoding when creating a backup. Accept them when restoring, because
	// earlier releases allowed them.
	forNewBackup, err := backupfile.Passphrase(k.passphraseSource)
	if err != nil && !restoring {
		return fmt.Errorf("reading the passphrase (--passphrase-file): %s, %w", input.DisplayName(k.passphraseFile), err)
	}
	isEmpty := len(backupfile.Passphrases(k.passphraseSource)) == 0
	isBlankForNewBackup := !restoring && forNewBackup == ""
	if isEmpty || isBlankForNewBackup {
		return fmt.Errorf("there is no passphrase in %s", input.DisplayName(k.passphraseFile))
	}
	return nil
}

func (k *backupKey) loadRecipients(stdin io.Reader) error {
	for _, value := range k.recipients {
		recipients, err := backupfile.ParseRecipients([]byte(value))
		if err != nil {
			return errors.New("--recipient must be a public key from age-keygen (age1...). For a file with public keys, use --recipients-file")
		}
		k.public = append(k.public, recipients...)
	}
	for _, file := range k.recipientFiles {
		content, err := input.Read(file, stdin, input.MaxKeyFile)
		if err != nil {
			return fmt.Errorf("reading the public keys (--recipients-file): %w", err)
		}
		recipients, err := backupfile.ParseRecipients(content)
		if err != nil {
			return fmt.Errorf("--recipients-file must contain one public key per line, as printed by age-keygen -y: %s: %w", input.DisplayName(file), err)
		}
		k.public = append(k.public, recipients...)
	}
	return nil
}

// unusedForBackup returns a warning for each flag that has no effect on a new backup. These are not errors, because earlier releases
// accepted the flags and scheduled backups must keep working.
func (k *backupKey) unusedForBackup() []string {
	var warnings []string
	if k.hasRecipients() && k.passphraseFile != "" {
		warnings = append(warnings, "--passphrase-file is ignored, because age cannot combine a passphrase with --recipient or --recipients-file. "+
			"This backup can be decrypted only with the private key. Use either a passphrase or public keys.")
	}
	if k.identity != "" {
		warnings = append(warnings, "--identity is ignored without --restore. To encrypt a backup with a key pair, pass the public key with --recipient.")
	}
	return warnings
}

func (k *backupKey) encrypt(ctx context.Context, objects []unstructured.Unstructured) ([]byte, error) {
	list := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "v1", "kind": "List"}, Items: objects}
	content, err := list.MarshalJSON()
	if err != nil {
		return nil, fmt.Errorf("encoding the objects: %w", err)
	}
	encrypted := &bytes.Buffer{}
	to, err := k.encrypter(ctx, encrypted)
	if err != nil {
		return nil, err
	}
	_, err = to.Write(content)
	if err := errors.Join(err, to.Close()); err != nil {
		return nil, fmt.Errorf("encrypting the backup: %w", err)
	}
	return encrypted.Bytes(), nil
}

// encrypter returns a writer that encrypts into a file. Closing it writes the last part.
func (k *backupKey) encrypter(ctx context.Context, file io.Writer) (io.WriteCloser, error) {
	recipients := k.public
	if len(recipients) == 0 {
		source, err := k.passphrase(ctx, "Passphrase for the backup: ", "Repeat the passphrase: ")
		if err != nil {
			return nil, err
		}
		passphrase := string(source)
		if k.passphraseFile != "" {
			if passphrase, err = backupfile.Passphrase(source); err != nil {
				return nil, fmt.Errorf("reading the passphrase (--passphrase-file): %s, %w", input.DisplayName(k.passphraseFile), err)
			}
		}
		recipient, err := age.NewScryptRecipient(passphrase)
		if err != nil {
			return nil, fmt.Errorf("using the passphrase: %w", err)
		}
		recipients = []age.Recipient{recipient}
	}
	// The next use of the passphrase can then reuse scrypt's memory.
	defer runtime.GC()
	to, err := age.Encrypt(file, recipients...)
	if err != nil {
		return nil, fmt.Errorf("encrypting the backup: %w", err)
	}
	return to, nil
}

// unlock decrypts a backup with the passphrase or the private key, depending on how the file was encrypted.
func (k *backupKey) unlock(ctx context.Context, file *backupfile.File, notes io.Writer) error {
	switch {
	case file.HasPassphrase() && k.identity != "" && k.passphraseFile == "":
		return errors.New("the backup is encrypted with a passphrase: remove --identity")
	case file.HasPassphrase():
		return k.unlockWithPassphrase(ctx, file, notes)
	case k.identity == "":
		return errors.New("the backup is encrypted with a public key: pass the private key file with --identity")
	}
	err := file.Unlock(k.private...)
	if errors.Is(err, backupfile.ErrWrongKey) {
		return errors.New("the backup cannot be decrypted with the private key in " + input.DisplayName(k.identity))
	}
	return err
}

func (k *backupKey) unlockWithPassphrase(ctx context.Context, file *backupfile.File, notes io.Writer) error {
	source, err := k.passphrase(ctx, "Enter the backup's passphrase: ")
	if err != nil {
		return err
	}
	for i, passphrase := range backupfile.Passphrases(source) {
		if i == 1 {
			fmt.Fprintln(notes, "The passphrase did not decrypt the backup. Retrying with other text encodings and other forms of its accents.")
		}
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := file.UnlockWithPassphrase(passphrase); !errors.Is(err, backupfile.ErrWrongKey) {
			return err
		}
	}
	return errors.New("the passphrase is wrong. If the backup was created with --passphrase-file by v0.6.0 or earlier, " +
		"use the original passphrase file without editing it")
}

// passphrase returns the contents of --passphrase-file. Without that flag, it reads the passphrase from the terminal once per
// prompt, and returns an error if the entries differ.
func (k *backupKey) passphrase(ctx context.Context, prompts ...string) ([]byte, error) {
	if err := backupfile.CheckPassphraseMemory(); err != nil {
		return nil, err
	}
	if k.passphraseFile != "" {
		return k.passphraseSource, nil
	}
	if k.typed != nil {
		return k.typed, nil
	}
	terminal := int(os.Stdin.Fd())
	state, err := term.GetState(terminal)
	if err != nil {
		return nil, errors.New("cannot prompt for the passphrase without a terminal: use --passphrase-file, or " +
			cmp.Or(k.keyFlags, "a key pair with --recipient and --identity"))
	}
	var first string
	for i, prompt := range prompts {
		fmt.Fprint(os.Stderr, prompt)
		answer, err := cli.ReadInput(ctx, func() (string, error) {
			typed, err := term.ReadPassword(terminal)
			return string(typed), err
		})
		fmt.Fprintln(os.Stderr)
		if ctx.Err() != nil {
			// Restore the terminal, because the interrupted read leaves echo disabled.
			err = errors.Join(err, term.Restore(terminal, state))
		}
		switch {
		case err != nil:
			return nil, fmt.Errorf("reading the passphrase: %w", err)
		case len(answer) == 0:
			return nil, errors.New("the passphrase is empty")
		case i > 0 && answer != first:
			return nil, errors.New("the passphrases do not match")
		}
		first = answer
	}
	k.typed = []byte(first)
	return k.typed, nil
}
