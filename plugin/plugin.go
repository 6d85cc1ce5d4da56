// Package plugin implements two plugins of clusterctl.
//
// "clusterctl rollout" restarts, pauses, resumes and waits for the rollouts of control planes and MachineDeployments. "clusterctl k3s" has
// the same commands. It also upgrades clusters, validates manifests, predicts what a change would replace, shows a cluster's servers and
// Secrets, lists, saves and restores snapshots, backs up a cluster's objects, rotates its certificate authorities, verifies and rotates
// its tokens, plans the move from cluster-api-k3s, and creates, recovers and removes clusters that manage themselves.
//
// The plugins use the user's credentials for the management cluster. They read Secrets but never print their values.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/log"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/command/backup"
	"github.com/capk3s/capk3s/plugin/internal/command/certificates"
	"github.com/capk3s/capk3s/plugin/internal/command/diff"
	"github.com/capk3s/capk3s/plugin/internal/command/hosts"
	"github.com/capk3s/capk3s/plugin/internal/command/restore"
	"github.com/capk3s/capk3s/plugin/internal/command/rollout"
	"github.com/capk3s/capk3s/plugin/internal/command/snapshots"
	"github.com/capk3s/capk3s/plugin/internal/command/status"
	"github.com/capk3s/capk3s/plugin/internal/command/takeover"
	"github.com/capk3s/capk3s/plugin/internal/command/tokens"
	"github.com/capk3s/capk3s/plugin/internal/command/upgrade"
	"github.com/capk3s/capk3s/plugin/internal/command/validate"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up"
)

// The exit codes follow diff(1), so that a script can distinguish a negative result from a failure.
const (
	exitOK = iota
	exitNegative
	exitFailed
)

// Run runs "clusterctl k3s" and returns its exit code: 0 for success, 1 for a negative result such as a rejected token, and 2 for an error.
func Run(ctx context.Context, args []string, out, errOut io.Writer) int {
	return run(ctx, cli.K3sProgram, args, out, errOut)
}

// RunRollout runs "clusterctl rollout" and returns the same exit codes as [Run].
func RunRollout(ctx context.Context, args []string, out, errOut io.Writer) int {
	return run(ctx, cli.RolloutProgram, args, out, errOut)
}

func run(ctx context.Context, p cli.Program, args []string, out, errOut io.Writer) int {
	log.SetLogger(logr.Discard())
	if len(args) > 0 && args[0] == completeClusterctl {
		return routeCompletion(ctx, args[1:], out, errOut)
	}
	root := newRoot(p, out)
	root.SetArgs(args)
	root.SetOut(out)
	root.SetErr(errOut)
	err := root.ExecuteContext(ctx)
	switch {
	case err == nil:
		return exitOK
	case errors.Is(err, cli.ErrNegativeResult):
		return exitNegative
	}
	fmt.Fprintln(errOut, "Error:", err)
	if _, timedOut := errors.AsType[*cli.TimeoutError](err); timedOut {
		return exitNegative
	}
	return exitFailed
}

func newRoot(p cli.Program, out io.Writer) *cobra.Command {
	c := &cli.Env{Program: p, Access: target.Access{Rollout: p.Rollout()}, Out: out, Now: time.Now}
	root := rollout.Command(c)
	if p == cli.K3sProgram {
		root = k3sGroup(c, root)
	}
	root.Use, root.Version = p.Binary(), pluginVersion()
	root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: "clusterctl " + string(p)}
	root.SilenceErrors, root.SilenceUsage, root.CompletionOptions.DisableDefaultCmd = true, true, true
	root.PersistentPreRunE = func(*cobra.Command, []string) error { return c.CheckOutput() }
	root.AddCommand(completionCommand(c))
	addGlobalFlags(c, root)
	formatHelp(root)
	return root
}

func k3sGroup(c *cli.Env, rolloutGroup *cobra.Command) *cobra.Command {
	cmd := cli.Group("k3s", "Manage K3s control planes", versionCommand(c))
	addSection(cmd, "Inspection Commands", status.Command(c), diff.Command(c), validate.Command(c),
		cli.Group("takeover", "Plan the migration from cluster-api-k3s to this operator", takeover.PlanCommand(c)))
	addSection(cmd, "Maintenance Commands", upgrade.Command(c), rolloutGroup,
		cli.Group("certificates", "Rotate the certificate authorities", certificates.RotateCommand(c, rollout.Await, up.BackupAfterRotation(c, pluginVersion()))),
		cli.Group("token", "Verify or rotate the join tokens", tokens.VerifyCommand(c), tokens.RotateCommand(c, up.BackupAfterRotation(c, pluginVersion()))))
	addSection(cmd, `Backup and Recovery Commands (for a cluster from up, use "up NAME")`,
		backup.Command(c), snapshots.Command(c), restore.Command(c))
	addSection(cmd, "Existing Host Commands", up.Command(c, pluginVersion()), up.DownCommand(c),
		cli.Group("hosts", "Describe existing hosts", hosts.GenerateCommand(c)))
	cmd.Long = `Manage K3s control planes through the management cluster.

Name a control plane directly or by its Cluster:
  my-cluster
  cluster/my-cluster
  kthreescontrolplane/my-cluster-control-plane (or k3cp/...)
  kthreeshostedcontrolplane/my-cluster-control-plane (or k3hcp/...)

These commands do not apply to a hosted control plane, and exit with 2: diff, snapshots, restore, token rotate and takeover.

Each command that changes a cluster has --dry-run. On a terminal, states are printed in color, except on Windows. To disable
that, set the environment variable NO_COLOR.

For an outage, see
https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md`
	cmd.Example = `  # Show the servers, etcd and the Secrets of a cluster
  clusterctl k3s status my-cluster -n my-namespace

  # Upgrade its servers and workers
  clusterctl k3s upgrade my-cluster --version v1.36.5+k3s1`
	return cmd
}

func addGlobalFlags(c *cli.Env, root *cobra.Command) {
	flags := root.PersistentFlags()
	flags.StringVar(&c.Access.Kubeconfig, "kubeconfig", "", "Path to the kubeconfig of the management cluster. Defaults to the kubeconfig that kubectl uses.")
	flags.StringVar(&c.Access.Context, "kubeconfig-context", "", "The kubeconfig context to use. Defaults to the current context. Alias: --context.")
	flags.StringVar(&c.Access.Context, "context", "", "Alias of --kubeconfig-context.")
	flags.StringVarP(&c.Access.Namespace, "namespace", "n", "",
		"The namespace of the Cluster. Defaults to the namespace of the kubeconfig context. A cluster from up is also found in "+target.OwnNamespace+".")
	flags.StringVarP(&c.Output, "output", "o", "", "Set to json to print the result as JSON instead of text.")
	// Define --help explicitly. Cobra adds it only after selecting the command, and until then parses the next argument as its value.
	flags.BoolP("help", "h", false, "Show help for a command.")
	// Accept and ignore the global flags of clusterctl, which clusterctl passes on to plugins.
	flags.String("config", "", "Ignored.")
	flags.IntP("v", "v", 0, "Ignored.")
	for _, name := range []string{"context", "config", "v"} {
		flags.Lookup(name).Hidden = true
	}
	cli.CompleteFlag(root, "kubeconfig-context", c.CompleteContexts)
	cli.CompleteFlag(root, "context", c.CompleteContexts)
	cli.CompleteFlag(root, "namespace", c.CompleteNamespaces)
	cli.CompleteFlag(root, "output", cobra.FixedCompletions([]string{cli.JSON}, cobra.ShellCompDirectiveNoFileComp))
}
