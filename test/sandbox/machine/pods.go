//go:build linux

package machine

import (
	"path/filepath"

	"github.com/capk3s/capk3s/test/sandbox/cri"
	"github.com/capk3s/capk3s/test/sandbox/release"
)

// podsDir is where a machine that runs pods has the kubelet and the container runtime. The K3s emulator starts them
// if this directory exists.
const podsDir = "/var/lib/sandbox/pods"

func (m *Machine) sysctlDir() string { return filepath.Join(m.dir(), "sysctl") }

// podMounts returns the additional bubblewrap arguments of a machine that runs pods.
func (m *Machine) podMounts() []string {
	return append(cri.KubeletMounts(m.sysctlDir()),
		"--ro-bind", m.host.PodsDir, podsDir, "--ro-bind", m.host.releasesDir(m.record.Namespace), release.Dir)
}

// enterNetwork returns the command that runs its arguments in the machine's network namespace.
func (m *Machine) enterNetwork() []string {
	if m.record.Pods {
		// "ip netns exec" mounts a new /sys without the cgroups, which the kubelet reads. The machine's /sys is read-only.
		return []string{"nsenter", "--net=/run/netns/" + m.netns()}
	}
	return []string{"ip", "netns", "exec", m.netns()}
}
