package target

import (
	"context"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/plugin/internal/output"
)

const (
	// readingLifetime is how long a [ProviderWatch] reuses a reading, which limits the requests of a command on many clusters.
	readingLifetime = 3 * time.Second

	// renewalPollInterval is the interval at which Leases are read while a success waits for their renewal.
	renewalPollInterval = 500 * time.Millisecond

	readingTimeout = 10 * time.Second

	mayBeOutdated = "The status may be outdated, because "

	// WaitingForProviders is the progress message of a success that [ProviderWatch.Confirm] has not confirmed.
	WaitingForProviders = "Waiting for the providers to confirm the result"
)

// ProviderProblem returns a message if Cluster API or a K3s provider is not running, does not renew its Lease, or has only just
// acquired it. If clusters are given, only the providers and shards that reconcile them count.
//
// It returns "" if the status is current, and also if that is unknown: for providers without leader election or outside the cluster, and
// for a user who may not read Deployments and Leases.
func (m *Management) ProviderProblem(ctx context.Context, clusters ...*clusterv1.Cluster) string {
	return m.WatchProviders().Problem(ctx, clusters...)
}

// ProviderWatch follows the providers during a wait. It is safe for concurrent use.
type ProviderWatch struct {
	client *Management

	mutex     sync.Mutex
	providers []provider
	leases    map[client.ObjectKey]leaseReading

	// listed and read are the local times at which the last reading of the Deployments and of the Leases ended.
	listed, read time.Time

	// err is the error of the last reading.
	err error

	// permitted is true once a Lease was read. Forbidden is then retried, because an API server can return it while it starts.
	permitted bool

	// warned has the local time at which each problem was last passed to Warn.
	warned map[string]time.Time
}

// WatchProviders returns a watch for one command. It sends no request.
func (m *Management) WatchProviders() *ProviderWatch {
	return &ProviderWatch{client: m, leases: map[client.ObjectKey]leaseReading{}, warned: map[string]time.Time{}}
}

// Problem is like [Management.ProviderProblem], but reuses a reading for a few seconds. Use it to explain a wait, and
// [ProviderWatch.Confirm] to end it.
func (w *ProviderWatch) Problem(ctx context.Context, clusters ...*clusterv1.Cluster) string {
	problem, _ := w.check(ctx, readingLifetime, time.Time{}, clusters)
	return problem
}

// Confirm returns "" if a success that was just read from the status may be reported, and otherwise the problem. After a problem, read
// the status again.
//
// It blocks until each provider has renewed its Lease once more, because a provider whose host has just failed still has a recent
// Lease. That takes one retry period, or five if a provider has just stopped. Without Leases, it returns at once.
func (w *ProviderWatch) Confirm(ctx context.Context, clusters ...*clusterv1.Cluster) string {
	return w.ConfirmSince(ctx, time.Now(), clusters...)
}

// ConfirmSince is like [ProviderWatch.Confirm] for a status that was read at the given local time. Calls with the same time share one wait.
func (w *ProviderWatch) ConfirmSince(ctx context.Context, read time.Time, clusters ...*clusterv1.Cluster) string {
	lifetime := readingLifetime
	for {
		problem, renewed := w.check(ctx, lifetime, read, clusters)
		if problem != "" || renewed {
			return problem
		}
		select {
		case <-ctx.Done():
			return mayBeOutdated + "the providers have not renewed their Leases since it was read."
		case <-time.After(renewalPollInterval):
			lifetime = renewalPollInterval
		}
	}
}

// Warn prints a problem, unless it is empty or was also passed within the last minute. A wait can therefore call it for each cluster in
// each poll.
func (w *ProviderWatch) Warn(out io.Writer, problem string) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if problem != "" && time.Since(w.warned[problem]) > time.Minute {
		fmt.Fprintln(out, "Warning:", problem)
	}
	w.warned[problem] = time.Now()
}

// check reads the providers unless the last reading is younger than lifetime. renewed is true if each Lease was renewed after since.
func (w *ProviderWatch) check(ctx context.Context, lifetime time.Duration, since time.Time, clusters []*clusterv1.Cluster) (problem string, renewed bool) {
	w.mutex.Lock()
	defer w.mutex.Unlock()
	if time.Since(w.read) >= lifetime {
		// If the caller's wait has ended, keep the last reading, which is more useful than the cancellation error.
		if err := w.refresh(ctx); ctx.Err() == nil {
			w.err, w.read = err, time.Now()
		}
	}
	switch {
	case w.read.IsZero():
		return "", false
	case isUnreadable(w.err) && !w.permitted:
		return "", true
	case w.err != nil:
		return mayBeOutdated + "the providers cannot be checked: " + output.OneLine(w.err.Error()), false
	}
	var stopped []*provider
	var starting []string
	renewed = true
	for i := range w.providers {
		p := &w.providers[i]
		lease := w.leases[p.lease]
		unrelated := len(clusters) > 0 && !slices.ContainsFunc(clusters, p.reconciles)
		switch {
		case unrelated || p.runsElsewhere(lease):
		case !lease.isRenewed(p.retryPeriod):
			stopped = append(stopped, p)
		case !lease.hasRefreshed(clusters):
			starting = append(starting, p.name)
		case lease.renewedAfter.Before(since):
			renewed = false
		}
	}
	return w.describe(stopped, starting), renewed
}

// describe explains the first stopped provider and names the others, which usually have the same cause.
func (w *ProviderWatch) describe(stopped []*provider, starting []string) string {
	if len(stopped) == 0 && len(starting) == 0 {
		return ""
	}
	if len(stopped) == 0 {
		return fmt.Sprintf("%sprovider %s has just started. Allow it %s to update the status.", mayBeOutdated, starting[0], refreshTime)
	}
	state, action := w.client.whyStopped(stopped[0], w.leases[stopped[0].lease])
	var names []string
	for _, p := range stopped {
		names = append(names, p.name)
	}
	if others := slices.Compact(names)[1:]; len(others) > 0 {
		state += ". Also not running: " + strings.Join(others, ", ")
	}
	return fmt.Sprintf("%sprovider %s %s. %s", mayBeOutdated, names[0], state, action)
}

func (w *ProviderWatch) refresh(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, readingTimeout)
	defer cancel()
	if time.Since(w.listed) >= readingLifetime {
		providers, err := w.client.readProviders(ctx)
		if err != nil {
			return err
		}
		w.providers, w.listed = providers, time.Now()
	}
	for _, p := range w.providers {
		if p.lease.Name == "" {
			continue
		}
		lease, requested := &coordinationv1.Lease{}, time.Now()
		if err := w.client.Get(ctx, p.lease, lease); apierrors.IsNotFound(err) && !apierrors.IsUnexpectedServerError(err) {
			lease = nil
		} else if err != nil {
			return fmt.Errorf("reading Lease %s: %w", p.lease, err)
		}
		w.leases[p.lease] = w.leases[p.lease].next(lease, requested, w.client.Now())
	}
	w.permitted = len(w.leases) > 0
	return nil
}

// isUnreadable reports whether the user lacks a permission, or uses a proxy that does not serve the object.
func isUnreadable(err error) bool {
	return apierrors.IsForbidden(err) || apierrors.IsNotFound(err) || meta.IsNoMatchError(err)
}
