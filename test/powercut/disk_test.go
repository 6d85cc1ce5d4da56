package powercut

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// cutAfterWrites syncs one new file, writes two more, and returns the files that a cut leaves.
func cutAfterWrites(t *testing.T, moment Moment) map[string]string {
	t.Helper()
	d := New(t)
	for _, command := range []string{"echo a >synced && sync synced", "echo b >new", "echo c >temporary && mv temporary renamed"} {
		require.NoError(t, run("sh", "-c", `cd "$0" && `+command, d.Dir()))
	}
	state, err := d.Cut(moment)
	require.NoError(t, err)
	entries, err := os.ReadDir(state)
	require.NoError(t, err)
	files := map[string]string{}
	for _, entry := range entries {
		content, err := os.ReadFile(filepath.Join(state, entry.Name()))
		require.NoError(t, err)
		files[entry.Name()] = string(content)
	}
	return files
}

func TestCut_LosesWritesThatWereNotSynced(t *testing.T) {
	for moment, want := range map[Moment]map[string]string{
		AtOnce:      {"synced": "a\n"},
		AfterCommit: {"synced": "a\n", "new": "", "renamed": ""},
	} {
		// A different process can sync all file systems during an attempt.
		var attempts []map[string]string
		for range 3 {
			attempts = append(attempts, cutAfterWrites(t, moment))
		}
		assert.Contains(t, attempts, want, moment)
	}
}
