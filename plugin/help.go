package plugin

import (
	"regexp"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// helpWidth is the column at which descriptions of commands and flags are wrapped.
const helpWidth = 80

func init() { cobra.AddTemplateFunc("wrappedFlags", wrappedFlags) }

// addSection adds commands to parent, whose help lists them under the title. Commands without a section are listed last.
func addSection(parent *cobra.Command, title string, commands ...*cobra.Command) {
	parent.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	parent.AddCommand(commands...)
}

// formatHelp wraps the help texts of root and of all commands below it.
func formatHelp(root *cobra.Command) {
	root.SetUsageTemplate(strings.ReplaceAll(root.UsageTemplate(), ".FlagUsages |", " | wrappedFlags |"))
	var visit func(*cobra.Command)
	visit = func(cmd *cobra.Command) {
		cmd.Long = reflow(cmd.Long)
		for _, child := range cmd.Commands() {
			visit(child)
		}
	}
	visit(root)
}

// splitDefault matches a line break within "(default VALUE)".
var splitDefault = regexp.MustCompile(` \(default\n( +)`)

func wrappedFlags(flags *pflag.FlagSet) string {
	return splitDefault.ReplaceAllString(flags.FlagUsagesWrapped(helpWidth), "\n${1}(default ")
}

// reflow wraps each paragraph of text at helpWidth. Empty and indented lines are not changed.
func reflow(text string) string {
	var lines []string
	filling := false
	for line := range strings.SplitSeq(text, "\n") {
		if line == "" || line[0] == ' ' {
			lines, filling = append(lines, line), false
			continue
		}
		for word := range strings.FieldsSeq(line) {
			if last := len(lines) - 1; filling && len(lines[last])+1+len(word) <= helpWidth {
				lines[last] += " " + word
			} else {
				lines, filling = append(lines, word), true
			}
		}
	}
	return strings.Join(lines, "\n")
}
