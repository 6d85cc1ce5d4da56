//go:build linux

package main

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/capk3s/capk3s/pkg/k3s"
	infrav1 "github.com/capk3s/capk3s/test/sandbox/api/v1beta1"
)

// follower prints one line for each change in the state of a Machine or a server's Pod.
type follower struct {
	printed map[string]string
	// nodes is the last list that could be read, so that a restart of the API server changes no Machine's state.
	nodes []corev1.Node
}

// nodesTimeout keeps the retries of client-go from delaying the output while the workload API server is unreachable.
const nodesTimeout = 2 * time.Second

func (f *follower) poll(ctx context.Context, d *demo) {
	machines, sandboxes := &clusterv1.MachineList{}, &infrav1.SandboxMachineList{}
	pods := &corev1.PodList{}
	for _, list := range []client.ObjectList{machines, sandboxes, pods} {
		if d.management.Client.List(ctx, list, client.InNamespace(name)) != nil {
			return // The next poll retries.
		}
	}
	if d.workload != nil {
		ctx, cancel := context.WithTimeout(ctx, nodesTimeout)
		defer cancel()
		if nodes, err := d.workload.Nodes(ctx); err == nil {
			f.nodes = nodes
		}
	}
	if f.printed == nil {
		f.printed = map[string]string{}
	}
	seen := map[string]bool{}
	for _, machine := range machines.Items {
		seen[machine.Name] = true
		text := state(&machine, find(sandboxes.Items, machine.Spec.InfrastructureRef.Name), findNode(f.nodes, machine.Spec.ProviderID))
		f.printChange(d, machine.Name, role(&machine)+" "+text)
	}
	for _, pod := range pods.Items {
		seen[pod.Name] = true
		f.printChange(d, pod.Name, "server Pod "+podState(&pod))
	}
	for machine := range f.printed {
		if !seen[machine] {
			d.detail("%-24s was deleted", machine)
			delete(f.printed, machine)
		}
	}
}

func (f *follower) printChange(d *demo, machine, text string) {
	if f.printed[machine] != text {
		f.printed[machine] = text
		d.detail("%-24s %s", machine, text)
	}
}

func role(machine *clusterv1.Machine) string {
	if _, ok := machine.Labels[clusterv1.MachineControlPlaneLabel]; ok {
		return "server"
	}
	return "worker"
}

// state describes a Machine's progress in a few words.
func state(machine *clusterv1.Machine, sandbox *infrav1.SandboxMachine, node *corev1.Node) string {
	if !machine.DeletionTimestamp.IsZero() {
		return deletionState(machine)
	}
	if sandbox == nil || len(sandbox.Status.Addresses) == 0 {
		return "is waiting for " + waitsFor(machine)
	}
	if node == nil {
		return bootState(sandbox)
	}
	text := "has joined, but is not Ready yet"
	if k3s.NodeReady(node) == metav1.ConditionTrue {
		text = "is Ready"
	}
	if role(machine) != "server" {
		return text
	}
	for _, condition := range node.Status.Conditions {
		if condition.Type == "EtcdIsVoter" && condition.Status == corev1.ConditionTrue {
			return text + " (etcd voter)"
		}
	}
	return text + " (not an etcd voter yet)"
}

// podState describes the progress of a hosted server in a few words.
func podState(pod *corev1.Pod) string {
	switch {
	case !pod.DeletionTimestamp.IsZero():
		return "is being deleted"
	case pod.Spec.NodeName == "":
		return "is waiting to be scheduled"
	case len(pod.Status.ContainerStatuses) == 0 || !pod.Status.ContainerStatuses[0].Ready:
		return "is starting " + pod.Spec.Containers[0].Image
	}
	return "is Ready"
}

// deletionState describes the current deletion step of a Machine.
func deletionState(machine *clusterv1.Machine) string {
	steps := map[string]string{
		clusterv1.MachineDeletingDrainingNodeReason:                     "draining the Node",
		clusterv1.MachineDeletingWaitingForPreTerminateHookReason:       "removing the etcd member",
		clusterv1.MachineDeletingWaitingForInfrastructureDeletionReason: "deleting the infrastructure",
		clusterv1.MachineDeletingDeletingNodeReason:                     "deleting the Node",
	}
	deleting := meta.FindStatusCondition(machine.Status.Conditions, clusterv1.MachineDeletingCondition)
	if deleting == nil || steps[deleting.Reason] == "" {
		return "is being deleted"
	}
	return "is being deleted: " + steps[deleting.Reason]
}

func waitsFor(machine *clusterv1.Machine) string {
	if machine.Spec.Bootstrap.DataSecretName == nil {
		return "bootstrap data"
	}
	return "its infrastructure"
}

func bootState(sandbox *infrav1.SandboxMachine) string {
	address := sandbox.Status.Addresses[0].Address
	booted := meta.FindStatusCondition(sandbox.Status.Conditions, infrav1.BootstrapSucceededCondition)
	switch {
	case booted == nil || booted.Reason == "Bootstrapping":
		return fmt.Sprintf("is booting at %s: cloud-init is installing and starting K3s", address)
	case booted.Status == metav1.ConditionTrue:
		return fmt.Sprintf("has booted at %s", address)
	default:
		return fmt.Sprintf("failed to boot at %s: %s", address, booted.Message)
	}
}

func find(sandboxes []infrav1.SandboxMachine, name string) *infrav1.SandboxMachine {
	i := slices.IndexFunc(sandboxes, func(s infrav1.SandboxMachine) bool { return s.Name == name })
	if i < 0 {
		return nil
	}
	return &sandboxes[i]
}

func findNode(nodes []corev1.Node, providerID string) *corev1.Node {
	i := slices.IndexFunc(nodes, func(n corev1.Node) bool {
		return providerID != "" && strings.EqualFold(n.Spec.ProviderID, providerID)
	})
	if i < 0 {
		return nil
	}
	return &nodes[i]
}
