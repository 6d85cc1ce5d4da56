package main

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/token"
)

const (
	// fullRest is the longest interval between two resyncs. The default sync period is 10 minutes, and controller-runtime varies
	// it by up to 10%.
	fullRest = 11 * time.Minute

	// workerPatches is the number of status updates that patchWorkers sends.
	workerPatches = 200
)

// processMemory holds the peak resident memory of a provider's processes, in bytes.
type processMemory [2]int64

func (p processMemory) sum() int64 { return p[bootstrapProcess] + p[controlPlaneProcess] }

// startResult is the cost of starting a provider with existing clusters.
type startResult struct {
	took, cpu time.Duration
	peak      processMemory
	writes    writes
}

// restResult is the cost of idle clusters.
type restResult struct {
	counters
	took   time.Duration
	cpu    [2]time.Duration
	peak   processMemory
	writes writes
	// workloadRequests and connections count the requests to workload clusters and the new connections for them.
	workloadRequests, connections int64
}

// usage returns the CPU time and the peak memory of each process.
func (f *fleet) usage() (cpu [2]time.Duration, peak processMemory, err error) {
	if err := f.checkRunning(); err != nil {
		return cpu, peak, err
	}
	for i, m := range f.managers {
		var cpuErr, peakErr error
		cpu[i], cpuErr = m.cpu()
		peak[i], peakErr = m.peak()
		err = errors.Join(err, cpuErr, peakErr)
	}
	return cpu, peak, err
}

// measureStart starts the provider, waits until it has settled, and leaves it running.
func (f *fleet) measureStart(ctx context.Context) (*startResult, error) {
	position, err := f.audit.position()
	if err != nil {
		return nil, err
	}
	if err := f.startProvider(ctx); err != nil {
		return nil, err
	}
	settled, err := f.awaitSettled(ctx)
	if err != nil {
		return nil, err
	}
	cpu, peak, err := f.usage()
	if err != nil {
		return nil, err
	}
	written, err := f.audit.writesSince(position)
	return &startResult{took: settled.Sub(f.started), cpu: cpu[bootstrapProcess] + cpu[controlPlaneProcess], peak: peak, writes: written}, err
}

// startRoutines makes the clusters do what idle clusters do, until ctx ends. Call it as soon as the fleet has its
// final size: without heartbeats, the operator would report the etcd members' health as unknown.
func (f *fleet) startRoutines(ctx context.Context) {
	// The heartbeats are as old as the template, so the first new one would make the others look stale.
	for _, cluster := range f.workloads.all() {
		for _, server := range f.template.servers {
			cluster.changeNode(renamed(server, cluster.name), func(node *corev1.Node) { renewConditions(node, true) })
		}
	}
	for _, routine := range f.provider.routines {
		go routine.run(ctx, f.workloads.all())
	}
}

// measureRest measures the running provider after [fleet.startRoutines] and a warm-up. It returns a result together
// with an error if the measurement is complete but invalid.
func (f *fleet) measureRest(ctx context.Context) (*restResult, error) {
	if err := sleep(ctx, time.Until(f.warmUpEnd())); err != nil {
		return nil, err
	}
	before, err := f.readCounters(ctx)
	if err != nil {
		return nil, err
	}
	r, err := f.rest(ctx)
	if err != nil {
		return nil, err
	}
	after, err := f.readCounters(ctx)
	if err != nil {
		return nil, err
	}
	r.counters = after.minus(before)
	if f.profiled() {
		for _, m := range f.managers {
			err = errors.Join(err, m.saveProfile(ctx, "heap", "heap?gc=1", 0), m.saveProfile(ctx, "goroutine", "goroutine", 0))
		}
	}
	if n := r.reconciles[controlPlaneProcess]; f.options.rest >= fullRest && n < f.size() {
		err = errors.Join(err, fmt.Errorf("the rest contained only %d control plane reconciles for %d clusters", n, f.size()))
	}
	problem, listErr := f.unhealthy(ctx)
	if problem != "" {
		listErr = fmt.Errorf("a cluster is unhealthy after the rest: %s", problem)
	}
	return r, errors.Join(err, listErr)
}

