package hostops

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/taskhost"
)

func shellOf(h *taskhost.Host) Shell {
	return func(_ context.Context, script string) (string, error) { return h.Run("sh", "-c", script), nil }
}

func TestShell_FailsWithTheLastMessageOfTheStep(t *testing.T) {
	t.Parallel()
	_, err := shellOf(taskhost.NewUnused(t)).SaveSnapshot(t.Context(), "own", "6443", "name")
	assert.EqualError(t, err, "the step save_snapshot failed: the host has a different claim")
}

func TestStopK3s_StopsOnlyAHostWithTheClaim(t *testing.T) {
	t.Parallel()
	const stopped = "kill --signal=KILL k3s\n--quiet disable k3s\nstop k3s\n"
	for name, tc := range map[string]struct{ claim, id, want string }{
		"the same claim":        {"own", "own", stopped},
		"a different claim":     {"other", "own", ""},
		"a released claim":      {"", "own", ""},
		"no claim, as expected": {"", "", stopped},
		"an unexpected claim":   {"other", "", ""},
	} {
		h := taskhost.NewUnused(t)
		h.Tool("systemctl", `echo "$*" >>/test/calls`)
		for _, path := range []string{"/test/calls", "/etc/systemd/system/k3s.service", "/etc/cluster-api/k3s/restore.sh"} {
			h.Write(path, "")
		}
		if tc.claim != "" {
			h.Write(claimState+"/machine", tc.claim+"\n")
		}
		require.NoError(t, shellOf(h).StopK3s(t.Context(), tc.id, "*"))
		assert.Equal(t, tc.want, h.Read("/test/calls"), name)
	}
}

func TestFirstWords_NeverCutsAWord(t *testing.T) {
	t.Parallel()
	for line, want := range map[string]string{"short": "short", "the token K10abcdef": "the token ...", "K10abcdefabcdef": "..."} {
		assert.Equal(t, want, firstWords(line, 14))
	}
}
