//go:build linux

package environment

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	utilwait "k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// nodeBinDir is where the node has the kubelet and the container runtime.
const nodeBinDir = "/opt/pods"

// kubeletConfig is completed by [cri.KubeletSettings]. A container that keeps failing restarts every 10 seconds, so that tests do
// not wait for the back-off. Logs are never rotated. Nothing serves the DNS address, which only avoids a warning for each pod.
const kubeletConfig = `apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {x509: {clientCAFile: /etc/kubernetes/ca.crt}}
tlsCertFile: /etc/kubernetes/tls.crt
tlsPrivateKeyFile: /etc/kubernetes/tls.key
containerRuntimeEndpoint: unix://%s
crashLoopBackOff: {maxContainerRestartPeriod: 10s}
containerLogMaxSize: 1Ti
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
`

// nodeInit starts containerd and becomes the kubelet. Its arguments are containerd's configuration and socket, and the kubelet's
// flags. Mount propagation needs shared mounts, which systemd sets up on a real machine.
const nodeInit = `mount --make-rshared /
containerd --config "$1" &
until [ -S "$2" ]; do kill -0 $!; sleep 0.05; done
shift 2
exec kubelet "$@"
`

// nodePath returns where the calling process sees a path of the node.
func (h *Hosting) nodePath(path string) string { return filepath.Join(h.management.dir, "node", path) }

func (h *Hosting) containerd() cri.Containerd {
	return cri.Containerd{
		ConfigDir: "/etc/containerd", RootDir: "/var/lib/containerd", StateDir: "/run/containerd", PluginDir: nodeBinDir + "/runtime",
		// The native snapshotter would copy the K3s image for each container.
		Snapshotter: "overlayfs",
		PodNetwork:  h.PodNetwork().String(),
		// Nothing listens here, so the pull of an image that was not imported fails at once.
		Registry: "http://127.0.0.1:5000",
	}
}

func (h *Hosting) writeNodeFiles(context.Context) error {
	m := h.management
	// The files are in memory, and include the images.
	h.onStop(func() { _ = os.RemoveAll(h.nodePath("/")) })
	path, err := m.writeKubeconfig("kubelet", administrators)
	if err != nil {
		return err
	}
	kubeconfig, err := os.ReadFile(path)
	if err != nil {
		return err
	}
	return errors.Join(
		os.MkdirAll(m.env.volumesDir(), 0o755),
		os.MkdirAll(h.nodePath("/run"), 0o755),
		os.MkdirAll(h.nodePath("/var/log"), 0o755),
		os.Symlink("/run", h.nodePath("/var/run")),
		cri.WriteSysctls(h.nodePath("/sysctl")),
		h.containerd().Write(h.nodePath("/")),
		m.ca.writeServing(h.nodePath("/etc/kubernetes"), h.NodeName, h.nodeAddress().AsSlice()),
		writeFiles(h.nodePath("/etc/kubernetes"), map[string][]byte{
			"ca.crt": m.ca.pem, "kubeconfig": kubeconfig,
			"kubelet.yaml": []byte(fmt.Sprintf(kubeletConfig, h.containerd().Socket()) + cri.KubeletSettings),
		}),
		writeFiles(h.nodePath("/etc"), map[string][]byte{
			"passwd": []byte("root:x:0:0:root:/root:/bin/sh\n"), "group": []byte("root:x:0:\n"),
			"hosts": []byte("127.0.0.1 localhost\n"), "resolv.conf": nil, "machine-id": fmt.Appendf(nil, "%032x\n", h.index),
			"os-release": []byte("PRETTY_NAME=\"Test environment\"\n"),
		}),
	)
}