// warmUpEnd returns when the rest may begin. An informer skips its first resync for a handler that was added after it started,
// so a provider first resyncs after two sync periods: 18 to 22 minutes after its start. A full rest that begins after 13 minutes
// contains that resync, with time to work through it, and no other. A shorter rest has no warm-up.
func (f *fleet) warmUpEnd() time.Time {
	if f.options.rest < fullRest {
		return f.started
	}
	return f.started.Add(13 * time.Minute)
}

func (c counters) minus(earlier counters) counters {
	for i := range c.reconciles {
		c.reconciles[i] -= earlier.reconciles[i]
	}
	c.failures, c.reads = c.failures-earlier.failures, c.reads-earlier.reads
	return c
}

func (f *fleet) profiled() bool { return f.options.profile && f.provider.name == k3sProvider.name }

// rest waits for the duration of the rest. It measures everything that needs no scrape, so the cost of scrapes stays out of
// the result.
func (f *fleet) rest(ctx context.Context) (*restResult, error) {
	for _, m := range f.managers {
		if err := m.resetPeak(); err != nil {
			return nil, err
		}
	}
	position, err := f.audit.position()
	if err != nil {
		return nil, err
	}
	cpuBefore, _, err := f.usage()
	if err != nil {
		return nil, err
	}
	w, start := f.workloads, time.Now()
	requests, connections, workloadWrites := w.requests.Load(), w.connections.Load(), w.writes.Load()

	var background errgroup.Group
	resting, stop := context.WithTimeout(ctx, f.options.rest)
	defer stop()
	if seconds := int(f.options.rest.Seconds()); f.profiled() {
		for _, m := range f.managers {
			background.Go(func() error {
				return m.saveProfile(ctx, "cpu", fmt.Sprintf("profile?seconds=%d", seconds), f.options.rest)
			})
		}
	}
	<-resting.Done()
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}

	r := &restResult{took: time.Since(start), workloadRequests: w.requests.Load() - requests, connections: w.connections.Load() - connections}
	if r.cpu, r.peak, err = f.usage(); err != nil {
		return nil, err
	}
	for i := range r.cpu {
		r.cpu[i] -= cpuBefore[i]
	}
	if r.writes, err = f.audit.writesSince(position); err != nil {
		return nil, err
	}
	if n := w.writes.Load() - workloadWrites; n > 0 {
		r.writes["in workload clusters"] = int(n)
	}
	return r, background.Wait()
}

// patchWorkers updates the status of worker Machines and returns the reconciles that this caused. Call it directly after
// the provider has settled: the routines are not running then, and the first periodic reconcile is minutes away.
func (f *fleet) patchWorkers(ctx context.Context) (*counters, error) {
	var workers []string
	for _, stored := range f.template.resources {
		if stored.kind.Kind == "Machine" && !slices.Contains(f.template.servers, stored.name) {
			workers = append(workers, stored.name)
		}
	}
	before, _, err := f.awaitIdle(ctx, 2*quietTime)
	if err != nil {
		return nil, err
	}
	for n := range workerPatches {
		// Consecutive patches go to different clusters, so that a work queue merges as few of them as possible.
		machine := &clusterv1.Machine{}
		machine.Namespace, machine.Name = namespace, renamed(workers[n/f.size()%len(workers)], clusterName(n%f.size()))
		patch := fmt.Appendf(nil, `[{"op":"add","path":"/status/conditions/0/message","value":"Update %d"}]`, n)
		if err := f.env.Client.Status().Patch(ctx, machine, client.RawPatch(types.JSONPatchType, patch)); err != nil {
			return nil, fmt.Errorf("patching the status of Machine %s: %w", machine.Name, err)
		}
	}
	after, _, err := f.awaitIdle(ctx, quietTime)
	if err != nil {
		return nil, err
	}
	if running := time.Since(f.started); running >= token.CheckInterval {
		return nil, fmt.Errorf("the count may include periodic reconciles, because the provider started %s ago; use fewer clusters", running.Round(time.Second))
	}
	return new(after.minus(before)), nil
}
