package plugin_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httputil"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/test/envtest"
)

// rotated is the JSON output of "token rotate".
type rotated struct{ Action, Field, Value, Result, Phase, Message, Advice string }

// notObserved is the progress message for a request that the operator has not read.
const notObserved = "Waiting for the operator. If there is no progress"

// rotate runs "token rotate --yes" and calls the next reaction after each progress line that begins with "Waiting for".
func (f *fixture) rotate(t *testing.T, flags []string, reactions ...func()) ran {
	t.Helper()
	r := f.runWatched(t, "  Waiting for", func(interrupt context.CancelFunc) {
		if len(reactions) == 0 {
			interrupt()
			return
		}
		reactions[0]()
		reactions = reactions[1:]
	}, append([]string{"token", "rotate", "c", "--yes"}, flags...)...)
	assert.Empty(t, reactions, "%+v", r)
	return r
}

// reports returns a reaction that reports a phase of the requested rotation.
func (f *fixture) reports(t *testing.T, phase controlplanev1.TokenRotationPhase, message string) func() {
	return func() { f.reportRotation(t, phase, message) }
}

var asJSON = []string{"-o", "json"}

func decodeRotated(t *testing.T, r ran) (result rotated) {
	t.Helper()
	require.NoError(t, json.Unmarshal([]byte(r.out), &result), "%+v", r)
	return result
}

func TestTokenRotate_PrintsEachPhaseAndWaitOnce(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	f.requestRotation(t, f.controlPlane.Status.Token.CreatedAt)
	f.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
	r := f.rotate(t, nil,
		f.reports(t, controlplanev1.TokenRotationRestarting, "Waiting for Machine a to restart K3s"),
		f.reports(t, controlplanev1.TokenRotationRestarting, "Waiting for Machine b to restart K3s"),
		f.reports(t, controlplanev1.TokenRotationCompleted, ""))
	require.Zero(t, r.code, r.err)
	assert.WithinDuration(t, time.Now(), f.rotationRequest(t), time.Minute)
	assert.Regexp(t, `^  `+notObserved+`.*
\[1/7\] Pending: .*
\[2/7\] Preparing: .*
\[3/7\] Staging: .*
\[4/7\] Reencrypting: .*
\[5/7\] Restarting: .*
  Waiting for Machine a to restart K3s
  Waiting for Machine b to restart K3s
\[6/7\] Committing: .*
\[7/7\] CleaningUp: .*
$`, r.err)
	assert.Contains(t, r.out, "spec.rollout.rotateTokensAfter set to "+f.rotationRequest(t).UTC().Format(time.RFC3339))
	assert.Contains(t, r.out, "Completed: Rotated the tokens")
	assert.Contains(t, r.out, "older backup files lack the new tokens: clusterctl k3s backup c -n "+f.cluster.Namespace)
}

func TestTokenRotate_ChangesNothingWithoutConfirmation(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	f.server(t, "m0", nil)
	r := f.run(t, "token", "rotate", "c")
	assert.Equal(t, 2, r.code)
	for _, text := range []string{strings.TrimSuffix(env.Config.Host, "/"), "m0-node", "API is unavailable", "[y/N]", "nothing was changed"} {
		assert.Contains(t, r.err, text)
	}
	assert.Contains(t, f.run(t, "token", "rotate", "c", "--yes", "--timeout=-1s").err, "--timeout is negative")
	assert.Zero(t, f.rotationRequest(t))
}

func TestTokenRotate_FollowsARotationThatBeganDuringThePrompt(t *testing.T) {
	f, other := newRotatableFixture(t), ago(time.Minute)
	answer(t, "y\n")
	r := f.runWatched(t, "[y/N]", func(context.CancelFunc) {
		f.requestRotation(t, other)
		f.reportRotation(t, controlplanev1.TokenRotationStaging, "")
	}, "token", "rotate", "c", "--wait=false")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "already in progress")
	assert.Equal(t, other.Time, f.rotationRequest(t))
}

