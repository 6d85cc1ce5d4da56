//go:build linux

package timeline

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"
)

// Write is one request of a client that does not retry. Its times are relative to the start of the operation.
type Write struct {
	Sent, Ended time.Duration

	// Err is nil if the write was acknowledged.
	Err error
}

// Writes are the requests of one client during an operation. They may overlap.
type Writes []Write

// Failed returns the number of writes that were not acknowledged.
func (w Writes) Failed() int { return len(w.failures()) }

func (w Writes) failures() Writes {
	return slices.DeleteFunc(slices.Clone(w), func(write Write) bool { return write.Err == nil })
}

// gap is a period without an acknowledgment.
type gap struct{ start, took time.Duration }

// gaps covers the time from the start of the operation to the end of the last write.
func (w Writes) gaps() (gaps []gap) {
	var last time.Duration
	for i, write := range slices.SortedFunc(slices.Values(w), func(a, b Write) int { return cmp.Compare(a.Ended, b.Ended) }) {
		if write.Err == nil || i == len(w)-1 {
			gaps = append(gaps, gap{start: last, took: write.Ended - last})
			last = write.Ended
		}
	}
	return gaps
}

// LongestGap returns the longest time without an acknowledgment. It is at least the interval between two writes.
func (w Writes) LongestGap() (longest time.Duration) {
	for _, gap := range w.gaps() {
		longest = max(longest, gap.took)
	}
	return longest
}

// notableGap is the aim for the longest gap.
const notableGap = time.Second

// Explain returns a line for each gap above one second and each failed write, with the step of the timeline in which it began. The
// timeline may be empty.
func (w Writes) Explain(t Timeline) string {
	var lines strings.Builder
	for _, gap := range w.gaps() {
		if gap.took > notableGap {
			fmt.Fprintf(&lines, "%6.1f s %+6.1f s  gap     %s\n", gap.start.Seconds(), gap.took.Seconds(), t.stepAt(gap.start))
		}
	}
	for _, write := range w.failures() {
		fmt.Fprintf(&lines, "%6.1f s %+6.1f s  failed  %s: %v\n", write.Sent.Seconds(), (write.Ended - write.Sent).Seconds(), t.stepAt(write.Sent), write.Err)
	}
	return lines.String()
}

func (t Timeline) stepAt(elapsed time.Duration) string {
	for _, interval := range t {
		if elapsed -= interval.Took; elapsed < 0 {
			return string(interval.Party) + ", " + interval.Step
		}
	}
	return ""
}
