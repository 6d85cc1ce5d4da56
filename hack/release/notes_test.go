package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
)

func TestNotes_AreTheChangelogAndTheCommitsSinceTheLastRelease(t *testing.T) {
	repository := t.TempDir()
	run := func(name string, args ...string) (string, error) {
		cmd := exec.Command(name, args...)
		cmd.Dir = repository
		cmd.Env = append(os.Environ(), "GIT_CONFIG_GLOBAL="+os.DevNull, "GIT_AUTHOR_NAME=a", "GIT_AUTHOR_EMAIL=a@example.com",
			"GIT_COMMITTER_NAME=a", "GIT_COMMITTER_EMAIL=a@example.com")
		out, err := cmd.CombinedOutput()
		return string(out), err
	}
	git := func(args ...string) {
		out, err := run("git", args...)
		require.NoError(t, err, out)
	}
	changelog := "# Changelog\n\n## v0.7.0\n\nSnapshots\n\n## v0.6.0\n\n### Features\n\n[Restores](docs/restore.md)\n"
	require.NoError(t, os.WriteFile(filepath.Join(repository, "CHANGELOG.md"), []byte(changelog), 0o600))
	git("init", "--quiet")
	git("add", ".")
	git("commit", "--quiet", "--message=Begin")
	git("tag", "v0.6.0")
	git("commit", "--quiet", "--allow-empty", "--message=Restore: faster")
	git("tag", "v0.7.0-rc.1")
	git("commit", "--quiet", "--allow-empty", "--message=Restore: safer")
	git("tag", "v0.7.0")

	notes := filepath.Join(checkout.Root(), "hack/release/notes.sh")
	out, err := run(notes, "v0.6.0")
	require.NoError(t, err, out)
	assert.Equal(t, "\n### Features\n\n[Restores](https://github.com/capk3s/capk3s/blob/v0.6.0/docs/restore.md)\n", out)
	out, err = run(notes, "v0.7.0")
	require.NoError(t, err, out)
	assert.Regexp(t, `^\nSnapshots\n+## Commits\n\n- Restore: safer \([0-9a-f]+\)\n- Restore: faster \([0-9a-f]+\)\n$`, out)
	out, err = run(notes, "v0.7.0-rc.1")
	require.NoError(t, err, out)
	assert.Regexp(t, `^\nSnapshots\n+## Commits\n\n- Restore: faster \([0-9a-f]+\)\n$`, out)
	out, err = run(notes, "v0.7.0-rc.2")
	require.Error(t, err)
	assert.Contains(t, out, "The tag v0.7.0-rc.2 does not exist")
	out, err = run(notes, "v0.8.0")
	require.Error(t, err)
	assert.Contains(t, out, `CHANGELOG.md has no section "## v0.8.0"`)
}
