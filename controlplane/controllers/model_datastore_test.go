package controllers

import (
	"slices"
	"time"
)

// useExternalDatastore gives the cluster a database outside its servers. The database can be down, but never loses its data.
func (m *model) useExternalDatastore() {
	m.external = true
	m.controlPlane.Spec.KThreesConfigSpec.ServerConfig.Datastore.Endpoint = "postgres://db/k3s"
	m.possibleFaults = append(m.possibleFaults, (*model).stopDatastore, (*model).loseServersOfDatastore)
	m.logf("the cluster has an external datastore")
}

// startOnDatastore starts a new server. With datastore-endpoint, K3s needs only the database and no other server. The first
// server that finds it empty stores its CAs there, and generates them if its bootstrap data has none.
func (m *model) startOnDatastore(s *modelServer) {
	if s.defect != "" || !m.hasQuorum() || m.uid != "" && !m.mayJoin(s) {
		return
	}
	if s.role == initializes {
		m.checkInitialization()
	}
	switch {
	case m.uid == "" && s.role == initializes:
		m.initializeDatastore(s)
	case m.uid == "":
		m.fail(foreignCAs)
	case m.served && !slices.ContainsFunc(m.servers, func(other *modelServer) bool { return other.hasDatastore() && other.lostAt.IsZero() }):
		m.reached[datastoreOutlivedServers] = true
	}
	s.membership, s.memberSince = onDatastore, m.now
	m.logf("%s starts on the datastore", s.name)
}

// finishNodeDeletions removes deleted Nodes. Without etcd, K3s has no member to remove first.
func (m *model) finishNodeDeletions() {
	for _, s := range m.servers {
		if s.node != nil && s.node.deleting {
			m.logf("Node %s is gone", s.name)
			s.node = nil
		}
	}
}

func (m *model) stopDatastore() {
	m.datastoreDownUntil = m.now.Add(m.within(30 * time.Minute))
	m.logf("the datastore is down until %s", m.datastoreDownUntil.Sub(testTime))
}

// loseServersOfDatastore destroys any number of servers. There is no quorum to keep.
func (m *model) loseServersOfDatastore() {
	for _, s := range m.anyMachines() {
		if s.role != noRole && s.lostAt.IsZero() {
			s.lostAt = m.now
			m.logf("%s is lost", s.name)
		}
	}
}

// deleteDeadServersOfDatastore simulates the user's repair when no server works. The control plane deletes nothing in an
// unreachable cluster, and creates a server once the last Machine is deleted.
func (m *model) deleteDeadServersOfDatastore() {
	mayWork := func(s *modelServer) bool { return s.isActive() && s.defect == "" && s.lostAt.IsZero() }
	if !m.external || !m.served || slices.ContainsFunc(m.servers, mayWork) {
		return
	}
	for _, s := range m.servers {
		if s.isActive() {
			m.deleteByUser(s)
		}
	}
}

// checkNoEtcdWork fails if a plan for an external datastore has a step that only the embedded etcd supports.
func (m *model) checkNoEtcdWork(p *plan) {
	if m.external && (p.remove != nil || p.withdraw != nil || p.placeholder != nil || p.snapshot != "" || len(p.release) > 0) {
		m.fail(etcdWorkPlanned)
	}
}
