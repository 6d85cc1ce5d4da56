package updatetask

import (
	"context"
	"io"
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	serverDir     = taskhost.DataDir + "/server/"
	newerDatabase = serverDir + "db/etcd.capk3s-newer-a"

	previousData = "6\n" + previousVersion + "\n"
	newerData    = "7\n" + previousVersion + "\n" + nextVersion + "\n"
)

func TestSwitch_UpdatesTheBinaryAndTheFiles(t *testing.T) {
	t.Parallel()
	for i, shell := range taskhost.Shells {
		t.Run(shell, func(t *testing.T) {
			t.Parallel()
			h := newHost(t, []string{"server", "agent"}[i%2], taskhost.Release{Version: nextVersion, Etcd: 7})
			h.Shell = shell
			require.NoError(t, os.Chmod(h.Path(taskhost.Config), 0o604))
			h.install("restorecon", `echo "$@" >>/test/relabeled`)
			h.Write(taskhost.Hook, `[ "$1" != stop ] || ls `+taskhost.DataDir+`/data >/test/unpacked`)

			require.Equal(t, succeeded, h.apply(), h.Read(taskhost.Journal))
			assert.Contains(t, h.Read("/test/unpacked"), nextVersion, "K3s is unpacked before the stop")
			assert.Equal(t, "140.00\n", h.Read(taskhost.Uptime), "K3s runs for 30 seconds after the first check")
			assert.Equal(t, taskhost.Config+"\n"+addedFile+"\n"+taskhost.Binary+"\n", h.Read("/test/relabeled"))
			assert.NoDirExists(t, h.Path(serverDir+"db/etcd.capk3s-copy"))
			assert.Equal(t, []os.FileMode{0o755, 0o604, 0o640}, []os.FileMode{h.mode(taskhost.Binary), h.mode(taskhost.Config), h.mode(addedFile)})

			h.clean()
			assert.Equal(t, succeeded, h.apply(), "repeated tasks do nothing")
			assert.Equal(t, nextStart+"\n", h.Read(taskhost.Starts))
			assert.Equal(t, h.next, h.finish())
			assert.NotContains(t, h.Read(taskhost.Journal), "secret")
		})
	}
}

func TestSwitch_NeedsNoImageAndNoWritableBinaryForSettings(t *testing.T) {
	t.Parallel()
	h := newHost(t, "server", previousRelease)
	h.Remove(taskhost.Image)
	h.Mounts = append(h.Mounts, "--ro-bind", h.Path("/var/usrlocal"), "/var/usrlocal")
	h.Break(previousVersion, "only-renews-lease")
	require.Equal(t, succeeded, h.apply())
	assert.Equal(t, h.next, h.finish())
}

func TestSwitch_RollsBackIfK3sIsNotHealthy(t *testing.T) {
	t.Parallel()
	const late = "was not healthy after 70 seconds: "
	for defect, cause := range map[string]string{
		"exits":          "exited 5 times in a row (exit status 1)",
		"crashes":        "exited 5 times in a row (signal 11)",
		"hangs":          late + "k3s.service is not active",
		"exits-later":    late + "it did not keep running for 30 seconds, and it last ended with exit status 0",
		"api-not-ready":  late + "the API server is not ready",
		"node-not-ready": late + "Node node-1 is not ready",
		"no-kubelet":     late + "Node node-1 does not report version " + nextVersion,
	} {
		t.Run(defect, func(t *testing.T) {
			t.Parallel()
			h := newServer(t, defect)
			h.update.Timeout, h.update.Rewind = 70*time.Second, true
			want := failed(RolledBackReason, "K3s "+nextVersion+" "+cause+". The host runs K3s "+previousVersion+" again."+journalHint)
			assert.Equal(t, want, h.apply())
			assert.Equal(t, []string{nextStart, previousStart}, h.starts())
			assert.Equal(t, h.previous, h.finish())
			assert.NoDirExists(t, h.Path(newerDatabase), "the present data is tried first")
		})
	}
}

