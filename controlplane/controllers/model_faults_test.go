package controllers

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/restore"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// modelFaults are the failures and user actions that can occur at any time. None of them loses the etcd quorum permanently,
// because no operator could recover from that.
var modelFaults = []func(*model){
	(*model).loseServer,
	(*model).rebootServer,
	(*model).rebootAllServers,
	(*model).stopKubelets,
	(*model).disconnect,
	(*model).deleteMachines,
	(*model).deleteNode,
	(*model).markForRemediation,
	(*model).scale,
	(*model).upgrade,
	(*model).breakSpec,
	(*model).restoreManagementCluster,
	(*model).replaceObject,
}

// etcdFaults are the additional faults of a cluster with embedded etcd.
var etcdFaults = []func(*model){
	(*model).cutOffServer,
	(*model).restoreRunningCluster,
	(*model).loseAllServers,
	(*model).replaceDiskOfFirstServer,
}

// injectFault injects a random fault. A fault that is impossible in the current state has no effect.
func (m *model) injectFault() { m.inject(m.possibleFaults[m.random.IntN(len(m.possibleFaults))]) }

func (m *model) inject(fault func(*model)) {
	before := len(m.history)
	m.injecting = true
	fault(m)
	m.injecting = false
	if len(m.history) > before {
		m.faults++
	}
}

// endFaults recovers everything except lost servers, and corrects the spec.
func (m *model) endFaults() {
	m.logf("the faults end")
	m.unreliable = false
	m.disconnectedUntil, m.datastoreDownUntil = m.now, m.now
	for _, s := range m.servers {
		s.kubeletBackAt = m.now
	}
	m.restartServersWithoutNode()
	if m.tokens != nil {
		m.endTokenFaults()
	}
	if m.updates != nil {
		m.endUpdateFaults()
	}
	if m.brokenVersions[m.controlPlane.Spec.Version] != "" {
		m.upgrade()
	}
}

// restartServersWithoutNode simulates a user who restarts K3s to recreate a deleted Node.
func (m *model) restartServersWithoutNode() {
	for _, s := range m.servers {
		if m.runs(s) && s.registered && s.node == nil {
			m.logf("the user restarts K3s on %s, which has no Node", s.name)
			s.restart(m.now)
		}
	}
}

// restart starts K3s again at the given time. It then loads the CAs and registers its Node.
func (s *modelServer) restart(at time.Time) {
	s.bootsAt, s.registered, s.cas, s.tokens.process = at, false, modelCAs{}, nil
}

// anyServer returns a server whose infrastructure machine exists and is switched on, or nil.
func (m *model) anyServer() *modelServer {
	return m.anyOf(func(s *modelServer) bool { return s.role != noRole && s.lostAt.IsZero() && !s.switchedOff })
}

// canLose reports whether etcd keeps its quorum without a server. A cluster that was never initialized may lose any server.
func (m *model) canLose(s *modelServer) bool {
	if m.original != nil && s == m.original.first {
		// This server is, or is about to be, the only voter of the empty cluster.
		return false
	}
	all, others := 0, 0
	for _, other := range m.servers {
		if other.membership == voter {
			all++
		}
		if other != s && m.runsAPIServer(other) {
			others++
		}
	}
	return s.membership != voter || others > all/2 || !m.served && !m.serves()
}

func (m *model) loseServer() {
	if s := m.anyServer(); s != nil && m.canLose(s) {
		s.lostAt = m.now
		m.logf("%s is lost", s.name)
	}
}

func (m *model) rebootServer() {
	if s := m.anyServer(); s != nil {
		m.reboot(s)
	}
}

func (m *model) rebootAllServers() {
	for _, s := range m.servers {
		m.reboot(s)
	}
}

func (m *model) reboot(s *modelServer) {
	if m.runs(s) {
		m.powerCycle(s, 20*time.Second+m.within(5*time.Minute))
	}
}

