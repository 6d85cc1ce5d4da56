package tokens

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// These are the results of "token rotate" that are not the final phase of a rotation.
const (
	rotationUnfinished = "Rotating"
	rotationSuperseded = "Superseded"
)

// rotationResult is a request for a token rotation and its outcome.
type rotationResult struct {
	output.Change

	// Result is "Rotating" until the rotation ends. Afterwards it is Completed, Canceled or Refused, or "Superseded" if the
	// request was changed or the control plane was deleted.
	Result string `json:"result"`

	// Phase is the last reported phase of the rotation, or empty if the operator has not reported the rotation.
	Phase controlplanev1.TokenRotationPhase `json:"phase,omitempty"`

	// Message says what the rotation is waiting for, or how it ended.
	Message string `json:"message"`

	// Advice tells the user what to do next.
	Advice string `json:"advice,omitempty"`

	// ProviderProblem says why the status may be outdated. Result is then not Completed.
	ProviderProblem string `json:"providerProblem,omitempty"`
}

// Text implements [cli.TextPrinter].
func (r *rotationResult) Text(w io.Writer) error {
	if r.Result != rotationUnfinished {
		result := output.PaletteFor(w).Paint(output.Outcome(r.negative() == nil), r.Result)
		fmt.Fprintf(w, "%s: %s.\n", result, strings.TrimSuffix(output.OneLine(r.Message), "."))
	}
	if r.Advice == "" {
		return nil
	}
	_, err := fmt.Fprintln(w, r.Advice)
	return err
}

// negative returns errNegativeResult if the rotation ended without new tokens.
func (r *rotationResult) negative() error {
	if r.Result == rotationUnfinished || r.Result == string(controlplanev1.TokenRotationCompleted) {
		return nil
	}
	return cli.ErrNegativeResult
}

// rotationTracker follows the progress of one token rotation.
type rotationTracker struct {
	*target.Scope

	// request is the value of spec.rollout.rotateTokensAfter that identifies the rotation. requested is true if this command set it.
	request   metav1.Time
	requested bool

	// fallback is the value to which the field is reset if the rotation is refused. It never requests a rotation.
	fallback metav1.Time

	// createdAt is the creation time of the tokens when the command started.
	createdAt metav1.Time

	// printedStep is the index of the last printed step. printedWaits lists the messages that were printed since that step began.
	printedStep  int
	printedWaits []string

	// backupCommand is the command that creates a new backup.
	backupCommand string

	result rotationResult
}

// followingTracker returns a tracker for a rotation that was requested before the command ran.
func followingTracker(s *target.Scope, request metav1.Time) *rotationTracker {
	t := &rotationTracker{
		Scope: s, request: request, createdAt: s.KThrees().Status.Token.CreatedAt, printedStep: max(target.StepOf(s.RotationPhase()), 0) - 1,
		result: rotationResult{Result: rotationUnfinished, Change: output.Change{
			Action: "rotate", Kind: controlplanev1.KThreesControlPlaneKind, Namespace: s.KThrees().Namespace, Name: s.KThrees().Name,
			Field: target.RotateTokensField, Note: "A token rotation is already in progress, so nothing was changed. Following its progress.",
		}},
	}
	if !request.IsZero() {
		t.result.Value = output.TimeText(request)
	}
	return t
}

// requestingTracker returns a tracker for a rotation that the command is about to request.
func requestingTracker(s *target.Scope, request metav1.Time) *rotationTracker {
	t := followingTracker(s, request)
	t.requested, t.result.Note = true, "Requested the token rotation. The operator checks it before it changes any server."
	if previous := s.KThrees().Spec.Rollout.RotateTokensAfter; !previous.After(t.createdAt.Time) {
		t.fallback = previous
	}
	return t
}

func (t *rotationTracker) printRequest(w io.Writer) error {
	if t.requested {
		return t.result.Change.Text(w)
	}
	_, err := fmt.Fprintln(w, t.result.Note)
	return err
}

