package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/target"
)

// PollInterval is the interval at which the progress of an operation is read. Tests shorten it.
var PollInterval = time.Second

// Follower waits for the operations of one command, and prints their progress. The zero value waits without a limit.
type Follower struct {
	// Timeout limits each operation. Zero means no limit.
	Timeout time.Duration

	// Progress receives the progress lines and the warnings.
	Progress io.Writer

	// Providers is nil for a command that has no management cluster.
	Providers *target.ProviderWatch

	// shown has the last line of each subject.
	mutex sync.Mutex
	shown map[string]string
}

// Operation describes an operation to a [Follower].
type Operation struct {
	// Name completes "waiting for the", and State returns the last known progress. Both are used in a [TimeoutError]. State may be nil.
	Name  string
	State func() string

	// Interrupted is the error message if the user interrupts the command. If it is empty, the error is not replaced.
	Interrupted string

	// EndsWithCommand is true if the command performs the operation itself. Otherwise the operator continues it after a timeout.
	EndsWithCommand bool

	// DelayFirstPoll is for an operation that was just read or requested.
	DelayFirstPoll bool

	// BackOff lengthens the interval between polls, for an operation that takes hours or is one of many.
	BackOff bool
}

// Follow calls poll until it returns true or an error, the timeout expires, or ctx ends. An error of poll is returned unchanged, so
// poll must return false and nil if a request fails because its context has ended.
func (f *Follower) Follow(ctx context.Context, op Operation, poll wait.ConditionWithContextFunc) error {
	intervals := wait.Backoff{Duration: PollInterval}
	if op.BackOff {
		intervals = wait.Backoff{Duration: PollInterval, Factor: 1.5, Steps: 10, Cap: 15 * PollInterval}
	}
	var failure error
	err := f.Run(ctx, op, func(ctx context.Context) error {
		return intervals.DelayFunc().Until(ctx, !op.DelayFirstPoll, true, func(ctx context.Context) (done bool, _ error) {
			done, failure = poll(ctx)
			return done, failure
		})
	})
	return cmp.Or(failure, err)
}

// Run calls perform with a context that ends after the timeout. If perform fails after that time, Run returns a [TimeoutError].
func (f *Follower) Run(ctx context.Context, op Operation, perform func(context.Context) error) error {
	limited := ctx
	if f.Timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, f.Timeout)
		defer cancel()
	}
	switch err := perform(limited); {
	case err == nil || limited.Err() == nil:
		return err
	case ctx.Err() == nil:
		timeout := &TimeoutError{Timeout: f.Timeout, Awaited: op.Name, Stopped: op.EndsWithCommand}
		if op.State != nil {
			timeout.State = op.State()
		}
		return timeout
	case op.Interrupted != "":
		return errors.New(op.Interrupted)
	default:
		return err
	}
}

// Show prints a progress line, unless it equals the subject's last line. It is safe for concurrent use.
func (f *Follower) Show(subject, line string) {
	f.mutex.Lock()
	defer f.mutex.Unlock()
	if f.shown[subject] == line {
		return
	}
	if f.shown == nil {
		f.shown = map[string]string{}
	}
	f.shown[subject] = line
	fmt.Fprintln(f.Progress, line)
}

// Reading is a status that a command has read from the management cluster.
type Reading struct {
	// Cluster is nil if the object is not linked to a Cluster yet. All providers are then checked.
	Cluster *clusterv1.Cluster

	// Succeeded is true if the status would end the wait with a success.
	Succeeded bool

	// Time is the local time of the reading, and is needed only for a success. Readings with the same time share one wait for the providers.
	Time time.Time
}

// CheckProviders returns why a status may be outdated, and prints that as a warning. It returns "" if the status is current.
//
// For a success, it blocks until the providers have confirmed it. The caller must not report a success that has a problem.
func (f *Follower) CheckProviders(ctx context.Context, r Reading) (problem string) {
	var clusters []*clusterv1.Cluster
	if r.Cluster != nil {
		clusters = append(clusters, r.Cluster)
	}
	if r.Succeeded {
		problem = f.Providers.ConfirmSince(ctx, r.Time, clusters...)
	} else {
		problem = f.Providers.Problem(ctx, clusters...)
	}
	// After the wait has ended, the problem may be only that the confirmation was cut short.
	if ctx.Err() == nil {
		f.Providers.Warn(f.Progress, problem)
	}
	return problem
}

// TimeoutError reports that --timeout expired. The exit code is then 1, as in kubectl.
type TimeoutError struct {
	Timeout time.Duration

	// Awaited names the operation, and State describes its last known progress.
	Awaited, State string

	// Stopped is true if the operation does not continue without the command.
	Stopped bool
}

func (e *TimeoutError) Error() string {
	if e.Stopped {
		return fmt.Sprintf("timed out after %s, so the %s has stopped.\n%s", e.Timeout, e.Awaited, e.State)
	}
	return fmt.Sprintf("timed out after %s waiting for the %s, which was not cancelled.\n%s", e.Timeout, e.Awaited, e.State)
}
