//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"time"
)

// logInterval is how often the logs of pods are copied. It is shorter than the life of any log file.
const logInterval = 200 * time.Millisecond

// collectLogs copies the logs of containers to LogDir, because the kubelet deletes them with their pod.
func (h *Hosting) collectLogs(ctx context.Context) error {
	if err := os.MkdirAll(h.LogDir, 0o755); err != nil {
		return err
	}
	collector := &logCollector{from: h.nodePath("/var/log/pods"), to: h.LogDir, open: map[string]logCopy{}}
	h.runUntilStop(ctx, collector.run)
	return nil
}

// logCollector follows the files NAMESPACE_POD_UID/CONTAINER/RESTARTS.log of one directory.
type logCollector struct {
	from, to string
	// open is indexed by the path of the source.
	open map[string]logCopy
}

// logCopy keeps its source open, so that the last lines can be read after the kubelet has deleted the file.
type logCopy struct{ source, target *os.File }

func (c *logCollector) run(ctx context.Context) {
	ticker := time.NewTicker(logInterval)
	defer ticker.Stop()
	for last := false; !last; {
		select {
		case <-ctx.Done():
			last = true
		case <-ticker.C:
		}
		if err := errors.Join(c.openNew(), c.copy(last)); err != nil {
			fmt.Fprintln(os.Stderr, "environment: collecting the logs of pods:", err)
		}
	}
}

func (c *logCollector) openNew() error {
	paths, err := filepath.Glob(filepath.Join(c.from, "*/*/*.log"))
	if err != nil {
		return err
	}
	for _, path := range paths {
		if _, found := c.open[path]; found {
			continue
		}
		source, err := os.Open(path)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			return err
		}
		name := strings.ReplaceAll(strings.TrimPrefix(path, c.from+"/"), "/", "_")
		target, err := os.OpenFile(filepath.Join(c.to, name), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
		if err != nil {
			return errors.Join(err, source.Close())
		}
		c.open[path] = logCopy{source: source, target: target}
	}
	return nil
}

// copy appends the new lines of each log. It closes the logs that were deleted, or all logs if last is set.
func (c *logCollector) copy(last bool) error {
	var errs []error
	for path, log := range c.open {
		_, deleted := os.Stat(path)
		_, err := io.Copy(log.target, log.source)
		errs = append(errs, err)
		if last || deleted != nil {
			errs = append(errs, log.source.Close(), log.target.Close())
			delete(c.open, path)
		}
	}
	return errors.Join(errs...)
}
