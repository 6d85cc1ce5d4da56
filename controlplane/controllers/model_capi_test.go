package controllers

import (
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

const (
	nodeStartupTimeout   = 10 * time.Minute
	nodeUnhealthyTimeout = 5 * time.Minute

	// cloudInitTime is the time from a machine's boot to the start of K3s.
	cloudInitTime = 20 * time.Second
)

// connected reports whether the management cluster can reach the API of the workload cluster.
func (m *model) connected() bool {
	return !m.now.Before(m.disconnectedUntil) && m.hasQuorum() &&
		slices.ContainsFunc(m.servers, func(s *modelServer) bool { return m.runsAPIServer(s) && m.isBackend(s) })
}

// stepClusterAPI simulates one step of Cluster API, the bootstrap provider and the infrastructure provider.
func (m *model) stepClusterAPI() {
	if m.initializedAt.IsZero() && ptr.Deref(m.controlPlane.Status.Initialization.ControlPlaneInitialized, false) {
		m.initializedAt = m.now
		m.setCondition(m.cluster, clusterv1.ClusterControlPlaneInitializedCondition, metav1.ConditionTrue, clusterv1.ClusterControlPlaneInitializedReason)
	}
	for _, s := range m.servers {
		if s.machine == nil {
			continue
		}
		m.provision(s)
		m.setNodeRef(s)
		m.copyToMachineStatus(s)
		if !s.isActive() {
			m.finishDeletion(s)
		}
	}
	m.servers = slices.DeleteFunc(m.servers, func(s *modelServer) bool {
		return s.machine == nil && s.node == nil && !s.isMember() && !m.original.contains(s)
	})
	if m.tokens != nil {
		m.tokens.workers = slices.DeleteFunc(m.tokens.workers, m.stepWorker)
	}
	if m.initializedAt.IsZero() || m.connected() {
		m.checkHealth()
	} else if m.chance(100) {
		m.followAdviceOnHeldServers()
	}
}

// setNodeRef finds the Machine's Node. The reference stays when the Node is deleted.
func (m *model) setNodeRef(s *modelServer) {
	if s.node != nil && !s.machine.Status.NodeRef.IsDefined() && m.connected() {
		s.machine.Status.NodeRef = clusterv1.MachineNodeReference{Name: s.node.name}
		m.controller.wake()
	}
}

// provision creates the infrastructure machine as soon as there is bootstrap data, even if the Machine is being deleted.
func (m *model) provision(s *modelServer) {
	if s.role == noRole {
		role := m.chooseRole(s)
		if role == noRole || !m.renderTokens(s, role) {
			return
		}
		s.role = role
		s.bootsAt = m.now.Add(30*time.Second + m.within(time.Minute))
		s.firstBootAt = s.bootsAt
		s.machine.Spec.Bootstrap.DataSecretName = new(s.name)
		s.peers = slices.DeleteFunc(slices.Clone(m.servers), func(peer *modelServer) bool {
			return peer.machine == nil || len(peer.machine.Status.Addresses) == 0 ||
				role == restores && s.config.Annotations[bootstrapv1.RestoreDiscardsAnnotation] == "true"
		})
		if m.pki != nil {
			s.bootstrapCAs = m.pki.inSecrets
		}
		m.controller.wake()
	}
	m.setCondition(s.machine, clusterv1.MachineBootstrapConfigReadyCondition, metav1.ConditionTrue, clusterv1.MachineBootstrapConfigReadyReason)
	awaitsK3s := m.lateAddresses && !m.runsAPIServer(s)
	if !s.lostAt.IsZero() || m.now.Before(s.bootsAt.Add(-cloudInitTime)) || awaitsK3s {
		return
	}
	m.setCondition(s.machine, clusterv1.MachineInfrastructureReadyCondition, metav1.ConditionTrue, clusterv1.MachineInfrastructureReadyReason)
	if len(s.machine.Status.Addresses) == 0 {
		s.machine.Spec.ProviderID = "sandbox:///" + s.name
		s.machine.Status.Addresses = clusterv1.MachineAddresses{{Type: clusterv1.MachineInternalIP, Address: s.address()}}
		m.controller.wake()
	}
}

// chooseRole returns the role that the bootstrap provider would choose, or noRole if the provider would wait.
func (m *model) chooseRole(s *modelServer) serverRole {
	role := s.config.Annotations[bootstrapv1.BootstrapRoleAnnotation]
	hasData := func(other *modelServer) bool {
		return other != s && other.machine != nil && other.machine.Spec.Bootstrap.DataSecretName != nil
	}
	switch {
	case role == bootstrapv1.RoleRestore:
		return restores
	case !m.initializedAt.IsZero():
		return joins
	case role != bootstrapv1.RoleInit && role != bootstrapv1.RoleReinit || slices.ContainsFunc(m.servers, hasData):
		return noRole
	}
	return initializes
}

// startDeletion sets the Machine's deletion timestamp, for a deletion by the user or by the controller.
func (m *model) startDeletion(s *modelServer) {
	if s.isActive() {
		m.noteIf(m.isPastStaging() && s.hasDatastore(), serverDeletedAfterPUT)
		if m.updates != nil && m.updates.failedOn == s {
			m.updates.failedOn = nil
		}
		s.machine.DeletionTimestamp = new(metav1.NewTime(m.now))
		m.controller.wake()
	}
}

// finishDeletion drains the Node and waits for the hook. Then it deletes the infrastructure machine, the Node and the Machine.
func (m *model) finishDeletion(s *modelServer) {
	_, held := s.machine.Annotations[controlplanev1.PreTerminateHookAnnotation]
	held = held || metav1.HasAnnotation(s.machine.ObjectMeta, controlplanev1.DiskHookAnnotation)
	othersActive := slices.ContainsFunc(m.servers, (*modelServer).isActive)
	// Cluster API does not drain the last servers of a control plane. Draining any other server requires a reachable cluster.
	drained := func() bool {
		return !s.machine.Status.NodeRef.IsDefined() || !othersActive || m.connected() && (s.node == nil || m.chance(6))
	}
	switch {
	case m.external && s.stopsAt.IsZero() && !drained():
	case held:
		if drained() {
			m.setCondition(s.machine, clusterv1.MachineDeletingCondition, metav1.ConditionTrue, clusterv1.MachineDeletingWaitingForPreTerminateHookReason)
		}
	case s.role != noRole && s.stopsAt.IsZero():
		m.logf("the infrastructure machine of %s is deleted", s.name)
		m.checkTermination(s)
		s.stopsAt = m.now
		if m.now.Sub(s.bootsAt.Add(-cloudInitTime)) > 2*modelStep {
			// A server that has already started keeps running for a while.
			s.stopsAt = m.now.Add(m.within(time.Minute))
		}
	case s.role != noRole && s.lostAt.IsZero():
		m.stop(s)
	case m.chance(4):
		if s.node != nil && s.machine.Status.NodeRef.IsDefined() && othersActive && m.connected() {
			s.node.deleting = true
		}
		s.machine = nil
		delete(m.api.secrets, s.name)
		m.logf("Machine %s is gone", s.name)
		m.controller.wake()
	}
}

// stop shuts down a server whose infrastructure machine is being deleted.
func (m *model) stop(s *modelServer) {
	if m.now.Before(s.stopsAt) {
		return
	}
	hadQuorum := m.hasQuorum()
	s.lostAt = m.now
	if _, running := m.voters(); hadQuorum && running > 0 && !m.hasQuorum() && !s.abandoned {
		m.fail(lateJoiner)
	}
}

// checkHealth simulates a MachineHealthCheck or, if the cluster has none, a user who deletes unhealthy Machines. A
// MachineHealthCheck leaves the conditions of a Machine with the annotation skip-remediation unchanged.
func (m *model) checkHealth() {
	for _, s := range m.servers {
		if !s.isActive() || annotations.HasSkipRemediation(s.machine) {
			continue
		}
		healthy := m.health(s)
		if healthy == metav1.ConditionFalse {
			m.checkRemediation(s)
		}
		switch {
		case healthy == metav1.ConditionUnknown:
		case m.healthCheck:
			m.setCondition(s.machine, clusterv1.MachineHealthCheckSucceededCondition, healthy, "HealthCheck")
			if healthy == metav1.ConditionFalse && !conditions.IsFalse(s.machine, clusterv1.MachineOwnerRemediatedCondition) {
				m.setCondition(s.machine, clusterv1.MachineOwnerRemediatedCondition, metav1.ConditionFalse, clusterv1.MachineOwnerRemediatedWaitingForRemediationReason)
			}
		case healthy == metav1.ConditionFalse && !m.passiveUser && m.chance(100):
			m.logf("the user deletes the unhealthy Machine %s", s.name)
			m.startDeletion(s)
		}
	}
}

// health returns the result of a MachineHealthCheck, which is Unknown until a timeout expires. Nodes are ignored until the
// control plane is initialized.
func (m *model) health(s *modelServer) metav1.ConditionStatus {
	since, timeout := time.Time{}, nodeStartupTimeout
	switch {
	case annotations.HasRemediateMachine(s.machine):
		return metav1.ConditionFalse
	case m.initializedAt.IsZero() || !s.machine.Status.NodeRef.IsDefined():
		if since = s.machine.CreationTimestamp.Time; since.Before(m.initializedAt) {
			since = m.initializedAt
		}
	case s.node == nil:
		return metav1.ConditionFalse
	case s.node.ready.status == corev1.ConditionTrue:
		return metav1.ConditionTrue
	default:
		since, timeout = s.node.ready.since, nodeUnhealthyTimeout
	}
	if m.now.Sub(since) > timeout {
		return metav1.ConditionFalse
	}
	return metav1.ConditionUnknown
}

// setCondition sets a condition of an object that the control plane controller watches.
func (m *model) setCondition(object conditions.Setter, conditionType string, status metav1.ConditionStatus, reason string) {
	if current := conditions.Get(object, conditionType); current != nil && current.Status == status && current.Reason == reason {
		return
	}
	conditions.Set(object, metav1.Condition{Type: conditionType, Status: status, Reason: reason, LastTransitionTime: metav1.NewTime(m.now)})
	if named, ok := object.(metav1.Object); ok {
		m.logf("%s of %s is %s: %s", conditionType, named.GetName(), status, reason)
	}
	m.controller.wake()
}
