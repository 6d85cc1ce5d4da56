package rollout

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// rolloutWatcher follows the rollouts of several objects.
type rolloutWatcher struct {
	client   *target.Management
	now      func() time.Time
	follower *cli.Follower

	// out receives the progress. For "rollout status" it is the standard output, as in kubectl.
	out io.Writer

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

// Await follows the rollouts of objects that a command has just changed, as "rollout status" does. It prints only to the follower.
func Await(ctx context.Context, c *cli.Env, follower *cli.Follower, m *target.Management, references ...target.Reference) error {
	w := &rolloutWatcher{client: m, now: c.Now, out: follower.Progress, follower: follower, confirms: true, references: references}
	// Leave the first reading to the polls, which retry. The change may already have restarted the only server of the management cluster.
	for _, r := range references {
		w.progress = append(w.progress, &rolloutProgress{Kind: r.Kind.Name, Namespace: m.Namespace, Name: r.Name, Message: "its state has not been read yet"})
	}
	return w.follow(ctx)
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
	w.withholdUnconfirmed(ctx, w.progress)
	return nil
}

// withholdUnconfirmed marks states that were just read as incomplete if they may be outdated. It skips nil elements.
func (w *rolloutWatcher) withholdUnconfirmed(ctx context.Context, states []*rolloutProgress) {
	read := time.Now()
	for _, p := range states {
		if p == nil {
			continue
		}
		p.ProviderProblem = w.follower.CheckProviders(ctx, cli.Reading{Cluster: p.cluster, Succeeded: p.Complete && w.confirms, Time: read})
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
	if _, unlinked := errors.AsType[target.UnlinkedError](err); unlinked {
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
	progress.Namespace = state.object.GetNamespace()
	if !state.object.GetDeletionTimestamp().IsZero() {
		return nil, fmt.Errorf("%s %s/%s %w", progress.Kind, progress.Namespace, progress.Name, errBeingDeleted)
	}
	progress.cluster = state.cluster
	progress.Machines, progress.Message, progress.Stopped = state.count(), state.waitsFor(w.now()), state.stopped != ""
	if progress.Complete = progress.Message == ""; !progress.Complete {
		progress.Details = state.details()
	} else {
		// A retired server does not delay a rollout, but still needs a decision.
		progress.Details = output.SeenMessages{}.Next(conditions.GetMessage(state.object, controlplanev1.WaitingForConsentCondition))
	}
	return progress, nil
}

// wait prints the progress until all rollouts are complete, or one has stopped.
func (w *rolloutWatcher) wait(ctx context.Context) error {
	for i, progress := range w.progress {
		if err := progress.Text(w.out); err != nil {
			return err
		}
		w.printed = i
	}
	if done, err := w.done(); done {
		return err
	}
	return w.follow(ctx)
}

func (w *rolloutWatcher) follow(ctx context.Context) error {
	rollout := cli.Operation{Name: "rollout", State: w.pending, Interrupted: "interrupted: the rollout continues", DelayFirstPoll: true}
	return w.follower.Follow(ctx, rollout, w.poll)
}

// poll refreshes the incomplete rollouts, and returns true if all rollouts are complete. It returns an error only if an object
// is deleted or a rollout has stopped. All other errors are retried, including Forbidden, which an API server can return while it
// starts.
func (w *rolloutWatcher) poll(ctx context.Context) (bool, error) {
	err := w.refresh(ctx)
	deleted := apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err)
	switch {
	case err == nil:
		w.failing = false
		return w.done()
	case ctx.Err() != nil:
		return false, nil
	case errors.Is(err, errBeingDeleted) || deleted:
		return false, err
	case !w.failing:
		fmt.Fprintln(w.follower.Progress, "Warning: cannot read the rollout, retrying:", output.OneLine(err.Error()))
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
	w.withholdUnconfirmed(ctx, states)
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
	palette := output.PaletteFor(w.out)
	if progress.changesSince(previous, palette) == "" {
		return
	}
	if w.printed != i {
		previous = &rolloutProgress{Details: previous.Details}
	}
	fmt.Fprint(w.out, progress.changesSince(previous, palette))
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
			state.WriteString(progress.changesSince(&rolloutProgress{}, output.Palette{}))
		}
	}
	return strings.TrimSpace(state.String())
}
