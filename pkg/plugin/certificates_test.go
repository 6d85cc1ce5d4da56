package plugin_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestCertificatesRotate_SetsRotateCAsAfterToNow(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	result, r := runJSON[change](t, f, "certificates", "rotate", "c")
	require.Zero(t, r.code, r.err)
	env.Refresh(t, f.controlPlane)
	after := f.controlPlane.Spec.Rollout.RotateCAsAfter
	assert.Less(t, time.Since(after.Time), time.Minute)
	assert.Equal(t, "spec.rollout.rotateCAsAfter", result.Field)
	assert.Equal(t, after.UTC().Format(time.RFC3339), result.Value)
	assert.True(t, f.controlPlane.Spec.Rollout.After.IsZero())
}

func TestCertificatesRotate_RefusesWhatWouldHaveNoEffect(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	require.Zero(t, f.run(t, "rollout", "pause", "c").code)
	r := f.run(t, "certificates", "rotate", "c")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "paused")
}

func TestCertificatesRotate_WaitsForTheLastRotation(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.setCondition(t, metav1.Condition{
		Type: controlplanev1.CertificatesAvailableCondition, Status: metav1.ConditionTrue, Reason: controlplanev1.CertificatesRotatingReason,
	})
	r := f.run(t, "certificates", "rotate", "c")
	assert.Equal(t, 2, r.code)
	assert.Contains(t, r.err, "are being rotated already")
	env.Refresh(t, f.controlPlane)
	assert.True(t, f.controlPlane.Spec.Rollout.RotateCAsAfter.IsZero())
}
