package main

import (
	"archive/tar"
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"fmt"
	"io"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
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
