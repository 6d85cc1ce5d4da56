package cli

import (
	"errors"
	"time"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/target"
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

// WaitFlags holds the flags of a command that starts a rollout, and waits for it only on request.
type WaitFlags struct {
	Enabled bool
	Timeout time.Duration
}

// AddFlags adds --wait and --timeout to a command, and validates them in its PreRunE.
func (f *WaitFlags) AddFlags(c *Env, cmd *cobra.Command) {
	cmd.Flags().BoolVar(&f.Enabled, "wait", false, "Print the progress, and wait until the rollout is complete.")
	cmd.Flags().DurationVar(&f.Timeout, "timeout", 0, "With --wait: how long to wait, such as 30m. Zero means no limit.")
	cmd.PreRunE = func(*cobra.Command, []string) error {
		if f.Timeout > 0 && !f.Enabled {
			return errors.New("--timeout has no effect without --wait: add --wait, or remove --timeout")
		}
		if f.Enabled {
			c.Access.Timeout = RequestTimeout
		}
		return CheckTimeout(f.Timeout)
	}
}

// Follower returns a follower that prints to the command's standard error.
func (f *WaitFlags) Follower(cmd *cobra.Command, m *target.Management) *Follower {
	return &Follower{Timeout: f.Timeout, Progress: cmd.ErrOrStderr(), Providers: m.WatchProviders()}
}
