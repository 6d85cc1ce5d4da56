package main

import (
	"fmt"
	"io"
	"strings"
	"time"
)

// result holds a provider's measurements. Those that failed or did not run are nil or missing.
type result struct {
	name string
	// starts is keyed by the number of clusters.
	starts map[int]*startResult
	rest   *restResult
	// workers holds the reconciles that the status updates of workers caused.
	workers *counters
	// changes is keyed by the phase.
	changes map[string]*changeResult
}

// row is a line of a table. Its value function returns false if a provider has no measurement.
type row struct {
	label, format string
	value         func(result) (float64, bool)
}

func megabytes(bytes int64) float64 { return float64(bytes) / 1e6 }

func (p processMemory) String() string {
	return fmt.Sprintf("%.0f MB (control plane %.0f, bootstrap %.0f)", megabytes(p.sum()), megabytes(p[controlPlaneProcess]), megabytes(p[bootstrapProcess]))
}

func (r *restResult) totalCPU() time.Duration {
	return r.cpu[bootstrapProcess] + r.cpu[controlPlaneProcess]
}

// rowOf returns a row for one measurement of a result, which may be nil.
func rowOf[T any](measurement func(result) *T, label, format string, value func(*T) float64) row {
	return row{label, format, func(r result) (float64, bool) {
		if m := measurement(r); m != nil {
			return value(m), true
		}
		return 0, false
	}}
}

func startAt(size int) func(result) *startResult {
	return func(r result) *startResult { return r.starts[size] }
}

func summaryRows(o options) []row {
	const memory, seconds, count = "%.0f MB", "%.1f s", "%.0f"
	start, rest, workers := startAt(o.clusters), func(r result) *restResult { return r.rest }, func(r result) *counters { return r.workers }
	return []row{
		rowOf(start, "start: peak memory", memory, func(r *startResult) float64 { return megabytes(r.peak.sum()) }),
		rowOf(start, "start: CPU time", seconds, func(r *startResult) float64 { return r.cpu.Seconds() }),
		rowOf(start, "start: time to settle", "%.0f s", func(r *startResult) float64 { return r.took.Seconds() }),
		rowOf(start, "start: writes", count, func(r *startResult) float64 { return float64(r.writes.total()) }),
		rowOf(rest, "rest: peak memory", memory, func(r *restResult) float64 { return megabytes(r.peak.sum()) }),
		rowOf(rest, "rest: peak memory, control plane", memory, func(r *restResult) float64 { return megabytes(r.peak[controlPlaneProcess]) }),
		rowOf(rest, "rest: peak memory, bootstrap", memory, func(r *restResult) float64 { return megabytes(r.peak[bootstrapProcess]) }),
		rowOf(rest, "rest: CPU, share of one core", "%.1f%%", func(r *restResult) float64 { return 100 * r.totalCPU().Seconds() / r.took.Seconds() }),
		rowOf(rest, "rest: CPU time, control plane", seconds, func(r *restResult) float64 { return r.cpu[controlPlaneProcess].Seconds() }),
		rowOf(rest, "rest: CPU time, bootstrap", seconds, func(r *restResult) float64 { return r.cpu[bootstrapProcess].Seconds() }),
		rowOf(rest, "rest: control plane reconciles", count, func(r *restResult) float64 { return float64(r.reconciles[controlPlaneProcess]) }),
		rowOf(rest, "rest: bootstrap reconciles", count, func(r *restResult) float64 { return float64(r.reconciles[bootstrapProcess]) }),
		rowOf(rest, "rest: failed reconciles", count, func(r *restResult) float64 { return float64(r.failures) }),
		rowOf(rest, "rest: reads from the management cluster", count, func(r *restResult) float64 { return float64(r.reads) }),
		rowOf(rest, "rest: writes", count, func(r *restResult) float64 { return float64(r.writes.total()) }),
		rowOf(rest, "rest: requests to workload clusters", count, func(r *restResult) float64 { return float64(r.workloadRequests) }),
		rowOf(rest, "rest: new connections to workload clusters", count, func(r *restResult) float64 { return float64(r.connections) }),
		rowOf(workers, fmt.Sprintf("control plane reconciles for %d status updates of workers", workerPatches), count,
			func(c *counters) float64 { return float64(c.reconciles[controlPlaneProcess]) }),
	}
}

