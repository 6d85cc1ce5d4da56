//go:build e2e

package e2e

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clientexec "k8s.io/client-go/util/exec"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/sandbox/machine"
)

// The K3s version differs from the version of the kubelet's source, and the Nodes must report the K3s version.
func TestPods_ReachTheHostAndOutliveK3s(t *testing.T) {
	parallel(t, 2)
	before := hostKernelState(t)
	c := newClusterAt(t, management, "pods", olderVersion, 1, 1, withPods)
	c.awaitSpec(clusterSpec{Servers: 1, Workers: 1, Version: olderVersion})

	for _, m := range c.machines() {
		host := c.startHostPod(&m)
		host.requireExec()
		host.requireHostAccess()
		host.requireRestartFromPod()
		host.requireKubeletStopsWithK3s()
		host.requireNewContainerAfter("a power cut", host.machine.Kill)
		host.requireNewContainerAfter("a shutdown", host.machine.Shutdown)
	}
	c.requireNoImagePull(c.servers()[0].Status.NodeRef.Name, "registry.invalid/absent:1")
	assert.Equal(t, before, hostKernelState(t))
}

// hostPod is a privileged Pod like that of a node task, and its machine.
type hostPod struct {
	*cluster
	pod     *corev1.Pod
	machine *machine.Machine
	// unit is the machine's K3s service.
	unit string
}

func (c *cluster) startHostPod(m *clusterv1.Machine) *hostPod {
	c.t.Helper()
	pod := c.sleepingPod(m.Name, c.nodeOf(m))
	pod.Namespace = metav1.NamespaceSystem
	pod.Spec.HostPID, pod.Spec.HostNetwork = true, true
	pod.Spec.PriorityClassName = "system-node-critical"
	pod.Spec.Volumes = []corev1.Volume{{Name: "host", HostPath: &corev1.HostPathVolumeSource{Path: "/"}}}
	pod.Spec.Containers[0].VolumeMounts = []corev1.VolumeMount{{Name: "host", MountPath: "/host"}}
	pod.Spec.Containers[0].SecurityContext = &corev1.SecurityContext{Privileged: new(true)}
	c.runPod(pod)

	h := &hostPod{cluster: c, pod: pod, machine: c.sandboxOf(m), unit: "k3s-agent"}
	if isServer(m) {
		h.unit = "k3s"
	}
	return h
}

// requireExec checks standard input and exit codes with both protocols.
func (h *hostPod) requireExec() {
	h.t.Helper()
	input := strings.Repeat("standard input\n", 10000)
	for _, protocol := range []execProtocol{webSocket, spdy} {
		out, err := h.execInPod(h.t.Context(), protocol, h.pod, input, "wc", "-c")
		require.NoError(h.t, err, protocol)
		assert.Equal(h.t, fmt.Sprintln(len(input)), out, protocol)

		_, err = h.execInPod(h.t.Context(), protocol, h.pod, "exit 7", "sh")
		var exit clientexec.ExitError
		require.ErrorAs(h.t, err, &exit, protocol)
		assert.Equal(h.t, 7, exit.ExitStatus(), protocol)
	}
}

// requireHostAccess checks both ways from a container to the machine's files and services.
func (h *hostPod) requireHostAccess() {
	h.t.Helper()
	for _, enter := range [][]string{{"nsenter", "-t", "1", "-m", "--", "/bin/sh"}, {"chroot", "/host", "/bin/sh"}} {
		script := fmt.Sprintf("echo %s >/etc/from-pod && systemctl is-active %s", enter[0], h.unit)
		out, err := h.execInPod(h.t.Context(), webSocket, h.pod, script, enter...)
		require.NoError(h.t, err)
		assert.Equal(h.t, "active\n", out)
		written, err := h.machine.ReadFile("/etc/from-pod")
		require.NoError(h.t, err)
		assert.Equal(h.t, enter[0]+"\n", string(written))
	}
}

// requireRestartFromPod restarts K3s from the Pod, and checks that the same container is reachable afterwards.
func (h *hostPod) requireRestartFromPod() {
	h.t.Helper()
	kubelet, container := h.pidOf("kubelet"), h.pidOf("sleep")
	require.NotEmpty(h.t, kubelet)
	require.NotEmpty(h.t, container)
	// The restart can cut the connection before the exit code arrives.
	_, err := h.execInPod(h.t.Context(), webSocket, h.pod, "systemctl restart --no-block "+h.unit, "chroot", "/host", "/bin/sh")
	var exit clientexec.ExitError
	require.NotErrorAs(h.t, err, &exit)
	h.eventually("a new kubelet", func(context.Context) error {
		if pid := h.pidOf("kubelet"); pid == "" || pid == kubelet {
			return fmt.Errorf("the kubelet's PID is %q, and was %q", pid, kubelet)
		}
		return nil
	})
	h.awaitExec()
	assert.Equal(h.t, container, h.pidOf("sleep"))
	assert.Zero(h.t, h.pod.Status.ContainerStatuses[0].RestartCount)
}

