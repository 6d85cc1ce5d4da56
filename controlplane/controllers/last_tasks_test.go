package controllers

import (
	"context"
	"errors"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
)

// fixedTasks is a cluster whose tasks all have the same result.
type fixedTasks struct {
	workload.Cluster
	fixedRunner
}

type fixedRunner struct {
	nodetask.Runner
	state nodetask.State
	err   error
}

func (f fixedTasks) Tasks(context.Context) (nodetask.Runner, error) { return f.fixedRunner, nil }

func (f fixedRunner) Run(context.Context, nodetask.Host, nodetask.Task) (nodetask.Status, error) {
	return nodetask.Status{State: f.state}, f.err
}

func scopeWithLeavingVirtualIP(servers int) *scope {
	s := testScope(servers)
	markDeleting(s, "m0")
	s.Configs["m0"].Spec.Files = []bootstrapv1.File{{Path: "/var/lib/rancher/k3s/agent/pod-manifests/kube-vip.yaml"}}
	return s
}

func TestDecide_RemovesAMemberOnceItsHandOverHasEnded(t *testing.T) {
	for name, tc := range map[string]struct {
		runner fixedRunner
		waits  bool
	}{
		"success":       {runner: fixedRunner{state: nodetask.Succeeded}},
		"a failed task": {runner: fixedRunner{state: nodetask.Failed}},
		"no Pod":        {runner: fixedRunner{err: errors.New("the image cannot be pulled")}},
		"a slow Pod":    {runner: fixedRunner{state: nodetask.Pending}, waits: true},
	} {
		t.Run(name, func(t *testing.T) {
			s := scopeWithLeavingVirtualIP(3)
			s.remote = fixedTasks{fixedRunner: tc.runner}
			p := decide(s)
			require.Len(t, p.lastTasks, 1)
			assert.Nil(t, p.remove)

			s.runLastTask(t.Context(), p.lastTasks[0])
			s.lastTaskEnds = s.memory.lastTaskEnds
			assert.Equal(t, tc.waits, decide(s).remove == nil)

			s.now = s.now.Add(lastTaskTimeout)
			assert.NotNil(t, decide(s).remove)
		})
	}
}

func TestDecide_HandsNothingOverFromADeadOrSoleServer(t *testing.T) {
	assert.Empty(t, decide(scopeWithLeavingVirtualIP(1)).lastTasks)

	s := scopeWithLeavingVirtualIP(3)
	s.workload.Nodes["m0"].Status.Conditions = nil
	p := decide(s)
	assert.Empty(t, p.lastTasks)
	assert.NotNil(t, p.remove)
}
