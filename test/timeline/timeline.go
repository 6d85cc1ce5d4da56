//go:build linux

// Package timeline records what a cluster on the docker provider waits for during an operation, and which component is responsible.
//
// [Observer] samples the hosts, K3s and the management cluster, and [State.Wait] attributes each sample. Any time that no rule
// explains counts as the operator's.
package timeline

import (
	"fmt"
	"slices"
	"strings"
	"time"
)

// Party is the cause of a wait.
type Party string

// Safety stands for the operator's deliberate waits.
const (
	K3s            Party = "K3s"
	Infrastructure Party = "infrastructure"
	ClusterAPI     Party = "Cluster API"
	Safety         Party = "safety waits"
	Operator       Party = "operator"
)

var parties = []Party{K3s, Infrastructure, ClusterAPI, Safety, Operator}

// Wait is a step of an operation.
type Wait struct {
	Party Party
	Step  string
}

// Interval is the time that one wait lasted.
type Interval struct {
	Wait
	Took time.Duration
}

// Timeline lists the consecutive intervals of one operation.
type Timeline []Interval

// stableTime is how long a host watches a healthy K3s before it accepts an in-place update.
const stableTime = 30 * time.Second

// Add appends time to the timeline. When a host has accepted an update, the end of its trial becomes a safety wait.
func (t *Timeline) Add(wait Wait, took time.Duration) {
	if n := len(*t); n > 0 {
		switch last := &(*t)[n-1]; {
		case last.Wait == wait:
			last.Took += took
			return
		case last.Wait == trial && last.Took >= stableTime:
			last.Took -= stableTime
			*t = append(*t, Interval{Wait{Safety, "watch the updated K3s"}, stableTime})
		}
	}
	*t = append(*t, Interval{wait, took})
}

// Total returns the duration of the operation.
func (t Timeline) Total() time.Duration { return t.of(parties...) }

func (t Timeline) of(selected ...Party) (sum time.Duration) {
	for _, interval := range t {
		if slices.Contains(selected, interval.Party) {
			sum += interval.Took
		}
	}
	return sum
}

// String returns a line for each interval, with its start and its duration.
func (t Timeline) String() string {
	var lines strings.Builder
	for i, interval := range t {
		fmt.Fprintf(&lines, "%6.1f s %+6.1f s  %-14s  %s\n", t[:i].Total().Seconds(), interval.Took.Seconds(), interval.Party, interval.Step)
	}
	return lines.String()
}

// Report collects the timelines of several runs. The zero value is ready to use.
type Report struct {
	operations []string
	runs       map[string][]Timeline
}

// Add adds one run of an operation.
func (r *Report) Add(operation string, t Timeline) {
	if r.runs == nil {
		r.runs = map[string][]Timeline{}
	}
	if r.runs[operation] == nil {
		r.operations = append(r.operations, operation)
	}
	r.runs[operation] = append(r.runs[operation], t)
}

// String returns a Markdown table. Each cell is a median of its own, so a row need not add up.
func (r *Report) String() string {
	var table strings.Builder
	table.WriteString("| operation | runs | total |")
	for _, party := range parties {
		fmt.Fprintf(&table, " %s |", party)
	}
	fmt.Fprintf(&table, " operator's share |\n|---|%s\n", strings.Repeat("--:|", len(parties)+3))
	for _, operation := range r.operations {
		runs := r.runs[operation]
		fmt.Fprintf(&table, "| %s | %d | %.0f s |", operation, len(runs), median(runs, func(t Timeline) float64 { return t.Total().Seconds() }))
		for _, party := range parties {
			fmt.Fprintf(&table, " %.1f s |", median(runs, func(t Timeline) float64 { return t.of(party).Seconds() }))
		}
		fmt.Fprintf(&table, " %.1f%% |\n", median(runs, func(t Timeline) float64 { return 100 * t.of(Operator).Seconds() / t.Total().Seconds() }))
	}
	return table.String()
}

func median(runs []Timeline, value func(Timeline) float64) float64 {
	var values []float64
	for _, run := range runs {
		values = append(values, value(run))
	}
	slices.Sort(values)
	return values[len(values)/2]
}
