package controllers

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	v1beta1conditions "sigs.k8s.io/cluster-api/util/conditions/deprecated/v1beta1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/credentials"
	"github.com/capk3s/capk3s/controlplane/internal/lifecycle"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// report writes the conditions of the Machines, records events, and sets the control plane's status in memory.
func (r *Reconciler) report(ctx context.Context, s *scope, p *plan) error {
	err := r.reportMachines(ctx, s, p)
	reportReplicas(s)
	reportVersions(s)
	s.catalog().UpdateMetrics()
	s.ControlPlane.Status.InheritedNetwork = s.network()
	s.ControlPlane.Status.SecretsEncryption = s.encryptionStatus()
	reportLastRemediation(s)
	r.reportInitialized(s, p)
	reportToken(s, p)
	r.reportCredentials(s)
	if p.endsCARotation {
		r.reportEndOfCARotation(s)
	}
	r.reportEtcd(s)
	r.reportWaits(ctx, s, p)
	for _, c := range computeConditions(s, p) {
		s.setCondition(s.ControlPlane, c)
	}
	r.reportRestore(s, p)
	r.reportInPlaceUpdate(s, p)
	lifecycle.SetStalled(s.ControlPlane, stall(s, p))
	return err
}

// event records an event on the control plane. Call it at most once per reason in a reconcile, because client-go merges events
// with the same reason and keeps only the first message. For events about individual Machines, use [machines.Writer.Event].
func (r *Reconciler) event(s *scope, eventType, reason, action, format string, args ...any) {
	r.Recorder.Eventf(s.ControlPlane, nil, eventType, reason, action, format, args...)
}

// setCondition sets a condition on the control plane or a Machine. When the workload cluster becomes unreachable, a True or False
// status does not change to Unknown at once. The change is delayed by the remote conditions grace period, except that
// [etcdCondition] decides how long etcd counts as healthy, and Available stays true for a shorter time.
func (s *scope) setCondition(object conditions.Setter, c metav1.Condition) {
	last := conditions.Get(object, c.Type)
	wasKnown := last != nil && last.Status != metav1.ConditionUnknown && last.Reason != controlplanev1.NotInitializedReason
	hasGrace := s.inGracePeriod() && c.Type != controlplanev1.EtcdClusterHealthyCondition
	if c.Type == controlplanev1.AvailableCondition && conditions.IsTrue(object, c.Type) {
		hasGrace = s.availableGraceLeft() > 0
	}
	if c.Status == metav1.ConditionUnknown && wasKnown && hasGrace {
		return
	}
	c.Message = text.Truncate(c.Message, text.MaxConditionMessage)
	conditions.Set(object, c)
}

// writeStatus writes the control plane's status, and then its finalizers, because removing the finalizer deletes the object.
func (r *Reconciler) writeStatus(ctx context.Context, before, controlPlane *controlplanev1.KThreesControlPlane) error {
	var errs []error
	read := before.ResourceVersion
	before.ResourceVersion = controlPlane.ResourceVersion
	if !equality.Semantic.DeepEqual(before.Status, controlPlane.Status) {
		written := controlPlane.DeepCopy()
		errs = append(errs, r.patchStatus(ctx, before, written))
		before.ResourceVersion = written.ResourceVersion
		controlPlane.ResourceVersion = written.ResourceVersion
	}
	if controlPlane.ResourceVersion != read {
		r.controller.DeferNextReconcileUntilCacheUpToDate(controlPlane, controlPlaneKind, controlPlane.ResourceVersion)
	}
	if !slices.Equal(before.Finalizers, controlPlane.Finalizers) {
		if err := r.Client.Patch(ctx, controlPlane, client.MergeFrom(before)); client.IgnoreNotFound(err) != nil {
			errs = append(errs, fmt.Errorf("removing the finalizer of KThreesControlPlane %s: %w", controlPlane.Name, err))
		}
	}
	return errors.Join(errs...)
}

