package controllers

import (
	"fmt"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/sets"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

func condition(conditionType string, status metav1.ConditionStatus, reason, message string) metav1.Condition {
	return metav1.Condition{Type: conditionType, Status: status, Reason: reason, Message: message}
}

// computeConditions returns the conditions of a control plane that is not being deleted.
func computeConditions(s *scope, p *plan) []metav1.Condition {
	credentials := s.credentialsReport()
	return []metav1.Condition{
		initializedCondition(s),
		credentials.TokenCondition(),
		credentials.CertificatesCondition(),
		credentials.IsolationCondition(),
		etcdCondition(s),
		snapshotsCondition(s),
		machinesReadyCondition(s),
		machinesCondition(s, clusterv1.MachineUpToDateCondition, controlplanev1.MachinesUpToDateCondition,
			clusterv1.NotUpToDateReason, clusterv1.UpToDateUnknownReason, clusterv1.UpToDateReason),
		rollingOutCondition(s, p),
		scalingUpCondition(s, p),
		scalingDownCondition(s, p),
		remediatingCondition(s, p),
		consentCondition(s),
		condition(controlplanev1.DeletingCondition, metav1.ConditionFalse, clusterv1.NotDeletingReason, ""),
		availableCondition(s),
	}
}

func initializedCondition(s *scope) metav1.Condition {
	wasInitialized := s.state().Phase == initialization.Restoring && s.initializedInStatus()
	if s.initialized() || wasInitialized {
		return condition(controlplanev1.InitializedCondition, metav1.ConditionTrue, controlplanev1.InitializedReason, "")
	}
	return condition(controlplanev1.InitializedCondition, metav1.ConditionFalse, controlplanev1.NotInitializedReason, notInitializedMessage(s))
}

// notInitializedMessage describes the progress of a cluster whose first or restored server does not accept requests yet.
func notInitializedMessage(s *scope) string {
	if booting, ok := s.workload.NodesErr.(*bootingError); ok {
		return booting.Error()
	}
	if state := s.state(); s.Machines[state.Machine] != nil && !s.record.GaveUp(s.Machines[state.Machine]) {
		return bootingMessage(state)
	}
	return "Waiting for a server to start and accept requests"
}

func snapshotsCondition(s *scope) metav1.Condition {
	return s.catalog().Condition(s.etcd(), s.isOutdated, notInitializedMessage(s))
}

// machinesReadyCondition begins with the Nodes that lack their provider IDs, which Cluster API reports as missing.
func machinesReadyCondition(s *scope) metav1.Condition {
	c := machinesCondition(s, clusterv1.MachineReadyCondition, controlplanev1.MachinesReadyCondition,
		clusterv1.NotReadyReason, clusterv1.ReadyUnknownReason, clusterv1.ReadyReason)
	var causes []string
	for _, name := range machines.Names(s.Machines) {
		if problem := providerIDMatches(s, s.Machines[name]); problem != nil {
			causes = append(causes, problem.Message)
		}
	}
	if len(causes) > 0 {
		c.Message = strings.TrimSpace(text.Bullets(causes) + "\n" + c.Message)
	}
	return c
}

// machinesCondition aggregates a condition of the Machines into a condition of the control plane.
func machinesCondition(s *scope, from, to, issue, unknown, good string) metav1.Condition {
	if len(s.Machines) == 0 {
		return condition(to, metav1.ConditionTrue, clusterv1.NoReplicasReason, "")
	}
	c, err := conditions.NewAggregateCondition(s.Machines.SortedByCreationTimestamp(), from,
		conditions.TargetConditionType(to),
		conditions.CustomMergeStrategy{MergeStrategy: conditions.DefaultMergeStrategy(
			conditions.ComputeReasonFunc(conditions.GetDefaultComputeMergeReasonFunc(issue, unknown, good)),
		)},
	)
	if err != nil {
		return condition(to, metav1.ConditionUnknown, clusterv1.InternalErrorReason, err.Error())
	}
	return *c
}

func rollingOutCondition(s *scope, p *plan) metav1.Condition {
	outdated := s.outdated()
	updating := s.inPlace.record.Active() && p.update.Status.Message != ""
	if len(outdated) == 0 && updating {
		return condition(controlplanev1.RollingOutCondition, metav1.ConditionTrue, clusterv1.RollingOutReason, p.update.Status.Message)
	}
	if len(outdated) == 0 {
		return condition(controlplanev1.RollingOutCondition, metav1.ConditionFalse, clusterv1.NotRollingOutReason, "")
	}
	var reasons []string
	for _, name := range machines.Names(outdated) {
		reasons = append(reasons, fmt.Sprintf("Machine %s: %s", name, strings.Join(s.outdatedReasons(outdated[name]), ", ")))
	}
	if p.update.Status.Message != "" {
		reasons = append(reasons, p.update.Status.Message)
	}
	message := fmt.Sprintf("Rolling out %d not up-to-date replicas\n%s", len(outdated), text.Bullets(reasons))
	return condition(controlplanev1.RollingOutCondition, metav1.ConditionTrue, clusterv1.RollingOutReason, p.withWaits(message, scaleUp, scaleDown))
}

func scalingUpCondition(s *scope, p *plan) metav1.Condition {
	if !s.LacksServer() {
		return condition(controlplanev1.ScalingUpCondition, metav1.ConditionFalse, clusterv1.NotScalingUpReason, "")
	}
	message := fmt.Sprintf("Scaling up from %d to %d replicas", len(s.Active()), s.Replicas())
	return condition(controlplanev1.ScalingUpCondition, metav1.ConditionTrue, clusterv1.ScalingUpReason, p.withWaits(message, scaleUp))
}

func scalingDownCondition(s *scope, p *plan) metav1.Condition {
	var lines []string
	if len(s.Machines) > s.Replicas() {
		lines = append(lines, fmt.Sprintf("Scaling down from %d to %d replicas", len(s.Machines), s.Replicas()))
	}
	if deleting := s.Deleting(); len(deleting) > 0 {
		lines = append(lines, "Deleting "+text.Machines(deleting))
	}
	if len(lines) == 0 {
		return condition(controlplanev1.ScalingDownCondition, metav1.ConditionFalse, clusterv1.NotScalingDownReason, "")
	}
	message := strings.Join(lines, "\n* ")
	return condition(controlplanev1.ScalingDownCondition, metav1.ConditionTrue, clusterv1.ScalingDownReason, p.withWaits(message, scaleDown, removeMember))
}

// withWaits returns a condition message with the reasons for waiting appended as bullets. Each reason is a failed preflight check
// that blocks one of the given changes, such as scaleUp.
func (p *plan) withWaits(message string, changes ...change) string {
	for _, blocked := range p.waiting {
		if slices.Contains(changes, blocked.change) {
			message += "\n" + text.Bullets([]string{blocked.message})
		}
	}
	return message
}

// remediatingCondition lists the unhealthy Machines and the state of their remediation.
func remediatingCondition(s *scope, p *plan) metav1.Condition {
	var messages []string
	for _, name := range machines.Names(s.Unhealthy()) {
		deletesNow := p.remediate != nil && p.remediate.Machine == name
		switch {
		case !s.Machines[name].DeletionTimestamp.IsZero() || deletesNow:
			messages = append(messages, "Machine "+name+" is being deleted and will be replaced")
		case p.refused != nil && p.refused.machine.Name == name:
			messages = append(messages, "Machine "+name+": "+p.refused.Message)
		default:
			messages = append(messages, "Machine "+name+": Waiting for the remediation of another Machine")
		}
	}
	if pending := s.PendingRemediation(); pending != nil && !p.remediated && s.Machines[pending.Machine] == nil {
		messages = append(messages, "Waiting to create the replacement for Machine "+pending.Machine)
	}
	if len(messages) > 0 {
		return condition(controlplanev1.RemediatingCondition, metav1.ConditionTrue, clusterv1.RemediatingReason, text.Bullets(messages))
	}
	c := condition(controlplanev1.RemediatingCondition, metav1.ConditionFalse, clusterv1.NotRemediatingReason, "")
	for _, name := range machines.Names(s.Machines.Filter(collections.IsUnhealthy)) {
		messages = append(messages, "Machine "+name+" is unhealthy, but its MachineHealthCheck has not requested remediation by the control plane")
		c.Message = text.Bullets(messages)
	}
	onExistingHosts := s.ControlPlane.Spec.MachineTemplate.Spec.InfrastructureRef.Kind == infrav1.MachineTemplateKind
	if onExistingHosts && !s.Cluster.Spec.InfrastructureRef.IsDefined() {
		c.Message = "MachineHealthChecks are inactive, because the Cluster has no infrastructureRef. " +
			"See https://github.com/capk3s/capk3s/blob/main/docs/operator-upgrades.md#add-a-kthreessshcluster"
	}
	return c
}

// availableCondition is true if the token, the CAs and the cluster's data exist, a server is ready, and etcd accepts writes.
func availableCondition(s *scope) metav1.Condition {
	const available = controlplanev1.AvailableCondition
	view := s.etcd()
	if !view.Initialized {
		return condition(available, metav1.ConditionFalse, controlplanev1.NotInitializedReason, notInitializedMessage(s))
	}
	if view.NodesErr != nil && s.onlyHeldServers() {
		// The cluster is known to be unavailable, so set Available to False at once. With Unknown, [scope.setCondition] would
		// keep the previous status, possibly True, until the remote conditions grace period ends.
		return condition(available, metav1.ConditionFalse, clusterv1.NotAvailableReason,
			"All servers are being deleted, and the endpoint is unreachable. See the ScalingDown condition")
	}
	if view.NoAlarm() != nil || s.alarmMayPersist() {
		return condition(available, metav1.ConditionFalse, clusterv1.NotAvailableReason, etcdCondition(s).Message)
	}
	noQuorum := view.HasQuorum()
	failures := failed(s, tokenIntact, tokenOpensDatastore, certificatesAvailable, dataKept, anyServerReady, sameEncryptionKeys)
	messages := messagesOf(failures)
	if noQuorum != nil {
		messages = append(messages, noQuorum.Message, "If most servers are down, etcd has lost its quorum. See "+quorumRunbook)
	}
	onlyMembersUnknown := view.MembersKnown() != nil && tokenIntact(s) == nil && s.credentials.Certificates != nil
	switch message := text.Bullets(messages); {
	case len(messages) == 0:
		return condition(available, metav1.ConditionTrue, clusterv1.AvailableReason, "")
	case view.NodesErr != nil || onlyMembersUnknown:
		return condition(available, metav1.ConditionUnknown, controlplanev1.ConnectionDownReason, message)
	default:
		return condition(available, metav1.ConditionFalse, clusterv1.NotAvailableReason, message)
	}
}

func anyServerReady(s *scope) *refusal.Error {
	if s.workload.NodesErr != nil || len(s.Machines.Filter(s.etcd().NodeReady)) > 0 {
		return apiReachable(s)
	}
	return refusal.New(machines.ServerNotReadyReason, "No server has a ready Node")
}

const quorumRunbook = "https://github.com/capk3s/capk3s/blob/main/docs/disaster-recovery.md#the-api-is-down"

// encryptionHashAnnotation on a server's Node is "<stage>-<hash>", with the hash of the keys that the server has loaded.
const encryptionHashAnnotation = "k3s.io/encryption-config-hash"

// sameEncryptionKeys fails after "k3s secrets-encrypt rotate-keys" on one server, until the others have restarted.
func sameEncryptionKeys(s *scope) *refusal.Error {
	view := s.etcd()
	hashes := sets.New[string]()
	for _, machine := range s.Machines.Filter(view.NodeReady) {
		if _, hash, found := strings.Cut(view.NodeOf(machine).Annotations[encryptionHashAnnotation], "-"); found {
			hashes.Insert(hash)
		}
	}
	if len(hashes) <= 1 {
		return nil
	}
	return refusal.New(encryptionKeysReason, "The servers have different keys for secrets encryption, so some of them cannot read Secrets. Restart K3s "+
		"on one server at a time. See https://github.com/capk3s/capk3s/blob/main/docs/SECURITY.md#rotate-the-secrets-encryption-key")
}

func messagesOf(failures []*refusal.Error) []string {
	messages := make([]string, len(failures))
	for i, failure := range failures {
		messages[i] = failure.Message
	}
	return messages
}

// restoredCondition returns the Restored condition, which has the progress or the result of the last restore. The boolean is
// false if there is no restore to report.
func restoredCondition(s *scope, p *plan) (metav1.Condition, bool) {
	const restored = controlplanev1.RestoredCondition
	record := s.record
	requested := &s.ControlPlane.Spec.Restore
	if p.record != nil {
		record = p.record
	}
	restoring := func(name string) metav1.Condition {
		return condition(restored, metav1.ConditionFalse, controlplanev1.RestoringReason, p.withWaits("Restoring snapshot "+name, restoreSnapshot))
	}
	switch last := record.Restore; {
	case requested.Snapshot == "" && !record.Restores():
		return metav1.Condition{}, false
	case last == nil:
		return restoring(requested.Snapshot), true
	case requested.Snapshot != "" && !last.Settles(requested.RequestedAt):
		return restoring(requested.Snapshot), true
	case last.Result == "":
		return restoring(last.Snapshot), true
	case last.Result == initialization.RestoreRefused:
		return condition(restored, metav1.ConditionFalse, controlplanev1.RestoreRefusedReason, last.Message), true
	default:
		return condition(restored, metav1.ConditionTrue, controlplanev1.RestoredReason, "Restored snapshot "+last.Snapshot), true
	}
}

// machineConditions returns the conditions that the control plane sets on a Machine.
func machineConditions(s *scope, p *plan, machine *clusterv1.Machine) []metav1.Condition {
	view := s.etcd()
	reasons := s.outdatedReasons(machine)
	if running := view.RunningVersion(machine); running != "" && running != machine.Spec.Version {
		reasons = append(reasons, fmt.Sprintf("The Node runs version %s, but the Machine specifies %s", running, machine.Spec.Version))
	}
	upToDate := condition(controlplanev1.MachineUpToDateCondition, metav1.ConditionTrue, clusterv1.MachineUpToDateReason, "")
	if len(reasons) > 0 {
		upToDate = condition(upToDate.Type, metav1.ConditionFalse, clusterv1.MachineNotUpToDateReason, text.Bullets(reasons))
	}
	update := s.inPlace.record
	unfinished := len(reasons) > 0 || update.Active()
	if update.Machine == machine.Name && p.update.Status.Message != "" && unfinished {
		upToDate = condition(upToDate.Type, metav1.ConditionFalse, clusterv1.MachineNotUpToDateReason, text.Bullets(append(reasons, p.update.Status.Message)))
		if update.Active() && p.update.Status.Reason == controlplanev1.UpdatingReason {
			upToDate.Reason = clusterv1.MachineUpToDateUpdatingReason
		}
	}
	if view.External {
		return []metav1.Condition{upToDate}
	}
	status, message := view.MemberHealth(machine)
	member := condition(controlplanev1.MachineEtcdMemberHealthyCondition, status, controlplanev1.EtcdUnknownReason, message)
	switch {
	case status == metav1.ConditionTrue:
		member.Reason, member.Message = controlplanev1.EtcdHealthyReason, ""
	case status == metav1.ConditionFalse:
		member.Reason = controlplanev1.EtcdNotHealthyReason
	case !view.Initialized:
		member.Message = notInitializedMessage(s)
	}
	return []metav1.Condition{upToDate, member}
}
