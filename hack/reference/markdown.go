package main

import (
	"regexp"
	"strings"
)

// flag is one entry of a flag list that pflag printed.
type flag struct {
	shorthand, name string

	// valueType is empty for a boolean flag.
	valueType string

	// defaultValue is empty if the default is the type's zero value, which pflag does not print.
	defaultValue string

	// usage has the lines of the description.
	usage []string
}

var (
	flagLine      = regexp.MustCompile(`^  (?:(-\w), |    )(--[\w-]+)(?:\[=true\|false\]| (\S+))?  +(.*)$`)
	defaultSuffix = regexp.MustCompile(` ?\(default (.*)\)$`)
)

// parseFlags parses a flag list that pflag printed. It omits --help, and ignores lines that are not indented.
func parseFlags(text string) []flag {
	var flags []flag
	var current *flag
	for line := range strings.SplitSeq(text, "\n") {
		if match := flagLine.FindStringSubmatch(line); match != nil {
			if match[2] == "--help" {
				current = nil
				continue
			}
			flags = append(flags, flag{shorthand: match[1], name: match[2], valueType: match[3]})
			current, line = &flags[len(flags)-1], match[4]
		} else if current == nil || !strings.HasPrefix(line, " ") {
			continue
		}
		if match := defaultSuffix.FindStringSubmatch(line); match != nil {
			current.defaultValue, line = strings.Trim(match[1], `"[]`), strings.TrimSuffix(line, match[0])
		}
		if line = strings.TrimSpace(line); line != "" {
			current.usage = append(current.usage, line)
		}
	}
	return flags
}

// item returns the flag as an item of a Markdown list. Like --help, it omits a default that is the type's zero value.
func (f flag) item() string {
	name := code(strings.TrimSpace(strings.TrimPrefix(f.shorthand+", "+f.name, ", ") + " " + f.valueType))
	if f.defaultValue != "" {
		name += " (default " + code(f.defaultValue) + ")"
	}
	return "- " + name + ": " + inline(strings.Join(f.usage, " ")) + "\n"
}

// table renders a Markdown table whose first row is the header.
func table(rows [][]string) string {
	var text strings.Builder
	for i, row := range rows {
		for _, cell := range row {
			text.WriteString("| " + strings.ReplaceAll(cell, "|", `\|`) + " ")
		}
		text.WriteString("|\n")
		if i == 0 {
			text.WriteString(strings.Repeat("|---", len(row)) + "|\n")
		}
	}
	return text.String()
}

// code formats text as inline code. Empty text stays empty.
func code(text string) string {
	if text == "" {
		return ""
	}
	return "`" + text + "`"
}

// codeWord matches the flags and field paths in a help text.
var codeWord = regexp.MustCompile(`\B--\w[\w-]*(=\w+)?|\B-o json|\b(spec|rollout)(\.\w+)+`)

// inline formats the flags and field paths in a help text as code.
func inline(text string) string { return codeWord.ReplaceAllStringFunc(text, code) }

// fenced returns a code block with the lines of text, without their indentation of two spaces.
func fenced(language, text string) string {
	return "```" + language + strings.ReplaceAll("\n"+text, "\n  ", "\n") + "\n```\n"
}
