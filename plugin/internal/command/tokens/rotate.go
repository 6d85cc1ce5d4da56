package tokens

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/retry"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/cli"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// clockTolerance is how far a requested time may be ahead of the management cluster's clock and still count as a request to rotate
// now. A later time is a scheduled rotation.
const clockTolerance = time.Minute

// rotateFlags holds the flags of "token rotate".
type rotateFlags struct {
	yes, wait bool
	timeout   time.Duration
	backup    cli.BackupAfterRotation
}

// RotateCommand returns the command "rotate".
func RotateCommand(c *cli.Env, backup cli.BackupAfterRotation) *cobra.Command {
	f := &rotateFlags{backup: backup}
	var cmd *cobra.Command
	cmd = c.ControlPlaneCommand("rotate", "Rotate the server and agent tokens without replacing machines",
		`Replace the server token and the agent token. After a confirmation prompt, the command sets spec.rollout.rotateTokensAfter to
the management cluster's current time. The operator then restarts K3s on one server at a time, and replaces no machine. With
a single server, the Kubernetes API is unavailable during the restart. The operator's feature gate TokenRotation must be
enabled.

Older backups lack the new tokens. In the directory of a cluster from "up", the command writes a new backup when the rotation
is complete. It first prompts for the passphrase on a terminal, or takes the same flags for the key as "up". In all other
cases, create the backup yourself.

The command prints the progress. Interrupting it does not stop the rotation. If a rotation is already requested or running,
the command follows it instead of requesting a second rotation. If the operator refuses the rotation, the command withdraws
the request, so that no server restarts later.

While Cluster API or a K3s provider is not running, or has just started, the status may be outdated. The command then prints
a warning (in JSON: "providerProblem"), and keeps waiting.

The exit code is 0 if the tokens were rotated. It is 1 if the rotation was refused, canceled or superseded, and after
--timeout. It is 2 if the rotation could not be requested, if the backup fails, or if you interrupt the command. With
--dry-run, it is 1 if the command finds an obstacle.

With -o json, the command prints one document when it ends. The key "result" is Completed, Refused, Canceled, Superseded (the
request was changed or the control plane was deleted) or Rotating (the command did not wait for the end).

The command does not apply to a hosted control plane, whose tokens cannot be rotated.`,
		cli.UnlessHosted(hostedRotation, func(ctx context.Context, s *target.Scope) error {
			follower := &cli.Follower{Timeout: f.timeout, Progress: cmd.ErrOrStderr(), Providers: s.Client.WatchProviders()}
			problem := follower.CheckProviders(ctx, cli.Reading{Cluster: s.Cluster})
			if c.DryRun() {
				return previewRotation(ctx, c, s, problem)
			}
			return runRotation(ctx, c, cmd, f, s, follower)
		}))
	cmd.Example = `  # Show the steps, the servers that would restart, and any obstacles
  clusterctl k3s token rotate my-cluster --dry-run

  # Rotate the tokens, and then back up the new tokens
  clusterctl k3s token rotate my-cluster
  clusterctl k3s backup my-cluster

  # Rotate without a prompt, and wait for at most 30 minutes
  clusterctl k3s token rotate my-cluster --yes --timeout 30m`
	flags := cmd.Flags()
	c.AddDryRunFlag(cmd, "Show what the rotation would do and what prevents it, without changing anything.")
	flags.BoolVarP(&f.yes, "yes", "y", false, "Skip the confirmation prompt.")
	flags.BoolVar(&f.wait, "wait", true, "Wait until the rotation ends. If false, exit with 0 as soon as the operator has accepted the request.")
	cli.AddTimeoutFlag(cmd, &f.timeout)
	backup.AddFlags(cmd)
	cmd.PreRunE = func(*cobra.Command, []string) error {
		c.Access.Timeout = cli.RequestTimeout
		return cli.CheckTimeout(f.timeout)
	}
	return cmd
}

func previewRotation(ctx context.Context, c *cli.Env, s *target.Scope, providerProblem string) error {
	plan, err := planRotation(ctx, s)
	if err != nil {
		return err
	}
	plan.ProviderProblem = providerProblem
	// Only a dry run checks the feature gate and the servers. A real request gets the operator's own answer, which is more reliable.
	if !plan.InProgress {
		checkRotationGate(ctx, s, plan)
		checkTokenResponses(ctx, s, plan)
	}
	if err := c.Print(plan); err != nil {
		return err
	}
	if len(plan.Obstacles) > 0 {
		return cli.ErrNegativeResult
	}
	return nil
}