func TestSwitch_IgnoresTheStatusOfThePreviousKubelet(t *testing.T) {
	t.Parallel()
	h := newHost(t, "agent", previousRelease)
	h.update.Files[0].Content = []byte("defect: no-kubelet\n")
	status := h.apply()
	assert.Equal(t, RolledBackReason, status.Reason)
	assert.Contains(t, status.Message, "with the new settings was not healthy after 20 seconds: the kubelet has not reported since the start.")
	assert.Contains(t, status.Message, "journalctl -u k3s-agent")
	assert.Equal(t, h.previous, h.finish())
}

func TestSwitch_RefusesWithoutStoppingK3s(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		defect string
		change func(*host)
		reason string
	}{
		"changed file":        {"", func(h *host) { h.Write(taskhost.Config, "setting: edited\n") }, FileChangedReason},
		"changed binary":      {"", func(h *host) { h.Write(taskhost.Binary, taskhost.Release{Version: "v1.36.4+k3s1"}.String()) }, FileChangedReason},
		"removed staged file": {"", func(h *host) { h.Remove(taskhost.Binary + ".capk3s-next") }, NotStagedReason},
		"different version":   {"", func(h *host) { h.update.Version = previousVersion }, NotStagedReason},
		"removed guard":       {"", func(h *host) { h.Remove("/etc/systemd/system/k3s.service.d") }, nodetask.UnsupportedHostReason},
		"wrong Node":          {"", func(h *host) { h.update.Node = "other" }, NotHealthyReason},
		"damaged archive":     {"cannot-unpack", func(*host) {}, BadBinaryReason},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newServer(t, tc.defect)
			h.forbidStop()
			h.mustRun(Stage(h.update))
			tc.change(h)
			before := h.files()
			assert.Equal(t, tc.reason, h.run(Switch(h.update)).Reason)
			assert.Subset(t, h.files(), before)
		})
	}
}

func TestSwitch_RewindsOnlyWithTheOptIn(t *testing.T) {
	t.Parallel()
	const causes = "K3s " + nextVersion + " was not healthy after 20 seconds: k3s.service is not active, and it last ended with exit status 1. " +
		"After the rollback, K3s " + previousVersion + " was not healthy after 20 seconds: k3s.service is not active, and it last ended with exit status 1. "

	t.Run("without", func(t *testing.T) {
		t.Parallel()
		h := newServerWithLaterEtcd(t)
		want := failed(StartFailedReason, causes+"The host has the files of K3s "+nextVersion+", and systemd keeps restarting it."+journalHint)
		assert.Equal(t, want, h.apply())
		assert.Equal(t, []string{nextStart, previousStart, nextStart}, h.starts())
		assert.Equal(t, newerData, h.Read(taskhost.Database))
		assert.Equal(t, previousRelease.String(), h.Read(taskhost.Binary+".capk3s-previous"))
		assert.Equal(t, h.next, h.finish())
	})
	for _, shell := range taskhost.Shells {
		t.Run("with "+shell, func(t *testing.T) {
			t.Parallel()
			h := newServerWithLaterEtcd(t)
			h.Shell, h.update.Rewind = shell, true
			long := time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
			require.NoError(t, os.Chtimes(h.Path(serverDir+"tls/server-ca.crt"), long, long))
			want := failed(RewoundReason, causes+"The host runs K3s "+previousVersion+" again, on the database from before the update. "+
				"Later writes are only in "+newerDatabase+"."+journalHint)
			assert.Equal(t, want, h.apply())
			assert.Equal(t, h.previous, h.finish())
			assert.Equal(t, map[string]string{
				taskhost.Database: previousData, newerDatabase + "/data": newerData, serverDir + "db/snapshots/first": previousVersion + "\n",
			}, h.Files(serverDir+"db"))
			info, err := os.Stat(h.Path(serverDir + "tls/server-ca.crt"))
			require.NoError(t, err)
			assert.Equal(t, long, info.ModTime().UTC())
		})
	}
}

func TestSwitch_ReturnsToTheNewerDatabaseIfTheRewindDoesNotHelp(t *testing.T) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	h.update.Rewind = true
	h.Break(previousVersion, "hangs")
	status := h.apply()
	assert.Equal(t, StartFailedReason, status.Reason)
	assert.Contains(t, status.Message, "On the copy of the database, it was not healthy")
	assert.Equal(t, h.next, h.finish())
	assert.Equal(t, newerData, h.Read(taskhost.Database))
	assert.Equal(t, nextVersion+"\n", h.Read(serverDir+"cred/passwd"))
}

