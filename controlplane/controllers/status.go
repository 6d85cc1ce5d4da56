package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// report sets the status of the control plane, which the caller writes, and writes the conditions of the Machines.
func (r *Reconciler) report(ctx context.Context, s *scope, p *plan) error {
	err := r.reportMachines(ctx, s, p)
	reportReplicas(s)
	reportLastRemediation(s)
	reportVersions(s)
	reportLastSnapshot(s)
	s.controlPlane.Status.InheritedNetwork = s.network()
	r.reportInitialized(s, p)
	r.recordSecretWarnings(s)
	r.recordPreflightFailures(ctx, s, p)
	for _, condition := range computeConditions(s, p) {
		s.setCondition(s.controlPlane, condition)
	}
	r.reportRestore(s, p)
	return err
}

// writeStatus writes the status of the control plane. The finalizer goes last, and with it the control plane.
func (r *Reconciler) writeStatus(ctx context.Context, before, controlPlane *controlplanev1.KThreesControlPlane) error {
	var errs []error
	read := before.ResourceVersion
	before.ResourceVersion = controlPlane.ResourceVersion
	if !equality.Semantic.DeepEqual(before.Status, controlPlane.Status) {
		written := controlPlane.DeepCopy()
		if err := r.patchStatus(ctx, before, written); client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("writing the status of KThreesControlPlane %s: %w", controlPlane.Name, err))
		}
		before.ResourceVersion, controlPlane.ResourceVersion = written.ResourceVersion, written.ResourceVersion
	}
	if controlPlane.ResourceVersion != read {
		r.waitForCache(controlPlane, controlPlaneKind, controlPlane.ResourceVersion)
	}
	if !slices.Equal(before.Finalizers, controlPlane.Finalizers) {
		if err := r.Client.Patch(ctx, controlPlane, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("removing the finalizer of KThreesControlPlane %s: %w", controlPlane.Name, err))
		}
	}
	return errors.Join(errs...)
}

// patchStatus writes a status in one request, unless the object has changed since it was read: parts of two statuses would
// mix. That change leads to another reconcile.
func (r *Reconciler) patchStatus(ctx context.Context, before, after client.Object) error {
	err := r.Client.Status().Patch(ctx, after, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{}))
	if apierrors.IsConflict(err) {
		ctrl.LoggerFrom(ctx).V(4).Info("Status not written, since the object has changed", "object", client.ObjectKeyFromObject(after))
		return nil
	}
	return err
}

// reportOwnershipConflict says why nothing is done for the Cluster, with one event.
func (r *Reconciler) reportOwnershipConflict(s *scope, reason, message string) {
	if conditions.GetMessage(s.controlPlane, controlplanev1.AvailableCondition) != message {
		r.event(s, corev1.EventTypeWarning, reason, "Wait", "%s", message)
	}
	for _, t := range []string{controlplanev1.TokenAvailableCondition, controlplanev1.CertificatesAvailableCondition} {
		conditions.Set(s.controlPlane, metav1.Condition{Type: t, Status: metav1.ConditionUnknown, Reason: reason, Message: message})
	}
	conditions.Set(s.controlPlane, metav1.Condition{
		Type: controlplanev1.AvailableCondition, Status: metav1.ConditionFalse, Reason: reason, Message: message,
	})
}

// reportReplicas counts the Machines by their conditions.
func reportReplicas(s *scope) {
	count := func(conditionType string) *int32 {
		matching := s.machines.Filter(func(m *clusterv1.Machine) bool { return conditions.IsTrue(m, conditionType) })
		return ptr.To(int32(len(matching))) //nolint:gosec // a handful of Machines
	}
	status := &s.controlPlane.Status
	status.Selector = labels.SelectorFromSet(ownLabels(s)).String()
	status.Replicas = ptr.To(int32(len(s.machines))) //nolint:gosec // a handful of Machines
	status.ReadyReplicas = count(clusterv1.MachineReadyCondition)
	status.AvailableReplicas = count(clusterv1.MachineAvailableCondition)
	status.UpToDateReplicas = count(clusterv1.MachineUpToDateCondition)
}

