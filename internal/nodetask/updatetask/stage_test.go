//go:build e2e

package updatetask

import (
	"fmt"
	"os"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestStage_RefusesWithoutChangingTheHost(t *testing.T) {
	t.Parallel()
	write := func(path, content string) func(*host) { return func(h *host) { h.Write(path, content) } }
	readOnly := func(path string) func(*host) {
		return func(h *host) { h.Mounts = append(h.Mounts, "--ro-bind", h.Path(path), path) }
	}
	// onTmpfs adds a file on a new tmpfs of the given size to the update.
	onTmpfs := func(h *host, size string) {
		h.Mounts = append(h.Mounts, "--size", size, "--tmpfs", "/etc/small")
		h.update.Files = []File{{Path: "/etc/small/a", Content: make([]byte, 5000)}, {Path: "/etc/small/b", Content: make([]byte, 5000)}}
	}
	// free makes stat report that much free space on all file systems.
	free := func(h *host, mebibytes int) {
		h.install("stat", fmt.Sprintf(`[ "$3" != '%%a * %%S' ] || exec echo '%d * 1048576'; exec /usr/bin/stat "$@"`, mebibytes))
	}
	mebibyte := string(make([]byte, 1<<20))
	const unsupported = nodetask.UnsupportedHostReason
	for name, tc := range map[string]struct {
		prepare         func(*host)
		reason, message string
	}{
		"missing unit":    {func(h *host) { h.update.Agent = true }, unsupported, "The host has no k3s-agent.service."},
		"wrapper command": {write(taskhost.Properties+"ExecStart", "{ path=/bin/sh ; argv[]=/bin/sh -c /bin/k3s ; }"), unsupported, "does not run a k3s binary"},
		"wrapper script":  {write(taskhost.Binary, "#!/bin/sh\n"+previousRelease.String()), unsupported, "does not run a k3s binary"},
		"different data directory": {
			func(h *host) { h.Remove(taskhost.DataDir + "/server/cred") }, unsupported, "admin.kubeconfig does not exist",
		},
		"read-only binary":   {readOnly("/var/usrlocal"), unsupported, taskhost.Binary + " is on a read-only file system"},
		"read-only settings": {readOnly("/etc/rancher"), unsupported, taskhost.Config + " is on a read-only file system"},
		"mounted file": {
			func(h *host) { h.Mounts = append(h.Mounts, "--bind", h.Path(taskhost.Config), taskhost.Config) }, unsupported, "is a mount point",
		},
		"settings on a tmpfs": {func(h *host) { onTmpfs(h, "1048576"); h.Write(taskhost.Volatile, "") }, unsupported, "does not survive a reboot"},
		"overlay on a tmpfs": {
			func(h *host) { h.install("findmnt", "echo overlay rw,lowerdir=/usr,upperdir=/tmp,workdir=/tmp /") }, unsupported, "does not survive a reboot",
		},
		"drop-in that resets the guard": {
			write("/etc/systemd/system/k3s.service.d/zzz.conf", "[Service]\nExecStartPre=\n"), unsupported, "ignores ExecStartPre",
		},
		"rewind without etcd": {
			func(h *host) { h.update.Rewind = true; h.Remove(taskhost.DataDir + "/server/db") }, unsupported, "db/etcd does not exist",
		},
		"unfinished bootstrap":      {write("/etc/cluster-api/k3s/bootstrap.sh", ""), BootstrapUnfinishedReason, "has not finished"},
		"no space for the settings": {func(h *host) { onTmpfs(h, "12288") }, NoSpaceReason, "/etc/small has 0 MiB free"},
		"no space to unpack": {
			func(h *host) { free(h, 68); h.Write(taskhost.Binary, previousRelease.String()+"exit\n"+mebibyte) }, NoSpaceReason, "at least 70 MiB",
		},
		"no space for the database": {
			func(h *host) { free(h, 65); h.update.Rewind = true; h.Write(taskhost.Database+".wal", mebibyte) }, NoSpaceReason, "at least 66 MiB",
		},
		"image without K3s":        {func(h *host) { h.Remove(taskhost.Image) }, nodetask.ImageFileReason, "does not contain /opt/k3s"},
		"binary that does not run": {write(taskhost.Image, "\x7fELF\x00"), BadBinaryReason, "does not run on this host"},
		"different version": {
			write(taskhost.Image, taskhost.Release{Version: "v1.37.10+k3s1"}.String()), BadBinaryReason, "v1.37.10+k3s1 instead of " + nextVersion,
		},
		"changed file":    {write(taskhost.Config, "setting: secret\n"), FileChangedReason, taskhost.Config + " has changed"},
		"relative path":   {func(h *host) { h.update.Files[1].Path = "/etc/../file" }, InvalidInputReason, "file-2-path"},
		"repeated path":   {func(h *host) { h.update.Files[1].Path = taskhost.Config }, InvalidInputReason, "twice"},
		"invalid version": {func(h *host) { h.update.Version += "\nv1" }, InvalidInputReason, "version"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newServer(t, "")
			h.forbidStop()
			tc.prepare(h)
			before := h.files()
			status := h.run(Stage(h.update))
			assert.Equal(t, tc.reason, status.Reason, status)
			assert.Contains(t, status.Message, tc.message)
			assert.Equal(t, before, h.files())
			assert.NoDirExists(t, h.Path("/etc/rancher/k3s/new dir"))
		})
	}
}

