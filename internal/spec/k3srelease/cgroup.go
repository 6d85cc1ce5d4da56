package k3srelease

import (
	"encoding/json"
	"regexp"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

// refusesCgroupV1 holds the releases whose kubelet exits on a machine with cgroup v1 by default.
var refusesCgroupV1 = from("1.35.0")

// allowsCgroupV1 matches the kubelet's field or flag in JSON, also inside of a string.
var allowsCgroupV1 = regexp.MustCompile(`(?i)fail-?cgroupv1\\?"?\s*[:=]\s*false`)

// NeedsCgroupV2 reports whether a node with a version and a spec does not start with cgroup v1. The spec may allow it in a field, a flag,
// an inline file or a command. A nil spec allows nothing.
func NeedsCgroupV2(version string, spec *bootstrapv1.KThreesConfigSpec) bool {
	encoded, _ := json.Marshal(spec) // The spec was decoded from JSON.
	return refusesCgroupV1.Contains(version) && !allowsCgroupV1.Match(encoded)
}

// BeginsToNeedCgroupV2 reports whether an upgrade leads to such a node. A node that already runs a release that needs cgroup v2 has
// either that, or the setting from a different source.
func BeginsToNeedCgroupV2(running, version string, spec *bootstrapv1.KThreesConfigSpec) bool {
	return !refusesCgroupV1.Contains(running) && NeedsCgroupV2(version, spec)
}

// CgroupRemedy tells the user how to run such a release.
const CgroupRemedy = "Boot such machines with cgroup v2, or set failCgroupV1 to false in agentConfig.kubeletConfiguration"
