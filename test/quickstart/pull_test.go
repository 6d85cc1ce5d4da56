//go:build e2e

package quickstart

import (
	"encoding/json"
	"io"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// pull does what a container runtime does: it unpacks the image for this machine. It returns the program that is to run, and
// the digest of the image for all platforms.
func pull(t *testing.T, repository, tag string) (program, digest string) {
	t.Helper()
	get := func(path string, into any) string {
		response, err := http.Get("http://" + strings.Replace(repository, registry, registry+"/v2", 1) + path)
		require.NoError(t, err)
		defer response.Body.Close()
		require.Equal(t, http.StatusOK, response.StatusCode, path)
		content, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		if archive, isArchive := into.(string); isArchive {
			require.NoError(t, os.WriteFile(archive, content, 0o600))
		} else {
			require.NoError(t, json.Unmarshal(content, into))
		}
		return response.Header.Get("Docker-Content-Digest")
	}
	type descriptor struct {
		Digest   string
		Platform struct{ OS, Architecture string }
	}
	var index struct{ Manifests []descriptor }
	var manifest struct {
		Config descriptor
		Layers []descriptor
	}
	var config struct{ Config struct{ Entrypoint []string } }
	digest = get("/manifests/"+tag, &index)
	require.Len(t, index.Manifests, 1)
	require.Equal(t, "linux/"+runtime.GOARCH, index.Manifests[0].Platform.OS+"/"+index.Manifests[0].Platform.Architecture)
	get("/manifests/"+index.Manifests[0].Digest, &manifest)
	get("/blobs/"+manifest.Config.Digest, &config)
	root := t.TempDir()
	for _, layer := range manifest.Layers {
		archive := filepath.Join(t.TempDir(), "layer")
		get("/blobs/"+layer.Digest, archive)
		out, err := exec.Command("tar", "-xf", archive, "-C", root).CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	require.Len(t, config.Config.Entrypoint, 1)
	return filepath.Join(root, config.Config.Entrypoint[0]), digest
}
