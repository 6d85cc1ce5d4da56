//go:build linux

package main

import (
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"github.com/capk3s/capk3s/test/environment"

	"github.com/capk3s/capk3s/test/programs"
)

// greeting is the rc file of the demo shell. It replaces the user's rc files, so that they cannot change the prompt or PATH.
const greeting = `
echo "This shell is in the demo's environment."
echo "  kubectl get cluster-api,pods                        the management cluster"
echo "  workload get nodes                                  the workload cluster"
echo "  clusterctl describe cluster example                 an overview of the cluster"
echo "  clusterctl rollout restart k3cp/example             replace the servers"
echo "  clusterctl rollout restart k3hcp/example            the same after \"make demo-hosted\""
echo "  ip netns exec example_MACHINE ...                   the network of a machine"
kubectl config set-context --current --namespace=example >/dev/null
workload() { kubectl --kubeconfig=/run/environment/management/example_example.kubeconfig "$@"; }
PS1='demo \w \$ '
`

// shell opens a shell in the environment of a running demo.
func shell(pidFile string) error {
	cache, err := programs.CacheDir()
	if err != nil {
		return err
	}
	rc, err := os.CreateTemp("", "demo-shell-*")
	if err != nil {
		return fmt.Errorf("preparing the shell: %w", err)
	}
	defer os.Remove(rc.Name())
	defer rc.Close()
	if _, err := rc.WriteString(greeting); err != nil {
		return fmt.Errorf("preparing the shell: %w", err)
	}
	cmd, err := environment.Join(pidFile, "bash", "--rcfile", rc.Name(), "-i")
	if errors.Is(err, environment.ErrNotRunning) {
		return errors.New("no demo is running: start one with \"make demo KEEP=1\"")
	}
	if err != nil {
		return err
	}
	path := []string{filepath.Join(cache, "bin"), os.Getenv("PATH")}
	if assets := os.Getenv("KUBEBUILDER_ASSETS"); assets != "" {
		path = append([]string{assets}, path...)
	}
	cmd.Env = append(os.Environ(),
		"KUBECONFIG=/run/environment/management/admin.kubeconfig", "CLUSTERCTL_DISABLE_VERSIONCHECK=true",
		// Use a separate kubectl cache for each run. All runs share one API server address, so cached discovery data would be stale.
		"KUBECACHEDIR=/run/environment/management/kubectl-cache",
		"PATH="+strings.Join(path, ":"))
	cmd.Stdin, cmd.Stdout, cmd.Stderr = os.Stdin, os.Stdout, os.Stderr
	err = cmd.Run()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		return fmt.Errorf("opening the shell: %w", err)
	}
	return nil // The exit status of the user's last command is not an error of the demo.
}
