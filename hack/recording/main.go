// Command recording draws the README's picture of "clusterctl k3s up". Run it in the root of the repository.
//
// The command and its output come from docs/first-cluster.md, which the test group first-cluster compares with a real run.
package main

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"strings"
)

const (
	guidePath   = "docs/first-cluster.md"
	picturePath = "docs/images/up.svg"
)

// creation matches a block with only the command that creates a cluster, and the block of output that directly follows it.
var creation = regexp.MustCompile("```sh\n(clusterctl k3s up .*--servers.*)\n```\n\n```text\n((?s:.+?))\n```")

// transcript is a command and the lines that it printed.
type transcript struct {
	command string
	output  []string
}

func main() {
	if err := writePicture(); err != nil {
		fmt.Fprintln(os.Stderr, "recording:", err)
		os.Exit(1)
	}
}

func writePicture() error {
	guide, err := os.ReadFile(guidePath)
	if err != nil {
		return err
	}
	recorded, err := findTranscript(string(guide))
	if err != nil {
		return fmt.Errorf("reading %s: %w", guidePath, err)
	}
	return os.WriteFile(picturePath, []byte(recorded.svg()), 0o644)
}

// findTranscript returns the first creation of a cluster in a Markdown page.
func findTranscript(page string) (transcript, error) {
	match := creation.FindStringSubmatch(page)
	if match == nil {
		return transcript{}, errors.New(`no sh block with "clusterctl k3s up" and --servers is directly followed by a text block`)
	}
	return transcript{command: match[1], output: strings.Split(match[2], "\n")}, nil
}
