package status

import (
	"cmp"
	"fmt"
	"io"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// worker summarizes a Machine that is not a server.
type worker struct {
	Machine string                 `json:"machine"`
	Node    string                 `json:"node,omitempty"`
	Ready   metav1.ConditionStatus `json:"ready"`

	// Message says why the worker is not ready.
	Message string `json:"message,omitempty"`
}

func workersOf(machines []clusterv1.Machine) (workers []worker) {
	for i := range machines {
		if machine := &machines[i]; !util.IsControlPlaneMachine(machine) {
			ready, message := readinessOf(machine)
			workers = append(workers, worker{Machine: machine.Name, Node: machine.Status.NodeRef.Name, Ready: ready, Message: message})
		}
	}
	slices.SortFunc(workers, func(a, b worker) int { return cmp.Compare(a.Machine, b.Machine) })
	return workers
}

// readinessOf returns whether a Machine is ready, and the cause if it is not.
func readinessOf(machine *clusterv1.Machine) (metav1.ConditionStatus, string) {
	message := func(condition string) string { return output.Unbulleted(conditions.GetMessage(machine, condition)) }
	switch {
	case !machine.DeletionTimestamp.IsZero():
		cause := cmp.Or(message(controlplanev1.MachineWaitingForConsentCondition), message(clusterv1.MachineDeletingCondition))
		if cause != "" {
			cause = ": " + cause
		}
		return metav1.ConditionFalse, "The Machine is being deleted" + cause
	case hasSilentNode(machine):
		return metav1.ConditionFalse, "Node " + machine.Status.NodeRef.Name + " has stopped reporting. Check that its host and K3s are running"
	case conditions.IsTrue(machine, clusterv1.MachineReadyCondition):
		return metav1.ConditionTrue, ""
	case machine.Spec.ProviderID != "" && conditions.GetReason(machine, clusterv1.MachineNodeHealthyCondition) == clusterv1.MachineNodeDoesNotExistReason:
		return statusOf(machine, clusterv1.MachineReadyCondition), "Waiting for a Node with the provider ID " + machine.Spec.ProviderID +
			". If the Node has registered without it, see https://github.com/capk3s/capk3s/blob/main/docs/troubleshooting.md#a-node-lacks-its-provider-id"
	}
	return statusOf(machine, clusterv1.MachineReadyCondition), message(clusterv1.MachineReadyCondition)
}

// hasSilentNode reports whether the kubelet has stopped reporting. An unreachable cluster has a different reason.
func hasSilentNode(machine *clusterv1.Machine) bool {
	return conditions.GetReason(machine, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeReadyUnknownReason
}

func (s *status) unreadyWorkers() []worker {
	return slices.DeleteFunc(slices.Clone(s.Workers), func(w worker) bool { return w.Ready == metav1.ConditionTrue })
}

func (s *status) workersSummaryText(w io.Writer) {
	if total := len(s.Workers); total > 0 {
		fmt.Fprintf(w, "Workers:\t%d of %d ready\n", total-len(s.unreadyWorkers()), total)
	}
}

// workersText prints only the workers that are not ready, because a cluster can have hundreds.
func (s *status) workersText(w io.Writer, palette output.Palette) {
	for i, m := range s.unreadyWorkers() {
		if i == 0 {
			fmt.Fprintln(w)
			palette.Line(w, "WORKER", "NODE", "READY", "MESSAGE")
		}
		palette.Row(w, output.Cell{Text: m.Machine}, output.Cell{Text: m.Node}, healthCell(m.Ready), output.Cell{Text: m.Message})
	}
}
