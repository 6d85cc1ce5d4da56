package controllers

import (
	"net"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
)

// A new server with a bad setting or version can join etcd before its K3s exits. With systemd, its host then runs only etcd, so
// that the cluster keeps its quorum and can remove the member.

// failedServer returns an outdated Machine whose server never worked, or nil. It is deleted before any other change, because every
// other change would wait for it. A server that matches the spec is kept, because its replacement would fail in the same way.
func (s *scope) failedServer() *clusterv1.Machine {
	view := s.etcd()
	return s.mayHaveFailed().Filter(func(machine *clusterv1.Machine) bool {
		neverStarted := view.NeverHadNode(machine) && s.IsOverdue(machine, machine.CreationTimestamp.Time, s.now)
		return neverStarted || view.KeepsExiting(machine)
	}).Oldest()
}

// mayHaveFailed returns the candidates for [scope.failedServer]. It does not depend on the probes, which are read last.
func (s *scope) mayHaveFailed() collections.Machines {
	return s.Active().Filter(s.etcd().NeverWorked).Filter(s.isOutdated)
}

// newSupervisors returns the address of K3s' own port for each etcd member whose server may run only etcd.
func (s *scope) newSupervisors() map[string]string {
	view := s.etcd()
	addresses := map[string]string{}
	for name, machine := range s.Machines {
		member := view.PresumedMemberOf(machine)
		if member == nil || view.IsEstablished(machine) {
			continue
		}
		config := s.serverConfig(name)
		host := etcd.PeerHost(member)
		if bound := boundAddress(config); bound.IsValid() {
			host = bound.String()
		}
		addresses[member.Name] = net.JoinHostPort(host, config.Effective("https-listen-port"))
	}
	return addresses
}
