//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// BenchmarkHosted creates three hosted clusters, one after the other, and reports medians. A kubeconfig counts as usable when the
// control plane is initialized and a request with it succeeds, because the server restarts before that. A server start lasts from
// the creation of its Pod to its readiness. The writes at rest are counted over a minute in which each cluster is reconciled.
func BenchmarkHosted(b *testing.B) {
	const runs = 3
	var totals, starts, overheads []time.Duration
	var clusters []*hostedCluster
	for i := range runs {
		h := prepareHosted(b, management, fmt.Sprint("bench-hosted-", i))
		total, serverStarts := h.measureCreation()
		require.Len(b, serverStarts, 2)
		both := serverStarts[0] + serverStarts[1]
		totals, starts, overheads, clusters = append(totals, total), append(starts, both), append(overheads, total-both), append(clusters, h)
	}
	b.ReportMetric(median(totals), "s-to-kubeconfig")
	b.ReportMetric(median(starts), "s-in-two-server-starts")
	b.ReportMetric(median(overheads), "s-beyond-two-starts")

	h := clusters[0]
	h.awaitQuiet()
	from, before := time.Now(), h.metric(`controller_runtime_reconcile_total{controller="kthreeshostedcontrolplane"`)
	for _, h := range clusters {
		h.annotate("example.com/reconcile")
	}
	time.Sleep(time.Minute) // The minute that is measured.
	reconciles := h.metric(`controller_runtime_reconcile_total{controller="kthreeshostedcontrolplane"`) - before
	require.GreaterOrEqual(b, reconciles, float64(runs))
	b.ReportMetric(reconciles, "reconciles-at-rest")
	b.ReportMetric(float64(len(h.operatorRequests(from, "create", "update", "patch", "delete"))), "writes-at-rest")
	b.ReportMetric(0, "ns/op")
}

// measureCreation returns the time from the manifests to a usable kubeconfig, and the duration of each server start.
func (h *hostedCluster) measureCreation() (total time.Duration, starts []time.Duration) {
	h.t.Helper()
	pods, err := h.at.Client.Watch(h.t.Context(), &corev1.PodList{}, client.InNamespace(h.namespace))
	require.NoError(h.t, err)
	measured := make(chan []time.Duration)
	go func() {
		var durations []time.Duration
		var ready []types.UID
		created := map[types.UID]time.Time{}
		for event := range pods.ResultChan() {
			switch pod, ok := event.Object.(*corev1.Pod); {
			case !ok:
			case created[pod.UID].IsZero():
				created[pod.UID] = time.Now()
			case podReady(pod) && !slices.Contains(ready, pod.UID):
				ready, durations = append(ready, pod.UID), append(durations, time.Since(created[pod.UID]))
			}
		}
		measured <- durations
	}()
	begin := time.Now()
	h.start(0)
	h.await("a usable kubeconfig", 100*time.Millisecond, func(ctx context.Context) error {
		if cp := h.controlPlane(); !conditions.IsTrue(cp, controlplanev1.InitializedCondition) {
			return errors.New(hostedSummary(cp))
		}
		w, err := h.connect(ctx)
		if err != nil {
			return err
		}
		return w.Client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	})
	total = time.Since(begin)
	pods.Stop()
	return total, <-measured
}
