package releases

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/tokentask"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/taskhost"
)

// A failure means that an operator upgrade during a rotation breaks servers. Fix the tasks, never the fixtures.
func TestNodeTasks_FinishTheRotationOfEachRelease(t *testing.T) {
	for _, release := range All() {
		if !release.HasHosted() {
			continue
		}
		fixtures, err := release.Fixtures()
		require.NoError(t, err)
		previous, next := fixtures.Rotation.pair(t, ""), fixtures.Rotation.pair(t, "next-")
		restart, finish := tokentask.Restart("restart", next), tokentask.Finish("finish", next)
		// The operator stages again only if the release had not yet recorded the re-encryption.
		for name, tasks := range map[string][]nodetask.Task{
			"from Reencrypting": {tokentask.Stage("stage", previous, next), restart, finish},
			"from Restarting":   {restart, finish},
		} {
			t.Run(release.Version+"/"+name, func(t *testing.T) {
				password := fixtures.Rotation.Secret["next-value"]
				host := taskhost.New(t)
				for path, content := range fixtures.Rotation.Files {
					host.Write(path, content)
				}
				host.Write(taskhost.Datastore, password)
				host.Run("systemctl", "daemon-reload")

				for _, task := range tasks {
					status, err := nodetask.Shell(host.Exec).Run(t.Context(), "", task)
					require.NoError(t, err)
					require.Equal(t, nodetask.Status{State: nodetask.Succeeded}, status, "task %s: %s", task.ID, host.Read(taskhost.Journal))
				}

				assert.Equal(t, []string{password}, host.Reboot(), "the tokens with which K3s was started")
				assert.Contains(t, host.Read(taskhost.Config), next.Agent)
				files := fmt.Sprint(host.Files("/etc"))
				for _, removed := range []string{fixtures.Rotation.Secret["value"], fixtures.Rotation.Secret["agent-token"], "selector"} {
					assert.NotContains(t, files, removed)
				}
			})
		}
	}
}

// pair returns the tokens whose keys in the Secret have the prefix.
func (r Rotation) pair(t *testing.T, prefix string) tokentask.Pair {
	t.Helper()
	password := r.Secret[prefix+"value"]
	require.NotEmpty(t, password)
	full, err := k3s.FullToken([]byte(r.ServerCA), k3s.ServerUser, password)
	require.NoError(t, err)
	return tokentask.Pair{Hash: k3s.TokenHash(password), Server: full, Agent: r.Secret[prefix+"agent-token"]}
}
