package up

import (
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// startLog begins the log of the command, unless it is a preview.
func (r *run) startLog(cmd *cobra.Command, out io.Writer) {
	if r.dryRun {
		return
	}
	words := []string{r.name}
	cmd.Flags().Visit(func(flag *pflag.Flag) { words = append(words, "--"+flag.Name+"="+flag.Value.String()) })
	r.progress.Log = &progress.Log{Name: r.files.LogFile(), Streams: []io.Writer{out, cmd.ErrOrStderr()}}
	started := r.progress.Now().UTC().Format(time.RFC3339)
	r.progress.Record(fmt.Sprintf("%s%s clusterctl k3s up %s (plugin %s)\n", progress.LogHeader, started, output.ShellWords(words...), r.release))
}

// printOutcome prints the result, and copies it to the log. It then returns an error if the backup lacks the data, or a recovered
// cluster is incomplete.
func (r *run) printOutcome(c cli.Env) error {
	var shortfall error
	if done, isResult := r.outcome.(*result); isResult {
		done.SnapshotProblem = r.progress.Secrets.Text(done.SnapshotProblem) // It quotes a server.
		shortfall = done.Err(done.Backup, "Correct the cause, and run: clusterctl k3s up "+r.name)
		if shortfall == nil && len(done.Problems) > 0 {
			shortfall = cli.ErrNegativeResult
		}
	}
	var printed strings.Builder
	c.Out = io.MultiWriter(c.Out, &printed)
	err := c.Print(r.outcome)
	r.progress.Record(printed.String())
	return errors.Join(err, shortfall)
}

// endLog writes the command's error, which may be nil. A command that fails before it has opened the log only appends to an existing file.
func (s *session) endLog(err error) {
	log := s.progress.Log
	if log == nil {
		return
	}
	// Without the lock, a different command may be writing the log.
	if hasLock := s.files.IsLocked(); hasLock && (err == nil || files.Exists(log.Name)) {
		log.Open()
	}
	if problem := log.Close(err); problem != nil && !errors.Is(problem, progress.ErrRedirected) {
		s.progress.Warn("the log %s is incomplete: %v", log.Name, problem)
	}
}
