//go:build e2e

package quickstart

import (
	"debug/elf"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/programs"
)

var elfMachines = map[string]elf.Machine{"amd64": elf.EM_X86_64, "arm64": elf.EM_AARCH64}

func TestImagePush_IsReproducibleAndHasEachPlatform(t *testing.T) {
	startRegistry(t)
	pushed := output(t, makeImage(t, "image-push"))
	assert.Equal(t, image+"@"+crane(t, "digest", image+":"+version), pushed)
	assert.Equal(t, pushed, output(t, makeImage(t, "image-push")), "built again in a different directory")
	for architecture, machine := range elfMachines {
		binary, err := elf.Open(pull(t, version, pushed, architecture))
		require.NoError(t, err)
		assert.Equal(t, machine, binary.Machine)
		require.NoError(t, binary.Close())
	}
}

func TestImageArchive_HasTheTaggedImageForThisMachine(t *testing.T) {
	startRegistry(t)
	archive := filepath.Join(t.TempDir(), "image.tar")
	assert.Equal(t, archive, output(t, makeImage(t, "image-archive", "ARCHIVE="+archive)))
	assert.Contains(t, output(t, exec.Command("tar", "-xOf", archive, "manifest.json")), `"RepoTags":["`+image+":"+version+`"]`)
	output(t, exec.Command(pull(t, version, crane(t, "push", archive, image+":loaded"), runtime.GOARCH)))

	require.Error(t, makeImage(t, "image-archive", "ARCHIVE="+filepath.Join(t.TempDir(), "missing", "image.tar")).Run())
}

// makeImage returns a command that runs a target of build.mk in a new module. Its empty program compiles much faster than
// the operator.
func makeImage(t *testing.T, args ...string) *exec.Cmd {
	t.Helper()
	cmd := exec.Command("make", append([]string{
		"--no-print-directory", "--file=" + filepath.Join(checkout.Root(), "hack/make/build.mk"),
		"KO=" + programs.Require(t, "ko"), "BASE_IMAGE=" + baseImage, "IMAGE=" + image, "TAG=" + version,
	}, args...)...)
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), "MAKEFLAGS=")
	for name, content := range map[string]string{"go.mod": "module github.com/capk3s/capk3s\n", "main.go": "package main\n\nfunc main() {}\n"} {
		require.NoError(t, os.WriteFile(filepath.Join(cmd.Dir, name), []byte(content), 0o600))
	}
	return cmd
}

// pull checks the configuration of an image, unpacks it, and returns the path of its entrypoint.
func pull(t *testing.T, version, reference, architecture string) string {
	t.Helper()
	platform := "--platform=linux/" + architecture
	var file struct {
		Architecture string
		Config       struct {
			User       string
			Entrypoint []string
			Labels     map[string]string
		}
	}
	require.NoError(t, json.Unmarshal([]byte(crane(t, "config", platform, reference)), &file))
	assert.Equal(t, architecture, file.Architecture)
	assert.Equal(t, "65532:65532", file.Config.User)
	assert.Equal(t, map[string]string{
		"org.opencontainers.image.source":   "https://github.com/capk3s/capk3s",
		"org.opencontainers.image.version":  version,
		"org.opencontainers.image.licenses": "Apache-2.0",
	}, file.Config.Labels)
	require.Len(t, file.Config.Entrypoint, 1)
	dockerfile, err := os.ReadFile(filepath.Join(checkout.Root(), "Dockerfile"))
	require.NoError(t, err)
	assert.Contains(t, string(dockerfile), `ENTRYPOINT ["`+file.Config.Entrypoint[0]+`"]`)

	root, archive := t.TempDir(), filepath.Join(t.TempDir(), "root.tar")
	crane(t, "export", platform, reference, archive)
	output(t, exec.Command("tar", "-xf", archive, "-C", root))
	output(t, exec.Command("chmod", "-R", "u+w", root)) // ko's directories are read-only, and the test must delete them.
	return filepath.Join(root, file.Config.Entrypoint[0])
}
