package nodetask

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/taskhost"
	"github.com/capk3s/capk3s/test/tier"
)

const (
	taskDir = taskhost.DataDir + "/capk3s/task"
	secret  = "it's $(a) \"secret\"\n\x00\xff"
)

// copyTask copies its input to /test/copy, and adds a line to /test/runs each time it runs.
func copyTask(id string) Task {
	return Task{
		ID:     id,
		Script: []byte(`cp "$TASK_INPUTS/secret" /test/copy; echo "$TASK_DATA_DIR" >>/test/runs; echo chatter`),
		Inputs: map[string][]byte{"secret": []byte(secret)},
	}
}

func run(t *testing.T, h *taskhost.Host, task Task) Status {
	t.Helper()
	status, err := Shell(h.Exec).Run(t.Context(), "", task)
	require.NoError(t, err)
	return status
}

func clean(t *testing.T, h *taskhost.Host) bool {
	t.Helper()
	done, err := Shell(h.Exec).Clean(t.Context(), "")
	require.NoError(t, err)
	return done
}

func TestShell_RunsATaskOnceAndCleansUp(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		h := taskhost.New(t)
		h.Shell = shell
		before := h.Files("/etc", "/var")
		for _, id := range []string{"a", "a", "b", "b"} {
			require.Equal(t, Status{State: Succeeded}, run(t, h, copyTask(id)))
			assert.NoDirExists(t, h.Path(taskDir+"/inputs"))
		}
		assert.Equal(t, strings.Repeat(taskhost.DataDir+"\n", 2), h.Read("/test/runs"))
		assert.Equal(t, secret, h.Read("/test/copy"))
		assert.Contains(t, h.Read(taskhost.Journal), "chatter")
		assert.NotContains(t, h.Read(taskhost.Journal), "secret")

		for range 2 {
			assert.True(t, clean(t, h))
			assert.Equal(t, before, h.Files("/etc", "/var"))
			assert.NoDirExists(t, h.Path(taskhost.DataDir+"/capk3s"))
		}
	}
}

func TestShell_ReportsTheResultOfAScript(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		script, system string
		want           Status
	}{
		"own reason": {script: "echo noise; fail Broken 'Two\nlines, 100%.'", want: Status{Failed, "Broken", "Two lines, 100%."}},
		"failed command": {script: "echo noise >&2; (exit 7); true", want: Status{
			Failed, "ScriptFailed", "The script exited with status 7. For details, run journalctl -u capk3s-task on the host.",
		}},
		"failed write": {script: "write /usr/file text", want: Status{
			Failed, "WriteFailed", "Cannot write /usr/file. Make sure that its file system is writable and has free space.",
		}},
		"killed":                    {script: "kill -KILL $$", want: Status{State: Running}},
		"failure during a shutdown": {script: "false", system: "stopping", want: Status{State: Running}},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := taskhost.New(t)
			h.Write(taskhost.Properties+"system", tc.system)
			assert.Equal(t, tc.want, run(t, h, Task{ID: "a", Script: []byte(tc.script)}))
		})
	}
}

func TestShell_AdmitsOneTask(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.Write(taskhost.Hold, "")
	require.Equal(t, Status{State: Running}, run(t, h, copyTask("a")))
	info, err := os.Stat(h.Path(taskDir + "/inputs/secret"))
	require.NoError(t, err)
	assert.Equal(t, os.FileMode(0o600), info.Mode())

	staged := h.Files("/etc", "/var")
	assert.Equal(t, Status{State: Pending, Message: "Waiting for task a to finish"}, run(t, h, copyTask("b")))
	assert.False(t, clean(t, h))
	assert.Equal(t, staged, h.Files("/etc", "/var"))

	h.Remove(taskhost.Hold)
	assert.Equal(t, Status{State: Succeeded}, run(t, h, copyTask("a")), "a stopped unit is started again")
}

