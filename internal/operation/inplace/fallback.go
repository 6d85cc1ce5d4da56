package inplace

import (
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// ReplacementErases tells the user what the fallback costs.
const ReplacementErases = "A replacement erases all of K3s' data on a machine, including its local-path volumes"

// AllowReplacement tells the user how to let the InPlace strategy of a Cluster replace its servers.
func AllowReplacement(cluster *clusterv1.Cluster) string {
	inClass := ""
	if topology := cluster.Spec.Topology; topology.IsDefined() {
		inClass = " (in ClusterClass " + topology.ClassRef.Name + " if that sets the field)"
	}
	return fmt.Sprintf(`set spec.rollout.strategy.inPlace.fallback to Replace%s: kubectl patch kthreescontrolplane %s -n %s --type merge `+
		`-p '{"spec":{"rollout":{"strategy":{"inPlace":{"fallback":"Replace"}}}}}'`, inClass, cluster.Spec.ControlPlaneRef.Name, cluster.Namespace)
}

// MaxSurge returns how many Machines a rollout may add above the number of replicas, with any strategy.
func MaxSurge(spec *controlplanev1.KThreesControlPlaneSpec) int {
	strategy := &spec.Rollout.Strategy
	// Only InPlace accepts 0 with fewer than three replicas, so that one template suits every size.
	needsSurge := strategy.Type == controlplanev1.InPlace && ptr.Deref(spec.Replicas, 1) < 3
	if surge := strategy.RollingUpdate.MaxSurge; surge != nil && !needsSurge {
		return surge.IntValue()
	}
	return 1
}
