// Package rollout implements the commands that restart, pause, resume and follow rollouts.
package rollout

import (
	"context"
	"fmt"
	"time"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// rollable is a control plane or a MachineDeployment.
type rollable interface {
	Reference() target.Reference

	// restart sets rollout.after. With suggestStatus, the result's note names the command that waits for the rollout.
	restart(ctx context.Context, now time.Time, suggestStatus bool) (*output.Change, error)
	pause(ctx context.Context) (*output.Change, error)
	resume(ctx context.Context) (*output.Change, error)

	// volumeWarnings names the volumes for which a restart waits, or that it deletes.
	volumeWarnings(ctx context.Context) []string

	// readRollout returns the current state of the rollout. It reads the object before its Machines or Pods, so that those are at
	// least as new as the object's status. In the opposite order, a rollout that has just started could look complete.
	readRollout(ctx context.Context) (*rolloutState, error)
}

const (
	rolloutShort = "Restart, pause, resume or wait for a rollout"
	rolloutLong  = `Manage the rollout of K3s control planes and MachineDeployments. There is no undo or history: to roll back,
apply the previous spec. For a KubeadmControlPlane, use "clusterctl alpha rollout".

Name one or more objects as in kubectl:

  kthreescontrolplane/NAME         or k3cp/NAME
  kthreeshostedcontrolplane/NAME   or k3hcp/NAME
  machinedeployment/NAME           or md/NAME
  KIND NAME...
  KIND --selector LABELS
  NAME                             the control plane of this Cluster

A kind can be singular, plural or short, in any case, with or without its API group. Unlike in kubectl, a kind alone does not select all
objects, and nothing is changed if a named object does not exist. With -o json, one document is printed per object.`
	rolloutExample = `  # Replace every server of a control plane, and wait until that is done
  ROLLOUT restart kthreescontrolplane/my-cluster-control-plane
  ROLLOUT status kthreescontrolplane/my-cluster-control-plane`

	waitHelp = `With --wait, the command then follows the rollout as "rollout status" does, and has the same exit codes. It prints the
progress to standard error, and retries failed requests until --timeout.`
)

// Command returns the parent of the restart, status, pause and resume commands. It is used both as "clusterctl k3s rollout"
// and as the root command of "clusterctl rollout".
func Command(c *cli.Env) *cobra.Command {
	cmd := cli.Group("rollout", rolloutShort, restartCommand(c), statusCommand(c), pauseCommand(c), resumeCommand(c))
	cmd.Long, cmd.Example = rolloutLong, c.Program.Examples(rolloutExample)
	return cmd
}

func restartCommand(c *cli.Env) *cobra.Command {
	wait := &cli.WaitFlags{}
	cmd := &cobra.Command{
		Use: "restart", Short: "Replace every Machine in a rolling update, or restart K3s in place",
		Long: `Replace every Machine of a control plane or a MachineDeployment in a rolling update, by setting spec.rollout.after to the
current time. Servers are replaced one at a time, and workers according to their rollout strategy. The join token and the
certificate authorities do not change. The command fails if the object is paused, is being deleted, or has a rollout.after in
the future. It also fails if the rollout requires a free existing host, and the pool has none.

A Machine with local volumes is not deleted until you consent. Before it changes anything, the command names those Machines
and their claims.

With the rollout strategy InPlace and the fallback Never, no server is replaced. K3s restarts on one server at a time, and
Pods keep running. A restart does not run the bootstrap commands again, and does not apply new data in a referenced Secret.
To apply such data, reference a Secret with a new name. The command fails if the in-place rollout has stopped.

For a hosted control plane, the Pods are replaced one at a time. With a single server, the Kubernetes API is unavailable in
the meantime. The command fails if spec.replicas is 0, or if the claim with the cluster's data is being deleted.

If the Cluster uses a ClusterClass, rollout.after is set where the topology controller will not revert it:

  - Control plane: in the Cluster's spec.topology.controlPlane.
  - MachineDeployment: on the MachineDeployment itself, which preserves the
    ClusterClass's rollout strategy. If the Cluster's topology already sets
    rollout.after for the MachineDeployment, it is updated there instead.

` + waitHelp,
		Example: `  # Replace the servers, and wait for at most 30 minutes
  ROLLOUT restart kthreescontrolplane/my-cluster-control-plane --wait --timeout 30m

  # Replace the workers of two MachineDeployments
  ROLLOUT restart machinedeployment my-cluster-md-0 my-cluster-md-1

  # Replace the workers of all MachineDeployments of a cluster
  ROLLOUT restart md -l cluster.x-k8s.io/cluster-name=my-cluster`,
	}
	return changeRollouts(c, cmd, wait, func(ctx context.Context, r rollable) (*output.Change, error) {
		for _, warning := range r.volumeWarnings(ctx) {
			fmt.Fprintf(cmd.ErrOrStderr(), "Warning: %s.\n", warning)
		}
		return r.restart(ctx, c.Now(), !wait.Enabled && !c.DryRun())
	})
}

func pauseCommand(c *cli.Env) *cobra.Command {
	return changeRollouts(c, &cobra.Command{
		Use: "pause", Short: "Pause a control plane or a MachineDeployment",
		Long: `Pause a control plane by adding the cluster.x-k8s.io/paused annotation. The servers keep running, but the operator
will not replace, update or scale them, or restore deleted Secrets, until you resume the control plane. A host that has begun
to restart K3s for an in-place update finishes or rolls back that update.

Pause a MachineDeployment by setting spec.paused. A paused MachineDeployment still scales, but does not roll out changes.`,
		Example: `  ROLLOUT pause kthreescontrolplane/my-cluster-control-plane
  ROLLOUT pause machinedeployment/my-cluster-md-0`,
	}, nil, func(ctx context.Context, r rollable) (*output.Change, error) { return r.pause(ctx) })
}

func resumeCommand(c *cli.Env) *cobra.Command {
	return changeRollouts(c, &cobra.Command{
		Use: "resume", Short: "Resume a paused control plane or MachineDeployment",
		Long: `Resume a control plane by removing the cluster.x-k8s.io/paused annotation. Resume a MachineDeployment by setting
spec.paused to false and removing that annotation if it is present.

` + waitHelp,
		Example: `  ROLLOUT resume kthreescontrolplane/my-cluster-control-plane
  ROLLOUT resume machinedeployment/my-cluster-md-0`,
	}, &cli.WaitFlags{}, func(ctx context.Context, r rollable) (*output.Change, error) { return r.resume(ctx) })
}

// withRolloutArgs adds the arguments and flags that select objects to a rollout command.
func withRolloutArgs(c *cli.Env, cmd *cobra.Command, run func(context.Context, *target.Management, []target.Reference) error) *cobra.Command {
	selector := ""
	cmd.Flags().StringVarP(&selector, "selector", "l", "", "Select the objects of KIND by their labels, as in kubectl.")
	cmd.Use += " (KIND/NAME... | KIND NAME... | CLUSTER...)"
	cmd.Example = c.Program.Examples(cmd.Example)
	cmd.ValidArgsFunction = c.CompleteReferences(target.KindControlPlane, target.KindHosted, target.KindMachineDeployment)
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		c.Access.Timeout = cli.RequestTimeout
		m, references, err := c.Access.SelectObjects(cmd.Context(), args, selector)
		if err != nil {
			return err
		}
		return run(cmd.Context(), m, references)
	}
	return cmd
}

// findRollable reads the referenced object and its Cluster. A reference to a Cluster selects its control plane.
func findRollable(ctx context.Context, m *target.Management, r target.Reference) (rollable, error) {
	if r.Kind == target.KindMachineDeployment {
		return findWorkerGroup(ctx, m, r.Name)
	}
	s, err := m.Find(ctx, r)
	return serverGroup{s}, err
}
