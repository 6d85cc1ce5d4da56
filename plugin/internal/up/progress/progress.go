package progress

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

// Printer prints a line whenever the state of a host or of the cluster changes. All its output is redacted, and copied to the log.
// It is safe for concurrent use.
type Printer struct {
	Secrets redact.Redactor

	// These are set before the first phase. log is nil if the command has none.
	Now   func() time.Time
	start time.Time
	Log   *Log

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

// New returns a Printer that already redacts the secrets in the environment.
func New(to io.Writer) *Printer {
	p := &Printer{to: to, Now: time.Now, start: time.Now(), states: map[string]string{}, seen: map[string]bool{}}
	p.Secrets.AddEnvironment(os.Environ())
	return p
}

// UseClock replaces the system's clock, unless now is nil.
func (p *Printer) UseClock(now func() time.Time) {
	if now != nil {
		p.Now = now
		p.start = now()
	}
}

// Write implements [io.Writer], for warnings and prompts.
func (p *Printer) Write(text []byte) (int, error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return len(text), p.write(string(text))
}

func (p *Printer) write(text string) error {
	text = p.Secrets.Text(text)
	p.Log.write(text)
	_, err := p.to.Write([]byte(text))
	return err
}

// Record writes a text only to the log.
func (p *Printer) Record(text string) { p.Log.write(p.Secrets.Text(text)) }

// Quote returns an untrusted text as a part of a line.
func (p *Printer) Quote(untrusted string) string {
	line := output.OneLine(p.Secrets.Text(untrusted))
	if len(line) > maxQuote {
		return text.Truncate(line, maxQuote) + "..."
	}
	return line
}

// Stamped returns a line with the time since the start of the command.
func (p *Printer) Stamped(line string) string {
	elapsed := int(p.Now().Sub(p.start).Seconds())
	return fmt.Sprintf("%2d:%02d %s\n", elapsed/60, elapsed%60, line)
}

// Say prints the state of a subject, unless that is its last one. A state that is new in this stage counts as progress.
func (p *Printer) Say(subject, format string, args ...any) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if state := output.OneLine(fmt.Sprintf(format, args...)); p.states[subject] != state {
		p.advance(subject + ": " + state)
		p.setState(subject, state)
	}
}

// sayFailure is like say, but never counts as progress. It prints each error only once in a stage, even if errors alternate.
func (p *Printer) sayFailure(subject, state string, err error) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state = output.OneLine(fmt.Sprintf("%s. The last attempt failed: %v", state, err))
	p.last = subject + ": " + state
	if gist := stall.Gist(p.last); !p.seen[gist] {
		p.seen[gist] = true
		p.setState(subject, state)
	}
}

func (p *Printer) setState(subject, state string) {
	p.states[subject] = state
	p.last = subject + ": " + state
	_ = p.write(p.Stamped(p.last))
}

// advance records progress, unless the stage has had the line before.
func (p *Printer) advance(line string) (isNew bool) {
	if p.seen[line] {
		return false
	}
	p.seen[line] = true
	p.advanced = p.Now()
	return true
}

// ShowActivity prints work that is under way, unless the stage has had it before. The subject keeps its state.
func (p *Printer) ShowActivity(subject, activity string) {
	line := subject + ": " + p.Quote(activity)
	p.mutex.Lock()
	defer p.mutex.Unlock()
	if p.advance(line) {
		_ = p.write(p.Stamped(line))
	}
}

// Note prints a line that is neither a state nor progress.
func (p *Printer) Note(subject, line string) { fmt.Fprint(p, p.Stamped(subject+": "+line)) }

// Warn prints a warning on one line.
func (p *Printer) Warn(format string, args ...any) {
	fmt.Fprintln(p, "Warning:", output.OneLine(fmt.Sprintf(format, args...)))
}

// SetStep records the current step of clusterctl. An empty step means that clusterctl has ended.
func (p *Printer) SetStep(step string) {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	p.step = step
}

// ShowStep prints the current step of clusterctl, if it is running.
func (p *Printer) ShowStep(subject string) {
	p.mutex.Lock()
	step := p.step
	p.mutex.Unlock()
	if step != "" {
		p.ShowActivity(subject, "clusterctl: "+step)
	}
}

// BeginStage counts as progress.
func (p *Printer) BeginStage() {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	clear(p.seen)
	p.advanced = p.Now()
}

// LastProgress returns when the current stage last advanced.
func (p *Printer) LastProgress() time.Time {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.advanced
}

// IsCopying reports whether the last state of a host is an upload that has begun in this stage.
func (p *Printer) IsCopying(name string) bool {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	state := p.states[name]
	return strings.HasPrefix(state, "Copying ") && p.seen[name+": "+state]
}

// Latest returns the last state that was reported, with its subject.
func (p *Printer) Latest() string {
	p.mutex.Lock()
	defer p.mutex.Unlock()
	return p.last
}

// PendingError is the reason why an awaited state has not been reached yet. Unlike other errors, it is printed at once.
type PendingError string

func (e PendingError) Error() string { return string(e) }

// DelayError is like [PendingError], but has a cause that would only alarm the user of a healthy run, such as a raw condition or
// advice for a repair. The cause is printed only after [stall.ReportAfter] without progress.
type DelayError struct {
	// Reason is printed at once. Cause may be empty.
	Reason, Cause string
}

func (e *DelayError) Error() string {
	if e.Cause == "" {
		return e.Reason
	}
	return e.Reason + ": " + e.Cause
}

// sayDelay prints the reason of a delay like a state. Its cause is never progress, and is printed only once in a stage.
func (p *Printer) sayDelay(subject, state string, delay *DelayError) {
	p.Say(subject, "%s: %s", state, delay.Reason)
	p.mutex.Lock()
	defer p.mutex.Unlock()
	// The error of a timeout quotes this line.
	p.last = subject + ": " + output.OneLine(state+": "+delay.Error())
	isStalled := p.Now().Sub(p.advanced) >= stall.ReportAfter
	if gist := stall.Gist(p.last); isStalled && delay.Cause != "" && !p.seen[gist] {
		p.seen[gist] = true
		_ = p.write(p.Stamped(p.last))
	}
}

// quietPeriod is how long errors are expected, for example while a webhook starts.
const quietPeriod = 45 * time.Second

// Await calls attempt until it succeeds or ctx ends. It prints errors that last, because they may need the user.
func (p *Printer) Await(ctx context.Context, subject, state string, attempt func() error) error {
	p.Say(subject, "%s", state)
	expectedUntil := p.Now().Add(quietPeriod)
	var follower cli.Follower // It has no timeout, because ctx has the timeout of the whole command.
	return follower.Follow(ctx, cli.Operation{}, func(ctx context.Context) (bool, error) {
		err := attempt()
		delay, isDelayed := errors.AsType[*DelayError](err)
		switch reason, isPending := errors.AsType[PendingError](err); {
		case err == nil || ctx.Err() != nil:
			return true, ctx.Err()
		case isPending:
			p.Say(subject, "%s: %s", state, reason)
			expectedUntil = p.Now().Add(quietPeriod)
		case isDelayed:
			p.sayDelay(subject, state, delay)
			expectedUntil = p.Now().Add(quietPeriod)
		case p.Now().After(expectedUntil):
			p.sayFailure(subject, state, err)
		}
		return false, nil
	})
}

// Pause waits for one poll interval. It returns an error if ctx ends first.
func Pause(ctx context.Context) error {
	select {
	case <-ctx.Done():
		return ctx.Err()
	case <-time.After(cli.PollInterval):
		return nil
	}
}
