package tokentask

import (
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/util/rand"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/test/taskhost"
)

const (
	override   = taskhost.Config + ".d/95-token.yaml"
	dropIns    = "/etc/systemd/system/k3s.service.d"
	backdating = dropIns + "/zz-20-backdate-passwd.conf"
	stateDir   = "/etc/rancher/k3s/token-rotation"
	taskDir    = taskhost.DataDir + "/capk3s/task"
)

var (
	// previous is the pair of a new taskhost.Host, which has no agent token.
	previous = Pair{Hash: k3s.TokenHash("old"), Server: "K10abc::server:old"}
	next     = pairOf("new")
	third    = pairOf("third")

	// managed lists the directories that the tasks change.
	managed = []string{"/etc/rancher", dropIns}
)

func pairOf(password string) Pair {
	return Pair{Hash: k3s.TokenHash(password), Server: "K10abc::server:" + password, Agent: "K10abc::node:agent-" + password}
}

type server struct {
	*taskhost.Host
	t *testing.T
}

func newServer(t *testing.T) server { return server{taskhost.New(t), t} }

// run runs a task under a new ID.
func (s server) run(task nodetask.Task) nodetask.Status {
	s.t.Helper()
	task.ID = rand.String(8)
	status, err := nodetask.Shell(s.Exec).Run(s.t.Context(), "", task)
	require.NoError(s.t, err)
	return status
}

func (s server) succeed(tasks ...nodetask.Task) {
	s.t.Helper()
	for _, task := range tasks {
		require.Equal(s.t, nodetask.Status{State: nodetask.Succeeded}, s.run(task), s.Read(taskhost.Journal))
	}
}

// refuse runs a task that must fail without a change, and returns its message.
func (s server) refuse(task nodetask.Task, reason string) string {
	s.t.Helper()
	before := s.Files(managed...)
	status := s.run(task)
	require.Equal(s.t, nodetask.Failed, status.State)
	assert.Equal(s.t, reason, status.Reason, status.Message)
	assert.Equal(s.t, before, s.Files(managed...))
	return status.Message
}

func (s server) reencrypt(password string) { s.Write(taskhost.Datastore, password) }

func (s server) starts() []string { return strings.Fields(s.Read(taskhost.Starts)) }

func TestRotation_RestartsOnceAndLeavesOnlyTheBackdating(t *testing.T) {
	t.Parallel()
	for _, shell := range taskhost.Shells {
		s := newServer(t)
		s.Shell = shell
		s.succeed(Stage("", previous, next))
		assert.Empty(t, s.starts())
		s.reencrypt("new")
		s.succeed(Restart("", next), Restart("", next))
		assert.Equal(t, []string{"new"}, s.starts())
		for _, file := range []string{override, stateDir + "/" + next.Hash + ".yaml"} {
			info, err := os.Stat(s.Path(file))
			require.NoError(t, err)
			assert.Equal(t, os.FileMode(0o600), info.Mode())
		}

		s.succeed(Finish("", next), Finish("", next))
		assert.Equal(t, map[string]string{
			taskhost.Config:                "token: \"K10abc::server:new\"\nagent-token: \"K10abc::node:agent-new\"\n",
			dropIns + "/10-no-rejoin.conf": "[Service]\n",
			backdating:                     s.Read(backdating),
		}, s.Files(managed...))
		assert.NotRegexp(t, `server:old|token: old`, fmt.Sprint(s.Files("/etc", "/var")))
		assert.NotContains(t, s.Read(taskhost.Journal), "K10abc")

		s.Write(taskhost.DataDir+"/server/cred/passwd", "rewritten")
		assert.Equal(t, []string{"new"}, s.Reboot())
		info, err := os.Stat(s.Path(taskhost.DataDir + "/server/cred/passwd"))
		require.NoError(t, err)
		assert.Equal(t, time.Date(2000, 1, 1, 0, 0, 0, 0, time.UTC), info.ModTime().UTC())
	}
}

