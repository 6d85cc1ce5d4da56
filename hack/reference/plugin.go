package main

import (
	"context"
	_ "embed"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/plugin"
)

//go:embed plugin.md.tmpl
var pluginTemplate string

// command is the parsed help of one command.
type command struct {
	// path is the full command name, such as "clusterctl k3s token verify".
	path, summary, description string

	// sections maps each heading of cobra's help, such as "Flags", to the text below it. "Commands" has all groups of subcommands.
	sections map[string]string
}

var (
	sectionHeading = regexp.MustCompile(`(?m)^(Usage|Examples|[A-Z][\w ]* Commands|Flags|Global Flags):\n|^Use ".*`)
	subcommandLine = regexp.MustCompile(`(?m)^  (\S+) +(.*)$`)
)

func pluginPage(ctx context.Context) (string, error) {
	k3s, err := readCommands(ctx, []string{"k3s"}, "")
	if err != nil {
		return "", err
	}
	rollout, err := readCommands(ctx, []string{"rollout"}, "")
	if err != nil {
		return "", err
	}
	index := [][]string{{"command", "purpose"}}
	var commands strings.Builder
	for _, c := range slices.Concat(k3s, rollout) {
		// Omit the commands that duplicate those of the other plugin, and the groups that only list their subcommands.
		isGroup := c.sections["Commands"] != ""
		if strings.HasPrefix(c.path, "clusterctl k3s rollout") || c.path == "clusterctl rollout completion" || isGroup && c.summary != "" {
			continue
		}
		if isGroup {
			fmt.Fprintf(&commands, "\n## %s\n%s", c.path, paragraphs(c.description))
			continue
		}
		link := fmt.Sprintf("[%s](#%s)", code(c.path), strings.ReplaceAll(c.path, " ", "-"))
		index = append(index, []string{link, c.summary})
		commands.WriteString(c.markdown())
	}
	return strings.NewReplacer(
		"{{index}}\n", table(index),
		"{{global flags}}\n", flagList(k3s[1].sections["Global Flags"]),
		"{{commands}}\n", strings.TrimPrefix(commands.String(), "\n"),
	).Replace(pluginTemplate), nil
}

// readCommands returns a command and all commands below it. Words are the words after "clusterctl", and summary is empty for a plugin's root.
func readCommands(ctx context.Context, words []string, summary string) ([]command, error) {
	run := plugin.Run
	if words[0] == "rollout" {
		run = plugin.RunRollout
	}
	c := command{path: "clusterctl " + strings.Join(words, " "), summary: summary, sections: map[string]string{}}
	var help strings.Builder
	if run(ctx, slices.Concat(words[1:], []string{"--help"}), &help, &help) != 0 {
		return nil, fmt.Errorf("%s --help failed: %s", c.path, &help)
	}
	texts := sectionHeading.Split(help.String(), -1)
	c.description = strings.TrimSpace(texts[0])
	for i, heading := range sectionHeading.FindAllStringSubmatch(help.String(), -1) {
		if strings.HasSuffix(heading[1], " Commands") {
			c.sections["Commands"] += texts[i+1]
		} else {
			c.sections[heading[1]] = strings.TrimRight(texts[i+1], "\n")
		}
	}
	commands := []command{c}
	subcommands := subcommandLine.FindAllStringSubmatch(c.sections["Commands"], -1)
	slices.SortFunc(subcommands, func(a, b []string) int { return strings.Compare(a[1], b[1]) })
	for _, line := range subcommands {
		if line[1] == "help" {
			continue
		}
		below, err := readCommands(ctx, slices.Concat(words, line[1:2]), line[2])
		if err != nil {
			return nil, err
		}
		commands = append(commands, below...)
	}
	return commands, nil
}

func (c command) markdown() string {
	synopsis := strings.TrimSuffix(strings.TrimSpace(c.sections["Usage"]), " [flags]")
	text := fmt.Sprintf("\n### %s\n\n%s\n%s\n%s", c.path, code(synopsis), paragraphs(c.description), fenced("sh", c.sections["Examples"]))
	if flags := flagList(c.sections["Flags"]); flags != "" {
		text += "\n" + flags
	}
	return text
}

// paragraphs converts a command's description to Markdown. Indented paragraphs become lists or code blocks.
func paragraphs(description string) string {
	var text strings.Builder
	for paragraph := range strings.SplitSeq(description, "\n\n") {
		switch {
		case strings.HasPrefix(paragraph, "  - "):
			text.WriteString(inline(strings.ReplaceAll("\n"+paragraph, "\n  ", "\n")) + "\n")
		case strings.HasPrefix(paragraph, "  "):
			text.WriteString("\n" + fenced("text", paragraph))
		default:
			prose, block, hasBlock := strings.Cut(paragraph, "\n  ")
			text.WriteString("\n" + inline(strings.ReplaceAll(prose, "\n", " ")) + "\n")
			if hasBlock {
				text.WriteString(paragraphs("  " + block))
			}
		}
	}
	return text.String()
}

// flagList converts the flags in a help text to a Markdown list. It returns "" if there is no flag except --help.
func flagList(help string) string {
	var list strings.Builder
	for _, f := range parseFlags(help) {
		list.WriteString(f.item())
	}
	return list.String()
}