// runRotation requests a rotation unless one is in progress, and then follows it.
func runRotation(ctx context.Context, c *cli.Env, cmd *cobra.Command, f *rotateFlags, s *target.Scope, follower *cli.Follower) error {
	plan, err := planRotation(ctx, s)
	if err := cmp.Or(err, plan.obstacleError()); err != nil {
		return err
	}
	if !plan.InProgress && !f.yes {
		fmt.Fprintf(cmd.ErrOrStderr(), "In the management cluster %s, this command rotates the tokens of Cluster %s.\n%s",
			s.Client.Host, client.ObjectKeyFromObject(s.Cluster), plan.effects())
		if err := cli.Confirm(ctx, cmd); err != nil {
			return err
		}
	}
	var writeBackup func(context.Context) error
	if f.wait {
		if writeBackup, err = f.backup.Prepare(ctx, cmd, s); err != nil {
			return err
		}
	}
	backupCommand, _ := s.BackupCommand(ctx)
	var tracker *rotationTracker
	if request, found := rotationInProgress(s); found {
		tracker = followingTracker(s, request)
	} else if tracker, err = requestRotation(ctx, s); err != nil {
		return err
	}
	tracker.backupCommand = backupCommand
	if c.Output != cli.JSON {
		if err := tracker.printRequest(c.Out); err != nil {
			return err
		}
	}
	err = tracker.follow(ctx, follower, f.wait)
	if tracker.result.Result == string(controlplanev1.TokenRotationRefused) {
		err = tracker.withdraw(ctx)
	}
	if writeBackup != nil && tracker.result.Result == string(controlplanev1.TokenRotationCompleted) {
		if err = writeBackup(ctx); err == nil {
			tracker.result.Advice = ""
		}
	}
	return cmp.Or(errors.Join(err, c.Print(&tracker.result)), tracker.result.negative())
}

// rotationInProgress returns the request time of the rotation that is running, or that is due and not yet started. A request that
// the operator has refused does not count.
func rotationInProgress(s *target.Scope) (request metav1.Time, found bool) {
	tokens, request := s.KThrees().Status.Token, s.KThrees().Spec.Rollout.RotateTokensAfter
	if target.IsRunning(tokens.Rotation.Phase) {
		return tokens.Rotation.RequestedAt, true
	}
	// A rotation that is being canceled has not ended: it starts again if its request remains.
	ended := request.Equal(&tokens.Rotation.RequestedAt) && tokens.Rotation.Phase != controlplanev1.TokenRotationCanceling
	return request, !ended && !tokens.CreatedAt.IsZero() && operation.RotationDue(request.Time, tokens.CreatedAt.Time, s.Client.Now().Add(clockTolerance))
}

// nextRotationRequest returns the value of spec.rollout.rotateTokensAfter for a new rotation, normally the management cluster's
// time. The operator acts only on a time after the creation of the tokens, and retries a refused rotation only for a new time.
func nextRotationRequest(s *target.Scope) metav1.Time {
	tokens := s.KThrees().Status.Token
	next := s.Client.Now()
	for _, last := range []metav1.Time{tokens.CreatedAt, tokens.Rotation.RequestedAt} {
		next = slices.MaxFunc([]time.Time{next, last.Add(time.Second)}, time.Time.Compare)
	}
	return metav1.NewTime(next.UTC())
}

// requestRotation sets spec.rollout.rotateTokensAfter and returns a tracker for the rotation. It repeats the checks, because the
// cluster may have changed during the prompt. If a rotation has been requested meanwhile, it returns a tracker for that rotation.
func requestRotation(ctx context.Context, s *target.Scope) (tracker *rotationTracker, err error) {
	err = retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := s.Refresh(ctx); err != nil {
			return err
		}
		plan, err := planRotation(ctx, s)
		if err := cmp.Or(err, plan.obstacleError()); err != nil {
			return err
		}
		if request, found := rotationInProgress(s); found {
			tracker = followingTracker(s, request)
			return nil
		}
		tracker = requestingTracker(s, nextRotationRequest(s))
		return setRotationRequest(ctx, s, tracker.request)
	})
	return tracker, err
}

// setRotationRequest sets spec.rollout.rotateTokensAfter, or removes it if request is zero. It returns a Conflict error if the
// control plane has changed since it was read.
//
// A Cluster's topology has no such field. The topology controller leaves the field unchanged, unless the ClusterClass sets it.
func setRotationRequest(ctx context.Context, s *target.Scope, request metav1.Time) error {
	before := s.KThrees().DeepCopy()
	s.KThrees().Spec.Rollout.RotateTokensAfter = request
	if err := s.Client.Patch(ctx, s.KThrees(), client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("changing %s of %s %s: %w", target.RotateTokensField, controlplanev1.KThreesControlPlaneKind, client.ObjectKeyFromObject(before), err)
	}
	return nil
}

// removeRequestCommand returns a shell command that removes spec.rollout.rotateTokensAfter.
func removeRequestCommand(s *target.Scope) string {
	return s.Client.Kubectl("patch", s.Reference().String(), "-n", s.KThrees().Namespace, "--type=merge", "-p", `{"spec":{"rollout":{"rotateTokensAfter":null}}}`)
}

// hostedRotation says why the command does not apply to a hosted cluster.
const hostedRotation = `The tokens of hosted servers cannot be rotated. If the server token has leaked, create a new cluster and migrate the workloads; ` +
	`see https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#limits`
