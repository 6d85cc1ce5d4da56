package plugin_test

import (
	"context"
	"net/http"
	"net/http/httputil"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestWait_FollowsTheRolloutOnStandardError(t *testing.T) {
	t.Parallel()
	for _, command := range []string{"rollout restart", "rollout resume", "certificates rotate"} {
		t.Run(command, func(t *testing.T) {
			f := newFixture(t)
			f.createSecrets(t)
			if command == "rollout resume" {
				require.Zero(t, f.run(t, "rollout", "pause", "c").code)
			}
			finish := sync.OnceFunc(func() { f.finishRollout(t) })
			r := f.runWatched(t, "Waiting for", func(context.CancelFunc) { finish() }, strings.Fields(command+" c --wait")...)
			require.Zero(t, r.code, r.err)
			assert.Regexp(t, `^Waiting for kthreescontrolplane "c-control-plane" rollout to finish: .*\n.* successfully rolled out\n$`, r.err)
			assert.Regexp(t, `^KThreesControlPlane \S+/c-control-plane: .*\n.*\n$`, r.out)
			assert.NotContains(t, r.out, "To wait")
		})
	}
}

func TestWait_ExitsWith1AfterTheTimeout(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	for _, line := range []string{"rollout restart c --wait", "certificates rotate c --wait", "restore c --from s --yes"} {
		result, r := runJSON[change](t, f, strings.Fields(line+" --timeout 1ms")...)
		assert.Equal(t, 1, r.code, line)
		assert.Regexp(t, "Error: timed out after 1ms waiting for the (rollout|restore), which was not cancelled.\n.*c.*: .+", r.err, line)
		assert.Equal(t, "c-control-plane", result.Name, line)
	}
}

func TestRestart_WaitsForTheOtherObjectsAfterARefusal(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.machineDeployment(t, "paused", nil)
	require.Zero(t, f.run(t, "rollout", "pause", "md/paused").code)
	finish := sync.OnceFunc(func() { f.finishRollout(t) })
	r := f.runWatched(t, "Waiting for", func(context.CancelFunc) { finish() }, "rollout", "restart", "md/paused", "k3cp/c-control-plane", "--wait")
	assert.Equal(t, 2, r.code)
	assert.Regexp(t, "(?s)^Not changed:\n.*is paused.*successfully rolled out\nError: ", r.err)

	assert.Equal(t, 2, f.run(t, "rollout", "restart", "md/paused", "k3cp/c-control-plane", "--wait", "--timeout=1ms").code)
}

// In a cluster that manages itself, the change can restart the only API server.
func TestRestart_WaitSurvivesAnOutageRightAfterTheChange(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	var down atomic.Bool
	f.kubeconfig = interceptedKubeconfig(t, func(w http.ResponseWriter, r *http.Request, proxy httputil.ReverseProxy) {
		if down.Load() {
			http.NotFound(w, r)
			return
		}
		if r.Method == http.MethodPatch {
			down.Store(true)
		}
		proxy.ServeHTTP(w, r)
	})
	r := f.runWatched(t, "Warning: cannot read the rollout", func(context.CancelFunc) {
		f.finishRollout(t)
		down.Store(false)
	}, "rollout", "restart", "c", "--wait")
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, r.err, "successfully rolled out")
}

func TestRestore_TimeoutNamesTheLastProgress(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	require.Equal(t, 1, f.run(t, "restore", "c", "--from", "s", "--yes", "--timeout=1ms").code)
	env.Refresh(t, f.controlPlane)
	f.report(t, controlplanev1.RestoringReason, "Waiting for the first server")
	result, r := runJSON[struct{ Result string }](t, f, "restore", "c", "--from", "s", "--timeout=3s")
	assert.Equal(t, 1, r.code)
	assert.Equal(t, controlplanev1.RestoringReason, result.Result)
	assert.Regexp(t, `not cancelled.\n\S+/c: Waiting for the first server\n`, r.err)
}