func TestRestart_HandsOverTheVirtualIPFirst(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.RecordHandOvers()
	s.succeed(Stage("", previous, next))
	s.reencrypt("new")
	s.succeed(Restart("", next), Restart("", next))
	assert.Equal(t, []string{taskhost.HandOver, "new"}, s.starts())
}

func TestRestart_GivesAServerWithKubeVIPItsEtcdAddress(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.HoldVirtualIP()
	s.succeed(Stage("", previous, next))
	s.reencrypt("new")
	s.succeed(Restart("", next), Finish("", next))
	assert.Contains(t, s.Read(taskhost.NodeIPFile), taskhost.OwnNodeIP)
}

func TestSelector_FindsTheTokenOfTheDatastore(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.succeed(Stage("", previous, next))
	assert.Equal(t, []string{"old"}, s.Reboot())
	s.reencrypt("new")
	assert.Equal(t, []string{"old", "new"}, s.Reboot())
	assert.Equal(t, []string{"new"}, s.Reboot())

	s.succeed(Stage("", next, third))
	assert.Equal(t, []string{"new"}, s.Reboot(), "staging keeps the current candidate")
	s.reencrypt("old")
	assert.Equal(t, []string{"new", "third", "old"}, s.Reboot(), "the candidates of an earlier rotation remain")
	assert.Contains(t, s.Read(override), "\nagent-token: \"\"\n")
	s.reencrypt("third")
	assert.Equal(t, []string{"old", "third"}, s.Reboot(), "the most recent candidate is tried first")
}

func TestSelector_KeepsTryingAllCandidates(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.Write(taskhost.Config, "token: configured\n")
	s.succeed(Stage("", previous, next))
	s.reencrypt("unreachable")
	s.Run("sh", "-c", "for i in 1 2 3 4 5 6 7; do systemctl restart k3s.service; done; true")
	assert.Equal(t, []string{"configured", "new", "old", "new", "old", "configured", "new"}, s.starts(), "each round tries every candidate once")
}

func TestSelector_DoesNotBlockK3sIfItCannotWrite(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.succeed(Stage("", previous, next))
	s.Mounts = []string{"--ro-bind", s.Path("/etc"), "/etc"}
	assert.Equal(t, []string{"old"}, s.Reboot())
	assert.NotRegexp(t, `(?m)^Exec\w+=[^-]`, s.Read(dropIns+"/zz-10-token-selector.conf")+s.Read(backdating), "systemd must ignore a failure")
}

func TestTasks_SurviveAPowerCutAtEveryStep(t *testing.T) {
	t.Parallel()
	stage, restart := Stage("", previous, next), Restart("", next)
	for name, tc := range map[string]struct {
		earlier   []nodetask.Task
		datastore string
		task      nodetask.Task
	}{
		"Stage":   {nil, "old", stage},
		"Restart": {[]nodetask.Task{stage}, "new", restart},
		"Finish":  {[]nodetask.Task{stage, restart}, "new", Finish("", next)},
		"Unstage": {[]nodetask.Task{stage}, "old", Unstage("", previous, next)},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newServer(t)
			s.reencrypt(tc.datastore)
			s.succeed(tc.earlier...)
			// Without the earlier task, each state has either this task or none.
			s.Remove(taskDir)
			states := s.PowerCuts(func() { s.succeed(tc.task) }, managed...)
			require.Greater(t, len(states), 5)
			for _, state := range states {
				files := state.Files(managed...)
				accepted := state.Files("/var")[taskDir+"/id"] != ""
				assert.LessOrEqual(t, len(state.Reboot()), 4, "starts with %v", files)
				if !accepted {
					server{state, t}.succeed(tc.task)
				}
				assert.Equal(t, "Succeeded\n", state.Read(taskDir+"/result"), files)
				assert.Equal(t, s.Files(managed...), state.Files(managed...), files)
			}
		})
	}
}

