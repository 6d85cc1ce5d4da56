package rotation

import (
	"context"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
)

// taskCluster reports the same state for every task.
type taskCluster struct {
	workload.Cluster
	nodetask.Runner
	state nodetask.State
}

func (c taskCluster) Tasks(context.Context) (nodetask.Runner, error) { return c, nil }

func (c taskCluster) Run(context.Context, nodetask.Host, nodetask.Task) (nodetask.Status, error) {
	return nodetask.Status{State: c.state}, nil
}

// The backoff must also grow if each new Pod is pending before its error.
func TestResults_CountErrorsUntilTheHostHasTheTask(t *testing.T) {
	for state, want := range map[nodetask.State]int{nodetask.Pending: 2, nodetask.Running: 0} {
		results := Results{"step": {Err: errDown, Errors: 2}}
		results.Run(t.Context(), taskCluster{state: state}, []Step{{ID: "step", Task: &nodetask.Task{}}}, now)
		assert.Equal(t, Result{State: state, Errors: want, At: now}, results["step"])
	}
}