func (h *hostPod) requireKubeletStopsWithK3s() {
	h.t.Helper()
	container := h.pidOf("sleep")
	_, err := h.machine.Exec(h.t.Context(), "systemctl", "stop", h.unit)
	require.NoError(h.t, err)
	h.eventually("the end of the kubelet and containerd", func(context.Context) error {
		if h.pidOf("kubelet")+h.pidOf("containerd") != "" {
			return errors.New("they still run")
		}
		return nil
	})
	assert.Equal(h.t, container, h.pidOf("sleep"))
	_, err = h.machine.Exec(h.t.Context(), "systemctl", "start", h.unit)
	require.NoError(h.t, err)
	h.awaitExec()
}

// requireNewContainerAfter switches the machine off and on, and checks that the kubelet starts the Pod again.
func (h *hostPod) requireNewContainerAfter(what string, switchOff func(context.Context) error) {
	h.t.Helper()
	previous := h.pod.Status.ContainerStatuses[0].ContainerID
	require.NoError(h.t, switchOff(h.t.Context()))
	require.False(h.t, h.machine.Running())
	require.NoError(h.t, h.machine.Start(h.t.Context()))
	h.eventually("a new container after "+what, func(ctx context.Context) error {
		if err := h.checkPodReady(ctx, h.pod); err != nil {
			return err
		}
		if h.pod.Status.ContainerStatuses[0].ContainerID == previous {
			return errors.New("the Pod reports the previous container")
		}
		return nil
	})
	h.awaitExec()
}

// awaitExec waits until the Pod is ready and can read the file that requireHostAccess wrote.
func (h *hostPod) awaitExec() {
	h.t.Helper()
	h.eventually("exec", func(ctx context.Context) error {
		if _, err := h.execInPod(ctx, webSocket, h.pod, "", "cat", "/host/etc/from-pod"); err != nil {
			return err
		}
		return h.checkPodReady(ctx, h.pod)
	})
}

// pidOf returns the PIDs of the machine's processes with this name, or an empty string.
func (h *hostPod) pidOf(name string) string {
	h.t.Helper()
	out, err := h.machine.Exec(h.t.Context(), "sh", "-c", `grep -lsx "$0" /proc/[0-9]*/comm | cut -d/ -f3`, name)
	require.NoError(h.t, err)
	return strings.TrimSpace(out)
}

// requireNoImagePull checks that the kubelet cannot pull an image.
func (c *cluster) requireNoImagePull(node, image string) {
	c.t.Helper()
	pod := c.sleepingPod("no-image", node)
	pod.Spec.Containers[0].Image = image
	require.NoError(c.t, c.workload.Client.Create(c.t.Context(), pod))
	c.eventually("a failed pull", func(ctx context.Context) error {
		if err := c.workload.Client.Get(ctx, client.ObjectKeyFromObject(pod), pod); err != nil {
			return err
		}
		for _, status := range pod.Status.ContainerStatuses {
			if waiting := status.State.Waiting; waiting != nil && slices.Contains([]string{"ErrImagePull", "ImagePullBackOff"}, waiting.Reason) {
				return nil
			}
		}
		return fmt.Errorf("status: %s", &pod.Status)
	})
}

// hostKernelState returns the kernel settings and the cgroups that a kubelet and containerd normally change.
func hostKernelState(t *testing.T) []string {
	t.Helper()
	var state []string
	for _, name := range []string{
		"vm/overcommit_memory", "vm/panic_on_oom", "kernel/panic", "kernel/panic_on_oops", "kernel/keys/root_maxkeys", "fs/file-max", "fs/nr_open",
	} {
		value, err := os.ReadFile("/proc/sys/" + name)
		require.NoError(t, err)
		state = append(state, name+"="+string(value))
	}
	for _, pattern := range []string{"k8s.io", "kubepods*", "*/k8s.io", "*/kubepods*"} {
		cgroups, err := filepath.Glob("/sys/fs/cgroup/" + pattern)
		require.NoError(t, err)
		state = append(state, cgroups...)
	}
	return state
}
