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
	r := b.run(t, "backup", "c", "--file", b.file, "--recipients-file", recipients, "--passphrase-file", recipients)
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "Warning: --passphrase-file is ignored")
	assert.Zero(t, b.restore(t).code)
}

func TestBackup_RestoresOverTheSameTokenInADifferentForm(t *testing.T) {
	t.Parallel()
	b := newBackupFixture(t)
	b.change(t, "c-token", func(secret *corev1.Secret) { secret.Data["value"] = append(secret.Data["value"], "\r\n"...) })
	r := b.restore(t)
	assert.Zero(t, r.code, r.err)
}
