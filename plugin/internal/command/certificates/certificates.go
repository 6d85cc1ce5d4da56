// Package certificates implements "certificates rotate".
package certificates

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// AwaitRollout follows rollouts until they are complete. The plugin provides it, because commands do not import each other.
type AwaitRollout func(context.Context, *cli.Env, *cli.Follower, *target.Management, ...target.Reference) error

// RotateCommand returns the command "rotate".
func RotateCommand(c *cli.Env, awaitRollout AwaitRollout, backup cli.BackupAfterRotation) *cobra.Command {
	var yes bool
	var wait cli.WaitFlags
	var cmd *cobra.Command
	cmd = c.ControlPlaneCommand("rotate", "Rotate the certificate authorities and roll out all servers",
		`Replace the certificate authorities (CAs) by setting spec.rollout.rotateCAsAfter to the current time. The operator generates
new CAs, sends them to K3s, and replaces every server, one at a time. With the rollout strategy InPlace and the fallback
Never, it restarts K3s on them instead. If the CAs are all signed by one root CA, as releases up to v0.6.0 created them, the
rotation makes them independent of each other.

The join token does not change. Restart or replace the workers before the previous CAs expire. Kubeconfig files that were
downloaded before the rotation may stop working.

The command refuses to rotate CAs that you provided. Rotate those with "k3s certificate rotate-ca" on a server. It also
refuses if an in-place rollout has stopped, if a new server would get no host, and if a hosted control plane is scaled to zero.

On a terminal, the command prompts for confirmation. It does not prompt if its input or output is redirected.

With --wait, the command then follows the rollout as "rollout status" does, and has the same exit codes. It prints the
progress to standard error, and retries failed requests until --timeout.

Older backups lack the new CAs. In the directory of a cluster from "up", the command waits unless you pass --wait=false, and
then writes a new backup. For that, it prompts for the passphrase on a terminal, or takes the same flags for the key as "up".
In all other cases, create the backup yourself.`,
		func(ctx context.Context, s *target.Scope) error {
			if !yes && !c.DryRun() && cli.IsInteractive(cmd) {
				if err := confirmRotation(ctx, cmd, s, c.Now()); err != nil {
					return err
				}
			}
			return rotate(ctx, c, cmd, s, &wait, awaitRollout, backup)
		})
	cmd.Example = `  # Check that the certificate authorities can be rotated
  clusterctl k3s certificates rotate my-cluster --dry-run

  # Rotate them without a prompt, and wait for at most 30 minutes
  clusterctl k3s certificates rotate my-cluster --yes --wait --timeout 30m`
	c.AddDryRunFlag(cmd, "Check and print the change, without making it.")
	cmd.Flags().BoolVarP(&yes, "yes", "y", false, "Skip the confirmation prompt.")
	wait.AddFlags(c, cmd)
	backup.AddFlags(cmd)
	checkWait := cmd.PreRunE
	cmd.PreRunE = func(cmd *cobra.Command, args []string) error {
		c.Access.Timeout = cli.RequestTimeout // The command can wait without --wait.
		return checkWait(cmd, args)
	}
	return cmd
}

func rotate(
	ctx context.Context, c *cli.Env, cmd *cobra.Command, s *target.Scope, wait *cli.WaitFlags, awaitRollout AwaitRollout, backup cli.BackupAfterRotation,
) (err error) {
	var writeBackup func(context.Context) error
	declinesWait := cmd.Flags().Changed("wait") && !wait.Enabled
	if !declinesWait && !c.DryRun() {
		if writeBackup, err = backup.Prepare(ctx, cmd, s); err != nil {
			return err
		}
	}
	writesBackup := writeBackup != nil
	waits := (wait.Enabled || writesBackup) && !c.DryRun()
	backupCommand, managesItself := s.BackupCommand(ctx)
	result, err := requestRotation(ctx, s, c.Now(), !waits && !c.DryRun())
	if err != nil {
		return err
	}
	switch {
	case writesBackup:
		result.Note += "\nThis command writes a new backup after the rollout. If you interrupt it, run this after the rollout: " + backupCommand
	case managesItself:
		result.Note += "\nCreate a new backup after the rollout, because older backup files lack the new certificate authorities: " + backupCommand
	}
	result.DryRun = c.DryRun()
	if err := c.Print(result); err != nil || !waits {
		return err
	}
	if err := awaitRollout(ctx, c, wait.Follower(cmd, s.Client), s.Client, s.Reference()); err != nil || !writesBackup {
		return err
	}
	return writeBackup(ctx)
}

