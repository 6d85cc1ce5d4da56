package controllers

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/test/tier"
)

// peersTriedFor is how long the bootstrap script tries the addresses of other servers.
const peersTriedFor = 14 * time.Minute

// isBackend reports whether the endpoint forwards to a server. A load balancer removes it as soon as its Machine has a deletion
// timestamp, whatever hooks it has, as the providers for AWS, Hetzner and Docker do.
func (m *model) isBackend(s *modelServer) bool { return m.virtualIP || s.isActive() }

// reachesServer reports whether a joining server can connect to a server of the cluster.
func (m *model) reachesServer(s *modelServer) bool {
	return slices.ContainsFunc(m.servers, m.responds) ||
		m.now.Sub(s.bootsAt) < peersTriedFor && slices.ContainsFunc(s.peers, m.runsWithData)
}

// runsWithData reports whether a server responds at its own address.
func (m *model) runsWithData(s *modelServer) bool {
	return s.hasDatastore() && (m.runs(s) || m.isCutOff(s))
}

// restoreRunningCluster simulates a user who requests a restore although no server is lost. Half of these users have first deleted
// all Machines by mistake, and see an outage.
func (m *model) restoreRunningCluster() {
	if m.faults%2 == 0 && !m.virtualIP && m.served && m.original == nil && !m.isRestoring() && m.serves() {
		for _, s := range m.servers {
			if s.isActive() {
				m.deleteByUser(s)
			}
		}
		m.reached[restoreOverHeldServers] = true
	}
	m.restoreSnapshot()
}

// checkHeldServersDown checks that a restore replaces no running server, unless the user has deleted it during the restore.
func (m *model) checkHeldServersDown() {
	for _, s := range m.servers {
		if s.machine == nil || new(m.record().Time).Before(s.machine.DeletionTimestamp) {
			continue
		}
		if m.runsWithData(s) && len(s.machine.Status.Addresses) > 0 && !ptr.Deref(m.controlPlane.Spec.Restore.DiscardCurrentData, false) {
			m.fail(heldServerLost)
		}
	}
}

// followAdviceOnRestoreOverHeldServers simulates a user who withdraws a restore if the held servers still have their quorum, and
// otherwise gives up their data.
func (m *model) followAdviceOnRestoreOverHeldServers() {
	// Once the snapshot is restored, a quorum belongs to the restored server, and not to the held servers.
	restored := slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		return m.isRestoring() && s.name == m.record().Machine && s.membership == voter
	})
	switch request, advises := &m.controlPlane.Spec.Restore, m.controller.advises; {
	case request.Snapshot == "":
	case m.hasQuorum() && advises(machines.ServerHeldReason, "remove spec.restore"):
		if restored {
			m.reached[restoredWhileHeld] = true
			return
		}
		m.logf("the user removes spec.restore")
		*request = controlplanev1.RestoreSpec{}
		m.controller.wake()
	case !m.hasQuorum() && (advises(machines.ServerHeldReason, "remove spec.restore") || advises(machines.ServerHeldReason, "discardCurrentData")):
		m.requestRestore(request.Snapshot)
		m.logf("the user sets discardCurrentData")
		request.DiscardCurrentData = new(true)
	}
}

// followAdviceOnHeldServers simulates a user who follows the ScalingDown condition and "Delete all servers" in docs/deletion.md.
func (m *model) followAdviceOnHeldServers() {
	advises := m.controller.advises
	if !m.serves() || m.isRestoring() || slices.ContainsFunc(m.servers, func(s *modelServer) bool {
		return m.runsAPIServer(s) && m.isBackend(s)
	}) {
		return
	}
	for _, s := range m.servers {
		broken := !s.lostAt.IsZero() || s.defect != ""
		switch {
		case s.membership == voter && broken && advises(machines.ServerOverdueReason, ""):
			if m.removeMember(s.memberName()) == nil {
				m.logf("the user removes the dead server %s from etcd", s.name)
				s.node = nil
			}
		case !s.isActive():
		case advises(machines.ServerOverdueReason, s.name),
			(broken || s.membership == removedFromEtcd) && advises(serverDownReason, s.name):
			m.deleteByUser(s)
		}
	}
}

// repairCrashingReplacement simulates a user whose replacement for held servers has become a second crashing voter. The cluster is
// reachable whenever one of the two runs, but the control plane cannot know which one the quorum needs, and must remove neither.
func (m *model) repairCrashingReplacement() {
	voters, _ := m.voters()
	crashing := slices.DeleteFunc(slices.Clone(m.servers), func(s *modelServer) bool { return s.membership != voter || s.defect != keepsFailing })
	i := slices.IndexFunc(crashing, func(s *modelServer) bool { return s.createdUnchecked })
	if i < 0 || 2*len(crashing) <= voters || !m.controller.advises(etcd.QuorumReason, "healthy voters") {
		return
	}
	m.logf("the user repairs K3s on %s, because most voters are unhealthy", crashing[i].name)
	crashing[i].defect, m.reached[crashingMajorityRepaired] = "", true
}

// The faults are scripted, because a seed that reaches a rare situation by chance is lost with each change of the model.
func TestSimulate_RecoversFromRareSituations(t *testing.T) {
	tier.Extended(t)
	crashNewServers := func(m *model) {
		m.upgrade()
		m.brokenVersions[m.controlPlane.Spec.Version] = keepsFailing
	}
	for rare, script := range map[situation]func(*model){
		crashingMajorityRepaired: func(m *model) {
			crashNewServers(m)
			m.pause(3*time.Minute + m.within(5*time.Minute))
			for _, s := range m.servers {
				m.deleteByUser(s)
			}
			m.pause(time.Minute)
			m.virtualIP = true // The user routes the endpoint to the held servers again.
		},
		restoredWhileHeld: func(m *model) {
			m.upgrade()
			m.brokenVersions[m.controlPlane.Spec.Version] = neverJoins
			m.deleteByUser(m.servers[0])
			m.servers[0].lostAt = m.now
			m.pause(time.Minute)
			crashNewServers(m)
			m.restoreSnapshot()
		},
		overdueServerRebooted: func(m *model) {
			m.disconnectedUntil = m.now.Add(time.Hour)
			m.deleteByUser(m.servers[0])
			m.pause(15 * time.Minute)
			m.rebootAllServers()
		},
	} {
		t.Run(string(rare), func(t *testing.T) {
			reached := false
			for seed := range 8 {
				m := newPlainModel(seed)
				m.controlPlane.Spec.Replicas = new(int32(1))
				m.settle()
				script(m)
				m.pause(20 * time.Minute)
				m.endFaults()
				m.settle()
				require.Empty(t, m.broken, m.report(seed))
				reached = reached || m.reached[rare]
			}
			require.True(t, reached, "the script no longer reaches this situation")
		})
	}
}