func TestStage_ReplacesAnEarlierAttemptAndIsDiscardedByFinish(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.forbidStop()
	h.Write("/etc/cluster-api/k3s/done", "")
	h.previous = h.files()
	assert.Equal(t, h.previous, h.finish(), "Finish succeeds without Stage")

	earlier := h.update
	earlier.ID, earlier.Files = "earlier", []File{{Path: "/etc/earlier/file"}}
	h.mustRun(Stage(earlier))
	h.mustRun(Stage(h.update))
	assert.NoDirExists(t, h.Path("/etc/earlier"))
	assert.Subset(t, h.files(), h.previous)
	assert.NoDirExists(t, h.Path(taskhost.DataDir+"/data/"+nextVersion), "unpacking would change the CNI plugins")
	assert.Empty(t, h.Run("systemd-analyze", "verify", "--man=no", "/etc/systemd/system/k3s.service"))

	staged := h.files()
	h.mustRun(Finish(earlier.ID))
	assert.Equal(t, staged, h.files())
	assert.Equal(t, NotStagedReason, h.run(Switch(earlier)).Reason)
	assert.Equal(t, h.previous, h.finish())
	assert.NoDirExists(t, h.Path("/etc/systemd/system/k3s.service.d"))
}

func TestStage_FollowsSymbolicLinks(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	for link, target := range map[string]string{taskhost.Binary: "k3s-amd64", taskhost.Config: "shared.yaml"} {
		require.NoError(t, os.Rename(h.Path(link), h.Path(link+"/../"+target)))
		require.NoError(t, os.Symlink(target, h.Path(link)))
	}
	require.Equal(t, succeeded, h.apply())
	files := h.finish()
	assert.Equal(t, []string{nextStart}, h.starts())
	assert.Equal(t, "k3s-amd64", files[taskhost.Binary])
	assert.Equal(t, "shared.yaml", files[taskhost.Config])
}

func TestStage_RefusesK3s135WithCgroupV1UnlessTheKubeletAllowsIt(t *testing.T) {
	t.Parallel()
	h := newHost(t, "server", taskhost.Release{Version: "v1.35.9+k3s1", Etcd: 6})
	h.Write(taskhost.Binary, taskhost.Release{Version: "v1.34.12+k3s1", Etcd: 6}.String())
	h.Write("/test/cgroup/cpu/tasks", "")
	h.Mounts = append(h.Mounts, "--ro-bind", h.Path("/test/cgroup"), "/sys/fs/cgroup")
	assert.Contains(t, h.run(Stage(h.update)).Message, "does not start with cgroup v1")

	h.clean()
	h.update.Files = append(h.update.Files, File{Path: taskhost.DataDir + "/agent/etc/kubelet.conf.d/50.conf", Content: []byte(`{"failCgroupV1":false}`)})
	h.mustRun(Stage(h.update))
}
