package node

import (
	"context"
	"fmt"
	"net"
	"path/filepath"
	"syscall"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/capk3s/capk3s/test/sandbox/cri"
)

// startContainerd starts containerd and the registry that it pulls from, and returns containerd's socket. Containers outlive
// containerd, as they do in K3s.
func startContainerd(ctx context.Context, spec *Spec) (string, error) {
	// Mount propagation needs shared mounts. On a real machine, systemd sets this up.
	if err := syscall.Mount("", "/", "", syscall.MS_REC|syscall.MS_SHARED, ""); err != nil {
		return "", fmt.Errorf("sharing the machine's mounts: %w", err)
	}
	registryURL, err := startRegistry(ctx)
	if err != nil {
		return "", fmt.Errorf("starting the registry: %w", err)
	}
	address := spec.IPs[0]
	containerd := cri.Containerd{
		ConfigDir: filepath.Join(spec.agentDir, "etc/containerd"), RootDir: filepath.Join(spec.agentDir, "containerd"),
		StateDir: "/run/k3s/containerd", PluginDir: runtimeDir, Registry: registryURL,
		// This snapshotter copies layers. Unlike overlayfs, it works on the machine's disk, which is an overlay.
		Snapshotter: "native",
		// Each node has a pod network of its own. There are no routes between these networks.
		PodNetwork: fmt.Sprintf("10.42.%d.0/24", address[len(address)-1]),
	}
	if err := containerd.Write("/"); err != nil {
		return "", fmt.Errorf("configuring containerd: %w", err)
	}
	if err := startComponent(ctx, runtimeDir+"/containerd", "--config", containerd.ConfigFile()); err != nil {
		return "", err
	}
	return containerd.Socket(), awaitSocket(ctx, containerd.Socket())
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
