package volumehold

import (
	"context"
	"fmt"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// patch brings a Machine into the desired state, and copies it only if that needs a write. The status is written first, because the
// Machine can be gone as soon as it has no hook.
func (r *Reconciler) patch(ctx context.Context, machine *clusterv1.Machine, d desired) error {
	const waiting = controlplanev1.MachineWaitingForConsentCondition
	deleted := !machine.DeletionTimestamp.IsZero()
	newHold := d.hold != nil && d.hold.Message != conditions.GetMessage(machine, waiting)
	holdEnded := deleted && d.hold == nil && conditions.Has(machine, waiting)
	withdraws := !d.witness && conditions.Has(machine, controlplanev1.MachineLocalVolumesRecordedCondition)
	if newHold || holdEnded || d.renews || withdraws {
		changed := machine.DeepCopy()
		setConditions(changed, d, metav1.NewTime(r.now()))
		// The patch replaces the whole list of conditions, so it needs a lock to keep the changes of other controllers.
		if err := r.Client.Status().Patch(ctx, changed, client.MergeFromWithOptions(machine, client.MergeFromWithOptimisticLock{})); err != nil {
			return fmt.Errorf("patching the status of Machine %s: %w", machine.Name, err)
		}
		if newHold && !d.hold.Waiting {
			r.Recorder.Eventf(changed, nil, corev1.EventTypeWarning, d.hold.Reason, "Delete", "%s", d.hold.Message)
		}
		machine = changed
	}

	sameHooks := has(machine, drainHook) == d.drainHook && has(machine, diskHook) == d.diskHook
	if sameHooks && localvolume.Recorded(machine) == d.claims {
		return nil
	}
	changed := machine.DeepCopy()
	setAnnotation(changed, drainHook, "", d.drainHook)
	setAnnotation(changed, diskHook, "", d.diskHook)
	setAnnotation(changed, controlplanev1.LocalVolumesAnnotation, d.claims, d.claims != "")
	// Only a release depends on the rest of the Machine. A new Machine changes often, and must not lack its hooks for that reason.
	patch := client.MergeFrom(machine)
	if deleted {
		patch = client.MergeFromWithOptions(machine, client.MergeFromWithOptimisticLock{})
	}
	if err := r.Client.Patch(ctx, changed, patch); err != nil {
		return fmt.Errorf("patching the annotations of Machine %s: %w", machine.Name, err)
	}
	return nil
}

func setConditions(machine *clusterv1.Machine, d desired, now metav1.Time) {
	const waiting, recorded = controlplanev1.MachineWaitingForConsentCondition, controlplanev1.MachineLocalVolumesRecordedCondition
	switch {
	case d.hold != nil:
		conditions.Set(machine, metav1.Condition{Type: waiting, Status: metav1.ConditionTrue, Reason: d.hold.Reason, Message: d.hold.Message})
	case !machine.DeletionTimestamp.IsZero():
		conditions.Delete(machine, waiting)
	}
	if d.renews || !d.witness {
		conditions.Delete(machine, recorded)
	}
	if d.renews {
		conditions.Set(machine, metav1.Condition{
			Type: recorded, Status: metav1.ConditionTrue, Reason: controlplanev1.ListedBeforeOutageReason, LastTransitionTime: now,
		})
	}
}

func setAnnotation(machine *clusterv1.Machine, key, value string, present bool) {
	if present {
		metav1.SetMetaDataAnnotation(&machine.ObjectMeta, key, value)
	} else {
		delete(machine.Annotations, key)
	}
}
