//go:build linux

package main

import (
	"fmt"
	"io"
	"time"
)

// report prints the demo's progress. Each line starts with the elapsed time.
type report struct {
	out   io.Writer
	begin time.Time
	// last is the time of the most recent line.
	last time.Time
}

func newReport(out io.Writer) *report { return &report{out: out, begin: time.Now(), last: time.Now()} }

// step prints the heading of a demo step.
func (r *report) step(format string, args ...any) { r.line("==> "+format, args...) }

// detail prints an indented line within a step.
func (r *report) detail(format string, args ...any) { r.line("    "+format, args...) }

func (r *report) line(format string, args ...any) {
	r.last = time.Now()
	fmt.Fprintf(r.out, "[%4.0fs] "+format+"\n", append([]any{time.Since(r.begin).Seconds()}, args...)...)
}

// text prints a title and a block of text, without the elapsed time.
func (r *report) text(title, text string) { fmt.Fprintf(r.out, "\n%s\n%s", title, text) }

// silent returns the time since the most recent line.
func (r *report) silent() time.Duration { return time.Since(r.last) }
