package plugin

import (
	"context"
	"fmt"
	"path"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
)

// serverGroup is a control plane that a rollout command operates on.
type serverGroup struct{ *clusterScope }

func (s serverGroup) restart(ctx context.Context, now time.Time) (*change, error) {
	if err := s.checkRestart(now); err != nil {
		return nil, err
	}
	cp, after := s.common(), metav1.NewTime(now.UTC().Truncate(time.Second))
	result := &change{
		Action: "restart", Kind: cp.kind.name, Field: "spec.rollout.after", Value: after.Format(time.RFC3339),
		Note: "All existing servers will be replaced, one at a time." + s.common().outageNote + " To wait for the rollout, run: " + s.rolloutCommand("status"),
	}
	// For a Cluster with a topology, set rollout.after in the topology, because the topology controller would revert a direct
	// change to the control plane. If the ClusterClass uses the v1beta1 or v1beta2 control plane API, the topology controller
	// cannot write rollout.after, so patch the control plane directly.
	if s.cluster.Spec.Topology.IsDefined() && !s.hasOlderClass() {
		result.Kind, result.Field = "Cluster", "spec.topology.controlPlane.rollout.after"
		return result, patch(ctx, s.client, s.cluster, result, func() { s.cluster.Spec.Topology.ControlPlane.Rollout.After = after })
	}
	return result, patch(ctx, s.client, cp.object, result, func() { *cp.after = after })
}

// hasOlderClass reports whether the cluster's ClusterClass uses the v1beta1 or v1beta2 control plane API, which have no
// spec.rollout.after field.
func (s serverGroup) hasOlderClass() bool {
	// The topology controller writes the control plane in the API version that the ClusterClass uses. The controller's
	// managedFields entry on the control plane records that version.
	return slices.ContainsFunc(s.common().meta.ManagedFields, func(entry metav1.ManagedFieldsEntry) bool {
		version := path.Base(entry.APIVersion)
		return entry.Manager == topologyManager && (version == "v1beta1" || version == "v1beta2")
	})
}

// checkRestart returns an error if a restart would have no effect or would overwrite a scheduled rollout.
func (s serverGroup) checkRestart(now time.Time) error {
	after := *s.common().after
	if s.cluster.Spec.Topology.IsDefined() && !s.cluster.Spec.Topology.ControlPlane.Rollout.After.IsZero() {
		after = s.cluster.Spec.Topology.ControlPlane.Rollout.After
	}
	if after.After(now) {
		return scheduledRolloutError(s.common().String(), after.Time)
	}
	return s.checkServersReplaceable()
}

func (s serverGroup) pause(ctx context.Context) (*change, error) {
	cp := s.common()
	if annotations.HasPaused(cp.object) {
		return nil, fmt.Errorf("%s is already paused", cp)
	}
	result := &change{
		Action: "pause", Kind: cp.kind.name, Field: "annotation " + clusterv1.PausedAnnotation, Value: "true",
		Note: "The servers keep running, but the operator will not replace them, scale them or restore deleted Secrets. To resume, run: " + s.rolloutCommand("resume"),
	}
	if s.updatesInPlace() {
		result.Note = "A host that has begun to restart K3s finishes or rolls back its update. No other server is updated. " + result.Note
	}
	return result, patch(ctx, s.client, cp.object, result, func() {
		metav1.SetMetaDataAnnotation(cp.meta, clusterv1.PausedAnnotation, result.Value)
	})
}

func (s serverGroup) resume(ctx context.Context) (*change, error) {
	cp := s.common()
	if !annotations.HasPaused(cp.object) {
		err := fmt.Errorf("%s is not paused", cp)
		if s.clusterPaused() {
			err = fmt.Errorf("%w, but its Cluster %s is paused: set the Cluster's spec.paused to false", err, s.cluster.Name)
		}
		return nil, err
	}
	result := &change{
		Action: "resume", Kind: cp.kind.name, Field: "annotation " + clusterv1.PausedAnnotation,
		Note: "The operator will resume reconciling the control plane.",
	}
	if s.clusterPaused() {
		result.Note = fmt.Sprintf("Reconciliation will not resume yet, because Cluster %s is also paused. Set its spec.paused to false.", s.cluster.Name)
	}
	return result, patch(ctx, s.client, cp.object, result, func() { delete(cp.meta.Annotations, clusterv1.PausedAnnotation) })
}

func scheduledRolloutError(object string, after time.Time) error {
	return fmt.Errorf("a rollout of %s is already scheduled for %s: remove rollout.after first", object, after.UTC().Format(time.RFC3339))
}

func (s serverGroup) readRollout(ctx context.Context) (*rolloutState, error) {
	if err := s.readControlPlane(ctx, s.cluster.Namespace, s.Reference()); err != nil {
		return nil, err
	}
	cp := s.common()
	state := &rolloutState{
		object: cp.object, paused: s.whyPaused(), version: *cp.version, desired: ptr.Deref(cp.replicas.Desired, 1),
		after:    latest(cp.after.Time, s.cluster.Spec.Topology.ControlPlane.Rollout.After.Time),
		reported: cp.replicas,

		observedGeneration: cp.observedGeneration, unreconciled: cp.unreconciled, runsPods: cp.runsPods,
	}
	var err error
	if state.machines, state.pods, err = s.servers(ctx); err != nil {
		return nil, err
	}
	if state.paused == "" {
		state.stopped = describeCondition(s.stoppedRollout())
	}
	// A CA rotation replaces all servers, so treat servers created before rotateCAsAfter as outdated once that time has passed.
	// Otherwise the rollout would look complete before the operator has started the rotation.
	if rotation := cp.rotateCAsAfter.Time; rotation.Before(time.Now()) {
		state.after = latest(state.after, rotation)
	}
	if s.cluster.Spec.Topology.IsDefined() {
		state.topology = s.cluster
	}
	return state, nil
}
