// Package plugin implements two plugins of clusterctl.
//
// "clusterctl rollout" restarts, pauses, resumes and waits for the rollouts of control planes and MachineDeployments. "clusterctl k3s" has
// the same commands. It also upgrades clusters, predicts what a change would replace, shows a cluster's servers and Secrets, lists, saves
// and restores snapshots, backs up a cluster's objects, rotates its certificate authorities, verifies its token, and plans the move from
// cluster-api-k3s.
//
// It works with the user's access to the management cluster. Secrets are read, and nothing of their values is printed.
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

// Exit codes, as diff has them: a program can tell an answer from a failure.
const (
	exitDone = iota
	exitNo
	exitFailed
)

// errNo ends the program with exitNo; what there is to say was printed.
var errNo = errors.New("the answer is no")

// command is what all the commands share.
type command struct {
	access access
	output string
	out    io.Writer
	now    func() time.Time
}

// program is one of the two plugins, by the name that follows "clusterctl".
type program string

const (
	k3sProgram     program = "k3s"
	rolloutProgram program = "rollout"
)

func (p program) binary() string { return "clusterctl-" + string(p) }

// rollout returns the words that precede a rollout verb. Messages name the running program, because the other may not be installed.
func (p program) rollout() string {
	if p == rolloutProgram {
		return "clusterctl rollout"
	}
	return "clusterctl k3s rollout"
}

// examples replaces the placeholders PLUGIN and ROLLOUT in a help text that both programs have.
func (p program) examples(text string) string {
	return strings.NewReplacer("PLUGIN", "clusterctl "+string(p), "ROLLOUT", p.rollout()).Replace(text)
}

// Run runs "clusterctl k3s" and returns its exit code: 0 when it is done, 1 when the answer is no, 2 when it failed.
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
		return exitDone
	case errors.Is(err, errNo):
		return exitNo
	}
	fmt.Fprintln(errOut, "Error:", err)
	if errors.As(err, new(*timeoutError)) {
		return exitNo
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
		group("certificates", "Rotate the certificate authorities", c.rotateCertificates()), group("token", "Verify the join token", c.verify()),
		group("takeover", "Plan the move from cluster-api-k3s to this operator", plan), c.version())
	cmd.Long = `Manage K3s control planes through the management cluster.

Name a control plane directly or by its Cluster:
  my-cluster
  cluster/my-cluster
  kthreescontrolplane/my-cluster-control-plane (or k3cp/...)`
	cmd.Example = `  # Show the servers, etcd and the Secrets of a cluster
  clusterctl k3s status my-cluster -n my-namespace

  # Upgrade its servers and workers
  clusterctl k3s upgrade my-cluster --version v1.36.3+k3s1`
	return cmd
}

func (c *command) addGlobalFlags(root *cobra.Command) {
	flags := root.PersistentFlags()
	flags.StringVar(&c.access.kubeconfig, "kubeconfig", "", "The kubeconfig file of the management cluster. By default, the same as in kubectl.")
	flags.StringVar(&c.access.context, "kubeconfig-context", "", "The context in the kubeconfig file, by default the current one. Alias: --context.")
	flags.StringVar(&c.access.context, "context", "", "Alias of --kubeconfig-context.")
	flags.StringVarP(&c.access.namespace, "namespace", "n", "", "The namespace of the Cluster, by default the namespace of the context.")
	flags.StringVarP(&c.output, "output", "o", "", "The output format: json. By default, text.")
	// Cobra adds this flag only after it has chosen the command, and until then takes the next argument for its value.
	flags.BoolP("help", "h", false, "Show the help of a command.")
	// clusterctl passes its own global flags on to a plugin.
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

// group is a command that only holds others, and shows the example of the first. Cobra would take an unknown command for a request for
// help, which succeeds.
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
			return fmt.Errorf("there is no command %q in %q; %s", args[0], cmd.CommandPath(), advice)
		},
	}
	cmd.AddCommand(children...)
	return cmd
}

// about is a command about one control plane.
func (c *command) about(use, short, long string, run func(context.Context, *subject) error) *cobra.Command {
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

// or has a command do something else, without a name, when its flags ask for that.
func or(cmd *cobra.Command, asked func() bool, other func(context.Context) error) *cobra.Command {
	checkName, run := cmd.Args, cmd.RunE
	cmd.Args = func(cmd *cobra.Command, args []string) error {
		if asked() && len(args) > 0 {
			return fmt.Errorf("leave out %s with --restore, --all or --selector", args[0])
		}
		if asked() {
			return nil
		}
		return checkName(cmd, args)
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if asked() {
			return other(cmd.Context())
		}
		return run(cmd, args)
	}
	return cmd
}
