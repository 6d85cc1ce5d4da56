package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"

	"github.com/capk3s/capk3s/pkg/token"
)

func TestResyncFilter_PassesUnlessAPeriodicReconcileIsSooner(t *testing.T) {
	var f resyncFilter
	now := time.Now()
	assert.True(t, f.passes(now), "no reconcile is scheduled")

	now = now.Add(10 * time.Minute)
	f.scheduled(now.Add(-time.Minute))
	assert.False(t, f.passes(now), "the default period")
	assert.True(t, f.passes(now.Add(time.Minute)), "a period of one minute")
	assert.True(t, f.passes(now.Add(time.Minute+token.CheckInterval)), "the last reconcile scheduled none")
}

func TestReconcile_IgnoresAResyncButNoChange(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	passes := f.withoutRedundantResyncs().Update
	assert.True(t, passes(event.UpdateEvent{ObjectOld: f.controlPlane, ObjectNew: f.controlPlane}), "before the first reconcile")

	f.run(t, 3)
	assert.True(t, passes(event.UpdateEvent{ObjectOld: f.controlPlane, ObjectNew: f.controlPlane}), "a short period")

	f.states.Lookup(client.ObjectKeyFromObject(f.controlPlane)).resyncs.lastResync = f.now().Add(-10 * time.Minute)
	previous := f.controlPlane.DeepCopy()
	previous.ResourceVersion = "1"
	assert.True(t, passes(event.UpdateEvent{ObjectOld: previous, ObjectNew: f.controlPlane}))
	assert.False(t, passes(event.UpdateEvent{ObjectOld: f.controlPlane, ObjectNew: f.controlPlane}), "the default period")
}
