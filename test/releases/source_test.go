package releases

import (
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
)

func TestSource_UnpacksEachRelease(t *testing.T) {
	t.Setenv("CAPK3S_CACHE", t.TempDir())
	for _, r := range All() {
		dir, err := r.Source(t.Context())
		if errors.Is(err, ErrNoHistory) {
			programs.Skip(t, err)
		}
		require.NoError(t, err)
		assert.DirExists(t, filepath.Join(dir, "controlplane", "api", r.APIVersion))
		file, label := "hack/release/version.go", `const NextVersion = "`+r.Version+`"`
		switch r.Version {
		case "v0.1.0", "v0.6.0":
			file, label = "hack/make/release.mk", "VERSION ?= "+r.Version
		case "v0.6.1": // Its makefile still has the previous version.
			file, label = "test/environment/operator.go", `NextOperatorVersion = "v0.6.1"`
		}
		content, err := os.ReadFile(filepath.Join(dir, file))
		require.NoError(t, err)
		assert.Contains(t, string(content), label+"\n")
	}
}

func TestUnpack_ExplainsAShallowClone(t *testing.T) {
	programs.Skip(t, programs.Installed("git"))
	origin, clone := t.TempDir(), t.TempDir()
	git := func(args ...string) string {
		options := []string{"-c", "user.name=test", "-c", "user.email=test@example.com", "-c", "commit.gpgsign=false"}
		out, err := run(t.Context(), origin, nil, "git", append(options, args...)...)
		require.NoError(t, err)
		return strings.TrimSpace(string(out))
	}
	git("init")
	git("commit", "--allow-empty", "--message=released")
	r := Release{Version: "v1.0.0", Commit: git("rev-parse", "HEAD")}
	git("commit", "--allow-empty", "--message=later")
	git("clone", "--depth=1", "file://"+origin, clone)

	err := r.unpack(t.Context(), clone, t.TempDir())
	require.ErrorIs(t, err, ErrNoHistory)
	assert.ErrorContains(t, err, "git fetch --unshallow")
}

func TestCached_KeepsNothingOfAFailedAttempt(t *testing.T) {
	t.Setenv("CAPK3S_CACHE", t.TempDir())
	failure := errors.New("interrupted")
	_, err := Latest().cached("files", func(dir string) error {
		return errors.Join(failure, os.WriteFile(filepath.Join(dir, "partial"), nil, 0o600))
	})
	require.ErrorIs(t, err, failure)

	dir, err := Latest().cached("files", func(dir string) error { return os.WriteFile(filepath.Join(dir, "complete"), nil, 0o600) })
	require.NoError(t, err)
	assert.NoFileExists(t, filepath.Join(dir, "partial"))
	assert.FileExists(t, filepath.Join(dir, "complete"))

	_, err = Latest().cached("files", func(string) error { return failure })
	assert.NoError(t, err, "a cached directory is not filled again")
}