func changeRows() (rows []row) {
	for _, phase := range []string{idlePhase, rolloutPhase, outagePhase, recoveryPhase} {
		add := func(label, format string, value func(*changeResult) float64) {
			rows = append(rows, rowOf(func(r result) *changeResult { return r.changes[phase] }, phase+": "+label, format, value))
		}
		if phase != idlePhase {
			add("duration", "%.0f s", func(r *changeResult) float64 { return r.took.Seconds() })
			add("CPU time", "%.0f s", func(r *changeResult) float64 { return r.cpu.Seconds() })
			add("peak memory", "%.0f MB", func(r *changeResult) float64 { return megabytes(r.peak.sum()) })
			add("writes", "%.0f", func(r *changeResult) float64 { return float64(r.writes.total()) })
		}
		add("median latency of a healthy cluster", "%.0f ms", func(r *changeResult) float64 { return float64(r.latency(0.5).Milliseconds()) })
		add("highest latency of a healthy cluster", "%.0f ms", func(r *changeResult) float64 { return float64(r.latency(1).Milliseconds()) })
	}
	return rows
}

// writeReport writes the results as Markdown.
func writeReport(w io.Writer, o options, results []result) {
	var report strings.Builder
	fmt.Fprintf(&report, "Clusters: %d. Servers in each: %d. Workers in each: %d. GOGC: %d. Rest: %s.\nHardware: %s.\n",
		o.clusters, o.servers, o.workers, o.gogc, o.rest, hardware())
	if o.rest < fullRest {
		fmt.Fprintf(&report, "The rest was shorter than %s, so it may lack a resync and its figures are not comparable.\n", fullRest)
	}
	if o.profile {
		report.WriteString("The operator was profiled, which adds to its CPU and memory at rest.\n")
	}
	writeTable(&report, "", append(summaryRows(o), changeRows()...), results)
	report.WriteString("\nWrite requests at rest, including those that changed nothing:\n")
	for _, r := range results {
		if r.rest != nil {
			fmt.Fprintf(&report, "- %s: %s\n", r.name, r.rest.writes)
		}
	}
	var series []row
	for _, size := range steps(o.clusters) {
		series = append(series, rowOf(startAt(size), fmt.Sprint(size), "%.0f MB", func(r *startResult) float64 { return megabytes(r.peak.sum()) }))
	}
	report.WriteString("\nPeak memory of both processes during a start:\n")
	writeTable(&report, "clusters", series, results)
	_, _ = io.WriteString(w, report.String())
}

// writeTable writes a column for each provider and, for two providers, the ratio of the first to the second.
func writeTable(w *strings.Builder, heading string, rows []row, results []result) {
	const missing = "n/a"
	header := []string{heading}
	for _, r := range results {
		header = append(header, r.name)
	}
	compares := len(results) == 2
	if compares {
		header = append(header, "ratio")
	}
	fmt.Fprintf(w, "\n| %s |\n|---|%s\n", strings.Join(header, " | "), strings.Repeat("--:|", len(header)-1))
	for _, row := range rows {
		cells := []string{row.label}
		var values []float64
		for _, r := range results {
			cell := missing
			if value, measured := row.value(r); measured {
				cell, values = fmt.Sprintf(row.format, value), append(values, value)
			}
			cells = append(cells, cell)
		}
		if len(values) == 2 && values[1] > 0 {
			cells = append(cells, fmt.Sprintf("%.2f", values[0]/values[1]))
		} else if compares {
			cells = append(cells, missing)
		}
		fmt.Fprintf(w, "| %s |\n", strings.Join(cells, " | "))
	}
}
