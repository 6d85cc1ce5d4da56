//go:build e2e && docker

package e2e

import (
	"context"
	"fmt"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// measureDowntime reads an object every 50 ms while do runs, and returns the sum of the periods from a failed request to the next
// successful one. A request fails if it fails again when it is retried once.
func (c *cluster) measureDowntime(do func()) time.Duration {
	c.t.Helper()
	request := func() error {
		ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
		defer cancel()
		return c.workload.Client.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &corev1.Namespace{})
	}
	ctx, cancel := context.WithCancel(c.t.Context())
	defer cancel()
	result := make(chan time.Duration, 1)
	go func() {
		var downtime time.Duration
		var downSince time.Time
		for ticks := time.Tick(50 * time.Millisecond); ctx.Err() == nil || !downSince.IsZero() && c.t.Context().Err() == nil; <-ticks {
			start, err := time.Now(), request()
			if err != nil {
				err = request()
			}
			switch {
			case err != nil && downSince.IsZero():
				downSince = start
			case err == nil && !downSince.IsZero():
				downtime, downSince = downtime+time.Since(downSince), time.Time{}
			}
		}
		result <- downtime
	}()
	do()
	cancel()
	return <-result
}

// compareDowntimes compares an in-place upgrade of a single server with a plain restart of its K3s.
func (s *dockerSuite) compareDowntimes(t *testing.T) {
	var restarts, upgrades []time.Duration
	eachRun(t, "downtime", func(t *testing.T, name string) {
		c, want := s.prepare(t, name), clusterSpec{Servers: 1, Version: s.previous}
		c.applyTemplate("docker", want, inPlace)
		c.awaitSpec(want)
		upgrades = append(upgrades, c.measureDowntime(func() {
			c.setVersion(s.current)
			c.awaitUpdated(s.current)
		}))
		restarts = append(restarts, c.measureDowntime(c.restartServers))
	})
	fmt.Printf("\nAPI downtime of one server: %.1f s in an in-place upgrade, %.1f s in a plain restart, ratio %.2f\n",
		median(upgrades), median(restarts), median(upgrades)/median(restarts))
}
