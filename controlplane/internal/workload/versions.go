package workload

import (
	"maps"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Versions converts the number of servers for each K3s version to a control plane's status.versions, lowest version first. It
// also returns the lowest version, which is empty if there are no servers.
func Versions(servers map[string]int32) (versions []clusterv1.StatusVersion, lowest string) {
	for _, version := range slices.SortedFunc(maps.Keys(servers), k3s.Compare) {
		versions = append(versions, clusterv1.StatusVersion{Version: version, Replicas: servers[version]})
	}
	if len(versions) > 0 {
		lowest = versions[0].Version
	}
	return versions, lowest
}
