package plugin

import (
	"io"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin/internal/cli"
)

// printed runs a program, which must succeed, and returns its standard output.
func printed(t *testing.T, p cli.Program, args ...string) string {
	t.Helper()
	var out, errOut strings.Builder
	require.Zero(t, run(t.Context(), p, args, &out, &errOut), errOut.String())
	return out.String()
}

// forEachCommand runs a subtest for every command of both programs, with the words that select it.
func forEachCommand(t *testing.T, test func(t *testing.T, p cli.Program, cmd *cobra.Command, path []string)) {
	for _, p := range []cli.Program{cli.K3sProgram, cli.RolloutProgram} {
		var visit func(cmd *cobra.Command, path []string)
		visit = func(cmd *cobra.Command, path []string) {
			t.Run(cmd.CommandPath(), func(t *testing.T) { test(t, p, cmd, path) })
			for _, child := range cmd.Commands() {
				visit(child, slices.Concat(path, []string{child.Name()}))
			}
		}
		visit(newRoot(p, io.Discard), nil)
	}
}

func TestHelp_HasAnExampleForEveryCommand(t *testing.T) {
	t.Parallel()
	forEachCommand(t, func(t *testing.T, p cli.Program, cmd *cobra.Command, path []string) {
		assert.Contains(t, cmd.Example, cmd.CommandPath())
		assert.Contains(t, printed(t, p, append(path, "--help")...), "Examples:\n  ")
	})
}

func TestHelp_ListsEachCommandForClustersInASection(t *testing.T) {
	t.Parallel()
	help := printed(t, cli.K3sProgram, "--help")
	assert.Regexp(t, `\nBackup and Recovery Commands \(for a cluster from up, use "up NAME"\):\n  backup .*\n  restore .*\n  snapshots .*\n\n`, help)
	assert.Regexp(t, `\nAdditional Commands:\n  completion .*\n  help .*\n  version .*\n\n`, help)
}

func TestHelp_FitsTheLineWidthForEveryCommand(t *testing.T) {
	t.Parallel()
	forEachCommand(t, func(t *testing.T, p cli.Program, _ *cobra.Command, path []string) {
		help := printed(t, p, append(path, "--help")...)
		// Examples and summaries are not wrapped, and may exceed helpWidth.
		for line := range strings.SplitSeq(help, "\n") {
			assert.LessOrEqual(t, len(line), 100, line)
		}
		assert.NotContains(t, help, "(default\n")
	})
}

func TestHelpAndVersion_MayBeFollowedByOtherFlags(t *testing.T) {
	t.Parallel()
	forEachCommand(t, func(t *testing.T, p cli.Program, cmd *cobra.Command, path []string) {
		assert.Contains(t, printed(t, p, append(path, "--help", "-n", "x")...), "Usage:\n  "+cmd.CommandPath()+" ")
	})
	assert.Contains(t, printed(t, cli.K3sProgram, "--help", "status"), "Usage:\n  clusterctl k3s status ")
	assert.Equal(t, "clusterctl k3s version devel\n", printed(t, cli.K3sProgram, "--version", "-n", "x"))
	assert.Equal(t, "clusterctl rollout version devel\n", printed(t, cli.RolloutProgram, "--version"))
}

func TestCompletion_ScriptsSendTheRequestsForClusterctlToThePlugin(t *testing.T) {
	t.Parallel()
	for shell := range completionScripts {
		script := printed(t, cli.RolloutProgram, "completion", shell)
		assert.Equal(t, 1, strings.Count(script, "clusterctl-rollout "+completeClusterctl+" "), shell)
		assert.Len(t, completionRequest.FindAllString(script, -1), 1, "%s: the request for the binary's own name", shell)
	}
}

func TestVersionOf_FallsBackToTheModuleVersion(t *testing.T) {
	t.Parallel()
	built := func(version string) *debug.BuildInfo { return &debug.BuildInfo{Main: debug.Module{Version: version}} }
	assert.Equal(t, "v0.7.0", versionOf("v0.7.0", built("v0.6.0")))
	assert.Equal(t, "v0.6.0", versionOf("", built("v0.6.0")))
	assert.Equal(t, "devel", versionOf("", built("(devel)")))
	assert.Equal(t, "devel", versionOf("", nil))
}
