// Package plugin implements two plugins of clusterctl.
//
// "clusterctl rollout" restarts, pauses, resumes and waits for the rollouts of control planes and MachineDeployments. "clusterctl k3s" has
// the same commands. It also upgrades clusters, predicts what a change would replace, shows a cluster's servers and Secrets, lists, saves
// and restores snapshots, backs up a cluster's objects, rotates its certificate authorities, verifies and rotates its tokens, and plans
// the move from cluster-api-k3s.
//
// The plugins use the user's credentials for the management cluster. They read Secrets but never print their values.
package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/go-logr/logr"
	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/log"
)

// The exit codes follow diff(1), so that a script can distinguish a negative result from a failure.
const (
	exitOK = iota
	exitNegative
	exitFailed
)

// errNegativeResult makes the plugin exit with code 1 without printing an error. A command returns it after printing an
// unsuccessful result, such as a rejected token.
var errNegativeResult = errors.New("the command reported an unsuccessful result; see its output")

// command holds the global flags and the output stream, which all commands share.
type command struct {
	access access
	output string
	out    io.Writer
	now    func() time.Time
}

// program is the name of the running clusterctl plugin: "k3s" for "clusterctl k3s", or "rollout" for "clusterctl rollout".
type program string

const (
	k3sProgram     program = "k3s"
	rolloutProgram program = "rollout"
)

func (p program) binary() string { return "clusterctl-" + string(p) }

// rollout returns "clusterctl rollout" or "clusterctl k3s rollout", depending on which plugin is running. Commands suggested in
// messages must use the running plugin, because the other one may not be installed.
func (p program) rollout() string {
	if p == rolloutProgram {
		return "clusterctl rollout"
	}
	return "clusterctl k3s rollout"
}

// examples replaces the placeholders PLUGIN and ROLLOUT in a help text with the commands of the running plugin, such as
// "clusterctl k3s" and "clusterctl k3s rollout".
func (p program) examples(text string) string {
	return strings.NewReplacer("PLUGIN", "clusterctl "+string(p), "ROLLOUT", p.rollout()).Replace(text)
}

// Run runs "clusterctl k3s" and returns its exit code: 0 for success, 1 for a negative result such as a rejected token, and 2 for an error.
func Run(ctx context.Context, args []string, out, errOut io.Writer) int {
	return k3sProgram.run(ctx, args, out, errOut)
}

// RunRollout runs "clusterctl rollout" and returns the same exit codes as [Run].
func RunRollout(ctx context.Context, args []string, out, errOut io.Writer) int {
	return rolloutProgram.run(ctx, args, out, errOut)
}

func (p program) run(ctx context.Context, args []string, out, errOut io.Writer) int {
	log.SetLogger(logr.Discard())
	if len(args) > 0 && args[0] == completeClusterctl {
		return routeCompletion(ctx, args[1:], out, errOut)
	}
	root := p.root(out)
	root.SetArgs(args)
	root.SetOut(out)
	root.SetErr(errOut)
	err := root.ExecuteContext(ctx)
	switch {
	case err == nil:
		return exitOK
	case errors.Is(err, errNegativeResult):
		return exitNegative
	}
	fmt.Fprintln(errOut, "Error:", err)
	if errors.As(err, new(*timeoutError)) {
		return exitNegative
	}
	return exitFailed
}

func (p program) root(out io.Writer) *cobra.Command {
	c := &command{access: access{program: p}, out: out, now: time.Now}
	root := c.rolloutGroup()
	if p == k3sProgram {
		root = c.k3sGroup(root)
	}
	root.Use, root.Version = p.binary(), pluginVersion()
	root.Annotations = map[string]string{cobra.CommandDisplayNameAnnotation: "clusterctl " + string(p)}
	root.SilenceErrors, root.SilenceUsage, root.CompletionOptions.DisableDefaultCmd = true, true, true
	root.PersistentPreRunE = func(*cobra.Command, []string) error { return c.checkOutput() }
	root.AddCommand(c.completion())
	c.addGlobalFlags(root)
	formatHelp(root)
	return root
}