// startNode runs containerd and the kubelet in a sandbox, and waits until the Node is ready. The sandbox has its own process
// namespace, so all containers end with it.
func (h *Hosting) startNode(ctx context.Context) error {
	m := h.management
	nsenter, err := exec.LookPath("nsenter")
	if err != nil {
		return err
	}
	// "ip netns exec" would mount a new /sys without the cgroups, which the kubelet reads.
	args := []string{
		"--net=/run/netns/" + h.netns(), "bwrap", "--die-with-parent", "--unshare-pid", "--unshare-uts", "--unshare-ipc",
		"--hostname", h.NodeName, "--dev", "/dev", "--proc", "/proc", "--tmpfs", "/tmp",
	}
	for _, shared := range []string{"/usr", "/bin", "/sbin", "/lib", "/lib64", "/sys"} {
		args = append(args, "--ro-bind-try", shared, shared)
	}
	for _, own := range []string{"/etc", "/var", "/run"} {
		args = append(args, "--bind", h.nodePath(own), own)
	}
	args = slices.Concat(args, cri.KubeletMounts(h.nodePath("/sysctl")), []string{
		"--bind", m.env.volumesDir(), m.env.volumesDir(), "--ro-bind", m.Host.PodsDir, nodeBinDir, "--chdir", "/",
		"env", "-i", "PATH=" + nodeBinDir + ":" + nodeBinDir + "/runtime:/usr/sbin:/usr/bin:/sbin:/bin",
		"sh", "-ec", nodeInit, "init", h.containerd().ConfigFile(), h.containerd().Socket(),
		"--config=/etc/kubernetes/kubelet.yaml", "--kubeconfig=/etc/kubernetes/kubeconfig", "--node-ip=" + h.nodeAddress().String(),
	})
	node := &Process{Name: "node", path: nsenter, args: args, ready: h.checkNodeReady}
	h.onStop(node.Kill)
	return m.launch(ctx, node)
}

func (h *Hosting) checkNodeReady(ctx context.Context) error {
	node := &corev1.Node{}
	if err := h.management.Client.Get(ctx, client.ObjectKey{Name: h.NodeName}, node); err != nil {
		return err
	}
	for _, condition := range node.Status.Conditions {
		if condition.Type == corev1.NodeReady && condition.Status == corev1.ConditionTrue {
			return nil
		}
	}
	return fmt.Errorf("the Node %s is not ready", h.NodeName)
}

// rootOnlyPolicy runs every container as user 0. A namespace that enforces the Pod Security Standard "restricted" then rejects
// all pods.
const rootOnlyPolicy = `apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: root-only}
spec:
  reinvocationPolicy: Never
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: |
        Object{spec: Object.spec{
          securityContext: Object.spec.securityContext{runAsUser: 0, runAsGroup: 0, fsGroup: 0, runAsNonRoot: false},
          containers: object.spec.containers.map(c, Object.spec.containers{
            name: c.name,
            securityContext: Object.spec.containers.securityContext{runAsUser: 0, runAsGroup: 0, runAsNonRoot: false}
          })
        }}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: root-only}
spec: {policyName: root-only}
`

// admitUsers installs rootOnlyPolicy if the environment maps only one user, as it does for a caller who is not root.
func (h *Hosting) admitUsers(ctx context.Context) error {
	const nonRoot = 65532
	if err := os.Chown(h.nodePath("/sysctl"), nonRoot, nonRoot); !errors.Is(err, syscall.EINVAL) {
		return err
	}
	h.RootOnly = true
	m := h.management
	if err := m.Apply(ctx, []byte(rootOnlyPolicy)); err != nil {
		return err
	}
	// The API server loads a policy asynchronously.
	return utilwait.PollUntilContextTimeout(ctx, 100*time.Millisecond, startPatience, true, func(ctx context.Context) (bool, error) {
		pod := &corev1.Pod{
			Namespace: metav1.NamespaceDefault, Name: "root-only",
			Spec: corev1.PodSpec{Containers: []corev1.Container{{Name: "pause", Image: cri.PauseImage}}},
		}
		err := m.Client.Create(ctx, pod, client.DryRunAll)
		if apierrors.IsServiceUnavailable(err) {
			return false, nil
		}
		return err == nil && pod.Spec.SecurityContext.RunAsUser != nil, err
	})
}
