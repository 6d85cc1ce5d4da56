//go:build linux

package environment

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"time"

	"github.com/capk3s/capk3s/test/programs"
	"github.com/capk3s/capk3s/test/sandbox/machine"
)

// restartDelay stands in for the five seconds that K3s' units, and the ten that
// a kubelet, wait before they start again, so that tests needn't.
const restartDelay = time.Second

// Host is where this environment's machines live.
func (w *Env) Host() (*machine.Host, error) {
	cache, err := programs.CacheDir()
	if err != nil {
		return nil, err
	}
	k3s, err := realK3s()
	if err != nil {
		return nil, err
	}
	return &machine.Host{
		Dir:          filepath.Join(w.Dir, "machines"),
		LogDir:       filepath.Join(w.LogDir, "machines"),
		BinDir:       filepath.Join(cache, "bin"),
		AssetsDir:    os.Getenv("KUBEBUILDER_ASSETS"),
		PodsDir:      filepath.Join(cache, podsDir),
		K3sBinary:    k3s,
		Bridge:       Bridge,
		Subnet:       Subnet,
		RestartDelay: restartDelay,
	}, nil
}

// These variables name directories with different versions of a management cluster's binaries. That of Cluster API also has its components.
const (
	kubernetesVariable = "CAPK3S_MANAGEMENT_KUBERNETES"
	capiVariable       = "CAPK3S_MANAGEMENT_CAPI"
)

// managementProgram returns the path of a management cluster's binary. If its variable is set, the binary comes only from that
// directory, so a test cannot pass on a different version than the requested one.
func managementProgram(name string) (string, error) {
	variable := map[string]string{"kube-apiserver": kubernetesVariable, "kube-controller-manager": kubernetesVariable, "cluster-api-core": capiVariable}[name]
	dir := os.Getenv(variable)
	if dir == "" {
		return programs.Find(name)
	}
	path, err := exec.LookPath(filepath.Join(dir, name))
	if err != nil {
		return "", fmt.Errorf("finding %s in %s: %w", name, variable, err)
	}
	return path, nil
}

// realK3s is the absolute path of the binary that K3S_BINARY names; empty for none.
func realK3s() (string, error) {
	name := os.Getenv("K3S_BINARY")
	if name == "" {
		return "", nil
	}
	path, err := filepath.Abs(name)
	if err != nil {
		return "", fmt.Errorf("finding K3S_BINARY: %w", err)
	}
	if _, err := os.Stat(path); err != nil {
		return "", fmt.Errorf("finding K3S_BINARY: %w", err)
	}
	return path, nil
}
