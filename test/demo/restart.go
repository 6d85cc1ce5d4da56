//go:build linux

package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/test/programs"
)

// restart replaces the servers with the documented clusterctl commands, and checks that the token is unchanged.
func (d *demo) restart(ctx context.Context, servers int32) error {
	d.step("Performing a rolling restart of the control plane")
	before, err := d.serverNames(ctx)
	if err != nil {
		return err
	}
	controlPlane := "kthreescontrolplane/" + name
	if err := d.clusterctl(ctx, "rollout", "restart", controlPlane, "-n", name); err != nil {
		return err
	}
	if err := d.clusterctl(ctx, "rollout", "status", controlPlane, "-n", name, "--timeout", stepTimeout.String()); err != nil {
		return err
	}
	after, err := d.serverNames(ctx)
	if err != nil {
		return err
	}
	if slices.ContainsFunc(after, func(server string) bool { return slices.Contains(before, server) }) {
		return fmt.Errorf("the restart did not replace all servers: %v before, %v after", before, after)
	}
	d.detail("Replaced %s with %s", strings.Join(before, ", "), strings.Join(after, ", "))
	if err := d.wait(ctx, "the control plane to be ready", goal{servers: servers}.reached); err != nil {
		return err
	}
	return d.checkToken(ctx)
}

func (d *demo) serverNames(ctx context.Context) ([]string, error) {
	machines := &clusterv1.MachineList{}
	if err := d.management.Client.List(ctx, machines, client.InNamespace(name), client.HasLabels{clusterv1.MachineControlPlaneLabel}); err != nil {
		return nil, fmt.Errorf("listing the servers: %w", err)
	}
	var names []string
	for _, machine := range machines.Items {
		names = append(names, machine.Name)
	}
	return names, nil
}

// clusterctl runs clusterctl with the rollout plugin on PATH, and shows the command and its output as it appears.
func (d *demo) clusterctl(ctx context.Context, args ...string) error {
	clusterctl, err := programs.Find("clusterctl")
	if err != nil {
		return err
	}
	plugin, err := programs.Find("clusterctl-rollout")
	if err != nil {
		return err
	}
	command := "clusterctl " + strings.Join(args, " ")
	d.detail("$ %s", command)
	cmd := exec.CommandContext(ctx, clusterctl, args...)
	cmd.Env = append(os.Environ(), "PATH="+filepath.Dir(plugin), "KUBECONFIG="+d.management.Kubeconfig, "CLUSTERCTL_DISABLE_VERSIONCHECK=true")
	output, err := cmd.StdoutPipe()
	if err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	cmd.Stderr = cmd.Stdout
	if err := cmd.Start(); err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	for lines := bufio.NewScanner(output); lines.Scan(); {
		d.detail("%s", lines.Text())
	}
	if err := cmd.Wait(); err != nil {
		return fmt.Errorf("%s: %w", command, err)
	}
	return nil
}
