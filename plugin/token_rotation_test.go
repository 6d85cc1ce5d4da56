package plugin_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestVerify_ReportsARotationInsteadOfADrift(t *testing.T) {
	t.Parallel()
	for name, tc := range map[string]struct {
		phase        controlplanev1.TokenRotationPhase
		restarted    bool
		reason, says string
	}{
		"pending":               {controlplanev1.TokenRotationPending, false, "Accepted", "A token rotation is in the phase Pending"},
		"a server is restarted": {controlplanev1.TokenRotationRestarting, true, "TokenRotating", "in the phase Restarting, so machines cannot join"},
		"canceling":             {controlplanev1.TokenRotationCanceling, false, "TokenRotating", "in the phase Canceling"},
		"the status is lost":    {"", true, "TokenRotating", "is in progress"},
	} {
		t.Run(name, func(t *testing.T) {
			f, s := newServersFixture(t)
			if tc.restarted {
				next := f.prepareTokens(t)
				s.token, s.agentToken = next.Server, next.Agent
			}
			if tc.phase != "" {
				f.reportRotation(t, tc.phase, "")
			}
			s.start(t)
			result, r := runJSON[struct {
				Valid                          bool
				Reason, Message, RotationPhase string
			}](t, f, "token", "verify", "c")
			assert.Equal(t, []string{tc.reason, string(tc.phase)}, []string{result.Reason, result.RotationPhase})
			assert.Contains(t, result.Message, tc.says)
			assert.Equal(t, tc.reason == "Accepted", result.Valid)
			assert.Equal(t, result.Valid, r.code == 0)
		})
	}
}

func TestStatus_ShowsTheTokenAgeAndRotation(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	text := f.run(t, "status", "c").out
	assert.Regexp(t, `Token age: +40d \(created \S+Z\)\n\n`, text)

	f.requestRotation(t, ago(time.Minute))
	f.reportRotation(t, controlplanev1.TokenRotationRestarting, "Waiting for Machine a to restart K3s")
	assert.Regexp(t, `Token rotation: +Restarting \(step 5 of 7\): Waiting for Machine a to restart K3s\n\n`, f.run(t, "status", "c").out)
	result, _ := runJSON[struct{ Token controlplanev1.TokenStatus }](t, f, "status", "c")
	assert.Equal(t, f.controlPlane.Status.Token, result.Token)

	f.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
	f.requestRotation(t, metav1.Date(2999, 1, 1, 0, 0, 0, 0, time.UTC))
	assert.Regexp(t, `Token age: .*\nNext rotation: +2999-01-01T00:00:00Z\n`, f.run(t, "status", "c").out)
}

func TestSnapshots_NamesTheRequiredTokenDuringAndAfterARotation(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	next := f.prepareTokens(t)
	record, err := snapshot.Annotation([]snapshot.Snapshot{
		{Name: "after", Created: ago(0), Location: "s3://b/after", TokenHash: next.Hash()},
		{Name: "before", Created: ago(time.Hour), Location: "s3://b/before", TokenHash: f.token.Hash()},
	})
	require.NoError(t, err)
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		metav1.SetMetaDataAnnotation(&cp.ObjectMeta, controlplanev1.SnapshotsAnnotation, record)
	})
	tokens := func() string {
		result, _ := runJSON[struct{ Snapshots []struct{ Token string } }](t, f, "snapshots", "c")
		return fmt.Sprint(result.Snapshots)
	}
	prompt := func(from string) string { return f.run(t, "restore", "c", "--from", from).err }
	f.recordRotation(t, `{"serial":1}`)
	f.requestRotation(t, ago(time.Minute))
	f.reportRotation(t, controlplanev1.TokenRotationReencrypting, "")
	assert.Equal(t, "[{next} {current}]", tokens())
	assert.Contains(t, f.run(t, "snapshots", "c", "--save").err, "could label the snapshot with the wrong token")
	assert.Contains(t, prompt("before"), "the restore ends the running token rotation")

	f.settleTokens(t, next)
	f.reportRotation(t, controlplanev1.TokenRotationCompleted, "")
	assert.Equal(t, "[{current} {older}]", tokens())
	assert.Contains(t, prompt("before"), "older than the current tokens")
	assert.Regexp(t, `snapshot after of \S+ \(\S+ ago\)\n`, prompt("latest"))
}

func TestDiff_DescribesAChangedRotationRequest(t *testing.T) {
	t.Parallel()
	f := newRotatableFixture(t)
	env.Create(t, envtest.Config(f.server(t, "m0", nil)))
	diff := func(request string) string {
		r := f.run(t, "diff", "c", "-f", changedFile(t, envtest.Version, "rollout: {rotateTokensAfter: "+request+"}"))
		assert.Zero(t, r.code, r.err)
		return r.out
	}
	due := ago(time.Minute)
	assert.Contains(t, diff(due.UTC().Format(time.RFC3339)), "requests a token rotation. "+
		"K3s would restart on one server at a time, and the rotation would replace no machine")
	assert.Contains(t, diff("2999-01-01T00:00:00Z"), "schedules a token rotation for 2999-01-01T00:00:00Z. K3s would restart")
	assert.Contains(t, diff("2020-01-01T00:00:00Z"), "requests no token rotation")

	f.requestRotation(t, due)
	f.reportRotation(t, controlplanev1.TokenRotationStaging, "")
	assert.NotContains(t, diff(due.UTC().Format(time.RFC3339)), "token rotation")
	for _, request := range []string{"null", "2999-01-01T00:00:00Z", "2020-01-01T00:00:00Z"} {
		assert.Contains(t, diff(request), "would cancel the token rotation", request)
	}
	f.reportRotation(t, controlplanev1.TokenRotationRestarting, "")
	assert.NotContains(t, diff("null"), "token rotation")
}