func TestSwitch_RollsBackAfterAnErrorInTheExchange(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ program, script, cause string }{
		"copy":   {"cp", `case $3 in *tls.capk3s-copy) exit 1 ;; esac`, "Cannot write " + serverDir + "tls.capk3s-copy."},
		"rename": {"mv", `case $2 in */k3s.capk3s-switch) exit 1 ;; esac`, "Cannot write " + taskhost.Binary + "."},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			h := newServer(t, "")
			h.update.Rewind = true
			h.install(tc.program, tc.script+`; exec /usr/bin/`+tc.program+` "$@"`)
			status := h.apply()
			assert.Equal(t, RolledBackReason, status.Reason)
			assert.Contains(t, status.Message, "The files could not be exchanged. "+tc.cause)
			assert.Equal(t, []string{previousStart}, h.starts())
			assert.Equal(t, h.previous, h.finish())
		})
	}
}

func TestSwitch_ResumesAfterAnErrorInTheRollback(t *testing.T) {
	t.Parallel()
	h := newServer(t, "exits")
	h.install("mv", `case $2 in */k3s.capk3s-revert) exit 1 ;; esac; exec /usr/bin/mv "$@"`)
	require.Equal(t, nodetask.Running, h.apply().State)

	// The files are half exchanged, so they must outlive even the removal of the task.
	h.Remove(taskhost.DataDir + "/capk3s")
	assert.Equal(t, InterruptedReason, h.run(Finish(h.update.ID)).Reason)

	h.Remove("/test/bin/mv")
	assert.Equal(t, RolledBackReason, h.run(Switch(h.update)).Reason)
	assert.Equal(t, []string{nextStart, previousStart}, h.starts())
}

func TestSwitch_DoesNotRollBackBecauseOfAShutdown(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.mustRun(Stage(h.update))
	h.Write(taskhost.Properties+"system", "stopping\n")
	h.Write(taskhost.Hook, `[ "$1" != stop ] || exit 1`)
	require.Equal(t, nodetask.Running, h.run(Switch(h.update)).State)

	h.Write(taskhost.Properties+"system", "running\n")
	h.Write(taskhost.Hook, "")
	h.Reboot()
	assert.Equal(t, succeeded, h.run(Switch(h.update)))
}

func TestSwitch_RollsBackOnAFullDisk(t *testing.T) {
	t.Parallel()
	h := newServer(t, "exits")
	h.mustRun(Stage(h.update))
	// From the stop on, something takes all free space, including the reserve.
	h.Write(taskhost.Hook, `[ "$1" != stop ] || : >/test/stopped; [ ! -e /test/stopped ] || cat /dev/zero >>/var/filler 2>/dev/null`)
	h.Remove("/test/bin/sync")
	h.install("sync", `[ ! -e /test/stopped ] || cat /dev/zero >>/var/filler 2>/dev/null; true`)
	mounts := h.Mounts
	h.Mounts = append(h.Mounts, "--size", "1048576", "--tmpfs", "/var", "--bind", h.Path("/var"), "/disk")
	// The small file system exists only during one command.
	full := nodetask.Shell(func(ctx context.Context, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
		const script = `cp -a /disk/. /var; "$@"; rm -r /var/filler /disk/*; cp -a /var/. /disk`
		return h.Exec(ctx, append([]string{"sh", "-c", script, "sh"}, command...), stdin, stdout, stderr)
	})
	status, err := full.Run(t.Context(), "", Switch(h.update))
	require.NoError(t, err)
	require.Equal(t, nodetask.Running, status.State, "the result cannot be written")
	assert.Equal(t, []string{nextStart, previousStart}, h.starts())
	assert.NoFileExists(t, h.Path(stateDir+"/reserve"))

	h.Mounts = mounts
	h.Remove("/test/stopped")
	assert.Equal(t, failed(RolledBackReason, "The update failed. The host runs K3s "+previousVersion+" again."+journalHint), h.run(Switch(h.update)))
}
