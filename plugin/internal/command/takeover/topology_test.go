package takeover

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

func TestApplyTopology_PredictsTheChangesThatWaitForTheTakeover(t *testing.T) {
	own := metav1.NewTime(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	cluster, spec, result := &clusterv1.Cluster{Name: "c"}, &controlplanev1.KThreesControlPlaneSpec{}, &clusterTakeover{}
	spec.Rollout.After = own
	result.applyTopology(cluster, spec)
	assert.Equal(t, own, spec.Rollout.After)
	assert.Empty(t, result.Findings)

	requested := metav1.NewTime(own.AddDate(1, 0, 0))
	cluster.Spec.Topology.ControlPlane.Rollout.After = requested
	cluster.Status.Conditions = []metav1.Condition{{Type: clusterv1.ClusterTopologyReconciledCondition, Reason: clusterv1.ClusterTopologyReconciledFailedReason}}
	result.applyTopology(cluster, spec)
	assert.Equal(t, requested, spec.Rollout.After)
	require.Len(t, result.Findings, 1)
	assert.Equal(t, "Cluster c", result.Findings[0].About)
}
