package compatibility

import (
	"context"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/plugin"
	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/releases"
)

func readInterface(t *testing.T, release releases.Release) Interface {
	t.Helper()
	const action = `run "make record-release" and commit the result`
	content, err := os.ReadFile(interfaceFile())
	require.NoError(t, err, action)
	var recorded Interface
	require.NoError(t, json.Unmarshal(content, &recorded))
	require.Equal(t, release.Commit, recorded.Commit, action)
	return recorded
}

func TestOperator_KeepsTheFlagsOfTheLatestRelease(t *testing.T) {
	t.Parallel()
	current := helpOf(t.Context(), programs.Build(t, "manager", root))
	release := releases.Latest()
	released := readInterface(t, release).Operator
	require.NotEmpty(t, released[0].Flags)
	assertAccepted(t, release, "operator", commandBreaks("operator", released, current))
}

func TestPlugin_KeepsTheCommandsAndFlagsOfTheLatestRelease(t *testing.T) {
	t.Parallel()
	helpOfPlugin := func(run func(context.Context, []string, io.Writer, io.Writer) int) help {
		return func(args ...string) string {
			var out strings.Builder
			run(t.Context(), slices.Concat(args, []string{"--help"}), &out, &out)
			return out.String()
		}
	}
	release := releases.Latest()
	released := readInterface(t, release)
	require.Greater(t, len(released.Plugin), 1)
	require.Greater(t, len(released.RolloutPlugin), 1)
	assertAccepted(t, release, "plugin", slices.Concat(
		commandBreaks("clusterctl k3s", released.Plugin, helpOfPlugin(plugin.Run)),
		commandBreaks("clusterctl rollout", released.RolloutPlugin, helpOfPlugin(plugin.RunRollout)),
	))
}

var unknownFlag = regexp.MustCompile(`unknown (shorthand )?flag: `)

// commandBreaks returns the released commands and flags that the current program lacks or treats differently. A hidden
// command or flag, such as a deprecated one, counts as present.
func commandBreaks(program string, released []Command, current help) []string {
	var f findings
	for _, command := range released {
		where, text := strings.Join(slices.Concat([]string{program}, command.Path), " "), current(command.Path...)
		// For an unknown subcommand, cobra prints an error or the help of the parent.
		if n := len(command.Path); n > 0 && (!strings.Contains(text, "Usage:") || text == current(command.Path[:n-1]...)) {
			f.add(where, "removed")
			continue
		}
		flags := flagsIn(text)
		for _, flag := range command.Flags {
			f.compareFlag(where+" --"+flag.Name, flag, flags, func(arg string) bool {
				return !unknownFlag.MatchString(current(slices.Concat(command.Path, []string{arg})...))
			})
		}
	}
	return f
}

func (f *findings) compareFlag(where string, old Flag, visible []Flag, knows func(arg string) bool) {
	i := slices.IndexFunc(visible, func(flag Flag) bool { return flag.Name == old.Name })
	if i < 0 && !knows("--"+old.Name+"=") {
		f.add(where, "removed")
		return
	}
	if old.Shorthand != "" && (i < 0 && !knows("-"+old.Shorthand+"=0") || i >= 0 && visible[i].Shorthand != old.Shorthand) {
		f.add(where, "shorthand -%s removed", old.Shorthand)
	}
	if i >= 0 {
		f.same(where, "type", old.Type, visible[i].Type)
		f.same(where, "default", old.Default, visible[i].Default)
	}
}

func TestCommandBreaks_ReportsOnlyChangesThatCanBreak(t *testing.T) {
	t.Parallel()
	programWith := func(change func(group, leaf *cobra.Command)) help {
		return func(args ...string) string {
			run := func(*cobra.Command, []string) {}
			top, group, leaf := &cobra.Command{Use: "tool"}, &cobra.Command{Use: "group", Run: run}, &cobra.Command{Use: "leaf", Run: run}
			leaf.Flags().IntP("count", "c", 3, "First line.\nSecond line.")
			group.AddCommand(leaf)
			top.AddCommand(group)
			change(group, leaf)
			var out strings.Builder
			top.CompletionOptions.DisableDefaultCmd, top.SilenceUsage = true, true
			top.SetOut(&out)
			top.SetErr(&out)
			top.SetArgs(slices.Concat(args, []string{"--help"}))
			_ = top.Execute() // The error is in the output.
			return out.String()
		}
	}
	released := programWith(func(_, _ *cobra.Command) {}).commands()
	for name, tc := range map[string]struct {
		change func(group, leaf *cobra.Command)
		want   []string
	}{
		"new flag":           {change: func(_, leaf *cobra.Command) { leaf.Flags().Bool("new", false, "") }},
		"deprecated flag":    {change: func(_, leaf *cobra.Command) { _ = leaf.Flags().MarkDeprecated("count", "omit it") }},
		"deprecated command": {change: func(_, leaf *cobra.Command) { leaf.Deprecated = "omit it" }},
		"alias":              {change: func(_, leaf *cobra.Command) { leaf.Use, leaf.Aliases = "new", []string{"leaf"} }},
		"renamed command":    {func(_, leaf *cobra.Command) { leaf.Use = "new" }, []string{"tool group leaf: removed"}},
		"renamed group":      {func(group, _ *cobra.Command) { group.Use = "new" }, []string{"tool group: removed", "tool group leaf: removed"}},
		"removed flag":       {func(_, leaf *cobra.Command) { leaf.ResetFlags() }, []string{"tool group leaf --count: removed"}},
		"changed flag": {
			func(_, leaf *cobra.Command) {
				leaf.ResetFlags()
				leaf.Flags().Uint("count", 4, "")
			},
			[]string{
				"tool group leaf --count: shorthand -c removed",
				`tool group leaf --count: type changed from "int" to "uint"`,
				`tool group leaf --count: default changed from "3" to "4"`,
			},
		},
	} {
		assert.Equal(t, tc.want, commandBreaks("tool", released, programWith(tc.change)), name)
	}
}