func (c *command) k3sGroup(rollout *cobra.Command) *cobra.Command {
	plan := c.takeoverPlan()
	plan.ValidArgsFunction = c.completeTarget
	cmd := group("k3s", "Manage K3s control planes",
		rollout, c.upgrade(), c.diff(), c.status(), c.snapshots(), c.restore(), c.backup(),
		group("certificates", "Rotate the certificate authorities", c.rotateCertificates()),
		group("token", "Verify or rotate the join tokens", c.verify(), c.rotateTokens()),
		group("takeover", "Plan the migration from cluster-api-k3s to this operator", plan), c.version())
	cmd.Long = `Manage K3s control planes through the management cluster.

Name a control plane directly or by its Cluster:
  my-cluster
  cluster/my-cluster
  kthreescontrolplane/my-cluster-control-plane (or k3cp/...)
  kthreeshostedcontrolplane/my-cluster-control-plane (or k3hcp/...)

These commands do not apply to a hosted control plane, and exit with 2: diff, snapshots, restore, token rotate and takeover.`
	cmd.Example = `  # Show the servers, etcd and the Secrets of a cluster
  clusterctl k3s status my-cluster -n my-namespace

  # Upgrade its servers and workers
  clusterctl k3s upgrade my-cluster --version v1.36.3+k3s1`
	return cmd
}

func (c *command) addGlobalFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	flags.StringVar(&c.access.kubeconfig, "kubeconfig", "", "Path to the kubeconfig of the management cluster. Defaults to the kubeconfig that kubectl uses.")
	flags.StringVar(&c.access.context, "kubeconfig-context", "", "The kubeconfig context to use. Defaults to the current context. Alias: --context.")
	flags.StringVar(&c.access.context, "context", "", "Alias of --kubeconfig-context.")
	flags.StringVarP(&c.access.namespace, "namespace", "n", "", "The namespace of the Cluster. Defaults to the namespace of the kubeconfig context.")
	flags.StringVarP(&c.output, "output", "o", "", "Set to json to print the result as JSON instead of text.")
	// Define --help explicitly. Cobra adds it only after selecting the command, and until then parses the next argument as its value.
	flags.BoolP("help", "h", false, "Show help for a command.")
	// Accept and ignore the global flags of clusterctl, which clusterctl passes on to plugins.
	flags.String("config", "", "Ignored.")
	flags.IntP("v", "v", 0, "Ignored.")
	for _, name := range []string{"context", "config", "v"} {
		flags.Lookup(name).Hidden = true
	}
	completeFlag(root, "kubeconfig-context", c.completeContexts)
	completeFlag(root, "context", c.completeContexts)
	completeFlag(root, "namespace", c.completeNamespaces)
	completeFlag(root, "output", cobra.FixedCompletions([]string{outputJSON}, cobra.ShellCompDirectiveNoFileComp))
}

// group returns a parent command for the given subcommands. Its help shows the examples of the first subcommand. The parent
// command fails on an unknown subcommand; by default, cobra would print the help and exit with 0.
func group(use, short string, children ...*cobra.Command) *cobra.Command {
	cmd := &cobra.Command{
		Use: use, Short: short, Example: children[0].Example, Args: cobra.ArbitraryArgs, SuggestionsMinimumDistance: 2,
		ValidArgsFunction: cobra.NoFileCompletions,
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) == 0 {
				return cmd.Help()
			}
			advice := "see " + cmd.CommandPath() + " --help"
			if similar := cmd.SuggestionsFor(args[0]); len(similar) > 0 {
				advice = fmt.Sprintf("use %s, or %s", strings.Join(similar, " or "), advice)
			}
			return fmt.Errorf("unknown command %q for %q; %s", args[0], cmd.CommandPath(), advice)
		},
	}
	cmd.AddCommand(children...)
	return cmd
}

// controlPlaneCommand returns a command that reads the control plane named by its arguments and passes it to run.
func (c *command) controlPlaneCommand(use, short, long string, run func(context.Context, *clusterScope) error) *cobra.Command {
	return &cobra.Command{
		Use: use + " NAME", Short: short, Long: long, ValidArgsFunction: c.completeTarget,
		Args: func(_ *cobra.Command, args []string) error {
			_, err := parseTarget(args...)
			return err
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := c.access.find(cmd.Context(), args...)
			if err != nil {
				return err
			}
			return run(s.withProxy(cmd.Context()), s)
		},
	}
}

// withAlternative adds a second mode to cmd, such as "backup --restore" or "restore --all". That mode accepts no NAME argument.
// If selected() returns true, cmd calls alternative() instead of its usual action.
func withAlternative(cmd *cobra.Command, selected func() bool, alternative func(context.Context) error) *cobra.Command {
	checkName, run := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if selected() && len(args) > 0 {
			return fmt.Errorf("a name cannot be combined with --restore, --all or --selector: remove %s", args[0])
		}
		if selected() {
			return nil
		}
		return checkName(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if selected() {
			return alternative(cmd.Context())
		}
		return run(cmd, args)
	}
	return cmd
}
