package volumemove

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/text"
)

const (
	// maxMessages limits the volumes that the condition names.
	maxMessages = 8

	// maxQuoted limits the text of an event, and of a workload cluster's error.
	maxQuoted = 1000
)

// markInUse requests that each host ends the special protection of the directories that its Node uses again. From then on, they wait
// for consent like any local volume.
func (s *scope) markInUse(ctx context.Context, hosts []infrav1.KThreesSSHHost, steps localvolume.Steps) error {
	var errs []error
	for i := range hosts {
		host := &hosts[i]
		directories := steps.InUse[host.Name]
		if len(directories) == 0 || metav1.HasAnnotation(host.ObjectMeta, infrav1.VolumesInUseAnnotation) {
			continue
		}
		changed := host.DeepCopy()
		claim.VolumesInUse{ID: claim.Of(host).ID, Directories: directories}.SetOn(changed)
		if err := s.Client.Patch(ctx, changed, client.MergeFromWithOptions(host, client.MergeFromWithOptimisticLock{})); client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("annotating KThreesSSHHost %s: %w", host.Name, err))
		}
	}
	return errors.Join(errs...)
}

// markYielding sets the annotation with which the control plane replaces a server, and removes it from all others.
func (s *scope) markYielding(ctx context.Context, machines []clusterv1.Machine, steps localvolume.Steps) error {
	const annotation = controlplanev1.YieldsToVolumesAnnotation
	for i := range machines {
		machine := &machines[i]
		yields := machine.Name == steps.Yielding
		if yields == metav1.HasAnnotation(machine.ObjectMeta, annotation) || !machine.DeletionTimestamp.IsZero() {
			continue
		}
		changed := machine.DeepCopy()
		delete(changed.Annotations, annotation)
		if yields {
			metav1.SetMetaDataAnnotation(&changed.ObjectMeta, annotation, steps.YieldsTo)
		}
		if err := s.Client.Patch(ctx, changed, client.MergeFrom(machine)); client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("annotating Machine %s: %w", machine.Name, err)
		}
		if yields {
			s.Recorder.Eventf(s.controlPlane, machine, corev1.EventTypeNormal, "ServerYields", "Restore",
				"Replacing Machine %s, which has no local volumes, so that its successor gets the volumes on host %s", machine.Name, steps.YieldsTo)
		}
	}
	return nil
}

// conditionOf returns nil if there is nothing to report. failure is the error of a write to the workload cluster, or nil.
func conditionOf(found *localvolume.Assessment, failure error) *metav1.Condition {
	c := &metav1.Condition{Type: controlplanev1.LocalVolumesAvailableCondition, Status: metav1.ConditionFalse}
	messages := slices.Concat(found.Problems(), localvolume.Messages(found.Waiting), found.Notes())
	if failure != nil {
		messages = slices.Insert(messages, 0, "Failed to move a local volume: "+text.Truncate(failure.Error(), maxQuoted))
	}
	switch {
	case len(found.Lost) > 0:
		c.Reason = controlplanev1.VolumesLostReason
	case len(found.Away) > 0:
		c.Reason = controlplanev1.VolumesAwayReason
	case len(found.Waiting) > 0, failure != nil:
		c.Reason = controlplanev1.MovingVolumesReason
	case len(found.Unused) > 0:
		c.Status = metav1.ConditionTrue
		c.Reason = controlplanev1.UnusedDirectoriesReason
	default:
		return nil
	}
	if omitted := len(messages) - maxMessages; omitted > 0 {
		messages = append(messages[:maxMessages], fmt.Sprintf("And %d more", omitted))
	}
	c.Message = text.Truncate(text.Bullets(messages), text.MaxConditionMessage)
	return c
}

// report writes the condition if it has changed, and warns once when volumes begin to need the user's help.
func (s *scope) report(ctx context.Context, found *localvolume.Assessment, failure error) error {
	const conditionType = controlplanev1.LocalVolumesAvailableCondition
	changed := s.controlPlane.DeepCopy()
	if c := conditionOf(found, failure); c != nil {
		conditions.Set(changed, *c)
	} else if conditions.Has(changed, conditionType) {
		conditions.Delete(changed, conditionType)
	}
	if equality.Semantic.DeepEqual(conditions.Get(changed, conditionType), conditions.Get(s.controlPlane, conditionType)) {
		return nil
	}
	if err := lifecycle.PatchStatus(ctx, s.Client, s.controlPlane, changed); err != nil {
		return err
	}
	reason := conditions.GetReason(changed, conditionType)
	if problems := found.Problems(); len(problems) > 0 && reason != conditions.GetReason(s.controlPlane, conditionType) {
		s.Recorder.Eventf(changed, nil, corev1.EventTypeWarning, reason, "Wait", "%s", text.Truncate(problems[0], maxQuoted))
	}
	return nil
}
