package rollout

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"

	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
	"github.com/capk3s/capk3s/pkg/plugin/internal/target"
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

	// clusters has the object's Cluster, unless the object is not linked to it yet.
	clusters []*clusterv1.Cluster
}

// Text implements [cli.TextPrinter].
func (p *rolloutProgress) Text(w io.Writer) error {
	_, err := fmt.Fprint(w, p.changesSince(&rolloutProgress{}))
	return err
}

// changesSince returns the progress lines that differ from the previous state.
func (p *rolloutProgress) changesSince(previous *rolloutProgress) string {
	name := fmt.Sprintf("%s %q", strings.ToLower(p.Kind), p.Name)
	if p.Complete {
		return name + " successfully rolled out\n"
	}
	if p.Stopped {
		return fmt.Sprintf("%s rollout has stopped: %s\n", name, p.Message)
	}
	lines := &strings.Builder{}
	if p.Message != previous.Message {
		fmt.Fprintf(lines, "Waiting for %s rollout to finish: %s\n", name, p.Message)
	}
	for _, detail := range p.Details {
		if !slices.Contains(previous.Details, detail) {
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
reports RolledBack, UpdateFailed, UpdateOverdue, ReplacementRequired or InPlaceUpdatesDisabled (in JSON: "stopped"). It is 2 if the object does not exist or is being
deleted, the first request fails, or you interrupt the command. With --watch=false it is 0 even if the rollout is incomplete,
as in kubectl. To check for completion in that case, use -o json and read the "complete" key.`,
		Example: `  # Wait for the servers, for at most 30 minutes
  ROLLOUT status k3cp/my-cluster-control-plane --timeout 30m

  # Show the state of the workers without waiting
  ROLLOUT status machinedeployment/my-cluster-md-0 --watch=false`,
	}
	cmd.Flags().BoolVarP(&watch, "watch", "w", true, "Wait until the rollout is complete.")
	cmd.Flags().DurationVar(&timeout, "timeout", 0, "How long to wait, such as 30m. Zero means no limit.")
	return withRolloutArgs(c, cmd, func(ctx context.Context, m *target.Management, references []target.Reference) error {
		if err := cli.CheckTimeout(timeout); err != nil {
			return err
		}
		w := &rolloutWatcher{client: m, now: c.Now, out: c.Out, errOut: cmd.ErrOrStderr(), references: references}
		w.providers, w.confirms = m.WatchProviders(), watch
		if c.Output == cli.JSON {
			w.out = w.errOut
		}
		if err := w.start(ctx); err != nil {
			return err
		}
		var err error
		if watch {
			err = w.wait(ctx, timeout)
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

// rolloutWatcher follows the rollouts of several objects.
type rolloutWatcher struct {
	client      *target.Management
	now         func() time.Time
	out, errOut io.Writer

	providers *target.ProviderWatch

	// confirms is true if a complete rollout counts only after the providers' next renewal of their Leases.
	confirms bool

	// progress[i] is the last known state of references[i].
	references []target.Reference
	progress   []*rolloutProgress

	// printed is the index, in the two slices above, of the rollout whose progress was printed most recently.
	printed int

	// failing is true if the last poll failed. It prevents repeating the warning on every retry.
	failing bool
}

// start reads the initial state of each rollout. It does not retry, so that a wrong name or kubeconfig is reported immediately.
func (w *rolloutWatcher) start(ctx context.Context) error {
	for _, r := range w.references {
		progress, err := w.read(ctx, r)
		if err != nil {
			return err
		}
		w.progress = append(w.progress, progress)
	}
	w.checkProviders(ctx, w.progress)
	return nil
}

// checkProviders warns if states that were just read may be outdated, and marks them as incomplete. It skips nil elements.
func (w *rolloutWatcher) checkProviders(ctx context.Context, states []*rolloutProgress) {
	read := time.Now()
	for _, p := range states {
		switch {
		case p == nil:
			continue
		case p.Complete && w.confirms:
			p.ProviderProblem = w.providers.ConfirmSince(ctx, read, p.clusters...)
		default:
			p.ProviderProblem = w.providers.Problem(ctx, p.clusters...)
		}
		w.providers.Warn(w.errOut, p.ProviderProblem)
		if p.Complete && p.ProviderProblem != "" {
			p.Complete, p.Message = false, "the providers have not confirmed that it is complete"
		}
	}
}

// errBeingDeleted ends the wait for an object, because its rollout can never complete.
var errBeingDeleted = errors.New("is being deleted")

func (w *rolloutWatcher) read(ctx context.Context, r target.Reference) (*rolloutProgress, error) {
	progress := &rolloutProgress{Kind: r.Kind.Name, Namespace: w.client.Namespace, Name: r.Name}
	object, err := findRollable(ctx, w.client, r)
	if errors.As(err, &target.UnlinkedError{}) {
		progress.Message = err.Error()
		return progress, nil
	}
	if err != nil {
		return nil, err
	}
	progress.Kind, progress.Name = object.Reference().Kind.Name, object.Reference().Name
	state, err := object.readRollout(ctx)
	if err != nil {
		return nil, err
	}
	if !state.object.GetDeletionTimestamp().IsZero() {
		return nil, fmt.Errorf("%s %s/%s %w", progress.Kind, progress.Namespace, progress.Name, errBeingDeleted)
	}
	progress.clusters = []*clusterv1.Cluster{state.cluster}
	progress.Machines, progress.Message, progress.Stopped = state.count(), state.waitsFor(w.now()), state.stopped != ""
	if progress.Complete = progress.Message == ""; !progress.Complete {
		progress.Details = state.details()
	}
	return progress, nil
}

// wait prints the progress until all rollouts are complete, or one has stopped. A timeout of zero means no limit.
func (w *rolloutWatcher) wait(ctx context.Context, timeout time.Duration) error {
	for i, progress := range w.progress {
		if err := progress.Text(w.out); err != nil {
			return err
		}
		w.printed = i
	}
	if done, err := w.done(); done {
		return err
	}
	limited := ctx
	if timeout > 0 {
		var cancel context.CancelFunc
		limited, cancel = context.WithTimeout(ctx, timeout)
		defer cancel()
	}
	switch err := wait.PollUntilContextCancel(limited, cli.PollInterval, false, w.poll); {
	case err == nil, errors.Is(err, cli.ErrNegativeResult):
		return err
	case ctx.Err() != nil:
		return errors.New("interrupted: the rollout continues")
	case limited.Err() != nil:
		return &cli.TimeoutError{Timeout: timeout, Awaited: "rollout", State: w.pending()}
	default:
		return err
	}
}

// poll refreshes the incomplete rollouts, and returns true if all rollouts are complete. It returns an error only if the context
// is cancelled, an object is deleted or a rollout has stopped. All other errors are retried, including Forbidden, which an API
// server can return while it starts.
func (w *rolloutWatcher) poll(ctx context.Context) (bool, error) {
	err := w.refresh(ctx)
	deleted := apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err)
	switch {
	case err == nil:
		w.failing = false
		return w.done()
	case ctx.Err() != nil || errors.Is(err, errBeingDeleted) || deleted:
		return false, err
	case !w.failing:
		fmt.Fprintln(w.errOut, "Warning: cannot read the rollout, retrying:", output.OneLine(err.Error()))
	}
	w.failing = true
	return false, nil
}

// refresh updates the incomplete rollouts up to the first error. It reads all of them first, so that they share one wait for the providers.
func (w *rolloutWatcher) refresh(ctx context.Context) (err error) {
	states := make([]*rolloutProgress, len(w.references))
	for i, r := range w.references {
		if err == nil && !w.progress[i].Complete {
			states[i], err = w.read(ctx, r)
		}
	}
	w.checkProviders(ctx, states)
	for i, progress := range states {
		if progress != nil {
			w.update(i, progress)
		}
	}
	return err
}

// update stores the new progress of rollout i and prints what changed. If the preceding output was about a different rollout, it
// repeats the "Waiting for" line, so that the user can see which rollout changed.
func (w *rolloutWatcher) update(i int, progress *rolloutProgress) {
	previous := w.progress[i]
	w.progress[i] = progress
	if progress.changesSince(previous) == "" {
		return
	}
	if w.printed != i {
		previous = &rolloutProgress{Details: previous.Details}
	}
	fmt.Fprint(w.out, progress.changesSince(previous))
	w.printed = i
}

// done reports whether the wait is over. The error is [cli.ErrNegativeResult] if a rollout has stopped.
func (w *rolloutWatcher) done() (bool, error) {
	if slices.ContainsFunc(w.progress, func(p *rolloutProgress) bool { return p.Stopped }) {
		return true, cli.ErrNegativeResult
	}
	return !slices.ContainsFunc(w.progress, func(p *rolloutProgress) bool { return !p.Complete }), nil
}

// pending describes the rollouts that are not complete.
func (w *rolloutWatcher) pending() string {
	state := &strings.Builder{}
	if w.failing {
		state.WriteString("The management cluster cannot be read, so this is the last known state.\n")
	}
	for _, progress := range w.progress {
		if problem := progress.ProviderProblem; !strings.Contains(state.String(), problem) {
			fmt.Fprintln(state, problem)
		}
	}
	for _, progress := range w.progress {
		if !progress.Complete {
			state.WriteString(progress.changesSince(&rolloutProgress{}))
		}
	}
	return strings.TrimSpace(state.String())
}