// follow prints the progress until the rotation ends or, unless untilEnd is true, until the operator has accepted the request. It returns
// an error if the command is interrupted or times out first.
func (t *rotationTracker) follow(ctx context.Context, follower *cli.Follower, untilEnd bool) error {
	rotation := cli.Operation{
		Name: "token rotation", State: t.describePending, Interrupted: "interrupted: the token rotation was not canceled", DelayFirstPoll: t.requested,
	}
	err := follower.Follow(ctx, rotation, func(ctx context.Context) (bool, error) {
		t.poll(ctx)
		accepted := !untilEnd && target.IsRunning(t.result.Phase)
		completed := t.result.Result == string(controlplanev1.TokenRotationCompleted)
		t.result.ProviderProblem = follower.CheckProviders(ctx, cli.Reading{Cluster: t.Cluster, Succeeded: completed || accepted, Time: time.Now()})
		if completed && t.result.ProviderProblem != "" {
			t.result.Result, t.result.Message, t.result.Advice = rotationUnfinished, target.WaitingForProviders, ""
		}
		if ctx.Err() == nil {
			t.printProgress(follower.Progress)
		}
		detaches := accepted && t.result.ProviderProblem == ""
		return t.result.Result != rotationUnfinished || detaches, nil
	})
	if t.result.Result == rotationUnfinished {
		t.result.Advice = t.unfinishedAdvice()
	}
	return err
}

// describePending returns the last known progress of a rotation that has not ended.
func (t *rotationTracker) describePending() string {
	return strings.TrimSpace(t.result.ProviderProblem + "\n" + cmp.Or(string(t.result.Phase), "Not started") + ". " + output.OneLine(t.result.Message))
}

func (t *rotationTracker) unfinishedAdvice() string {
	advice := "The rotation continues in the background. To see its progress, run: " + t.Command("status") +
		"\nCreate a new backup when it is complete: " + t.backupCommand
	if t.result.Phase == "" || target.IsCancelable(t.result.Phase) {
		advice += fmt.Sprintf("\nTo cancel it before the phase %s, run: %s", controlplanev1.TokenRotationReencrypting, removeRequestCommand(t.Scope))
	}
	return advice
}

// poll updates the result from the control plane. A failed read does not end the wait, because the rotation continues regardless.
// Such a failure is expected if the management cluster manages itself, and its only server restarts.
func (t *rotationTracker) poll(ctx context.Context) {
	err := t.Refresh(ctx)
	deleting := err == nil && !t.KThrees().DeletionTimestamp.IsZero()
	switch {
	case err != nil && ctx.Err() != nil:
	case apierrors.IsNotFound(err) || deleting:
		t.result.Result, t.result.Message = rotationSuperseded, "The control plane was deleted, or moved to a different management cluster"
	case err != nil:
		t.result.Message = "Waiting for the management cluster: " + err.Error()
	default:
		t.update()
	}
}

func (t *rotationTracker) update() {
	tokens, result := t.KThrees().Status.Token, &t.result
	// The status describes only one rotation. If the operator has already started the next one, the age of the tokens shows that
	// this rotation was completed.
	switch reported := tokens.Rotation.Phase != "" && tokens.Rotation.RequestedAt.Equal(&t.request); {
	case reported:
		result.Phase, result.Message = tokens.Rotation.Phase, tokens.Rotation.Message
	case tokens.CreatedAt.After(t.createdAt.Time), result.Phase == controlplanev1.TokenRotationCleaningUp:
		result.Phase = controlplanev1.TokenRotationCompleted
	case t.KThrees().Spec.Rollout.RotateTokensAfter.IsZero():
		result.Phase, result.Message = controlplanev1.TokenRotationCanceled, "A different user or tool removed "+target.RotateTokensField
	case !t.KThrees().Spec.Rollout.RotateTokensAfter.Equal(&t.request):
		result.Result, result.Message = rotationSuperseded, "A different user or tool changed "+target.RotateTokensField
		result.Advice = "To see whether the tokens are being rotated, run: " + t.Command("status")
		return
	default:
		result.Message = t.whyNotStarted()
	}
	switch result.Phase {
	case controlplanev1.TokenRotationCompleted:
		result.Result, result.Message = string(result.Phase), fmt.Sprintf("Rotated the tokens of Cluster %s/%s", t.Cluster.Namespace, t.Cluster.Name)
		result.Advice = "Create a new backup, because older backup files lack the new tokens: " + t.backupCommand
	case controlplanev1.TokenRotationCanceled, controlplanev1.TokenRotationRefused:
		result.Result, result.Message = string(result.Phase), cmp.Or(result.Message, "The tokens were not rotated")
	default:
		if why := t.WhyPaused(); why != "" {
			result.Message = "Waiting for the cluster to be resumed. " + why
		}
	}
}

