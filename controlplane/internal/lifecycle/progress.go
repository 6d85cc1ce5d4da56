package lifecycle

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/apiutil"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// Helm and Flux judge an object with kstatus, which reads status.observedGeneration and then the conditions Reconciling and Stalled.
// Both conditions are absent instead of false, because clusterctl shows a false condition that it does not know as a problem.

// unfinished lists the states in which a control plane does not match its spec yet, with the most specific causes first. An empty
// status or reason matches any.
var unfinished = []metav1.Condition{
	{Type: controlplanev1.DeletingCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.ReconciledCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.SpecValidCondition, Reason: controlplanev1.SpecInvalidReason},
	{Type: controlplanev1.RestoredCondition, Reason: controlplanev1.RestoringReason},
	{Type: controlplanev1.TokenAvailableCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.CertificatesAvailableCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.ResourcesReadyCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.RemediatingCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.RollingOutCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.ScalingUpCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.ScalingDownCondition, Status: metav1.ConditionTrue},
	{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.AvailableCondition, Status: metav1.ConditionUnknown},
	{Type: controlplanev1.TokenAvailableCondition, Reason: controlplanev1.TokenRotatingReason},
	{Type: controlplanev1.CertificatesAvailableCondition, Reason: controlplanev1.CertificatesRotatingReason},
	{Type: controlplanev1.MachinesReadyCondition, Status: metav1.ConditionFalse},
	{Type: controlplanev1.MachinesReadyCondition, Status: metav1.ConditionUnknown},
}

// firstUnfinished returns the reason and the message of the first condition that shows an operation or a fault, or nil.
func firstUnfinished(controlPlane conditions.Getter) *refusal.Error {
	for _, state := range unfinished {
		c := conditions.Get(controlPlane, state.Type)
		if c == nil || c.Reason == controlplanev1.ScaledToZeroReason {
			continue
		}
		if c.Status == cmp.Or(state.Status, c.Status) && c.Reason == cmp.Or(state.Reason, c.Reason) {
			return refusal.Wait(c.Reason, "%s", c.Message)
		}
	}
	return nil
}

// SetStalled sets the Stalled condition in memory, or removes it if cause is nil. Helm and Flux fail on it without waiting, so
// cause must not be one that an object of the same chart can end.
func SetStalled(controlPlane conditions.Setter, cause *refusal.Error) {
	setAbnormal(controlPlane, controlplanev1.StalledCondition, cause)
}

// ReportProgress derives the Reconciling condition from the rest of the status, in memory. Call it last in each reconcile, also after
// an error. wait is a further cause that no condition shows, or nil.
func ReportProgress(controlPlane ControlPlane, wait *refusal.Error) {
	stalled := conditions.Get(controlPlane, controlplanev1.StalledCondition)
	if stalled != nil && stalled.ObservedGeneration == controlPlane.GetGeneration() && controlPlane.GetDeletionTimestamp().IsZero() {
		// kstatus would not read the condition if a different step of the reconcile has failed.
		controlPlane.SetObservedGeneration(controlPlane.GetGeneration())
		setAbnormal(controlPlane, controlplanev1.ReconcilingCondition, nil)
		return
	}
	cause := cmp.Or(firstUnfinished(controlPlane), wait)
	if cause == nil && controlPlane.GetObservedGeneration() != controlPlane.GetGeneration() {
		cause = specNotObserved()
	}
	setReconciling(controlPlane, cause)
}

func specNotObserved() *refusal.Error {
	return refusal.Wait(controlplanev1.SpecNotObservedReason, "Waiting for the operator to reconcile the latest spec")
}

// setReconciling sets or removes the Reconciling condition, and removes Stalled.
func setReconciling(controlPlane conditions.Setter, cause *refusal.Error) {
	SetStalled(controlPlane, nil)
	setAbnormal(controlPlane, controlplanev1.ReconcilingCondition, cause)
}

func setAbnormal(controlPlane conditions.Setter, conditionType string, cause *refusal.Error) {
	if cause == nil {
		conditions.Delete(controlPlane, conditionType)
		return
	}
	conditions.Set(controlPlane, metav1.Condition{
		Type: conditionType, Status: metav1.ConditionTrue, Reason: cause.Reason, Message: text.Truncate(cause.Message, text.MaxConditionMessage),
	})
}

// reportPause writes a status for which kstatus does not wait during a pause, and ends that status with the pause.
func (s Start) reportPause(ctx context.Context, controlPlane ControlPlane, isPaused bool) error {
	switch {
	case isPaused:
		return s.writeProgress(ctx, controlPlane, func() { setPaused(controlPlane) })
	case conditions.IsTrue(controlPlane, clusterv1.PausedCondition):
		// The first reconcile after a pause can take long, because it connects to the workload cluster.
		return s.writeProgress(ctx, controlPlane, func() { ReportProgress(controlPlane, nil) })
	}
	return nil
}

func setPaused(controlPlane ControlPlane) {
	setReconciling(controlPlane, nil)
	if controlPlane.GetObservedGeneration() != controlPlane.GetGeneration() {
		// kstatus ignores a missing field, and other readers still see that the change was not reconciled.
		controlPlane.SetObservedGeneration(0)
	}
	if len(controlPlane.GetConditions()) == 0 {
		// Without a condition, the status could become empty, and the API server would restore its default.
		conditions.Set(controlPlane, metav1.Condition{Type: clusterv1.PausedCondition, Status: metav1.ConditionTrue, Reason: clusterv1.PausedReason})
	}
}

// reportUnowned writes the progress of a control plane that no Cluster owns. A paused Cluster does not become the owner.
func (s Start) reportUnowned(ctx context.Context, controlPlane ControlPlane) error {
	kind, err := apiutil.GVKForObject(controlPlane, s.Client.Scheme())
	if err != nil {
		return err
	}
	clusters := &clusterv1.ClusterList{}
	if err := s.Client.List(ctx, clusters, client.InNamespace(controlPlane.GetNamespace()), client.UnsafeDisableDeepCopy); err != nil {
		return fmt.Errorf("listing the Clusters that may reference control plane %s: %w", controlPlane.GetName(), err)
	}
	ref := clusterv1.ContractVersionedObjectReference{APIGroup: kind.Group, Kind: kind.Kind, Name: controlPlane.GetName()}
	pausedByCluster := slices.ContainsFunc(clusters.Items, func(cluster clusterv1.Cluster) bool {
		return cluster.Spec.ControlPlaneRef == ref && annotations.IsPaused(&cluster, &cluster)
	})
	if pausedByCluster || annotations.HasPaused(controlPlane) {
		return s.reportPause(ctx, controlPlane, true)
	}
	return s.writeProgress(ctx, controlPlane, func() {
		conditions.Delete(controlPlane, clusterv1.PausedCondition)
		setReconciling(controlPlane, refusal.Wait(controlplanev1.WaitingForClusterReason,
			"Waiting for a Cluster to own this control plane. If this persists, check the Cluster's spec.controlPlaneRef, and that Cluster API is running"))
	})
}

// writeProgress writes a change of the status, unless it has no effect. A conflict is not an error, because the conflicting update
// triggers the next reconcile.
func (s Start) writeProgress(ctx context.Context, controlPlane ControlPlane, change func()) error {
	before := controlPlane.DeepCopyObject().(client.Object)
	change()
	if equality.Semantic.DeepEqual(before, controlPlane) {
		return nil
	}
	if err := PatchStatus(ctx, s.Client, before, controlPlane); !apierrors.IsConflict(err) {
		return err
	}
	return nil
}
