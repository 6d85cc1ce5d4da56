package plugin

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
)

// errNegativeResult makes the plugin exit with code 1 without printing an error. A command returns it after printing an
// unsuccessful result, such as a rejected token.
var errNegativeResult = errors.New("the command reported an unsuccessful result; see its output")

// command holds the global flags and the output stream, which all commands share.
type command struct {
	program program
	access access
	output string
	out    io.Writer
	now    func() time.Time
}

// program is the name of the running clusterctl plugin: "k3s" for "clusterctl k3s", or "rollout" for "clusterctl rollout".
type program string

// These are the two plugins.
const (
	k3sProgram     program = "k3s"
	rolloutProgram program = "rollout"
)

// binary returns the name of the plugin's executable.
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

// unlessHosted wraps the action of a command that needs a KThreesControlPlane, so that it fails for a hosted cluster.
func unlessHosted(why string, run func(context.Context, *clusterScope) error) func(context.Context, *clusterScope) error {
	return func(ctx context.Context, s *clusterScope) error {
		if s.kThrees() == nil {
			return notApplicable(s.cluster, why)
		}
		return run(ctx, s)
	}
}
