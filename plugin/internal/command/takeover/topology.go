package takeover

import (
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// applyTopology adds the topology's rollout.after to a control plane's spec, and adds a finding if the topology has stopped. The CRDs
// of cluster-api-k3s reject that field, so all later changes of the topology wait for the takeover.
func (t *clusterTakeover) applyTopology(cluster *clusterv1.Cluster, spec *controlplanev1.KThreesControlPlaneSpec) {
	if after := cluster.Spec.Topology.ControlPlane.Rollout.After; !after.IsZero() {
		spec.Rollout.After = after
	}
	if conditions.GetReason(cluster, clusterv1.ClusterTopologyReconciledCondition) == clusterv1.ClusterTopologyReconciledFailedReason {
		t.addFinding("Cluster "+cluster.Name, "Cluster API cannot apply the topology; see the condition "+clusterv1.ClusterTopologyReconciledCondition,
			"may let Cluster API apply the waiting changes, which can replace Machines that this plan does not list. Correct the topology first")
	}
}
