package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
	"github.com/capk3s/capk3s/test/programs"
)

func TestMakeRelease_DefaultsToTheNextVersion(t *testing.T) {
	programs.Skip(t, programs.Installed("make"))
	// Go's test cache does not see the files that make reads.
	require.FileExists(t, filepath.Join(checkout.Root(), "hack/make/release.mk"))
	cmd := exec.Command("make", "--dry-run", "--file=hack/make/release.mk", "release")
	cmd.Dir, cmd.Env = checkout.Root(), []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	require.NoError(t, err, "%s", out)
	assert.Regexp(t, ` --version `+regexp.QuoteMeta(NextVersion)+` `, string(out))
}

func TestMakeReleaseImage_PushesNothingWithoutNotes(t *testing.T) {
	programs.Skip(t, programs.Installed("make"))
	require.FileExists(t, filepath.Join(checkout.Root(), "hack/make/release.mk"))
	cmd := exec.Command("make", "--file=hack/make/release.mk", "--old-file=release", "release-image", "VERSION=v0.0.1", "MAKE=false")
	cmd.Dir, cmd.Env = checkout.Root(), []string{"PATH=" + os.Getenv("PATH")}
	out, err := cmd.CombinedOutput()
	require.Error(t, err)
	assert.Contains(t, string(out), `CHANGELOG.md has no section "## v0.0.1"`)
	assert.NotContains(t, string(out), "image-push")
}