// powerCycle boots a host again after the given time. A node task then starts again from its beginning.
func (m *model) powerCycle(s *modelServer, downtime time.Duration) {
	s.restart(m.now.Add(downtime))
	s.host.bootsAt = s.bootsAt
	if s.host.task != nil {
		s.host.task.restarted = false
	}
	m.logf("%s reboots until %s", s.name, s.bootsAt.Sub(testTime))
}

func (m *model) stopKubelets() {
	until := m.now.Add(m.within(time.Hour))
	for _, s := range m.servers {
		if m.chance(2) {
			s.kubeletBackAt = until
			m.logf("the kubelet of %s isn't ready until %s", s.name, until.Sub(testTime))
		}
	}
}

func (m *model) disconnect() {
	m.disconnectedUntil = m.now.Add(m.within(time.Hour))
	m.logf("the management cluster has no connection until %s", m.disconnectedUntil.Sub(testTime))
}

// anyMachines returns either all servers with an active Machine or a random subset.
func (m *model) anyMachines() []*modelServer {
	all := m.chance(4)
	var chosen []*modelServer
	for _, s := range m.servers {
		if s.isActive() && (all || m.chance(len(m.servers))) {
			chosen = append(chosen, s)
		}
	}
	return chosen
}

func (m *model) deleteMachines() {
	for _, s := range m.anyMachines() {
		m.deleteByUser(s)
	}
}

func (m *model) deleteByUser(s *modelServer) {
	m.logf("the user deletes Machine %s", s.name)
	s.abandoned = s.membership == voter && m.isRestoring()
	m.startDeletion(s)
}

func (m *model) markForRemediation() {
	for _, s := range m.anyMachines() {
		m.logf("the user marks Machine %s for remediation", s.name)
		s.machine.Annotations[clusterv1.RemediateMachineAnnotation] = ""
	}
}

// deleteNode deletes a Node, and K3s then removes its member. The user may remove the finalizers, but from only one Node at a
// time, because the health of a server without a Node is unknown.
func (m *model) deleteNode() {
	s := m.anyServer()
	if s == nil || s.node == nil || !m.serves() || !m.canLose(s) {
		return
	}
	m.logf("the user deletes Node %s", s.name)
	s.node.deleting = true
	hasLostNode := func(other *modelServer) bool {
		return other.hasDatastore() && other.registered && other.node == nil
	}
	if !slices.ContainsFunc(m.servers, hasLostNode) && m.chance(4) {
		m.logf("the user removes the finalizers from Node %s", s.name)
		s.node = nil
	}
}

func (m *model) scale() {
	replicas, surge := []int32{1, 3, 5}[m.random.IntN(3)], int32(1)
	if m.external {
		// Without etcd the number may be even.
		replicas = 1 + m.random.Int32N(4)
	}
	if replicas >= 3 && m.chance(3) {
		surge = 0
	}
	m.controlPlane.Spec.Replicas = new(replicas)
	m.controlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = new(intstr.FromInt32(surge))
	m.logf("the user wants %d servers, with maxSurge %d", replicas, surge)
	m.controller.wake()
}

// upgrade sets a newer patch release, or the next minor version if all servers run the current one. The API rejects a minor
// upgrade before then.
func (m *model) upgrade() {
	m.upgrades++
	behind := func(s *modelServer) bool {
		return s.machine != nil && !k3s.SameMinor(s.machine.Spec.Version, m.controlPlane.Spec.Version)
	}
	if m.upgrades%2 == 0 && !slices.ContainsFunc(m.servers, behind) {
		m.minor++
	}
	m.controlPlane.Spec.Version = fmt.Sprintf("v1.%d.%d+k3s1", 36+m.minor, 10+m.upgrades)
	m.logf("the user wants version %s", m.controlPlane.Spec.Version)
	m.controller.wake()
}

// breakSpec simulates any mistake in the spec that prevents new servers from becoming healthy.
func (m *model) breakSpec() {
	m.upgrade()
	broken := m.anyDefect()
	if broken == keepsFailing && m.updates == nil && m.chance(2) {
		// The hosts have systemd.
		broken = runsOnlyEtcd
	}
	m.brokenVersions[m.controlPlane.Spec.Version] = broken
	m.logf("a server with that version %s", broken)
}

