package controllers

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// modelFaults are what goes wrong, and what users do, whatever else is going on. They never cost etcd its quorum for
// good, since no operator could help then.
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
	(*model).restore,
	(*model).replaceObject,
}

// etcdFaults are the additional faults of a cluster with embedded etcd.
var etcdFaults = []func(*model){
	(*model).restoreSnapshot,
	(*model).loseAllServers,
	(*model).replaceDiskOfFirstServer,
}

// injectFault lets a random fault happen, if it can now.
func (m *model) injectFault() {
	before := len(m.story)
	m.injecting = true
	m.possibleFaults[m.random.IntN(len(m.possibleFaults))](m)
	m.injecting = false
	if len(m.story) > before {
		m.faults++
	}
}

// endFaults lets everything recover but the servers that are lost, and the user correct the spec.
func (m *model) endFaults() {
	m.tell("the faults end")
	m.unreliable = false
	m.disconnectedUntil, m.datastoreDownUntil = m.now, m.now
	for _, s := range m.servers {
		s.kubeletBackAt = m.now
	}
	m.restartServersWithoutNode()
	if m.brokenVersions[m.controlPlane.Spec.Version] != "" {
		m.upgrade()
	}
}

// restartServersWithoutNode is how users get back a Node that they deleted.
func (m *model) restartServersWithoutNode() {
	for _, s := range m.servers {
		if m.runs(s) && s.registered && s.node == nil {
			m.tell("the user restarts K3s on %s, which has no Node", s.name)
			s.restart(m.now)
		}
	}
}

// restart starts K3s again at the given time. It then loads the CAs and registers its Node.
func (s *modelServer) restart(at time.Time) {
	s.bootsAt, s.registered, s.cas = at, false, modelCAs{}
}

// anyServer returns a server whose infrastructure machine exists and is switched on, or nil.
func (m *model) anyServer() *modelServer {
	var existing []*modelServer
	for _, s := range m.servers {
		if s.role != noRole && s.lostAt.IsZero() && !s.switchedOff {
			existing = append(existing, s)
		}
	}
	if len(existing) == 0 {
		return nil
	}
	return existing[m.random.IntN(len(existing))]
}

// canLose reports whether etcd keeps its quorum without a server. A cluster that never served may be lost.
func (m *model) canLose(s *modelServer) bool {
	if m.original != nil && s == m.original.first {
		// It is, or is about to be, the only voter of the empty cluster.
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
		m.tell("%s is lost", s.name)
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
		s.restart(m.now.Add(20*time.Second + m.within(5*time.Minute)))
		m.tell("%s reboots until %s", s.name, s.bootsAt.Sub(testTime))
	}
}

func (m *model) stopKubelets() {
	until := m.now.Add(m.within(time.Hour))
	for _, s := range m.servers {
		if m.chance(2) {
			s.kubeletBackAt = until
			m.tell("the kubelet of %s isn't ready until %s", s.name, until.Sub(testTime))
		}
	}
}

func (m *model) disconnect() {
	m.disconnectedUntil = m.now.Add(m.within(time.Hour))
	m.tell("the management cluster has no connection until %s", m.disconnectedUntil.Sub(testTime))
}

// anyMachines are all Machines, or some.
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
	m.tell("the user deletes Machine %s", s.name)
	s.givenUp = s.membership == voter && m.isRestoring()
	m.startDeletion(s)
}

func (m *model) markForRemediation() {
	for _, s := range m.anyMachines() {
		m.tell("the user marks Machine %s for remediation", s.name)
		s.machine.Annotations[clusterv1.RemediateMachineAnnotation] = ""
	}
}

