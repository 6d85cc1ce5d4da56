package cli

import (
	"errors"
	"time"

	"github.com/spf13/cobra"
)

// RequestTimeout limits each request of a command that waits, so that it retries on a connection that hangs.
const RequestTimeout = 30 * time.Second

// AddTimeoutFlag adds the flag --timeout, without a limit by default.
func AddTimeoutFlag(cmd *cobra.Command, timeout *time.Duration) {
	cmd.Flags().DurationVar(timeout, "timeout", 0, "How long to wait, such as 30m. Zero means no limit.")
}

// CheckTimeout validates the flag --timeout.
func CheckTimeout(timeout time.Duration) error {
	if timeout < 0 {
		return errors.New("--timeout is negative: use a duration such as 30m, or 0 for no limit")
	}
	return nil
}
