package release

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/releases"
)

func TestBuild_PublishesThePluginAsAnExecutableWithAChecksum(t *testing.T) {
	programs.DependOn(t, "../../pkg/plugin/cmd/clusterctl-k3s")
	files, err := Build(Options{Version: options.Version, Image: options.Image, Platforms: []string{here}, SkipSBOMs: true})
	require.NoError(t, err)
	dir := t.TempDir()
	require.NoError(t, files.WriteTo(dir))

	out, err := exec.Command(filepath.Join(dir, plainPluginFile("clusterctl-k3s", here)), "--help").CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Contains(t, string(out), "clusterctl k3s [command]")
	assert.Contains(t, string(files[ChecksumsFile]), "  "+plainPluginFile("clusterctl-k3s", here)+"\n")
	assert.Equal(t, "clusterctl-k3s-windows-amd64.exe", plainPluginFile("clusterctl-k3s", "windows/amd64"))
}

func TestBuild_PreviousClassFileHasTheReleasedAndTheCurrentClass(t *testing.T) {
	first, _ := releases.Get("v0.1.0")
	source, err := first.Source(t.Context())
	if errors.Is(err, releases.ErrNoHistory) {
		programs.Skip(t, err)
	}
	require.NoError(t, err)
	released, err := os.ReadFile(filepath.Join(source, "config", "templates", "clusterclass-k3s.yaml"))
	require.NoError(t, err)

	files, err := Build(options)
	require.NoError(t, err)
	require.NotEmpty(t, files["clusterclass-k3s-docker.yaml"])
	assert.Contains(t, string(files["clusterclass-k3s.yaml"]), string(released)+"---\n"+string(files["clusterclass-k3s-docker.yaml"]))
}
