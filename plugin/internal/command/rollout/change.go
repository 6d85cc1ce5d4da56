package rollout

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// changeRollouts configures cmd to call the apply function for each object selected on the command line. Nothing is changed
// unless all objects exist. If apply fails for one object, the remaining objects are still processed. wait is nil if the change
// starts no rollout.
func changeRollouts(c *cli.Env, cmd *cobra.Command, wait *cli.WaitFlags, apply func(context.Context, rollable) (*output.Change, error)) *cobra.Command {
	c.AddDryRunFlag(cmd, "Check and print the change, without making it.")
	if wait != nil {
		wait.AddFlags(c, cmd)
	}
	return withRolloutArgs(c, cmd, func(ctx context.Context, m *target.Management, references []target.Reference) error {
		objects, err := findAll(ctx, m, references)
		if err != nil {
			return err
		}
		var failed error
		var changed []target.Reference
		for _, object := range objects {
			change, err := apply(ctx, object)
			if err == nil {
				change.DryRun = c.DryRun()
				changed = append(changed, object.Reference())
			}
			failed = errors.Join(failed, c.Report(change, err))
		}
		if waits := wait != nil && wait.Enabled && !c.DryRun(); !waits || len(changed) == 0 {
			return failed
		}
		if failed != nil {
			fmt.Fprintf(cmd.ErrOrStderr(), "Not changed:\n%v\n", failed)
		}
		// A failed change takes precedence, because a timeout or a stopped rollout would lower the exit code to 1.
		return cmp.Or(failed, Await(ctx, c, wait.Follower(cmd, m), m, changed...))
	})
}

// findAll returns the referenced objects without duplicates, or an error if any is missing. That guards against a mistyped kind: in
// "pause mdd a", both "mdd" and "a" are parsed as Cluster names. The lookup of Cluster mdd fails, so Cluster a is not paused by mistake.
func findAll(ctx context.Context, m *target.Management, references []target.Reference) ([]rollable, error) {
	var objects []rollable
	for _, r := range references {
		object, err := findRollable(ctx, m, r)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(objects, func(other rollable) bool { return other.Reference() == object.Reference() }) {
			objects = append(objects, object)
		}
	}
	return objects, nil
}
