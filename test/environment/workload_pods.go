package environment

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/test/programs"
)

// podsDir is the directory of the cache that holds the kubelet and the container runtime.
const podsDir = "pods"

// CheckPods returns an error unless the binaries are present that machines need to run pods.
func CheckPods() error {
	cache, err := programs.CacheDir()
	if err != nil {
		return err
	}
	for _, name := range []string{"kubelet", "runtime/containerd"} {
		if _, err := os.Stat(filepath.Join(cache, podsDir, name)); err != nil {
			return fmt.Errorf(`%s is not in the cache: run "make pod-binaries"`, filepath.Base(name))
		}
	}
	return programs.Installed("jq")
}

// StartControllers runs the named controllers of kube-controller-manager for a workload cluster, because the K3s
// emulator has none. The caller stops the process.
func (m *Management) StartControllers(ctx context.Context, w *Workload, names ...string) (*Process, error) {
	name := strings.TrimSuffix(filepath.Base(w.Kubeconfig), ".kubeconfig") + "-controller-manager"
	return m.start(ctx, name, "kube-controller-manager", nil, []string{
		"--kubeconfig=" + w.Kubeconfig, "--leader-elect=false", "--secure-port=0", "--controllers=" + strings.Join(names, ","),
	}, func(context.Context) error { return nil })
}
