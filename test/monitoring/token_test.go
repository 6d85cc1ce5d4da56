package monitoring

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestTokenMetric_GivesTheAge(t *testing.T) {
	const age = `time() - capi_kthreescontrolplane_status_token_created{cluster_name="example"}`
	found := scrape(t, healthy(nil), healthy(nil)).query(t, age)
	require.Len(t, found, 1)
	assert.Equal(t, tokenAge.Seconds(), found[0].F)

	// A missing time must not be exported as 1970, which would look like a very old token.
	moved := healthy(func(s *state) { s.controlPlane.Status.Token = controlplanev1.TokenStatus{} })
	assert.Empty(t, scrape(t, moved, moved).query(t, age))
}

// The phases come from the API, so a new phase fails this test until the metric and an alert cover it.
func TestTokenRotation_EveryPhaseHasAMetricAndItsAlert(t *testing.T) {
	enum := regexp.MustCompile(`Enum=(\S+)\ntype TokenRotationPhase `).FindSubmatch(read(t, "controlplane/api/v1beta4/token_types.go"))
	require.NotNil(t, enum)
	exceptions := map[string][]string{
		"Pending": {"CAPK3sTokenRotationDelayed"}, "CleaningUp": {"CAPK3sTokenRotationDelayed"}, "Refused": {"CAPK3sTokenRotationRefused"},
		"Completed": nil, "Canceled": nil,
	}
	rules := alerts(t)
	for phase := range strings.SplitSeq(string(enum[1]), ";") {
		is := healthy(rotationPhase(controlplanev1.TokenRotationPhase(phase)))
		metrics := scrape(t, is, is)
		current := metrics.query(t, "capi_kthreescontrolplane_status_token_rotation_phase == 1")
		require.Len(t, current, 1, phase)
		assert.Equal(t, phase, current[0].Metric.Get("phase"))

		var firing []string
		for _, rule := range rules {
			for _, sample := range metrics.query(t, rule.Expr) {
				firing = append(firing, rule.Alert)
				assert.False(t, sample.Metric.Has("phase"), "a change of phase would reset the timer of %s", rule.Alert)
			}
		}
		want, found := exceptions[phase]
		if !found {
			want = []string{"CAPK3sTokenRotationStuck"}
		}
		assert.Equal(t, want, firing, phase)
	}
}
