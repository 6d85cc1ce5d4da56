package main

import (
	"context"
	"fmt"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
)

// quietTime is how long nothing must happen before a provider counts as idle. It is longer than the one second by which
// Cluster API's controllers postpone a repeated reconcile.
const quietTime = 3 * time.Second

// sleep returns an error if ctx ends first.
func sleep(ctx context.Context, duration time.Duration) error {
	select {
	case <-ctx.Done():
	case <-time.After(duration):
	}
	return context.Cause(ctx)
}

// await calls pending until it returns "" or an error. Otherwise pending returns what is awaited, for the timeout's message.
func await(ctx context.Context, timeout, interval time.Duration, pending func(context.Context) (string, error)) error {
	limited, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	awaited := "the first check"
	for {
		current, err := pending(limited)
		if limited.Err() == nil {
			if awaited = current; awaited == "" || err != nil {
				return err
			}
		}
		if sleep(limited, interval) == nil {
			continue
		}
		if ctx.Err() != nil {
			return context.Cause(ctx)
		}
		return fmt.Errorf("timed out after %s waiting for %s", timeout, awaited)
	}
}

// settleTimeout is several times what the slower provider needs on two cores.
func (f *fleet) settleTimeout() time.Duration {
	return 3*time.Minute + time.Duration(f.size())*600*time.Millisecond
}

// awaitSettled waits until the provider has inspected every cluster and is idle, and all control planes are healthy. It
// returns when the provider became idle. The status alone proves nothing, because copies of the template start healthy.
func (f *fleet) awaitSettled(ctx context.Context) (settled time.Time, err error) {
	err = await(ctx, f.settleTimeout(), 250*time.Millisecond, func(context.Context) (string, error) {
		if names := f.workloads.uninspected(); len(names) > 0 {
			return fmt.Sprintf("the provider to inspect %d more clusters, such as %s", len(names), names[0]), f.checkRunning()
		}
		return "", nil
	})
	if err != nil {
		return settled, err
	}
	err = await(ctx, f.settleTimeout(), quietTime, func(ctx context.Context) (string, error) {
		if _, settled, err = f.awaitIdle(ctx, quietTime); err != nil {
			return "", err
		}
		problem, err := f.unhealthy(ctx)
		if problem != "" {
			problem = "healthy control planes: " + problem
		}
		return problem, err
	})
	return settled, err
}

// awaitIdle waits until both processes have reconciled something, unless the fleet is empty, and then nothing for the given
// time. It returns their counters and the start of that time.
func (f *fleet) awaitIdle(ctx context.Context, quiet time.Duration) (last counters, since time.Time, err error) {
	err = await(ctx, f.settleTimeout(), quiet, func(ctx context.Context) (string, error) {
		now := time.Now()
		current, err := f.readCounters(ctx)
		if err != nil {
			return "", err
		}
		started := f.size() == 0 || min(current.reconciles[bootstrapProcess], current.reconciles[controlPlaneProcess]) > 0
		if started && !since.IsZero() && last.pending+current.pending == 0 && last.reconciles == current.reconciles {
			return "", nil
		}
		last, since = current, now
		return fmt.Sprintf("the provider to become idle: %d objects are pending after %d bootstrap and %d control plane reconciles, of which %d failed",
			current.pending, current.reconciles[bootstrapProcess], current.reconciles[controlPlaneProcess], current.failures), nil
	})
	return last, since, err
}

// controlPlaneStatus holds the fields that both providers report.
type controlPlaneStatus struct {
	Status struct {
		ObservedGeneration int64              `json:"observedGeneration"`
		Replicas           int                `json:"replicas"`
		ReadyReplicas      int                `json:"readyReplicas"`
		AvailableReplicas  int                `json:"availableReplicas"`
		UpToDateReplicas   int                `json:"upToDateReplicas"`
		Conditions         []metav1.Condition `json:"conditions"`
	} `json:"status"`
}

// unhealthy describes the first unhealthy control plane, or returns "" if all are healthy.
func (f *fleet) unhealthy(ctx context.Context) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(f.provider.kind)
	if err := f.env.Client.List(ctx, list); err != nil {
		return "", fmt.Errorf("listing control planes: %w", err)
	}
	if len(list.Items) != f.size() {
		return fmt.Sprintf("%d of %d control planes exist", len(list.Items), f.size()), nil
	}
	for _, item := range list.Items {
		if problem, err := f.problemOf(&item); problem != "" || err != nil {
			return problem, err
		}
	}
	return "", nil
}

// problemOf returns "" if a control plane is healthy and up to date.
func (f *fleet) problemOf(item *unstructured.Unstructured) (string, error) {
	var decoded controlPlaneStatus
	if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &decoded); err != nil {
		return "", fmt.Errorf("decoding control plane %s: %w", item.GetName(), err)
	}
	status, want := decoded.Status, f.options.servers
	for _, name := range f.provider.healthConditions {
		switch condition := meta.FindStatusCondition(status.Conditions, name); {
		case condition == nil:
			return fmt.Sprintf("%s has no condition %s", item.GetName(), name), nil
		case condition.Status != metav1.ConditionTrue:
			return fmt.Sprintf("condition %s of %s is %s: %s", name, item.GetName(), condition.Status, condition.Message), nil
		}
	}
	if status.Replicas != want || status.ReadyReplicas != want || status.AvailableReplicas != want || status.UpToDateReplicas != want {
		return fmt.Sprintf("%s has %d replicas (%d ready, %d available, %d up to date) instead of %d",
			item.GetName(), status.Replicas, status.ReadyReplicas, status.AvailableReplicas, status.UpToDateReplicas, want), nil
	}
	if status.ObservedGeneration != item.GetGeneration() {
		return fmt.Sprintf("the status of %s is outdated", item.GetName()), nil
	}
	return "", nil
}
