//go:build e2e

package updatetask

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/test/taskhost"
)

func TestSwitch_WorksWithOtherShells(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells[1:] {
		t.Run("update with "+shell, func(t *testing.T) { testUpdate(t, "agent", shell) })
		t.Run("rewind with "+shell, func(t *testing.T) { testRewind(t, shell) })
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

func TestSwitch_HidesTheVersionsOfAStaticPodAndRollsBackUnlessItIsReady(t *testing.T) {
	t.Parallel()
	const directory = taskhost.DataDir + "/agent/pod-manifests/"
	h := newHost(t, "server", previousRelease)
	h.Write(directory+"vip.yaml", "previous")
	previous := h.files()
	h.update.Files = []File{{Path: directory + "vip.yaml", Content: []byte("next"), Pod: "kube-system/vip"}}
	h.mustRun(Stage(h.update))
	assert.Equal(t, map[string]string{directory + "vip.yaml": "previous", directory + ".vip.yaml.capk3s-next": "next"}, h.Files(directory))
	assert.Contains(t, h.run(Switch(h.update)).Message, "the static Pod kube-system/vip is not ready")
	assert.Equal(t, previous, h.finish())
}

func TestSwitch_RollsBackIfK3sIsNotHealthy(t *testing.T) {
	t.Parallel()
	const late, slow = "was not healthy after 70 seconds: ", ". K3s did not exit. If the host is only slow, raise timeoutSeconds"
	for defect, cause := range map[string]string{
		"exits":          "exited 5 times in a row (exit status 1)",
		"crashes":        "exited 5 times in a row (signal 11)",
		"hangs":          late + "k3s.service is not active" + slow,
		"exits-later":    late + "it did not keep running for 30 seconds, and it last ended with exit status 0",
		"api-not-ready":  late + "the API server is not ready" + slow,
		"node-not-ready": late + "Node node-1 is not ready" + slow,
		"no-kubelet":     late + "Node node-1 does not report version " + nextVersion + slow,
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

func TestSwitch_ReturnsToTheNewerDatabaseIfTheRewindDoesNotHelp(t *testing.T) {
	t.Parallel()
	h := newServerWithLaterEtcd(t)
	h.update.Rewind = true
	h.Break(previousVersion, "hangs")
	const laterWrite = taskhost.Database + ".later"
	h.Write(taskhost.Hook, "[ ! -e "+stateDir+"/phase.trying-next ] || : >"+laterWrite)
	status := h.apply()
	assert.Equal(t, StartFailedReason, status.Reason)
	assert.Contains(t, status.Message, "On the copy of the database, it was not healthy")
	assert.Equal(t, h.next, h.finish())
	assert.Equal(t, map[string]string{taskhost.Database: newerData, laterWrite: ""}, h.Files(serverDir+"db/etcd"))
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