func TestTokenRotate_FollowsAnExistingRotation(t *testing.T) {
	t.Parallel()
	for name, phase := range map[string]controlplanev1.TokenRotationPhase{
		"running": controlplanev1.TokenRotationRestarting, "not observed yet": "", "about to start again": controlplanev1.TokenRotationCanceling,
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, request := newRotatableFixture(t), ago(time.Hour)
			f.requestRotation(t, request)
			if phase != "" {
				f.reportRotation(t, phase, "Waiting for Machine a")
			}
			r := f.runWatched(t, "  Waiting for", func(context.CancelFunc) { f.reportRotation(t, controlplanev1.TokenRotationCompleted, "") },
				"token", "rotate", "c", "-o", "json") // Following needs no confirmation.
			require.Zero(t, r.code, r.err)
			assert.Equal(t, "Completed", decodeRotated(t, r).Result)
			assert.Equal(t, request.Time, f.rotationRequest(t))
			assert.Equal(t, phase != controlplanev1.TokenRotationRestarting, strings.Contains(r.err, "Staging"), r.err)
		})
	}
}

func TestTokenRotate_WithdrawsARefusedRequest(t *testing.T) {
	t.Parallel()
	served, refused := ago(50*24*time.Hour), ago(time.Hour)
	for name, tc := range map[string]struct {
		before, after metav1.Time
		flags         []string
	}{
		"the first request":       {},
		"without waiting":         {flags: []string{"--wait=false"}},
		"after a served request":  {before: served, after: served},
		"after a refused request": {before: refused},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			f.requestRotation(t, tc.before)
			if tc.before.Equal(&refused) {
				f.reportRotation(t, controlplanev1.TokenRotationRefused, "An earlier cause")
			}
			r := f.rotate(t, tc.flags, f.reports(t, controlplanev1.TokenRotationRefused, "The feature gate is disabled"))
			assert.Equal(t, 1, r.code, r.err)
			assert.Contains(t, r.out, "Refused: The feature gate is disabled.\nWithdrew the request")
			assert.Equal(t, tc.after.Time, f.rotationRequest(t))
		})
	}
}

func TestTokenRotate_LeavesARefusedRequestThatAToolApplies(t *testing.T) {
	t.Parallel()
	f, request := newRotatableFixture(t), ago(time.Hour)
	f.applySpec(t, "kustomize-controller", "v1beta4", map[string]any{"rollout": map[string]any{"rotateTokensAfter": request.UTC().Format(time.RFC3339)}})
	r := f.rotate(t, nil, f.reports(t, controlplanev1.TokenRotationRefused, "No"))
	assert.Equal(t, 1, r.code, r.err)
	assert.Contains(t, r.out, "The request remains, because kustomize-controller manages")
	assert.Equal(t, request.Time, f.rotationRequest(t))
}

func TestTokenRotate_ReportsHowTheRotationEnded(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		react        func(*testing.T, *fixture)
		code         int
		result, says string
	}{
		"canceled": {func(t *testing.T, f *fixture) {
			f.reportRotation(t, controlplanev1.TokenRotationCanceled, "The cluster was restored")
		}, 1, "Canceled", "The cluster was restored"},
		"removed before it started": {func(t *testing.T, f *fixture) { f.requestRotation(t, metav1.Time{}) }, 1, "Canceled", "removed"},
		"rescheduled":               {func(t *testing.T, f *fixture) { f.requestRotation(t, ago(-time.Hour)) }, 1, "Superseded", "changed"},
		"deleted": {func(t *testing.T, f *fixture) {
			assert.NoError(t, env.Client.Delete(t.Context(), f.controlPlane))
		}, 1, "Superseded", "deleted"},
		"completed, and the next rotation has started": {func(t *testing.T, f *fixture) {
			f.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
			f.requestRotation(t, ago(-5*time.Second))
			f.reportRotation(t, controlplanev1.TokenRotationPending, "")
		}, 0, "Completed", "Rotated the tokens"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			r := f.rotate(t, asJSON, func() { tc.react(t, f) })
			assert.Equal(t, tc.code, r.code, r.err)
			result := decodeRotated(t, r)
			assert.Equal(t, []string{"rotate", "spec.rollout.rotateTokensAfter", tc.result}, []string{result.Action, result.Field, result.Result})
			assert.Contains(t, result.Message, tc.says)
		})
	}
}

