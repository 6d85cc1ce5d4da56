package updatetask

import (
	"maps"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	previousVersion = "v1.36.3+k3s1"
	nextVersion     = "v1.37.1+k3s1"

	// These are lines of taskhost.Starts.
	previousStart = previousVersion + " setting: previous"
	nextStart     = nextVersion + " setting: next"

	stateDir    = taskhost.DataDir + "/capk3s-update"
	addedFile   = "/etc/rancher/k3s/new dir/it's/$(added).conf"
	removedFile = "/etc/rancher/k3s/registries.yaml"
	journalHint = " For details, run journalctl -u k3s -u capk3s-task on the host."
)

var (
	previousRelease = taskhost.Release{Version: previousVersion, Etcd: 6}
	succeeded       = nodetask.Status{State: nodetask.Succeeded}
)

// host is a node with the previous release, and an update for it.
type host struct {
	*taskhost.Host
	t      *testing.T
	update Update
	// previous and next are the expected results of files.
	previous, next map[string]string
}

// newHost returns a host whose update installs a release, and changes, adds and removes a file.
func newHost(t *testing.T, role string, release taskhost.Release) *host {
	t.Helper()
	h := &host{Host: taskhost.NewNode(t, role, previousRelease), t: t, update: Update{
		ID: "a", Agent: role == "agent", Node: taskhost.NodeName, Version: release.Version, Timeout: 20 * time.Second,
		Files: []File{
			{Path: taskhost.Config, Content: []byte("setting: next\n"), Previous: []byte("setting: previous\n")},
			{Path: addedFile, Content: []byte("secret\x00"), Mode: 0o640},
			{Path: removedFile, Remove: true},
		},
	}}
	h.Write(taskhost.Image, release.String())
	h.Write(removedFile, "mirrors: {}\n")
	h.previous = h.files()
	h.next = maps.Clone(h.previous)
	h.next[taskhost.Binary], h.next[taskhost.Config], h.next[addedFile] = release.String(), "setting: next\n", "secret\x00"
	delete(h.next, removedFile)
	return h
}

// newServer returns a server whose next release has the same etcd, and the given defect.
func newServer(t *testing.T, defect string) *host {
	t.Helper()
	return newHost(t, "server", taskhost.Release{Version: nextVersion, Etcd: 6, Defect: defect})
}

// newServerWithLaterEtcd returns a server whose next release makes the data unreadable for the previous one, and then exits.
func newServerWithLaterEtcd(t *testing.T) *host {
	t.Helper()
	return newHost(t, "server", taskhost.Release{Version: nextVersion, Etcd: 7, Defect: "exits-after-etcd"})
}

// on returns the same update on a different host.
func (h *host) on(other *taskhost.Host) *host {
	moved := *h
	moved.Host = other
	return &moved
}

func (h *host) run(task nodetask.Task) nodetask.Status {
	h.t.Helper()
	status, err := nodetask.Shell(h.Exec).Run(h.t.Context(), "", task)
	require.NoError(h.t, err)
	assert.NotContains(h.t, status.Message, "secret")
	return status
}

func (h *host) mustRun(task nodetask.Task) {
	h.t.Helper()
	require.Equal(h.t, succeeded, h.run(task), h.Read(taskhost.Journal))
}

// apply stages the update, and returns the result of Switch.
func (h *host) apply() nodetask.Status {
	h.t.Helper()
	h.mustRun(Stage(h.update))
	return h.run(Switch(h.update))
}

func (h *host) clean() {
	h.t.Helper()
	done, err := nodetask.Shell(h.Exec).Clean(h.t.Context(), "")
	require.NoError(h.t, err)
	require.True(h.t, done)
}

// finish ends the update, and returns the remaining files.
func (h *host) finish() map[string]string {
	h.t.Helper()
	h.mustRun(Finish(h.update.ID))
	return h.files()
}

// files returns all files except those that K3s writes and those of the task runner.
func (h *host) files() map[string]string {
	files := h.Files("/etc", "/var")
	maps.DeleteFunc(files, func(path, _ string) bool {
		return strings.HasPrefix(path, taskhost.DataDir+"/data/") || strings.HasPrefix(path, taskhost.DataDir+"/capk3s/") ||
			strings.HasPrefix(path, taskhost.DataDir+"/server/") && !strings.Contains(path, ".capk3s-copy") ||
			strings.Contains(path, "capk3s-task.service")
	})
	return files
}

// starts returns the starts of K3s, without repetitions.
func (h *host) starts() []string {
	return slices.Compact(strings.FieldsFunc(h.Read(taskhost.Starts), func(r rune) bool { return r == '\n' }))
}

// forbidStop makes the test fail if K3s is stopped.
func (h *host) forbidStop() {
	h.Write(taskhost.Hook, `[ "$1" != stop ] || : >/test/stopped`)
	h.t.Cleanup(func() { assert.NoFileExists(h.t, h.Path("/test/stopped")) })
}

// install adds a shell script to the host's programs.
func (h *host) install(name, script string) {
	h.Write("/test/bin/"+name, "#!/bin/sh\n"+script)
	require.NoError(h.t, os.Chmod(h.Path("/test/bin/"+name), 0o755))
}

func (h *host) mode(path string) os.FileMode {
	info, err := os.Stat(h.Path(path))
	require.NoError(h.t, err)
	return info.Mode().Perm()
}

func failed(reason, message string) nodetask.Status {
	return nodetask.Status{State: nodetask.Failed, Reason: reason, Message: message}
}
