package plugin

import (
	"encoding/json"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// allowReplacement tells the user how to let an InPlace rollout replace Machines.
const allowReplacement = "set spec.rollout.strategy.inPlace.fallback to Replace"

func (s *clusterScope) updatesInPlace() bool {
	return s.hosted == nil && s.controlPlane.Spec.Rollout.Strategy.Type == controlplanev1.InPlace
}

// updateCondition returns the UpdatingInPlace condition. It returns nil if the condition is missing, or describes a previous spec
// or topology. A hosted control plane never has the condition.
func (s *clusterScope) updateCondition() *metav1.Condition {
	if s.hosted != nil {
		return nil
	}
	if s.cluster.Spec.Topology.IsDefined() {
		if c := conditions.Get(s.cluster, clusterv1.ClusterTopologyReconciledCondition); c == nil || c.ObservedGeneration < s.cluster.Generation {
			return nil
		}
	}
	c := conditions.Get(s.controlPlane, controlplanev1.UpdatingInPlaceCondition)
	if c == nil || c.ObservedGeneration < s.controlPlane.Generation || isUpdateFailure(c.Reason) && !s.failureApplies() {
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
	var record struct {
		Version string
		Failure *struct{}
	}
	annotations := s.controlPlane.Annotations
	return json.Unmarshal([]byte(annotations[controlplanev1.InPlaceUpdateAnnotation]), &record) == nil && record.Failure != nil &&
		record.Version == s.controlPlane.Spec.Version && annotations[controlplanev1.RetryInPlaceUpdateAnnotation] != "true"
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
	if c != nil && c.Reason == controlplanev1.ReplacementRequiredReason && !conditions.IsTrue(s.controlPlane, controlplanev1.RollingOutCondition) {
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
