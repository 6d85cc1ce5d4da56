// Package cri configures containerd and the kubelet to run in a sandbox, and builds the images that they run.
package cri

import (
	_ "embed" // for the runc wrapper
	"fmt"
	"os"
	"path/filepath"
)

// PauseRepository is the repository on Docker Hub of K3s' pause image.
const PauseRepository = "rancher/mirrored-pause"

// PauseImage is the sandbox image of every pod. Here it contains BusyBox, so tests can also run commands in it.
const PauseImage = "docker.io/" + PauseRepository + ":3.6"

// KubeletSettings is the part of a KubeletConfiguration that lets the kubelet run in a sandbox without changing the host. The
// kubelet manages no cgroups, evicts no pods, and fails rather than write a kernel setting.
const KubeletSettings = `cgroupDriver: cgroupfs
cgroupsPerQOS: false
enforceNodeAllocatable: [none]
evictionHard: {memory.available: "0%"}
failCgroupV1: false
failSwapOn: false
featureGates: {KubeletInUserNamespace: true}
imageGCHighThresholdPercent: 100
localStorageCapacityIsolation: false
makeIPTablesUtilChains: false
protectKernelDefaults: true
resolvConf: ""
volumePluginDir: /var/lib/kubelet/volumeplugins
`

// kubeletSysctls are the host-wide kernel settings that a kubelet insists on.
var kubeletSysctls = map[string]string{
	"vm/overcommit_memory":      "1",
	"vm/panic_on_oom":           "0",
	"kernel/panic":              "10",
	"kernel/panic_on_oops":      "1",
	"kernel/keys/root_maxkeys":  "1000000",
	"kernel/keys/root_maxbytes": "25000000",
}

// WriteSysctls writes the files that [KubeletMounts] needs to a directory.
func WriteSysctls(dir string) error {
	for name, value := range kubeletSysctls {
		if err := writeFile(filepath.Join(dir, name), value+"\n", 0o644); err != nil {
			return err
		}
	}
	return nil
}

// KubeletMounts returns the bubblewrap arguments that a kubelet needs. They bind the files that [WriteSysctls] wrote to the
// directory over the kernel's settings, so the host keeps its own.
func KubeletMounts(sysctlDir string) []string {
	// The kubelet does not start without /dev/kmsg, and the host's kernel log is not the sandbox's.
	args := []string{"--symlink", "null", "/dev/kmsg"}
	for name := range kubeletSysctls {
		args = append(args, "--ro-bind", filepath.Join(sysctlDir, name), filepath.Join("/proc/sys", name))
	}
	return args
}

//go:embed runc.sh
var runcWrapper string

// containerdConfig disables everything that would change the host's kernel or need its privileges.
const containerdConfig = `version = 2
root = %[1]q
state = %[2]q

[grpc]
address = "%[2]s/containerd.sock"

[debug]
level = "warn"

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = %[3]q
disable_apparmor = true
disable_cgroup = true
restrict_oom_score_adj = true

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = %[4]q
conf_dir = "%[5]s/net.d"

[plugins."io.containerd.grpc.v1.cri".registry]
config_path = "%[5]s/certs.d"

[plugins."io.containerd.grpc.v1.cri".containerd]
snapshotter = %[6]q

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = "%[5]s/runc.sh"}
`

const cniConfig = `{
  "cniVersion": "1.0.0",
  "name": "cbr0",
  "plugins": [{
    "type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
    "ipam": {"type": "host-local", "subnet": %q, "dataDir": "%s/cni"}
  }]
}
`

// Containerd describes a node's containerd. All paths are as containerd sees them.
type Containerd struct {
	// ConfigDir, RootDir and StateDir hold the configuration, the persistent data and the runtime state.
	ConfigDir, RootDir, StateDir string
	// PluginDir holds the CNI plugins.
	PluginDir string
	// Snapshotter is the name of the snapshotter that unpacks images.
	Snapshotter string
	// PodNetwork is the CIDR of the node's pods.
	PodNetwork string
	// Registry is the URL that replaces Docker Hub. It is the server and not a mirror, so containerd never falls back.
	Registry string
}

// ConfigFile returns the path for containerd's flag --config.
func (c Containerd) ConfigFile() string { return filepath.Join(c.ConfigDir, "config.toml") }

// Socket returns the path of containerd's socket.
func (c Containerd) Socket() string { return filepath.Join(c.StateDir, "containerd.sock") }

// Write writes the configuration files. root is the directory in which the caller sees the node's file system.
func (c Containerd) Write(root string) error {
	dir := filepath.Join(root, c.ConfigDir)
	for name, content := range map[string]string{
		"config.toml":                  fmt.Sprintf(containerdConfig, c.RootDir, c.StateDir, PauseImage, c.PluginDir, c.ConfigDir, c.Snapshotter),
		"net.d/10-bridge.conflist":     fmt.Sprintf(cniConfig, c.PodNetwork, c.StateDir),
		"certs.d/docker.io/hosts.toml": fmt.Sprintf("server = %[1]q\n[host.%[1]q]\n", c.Registry),
	} {
		if err := writeFile(filepath.Join(dir, name), content, 0o644); err != nil {
			return err
		}
	}
	return writeFile(filepath.Join(dir, "runc.sh"), runcWrapper, 0o755)
}

func writeFile(path, content string, mode os.FileMode) error {
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
		return err
	}
	return os.WriteFile(path, []byte(content), mode)
}
