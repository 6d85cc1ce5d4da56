package cli

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFollow_PollsAtTheOperationsIntervals(t *testing.T) {
	for name, tc := range map[string]struct {
		op   Operation
		want []time.Duration
	}{
		"default":          {Operation{}, []time.Duration{0, time.Second, 2 * time.Second}},
		"delay first poll": {Operation{DelayFirstPoll: true}, []time.Duration{time.Second, 2 * time.Second, 3 * time.Second}},
		"back off":         {Operation{BackOff: true}, []time.Duration{0, time.Second, 2500 * time.Millisecond}},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				var polls []time.Duration
				start := time.Now()
				require.NoError(t, new(Follower).Follow(t.Context(), tc.op, func(context.Context) (bool, error) {
					polls = append(polls, time.Since(start))
					return len(polls) == len(tc.want), nil
				}))
				assert.Equal(t, tc.want, polls)
			})
		})
	}
}

func TestFollow_ReportsWhyTheWaitEnded(t *testing.T) {
	errRefused := errors.New("refused")
	for name, tc := range map[string]struct {
		interruptAfter time.Duration
		interrupted    string
		pollErr        error
		want           error
	}{
		"timeout":                        {interruptAfter: time.Hour, want: &TimeoutError{Timeout: time.Minute, Awaited: "rollout", State: "1 of 3"}},
		"interruption":                   {interruptAfter: time.Second, interrupted: "it continues", want: errors.New("it continues")},
		"interruption without a message": {interruptAfter: time.Second, want: context.Canceled},
		"failure at the timeout":         {interruptAfter: time.Hour, pollErr: errRefused, want: errRefused},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				ctx, interrupt := context.WithCancel(t.Context())
				defer interrupt()
				defer time.AfterFunc(tc.interruptAfter, interrupt).Stop()
				follower := &Follower{Timeout: time.Minute}
				op := Operation{Name: "rollout", State: func() string { return "1 of 3" }, Interrupted: tc.interrupted}
				assert.Equal(t, tc.want, follower.Follow(ctx, op, func(ctx context.Context) (bool, error) {
					<-ctx.Done()
					return false, tc.pollErr
				}))
			})
		})
	}
}

func TestShow_PrintsOnlyTheChangesOfEachSubject(t *testing.T) {
	printed := &strings.Builder{}
	follower := &Follower{Progress: printed}
	for _, line := range []string{"a1", "b1", "a1", "a2", "b1", "a1"} {
		follower.Show(line[:1], line)
	}
	assert.Equal(t, "a1\nb1\na2\na1\n", printed.String())
}
