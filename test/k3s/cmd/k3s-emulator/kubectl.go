package main

import (
	"os"
	"path/filepath"
	"syscall"
)

// defaultKubeconfig is used whatever write-kubeconfig says. Only servers have the file.
const defaultKubeconfig = "/etc/rancher/k3s/k3s.yaml"

// runKubectl replaces the process with the kubectl next to the emulator. K3s has it built in, and chooses the default kubeconfig
// in pkg/kubectl/main.go. kubectl itself prefers the flag --kubeconfig to the variable.
func runKubectl(args []string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	if _, err := os.Stat(defaultKubeconfig); err == nil && os.Getenv("KUBECONFIG") == "" {
		if err := os.Setenv("KUBECONFIG", defaultKubeconfig); err != nil {
			return err
		}
	}
	kubectl := filepath.Join(filepath.Dir(self), "kubectl")
	return syscall.Exec(kubectl, append([]string{kubectl}, args...), os.Environ()) //nolint:gosec // a fixed binary
}
