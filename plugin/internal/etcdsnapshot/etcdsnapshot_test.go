package etcdsnapshot

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/snapshotfile"
)

func read(t *testing.T, snapshot string) *Content {
	t.Helper()
	file := filepath.Join(t.TempDir(), "snapshot")
	require.NoError(t, os.WriteFile(file, []byte(snapshot), 0o400))
	content, err := Read(file)
	require.NoError(t, err)
	return content
}

func TestVerify_AcceptsOnlyACompleteSnapshot(t *testing.T) {
	t.Parallel()
	snapshot := snapshotfile.Save(t, false)
	readers := []io.Reader{
		strings.NewReader(snapshot),
		iotest.OneByteReader(strings.NewReader(snapshot)),
		iotest.DataErrReader(strings.NewReader(snapshot)),
	}
	for _, reader := range readers {
		size, err := Verify(reader)
		require.NoError(t, err)
		assert.Len(t, snapshot, int(size))
	}
	for _, damaged := range []string{"", snapshot[1:], snapshot[:len(snapshot)-1], snapshot + "\n", "x" + snapshot[1:]} {
		_, err := Verify(strings.NewReader(damaged))
		assert.ErrorIs(t, err, ErrChecksum)
	}
}

func TestRead_IgnoresDeletedKeysWhoseBytesRemain(t *testing.T) {
	t.Parallel()
	files := map[string][]byte{"ServerCA": bytes.Repeat([]byte("x"), 20000)}
	previous, replaced := snapshotfile.Bootstrap(t, "previous", files), snapshotfile.Node(t, "replaced", "v1.37.1+k3s1", true)
	provider := snapshotfile.Entry{Key: providerPrefix + "capi-system/cluster-api", Value: []byte("{}")}
	for _, compact := range []bool{false, true} {
		snapshot := snapshotfile.Save(t, compact, previous, replaced, snapshotfile.Bootstrap(t, "next", files), previous.Deleted(), replaced.Deleted(),
			provider, provider.Deleted(),
			snapshotfile.Node(t, "a", "v1.35.9+k3s1", true), snapshotfile.Node(t, "a", "v1.35.10+k3s1", true), snapshotfile.Node(t, "b", "v1.35.9+k3s2", true),
			snapshotfile.Node(t, "worker", "v1.36.1+k3s1", false))
		require.True(t, strings.Contains(snapshot, previous.Key), "the control: the file has the deleted key")
		content := read(t, snapshot)
		assert.Nil(t, content.Open("previous"))
		assert.Equal(t, &Bootstrap{ServerCA: files["ServerCA"]}, content.Open("next"))
		assert.Equal(t, "v1.35.10+k3s1", content.Version)
		assert.False(t, content.HasProviders)
	}
}

func TestOpen_ReportsSecretsEncryption(t *testing.T) {
	t.Parallel()
	content := read(t, snapshotfile.Save(t, false,
		snapshotfile.Bootstrap(t, "a", map[string][]byte{"EncryptionConfig": []byte(`{"resources":[{"providers":[{"aescbc":{}},{"identity":{}}]}]}`)}),
		snapshotfile.Bootstrap(t, "b", map[string][]byte{"EncryptionConfig": []byte(`{"resources":[{"providers":[{"secretbox":{}},{"identity":{}}]}]}`)}),
		snapshotfile.Entry{Key: providerPrefix + "capi-system/cluster-api", Value: []byte("{}")}))
	assert.Equal(t, &Bootstrap{Encrypted: true}, content.Open("a"))
	assert.Equal(t, &Bootstrap{Encrypted: true, Secretbox: true}, content.Open("b"))
	assert.True(t, content.HasProviders)
	assert.Empty(t, content.Version)
}

// The group up-three of "make test-real" downloads from a real S3 server.
