package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"golang.org/x/sync/errgroup"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// The phases of a fleet that changes. The idle phase measures the latency for comparison.
const idlePhase, rolloutPhase, outagePhase, recoveryPhase = "idle", "rollout", "outage", "recovery"

const (
	minChangingClusters = 10
	changeTimeout       = time.Hour

	// outageTime exceeds the time after which both providers report a cluster's health as unknown.
	outageTime = 7 * time.Minute

	// idleSamples is the number of latencies that the idle phase measures.
	idleSamples = 15
)

// changeResult is the cost of one phase.
type changeResult struct {
	startResult
	// latencies are the sorted times from a change of an uninvolved control plane to the update of its status. It is never empty.
	latencies []time.Duration
}

func (r *changeResult) latency(quantile float64) time.Duration {
	return r.latencies[int(quantile*float64(len(r.latencies)-1))].Round(time.Millisecond)
}

// changingFleet follows the control planes with a watch, because listing them would compete with the provider for the CPU.
type changingFleet struct {
	*fleet
	controlPlanes client.Reader
	report        func(phase string, r *changeResult)
}

// measureChanges rolls a tenth of the clusters, and then takes three tenths offline and brings them back.
func (f *fleet) measureChanges(ctx context.Context, report func(string, *changeResult)) (err error) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	c := &changingFleet{fleet: f, report: report}
	if c.controlPlanes, err = f.startCache(ctx, cache.Options{}, newObject(f.provider.kind)); err != nil {
		return err
	}
	if err := c.measure(ctx, idlePhase, func(ctx context.Context) error { return sleep(ctx, idleSamples*quietTime) }); err != nil {
		return err
	}
	clusters, tenth := f.workloads.all(), f.size()/10
	if err := c.measureRollout(ctx, clusters[:tenth]); err != nil {
		return err
	}
	return c.measureOutage(ctx, clusters[tenth:4*tenth])
}

// startCache returns a reader for objects of the given kinds, which the caller must not modify. It works until ctx ends.
func (f *fleet) startCache(ctx context.Context, options cache.Options, kinds ...client.Object) (client.Reader, error) {
	options.Scheme, options.DefaultTransform, options.DefaultUnsafeDisableDeepCopy = f.env.Client.Scheme(), cache.TransformStripManagedFields(), new(true)
	objects, err := cache.New(f.env.Config, options)
	if err != nil {
		return nil, fmt.Errorf("creating a cache: %w", err)
	}
	go func() { _ = objects.Start(ctx) }() // It fails only if it is started twice.
	objects.WaitForCacheSync(ctx)
	for _, kind := range kinds {
		if _, err := objects.GetInformer(ctx, kind); err != nil {
			return nil, err
		}
	}
	return objects, nil
}

func (c *changingFleet) measureOutage(ctx context.Context, clusters []*workload) error {
	for _, cluster := range clusters {
		cluster.link.down()
	}
	reconnect := sync.OnceFunc(func() {
		for _, cluster := range clusters {
			cluster.link.up()
		}
	})
	defer reconnect()
	err := c.measure(ctx, outagePhase, func(ctx context.Context) error {
		return cmp.Or(sleep(ctx, outageTime), c.awaitHealth(ctx, clusters, false))
	})
	if err != nil {
		return err
	}
	return c.measure(ctx, recoveryPhase, func(ctx context.Context) error {
		reconnect()
		return c.awaitHealth(ctx, clusters, true)
	})
}

// measure reports what the provider uses while run runs.
func (c *changingFleet) measure(ctx context.Context, phase string, run func(context.Context) error) error {
	position, err := c.audit.position()
	for _, m := range c.managers {
		err = errors.Join(err, m.resetPeak())
	}
	before, _, usageErr := c.usage()
	if err := errors.Join(err, usageErr); err != nil {
		return err
	}
	r, start, uninvolved := &changeResult{}, time.Now(), clusterName(c.size()-1)
	group, ctx := errgroup.WithContext(ctx)
	running, stop := context.WithCancel(ctx)
	defer stop()
	group.Go(func() error {
		defer stop()
		defer func() { r.took = time.Since(start) }()
		return run(ctx)
	})
	group.Go(func() error {
		for sleep(running, quietTime) == nil || len(r.latencies) == 0 {
			latency, err := c.measureLatency(ctx, uninvolved)
			if err != nil {
				return err
			}
			r.latencies = append(r.latencies, latency)
		}
		return nil
	})
	if err := group.Wait(); err != nil {
		return fmt.Errorf("%s: %w", phase, err)
	}
	slices.Sort(r.latencies)
	after, peak, usageErr := c.usage()
	r.peak, r.cpu = peak, after[bootstrapProcess]+after[controlPlaneProcess]-before[bootstrapProcess]-before[controlPlaneProcess]
	if r.writes, err = c.audit.writesSince(position, uninvolved); err == nil && usageErr == nil {
		c.report(phase, r)
	}
	return errors.Join(err, usageErr)
}

// measureLatency changes a field that has no effect on a healthy cluster, and returns the time until the status reflects it.
func (c *changingFleet) measureLatency(ctx context.Context, name string) (time.Duration, error) {
	changed := customResource(c.provider.kind, name, nil)
	if err := c.patch(ctx, changed, `{"spec":{"remediation":{"minHealthyPeriodSeconds":%d}}}`, int(time.Since(c.started).Milliseconds())); err != nil {
		return 0, err
	}
	start := time.Now()
	err := await(ctx, changeTimeout, 2*time.Millisecond, func(ctx context.Context) (string, error) {
		current, err := c.controlPlane(ctx, name)
		if observed, _, _ := unstructured.NestedInt64(current.Object, "status", "observedGeneration"); observed < changed.GetGeneration() {
			return "the reconcile of " + name, errors.Join(err, c.checkRunning())
		}
		return "", nil
	})
	return time.Since(start), err
}

func (f *fleet) patch(ctx context.Context, object client.Object, format string, args ...any) error {
	if err := f.env.Client.Patch(ctx, object, client.RawPatch(types.MergePatchType, fmt.Appendf(nil, format, args...))); err != nil {
		return fmt.Errorf("patching %s: %w", object.GetName(), err)
	}
	return nil
}

func (c *changingFleet) controlPlane(ctx context.Context, name string) (*unstructured.Unstructured, error) {
	object := customResource(c.provider.kind, name, nil)
	return object, c.controlPlanes.Get(ctx, client.ObjectKeyFromObject(object), object)
}

// awaitHealth waits until each control plane has reported that it is healthy, or that it is not.
func (c *changingFleet) awaitHealth(ctx context.Context, clusters []*workload, healthy bool) error {
	return await(ctx, changeTimeout, 250*time.Millisecond, func(ctx context.Context) (string, error) {
		for ; len(clusters) > 0; clusters = clusters[1:] {
			controlPlane, err := c.controlPlane(ctx, clusters[0].name)
			if err != nil {
				return "", err
			}
			if problem, err := c.problemOf(controlPlane); err != nil || (problem == "") != healthy {
				return fmt.Sprintf("the health of %s to change. %s", clusters[0].name, problem), err
			}
		}
		return "", nil
	})
}
