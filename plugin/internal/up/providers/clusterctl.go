package providers

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

func findClusterctl() (string, error) {
	return exec.LookPath(cmp.Or(besidePlugin("clusterctl"), "clusterctl"))
}

// RunClusterctl writes clusterctl's output to the log, and shows its end only in an error.
func RunClusterctl(ctx context.Context, p *progress.Printer, args ...string) error {
	binary, err := findClusterctl()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Env = append(os.Environ(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	for _, gate := range existinghosts.SelfManagedGates {
		cmd.Env = append(cmd.Env, gate+"=true")
	}
	return RunLogged(p, cmd)
}

// RunLogged runs a prepared command of clusterctl as [RunClusterctl] does.
func RunLogged(p *progress.Printer, cmd *exec.Cmd) error {
	args := cmd.Args[1:]
	p.Record(p.Stamped("Running clusterctl " + output.ShellWords(args...)))
	printed := &clusterctlOutput{progress: p}
	cmd.Stdout, cmd.Stderr = printed, printed
	err := cmd.Run()
	printed.endLine()
	p.SetStep("")
	if err == nil {
		return nil
	}
	if printed.lines > len(printed.last) {
		p.Log.Open()
	}
	return fmt.Errorf("clusterctl %s failed: %w\n%s%s", args[0], err, strings.Join(printed.last, "\n"), p.Log.Hint())
}

const (
	// These limit the lines of one call of clusterctl in the log and in an error.
	maxLoggedLines = 1000
	maxQuotedLines = 15

	maxClusterctlLine = 16 << 10
)

// clusterctlStep matches the lines with which "init" and "upgrade apply" begin a step.
var clusterctlStep = regexp.MustCompile(`^(Fetching|Installing|Waiting for|Checking|Performing|Scaling down|Deleting) `)

// clusterctlOutput redacts and logs whole lines, because a write can end within a secret.
type clusterctlOutput struct {
	progress *progress.Printer
	partial  []byte

	// inKey is true between the first and the last line of a private key.
	inKey bool

	lines int
	last  []string
}

// Write implements [io.Writer].
func (o *clusterctlOutput) Write(text []byte) (int, error) {
	for part := range bytes.Lines(text) {
		if len(o.partial) <= maxClusterctlLine {
			o.partial = append(o.partial, part...)
		}
		if bytes.HasSuffix(part, []byte("\n")) {
			o.endLine()
		}
	}
	return len(text), nil
}

func (o *clusterctlOutput) endLine() {
	p, line, wasInKey := o.progress, strings.TrimRight(string(o.partial), " \r\n"), o.inKey
	o.partial = o.partial[:0]
	if strings.Contains(line, "PRIVATE KEY-----") {
		o.inKey = !strings.Contains(line, "-----END ")
	}
	if line == "" || wasInKey {
		return
	}
	if len(line) > maxClusterctlLine {
		words, _, hasSpace := strings.CutLast(line[:maxClusterctlLine], " ")
		line = "..."
		if hasSpace {
			line = words + " ..."
		}
	}
	line = p.Secrets.Text(line)
	if o.lines++; o.lines <= maxLoggedLines {
		p.Record(p.Stamped("  " + line))
	}
	o.last = append(o.last[max(0, len(o.last)+1-maxQuotedLines):], line)
	if clusterctlStep.MatchString(line) {
		p.SetStep(line)
	}
}