// patchStatus ignores conflicts, because the conflicting update will trigger another reconcile.
func (r *Reconciler) patchStatus(ctx context.Context, before, after client.Object) error {
	err := lifecycle.PatchStatus(ctx, r.Client, before, after)
	if apierrors.IsConflict(err) {
		ctrl.LoggerFrom(ctx).V(4).Info("Skipped a status update because the object has changed", "object", client.ObjectKeyFromObject(after))
		return nil
	}
	return err
}

// reportOwnershipConflict reports, in the conditions and in one event, why the control plane does not manage the Cluster.
func (r *Reconciler) reportOwnershipConflict(s *scope, reason, message string) {
	if conditions.GetMessage(s.ControlPlane, controlplanev1.AvailableCondition) != message {
		r.event(s, corev1.EventTypeWarning, reason, "Wait", "%s", message)
	}
	conditions.Set(s.ControlPlane, condition(controlplanev1.TokenAvailableCondition, metav1.ConditionUnknown, reason, message))
	conditions.Set(s.ControlPlane, condition(controlplanev1.CertificatesAvailableCondition, metav1.ConditionUnknown, reason, message))
	conditions.Set(s.ControlPlane, condition(controlplanev1.AvailableCondition, metav1.ConditionFalse, reason, message))
	lifecycle.SetStalled(s.ControlPlane, nil)
}

// reportReplicas sets the selector and the replica counters from the Machines' conditions.
func reportReplicas(s *scope) {
	count := func(conditionType string) *int32 {
		matching := s.Machines.Filter(func(m *clusterv1.Machine) bool { return conditions.IsTrue(m, conditionType) })
		return new(int32(len(matching))) //nolint:gosec // A control plane has few Machines.
	}
	status := &s.ControlPlane.Status
	status.Selector = labels.SelectorFromSet(s.Labels()).String()
	status.Replicas = new(int32(len(s.Machines))) //nolint:gosec // A control plane has few Machines.
	status.ReadyReplicas = count(clusterv1.MachineReadyCondition)
	status.AvailableReplicas = count(clusterv1.MachineAvailableCondition)
	status.UpToDateReplicas = count(clusterv1.MachineUpToDateCondition)
}

// reportVersions sets status.versions to the number of Machines for each K3s version, lowest version first. It sets
// status.version to the lowest version.
func reportVersions(s *scope) {
	highest := ""
	for _, machine := range s.Machines {
		version := s.settledVersion(machine)
		if version == "" {
			continue
		}
		if highest == "" || k3s.Compare(version, highest) > 0 {
			highest = version
		}
	}
	counts := map[string]int32{}
	for _, machine := range s.Machines {
		// Count a Machine that has not joined yet under the highest running version, or under its spec.version if no server is
		// running. The user cannot lower the control plane's version below a version in status.versions. Listing the new version
		// too early would therefore prevent reverting an upgrade whose first server never joins.
		counts[cmp.Or(s.settledVersion(machine), highest, machine.Spec.Version)]++
	}
	delete(counts, "")
	s.ControlPlane.Status.Versions, s.ControlPlane.Status.Version = workload.Versions(counts)
}

// settledVersion returns the K3s version that a Machine's server runs, but not the version of an in-place update that can still be
// rolled back. Cluster API would otherwise start to upgrade the workers, and the user could not revert spec.version.
func (s *scope) settledVersion(machine *clusterv1.Machine) string {
	running := s.etcd().RunningVersion(machine)
	update := s.inPlace.record
	if update.Machine == machine.Name && running == update.Version && machine.Spec.Version != update.Version {
		return update.From
	}
	return running
}

// reportLastRemediation sets status.lastRemediation. The field keeps its value after the Machines that record it are deleted.
func reportLastRemediation(s *scope) {
	if last := s.LastRemediation(); last != nil {
		s.ControlPlane.Status.LastRemediation = controlplanev1.LastRemediationStatus{Machine: last.Machine, Time: last.Timestamp, RetryCount: &last.RetryCount}
	}
}

