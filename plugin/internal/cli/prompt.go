package cli

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/spf13/cobra"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

// ErrNoInput is the cause if the standard input has ended before a confirmation.
var ErrNoInput = errors.New("nothing was changed, because the confirmation prompt received no input")

// Confirm prompts the user to continue, and returns an error unless the user enters y or yes.
func Confirm(ctx context.Context, cmd *cobra.Command) error {
	fmt.Fprint(cmd.ErrOrStderr(), "Continue? [y/N] ")
	answer, err := ReadInput(ctx, func() (string, error) { return bufio.NewReader(cmd.InOrStdin()).ReadString('\n') })
	if err != nil && !errors.Is(err, io.EOF) {
		return fmt.Errorf("reading the confirmation: %w", err)
	}
	if answer == "" {
		return fmt.Errorf("%w. To run without a prompt, see the --yes flag in %s --help", ErrNoInput, cmd.CommandPath())
	}
	if answer = strings.ToLower(strings.TrimSpace(answer)); answer != "y" && answer != "yes" {
		return errors.New("nothing was changed, because you did not confirm with y")
	}
	return nil
}

// IsInteractive reports whether the command's input and both of its outputs are terminals. A command that earlier releases ran without
// a prompt may prompt only then, so that scripts keep working.
func IsInteractive(cmd *cobra.Command) bool {
	input, isFile := cmd.InOrStdin().(*os.File)
	return isFile && output.IsTerminal(input) && output.IsTerminal(cmd.OutOrStdout()) && output.IsTerminal(cmd.ErrOrStderr())
}

// ReadInput returns the result of read, or an error if ctx is cancelled first. A terminal read cannot be interrupted, so its goroutine then
// runs until the process exits.
func ReadInput(ctx context.Context, read func() (string, error)) (string, error) {
	var answer string
	done := make(chan error, 1)
	go func() {
		text, err := read()
		answer = text
		done <- err
	}()
	select {
	case err := <-done:
		return answer, err
	case <-ctx.Done():
		return "", errors.New("interrupted: nothing was changed")
	}
}
