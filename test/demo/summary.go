//go:build linux

package main

import (
	"context"
	"fmt"
	"strings"
	"text/tabwriter"
)

// summary prints the cluster's objects, Nodes and etcd members, and the paths of the kubeconfigs and logs.
func (d *demo) summary(ctx context.Context) error {
	if err := d.printObjects(ctx, "clusters", "kthreescontrolplanes", "machinedeployments", "machines"); err != nil {
		return err
	}
	members, err := d.workload.Members(ctx)
	if err != nil {
		return fmt.Errorf("listing etcd members: %w", err)
	}
	var table strings.Builder
	writer := tabwriter.NewWriter(&table, 0, 0, 3, ' ', 0)
	fmt.Fprintln(writer, "NAME\tROLE\tPEER URL")
	for _, member := range members {
		role := "voter"
		if member.IsLearner {
			role = "learner"
		}
		fmt.Fprintf(writer, "%s\t%s\t%s\n", member.Name, role, strings.Join(member.PeerURLs, ","))
	}
	if err := writer.Flush(); err != nil {
		return fmt.Errorf("printing etcd members: %w", err)
	}
	d.text("Etcd members (workload cluster)", table.String())
	d.printPaths()
	return nil
}

// printObjects prints the management cluster's objects of the given resources, and the workload cluster's Nodes.
func (d *demo) printObjects(ctx context.Context, resources ...string) error {
	d.step("Cluster summary")
	for _, kinds := range resources {
		table, err := d.management.Kubectl(ctx, "get", kinds, "--namespace="+name)
		if err != nil {
			return err
		}
		d.text(strings.ToUpper(kinds[:1])+kinds[1:]+" (management cluster)", table)
	}
	nodes, err := d.management.Kubectl(ctx, "get", "nodes", "--kubeconfig="+d.workload.Kubeconfig)
	if err != nil {
		return err
	}
	d.text("Nodes (workload cluster)", nodes)
	return nil
}

func (d *demo) printPaths() {
	d.text("Kubeconfigs, inside the environment", fmt.Sprintf("management cluster: %s\nworkload cluster:   %s\n", d.management.Kubeconfig, d.workload.Kubeconfig))
	d.text("Logs of processes and machines", d.env.LogDir+"\n\n")
}
