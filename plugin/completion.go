package plugin

import (
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

// clusterctl does not pass completion requests on to plugins. The scripts that "completion" prints therefore send all requests for
// clusterctl to the plugin. The plugin completes its own commands and forwards the other requests to clusterctl.

// completeClusterctl is the hidden command that the completion scripts call to complete a "clusterctl ..." command line.
const completeClusterctl = "__complete-clusterctl"

// completionRequest matches the call to the "__complete" command in the completion scripts that cobra generates for bash, zsh,
// fish and PowerShell.
var completionRequest = regexp.MustCompile(`(\$\{words\[[01]\]\}|\$args\[1\]|\$Program) ` + cobra.ShellCompRequestCmd + `\b`)

var completionScripts = map[string]func(*cobra.Command, io.Writer) error{
	"bash":       func(cmd *cobra.Command, w io.Writer) error { return cmd.GenBashCompletionV2(w, true) },
	"zsh":        (*cobra.Command).GenZshCompletion,
	"fish":       func(cmd *cobra.Command, w io.Writer) error { return cmd.GenFishCompletion(w, true) },
	"powershell": (*cobra.Command).GenPowerShellCompletionWithDesc,
}

func completionCommand(c *cli.Env) *cobra.Command {
	p := c.Program
	return &cobra.Command{
		Use: "completion SHELL", Short: "Print a completion script for bash, zsh, fish or powershell",
		Long: `Print a script that completes commands, flags, contexts, namespaces and the names of objects, for "clusterctl k3s" and
"clusterctl rollout". It also completes clusterctl's own commands. Load it instead of "clusterctl completion", or after it: clusterctl's
script does not complete plugins. The powershell script has not been tested in PowerShell.`,
		Example: p.Examples(`  # bash (needs the package bash-completion), in ~/.bashrc
  source <(PLUGIN completion bash)

  # zsh, in ~/.zshrc after compinit
  source <(PLUGIN completion zsh)

  # fish, in ~/.config/fish/config.fish
  PLUGIN completion fish | source`),
		ValidArgs: []string{"bash", "zsh", "fish", "powershell"},
		RunE: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || completionScripts[args[0]] == nil {
				return fmt.Errorf("specify exactly one shell: %s", strings.Join(cmd.ValidArgs, ", "))
			}
			generate, script := completionScripts[args[0]], &strings.Builder{}
			if err := generate(&cobra.Command{Use: "clusterctl"}, script); err != nil {
				return err
			}
			fmt.Fprintln(c.Out, completionRequest.ReplaceAllLiteralString(script.String(), p.Binary()+" "+completeClusterctl))
			return generate(cmd.Root(), c.Out)
		},
	}
}

// routeCompletion handles a shell completion request for clusterctl and returns the exit code. The words are the arguments typed
// so far, and the last word is the one to complete. Requests for a plugin's commands go to that plugin, and all other requests go
// to clusterctl.
func routeCompletion(ctx context.Context, words []string, out, errOut io.Writer) int {
	for _, p := range []cli.Program{cli.K3sProgram, cli.RolloutProgram} {
		switch {
		case len(words) > 1 && words[0] == string(p):
			return run(ctx, p, slices.Concat([]string{cobra.ShellCompRequestCmd}, words[1:]), out, errOut)
		case len(words) == 1 && strings.HasPrefix(string(p), words[0]):
			if _, err := exec.LookPath(p.Binary()); err == nil {
				fmt.Fprintln(out, cobra.CompletionWithDesc(string(p), newRoot(p, io.Discard).Short))
			}
		}
	}
	clusterctl := exec.CommandContext(ctx, "clusterctl", slices.Concat([]string{cobra.ShellCompRequestCmd}, words)...)
	// Disable clusterctl's check for a newer release, which would delay each completion.
	clusterctl.Env = append(os.Environ(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	clusterctl.Stdout, clusterctl.Stderr = out, errOut
	if err := clusterctl.Run(); err != nil {
		fmt.Fprintln(errOut, "Error: running clusterctl:", err)
		return exitFailed
	}
	return exitOK
}
