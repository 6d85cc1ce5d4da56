package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clocktesting "k8s.io/utils/clock/testing"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/controller"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation/inplace"
)

func TestSetupWithManager_RejectsUnsafeGracePeriods(t *testing.T) {
	for want, r := range map[string]*Reconciler{
		"set --remote-conditions-grace-period to at least 2m0s": {RemoteConditionsGracePeriod: 2*time.Minute - time.Second},
		"set --restore-grace-period to at least 1m0s":           {RestoreGracePeriod: -time.Minute},
	} {
		assert.ErrorContains(t, r.SetupWithManager(t.Context(), nil, controller.Options{}), want)
	}
}

func TestReconcile_KeepsConditionsForTheConfiguredGracePeriod(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	clock := clocktesting.NewFakePassiveClock(time.Now())
	f.Clock, f.RemoteConditionsGracePeriod = clock, 20*time.Minute
	f.run(t, 2)
	f.controlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
	conditions.Set(f.controlPlane, metav1.Condition{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionTrue, Reason: clusterv1.AvailableReason})
	require.NoError(t, env.Client.Status().Update(t.Context(), f.controlPlane))

	clock.SetTime(clock.Now().Add(20*time.Minute - time.Second))
	f.run(t, 1)
	assert.True(t, conditions.IsTrue(f.controlPlane, controlplanev1.AvailableCondition))

	clock.SetTime(clock.Now().Add(time.Second))
	f.run(t, 1)
	assert.Equal(t, controlplanev1.ConnectionDownReason, conditions.GetReason(f.controlPlane, controlplanev1.AvailableCondition))
}

func TestPlanRestore_WaitsForTheConfiguredGracePeriod(t *testing.T) {
	s := newLostCluster(3)
	s.grace = (&Reconciler{RestoreGracePeriod: 10 * time.Minute}).gracePeriods()

	s.unreachableSince = s.now.Add(-10*time.Minute + time.Second)
	p := decide(s)
	assert.Nil(t, p.record)
	assert.Contains(t, waitMessages(p), "must be unreachable for 10m0s")

	s.now = s.now.Add(time.Second)
	assert.NotNil(t, decide(s).record, "the first step of the restore")
}

func TestRecordStep_LiftsTheRateLimitOnlyAfterACompletedStep(t *testing.T) {
	for _, state := range []nodetask.State{"", nodetask.Running, nodetask.Failed, nodetask.Succeeded} {
		for _, p := range []plan{{rotation: rotation.Plan{Steps: []rotation.Step{{ID: "step"}}}}, {update: inplace.Plan{Action: inplace.Stage}}} {
			status, completed, start := nodetask.Status{State: state}, state == nodetask.Succeeded, time.Now()
			memory := &clusterState{rotationResults: rotation.Results{"step": {Status: status}}, updateResult: inplace.Result{Status: status}}

			p.recordStep(memory, start)
			assert.Equal(t, completed, p.requeueAfter == nextStep, state)

			waiting := &plan{}
			waiting.recordStep(memory, start.Add(burstTime/2))
			assert.Equal(t, completed, memory.inBurst(start.Add(burstTime/2)), state)
			assert.False(t, memory.inBurst(start.Add(burstTime)), state)
			assert.Zero(t, waiting.requeueAfter, state)
		}
	}
}
