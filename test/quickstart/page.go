//go:build e2e

package quickstart

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/capk3s/capk3s/hack/checkout"
)

// Step is a block of commands in a guide.
type Step struct {
	// Commands are the text of the block.
	Commands string
	// output is what the page says that they print. It is empty if the page does not say.
	output string
}

var (
	fence = regexp.MustCompile("(?s)```([\\w-]+)\n(.*?)```")

	// looks finds blocks that change nothing. What they print is waited for.
	looks = regexp.MustCompile(`^(kubectl (--kubeconfig \S+ )?get|clusterctl (get|describe|k3s status)) `)
)

// Steps returns the command blocks of the quick start, except those of kind. The first one installs the providers.
func Steps(t *testing.T) []Step {
	t.Helper()
	steps := stepsOf(t, "quick-start.md")
	require.Contains(t, steps[0].Commands, "make deploy")
	return steps
}

// FirstClusterSteps returns the command blocks of docs/first-cluster.md, and its SSH configuration.
func FirstClusterSteps(t *testing.T) (steps []Step, sshConfig string) {
	t.Helper()
	first := blocksOf(t, "first-cluster.md")[0]
	require.Equal(t, "ssh-config", first[1])
	return stepsOf(t, "first-cluster.md"), first[2]
}

func stepsOf(t *testing.T, page string) []Step {
	t.Helper()
	var steps []Step
	blocks := blocksOf(t, page)
	for i, block := range blocks {
		if block[1] != "sh" || strings.HasPrefix(block[2], "kind ") {
			continue
		}
		s := Step{Commands: block[2]}
		if i+1 < len(blocks) && blocks[i+1][1] == "text" {
			s.output = blocks[i+1][2]
		}
		steps = append(steps, s)
	}
	return steps
}

// Transcript returns the commands of the README's transcript, each with the output that follows it.
func Transcript(t *testing.T) []Step {
	t.Helper()
	var steps []Step
	for _, block := range blocksOf(t, "../README.md") {
		for _, entry := range strings.Split("\n"+block[2], "\n$ ")[1:] {
			commands, output, _ := strings.Cut(entry, "\n")
			steps = append(steps, Step{Commands: commands, output: output})
		}
	}
	require.NotEmpty(t, steps)
	return steps
}

// blocksOf returns the fenced blocks of a page, each with its language and text.
func blocksOf(t *testing.T, page string) [][]string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(checkout.Root(), "docs", page))
	require.NoError(t, err)
	return fence.FindAllStringSubmatch(string(content), -1)
}

// different are the parts of an output that differ each time, or between containers and the machines of the test.
var different = []struct {
	pattern *regexp.Regexp
	text    string
}{
	{regexp.MustCompile(`(?i)\b(docker|dev|sandbox)(cluster|machine)`), "infrastructure$2"},
	{regexp.MustCompile(`\bon-demand-\S+`), "SNAPSHOT"},
	{regexp.MustCompile(`-\d{8}-\d{6}\.`), "-TIME."},
	{regexp.MustCompile(`(?m)^ *\d+:\d\d `), "ELAPSED "},
	{regexp.MustCompile(`\b(pi\d)-[0-9a-f]{6}\b`), "$1-*"},               // the Nodes of existing hosts
	{regexp.MustCompile(`(-[bcdfghjklmnpqrstvwxz2456789]{5})+\b`), "-*"}, // the ends of generated names
	{regexp.MustCompile(`\b[0-9a-f]{64}\b`), "DIGEST"},
	{regexp.MustCompile(`\b(\d+[dhms])+\b`), "AGE"},
	{regexp.MustCompile(`[ \t]+`), " "},
	{regexp.MustCompile(`(?m) $`), ""},
}

// printed reports whether an output is what the page says, but for what is different each time. A line with three dots stands
// for any number of lines.
func (s Step) printed(output string) bool {
	pattern := strings.ReplaceAll(regexp.QuoteMeta("\n"+alike(s.output)+"\n"), "\n"+`\.\.\.`, `(\n.*)*`)
	return s.output == "" || regexp.MustCompile("^"+pattern+"$").MatchString("\n"+alike(output)+"\n")
}

func alike(output string) string {
	for _, d := range different {
		output = d.pattern.ReplaceAllString(output, d.text)
	}
	return strings.TrimSpace(output)
}