func (m *model) anyDefect() defect {
	return []defect{neverJoins, neverStarts, keepsFailing}[m.random.IntN(3)]
}

// restoreManagementCluster simulates clusterctl move or a restored backup. Annotations, labels and specs are kept, but statuses
// and deletion timestamps are lost.
func (m *model) restoreManagementCluster() {
	m.logf("the management cluster is restored")
	m.controlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	m.cluster.Status.Conditions, m.initializedAt = nil, time.Time{}
	if m.tokens != nil {
		m.cluster.CreationTimestamp = metav1.NewTime(m.now)
		m.noteIf(m.isPastStaging(), movedDuringRotation)
	}
	for _, s := range m.servers {
		if s.machine != nil {
			s.machine.Status = clusterv1.MachineStatus{}
			s.machine.CreationTimestamp, s.machine.DeletionTimestamp = metav1.NewTime(m.now), nil
		}
	}
	m.controller = modelController{awake: true}
}

// loseAllServers destroys every server of an initialized cluster. The user then requests a restore.
func (m *model) loseAllServers() {
	if !m.served || m.original != nil || !m.chance(2) || m.chooseSnapshot() == "" {
		return
	}
	for _, s := range m.servers {
		if s.role != noRole && s.lostAt.IsZero() {
			s.lostAt = m.now
		}
	}
	m.logf("all servers are lost")
	m.restoreSnapshot()
}

// restoreSnapshot simulates a user who requests a restore, whether the servers are lost or only unreachable. It does nothing
// while a restore that may still succeed is in progress.
func (m *model) restoreSnapshot() {
	inProgress := func(s *modelServer) bool {
		return s.role == restores && s.isActive() && s.lostAt.IsZero() && s.defect == ""
	}
	if !m.served || m.original != nil || slices.ContainsFunc(m.servers, inProgress) {
		return
	}
	if name := m.chooseSnapshot(); name != "" {
		m.requestRestore(name)
	}
}

func (m *model) requestRestore(name string) {
	m.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: name, RequestedAt: metav1.NewTime(m.now)}
	m.logf("the user requests a restore of %s", name)
	m.noteIf(m.tokens != nil && m.tokens.record.Active(), restoredDuringRotation)
	m.controller.wake()
}

// followAdvice simulates a user who acts on the control plane's messages. Only the user can confirm that the first server of an
// uninitialized or restoring cluster is lost.
func (m *model) followAdvice() {
	m.recoverFromEmptyCluster()
	m.deleteDeadServersOfDatastore()
	m.repairCrashingReplacement()
	m.followAdviceOnRestoreOverHeldServers()
	m.followTokenAdvice()
	m.followUpdateAdvice()
	advises := m.controller.advises
	for _, s := range m.servers {
		if s.isActive() && (!s.lostAt.IsZero() || s.defect != "") && m.isRestoring() && advises(machines.ServerOverdueReason, s.name) {
			m.deleteByUser(s)
		}
	}
	if slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.abandoned }) && !m.hasQuorum() &&
		advises(restore.PreviousServersReason, "spec.restore.discardCurrentData") {
		if i := slices.IndexFunc(m.servers, m.responds); i >= 0 {
			m.logf("the user stops %s, which still responds without the abandoned servers", m.servers[i].name)
			m.servers[i].lostAt = m.now
		}
	}
	for _, s := range m.servers {
		if s.machine == nil && s.node != nil && !s.node.deleting && m.serves() &&
			advises(etcd.OrphanReason, "Node "+s.name) && advises(etcd.OrphanReason, "etcd member "+s.memberName()) {
			m.logf("the user deletes Node %s, which has no Machine", s.name)
			s.node.deleting = true
		}
	}
	if m.served || m.anyServer() != nil || !advises(machines.ClusterLostReason, controlplanev1.AllowInitAnnotation) {
		return
	}
	m.logf("the user allows the control plane to initialize the cluster again")
	m.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
	m.reinits++
	m.controller.wake()
}
