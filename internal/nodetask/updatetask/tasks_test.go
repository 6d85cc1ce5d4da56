// These are the main paths of an update. The other test files need about a minute of CPU time, so only "make test-e2e" runs them.

package updatetask

import (
	"context"
	"encoding/json"
	"fmt"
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

	// bothExit is the beginning of the message if neither release starts on the present data.
	bothExit = "K3s " + nextVersion + exits + "After the rollback, K3s " + previousVersion + exits
	exits    = " was not healthy after 20 seconds: k3s.service is not active, and it last ended with exit status 1. "
)

func TestSwitch_UpdatesTheBinaryAndTheFiles(t *testing.T) {
	testUpdate(t, "server", taskhost.Shells[0])
}

func testUpdate(t *testing.T, role, shell string) {
	t.Parallel()
	const unpacked = taskhost.DataDir + "/data/" + nextVersion
	h := newHost(t, role, taskhost.Release{Version: nextVersion, Etcd: 7})
	h.Shell = shell
	require.NoError(t, os.Chmod(h.Path(taskhost.Config), 0o604))
	h.install("restorecon", `echo "$@" >>/test/relabeled`)
	h.Write(taskhost.Hook, `[ "$1" != stop ] || ls `+taskhost.DataDir+`/data >/test/unpacked`)

	require.Equal(t, succeeded, h.apply(), h.Read(taskhost.Journal))
	assert.Contains(t, h.Read("/test/unpacked"), nextVersion, "K3s is unpacked before the stop")
	assert.Equal(t, "140.00\n", h.Read(taskhost.Uptime), "K3s runs for 30 seconds after the first check")
	assert.Equal(t, "-R "+unpacked+"\n"+taskhost.Config+"\n"+addedFile+"\n"+taskhost.Binary+"\n", h.Read("/test/relabeled"))
	assert.NoDirExists(t, h.Path(serverDir+"db/etcd.capk3s-copy"))
	for path, mode := range map[string]os.FileMode{taskhost.Binary: 0o755, taskhost.Config: 0o604, addedFile: 0o640, unpacked: 0o755} {
		assert.Equal(t, mode, h.mode(path), path)
	}

	h.clean()
	assert.Equal(t, succeeded, h.apply(), "repeated tasks do nothing")
	assert.Equal(t, nextStart+"\n", h.Read(taskhost.Starts))
	assert.Equal(t, h.next, h.finish())
	assert.NotContains(t, h.Read(taskhost.Journal), "secret")
}

func TestSwitch_KeepsTheDatabaseWithoutTheOptIn(t *testing.T) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	const outcome = "The task has left the files of K3s " + nextVersion + " on the host, and systemd restarts K3s until it works."
	want := failed(StartFailedReason, bothExit+outcome+journalHint)
	assert.Equal(t, want, h.apply())
	assert.Equal(t, []string{nextStart, previousStart, nextStart}, h.starts())
	assert.Equal(t, newerData, h.Read(taskhost.Database))
	assert.Equal(t, previousRelease.String(), h.Read(taskhost.Binary+".capk3s-previous"))
	assert.Equal(t, h.next, h.finish())
}

func TestSwitch_RewindsTheDatabaseWithTheOptIn(t *testing.T) { testRewind(t, taskhost.Shells[0]) }

func testRewind(t *testing.T, shell string) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	h.Shell, h.update.Rewind = shell, true
	modified := time.Date(2001, 1, 1, 0, 0, 0, 0, time.UTC)
	require.NoError(t, os.Chtimes(h.Path(serverDir+"tls/server-ca.crt"), modified, modified))
	want := failed(RewoundReason, bothExit+"The host runs K3s "+previousVersion+" again, on the database from before the update. "+
		"Later writes are only in "+newerDatabase+"."+journalHint)
	assert.Equal(t, want, h.apply())
	assert.Equal(t, h.previous, h.finish())
	assert.Equal(t, map[string]string{
		taskhost.Database: previousData, newerDatabase + "/data": newerData, serverDir + "db/snapshots/first": previousVersion + "\n",
	}, h.Files(serverDir+"db"))
	info, err := os.Stat(h.Path(serverDir + "tls/server-ca.crt"))
	require.NoError(t, err)
	assert.Equal(t, modified, info.ModTime().UTC())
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

func TestUpdate_FormatsWithoutTheContentOfFiles(t *testing.T) {
	t.Parallel()
	update := Update{Files: []File{{Path: "/etc/file", Content: []byte("secret"), Previous: []byte("secret")}}}
	assert.Contains(t, fmt.Sprintf("%+v", update), "Files:[file /etc/file]")
	encoded, err := json.Marshal(update)
	require.NoError(t, err)
	assert.Contains(t, string(encoded), `"Files":["file /etc/file"]`)
}

func TestSwitch_HandsOverTheVirtualIPBeforeItStopsAServer(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.RecordHandOvers()
	h.Write(taskhost.Hook, `[ "$1" != stop ] || echo stop >>`+taskhost.Starts)
	require.Equal(t, succeeded, h.apply())
	assert.Equal(t, []string{taskhost.HandOver, "stop", nextStart}, h.starts())
}

func TestSwitch_GivesAServerWithKubeVIPItsEtcdAddressBeforeItStops(t *testing.T) {
	t.Parallel()
	h := newServer(t, "")
	h.HoldVirtualIP()
	h.Write(taskhost.Hook, `[ "$1" != stop ] || cp `+taskhost.NodeIPFile+` /test/at-stop`)
	require.Equal(t, succeeded, h.apply())
	assert.Contains(t, h.Read("/test/at-stop"), taskhost.OwnNodeIP)
	assert.Equal(t, []string{nextStart}, h.starts())
	assert.Contains(t, h.Read(taskhost.NodeIPFile), taskhost.OwnNodeIP)
}
