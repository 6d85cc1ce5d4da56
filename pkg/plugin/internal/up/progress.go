package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
	"github.com/capk3s/capk3s/pkg/plugin/internal/output"
)

// progress prints a line whenever the state of a host or of the cluster changes. It is safe for concurrent use.
type progress struct {
	mutex  sync.Mutex
	to     io.Writer
	start  time.Time
	states map[string]string
	last   string
}

func newProgress(to io.Writer) *progress {
	return &progress{to: to, start: time.Now(), states: map[string]string{}}
}

// Write implements [io.Writer], for warnings and prompts.
func (p *progress) Write(text []byte) (int, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.to.Write(text)
}

// say prints the state of a subject, unless that is its last one.
func (p *progress) say(subject, format string, args ...any) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state := output.OneLine(fmt.Sprintf(format, args...))
	if p.states[subject] == state {
		return
	}
	p.states[subject] = state
	p.last = subject + ": " + state
	elapsed := int(time.Since(p.start).Seconds())
	fmt.Fprintf(p.to, "%2d:%02d %s\n", elapsed/60, elapsed%60, p.last)
}

func (p *progress) warn(format string, args ...any) {
	fmt.Fprintln(p, "Warning:", output.OneLine(fmt.Sprintf(format, args...)))
}

func (p *progress) latest() string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.last
}

// pendingError is the reason why an awaited state has not been reached yet. Unlike other errors, it is printed at once.
type pendingError string

func (e pendingError) Error() string { return string(e) }

// quietPeriod is how long errors are expected, for example while a webhook starts.
const quietPeriod = 45 * time.Second

// await calls attempt until it succeeds or ctx ends. It prints errors that last, because they may need the user.
func (s *session) await(ctx context.Context, state string, attempt func() error) error {
	s.progress.say(s.name, "%s", state)
	for expectedUntil := time.Now().Add(quietPeriod); ; {
		err := attempt()
		switch reason, isPending := errors.AsType[pendingError](err); {
		case err == nil || ctx.Err() != nil:
			return cmp.Or(ctx.Err(), err)
		case isPending:
			s.progress.say(s.name, "%s: %s", state, reason)
			expectedUntil = time.Now().Add(quietPeriod)
		case time.Now().After(expectedUntil):
			s.progress.say(s.name, "%s. The last attempt failed: %v", state, err)
		}
		if err := pause(ctx); err != nil {
			return err
		}
	}
}

func pause(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(cli.PollInterval):
		return nil
	}
}