func TestShell_ReportsAStatusWithoutInstallingATask(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	state := func(id string) State {
		status, err := Shell(h.Exec).Status(t.Context(), "", id)
		require.NoError(t, err)
		return status.State
	}
	before := h.Files("/etc", "/var")
	assert.Equal(t, Absent, state("a"))
	assert.Equal(t, before, h.Files("/etc", "/var"))

	h.Write(taskhost.Hold, "")
	run(t, h, copyTask("a"))
	assert.Equal(t, []State{Running, Absent}, []State{state("a"), state("b")})
	h.Remove(taskhost.Hold)
	assert.Equal(t, Succeeded, state("a"), "a stopped unit is started again")
}

func TestShell_ResumesAfterAPowerCutAtEveryStep(t *testing.T) {
	tier.Extended(t)
	t.Parallel()
	h := taskhost.New(t)
	before := h.Files("/etc", "/var")
	run(t, h, Task{ID: "earlier"})
	states := h.PowerCuts(func() {
		run(t, h, copyTask("a"))
		clean(t, h)
	}, "/etc", "/var")
	require.Greater(t, len(states), 8)
	assert.Contains(t, h.Read("/test/trace"), taskDir+".capk3s-new/inputs/secret", "the files of a task are synced")

	for _, state := range states {
		files := state.Files("/var")
		accepted, finished := files[taskDir+"/id"] == "a", files[taskDir+"/result"] != ""
		state.Write("/test/runs", "")
		state.Reboot()
		if accepted {
			assert.Equal(t, "Succeeded\n", state.Read(taskDir+"/result"), "the task finishes without the operator")
			assert.NotContains(t, fmt.Sprint(state.Files("/var")), secret)
		}
		require.Equal(t, Status{State: Succeeded}, run(t, state, copyTask("a")))
		assert.Equal(t, accepted && finished, state.Read("/test/runs") == "", "a task runs again unless it has a result")
		assert.True(t, clean(t, state))
		assert.Equal(t, before, state.Files("/etc", "/var"))
	}
}

func TestShell_LeavesNothingIfATaskCannotStart(t *testing.T) {
	t.Parallel()
	readOnly := func(dir string) func(*taskhost.Host) {
		return func(h *taskhost.Host) { h.Mounts = []string{"--ro-bind", h.Path(dir), dir} }
	}
	for name, tc := range map[string]struct {
		prepare func(*taskhost.Host)
		want    string
	}{
		"read-only data directory": {readOnly(taskhost.DataDir), "Cannot write /var/lib/rancher/k3s/capk3s. Make sure"},
		"read-only units":          {readOnly("/etc"), "Cannot write /etc/systemd/system/capk3s-task.service. Make sure"},
		"missing data directory":   {func(h *taskhost.Host) { h.Remove(taskhost.DataDir) }, "/var/lib/rancher/k3s does not exist"},
		"unit cannot be enabled": {func(h *taskhost.Host) {
			h.Write("/etc/systemd/system/multi-user.target.wants", "")
		}, "Cannot enable capk3s-task.service"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := taskhost.New(t)
			tc.prepare(h)
			before := h.Files("/etc", "/var")
			_, err := Shell(h.Exec).Run(t.Context(), "", copyTask("a"))
			require.ErrorContains(t, err, tc.want)
			assert.NotErrorIs(t, err, errNoStatus)
			assert.Equal(t, before, h.Files("/etc", "/var"))
			assert.NoDirExists(t, h.Path(taskhost.DataDir+"/capk3s"))
		})
	}
}

func TestShell_LeavesNothingOnAFullDisk(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.Mounts = []string{"--size", "8192", "--tmpfs", taskhost.DataDir}
	// The small file system exists only during one command.
	shell := Shell(func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		return h.Exec(ctx, append([]string{"sh", "-c", `"$@"; ls -A ` + taskhost.DataDir + ` >/test/left`, "sh"}, command...), stdin, stdout, stderr)
	})
	before := h.Files("/etc")
	_, err := shell.Run(t.Context(), "", copyTask("a"))
	require.ErrorContains(t, err, "has free space")
	assert.Empty(t, h.Read("/test/left"))
	assert.Equal(t, before, h.Files("/etc"))
}

