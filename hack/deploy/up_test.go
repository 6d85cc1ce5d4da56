package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
)

func untar(t *testing.T, archive io.Reader) map[string]string {
	t.Helper()
	files, reader := map[string]string{}, tar.NewReader(archive)
	for header, err := reader.Next(); err == nil; header, err = reader.Next() {
		content, err := io.ReadAll(reader)
		require.NoError(t, err)
		files[header.Name] = string(content)
	}
	return files
}

func TestImageArchive_HasTheOperatorForItsArchitecture(t *testing.T) {
	archive, err := imageArchive("localhost/capk3s:tag", "arm64", []byte("binary"))
	require.NoError(t, err)
	reader, err := gzip.NewReader(bytes.NewReader(archive))
	require.NoError(t, err)
	files := untar(t, reader)
	layer := []byte(files["layer.tar"])

	assert.Equal(t, map[string]string{"capk3s": "binary"}, untar(t, bytes.NewReader(layer)))
	assert.JSONEq(t, `[{"Config": "config.json", "RepoTags": ["localhost/capk3s:tag"], "Layers": ["layer.tar"]}]`, files["manifest.json"])
	assert.Contains(t, files["config.json"], `"architecture":"arm64"`)
	assert.Contains(t, files["config.json"], fmt.Sprintf("sha256:%x", sha256.Sum256(layer)))
}

func TestCommitTime_IsInUTCAndEmptyWithoutGit(t *testing.T) {
	clone := t.TempDir()
	assert.Empty(t, commitTime(clone))
	t.Setenv("GIT_COMMITTER_DATE", "2027-01-04T13:00:00+02:00")
	commit := exec.Command("sh", "-c", "git init -q && git -c user.name=a -c user.email=a@example.com -c commit.gpgSign=false commit -q --allow-empty -m a")
	commit.Dir = clone
	require.NoError(t, commit.Run())
	assert.Equal(t, "20270104110000", commitTime(clone))
}

func TestWriteRepository_KeepsTheProvidersOfUpOffTheWorkers(t *testing.T) {
	t.Chdir(checkout.Root())
	o := options{directory: t.TempDir(), image: "localhost/capk3s", onlyOnServers: true}
	require.NoError(t, writeRepository(o, "-1", nil))
	for _, provider := range ownProviders {
		components, err := os.ReadFile(filepath.Join(o.repository(provider.label()), provider.components))
		require.NoError(t, err)
		assert.Equal(t, 1, bytes.Count(components, []byte("nodeSelector: {node-role.kubernetes.io/control-plane")), provider.flag)
	}
}
