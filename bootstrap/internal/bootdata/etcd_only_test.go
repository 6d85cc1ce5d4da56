package bootdata

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/test/taskhost"
)

func TestPlan_OnlyAServerThatJoinsEtcdFallsBackToIt(t *testing.T) {
	for _, role := range []Role{FirstServer, JoiningServer, RestoredServer, Worker} {
		assert.Equal(t, role == JoiningServer, fileAt(planOf(t, testMachine(role)), etcdOnlyPath) != nil, role)
	}
	m := testMachine(JoiningServer)
	m.Config["datastore-endpoint"] = "postgres://db/k3s"
	assert.Nil(t, fileAt(planOf(t, m), etcdOnlyPath))
}

// starts plays a server's life on a host, and returns the result of each start: "k3s" for a normal one, or else the seconds for which
// only etcd runs. The events are join, done for the end of the bootstrap, wait for ten minutes, and auto and manual for a start.
func starts(t *testing.T, shell, events string) string {
	h := taskhost.New(t)
	h.Shell = shell
	// A function replaces timeout, because BusyBox prefers its own to one on the PATH.
	h.Write(etcdOnlyPath, "timeout() { printf '%s ' $1; }\n"+string(etcdOnlyScript))
	h.Write("/test/properties/ExecStart", taskhost.ExecStart("server"))
	start := func(restarts string) string {
		return "echo " + restarts + " >/test/properties/NRestarts\n" +
			"if test ! -e " + etcdOnlyPath + " || sh " + etcdOnlyPath + " " + dataDir + " 2>/dev/null; then printf 'k3s '; fi\n"
	}
	script := strings.NewReplacer(
		"join", "mkdir -p "+dataDir+"/server/db/etcd/member\n",
		"done", "mkdir -p "+Dir+"; touch "+Dir+"/done\n",
		"wait", "touch -ct 200001010000 "+Dir+"/done "+dataDir+"/server/capk3s-starts\n",
		"auto", start("1"), "manual", start("0"),
	).Replace(events)
	return strings.TrimSpace(h.Run("sh", "-c", "rm -rf "+dataDir+"/server/db\n"+script))
}

func TestEtcdOnly_ReplacesOnlyAServerThatHasNeverWorked(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct{ events, want string }{
		"it cannot join":               {"manual auto auto", "k3s k3s k3s"},
		"it keeps exiting":             {"manual join" + strings.Repeat(" auto wait", 9), "k3s 120 k3s 480 k3s 1920 k3s 7680 k3s 7680"},
		"it exits after the bootstrap": {"join done auto wait auto auto", "120 k3s 480"},
		"the user restarts it":         {"join auto manual auto", "120 k3s 120"},
		"an operation restarts it":     {"join done manual manual", "k3s k3s"},
		"it has worked":                {"join done wait auto auto auto", "k3s k3s k3s"},
		"a later attempt has worked":   {"join auto wait auto done wait auto auto", "120 k3s k3s k3s"},
	} {
		for _, shell := range taskhost.Shells {
			assert.Equal(t, tc.want, starts(t, shell, tc.events), "%s with %s", name, shell)
		}
	}
}