// reportVersions lists the versions that the servers run, lowest first. A server that hasn't joined counts with the
// highest of them, since spec.version may go back to it, and with the version that it was asked for if none runs yet.
func reportVersions(s *scope) {
	highest := ""
	for _, machine := range s.machines {
		if version := runningVersion(s, machine); highest == "" || version != "" && k3s.Compare(version, highest) > 0 {
			highest = version
		}
	}
	counts := map[string]int32{}
	for _, machine := range s.machines {
		counts[cmp.Or(runningVersion(s, machine), highest, machine.Spec.Version)]++
	}
	delete(counts, "")
	versions := make([]clusterv1.StatusVersion, 0, len(counts))
	for version, replicas := range counts {
		versions = append(versions, clusterv1.StatusVersion{Version: version, Replicas: replicas})
	}
	slices.SortFunc(versions, func(a, b clusterv1.StatusVersion) int { return k3s.Compare(a.Version, b.Version) })

	s.controlPlane.Status.Versions, s.controlPlane.Status.Version = versions, ""
	if len(versions) > 0 {
		s.controlPlane.Status.Version = versions[0].Version
	}
}

// reportInitialized tells Cluster API of the first answer of the control plane once it is on record, which survives the
// status. It is never taken back.
func (r *Reconciler) reportInitialized(s *scope, p *plan) {
	served := s.record().Served || p.record != nil && p.record.Served
	// After a restore, a MachineHealthCheck gives the workers time from then on to be found in their cluster, which must be within
	// reach. With an external datastore the next server needs this when all others are dead, and so does the replacement of held servers.
	reached := s.workload.ready || !s.embeddedEtcd() || s.onlyHeldServers()
	if s.initializedInStatus() || !served || !reached {
		return
	}
	s.controlPlane.Status.Initialization.ControlPlaneInitialized = ptr.To(true)
	r.event(s, "Normal", "Initialized", "Create", "the control plane accepts requests")
}

func (s *scope) initializedInStatus() bool {
	return ptr.Deref(s.controlPlane.Status.Initialization.ControlPlaneInitialized, false)
}

// reportMachines sets the conditions of the Machines that the control plane answers for.
func (r *Reconciler) reportMachines(ctx context.Context, s *scope, p *plan) error {
	var errs []error
	for _, name := range sortedNames(s.machines) {
		machine := s.machines[name]
		before := machine.DeepCopy()
		for _, condition := range machineConditions(s, machine) {
			s.setCondition(machine, condition)
		}
		reportRemediated(p, machine)
		if equality.Semantic.DeepEqual(before.Status, machine.Status) {
			continue
		}
		// A Machine that is gone meanwhile needs none.
		if err := r.patchStatus(ctx, before, machine); client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("writing the conditions of Machine %s: %w", name, err))
		}
		r.waitForCache(s.controlPlane, machineKind, machine.ResourceVersion)
	}
	return errors.Join(errs...)
}

// recordSecretWarnings warns once of what the user must do about the token or the certificates. Of certificates that expire soon
// the condition stays true, which is easily overlooked.
func (r *Reconciler) recordSecretWarnings(s *scope) {
	for _, now := range []metav1.Condition{tokenCondition(s), certificatesCondition(s), isolationCondition(s)} {
		warns := now.Status == metav1.ConditionFalse || now.Reason == controlplanev1.CertificatesExpireSoonReason
		if warns && conditions.GetReason(s.controlPlane, now.Type) != now.Reason {
			r.event(s, corev1.EventTypeWarning, now.Reason, "Wait", "%s", now.Message)
		}
	}
}

// recordPreflightFailures tells what holds back a change, when the conditions don't say it yet: by an event if something
// is wrong, or else only in a detailed log.
func (r *Reconciler) recordPreflightFailures(ctx context.Context, s *scope, p *plan) {
	var said, warnings []string
	for _, t := range []string{
		controlplanev1.RollingOutCondition, controlplanev1.ScalingUpCondition, controlplanev1.ScalingDownCondition, controlplanev1.RestoredCondition,
	} {
		said = append(said, strings.Split(conditions.GetMessage(s.controlPlane, t), "\n")...)
	}
	for _, failure := range p.waiting {
		switch {
		case slices.Contains(said, bullets([]string{failure.message})):
		case failure.change == removeMember || p.snapshot != "" || s.changing():
			ctrl.LoggerFrom(ctx).V(4).Info("Waiting", "change", failure.change, "for", failure.message)
		default:
			warnings = append(warnings, fmt.Sprintf("%s waits: %s", failure.change, failure.message))
		}
	}
	if len(warnings) > 0 {
		r.event(s, corev1.EventTypeWarning, "ControlPlaneUnhealthy", "Wait", "%s", strings.Join(warnings, "; "))
	}
}

// changing reports whether servers come or go, which other changes wait for without anything being wrong.
func (s *scope) changing() bool {
	return len(s.machines) == 0 || len(s.deleting()) > 0 || len(s.machines.Filter(s.starting)) > 0
}
