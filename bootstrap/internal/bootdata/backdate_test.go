package bootdata

import (
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestPlan_BackdatePasswordsAddsOnlyTheLastDropInOfAServer(t *testing.T) {
	for _, role := range []Role{FirstServer, JoiningServer, RestoredServer, Worker} {
		m := testMachine(role)
		without := planOf(t, m)
		m.BackdatePasswords = true
		with := planOf(t, m)
		if role != Worker {
			require.Equal(t, "[Service]\n"+backdate(dataDir), contentOf(t, with, backdatePath), role)
			for _, file := range with.Files {
				// The fallback to etcd starts K3s, so it must follow.
				if path.Dir(file.Path) == path.Dir(backdatePath) && file.Path != etcdOnlyDropInPath && file.Path != etcdOnlyPath {
					require.LessOrEqual(t, file.Path, backdatePath, "systemd reads drop-ins in the order of their names")
				}
			}
			require.Less(t, backdatePath, etcdOnlyDropInPath)
			with.Files = slices.DeleteFunc(with.Files, func(file File) bool { return file.Path == backdatePath })
		}
		require.Equal(t, without, with, role)
	}
}

func TestBackdate_SetsTheSameTimeInEveryTimeZone(t *testing.T) {
	dir := t.TempDir()
	passwd := filepath.Join(dir, "server/cred/passwd")
	require.NoError(t, os.MkdirAll(filepath.Dir(passwd), 0o700))
	run := func() {
		command := exec.CommandContext(t.Context(), "sh", "-c", strings.TrimPrefix(backdate(dir), "ExecStartPre=")) //nolint:gosec // The line under test.
		command.Env = append(os.Environ(), "TZ=EST5")
		out, err := command.CombinedOutput()
		require.NoError(t, err, "%s", out)
	}
	run()
	require.NoFileExists(t, passwd, "the command must not create the file")

	require.NoError(t, os.WriteFile(passwd, nil, 0o600))
	run()
	info, err := os.Stat(passwd)
	require.NoError(t, err)
	require.Equal(t, time.Date(2000, time.January, 1, 0, 0, 0, 0, time.UTC), info.ModTime().UTC())
}
