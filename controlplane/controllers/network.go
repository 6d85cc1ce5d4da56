package controllers

import (
	"github.com/capk3s/capk3s/internal/clusternetwork"
	"github.com/capk3s/capk3s/pkg/initialization"
)

// network returns the values of the Cluster's spec.clusterNetwork that the servers get. Only a cluster that was never
// initialized follows the Cluster, and only until its first Machine exists.
func (s *scope) network() clusternetwork.Network {
	record := s.record()
	if clusternetwork.Annotation(record.Network) != "" && !record.Abandoned {
		return record.Network
	}
	// The record is written after the first Machine is created, and is lost if the user removes both of its copies.
	for _, machine := range s.active().SortedByCreationTimestamp() {
		if config := s.configs[machine.Name]; config != nil {
			if network, err := clusternetwork.OfConfig(config); err == nil {
				return network
			}
		}
	}
	// A cluster that is initialized again may still have its workers and its external datastore.
	if s.state().Phase == initialization.NotStarted && !record.Served && !record.Reinit && !initialization.ReinitAllowed(s.controlPlane) {
		return clusternetwork.OfCluster(s.cluster)
	}
	return record.Network
}
