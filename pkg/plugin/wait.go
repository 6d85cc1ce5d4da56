package plugin

import (
	"errors"
	"fmt"
	"time"
)

// pollInterval is the interval at which the progress of restores and rollouts is read.
const pollInterval = time.Second

// rolloutRequestTimeout limits each request of a rollout command, so that "rollout status" retries on a connection that hangs.
const rolloutRequestTimeout = 30 * time.Second

// checkTimeout validates the flag --timeout.
func checkTimeout(timeout time.Duration) error {
	if timeout < 0 {
		return errors.New("--timeout is negative: use a duration such as 30m, or 0 for no limit")
	}
	return nil
}

// timeoutError reports that --timeout expired. The exit code is then 1, as in kubectl.
type timeoutError struct {
	timeout time.Duration

	// awaited names the operation, and state describes its last known progress.
	awaited, state string
}

func (e *timeoutError) Error() string {
	return fmt.Sprintf("timed out after %s waiting for the %s, which was not cancelled.\n%s", e.timeout, e.awaited, e.state)
}
