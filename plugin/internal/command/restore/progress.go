package restore

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// restoreSuperseded is the result reported when spec.restore is changed, or the control plane is deleted, before a restore
// finishes.
const restoreSuperseded = "Superseded"

// restoreResult is a restore request and its outcome.
type restoreResult struct {
	output.Change

	// Result is "Restoring" while the restore is in progress. Afterwards it is the reason of the Restored condition, or
	// "Superseded" if spec.restore was changed or the control plane was deleted.
	Result string `json:"result"`

	// Message is the most recent progress message for the restore.
	Message string `json:"message"`

	// ProviderProblem says why the status may be outdated. Result is then not "Restored".
	ProviderProblem string `json:"providerProblem,omitempty"`
}

// restoreTracker follows the progress of one requested restore.
type restoreTracker struct {
	*target.Scope
	request controlplanev1.RestoreSpec

	result   restoreResult
	restored bool
}

// newRestoreTracker returns a tracker for the restore that is currently requested in the control plane's spec.restore.
func newRestoreTracker(s *target.Scope) *restoreTracker {
	request := s.KThrees().Spec.Restore
	return &restoreTracker{Scope: s, request: *request.DeepCopy(), result: restoreResult{
		Result: controlplanev1.RestoringReason,
		Change: output.Change{
			Action: "restore", Kind: controlplanev1.KThreesControlPlaneKind, Namespace: s.KThrees().Namespace, Name: s.KThrees().Name,
			Field: "spec.restore.snapshot", Value: request.Snapshot, Note: "Requested the restore. The operator checks it before it replaces any server.",
		},
	}}
}

// followRestores prints each change in the progress of the restores, until all restores have ended.
func followRestores(ctx context.Context, follower *cli.Follower, restores []*restoreTracker) error {
	left := slices.Clone(restores)
	operation := cli.Operation{
		Name: "restore", State: func() string { return describePending(left) }, DelayFirstPoll: true,
		Interrupted: "interrupted, but the restore continues in the background. While it is in progress, you can run the same command again to follow it",
	}
	err := follower.Follow(ctx, operation, func(ctx context.Context) (bool, error) {
		before := len(left)
		for _, r := range left {
			r.poll(ctx)
		}
		read := time.Now()
		for _, r := range left {
			r.withholdUnconfirmed(ctx, follower, read)
			r.showProgress(follower)
		}
		left = slices.DeleteFunc(left, (*restoreTracker).hasEnded)
		if len(left) < before && len(restores) > 1 {
			fmt.Fprintf(follower.Progress, "%d of %d restores have ended.\n", len(restores)-len(left), len(restores))
		}
		return len(left) == 0, nil
	})
	if err != nil {
		return err
	}
	if slices.ContainsFunc(restores, func(r *restoreTracker) bool { return !r.restored }) {
		return cli.ErrNegativeResult
	}
	return nil
}

// describePending returns the last known progress of restores that have not ended.
func describePending(restores []*restoreTracker) string {
	state := &strings.Builder{}
	for _, r := range restores {
		if problem := r.result.ProviderProblem; !strings.Contains(state.String(), problem) {
			fmt.Fprintln(state, problem)
		}
		fmt.Fprintf(state, "%s: %s\n", client.ObjectKeyFromObject(r.Cluster), cmp.Or(output.OneLine(r.result.Message), "No progress was read yet"))
	}
	return state.String() + "While the restore is in progress, you can run the same command again to follow it"
}

func (r *restoreTracker) hasEnded() bool { return r.result.Result != controlplanev1.RestoringReason }

func (r *restoreTracker) showProgress(follower *cli.Follower) {
	message := output.OneLine(r.result.Message)
	if message == "" {
		return
	}
	if r.hasEnded() {
		message = output.PaletteFor(follower.Progress).Paint(output.Outcome(r.restored), message)
	}
	if retry := r.retryCommand(); retry != "" && !r.restored {
		message += "\n  To retry the restore with the required fields set, run: " + retry
	}
	cluster := client.ObjectKeyFromObject(r.Cluster).String()
	follower.Show(cluster, cluster+": "+message)
}

// poll updates the restore's result from the Restored condition. A failed read is shown as a progress message and does not end
// the wait, because the restore continues regardless.
func (r *restoreTracker) poll(ctx context.Context) {
	err := r.Client.Get(ctx, client.ObjectKeyFromObject(r.KThrees()), r.KThrees())
	c, result := conditions.Get(r.KThrees(), controlplanev1.RestoredCondition), &r.result
	switch {
	case err != nil && ctx.Err() != nil:
		// Keep the last message, which is more useful than the cancellation error.
	case apierrors.IsNotFound(err):
		result.Message, result.Result = "The control plane was deleted", restoreSuperseded
	case err != nil:
		result.Message = err.Error()
	case !r.KThrees().Spec.Restore.RequestedAt.Equal(&r.request.RequestedAt):
		result.Message, result.Result = "The restore was superseded, because a different user or tool changed spec.restore", restoreSuperseded
	case c != nil && c.ObservedGeneration >= r.KThrees().Generation:
		result.Message, result.Result, r.restored = c.Message, c.Reason, c.Status == metav1.ConditionTrue
	case result.Message == "":
		result.Message = r.Client.WaitingForOperator()
	}
}

// withholdUnconfirmed withholds a success that was read at the given time until the providers have confirmed it.
func (r *restoreTracker) withholdUnconfirmed(ctx context.Context, follower *cli.Follower, read time.Time) {
	r.result.ProviderProblem = follower.CheckProviders(ctx, cli.Reading{Cluster: r.Cluster, Succeeded: r.restored, Time: read})
	if r.restored && r.result.ProviderProblem != "" {
		r.result.Message, r.result.Result, r.restored = target.WaitingForProviders, controlplanev1.RestoringReason, false
	}
}

// retryCommand returns a command line that retries a rejected restore. The operator's message names the spec.restore fields that
// must be set, and the command includes the matching flags. It returns "" if the message names no such field.
func (r *restoreTracker) retryCommand() string {
	names := func(field string) bool { return strings.Contains(r.result.Message, "spec.restore."+field) }
	if !names("requestedAt") && !names("discardCurrentData") && !names("ignoreTokenHash") {
		return ""
	}
	flags := []string{"--from", r.request.Snapshot}
	if names("discardCurrentData") || ptr.Deref(r.request.DiscardCurrentData, false) {
		flags = append(flags, "--discard-current-data")
	}
	if names("ignoreTokenHash") || ptr.Deref(r.request.IgnoreTokenHash, false) {
		flags = append(flags, "--ignore-token-hash")
	}
	return r.Command("restore", flags...)
}
