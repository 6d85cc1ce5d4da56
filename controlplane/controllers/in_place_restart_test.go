package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/pkg/certs"
)

// restartScope returns a control plane with the strategy InPlace whose servers have the current spec, and are an hour old.
func restartScope(servers int) *scope {
	s := inPlaceScope(servers)
	s.ControlPlane.Spec.Version, s.now = testVersion, testTime.Add(time.Hour)
	return s
}

func TestDecide_RestartsInPlaceOnlyWithoutTheFallback(t *testing.T) {
	requested := func(fallback controlplanev1.InPlaceFallback) *scope {
		s := restartScope(1)
		s.ControlPlane.Spec.Rollout.After = metav1.NewTime(s.now.Add(-time.Minute))
		s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = fallback
		return s
	}
	s := requested("")
	p := decide(s)
	require.Equal(t, inplace.Stage, p.update.Action)
	assert.Zero(t, p.machineChange)
	assert.False(t, s.Reflects(s.Machines["m0"], *p.update.Record), "the version alone does not show a restart")
	restarted := p.update.Record.RestartedAfter.UTC().Format(time.RFC3339)

	assert.NotNil(t, decide(requested(controlplanev1.FallbackReplace)).create)

	s = requested(controlplanev1.FallbackReplace)
	s.Machines["m0"].Annotations[controlplanev1.RestartedAfterAnnotation] = restarted
	assert.Empty(t, s.outdated(), "a later fallback replaces nothing for the same request")
	assert.Equal(t, restarted, s.desired().Annotations(s.Machines["m0"])[controlplanev1.RestartedAfterAnnotation])
}

func TestDecide_ReportsACARotationThatNeedsTheGate(t *testing.T) {
	s := restartScope(1)
	set, err := certs.Reconcile(t.Context(), newCertificatesInput(t))
	require.NoError(t, err)
	s.credentials.Certificates, s.inPlace.enabled = set, false
	for after, want := range map[time.Duration]string{
		-time.Minute: controlplanev1.NotUpdatingReason, time.Minute: controlplanev1.InPlaceUpdatesDisabledReason, 2 * time.Hour: controlplanev1.NotUpdatingReason,
	} {
		s.ControlPlane.Spec.Rollout.RotateCAsAfter = metav1.NewTime(testTime.Add(after))
		p := decide(s)
		assert.Equal(t, want, updatingCondition(s, &p).Reason, "%s after the CAs were created", after)
	}
}

func TestCredentialsInput_StartsOnlyACARotationThatCanReachAllServers(t *testing.T) {
	for name, tc := range map[string]struct {
		change func(*scope)
		starts bool
	}{
		"in place":        {func(*scope) {}, true},
		"the gate is off": {func(s *scope) { s.inPlace.enabled = false }, false},
		"the fallback without the gate": {func(s *scope) {
			s.inPlace.enabled, s.ControlPlane.Spec.Rollout.Strategy.InPlace.Fallback = false, controlplanev1.FallbackReplace
		}, true},
		"a blocked replacement": {func(s *scope) { s.Configs["m0"].Spec.PreK3sCommands = []string{"a"} }, false},
		"a running update":      {func(s *scope) { updating(s, inplace.Staging) }, false},
	} {
		s := restartScope(1)
		s.ControlPlane.Spec.Rollout.RotateCAsAfter = metav1.NewTime(s.now)
		tc.change(s)
		assert.Equal(t, tc.starts, !certificatesInput(&Reconciler{}, s).RotateBefore.IsZero(), name)
	}
}

func TestDecide_RecordsThatARestartedServerHasTheNewCAs(t *testing.T) {
	s := restartScope(3)
	s.record.FormerCAs = []string{"m0", "m1", "m2"}
	require.Equal(t, inplace.Stage, decide(s).update.Action)

	require.True(t, updating(s, inplace.Committing).LoadsCAs)
	p := decide(s)
	require.NotNil(t, p.record)
	s.record = p.record
	assert.ElementsMatch(t, []string{"m1", "m2"}, s.withPreviousCAs().Names())
	assert.Len(t, s.record.FormerCAs, 3, "the rotation must not end before the servers were checked")
}
