package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync"
	"time"
)

// benchmark takes the fleets of all providers through the same phases.
type benchmark struct {
	options options
	started time.Time
	entries []*entry
}

// entry is one provider's part of a benchmark. After an error, its fleet is stopped and the other providers continue.
type entry struct {
	result
	provider provider
	fleet    *fleet
	ctx      context.Context
	abort    context.CancelCauseFunc
	failed   bool
	errs     []error
}

func newBenchmark(ctx context.Context, o options, providers []provider) *benchmark {
	b := &benchmark{options: o, started: time.Now()}
	for _, p := range providers {
		e := &entry{provider: p, result: result{name: p.name, starts: map[int]*startResult{}, changes: map[string]*changeResult{}}}
		e.ctx, e.abort = context.WithCancelCause(ctx)
		b.entries = append(b.entries, e)
	}
	return b
}

// steps returns the fleet sizes at which the start is measured, beginning with zero.
func steps(clusters int) []int {
	return slices.Compact([]int{0, clusters / 10, clusters * 3 / 10, clusters})
}

// run prints each result when it is known, and at the end a report of everything that was measured, even after an error.
func (b *benchmark) run(ctx context.Context) error {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	go watchMemory(ctx, b.abortLast)
	fmt.Printf("Logs are in %s.\n", b.options.logs)

	b.inTurn("starting", func(e *entry) (err error) {
		e.fleet, err = startFleet(e.ctx, e.provider, b.options)
		return err
	})
	for i, size := range steps(b.options.clusters) {
		b.together(fmt.Sprintf("growing to %d clusters", size), func(e *entry) error { return b.grow(e, size) })
		b.inTurn(fmt.Sprintf("starting with %d clusters", size), func(e *entry) error { return b.measureStart(e, size, i == 1) })
	}
	b.together("resting", b.measureRest)
	if b.options.changes && b.options.clusters >= minChangingClusters {
		b.inTurn("changing", b.measureChanges)
	}

	var results []result
	for _, e := range b.entries {
		results = append(results, e.result)
	}
	fmt.Println()
	writeReport(os.Stdout, b.options, results)
	var errs []error
	for _, e := range b.entries {
		errs = append(append(errs, e.errs...), e.stop())
	}
	return errors.Join(errs...)
}

func (b *benchmark) grow(e *entry, size int) error {
	if size == 0 {
		return nil
	}
	if e.fleet.template == nil {
		if err := e.fleet.createTemplate(e.ctx); err != nil {
			return err
		}
		b.logf(e, "created the template cluster")
	}
	if err := e.fleet.grow(e.ctx, size); err != nil {
		return err
	}
	b.logf(e, "seeded %d clusters", size)
	return nil
}

// measureStart leaves the provider running only at the last size.
func (b *benchmark) measureStart(e *entry, size int, patchWorkers bool) error {
	r, err := e.fleet.measureStart(e.ctx)
	if err != nil {
		return err
	}
	e.starts[size] = r
	b.logf(e, "start with %d clusters: settled in %.0f s, CPU %.1f s, peak memory %s; writes: %s", size, r.took.Seconds(), r.cpu.Seconds(), r.peak, r.writes)
	if patchWorkers && b.options.workers > 0 {
		if e.workers, err = e.fleet.patchWorkers(e.ctx); err != nil {
			// The other measurements do not depend on this one.
			b.fail(e, "patching workers", err)
		} else {
			b.logf(e, "%d status updates of workers caused %d control plane and %d bootstrap reconciles",
				workerPatches, e.workers.reconciles[controlPlaneProcess], e.workers.reconciles[bootstrapProcess])
		}
	}
	if size < b.options.clusters {
		e.fleet.stopProvider()
	} else {
		e.fleet.startRoutines(e.ctx)
	}
	return nil
}

func (b *benchmark) measureRest(e *entry) (err error) {
	b.logf(e, "resting for %s, after a warm-up of %s", b.options.rest, max(time.Until(e.fleet.warmUpEnd()), 0).Round(time.Second))
	if e.rest, err = e.fleet.measureRest(e.ctx); e.rest != nil {
		b.logf(e, "rest: CPU %.1f s, peak memory %s, %d control plane reconciles; writes: %s",
			e.rest.totalCPU().Seconds(), e.rest.peak, e.rest.reconciles[controlPlaneProcess], e.rest.writes)
	}
	return err
}

// measureChanges runs one provider alone. A rollout uses all CPUs, which would make the other provider's probes time out.
func (b *benchmark) measureChanges(e *entry) error {
	for _, other := range b.entries {
		if other != e && !other.failed {
			other.fleet.stopProvider()
		}
	}
	if len(e.fleet.managers) == 0 {
		if _, err := e.fleet.measureStart(e.ctx); err != nil {
			return err
		}
	}
	return e.fleet.measureChanges(e.ctx, func(phase string, r *changeResult) {
		e.changes[phase] = r
		b.logf(e, "%s: %.0f s, CPU %.1f s, peak memory %s, median latency %s; writes: %s", phase, r.took.Seconds(), r.cpu.Seconds(), r.peak, r.latency(0.5), r.writes)
	})
}

// inTurn runs a phase for one provider at a time, so that they do not compete for the CPU.
func (b *benchmark) inTurn(name string, phase func(*entry) error) {
	for _, e := range b.entries {
		b.runPhase(e, name, phase)
	}
}

// together runs a phase for all providers at the same time.
func (b *benchmark) together(name string, phase func(*entry) error) {
	var group sync.WaitGroup
	for _, e := range b.entries {
		group.Go(func() { b.runPhase(e, name, phase) })
	}
	group.Wait()
}

func (b *benchmark) runPhase(e *entry, name string, phase func(*entry) error) {
	if e.failed {
		return
	}
	err := context.Cause(e.ctx)
	if err == nil {
		err = phase(e)
	}
	if err == nil {
		return
	}
	if e.ctx.Err() != nil {
		err = context.Cause(e.ctx) // The phase's own error is only a consequence.
	}
	e.failed = true
	b.fail(e, name, errors.Join(err, e.stop()))
}

func (b *benchmark) fail(e *entry, phase string, err error) {
	b.logf(e, "failed while %s: %v", phase, err)
	e.errs = append(e.errs, fmt.Errorf("%s, %s: %w", e.name, phase, err))
}

// abortLast kills the provider of the last fleet that is still running. That is kubeadm's, if it takes part.
func (b *benchmark) abortLast(cause error) {
	for _, e := range slices.Backward(b.entries) {
		if e.ctx.Err() == nil {
			e.abort(cause)
			return
		}
	}
}

func (e *entry) stop() error {
	e.abort(nil)
	if e.fleet == nil {
		return nil
	}
	return e.fleet.stop()
}

func (b *benchmark) logf(e *entry, format string, args ...any) {
	elapsed := int(time.Since(b.started).Seconds())
	fmt.Printf("[%02d:%02d] %s: %s\n", elapsed/60, elapsed%60, e.name, fmt.Sprintf(format, args...))
}
