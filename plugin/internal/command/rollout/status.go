package rollout

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// rolloutProgress is the state of one rollout.
type rolloutProgress struct {
	Kind      string        `json:"kind"`
	Namespace string        `json:"namespace"`
	Name      string        `json:"name"`
	Complete  bool          `json:"complete"`
	Machines  rolloutCounts `json:"machines"`

	// Stopped is true if an in-place rollout needs the user's attention. Message then has the reason.
	Stopped bool `json:"stopped,omitempty"`

	// Message explains why the rollout is not complete. Details lists related condition messages, such as a failed preflight
	// check.
	Message string   `json:"message,omitempty"`
	Details []string `json:"details,omitempty"`

	// ProviderProblem says why the status may be outdated. The rollout is then not complete.
	ProviderProblem string `json:"providerProblem,omitempty"`

	// cluster is nil if the object is not linked to its Cluster yet.
	cluster *clusterv1.Cluster
}

// Text implements [cli.TextPrinter].
func (p *rolloutProgress) Text(w io.Writer) error {
	_, err := fmt.Fprint(w, p.changesSince(&rolloutProgress{}, output.PaletteFor(w)))
	return err
}

// changesSince returns the progress lines that differ from the previous state.
func (p *rolloutProgress) changesSince(previous *rolloutProgress, palette output.Palette) string {
	name := fmt.Sprintf("%s %q", strings.ToLower(p.Kind), p.Name)
	lines := &strings.Builder{}
	switch {
	case p.Complete:
		fmt.Fprintf(lines, "%s %s\n", name, palette.Paint(output.Green, "successfully rolled out"))
	case p.Stopped:
		return fmt.Sprintf("%s %s: %s\n", name, palette.Paint(output.Red, "rollout has stopped"), p.Message)
	case p.Message != previous.Message:
		fmt.Fprintf(lines, "Waiting for %s rollout to finish: %s\n", name, p.Message)
	}
	for _, detail := range p.Details {
		if p.Complete || !slices.Contains(previous.Details, detail) {
			fmt.Fprintf(lines, "  %s\n", detail)
		}
	}
	return lines.String()
}

func statusCommand(c *cli.Env) *cobra.Command {
	var watch bool
	var timeout time.Duration
	cmd := &cobra.Command{
		Use: "status", Short: "Show the progress of a rollout, and wait until it is complete",
		Long: `Show the progress of a rollout, and wait until all Machines are updated and available and the old Machines are deleted. The
command also prints condition messages that explain a delay, such as a failed preflight check or a Pod that blocks a drain.
Interrupting the command does not affect the rollout. For a hosted control plane, Pods are counted instead of Machines, also
under the JSON key "machines".

The command keeps waiting while:

  - the latest spec or topology has not been reconciled;
  - the object or its Cluster is paused, or rollout.after is in the future;
  - the CAs are being rotated, or a snapshot is being restored;
  - a hosted control plane is unavailable, or ResourcesReady is false;
  - Cluster API or a K3s provider is not running, or has just started, so
    the status may be outdated (in JSON: "providerProblem");
  - the management cluster is unreachable after the first successful request.

The exit code is 0 when the rollout is complete, and 1 after --timeout. It is also 1 as soon as the condition UpdatingInPlace
reports RolledBack, UpdateFailed, UpdateOverdue, ReplacementRequired or InPlaceUpdatesDisabled (in JSON: "stopped"). ` +
			`It is 2 if the object does not exist or is being
deleted, the first request fails, or you interrupt the command. With --watch=false it is 0 even if the rollout is incomplete,
as in kubectl. To check for completion in that case, use -o json and read the "complete" key.`,
		Example: `  # Wait for the servers, for at most 30 minutes
  ROLLOUT status k3cp/my-cluster-control-plane --timeout 30m

  # Show the state of the workers without waiting
  ROLLOUT status machinedeployment/my-cluster-md-0 --watch=false`,
	}
	cmd.Flags().BoolVarP(&watch, "watch", "w", true, "Wait until the rollout is complete.")
	cli.AddTimeoutFlag(cmd, &timeout)
	return withRolloutArgs(c, cmd, func(ctx context.Context, m *target.Management, references []target.Reference) error {
		if err := cli.CheckTimeout(timeout); err != nil {
			return err
		}
		follower := &cli.Follower{Timeout: timeout, Progress: cmd.ErrOrStderr(), Providers: m.WatchProviders()}
		w := &rolloutWatcher{client: m, now: c.Now, out: c.Out, follower: follower, confirms: watch, references: references}
		if c.Output == cli.JSON {
			w.out = follower.Progress
		}
		if err := w.start(ctx); err != nil {
			return err
		}
		var err error
		if watch {
			err = w.wait(ctx)
		}
		if c.Output == cli.JSON || !watch {
			for _, progress := range w.progress {
				if err := c.Print(progress); err != nil {
					return err
				}
			}
		}
		return err
	})
}
