//go:build e2e && docker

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

// measureHosted creates hosted control planes. A kubeconfig counts as usable when the control plane is initialized and a request
// with it succeeds, because the server restarts before that. A server start lasts from the creation of its Pod to its readiness.
func (s *dockerSuite) measureHosted(t *testing.T) {
	var totals, starts []time.Duration
	eachRun(t, "hosted", func(t *testing.T, name string) {
		c, h := s.prepareHosted(t, name)
		total, serverStarts := h.measureCreation(func() { c.applyTemplate("docker-hosted", clusterSpec{Servers: 1, Version: s.previous}) })
		require.Len(t, serverStarts, 2)
		totals, starts = append(totals, total), append(starts, serverStarts[0]+serverStarts[1])
	})
	fmt.Printf("\nHosted control plane: %.1f s to a usable kubeconfig, of which %.1f s are two server starts\n", median(totals), median(starts))
}

// measureCreation returns the time from the manifests to a usable kubeconfig, and the duration of each server start.
func (h *hostedCluster) measureCreation(apply func()) (total time.Duration, starts []time.Duration) {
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
	apply()
	begin := time.Now()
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