func TestRestartAndFinish_FailUnlessK3sRunsWithTheNextTokens(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.refuse(Restart("", next), NotStagedReason)
	before := s.Files(managed...)
	s.succeed(Finish("", next))
	assert.Equal(t, before, s.Files(managed...), "a server that was never staged is not changed")

	s.succeed(Stage("", previous, next))
	s.refuse(Restart("", third), NotStagedReason)
	s.refuse(Finish("", third), NotStagedReason)
	s.refuse(Finish("", next), FellBackReason)
	assert.Equal(t, FellBackReason, s.run(Restart("", next)).Reason)
	assert.Equal(t, []string{"new", "old"}, s.starts())
	s.refuse(Finish("", next), FellBackReason)
}

func TestFinish_WaitsForTheResultOfAStart(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.succeed(Stage("", previous, next))
	s.Write(stateDir+"/requested", next.Hash)
	s.Run("sh", "-c", "! systemctl restart k3s.service")
	require.Contains(t, s.Read(override), next.Server)
	// The stand-in for systemd restarts K3s while Finish holds the lock, so the selector must not wait for it.
	s.Write("/test/bin/flock", "#!/bin/sh\n")
	require.NoError(t, os.Chmod(s.Path("/test/bin/flock"), 0o755))
	assert.Equal(t, FellBackReason, s.run(Finish("", next)).Reason)
	assert.Equal(t, "token: old\n", s.Read(taskhost.Config))
}

func TestUnstage_RevertsStage(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	before := s.Files(managed...)
	s.succeed(Unstage("", previous, next), Stage("", previous, next), Stage("", previous, next), Unstage("", previous, next))
	assert.Equal(t, before, s.Files(managed...))

	s.reencrypt("new")
	s.succeed(Stage("", previous, next), Restart("", next), Finish("", next))
	before = s.Files(managed...)
	s.succeed(Stage("", next, third), Unstage("", next, third))
	assert.Equal(t, before, s.Files(managed...), "the backdating of a completed rotation stays")
}

func TestUnstage_RefusesTokensThatAreInUse(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.succeed(Stage("", previous, next))
	s.Write(taskhost.DataDir+"/server/token", "K10def::server:new\n")
	assert.Contains(t, s.refuse(Unstage("", previous, next), InUseReason), "has begun")
	s.reencrypt("new")
	s.Reboot()
	assert.Contains(t, s.refuse(Unstage("", previous, next), InUseReason), "already runs")
}

func TestUnstage_KeepsCandidatesThatK3sMayNeed(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	// The first rotation is abandoned after the re-encryption, and before this server restarts.
	s.succeed(Stage("", previous, next))
	s.reencrypt("new")
	s.succeed(Stage("", next, third), Unstage("", next, third))
	assert.Equal(t, []string{"old", "new"}, s.Reboot())
	s.succeed(Stage("", next, third), Unstage("", next, third))
	assert.Equal(t, []string{"new"}, s.Reboot())
	assert.NotContains(t, fmt.Sprint(s.Files("/etc", "/var")), "third")
}

func TestStage_RejectsInvalidPairs(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	for _, pair := range []Pair{{Hash: "../config", Server: "a"}, {Hash: next.Hash}, {Hash: next.Hash, Server: "a", Agent: "b\nserver: c"}} {
		s.refuse(Stage("", previous, pair), "InvalidInput")
	}
}

func TestDropIns_PassSystemdAnalyze(t *testing.T) {
	t.Parallel()
	s := newServer(t)
	s.succeed(Stage("", previous, next))
	assert.Empty(t, s.Run("systemd-analyze", "verify", "--man=no", "/etc/systemd/system/k3s.service"))
}

func TestPair_FormatsWithoutItsTokens(t *testing.T) {
	t.Parallel()
	encoded, err := json.Marshal(next)
	require.NoError(t, err)
	for _, text := range []string{string(encoded), fmt.Sprintf("%v %+v %#v %s", next, &next, next, []Pair{next})} {
		assert.Contains(t, text, next.Hash)
		assert.NotContains(t, text, "K10")
	}
}
