package compatibility

import (
	"context"
	"os/exec"
	"regexp"
	"slices"
	"strings"
)

// Flag is a command-line flag as --help shows it. Type is empty for a switch, and Default for a zero value.
type Flag struct {
	Name      string `json:"name"`
	Shorthand string `json:"shorthand,omitempty"`
	Type      string `json:"type,omitempty"`
	Default   string `json:"default,omitempty"`
}

// Command is a program, or one of its subcommands.
type Command struct {
	// Path has the words that select the subcommand. It is empty for the program itself.
	Path  []string `json:"path,omitempty"`
	Flags []Flag   `json:"flags"`
}

// help runs a program with the arguments and --help, and returns all that it prints.
type help func(args ...string) string

// helpOf ignores the exit code, because the operator exits with 1 after printing its help.
func helpOf(ctx context.Context, program string) help {
	return func(args ...string) string {
		out, _ := exec.CommandContext(ctx, program, slices.Concat(args, []string{"--help"})...).CombinedOutput()
		return string(out)
	}
}

var (
	// flagLine matches the start of a flag in the format of pflag.
	flagLine       = regexp.MustCompile(`(?m)^  (?:-(\w), |    )--([\w-]+)(?: ([^\s\[]+))?(?:\[=\S+\])?  `)
	flagDefault    = regexp.MustCompile(`(?m)\(default (.*)\)$`)
	subcommandList = regexp.MustCompile(`(?m)^.*Commands:\n((?:  .*\n)+)`)
)

// commands returns the command at path and all visible commands below it.
func (h help) commands(path ...string) []Command {
	text := h(path...)
	commands := []Command{{Path: path, Flags: flagsIn(text)}}
	for _, list := range subcommandList.FindAllStringSubmatch(text, -1) {
		for line := range strings.Lines(list[1]) {
			if name := strings.Fields(line)[0]; name != "help" {
				commands = append(commands, h.commands(slices.Concat(path, []string{name})...)...)
			}
		}
	}
	return commands
}

func flagsIn(text string) []Flag {
	var flags []Flag
	starts := flagLine.FindAllStringIndex(text, -1)
	for i, start := range starts {
		entry := text[start[0]:]
		if i+1 < len(starts) {
			entry = text[start[0]:starts[i+1][0]]
		}
		parts := flagLine.FindStringSubmatch(entry)
		flag := Flag{Shorthand: parts[1], Name: parts[2], Type: parts[3]}
		if value := flagDefault.FindStringSubmatch(entry); value != nil {
			flag.Default = value[1]
		}
		flags = append(flags, flag)
	}
	return flags
}