// reportInitialized sets status.initialization.controlPlaneInitialized once the initialization is recorded, and never clears it.
func (r *Reconciler) reportInitialized(s *scope, p *plan) {
	justRecorded := p.record != nil && p.record.Served
	recorded := s.record.Served || justRecorded
	// clusterctl move clears the status, so controlPlaneInitialized must be set again after a move. Setting it starts the
	// MachineHealthCheck timeouts, so normally wait until the cluster is reachable.
	//
	// Do not wait if the cluster has an external datastore, or if all its servers are being deleted. Such a cluster may stay
	// unreachable until a new server joins, and no server can join until controlPlaneInitialized is true.
	due := s.workload.Ready || !s.embeddedEtcd() || s.onlyHeldServers()
	if recorded && due && !s.initializedInStatus() {
		s.ControlPlane.Status.Initialization.ControlPlaneInitialized = new(true)
		r.event(s, corev1.EventTypeNormal, "Initialized", "Create", "The control plane is initialized and accepts requests")
	}
}

// reportMachines writes the conditions that the control plane owns on its Machines.
func (r *Reconciler) reportMachines(ctx context.Context, s *scope, p *plan) error {
	var errs []error
	for _, name := range machines.Names(s.Machines) {
		machine := s.Machines[name]
		before := machine.DeepCopy()
		for _, c := range machineConditions(s, p, machine) {
			s.setCondition(machine, c)
		}
		reportRemediated(p, machine)
		reportConsent(p, machine)
		if equality.Semantic.DeepEqual(before.Status, machine.Status) {
			continue
		}
		errs = append(errs, r.patchStatus(ctx, before, machine))
		r.controller.DeferNextReconcileUntilCacheUpToDate(s.ControlPlane, machineKind, machine.ResourceVersion)
	}
	return errors.Join(errs...)
}

// reportRemediated updates the OwnerRemediated condition that a MachineHealthCheck has set, and removes it from a Machine that is
// healthy again.
func reportRemediated(p *plan, machine *clusterv1.Machine) {
	const remediated = clusterv1.MachineOwnerRemediatedCondition
	switch deleting := !machine.DeletionTimestamp.IsZero(); {
	case deleting && conditions.IsFalse(machine, remediated):
		conditions.Set(machine, condition(remediated, metav1.ConditionFalse, controlplanev1.MachineDeletingReason, "Machine is being deleted"))
	case deleting:
	case p.refused != nil && p.refused.machine.Name == machine.Name:
		conditions.Set(machine, condition(remediated, metav1.ConditionFalse, p.refused.Reason, p.refused.Message))
	case conditions.IsTrue(machine, clusterv1.MachineHealthCheckSucceededCondition) && conditions.IsFalse(machine, remediated):
		conditions.Delete(machine, remediated)
		v1beta1conditions.Delete(machine, clusterv1.MachineOwnerRemediatedV1Beta1Condition)
	}
}

// reportCredentials records a warning event for each new problem with the token or the certificates.
func (r *Reconciler) reportCredentials(s *scope) {
	for _, c := range s.credentialsReport().Conditions() {
		if credentials.Warns(c) && conditions.GetReason(s.ControlPlane, c.Type) != c.Reason {
			r.event(s, corev1.EventTypeWarning, c.Reason, "Wait", "%s", c.Message)
		}
	}
}

// reportRestore sets the Restored condition, and records an event when its reason changes.
func (r *Reconciler) reportRestore(s *scope, p *plan) {
	c, ok := restoredCondition(s, p)
	if !ok {
		conditions.Delete(s.ControlPlane, controlplanev1.RestoredCondition)
		return
	}
	eventType := corev1.EventTypeNormal
	if c.Reason == controlplanev1.RestoreRefusedReason {
		eventType = corev1.EventTypeWarning
	}
	if conditions.GetReason(s.ControlPlane, c.Type) != c.Reason {
		r.event(s, eventType, c.Reason, "Restore", "%s", c.Message)
	}
	conditions.Set(s.ControlPlane, c)
}
