//go:build e2e

package e2e

import (
	"bytes"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// TestMetrics_AreServedToWhoMayReadThem reads the metrics of both providers over TLS, as a monitoring system does.
func TestMetrics_AreServedToWhoMayReadThem(t *testing.T) {
	for _, pod := range management.Operator() {
		// A pod may be ready a moment before its metrics are served.
		require.EventuallyWithT(t, func(collect *assert.CollectT) {
			metrics, err := management.Metrics(t.Context(), pod)
			require.NoError(collect, err)
			require.Contains(collect, string(metrics), "\nrest_client_requests_total{", pod.Name)
		}, time.Minute, 100*time.Millisecond)
	}
}

func TestMetrics_FollowAControlPlaneThatIsNotReconciled(t *testing.T) {
	c := &cluster{t: t, at: management, namespace: "e2e-metrics", name: "metrics", version: version}
	c.create(t.Context(), &corev1.Namespace{Name: c.namespace})
	objects := c.objects(1, 0)
	controlPlane := objects[slices.IndexFunc(objects, func(o client.Object) bool {
		_, found := o.(*controlplanev1.KThreesControlPlane)
		return found
	})]
	awaitSeries := func(want bool) {
		require.EventuallyWithT(t, func(collect *assert.CollectT) {
			metrics, err := management.Metrics(t.Context(), management.ControlPlane)
			require.NoError(collect, err)
			const series = `capk3s_control_plane_info{cluster_name="",kind="KThreesControlPlane",name="metrics",namespace="e2e-metrics"`
			require.Equal(collect, want, bytes.Contains(metrics, []byte(series)))
		}, time.Minute, 100*time.Millisecond)
	}

	c.create(t.Context(), controlPlane)
	awaitSeries(true)
	require.NoError(t, management.Client.Delete(t.Context(), controlPlane))
	awaitSeries(false)
}
