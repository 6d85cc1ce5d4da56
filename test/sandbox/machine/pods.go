package machine

import (
	"os"
	"path/filepath"

	"github.com/capk3s/capk3s/test/sandbox/release"
)

// podsDir is where a machine that runs pods has the kubelet and the container runtime. The K3s emulator starts them
// if this directory exists.
const podsDir = "/var/lib/sandbox/pods"

// kubeletSysctls are the host-wide kernel settings that a kubelet insists on. A machine sees files with these values
// in their place, so the host keeps its own.
var kubeletSysctls = map[string]string{
	"vm/overcommit_memory":      "1",
	"vm/panic_on_oom":           "0",
	"kernel/panic":              "10",
	"kernel/panic_on_oops":      "1",
	"kernel/keys/root_maxkeys":  "1000000",
	"kernel/keys/root_maxbytes": "25000000",
}

func (m *Machine) sysctlFile(name string) string { return filepath.Join(m.dir(), "sysctl", name) }

// writeSysctls writes the files that podMounts binds over the kernel's settings.
func (m *Machine) writeSysctls() error {
	for name, value := range kubeletSysctls {
		if err := os.MkdirAll(filepath.Dir(m.sysctlFile(name)), 0o755); err != nil {
			return err
		}
		if err := os.WriteFile(m.sysctlFile(name), []byte(value+"\n"), 0o644); err != nil {
			return err
		}
	}
	return nil
}

// podMounts returns the additional bubblewrap arguments of a machine that runs pods.
func (m *Machine) podMounts() []string {
	// The kubelet does not start without /dev/kmsg, and the host's kernel log is not the machine's.
	args := []string{"--ro-bind", m.host.PodsDir, podsDir, "--symlink", "null", "/dev/kmsg"}
	args = append(args, "--ro-bind", m.host.releasesDir(m.record.Namespace), release.Dir)
	for name := range kubeletSysctls {
		args = append(args, "--ro-bind", m.sysctlFile(name), filepath.Join("/proc/sys", name))
	}
	return args
}

// enterNetwork returns the command that runs its arguments in the machine's network namespace.
func (m *Machine) enterNetwork() []string {
	if m.record.Pods {
		// "ip netns exec" mounts a new /sys without the cgroups, which the kubelet reads. The machine's /sys is read-only.
		return []string{"nsenter", "--net=/run/netns/" + m.netns()}
	}
	return []string{"ip", "netns", "exec", m.netns()}
}