func TestTokenRotate_LeavesTheRotationRunningWhenItStopsWaiting(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		flag      string
		interrupt bool
		phase     controlplanev1.TokenRotationPhase
		code      int
		says      string
	}{
		"--wait=false": {flag: "--wait=false", phase: controlplanev1.TokenRotationPending},
		"--timeout":    {flag: "--timeout=1s", phase: controlplanev1.TokenRotationStaging, code: 1, says: "timed out after 1s waiting for the token rotation"},
		"interrupted":  {flag: "--wait", interrupt: true, phase: controlplanev1.TokenRotationRestarting, code: 2, says: "interrupted"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f, request := newRotatableFixture(t), ago(time.Minute)
			f.requestRotation(t, request)
			f.reportRotation(t, tc.phase, "Waiting for Machine a")
			r := f.runWatched(t, "  Waiting for", func(interrupt context.CancelFunc) {
				if tc.interrupt {
					interrupt()
				}
			}, "token", "rotate", "c", tc.flag, "-o", "json")
			assert.Equal(t, tc.code, r.code, r.err)
			assert.Contains(t, r.err, tc.says)
			result := decodeRotated(t, r)
			assert.Equal(t, "Rotating", result.Result)
			assert.Equal(t, !tc.interrupt, strings.Contains(result.Advice, "To cancel it"), result.Advice)
			assert.Equal(t, request.Time, f.rotationRequest(t))
		})
	}
}

func TestTokenRotate_ExplainsWhyThereIsNoProgress(t *testing.T) {
	t.Parallel()
	for says, cause := range map[string]func(*testing.T, *fixture){
		"Waiting for the operator's clock to reach": func(t *testing.T, f *fixture) { f.changeTokenStatus(t, func(*controlplanev1.TokenStatus) {}) },
		"Waiting for the cluster to be resumed":     func(t *testing.T, f *fixture) { assert.Zero(t, f.run(t, "rollout", "pause", "c").code) },
		"Waiting for the previous rotation to end": func(t *testing.T, f *fixture) {
			f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) {
				s.Rotation = controlplanev1.TokenRotationStatus{RequestedAt: ago(time.Hour), Phase: controlplanev1.TokenRotationCanceling}
			})
		},
	} {
		t.Run(says, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			assert.Contains(t, f.rotate(t, nil, func() { cause(t, f) }).err, says)
		})
	}
}

func TestTokenRotate_RequestsATimeThatTheOperatorActsOn(t *testing.T) {
	t.Parallel()
	for name, skew := range map[string]time.Duration{"the computer is ahead": -2 * time.Hour, "the computer is behind": 2 * time.Hour} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			f.kubeconfig = interceptedKubeconfig(t, func(w http.ResponseWriter, r *http.Request, proxy httputil.ReverseProxy) {
				proxy.ModifyResponse = func(response *http.Response) error {
					response.Header.Set("Date", time.Now().Add(skew).UTC().Format(http.TimeFormat))
					return nil
				}
				proxy.ServeHTTP(w, r)
			})
			f.rotate(t, nil)
			assert.WithinDuration(t, time.Now().Add(skew), f.rotationRequest(t), time.Minute)
		})
	}
	t.Run("the operator is ahead", func(t *testing.T) {
		t.Parallel()
		f, created := newRotatableFixture(t), ago(-45*time.Second)
		f.changeTokenStatus(t, func(s *controlplanev1.TokenStatus) { s.CreatedAt = created })
		f.rotate(t, nil)
		assert.True(t, f.rotationRequest(t).After(created.Time))
	})
}

func TestTokenRotate_RequestSurvivesTheTopologyController(t *testing.T) {
	t.Parallel()
	for version, rollout := range map[string]map[string]any{"v1beta2": nil, "v1beta3": {"snapshotPolicy": "Always"}, "v1beta4": {"snapshotPolicy": "Always"}} {
		t.Run(version, func(t *testing.T) {
			t.Parallel()
			f := newRotatableFixture(t)
			spec := map[string]any{"version": envtest.Version}
			if rollout != nil {
				spec["rollout"] = rollout
			}
			f.applySpec(t, "capi-topology", version, spec)
			f.rotate(t, nil)
			request := f.rotationRequest(t)
			require.NotZero(t, request)
			f.applySpec(t, "capi-topology", version, map[string]any{"version": envtest.Version, "replicas": int64(3)})
			assert.Equal(t, request, f.rotationRequest(t))
		})
	}
}
