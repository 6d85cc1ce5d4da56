package release

import (
	_ "embed" // Required for the embedded ClusterClass.
	"slices"
	"strings"
)

// previousClass is the ClusterClass k3s exactly as v0.1.0 published it. It must not follow the current class: that one uses
// different infrastructure kinds, so applying it over the existing class would be rejected or would replace Machines.
//
//go:embed deprecated/clusterclass-k3s.yaml
var previousClass []byte

// addPreviousClass publishes clusterclass-k3s.yaml, the file name of v0.1.0. It holds the class k3s for the templates of that
// release. It also holds the class k3s-docker, because the documented commands apply this file and then use
// cluster-template-docker-topology.yaml, which now names that class.
func (f Files) addPreviousClass() {
	const header = "# Deprecated: use clusterclass-k3s-docker.yaml. This file has that class, and the class k3s of v0.1.0.\n"
	f["clusterclass-k3s.yaml"] = slices.Concat([]byte(header), previousClass, []byte("---\n"), f["clusterclass-k3s-docker.yaml"])
}

// plainPluginFile is the name of a plugin's binary without an archive, as v0.1.0 published it.
func plainPluginFile(plugin, platform string) string {
	if strings.HasPrefix(platform, "windows/") {
		return pluginFile(plugin, platform, ".exe")
	}
	return pluginFile(plugin, platform, "")
}

// isPlainPlugin reports whether a release file is the binary of a plugin, which must be executable.
func isPlainPlugin(name string) bool {
	return strings.HasPrefix(name, "clusterctl-") && !strings.HasSuffix(name, archiveSuffix) && !strings.HasSuffix(name, sbomSuffix)
}
