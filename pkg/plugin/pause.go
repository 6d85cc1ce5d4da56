package plugin

import (
	"fmt"

	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
)

// topologyManager is the field manager of Cluster API's topology controller.
const topologyManager = "capi-topology"

// checkServersReplaceable returns an error if the control plane is paused or being deleted, if its strategy forbids replacements,
// or if its Pods cannot be restarted.
func (s *clusterScope) checkServersReplaceable() error {
	switch cp := s.common(); {
	case !cp.meta.DeletionTimestamp.IsZero():
		return fmt.Errorf("%s is being deleted, so its servers cannot be replaced", cp)
	case s.whyPaused() != "":
		return fmt.Errorf("nothing would be replaced, because %s", s.whyPaused())
	case s.whyNotRestartable() != "":
		return fmt.Errorf("nothing was changed in %s: %s", cp, s.whyNotRestartable())
	case !cp.strategy.ReplacesMachines():
		return fmt.Errorf("nothing was changed. This command replaces all servers, which the rollout strategy InPlace of %s forbids. To allow it, %s",
			cp, s.fallbackAdvice())
	}
	return nil
}

// whyPaused returns a message that names the paused object and how to resume it, or "" if nothing is paused.
func (s *clusterScope) whyPaused() string {
	switch cp := s.common(); {
	case s.clusterPaused():
		return clusterPausedMessage(s.cluster)
	case annotations.HasPaused(cp.object):
		return fmt.Sprintf("%s is paused: run %s", cp, s.rolloutCommand("resume"))
	}
	return ""
}

// clusterPaused reports whether the Cluster has spec.paused.
func (s *clusterScope) clusterPaused() bool { return ptr.Deref(s.cluster.Spec.Paused, false) }

// clusterPausedMessage says how to resume a Cluster.
func clusterPausedMessage(cluster *clusterv1.Cluster) string {
	return fmt.Sprintf("Cluster %s is paused: set its spec.paused to false", cluster.Name)
}
