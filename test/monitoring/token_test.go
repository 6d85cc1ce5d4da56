package monitoring

import (
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestTokenMetric_GivesTheAge(t *testing.T) {
	const age = `time() - capk3s:token_created_timestamp_seconds{cluster_name="example"}`
	found := scrape(t, healthy(nil)).query(t, age)
	require.Len(t, found, 1)
	assert.Equal(t, tokenAge.Seconds(), found[0].F)

	// A missing time must not be exported as 1970, which would look like a very old token.
	moved := healthy(func(s *state) { s.controlPlane.Status.Token = controlplanev1.TokenStatus{} })
	assert.Empty(t, scrape(t, moved).query(t, age))
}

// The phases come from the API, so a new phase fails this test until the metric and an alert cover it.
func TestTokenRotation_EveryPhaseHasAMetricAndItsAlert(t *testing.T) {
	enum := regexp.MustCompile(`Enum=(\S+)\ntype TokenRotationPhase `).FindSubmatch(read(t, "controlplane/api/v1beta4/token_types.go"))
	require.NotNil(t, enum)
	exceptions := map[string][]string{
		"Pending": {"CAPK3sTokenRotationDelayed"}, "CleaningUp": {"CAPK3sTokenRotationDelayed"}, "Refused": {"CAPK3sTokenRotationRefused"},
		"Completed": nil, "Canceled": nil,
	}
	for phase := range strings.SplitSeq(string(enum[1]), ";") {
		is := healthy(rotationPhase(controlplanev1.TokenRotationPhase(phase)))
		is.kubeStateMetrics = true
		server := replay(t, since{history, is})
		for _, query := range []string{"capk3s:token_rotation_phase", "capi_kthreescontrolplane_status_token_rotation_phase == 1"} {
			current := server.query(t, query)
			require.Len(t, current, 1, phase)
			assert.Equal(t, phase, current[0].Metric.Get("phase"))
		}

		want, found := exceptions[phase]
		if !found {
			want = []string{"CAPK3sTokenRotationStuck"}
		}
		assert.Equal(t, want, server.firing(), phase)
	}
}

func TestTokenRotation_AChangeOfPhaseKeepsTheTimer(t *testing.T) {
	server := replay(t,
		since{30 * time.Minute, healthy(rotationPhase(controlplanev1.TokenRotationStaging))},
		since{10 * time.Minute, healthy(rotationPhase(controlplanev1.TokenRotationRestarting))})
	assert.Equal(t, []string{"CAPK3sTokenRotationStuck"}, server.firing())
}
