package environment

import (
	"context"
	"io"
)

// Exec runs a command in a container, with the given streams.
func (e *Engine) Exec(ctx context.Context, container string, command []string, stdin io.Reader, stdout, stderr io.Writer) error {
	cmd := e.command(ctx, append([]string{"exec", "--interactive", container}, command...)...)
	cmd.Stdin, cmd.Stdout, cmd.Stderr = stdin, stdout, stderr
	return cmd.Run()
}