// confirmRotation prompts unless the rotation would be refused. It then reads the cluster again, which may have changed meanwhile.
func confirmRotation(ctx context.Context, cmd *cobra.Command, s *target.Scope, now time.Time) error {
	if _, err := checkRotation(ctx, s, now); err != nil {
		return err
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "In the management cluster %s, this command rotates the certificate authorities of Cluster %s.\n"+
		"Then %s\nKubeconfig files that were downloaded before the rotation may stop working.\n",
		s.Client.Host, client.ObjectKeyFromObject(s.Cluster), effectOnServers(s))
	if err := cli.Confirm(ctx, cmd); err != nil {
		return err
	}
	return s.Refresh(ctx)
}

// requestRotation sets spec.rollout.rotateCAsAfter. With suggestStatus, the result's note names the command that waits for the rollout.
func requestRotation(ctx context.Context, s *target.Scope, now time.Time, suggestStatus bool) (*output.Change, error) {
	checkedCAs, err := checkRotation(ctx, s, now)
	if err != nil {
		return nil, err
	}
	cp, after := s.Fields(), metav1.NewTime(now.UTC().Truncate(time.Second))
	result := &output.Change{
		Action: "rotate", Kind: cp.Kind.Name, Field: "spec.rollout.rotateCAsAfter", Value: after.Format(time.RFC3339),
		Note: "The certificate authorities will be rotated, and then " + effectOnServers(s),
	}
	switch {
	case !checkedCAs && suggestStatus:
		result.Note = "Requested the rotation without checking that it is possible, because you lack permission to read the certificate authority Secrets. " +
			"To see whether the operator starts the rotation, run: " + s.RolloutCommand("status")
	case !checkedCAs:
		result.Note = "The command did not check that the rotation is possible, because you lack permission to read the certificate authority Secrets."
	case suggestStatus:
		result.Note += " To wait for the rollout, run: " + s.RolloutCommand("status")
	}
	return result, output.Patch(ctx, s.Client, cp.Object, result, func() { *cp.RotateCAsAfter = after })
}

// checkRotation returns an error if the rotation cannot start. checkedCAs is false if the user may not read the Secrets of the CAs.
func checkRotation(ctx context.Context, s *target.Scope, now time.Time) (checkedCAs bool, _ error) {
	if err := s.CheckServersCanRollOut(ctx); err != nil {
		return false, err
	}
	if conditions.GetReason(s.Fields().Object, controlplanev1.CertificatesAvailableCondition) == controlplanev1.CertificatesRotatingReason {
		return false, fmt.Errorf("the certificate authorities of Cluster %s are already being rotated. "+
			"To see the progress, run: %s", s.Cluster.Name, s.Command("status"))
	}
	// Check that the CAs can be rotated before setting rotateCAsAfter. If the operator refused the rotation, the
	// CertificatesAvailable condition would stay false until the user removed the field.
	switch why, err := whyCAsCannotRotate(ctx, s, now); {
	case apierrors.IsForbidden(err):
		return false, nil
	case err != nil:
		return false, err
	case why != "":
		return false, fmt.Errorf("nothing was changed. The certificate authorities of Cluster %s cannot be rotated: %s", s.Cluster.Name, why)
	}
	return true, nil
}

// effectOnServers completes a sentence that begins with "Then".
func effectOnServers(s *target.Scope) string {
	if s.RestartsServers() {
		return "K3s will restart on one server at a time." + s.RestartNote()
	}
	return "the servers will be replaced one at a time." + s.Fields().OutageNote
}

func whyCAsCannotRotate(ctx context.Context, s *target.Scope, now time.Time) (string, error) {
	record, err := s.ControlPlane.Record()
	if err != nil {
		return "", err
	}
	var fingerprints map[string]string
	if record != nil {
		fingerprints = record.Certificates
	}
	return certs.WhyNotRotatable(ctx, s.Client, s.Cluster, fingerprints, now)
}