// deleteNode deletes a Node, whose member K3s then removes. The user may take the finalizers off, but of one Node at a
// time: without Nodes nobody knows which servers are healthy.
func (m *model) deleteNode() {
	s := m.anyServer()
	if s == nil || s.node == nil || !m.serves() || !m.canLose(s) {
		return
	}
	m.tell("the user deletes Node %s", s.name)
	s.node.deleting = true
	hasLostNode := func(other *modelServer) bool {
		return other.hasDatastore() && other.registered && other.node == nil
	}
	if !slices.ContainsFunc(m.servers, hasLostNode) && m.chance(4) {
		m.tell("the user takes the finalizers off Node %s", s.name)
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
	m.controlPlane.Spec.Replicas = ptr.To(replicas)
	m.controlPlane.Spec.Rollout.Strategy.RollingUpdate.MaxSurge = ptr.To(intstr.FromInt32(surge))
	m.tell("the user wants %d servers, with maxSurge %d", replicas, surge)
	m.controller.wake()
}

// upgrade asks for a newer patch release, or for the next minor version once all servers run the last one: the API takes none
// before.
func (m *model) upgrade() {
	m.upgrades++
	behind := func(s *modelServer) bool {
		return s.machine != nil && !k3s.SameMinor(s.machine.Spec.Version, m.controlPlane.Spec.Version)
	}
	if m.upgrades%2 == 0 && !slices.ContainsFunc(m.servers, behind) {
		m.minor++
	}
	m.controlPlane.Spec.Version = fmt.Sprintf("v1.%d.%d+k3s1", 36+m.minor, 10+m.upgrades)
	m.tell("the user wants version %s", m.controlPlane.Spec.Version)
	m.controller.wake()
}

// breakSpec stands for all mistakes with which new servers don't come up.
func (m *model) breakSpec() {
	m.upgrade()
	broken := m.anyDefect()
	m.brokenVersions[m.controlPlane.Spec.Version] = broken
	m.tell("a server with that version %s", broken)
}

func (m *model) anyDefect() defect {
	return []defect{neverJoins, neverStarts, keepsFailing}[m.random.IntN(3)]
}

// restore is clusterctl move, or a restored backup: annotations, labels and specs come back, but no status and no
// deletion that was going on.
func (m *model) restore() {
	m.tell("the management cluster is restored")
	m.controlPlane.Status = controlplanev1.KThreesControlPlaneStatus{}
	m.cluster.Status.Conditions, m.initializedAt = nil, time.Time{}
	for _, s := range m.servers {
		if s.machine != nil {
			s.machine.Status = clusterv1.MachineStatus{}
			s.machine.CreationTimestamp, s.machine.DeletionTimestamp = metav1.NewTime(m.now), nil
		}
	}
	m.controller = modelController{awake: true}
}

// loseAllServers is a fire. The user asks for the data of a snapshot, if there can be one.
func (m *model) loseAllServers() {
	if !m.served || m.original != nil || !m.chance(2) {
		return
	}
	for _, s := range m.servers {
		if s.role != noRole && s.lostAt.IsZero() {
			s.lostAt = m.now
		}
	}
	m.tell("all servers are lost")
	m.restoreSnapshot()
}

// restoreSnapshot is a user who asks for a restore, whether the servers are lost or only can't be reached; but not while one
// is under way that may succeed.
func (m *model) restoreSnapshot() {
	underWay := func(s *modelServer) bool {
		return s.role == restores && s.isActive() && s.lostAt.IsZero() && s.defect == ""
	}
	if !m.served || m.original != nil || slices.ContainsFunc(m.servers, underWay) {
		return
	}
	m.controlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "/snapshot", RequestedAt: metav1.NewTime(m.now)}
	m.tell("the user asks for a restore")
	m.controller.wake()
}

// followHint is a user who reads what the control plane waits for. The first server of a cluster that never served, or that
// is being restored, may be gone, and only the user can know that.
func (m *model) followHint() {
	m.recoverFromEmptyCluster()
	m.deleteDeadServersOfDatastore()
	advises := m.controller.advises
	for _, s := range m.servers {
		if s.isActive() && (!s.lostAt.IsZero() || s.defect != "") && m.isRestoring() && advises(serverOverdueReason, s.name) {
			m.deleteByUser(s)
		}
	}
	if slices.ContainsFunc(m.servers, func(s *modelServer) bool { return s.givenUp }) && !m.hasQuorum() &&
		advises(previousServersReason, "spec.restore.discardCurrentData") {
		if i := slices.IndexFunc(m.servers, m.answers); i >= 0 {
			m.tell("the user stops %s, which answers without the servers that were given up", m.servers[i].name)
			m.servers[i].lostAt = m.now
		}
	}
	for _, s := range m.servers {
		if s.machine == nil && s.node != nil && !s.node.deleting && m.serves() &&
			advises(etcd.OrphanReason, "Node "+s.name) && advises(etcd.OrphanReason, "etcd member "+s.memberName()) {
			m.tell("the user deletes Node %s, which has no Machine", s.name)
			s.node.deleting = true
		}
	}
	if m.served || m.anyServer() != nil || !advises(clusterLostReason, controlplanev1.AllowInitAnnotation) {
		return
	}
	m.tell("the user allows the control plane to initialize the cluster again")
	m.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
	m.permissions++
	m.controller.wake()
}
