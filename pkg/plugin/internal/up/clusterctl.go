package up

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"os/exec"

	"github.com/capk3s/capk3s/internal/existinghosts"
)

func findClusterctl() (string, error) {
	return exec.LookPath(cmp.Or(besidePlugin("clusterctl"), "clusterctl"))
}

// runClusterctl shows clusterctl's output only in an error.
func (s *session) runClusterctl(ctx context.Context, args ...string) error {
	binary, err := findClusterctl()
	if err != nil {
		return err
	}
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Env = append(os.Environ(), "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	for _, gate := range existinghosts.SelfManagedGates {
		cmd.Env = append(cmd.Env, gate+"=true")
	}
	if printed, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("clusterctl %s failed: %w\n%s", args[0], err, bytes.TrimSpace(printed))
	}
	return nil
}
