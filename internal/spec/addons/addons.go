// Package addons describes the components that K3s installs from its packaged manifests.
package addons

import (
	"maps"
	"slices"
)

// ManifestDir is the directory, relative to the data directory, whose files a K3s server applies.
const ManifestDir = "server/manifests"

// manifests maps each component to its files in [ManifestDir].
var manifests = map[string][]string{
	"ccm":             {"ccm.yaml"},
	"coredns":         {"coredns.yaml"},
	"gateway-api-crd": {"gateway-api-crd.yaml"},
	"local-storage":   {"local-storage.yaml"},
	"metrics-server": {
		"metrics-server/aggregated-metrics-reader.yaml", "metrics-server/auth-delegator.yaml", "metrics-server/auth-reader.yaml",
		"metrics-server/metrics-apiservice.yaml", "metrics-server/metrics-server-deployment.yaml",
		"metrics-server/metrics-server-service.yaml", "metrics-server/resource-reader.yaml",
	},
	"rolebindings": {"rolebindings.yaml"},
	"runtimes":     {"runtimes.yaml"},
	"servicelb":    nil,
	"traefik":      {"traefik.yaml"},
}

// Names returns the sorted names of the components, which the setting "disable" accepts.
func Names() []string { return slices.Sorted(maps.Keys(manifests)) }

// Manifests returns the files of the named components, relative to [ManifestDir]. It ignores other names.
//
// K3s uninstalls a disabled component only if it finds these files, which it does not write on a new server. Empty files suffice.
func Manifests(names []string) (files []string) {
	for _, name := range names {
		files = append(files, manifests[name]...)
	}
	return files
}
