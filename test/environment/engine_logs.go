//go:build linux

package environment

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"
)

// followJournal prints the journal from its beginning. A new container has none until journald has started.
const followJournal = `until journalctl --quiet --lines=1 | grep -q .; do sleep 0.2; done 2>/dev/null
exec journalctl --follow --no-tail --no-pager`

// MachineLog returns the path of the file with the journal of a machine's container, or with the output of a load
// balancer. The file outlives the container.
func (e *Engine) MachineLog(container string) string {
	return filepath.Join(e.env.LogDir, "docker", container+".log")
}

// followLogs copies the log of each container that the docker provider starts into the environment's log directory.
func (e *Engine) followLogs(ctx context.Context) error {
	const role = "io.x-k8s.kind.role"
	ctx, e.stopLogs = context.WithCancel(context.WithoutCancel(ctx))
	cmd := e.command(ctx, "events", "--filter=event=start", "--filter=label="+role,
		`--format={{.Actor.Attributes.name}} {{index .Actor.Attributes "`+role+`"}}`)
	events, err := cmd.StdoutPipe()
	if err != nil {
		return fmt.Errorf("watching containers: %w", err)
	}
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("watching containers: %w", err)
	}
	go func() {
		for lines := bufio.NewScanner(events); lines.Scan(); {
			name, role, _ := strings.Cut(lines.Text(), " ")
			if role == "external-load-balancer" {
				go e.copyLog(ctx, name, "logs", "--follow", name)
			} else {
				go e.copyLog(ctx, name, "exec", name, "sh", "-c", followJournal)
			}
		}
		_ = cmd.Wait() // Stop has killed it.
	}()
	return nil
}

// copyLog appends the output of a docker command to a container's log.
func (e *Engine) copyLog(ctx context.Context, container string, args ...string) {
	log, err := os.OpenFile(e.MachineLog(container), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	if err != nil {
		fmt.Fprintln(os.Stderr, "environment:", err)
		return
	}
	defer log.Close()
	cmd := e.command(ctx, args...)
	cmd.Stdout, cmd.Stderr = log, log
	_ = cmd.Run() // It fails when the container stops.
}
