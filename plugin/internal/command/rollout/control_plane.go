package rollout

import (
	"context"
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/annotations"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// serverGroup is a control plane that a rollout command operates on.
type serverGroup struct{ *target.Scope }

func (s serverGroup) volumeWarnings(ctx context.Context) []string {
	if s.RestartsServers() {
		return nil
	}
	warnings := s.VolumeWarnings(ctx, func(machine *clusterv1.Machine) bool {
		return util.IsControlPlaneMachine(machine) && machine.DeletionTimestamp.IsZero()
	})
	if len(warnings) > 0 && !s.UpdatesInPlace() {
		warnings = append(warnings, "a restart replaces each server with its local volumes. "+localvolume.InPlaceAdvice)
	}
	return warnings
}

func (s serverGroup) restart(ctx context.Context, now time.Time, suggestStatus bool) (*output.Change, error) {
	if err := s.checkRestart(ctx, now); err != nil {
		return nil, err
	}
	cp, after := s.Fields(), metav1.NewTime(now.UTC().Truncate(time.Second))
	result := &output.Change{
		Action: "restart", Kind: cp.Kind.Name, Field: "spec.rollout.after", Value: after.Format(time.RFC3339),
		Note: s.restartEffect(),
	}
	if suggestStatus {
		result.Note += " To wait for the rollout, run: " + s.RolloutCommand("status")
	}
	// For a Cluster with a topology, set rollout.after in the topology, because the topology controller would revert a direct
	// change to the control plane.
	if s.Cluster.Spec.Topology.IsDefined() {
		result.Kind, result.Field = "Cluster", "spec.topology.controlPlane.rollout.after"
		return result, output.Patch(ctx, s.Client, s.Cluster, result, func() { s.Cluster.Spec.Topology.ControlPlane.Rollout.After = after })
	}
	return result, output.Patch(ctx, s.Client, cp.Object, result, func() { *cp.After = after })
}

func (s serverGroup) restartEffect() string {
	if !s.RestartsServers() {
		return "All existing servers will be replaced, one at a time." + s.Fields().OutageNote
	}
	return "K3s will restart on each server, one at a time." + s.RestartNote() +
		" A restart does not run the bootstrap commands again, and does not apply new data in a referenced Secret."
}

// checkRestart returns an error if a restart would have no effect or would overwrite a scheduled rollout.
func (s serverGroup) checkRestart(ctx context.Context, now time.Time) error {
	after := *s.Fields().After
	if s.Cluster.Spec.Topology.IsDefined() && !s.Cluster.Spec.Topology.ControlPlane.Rollout.After.IsZero() {
		after = s.Cluster.Spec.Topology.ControlPlane.Rollout.After
	}
	if after.After(now) {
		return scheduledRolloutError(s.Fields().String(), after.Time)
	}
	return s.CheckServersCanRollOut(ctx)
}

func (s serverGroup) pause(ctx context.Context) (*output.Change, error) {
	cp := s.Fields()
	if annotations.HasPaused(cp.Object) {
		return nil, fmt.Errorf("%s is already paused", cp)
	}
	result := &output.Change{
		Action: "pause", Kind: cp.Kind.Name, Field: "annotation " + clusterv1.PausedAnnotation, Value: "true",
		Note: "The servers keep running, but the operator will not replace them, scale them or restore deleted Secrets. " +
			"To resume, run: " + s.RolloutCommand("resume"),
	}
	if s.UpdatesInPlace() {
		result.Note = "A host that has begun to restart K3s finishes or rolls back its update. No other server is updated. " + result.Note
	}
	return result, output.Patch(ctx, s.Client, cp.Object, result, func() {
		metav1.SetMetaDataAnnotation(cp.Meta, clusterv1.PausedAnnotation, result.Value)
	})
}

func (s serverGroup) resume(ctx context.Context) (*output.Change, error) {
	cp := s.Fields()
	if !annotations.HasPaused(cp.Object) {
		err := fmt.Errorf("%s is not paused", cp)
		if s.ClusterPaused() {
			err = fmt.Errorf("%w, but its Cluster %s is paused: set the Cluster's spec.paused to false", err, s.Cluster.Name)
		}
		return nil, err
	}
	if s.IsBeingEncrypted() {
		return nil, fmt.Errorf("nothing was changed, because %s", s.WhyPaused())
	}
	result := &output.Change{
		Action: "resume", Kind: cp.Kind.Name, Field: "annotation " + clusterv1.PausedAnnotation,
		Note: "The operator will resume reconciling the control plane.",
	}
	if s.ClusterPaused() {
		result.Note = fmt.Sprintf("Reconciliation will not resume yet, because Cluster %s is also paused. Set its spec.paused to false.", s.Cluster.Name)
	}
	return result, output.Patch(ctx, s.Client, cp.Object, result, func() {
		delete(cp.Meta.Annotations, clusterv1.PausedAnnotation)
		// The user has finished that procedure by hand.
		delete(cp.Meta.Annotations, controlplanev1.EncryptionStepAnnotation)
	})
}

func scheduledRolloutError(object string, after time.Time) error {
	return fmt.Errorf("a rollout of %s is already scheduled for %s: remove rollout.after first", object, after.UTC().Format(time.RFC3339))
}

func (s serverGroup) readRollout(ctx context.Context) (*rolloutState, error) {
	if err := s.ReadControlPlane(ctx, s.Cluster.Namespace, s.Reference()); err != nil {
		return nil, err
	}
	cp := s.Fields()
	state := &rolloutState{
		cluster: s.Cluster, object: cp.Object, paused: s.WhyPaused(), version: *cp.Version, desired: ptr.Deref(cp.Replicas.Desired, 1),
		after:    latest(cp.After.Time, s.Cluster.Spec.Topology.ControlPlane.Rollout.After.Time),
		reported: cp.Replicas,

		observedGeneration: cp.ObservedGeneration, unreconciled: cp.Unreconciled, runsPods: cp.RunsPods,
	}
	var err error
	if state.machines, state.pods, err = s.Servers(ctx); err != nil {
		return nil, err
	}
	if state.paused == "" {
		state.stopped = target.DescribeCondition(s.StoppedRollout())
	}
	// A CA rotation affects all servers, so treat servers started before rotateCAsAfter as outdated once that time has passed.
	// Otherwise the rollout would look complete before the operator has started the rotation.
	if rotation := cp.RotateCAsAfter.Time; rotation.Before(time.Now()) {
		state.after = latest(state.after, rotation)
	}
	if s.Cluster.Spec.Topology.IsDefined() {
		state.topology = s.Cluster
	}
	return state, nil
}
