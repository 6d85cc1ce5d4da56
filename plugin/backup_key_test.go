package plugin_test

import (
	"errors"
	"io"
	"os"
	"path/filepath"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
)

// writeEmptyBackup encrypts an empty list with the lowest work factor, so that each attempt to open it is fast.
func writeEmptyBackup(t *testing.T, passphrase string) string {
	t.Helper()
	recipient, err := age.NewScryptRecipient(passphrase)
	require.NoError(t, err)
	recipient.SetWorkFactor(1)
	file, err := os.Create(filepath.Join(t.TempDir(), "empty.age"))
	require.NoError(t, err)
	content, err := age.Encrypt(file, recipient)
	require.NoError(t, err)
	_, err = io.WriteString(content, `{"apiVersion": "v1", "kind": "List", "items": []}`)
	require.NoError(t, errors.Join(err, content.Close(), file.Close()))
	return file.Name()
}

func TestBackup_WarnsThatRecipientsOverrideThePassphrase(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	recipients := filepath.Join(t.TempDir(), "key.pub")
	require.NoError(t, os.WriteFile(recipients, []byte("\ufeff"+b.recipient+" \r\n"), 0o600))
	b.file += ".new"
	r := b.run(t, "backup", "c", "--keys-only", "--file", b.file, "--recipients-file", recipients, "--passphrase-file", recipients)
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "Warning: --passphrase-file is ignored")
	assert.Zero(t, b.restore(t).code)
}

// Older versions of age-keygen create X25519 keys. The fixture's key is post-quantum.
func TestBackup_AcceptsAnX25519KeyButNotBothKinds(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	classic, err := age.GenerateX25519Identity() //nolint:staticcheck // Users still have such keys.
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(b.identity, []byte(classic.String()), 0o600))
	b.file += ".new"
	args := []string{"backup", "c", "--keys-only", "--file", b.file, "--recipient", classic.Recipient().String()}

	r := b.run(t, append(args, "--recipient", b.recipient)...)
	assert.NotZero(t, r.code)
	assert.Contains(t, r.err, "can't mix post-quantum and classic recipients")
	assert.NoFileExists(t, b.file)

	r = b.run(t, args...)
	require.Zero(t, r.code, r.err)
	r = b.restore(t)
	assert.Zero(t, r.code, r.err)
}

func TestBackup_RestoresOverTheSameTokenInADifferentForm(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	b.change(t, "c-token", func(secret *corev1.Secret) { secret.Data["value"] = append(secret.Data["value"], "\r\n"...) })
	r := b.restore(t)
	assert.Zero(t, r.code, r.err)
}
