package plugin

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/inplace"
)

// allowReplacement tells the user how to let an InPlace rollout replace Machines.
const allowReplacement = "set spec.rollout.strategy.inPlace.fallback to Replace"

// updatesInPlace reports whether the rollout strategy is InPlace.
func (s *clusterScope) updatesInPlace() bool {
	return s.common().strategy.Type == controlplanev1.InPlace
}

// updateCondition returns the UpdatingInPlace condition. It returns nil if the condition is missing, or describes a previous spec
// or topology. A hosted control plane never has the condition.
func (s *clusterScope) updateCondition() *metav1.Condition {
	if s.cluster.Spec.Topology.IsDefined() {
		if c := conditions.Get(s.cluster, clusterv1.ClusterTopologyReconciledCondition); c == nil || c.ObservedGeneration < s.cluster.Generation {
			return nil
		}
	}
	c := conditions.Get(s.common().object, controlplanev1.UpdatingInPlaceCondition)
	if c == nil || c.ObservedGeneration < s.common().meta.Generation || isUpdateFailure(c.Reason) && !s.failureApplies() {
		return nil
	}
	return c
}

// isUpdateFailure reports whether a reason describes a failed attempt, which a new spec or the retry annotation clears.
func isUpdateFailure(reason string) bool {
	return reason == controlplanev1.RolledBackReason || reason == controlplanev1.UpdateFailedReason
}

// failureApplies reports whether the operator's record holds a failure for the current version, and no retry is requested. The
// condition is not enough: it lags behind a retry, which does not change the generation, and it keeps the failure of a previous
// version until the host is cleaned up.
func (s *clusterScope) failureApplies() bool {
	cp := s.common()
	record := inplace.Parse(cp.meta.Annotations[controlplanev1.InPlaceUpdateAnnotation])
	return record.Failure != inplace.Status{} && record.Version == *cp.version && cp.meta.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] != "true"
}

// stoppedRollout returns the UpdatingInPlace condition if the rollout needs the user's attention, or nil. A refused update does not
// count, because the operator retries it.
func (s *clusterScope) stoppedRollout() *metav1.Condition {
	c := s.updateCondition()
	if c == nil {
		return nil
	}
	switch c.Reason {
	case controlplanev1.RolledBackReason, controlplanev1.UpdateFailedReason, controlplanev1.UpdateOverdueReason,
		controlplanev1.ReplacementRequiredReason, controlplanev1.InPlaceUpdatesDisabledReason:
		return c
	}
	return nil
}

// stoppedUpdates is like [clusterScope.stoppedRollout], but ignores a CA rotation that waits for the fallback. That is the only
// cause of ReplacementRequired while all servers are up to date, and it does not block their updates.
func (s *clusterScope) stoppedUpdates() *metav1.Condition {
	c := s.stoppedRollout()
	if c != nil && c.Reason == controlplanev1.ReplacementRequiredReason && !conditions.IsTrue(s.common().object, controlplanev1.RollingOutCondition) {
		return nil
	}
	return c
}

// describeCondition returns a condition's reason and message, or "" for nil.
func describeCondition(c *metav1.Condition) string {
	if c == nil {
		return ""
	}
	return fmt.Sprintf("%s: %s", c.Reason, oneLine(c.Message))
}

// fallbackAdvice tells the user how to allow replacements, in the object that defines the control plane's strategy.
func (s *clusterScope) fallbackAdvice() string {
	if s.cluster.Spec.Topology.IsDefined() {
		return allowReplacement + " through ClusterClass " + s.cluster.Spec.Topology.ClassRef.Name
	}
	return allowReplacement
}

// restartOutage describes the API outage that restarting one server at a time causes, or returns "" if there is none.
func restartOutage(servers int, externalDatastore bool) string {
	switch {
	case servers == 1:
		return "The Kubernetes API is unavailable while K3s restarts on the only server, usually for less than a minute"
	case servers == 2 && !externalDatastore:
		return "The Kubernetes API is unavailable during each restart, usually for less than a minute, because etcd needs both servers for its quorum"
	}
	return ""
}