// whyNotStarted explains why the operator has not reported the requested rotation.
func (t *rotationTracker) whyNotStarted() string {
	switch status := &t.KThrees().Status; {
	case status.ObservedGeneration < t.KThrees().Generation:
		return t.Client.WaitingForOperator()
	case operation.RotationStage(t.RotationPhase()) != operation.Idle:
		return "Waiting for the previous rotation to end. " + status.Token.Rotation.Message
	}
	return fmt.Sprintf("Waiting for the operator's clock to reach %s. If there is no progress, check the time on the Node that runs the operator",
		output.TimeText(t.request))
}

// printProgress prints the steps that have begun since the last call, and the current wait unless it was printed before.
func (t *rotationTracker) printProgress(out io.Writer) {
	step := target.StepOf(t.result.Phase)
	if t.result.Phase == controlplanev1.TokenRotationCompleted {
		step = len(target.RotationSteps) - 1
	}
	if step >= 0 && step != t.printedStep {
		// Also print the steps that began and ended between two polls. The step can decrease, because a snapshot restore makes
		// the rotation start again.
		for i := min(t.printedStep+1, step); i <= step; i++ {
			fmt.Fprintf(out, "[%d/%d] %s: %s\n", i+1, len(target.RotationSteps), target.RotationSteps[i].Phase, target.RotationSteps[i].Description)
		}
		t.printedStep, t.printedWaits = step, nil
	}
	if t.result.Phase == controlplanev1.TokenRotationCanceling {
		t.printOnce(out, "Canceling: Remove the unused new tokens from the servers")
	}
	if message := output.OneLine(t.result.Message); message != "" && t.result.Result == rotationUnfinished {
		t.printOnce(out, "  "+message)
	}
}

func (t *rotationTracker) printOnce(out io.Writer, line string) {
	if !slices.Contains(t.printedWaits, line) {
		t.printedWaits = append(t.printedWaits, line)
		fmt.Fprintln(out, line)
	}
}

// withdraw removes a refused request. Otherwise the servers could restart unexpectedly when the cause of the refusal is resolved,
// for example when an operator upgrade enables the feature gate.
func (t *rotationTracker) withdraw(ctx context.Context) error {
	ctx = context.WithoutCancel(ctx) // Finish even if the user interrupts the command. Each request has its own timeout.
	err := retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		if err := t.Refresh(ctx); err != nil {
			return err
		}
		switch managers := rotationRequestAppliers(t.Scope); {
		case !t.KThrees().Spec.Rollout.RotateTokensAfter.Equal(&t.request):
			return nil
		case len(managers) > 0:
			t.result.Advice = fmt.Sprintf("The request remains, because %s manages %s. Remove the field from its manifest, or K3s may restart on the servers later.",
				output.OneLine(managers[0]), target.RotateTokensField)
			return nil
		}
		if err := setRotationRequest(ctx, t.Scope, t.fallback); err != nil {
			return err
		}
		t.result.Advice = "Withdrew the request, so no server will restart. After you have resolved the cause, run: " + t.Command("token rotate")
		return nil
	})
	if err != nil {
		return fmt.Errorf("the refused request could not be withdrawn, so K3s may restart on the servers later (%w). "+
			"To withdraw it, run: %s", err, removeRequestCommand(t.Scope))
	}
	return nil
}
