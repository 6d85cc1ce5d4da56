package cli

import (
	"errors"
	"fmt"
	"time"
)

// PollInterval is the interval at which the progress of an operation is read. Tests shorten it.
var PollInterval = time.Second

// RequestTimeout limits each request of a rollout command, so that "rollout status" retries on a connection that hangs.
const RequestTimeout = 30 * time.Second

// CheckTimeout validates the flag --timeout.
func CheckTimeout(timeout time.Duration) error {
	if timeout < 0 {
		return errors.New("--timeout is negative: use a duration such as 30m, or 0 for no limit")
	}
	return nil
}

// TimeoutError reports that --timeout expired. The exit code is then 1, as in kubectl.
type TimeoutError struct {
	Timeout time.Duration

	// Awaited names the operation, and state describes its last known progress.
	Awaited, State string
}

func (e *TimeoutError) Error() string {
	return fmt.Sprintf("timed out after %s waiting for the %s, which was not cancelled.\n%s", e.Timeout, e.Awaited, e.State)
}
