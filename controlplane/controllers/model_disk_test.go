package controllers

import (
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
)

// originalCluster is the state of a cluster at the power failure after which its first server started with an empty disk.
// It survives on the disks of the other voters, which are switched off. Its methods accept nil.
type originalCluster struct {
	uid         types.UID
	cas         modelCAs
	first       *modelServer
	servers     map[*modelServer]originalServer
	placeholder *modelNode
}

// originalServer is a server's etcd member and Node in the original cluster.
type originalServer struct {
	membership membership
	node       *modelNode
}

// contains reports whether the original cluster has an etcd member or a Node for a server.
func (o *originalCluster) contains(s *modelServer) bool {
	return o != nil && o.servers[s] != originalServer{}
}

// hasData reports whether the original cluster needs the disk of a server.
func (o *originalCluster) hasData(s *modelServer) bool {
	return o != nil && s != o.first && o.servers[s].membership == voter && s.defect == "" && s.lostAt.IsZero()
}

// replaceDiskOfFirstServer simulates a power failure after which only the first server starts, with an empty disk. Its bootstrap
// data still has cluster-init, so K3s creates an empty cluster with the same token and CAs at the same endpoint.
//
// The fault spares clusters with real tokens, because the bootstrap data of their first server may have a previous token. It
// spares a server that an in-place update has changed for the same reason.
func (m *model) replaceDiskOfFirstServer() {
	if m.tokens != nil {
		return
	}
	i := slices.IndexFunc(m.servers, func(s *modelServer) bool { return s.role == initializes && m.runsAPIServer(s) })
	if i < 0 || !m.isKnownHealthy(m.servers[i]) || m.original != nil || m.isRestoring() || initialization.RequestedRestore(m.controlPlane) != nil {
		return
	}
	first := m.servers[i]
	if first.files.update != nil || first.files.installed != first.files.bootstrapped {
		return
	}
	if voters, _ := m.voters(); voters > 1 && !m.canLose(first) {
		return
	}
	m.original = &originalCluster{uid: m.uid, first: first, servers: map[*modelServer]originalServer{}, placeholder: m.placeholder}
	if m.pki != nil {
		m.original.cas = m.pki.stored
	}
	for _, s := range m.servers {
		m.original.servers[s] = originalServer{membership: s.membership, node: s.node}
		s.membership, s.node, s.switchedOff = notYetMember, nil, s != first && s.role != noRole
	}
	m.placeholder, m.leaseHolder, m.leaseExpires = nil, nil, time.Time{}
	first.disk++
	first.volume = nil
	first.restart(m.now.Add(time.Minute + m.within(5*time.Minute)))
	m.logf("the power fails, and only %s starts again, with an empty disk", first.name)
}

// recoverFromEmptyCluster follows the advice in the condition Available. If other servers have the data, the user switches
// off the empty cluster and starts them. Otherwise the user accepts the empty cluster.
func (m *model) recoverFromEmptyCluster() {
	if !m.controller.reportsLostData {
		return
	}
	switch {
	case slices.ContainsFunc(m.servers, m.original.hasData):
		m.logf("the user switches off the empty cluster and starts the other servers")
		m.reached[originalClusterRecovered] = true
		m.returnToOriginalCluster()
	case m.uid != m.record().ClusterUID:
		m.logf("the user accepts the empty cluster")
		m.reached[emptyClusterAccepted] = true
		m.controlPlane.Annotations[controlplanev1.AllowInitAnnotation] = "true"
		m.controller.wake()
		for _, s := range m.servers {
			if s.switchedOff && m.original.servers[s].membership != notYetMember {
				// This server's disk belongs to a different etcd cluster.
				s.membership = removedFromEtcd
			}
		}
	}
	m.original = nil
	for _, s := range m.servers {
		if s.switchedOff {
			s.switchedOff = false
			s.restart(m.now.Add(time.Minute + m.within(time.Minute)))
		}
	}
}

func (m *model) returnToOriginalCluster() {
	o := m.original
	for _, s := range m.servers {
		if s.membership != notYetMember && !s.switchedOff && s.lostAt.IsZero() {
			s.lostAt = m.now
		}
		s.membership, s.node = o.servers[s].membership, o.servers[s].node
	}
	// The original cluster lists the first server under the member name from its previous disk.
	o.first.disk--
	m.uid, m.placeholder, m.leaseHolder, m.leaseExpires = o.uid, o.placeholder, nil, time.Time{}
	if m.pki != nil {
		m.pki.stored = o.cas
	}
}

// hasRecordedCluster reports whether the endpoint serves the cluster that the control plane has recorded.
func (m *model) hasRecordedCluster() bool {
	return m.original == nil && m.record().ClusterUID == m.uid
}

// noteEmptyCluster records the situations in which a reconcile could destroy the original cluster.
func (m *model) noteEmptyCluster(s *scope) {
	if m.original == nil || s.workload.ClusterUID == "" {
		return
	}
	for _, server := range m.servers {
		if !m.original.hasData(server) || server.machine == nil {
			continue
		}
		m.reached[emptyClusterWithDataElsewhere] = true
		switch {
		case !server.isActive():
			m.reached[deletionInEmptyCluster] = true
		case s.Unhealthy().Has(server.machine):
			m.reached[remediationInEmptyCluster] = true
		}
	}
}
