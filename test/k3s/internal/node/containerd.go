package node

import (
	"context"
	_ "embed" // for the runc wrapper
	"fmt"
	"net"
	"path/filepath"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

const (
	containerdState  = "/run/k3s/containerd"
	containerdSocket = containerdState + "/containerd.sock"
	pauseImage       = "docker.io/" + pauseRepository + ":3.6"
	// snapshotter copies layers. Unlike overlayfs, it works on every file system and in a user namespace.
	snapshotter = "native"
)

//go:embed runc.sh
var runcWrapper string

// containerdConfig disables everything that would change the host's kernel or need its privileges.
const containerdConfig = `version = 2
root = %[1]q
state = %[2]q

[grpc]
address = %[3]q

[debug]
level = "warn"

[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = %[4]q
disable_apparmor = true
disable_cgroup = true
restrict_oom_score_adj = true

[plugins."io.containerd.grpc.v1.cri".cni]
bin_dir = %[5]q
conf_dir = %[6]q

[plugins."io.containerd.grpc.v1.cri".registry]
config_path = %[9]q

[plugins."io.containerd.grpc.v1.cri".containerd]
snapshotter = %[7]q

[plugins."io.containerd.grpc.v1.cri".containerd.runtimes.runc]
runtime_type = "io.containerd.runc.v2"
options = {BinaryName = %[8]q}
`

// cniConfig gives each node a pod network of its own. There are no routes between these networks.
const cniConfig = `{
  "cniVersion": "1.0.0",
  "name": "cbr0",
  "plugins": [{
    "type": "bridge", "bridge": "cni0", "isDefaultGateway": true,
    "ipam": {"type": "host-local", "subnet": "10.42.%d.0/24", "dataDir": "/run/k3s/cni"}
  }]
}
`

// startContainerd starts containerd and the registry that it pulls from. Containers outlive containerd, as they do in K3s.
func startContainerd(ctx context.Context, spec *Spec) error {
	// Mount propagation needs shared mounts. On a real machine, systemd sets this up.
	if err := syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_SHARED, ""); err != nil {
		return fmt.Errorf("sharing the machine's mounts: %w", err)
	}
	registryURL, err := startRegistry(ctx)
	if err != nil {
		return fmt.Errorf("starting the registry: %w", err)
	}
	config, err := writeContainerdConfig(spec, registryURL)
	if err != nil {
		return fmt.Errorf("configuring containerd: %w", err)
	}
	if err := startComponent(ctx, runtimeDir+"/containerd", "--config", config); err != nil {
		return err
	}
	return awaitSocket(ctx, containerdSocket)
}

// writeContainerdConfig writes the files that containerd needs, and returns the path of its configuration.
func writeContainerdConfig(spec *Spec, registryURL string) (string, error) {
	wrapper := filepath.Join(spec.agentDir, "etc/containerd/runc.sh")
	if err := writeFile(wrapper, runcWrapper, 0o755); err != nil {
		return "", err
	}
	cniDir := filepath.Join(spec.agentDir, "etc/cni/net.d")
	address := spec.IPs[0]
	if err := writeFile(filepath.Join(cniDir, "10-bridge.conflist"), fmt.Sprintf(cniConfig, address[len(address)-1]), 0o644); err != nil {
		return "", err
	}
	// The registry is the server and not a mirror, so containerd never falls back to the real Docker Hub.
	hostsDir := filepath.Join(spec.agentDir, "etc/containerd/certs.d")
	if err := writeFile(filepath.Join(hostsDir, "docker.io/hosts.toml"), fmt.Sprintf("server = %[1]q\n[host.%[1]q]\n", registryURL), 0o644); err != nil {
		return "", err
	}
	path := filepath.Join(spec.agentDir, "etc/containerd/config.toml")
	return path, writeFile(path, fmt.Sprintf(containerdConfig, filepath.Join(spec.agentDir, "containerd"), containerdState,
		containerdSocket, pauseImage, runtimeDir, cniDir, snapshotter, wrapper, hostsDir), 0o644)
}

func awaitSocket(ctx context.Context, path string) error {
	return wait.PollUntilContextCancel(ctx, 50*time.Millisecond, true, func(context.Context) (bool, error) {
		conn, err := net.Dial("unix", path)
		if err == nil {
			_ = conn.Close()
		}
		return err == nil, nil
	})
}
