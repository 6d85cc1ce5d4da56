package target

import (
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// UpdatesInPlace reports whether the rollout strategy is InPlace.
func (s *Scope) UpdatesInPlace() bool {
	return s.Fields().Strategy.Type == controlplanev1.InPlace
}

// RestartsServers reports whether a requested restart or a CA rotation restarts K3s on the servers, instead of replacing them.
func (s *Scope) RestartsServers() bool {
	strategy := s.Fields().Strategy
	return !strategy.ReplacesMachines()
}

// RestartNote returns a sentence, with a leading space, if restarting the servers interrupts the API.
func (s *Scope) RestartNote() string {
	cp := s.Fields()
	if outage := RestartOutage(int(ptr.Deref(cp.Replicas.Desired, 1)), cp.ExternalDatastore); outage != "" {
		return " " + outage + "."
	}
	return ""
}

// UpdateCondition returns the UpdatingInPlace condition. It returns nil if the condition is missing, or describes a previous spec
// or topology. A hosted control plane never has the condition.
func (s *Scope) UpdateCondition() *metav1.Condition {
	if s.Cluster.Spec.Topology.IsDefined() {
		if c := conditions.Get(s.Cluster, clusterv1.ClusterTopologyReconciledCondition); c == nil || c.ObservedGeneration < s.Cluster.Generation {
			return nil
		}
	}
	c := conditions.Get(s.Fields().Object, controlplanev1.UpdatingInPlaceCondition)
	if c == nil || c.ObservedGeneration < s.Fields().Meta.Generation || IsUpdateFailure(c.Reason) && !s.failureApplies() {
		return nil
	}
	return c
}

// IsUpdateFailure reports whether a reason describes a failed attempt, which a new spec or the retry annotation clears.
func IsUpdateFailure(reason string) bool {
	return reason == controlplanev1.RolledBackReason || reason == controlplanev1.UpdateFailedReason
}

// failureApplies reports whether the operator's record holds a failure for the current version, and no retry is requested. The
// condition is not enough: it lags behind a retry, which does not change the generation, and it keeps the failure of a previous
// version until the host is cleaned up.
func (s *Scope) failureApplies() bool {
	cp := s.Fields()
	record := inplace.Parse(cp.Meta.Annotations[controlplanev1.InPlaceUpdateAnnotation])
	return record.Failure != inplace.Status{} && record.Version == *cp.Version && cp.Meta.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] != "true"
}

// StoppedRollout returns the UpdatingInPlace condition if the rollout needs the user's attention, or nil. A refused update does not
// count, because the operator retries it.
func (s *Scope) StoppedRollout() *metav1.Condition {
	c := s.UpdateCondition()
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

// DescribeCondition returns a condition's reason and message, or "" for nil.
func DescribeCondition(c *metav1.Condition) string {
	if c == nil {
		return ""
	}
	return fmt.Sprintf("%s: %s", c.Reason, output.OneLine(c.Message))
}

// RestartOutage describes the API outage that restarting one server at a time causes, or returns "" if there is none.
func RestartOutage(servers int, externalDatastore bool) string {
	switch {
	case servers == 1:
		return "The Kubernetes API is unavailable while K3s restarts on the only server, usually for less than a minute"
	case servers == 2 && !externalDatastore:
		return "The Kubernetes API is unavailable during each restart, usually for less than a minute, because etcd needs both servers for its quorum"
	}
	return ""
}
