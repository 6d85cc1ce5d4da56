package inplace

import (
	"context"
	"errors"
	"maps"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// recordingRunner keeps the inputs of all tasks.
type recordingRunner struct {
	nodetask.Runner
	inputs []string
}

func (r *recordingRunner) Run(_ context.Context, _ nodetask.Host, task nodetask.Task) (nodetask.Status, error) {
	for _, input := range slices.Collect(maps.Values(task.Inputs)) {
		r.inputs = append(r.inputs, string(input))
	}
	return nodetask.Status{State: nodetask.Running}, nil
}

func (*recordingRunner) Read(context.Context, nodetask.Host, ...string) (map[string][]byte, bool, error) {
	return map[string][]byte{k3s.ConfigPath: []byte("token: old")}, true, nil
}

// Nothing proves which worker receives a task.
func TestExecutor_SendsSettingsOnlyToAServer(t *testing.T) {
	const secret = "token: secret"
	for _, worker := range []bool{false, true} {
		runner := &recordingRunner{}
		e := Executor{Host: nodetask.Host{Worker: worker}, Runner: func(context.Context) (nodetask.Runner, error) { return runner, nil }}
		e.Files = func(context.Context, map[string][]byte) ([]rendered.File, error) {
			return []rendered.File{{Path: k3s.ConfigPath, Content: []byte(secret)}}, nil
		}
		require.NoError(t, e.Run(t.Context(), Record{ID: "a", Settings: &Settings{}}, Stage, Result{}, time.Time{}).Err)
		require.NotEmpty(t, runner.inputs)
		assert.Equal(t, !worker, slices.Contains(runner.inputs, secret))
	}
}

// flappingRunner returns a state and an error in turns.
type flappingRunner struct {
	nodetask.Runner
	state nodetask.State
	calls int
}

func (r *flappingRunner) Run(context.Context, nodetask.Host, nodetask.Task) (nodetask.Status, error) {
	if r.calls++; r.calls%2 == 0 {
		return nodetask.Status{}, errors.New("the image cannot be pulled")
	}
	return nodetask.Status{State: r.state}, nil
}

// If an image pull takes longer to fail than one call waits, each new Pod is pending before its error.
func TestExecutor_CountsErrorsUntilTheHostHasTheTask(t *testing.T) {
	for state, want := range map[nodetask.State]int{nodetask.Pending: maxErrors, nodetask.Running: 1} {
		for phase, action := range map[Phase]Action{Staging: Stage, CleaningUp: Finish} {
			runner := &flappingRunner{state: state}
			e := Executor{Runner: func(context.Context) (nodetask.Runner, error) { return runner, nil }}
			var result Result
			for range 2 * maxErrors {
				result = e.Run(t.Context(), recordIn(phase), action, result, testTime)
			}
			assert.Equal(t, want, result.Errors, "%s, %s", action, state)
		}
	}
}
