//go:build e2e

package updatetask

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/test/taskhost"
)

// powerCuts runs a task, and returns a host for each state that a power cut during its script could leave. The tests of nodetask
// cover the installation of a task and its result.
func (h *host) powerCuts(task nodetask.Task, reason string) []*host {
	h.t.Helper()
	h.Write(taskhost.Hold, "")
	require.Equal(h.t, nodetask.Running, h.run(task).State)
	h.Remove(taskhost.Hold)
	var hosts []*host
	for _, state := range h.PowerCuts(func() { require.Equal(h.t, reason, h.run(task).Reason) }, "/etc", "/var") {
		if _, finished := state.Files("/var")[taskhost.DataDir+"/capk3s/task/result"]; !finished {
			hosts = append(hosts, h.on(state))
		}
	}
	return hosts
}

// resume reboots the host, and returns the result that the task reaches without the operator.
func (h *host) resume() string {
	h.t.Helper()
	h.Reboot()
	assert.Subset(h.t, []string{previousStart, nextStart}, h.starts(), "K3s never starts with a mixture of files")
	return h.Read(taskhost.DataDir + "/capk3s/task/result")
}

func TestStage_ResumesAfterAPowerCutAtEveryStep(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	states := h.powerCuts(Stage(h.update), "")
	require.Greater(t, len(states), 6)
	h.AssertSyncedBefore("phase.staged", taskhost.Binary+".capk3s-next", taskhost.Config+".capk3s-next", stateDir+".capk3s-new/files/binary/path")
	for _, state := range states {
		// Without a request, the task would only wait for the image.
		state.Write(taskhost.Hold, "")
		state.Reboot()
		state.Remove(taskhost.Hold)
		assert.Equal(t, []string{previousStart}, state.starts())
		state.mustRun(Stage(h.update))
		assert.Equal(t, h.files(), state.files())
	}
}

func TestSwitch_SucceedsAfterAPowerCutAtEveryStep(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.mustRun(Stage(h.update))
	states := h.powerCuts(Switch(h.update), "")
	require.Greater(t, len(states), 10)
	h.AssertSyncedBefore("phase.exchanging-next", taskhost.DataDir+"/data/"+nextVersion+"/bin/k3s", "/var/usrlocal/bin")
	for _, state := range states {
		files := state.Files("/var")
		unpacked := taskhost.DataDir + "/data/" + nextVersion + "/bin/k3s"
		if files[stateDir+"/unpacking"] != "" && files[unpacked] != "" {
			state.Write(unpacked, "") // K3s does not sync the files that it unpacks.
		}
		assert.Equal(t, "Succeeded\n", state.resume())
		assert.Equal(t, h.files(), state.files())
	}
}

func TestSwitch_RewindsAfterAPowerCutAtEveryStep(t *testing.T) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	h.update.Rewind, h.update.Files = true, h.update.Files[:1]
	h.mustRun(Stage(h.update))
	states := h.powerCuts(Switch(h.update), RewoundReason)
	require.Greater(t, len(states), 20)
	h.AssertSyncedBefore("/copied", serverDir+"db/etcd.capk3s-copy/data", serverDir+"db", serverDir+"cred.capk3s-copy/passwd")
	for _, state := range states {
		if _, staged := state.Files("/var")[stateDir+"/phase.staged"]; staged {
			continue // as in the previous test
		}
		assert.Contains(t, state.resume(), "Failed Rewound")
		assert.Equal(t, h.Files("/etc", "/var/usrlocal", serverDir), state.Files("/etc", "/var/usrlocal", serverDir))
	}
}

func TestSwitch_KeepsTheNewerDatabaseAfterAPowerCutInTheLastExchange(t *testing.T) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	h.update.Rewind = true
	h.Break(previousVersion, "hangs")
	h.mustRun(Stage(h.update))
	h.Write(taskhost.Hook, "[ ! -e "+stateDir+"/phase.exchanging-final ] || exit 1")
	require.Equal(t, nodetask.Running, h.run(Switch(h.update)).State)
	h.Write(taskhost.Hook, "")
	states := h.powerCuts(Switch(h.update), StartFailedReason)
	require.Greater(t, len(states), 8)
	for _, state := range states {
		assert.Contains(t, state.resume(), "Failed StartFailed")
		assert.Equal(t, h.Files("/etc", "/var/usrlocal", serverDir), state.Files("/etc", "/var/usrlocal", serverDir))
	}
}

func TestFinish_ResumesAfterAPowerCutAtEveryStep(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.update.Rewind = true
	require.Equal(t, succeeded, h.apply())
	states := h.powerCuts(Finish(h.update.ID), "")
	require.Greater(t, len(states), 8)
	for _, state := range states {
		assert.Equal(t, "Succeeded\n", state.resume())
		assert.Equal(t, []string{nextStart}, state.starts())
		assert.Equal(t, h.next, state.files())
	}
}