func TestShell_IgnoresADamagedRequest(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	before := h.Files("/etc", "/var")
	for name, damage := range map[string]func([]byte) []byte{
		"empty":                 func([]byte) []byte { return nil },
		"only the checksum":     func(b []byte) []byte { return b[:65] },
		"without the last file": func(b []byte) []byte { return b[:bytes.LastIndex(b, []byte(" 'script'"))] },
		"changed":               func(b []byte) []byte { return bytes.Replace(b, []byte("run 'a'"), []byte("run 'b'"), 1) },
	} {
		shell := Shell(func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
			assert.NotContains(t, fmt.Sprint(command), base64.StdEncoding.EncodeToString([]byte(secret)))
			request, err := io.ReadAll(stdin)
			require.NoError(t, err)
			return h.Exec(ctx, command, bytes.NewReader(damage(request)), stdout, stderr)
		})
		_, err := shell.Run(t.Context(), "", copyTask("a"))
		require.ErrorContains(t, err, "the request is incomplete", name)
		assert.Equal(t, before, h.Files("/etc", "/var"), name)
	}
}

func TestShell_FailsOnAHostWithoutSystemd(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.Remove("/run/systemd")
	before := h.Files("/etc", "/var")
	assert.Equal(t, Status{Failed, UnsupportedHostReason, "Node tasks require systemd and flock on the host."}, run(t, h, copyTask("a")))
	assert.True(t, clean(t, h))
	assert.Equal(t, before, h.Files("/etc", "/var"))
}

func TestShell_RejectsUnsafeNames(t *testing.T) {
	t.Parallel()
	var unused Shell
	_, err := unused.Run(t.Context(), "/var/my data", Task{ID: "a"})
	assert.ErrorContains(t, err, "must be an absolute path")
	_, err = unused.Run(t.Context(), "", Task{ID: "a'b"})
	assert.ErrorContains(t, err, "not a valid task ID")
	_, err = unused.Run(t.Context(), "", Task{ID: "a", Inputs: map[string][]byte{"../id": nil}})
	assert.ErrorContains(t, err, "not a valid name for an input")
}

// The run.sh of a task stays on the host while the operator is upgraded. These are the files that v0.9.0 writes.
func TestShell_ReadsTheResultOfAnEarlierRelease(t *testing.T) {
	t.Parallel()
	h := taskhost.New(t)
	h.Write(taskDir+"/id", "a")
	for result, want := range map[string]Status{
		"Succeeded\n": {State: Succeeded},
		"Failed FellBack K3s did not start with the new tokens.\n": {Failed, "FellBack", "K3s did not start with the new tokens."},
	} {
		h.Write(taskDir+"/result", result)
		status, err := Shell(h.Exec).Status(t.Context(), "", "a")
		require.NoError(t, err)
		assert.Equal(t, want, status)
	}
}

// Package test/scripts checks the scripts that have their own files.
func TestInlineScriptsAndUnit_PassTheLinters(t *testing.T) {
	t.Parallel()
	programs.Skip(t, programs.Installed("shellcheck"))
	h := taskhost.New(t)
	run(t, h, copyTask("a"))
	for _, script := range []string{loader, opener} {
		cmd := exec.CommandContext(t.Context(), "shellcheck", "--shell=sh", "-")
		cmd.Stdin = strings.NewReader(script)
		out, err := cmd.CombinedOutput()
		assert.NoError(t, err, "%s", out)
	}
	assert.Empty(t, h.Run("systemd-analyze", "verify", "--man=no", "/etc/systemd/system/capk3s-task.service"))
}

func TestTask_FormatsWithoutItsInputs(t *testing.T) {
	t.Parallel()
	task := copyTask("a")
	for _, verb := range []string{"%v", "%+v", "%#v", "%s"} {
		assert.Equal(t, "task a with inputs [secret]", fmt.Sprintf(verb, task))
	}
	encoded, err := json.Marshal(task)
	require.NoError(t, err)
	assert.JSONEq(t, `"task a with inputs [secret]"`, string(encoded))
}
