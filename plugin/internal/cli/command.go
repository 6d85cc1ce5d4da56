// Package cli has the global flags, and the parts that the plugin's commands are built from.
package cli

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/target"
)

// ErrNegativeResult makes the plugin exit with code 1 without printing an error. A command returns it after printing an
// unsuccessful result, such as a rejected token.
var ErrNegativeResult = errors.New("the command reported an unsuccessful result; see its output")

// Env holds the global flags and the output stream, which all commands share.
type Env struct {
	Program Program
	Access  target.Access
	Output  string
	Out     io.Writer
	Now     func() time.Time
}

// Program is the name of the running clusterctl plugin: "k3s" for "clusterctl k3s", or "rollout" for "clusterctl rollout".
type Program string

// These are the two plugins.
const (
	K3sProgram     Program = "k3s"
	RolloutProgram Program = "rollout"
)

// Binary returns the name of the plugin's executable.
func (p Program) Binary() string { return "clusterctl-" + string(p) }

// Rollout returns "clusterctl rollout" or "clusterctl k3s rollout", depending on which plugin is running. Commands suggested in
// messages must use the running plugin, because the other one may not be installed.
func (p Program) Rollout() string {
	if p == RolloutProgram {
		return "clusterctl rollout"
	}
	return "clusterctl k3s rollout"
}

// Examples replaces the placeholders PLUGIN and ROLLOUT in a help text with the commands of the running plugin, such as
// "clusterctl k3s" and "clusterctl k3s rollout".
func (p Program) Examples(text string) string {
	return strings.NewReplacer("PLUGIN", "clusterctl "+string(p), "ROLLOUT", p.Rollout()).Replace(text)
}

// Group returns a parent command for the given subcommands. Its help shows the examples of the first subcommand. The parent
// command fails on an unknown subcommand; by default, cobra would print the help and exit with 0.
func Group(use, short string, children ...*cobra.Command) *cobra.Command {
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

// ControlPlaneCommand returns a command that reads the control plane named by its arguments and passes it to run.
func (c *Env) ControlPlaneCommand(use, short, long string, run func(context.Context, *target.Scope) error) *cobra.Command {
	return &cobra.Command{
		Use: use + " NAME", Short: short, Long: long, ValidArgsFunction: c.CompleteTarget,
		Args: func(_ *cobra.Command, args []string) error {
			_, err := target.ParseTarget(args...)
			return err
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			s, err := c.Access.Find(cmd.Context(), args...)
			if err != nil {
				return err
			}
			return run(s.WithProxy(cmd.Context()), s)
		},
	}
}

// WithAlternative adds a second mode to cmd, such as "backup --restore" or "restore --all". That mode accepts no NAME argument.
// If selected() returns true, cmd calls alternative() instead of its usual action.
func WithAlternative(cmd *cobra.Command, selected func() bool, alternative func(context.Context) error) *cobra.Command {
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

// UnlessHosted wraps the action of a command that needs a KThreesControlPlane, so that it fails for a hosted cluster.
func UnlessHosted(why string, run func(context.Context, *target.Scope) error) func(context.Context, *target.Scope) error {
	return func(ctx context.Context, s *target.Scope) error {
		if s.KThrees() == nil {
			return target.NotApplicable(s.Cluster, why)
		}
		return run(ctx, s)
	}
}
