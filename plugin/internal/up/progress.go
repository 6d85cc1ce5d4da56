package up

import (
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"

	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/redact"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// maxQuote limits a text from a host, a Pod or clusterctl within a line.
const maxQuote = 500

// progress prints a line whenever the state of a host or of the cluster changes. All its output is redacted, and copied to the log.
// It is safe for concurrent use.
type progress struct {
	secrets redact.Redactor

	// These are set before the first phase. log is nil if the command has none.
	now   func() time.Time
	start time.Time
	log   *commandLog

	mutex  sync.Mutex
	to     io.Writer
	states map[string]string
	last   string

	// seen has the lines of the current stage, and advanced is when the newest of them first appeared. A line that returns is no progress.
	seen     map[string]bool
	advanced time.Time

	// step is the current step of clusterctl, or empty. It is printed only after a silence.
	step string
}

func newProgress(to io.Writer) *progress {
	p := &progress{to: to, now: time.Now, start: time.Now(), states: map[string]string{}, seen: map[string]bool{}}
	p.secrets.AddEnvironment(os.Environ())
	return p
}

// useClock replaces the system's clock, unless now is nil.
func (p *progress) useClock(now func() time.Time) {
	if now != nil {
		p.now = now
		p.start = now()
	}
}

// Write implements [io.Writer], for warnings and prompts.
func (p *progress) Write(text []byte) (int, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return len(text), p.write(string(text))
}

func (p *progress) write(text string) error {
	text = p.secrets.Text(text)
	p.log.write(text)
	_, err := p.to.Write([]byte(text))
	return err
}

// record writes a text only to the log.
func (p *progress) record(text string) { p.log.write(p.secrets.Text(text)) }

// quote returns an untrusted text as a part of a line.
func (p *progress) quote(untrusted string) string {
	line := output.OneLine(p.secrets.Text(untrusted))
	if len(line) > maxQuote {
		return text.Truncate(line, maxQuote) + "..."
	}
	return line
}

// stamped returns a line with the time since the start of the command.
func (p *progress) stamped(line string) string {
	elapsed := int(p.now().Sub(p.start).Seconds())
	return fmt.Sprintf("%2d:%02d %s\n", elapsed/60, elapsed%60, line)
}

// say prints the state of a subject, unless that is its last one. A state that is new in this stage counts as progress.
func (p *progress) say(subject, format string, args ...any) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if state := output.OneLine(fmt.Sprintf(format, args...)); p.states[subject] != state {
		p.advance(subject + ": " + state)
		p.setState(subject, state)
	}
}

// sayFailure is like say, but never counts as progress. It prints each error only once in a stage, even if errors alternate.
func (p *progress) sayFailure(subject, state string, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state = output.OneLine(fmt.Sprintf("%s. The last attempt failed: %v", state, err))
	p.last = subject + ": " + state
	if gist := stall.Gist(p.last); !p.seen[gist] {
		p.seen[gist] = true
		p.setState(subject, state)
	}
}

func (p *progress) setState(subject, state string) {
	p.states[subject] = state
	p.last = subject + ": " + state
	_ = p.write(p.stamped(p.last))
}

// advance records progress, unless the stage has had the line before.
func (p *progress) advance(line string) (isNew bool) {
	if p.seen[line] {
		return false
	}
	p.seen[line] = true
	p.advanced = p.now()
	return true
}

// showActivity prints work that is under way, unless the stage has had it before. The subject keeps its state.
func (p *progress) showActivity(subject, activity string) {
	line := subject + ": " + p.quote(activity)
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.advance(line) {
		_ = p.write(p.stamped(line))
	}
}

// note prints a line that is neither a state nor progress.
func (p *progress) note(subject, line string) { fmt.Fprint(p, p.stamped(subject+": "+line)) }

func (p *progress) warn(format string, args ...any) {
	fmt.Fprintln(p, "Warning:", output.OneLine(fmt.Sprintf(format, args...)))
}

func (p *progress) setStep(step string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.step = step
}

// showStep prints the current step of clusterctl, if it is running.
func (p *progress) showStep(subject string) {
	p.mutex.Lock()
	step := p.step
	p.mutex.Unlock()
	if step != "" {
		p.showActivity(subject, "clusterctl: "+step)
	}
}

// beginStage counts as progress.
func (p *progress) beginStage() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	clear(p.seen)
	p.advanced = p.now()
}

func (p *progress) lastProgress() time.Time {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.advanced
}

// isCopying reports whether the last state of a host is an upload that has begun in this stage.
func (p *progress) isCopying(name string) bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state := p.states[name]
	return strings.HasPrefix(state, "Copying ") && p.seen[name+": "+state]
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
func (p *progress) await(ctx context.Context, subject, state string, attempt func() error) error {
	p.say(subject, "%s", state)
	expectedUntil := p.now().Add(quietPeriod)
	var follower cli.Follower // It has no timeout, because ctx has the timeout of the whole command.
	return follower.Follow(ctx, cli.Operation{}, func(ctx context.Context) (bool, error) {
		err := attempt()
		switch reason, isPending := errors.AsType[pendingError](err); {
		case err == nil || ctx.Err() != nil:
			return true, ctx.Err()
		case isPending:
			p.say(subject, "%s: %s", state, reason)
			expectedUntil = p.now().Add(quietPeriod)
		case p.now().After(expectedUntil):
			p.sayFailure(subject, state, err)
		}
		return false, nil
	})
}

func pause(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(cli.PollInterval):
		return nil
	}
}
