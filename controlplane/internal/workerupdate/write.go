package workerupdate

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
)

// maxMessageLength keeps a message from a host within the 1024 bytes of an event, together with the advice that follows it.
const maxMessageLength = 800

// updatedAnnotation stays on a Machine after its update, so that the Machine always has an annotation. Otherwise Cluster API 1.14 ends
// an update with the patch "annotations: null". If that arrives after the next update has begun, it removes the annotations that
// request that update, and the MachineSet deletes the Machine.
const updatedAnnotation = "controlplane.cluster.x-k8s.io/k3s-updated-in-place"

// save writes the next record to the Machine, or keeps the current one if next is nil. The same write excludes the Machine from
// remediation, so no switch starts without that.
func (r *Reconciler) save(ctx context.Context, s *scope, next *inplace.Record) error {
	last := s.record
	before := s.machine.DeepCopy()
	if next != nil {
		s.record = *next
	}
	encoded, err := s.record.Annotation()
	if err != nil {
		return err
	}
	metav1.SetMetaDataAnnotation(&s.machine.ObjectMeta, controlplanev1.InPlaceUpdateAnnotation, encoded)
	annotations := s.machine.Annotations
	annotations[updatedAnnotation] = ""
	if encoded == "" {
		delete(annotations, controlplanev1.InPlaceUpdateAnnotation)
	}
	// A retry that is requested during the cleanup applies afterwards, because the failure is already visible.
	if last.Phase != inplace.CleaningUp {
		delete(annotations, controlplanev1.RetryInPlaceUpdateAnnotation)
	}
	switch value, set := annotations[clusterv1.MachineSkipRemediationAnnotation]; {
	case set && value != inplace.SkipRemediationValue:
	case s.record.Exclusive(s.now):
		annotations[clusterv1.MachineSkipRemediationAnnotation] = inplace.SkipRemediationValue
	default:
		delete(annotations, clusterv1.MachineSkipRemediationAnnotation)
	}
	if maps.Equal(annotations, before.Annotations) {
		return nil
	}
	if err := r.Client.Patch(ctx, s.machine, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
		return fmt.Errorf("recording the in-place update of Machine %s: %w", s.machine.Name, err)
	}
	switch record := s.record; {
	case record.Phase == last.Phase:
	case record.Phase == inplace.Switching:
		r.Recorder.Eventf(s.machine, nil, corev1.EventTypeNormal, "UpdatingInPlace", "Update", "Restarting Machine %s with %s", record.Machine, record.Describe())
	case record.Phase == inplace.CleaningUp && last.Phase == inplace.Verifying:
		r.Recorder.Eventf(s.machine, nil, corev1.EventTypeNormal, "UpdatedInPlace", "Update", "Updated Machine %s to %s", record.Machine, record.Describe())
	}
	return nil
}

// report sets the Machine's UpdatingInPlace condition, or removes it if the status is zero. It records a warning when an update stops.
func (r *Reconciler) report(ctx context.Context, machine *clusterv1.Machine, status inplace.Status) error {
	wanted := conditionFor(status)
	var current metav1.Condition
	if c := conditions.Get(machine, wanted.Type); c != nil {
		current = *c
	}
	generationCurrent := wanted.Reason == "" || current.ObservedGeneration == machine.Generation
	if current.Reason == wanted.Reason && current.Message == wanted.Message && generationCurrent {
		return nil
	}
	// The patch replaces the whole list of conditions, so it needs a lock to keep the changes of other controllers.
	patch := client.MergeFromWithOptions(machine.DeepCopy(), client.MergeFromWithOptimisticLock{})
	if wanted.Reason == "" {
		conditions.Delete(machine, wanted.Type)
	} else {
		conditions.Set(machine, wanted)
	}
	if err := r.Client.Status().Patch(ctx, machine, patch); err != nil {
		return fmt.Errorf("patching the status of Machine %s: %w", machine.Name, err)
	}
	switch wanted.Reason {
	case "", current.Reason, controlplanev1.UpdatingReason, controlplanev1.NotUpdatingReason:
	default:
		r.Recorder.Eventf(machine, nil, corev1.EventTypeWarning, wanted.Reason, "Update", "%s", wanted.Message)
	}
	return nil
}

// conditionFor returns the condition for a status, with the action that a failure requires.
func conditionFor(status inplace.Status) metav1.Condition {
	status.Message = fmt.Sprintf("%.*s", maxMessageLength, status.Message)
	return status.Condition("Change the MachineDeployment's version, set the annotation " + controlplanev1.RetryInPlaceUpdateAnnotation +
		"=true on the Machine, or delete the Machine")
}
