//go:build linux

package environment

import (
	"fmt"
	"os"
	"path/filepath"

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
