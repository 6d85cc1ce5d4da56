package controllers

import (
	"context"
	"errors"
	"maps"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/internal/localvolume"
)

// A deleted server can wait for weeks for the consent to delete its local volumes. It leaves etcd as any other deleted server does,
// and is then "retired": the scope omits its Machine and its Node, so it counts as no replica and blocks no operation.

// retirement lists the changes to the servers whose disks are kept.
type retirement struct {
	// retire lists the Machines to mark as retired.
	retire []*clusterv1.Machine

	// recall lists the Machines that must leave etcd again, and so need its hook.
	recall []*clusterv1.Machine

	// deleteAgain lists the retired Machines that a move or a restore has recreated without their deletion timestamp.
	deleteAgain []*clusterv1.Machine
}

// omitRetiredNodes moves the Nodes of the retired servers out of the observation. They would otherwise be deleted as leftovers.
func (s *scope) omitRetiredNodes() {
	s.retiredNodes = map[string]*corev1.Node{}
	for name, machine := range s.Retired {
		node := s.etcd().NodeOf(machine)
		if node != nil && !s.isNodeOfServer(node.Name) {
			s.retiredNodes[name] = node
		}
	}
	for name, node := range s.retiredNodes {
		if !s.hasRejoined(s.Retired[name]) {
			delete(s.workload.Nodes, node.Name)
		}
	}
}

func (s *scope) isNodeOfServer(node string) bool {
	return len(s.Machines.Filter(func(machine *clusterv1.Machine) bool { return machine.Status.NodeRef.Name == node })) > 0
}

// hasRejoined reports whether a retired server is an etcd member again. It compares only the name of the Node, because a successor
// can have the address of a dead server.
func (s *scope) hasRejoined(machine *clusterv1.Machine) bool {
	name := machine.Status.NodeRef.Name
	if node := s.retiredNodes[machine.Name]; node != nil {
		name = node.Name
	}
	for i := range s.workload.Members {
		if name != "" && etcd.NodeNameOf(&s.workload.Members[i]) == name {
			return !s.isNodeOfServer(name)
		}
	}
	return false
}

// planRetirement retires the held servers that have left the cluster.
func planRetirement(s *scope, p *plan) {
	view := s.etcd()
	membersKnown := !view.External && view.NodesErr == nil && servesRecordedCluster(s)
	// A restore releases servers without removing their members.
	mayRecall := membersKnown && s.requestedRestore() == nil && !s.record.Restores()
	for _, machine := range s.Machines.Filter(localvolume.IsHeld, collections.Not(etcd.HasHook)).SortedByCreationTimestamp() {
		drainedOnDatastore := view.External && etcd.WaitsForHook(machine)
		leftEtcd := membersKnown && view.PresumedMemberOf(machine) == nil
		switch {
		case drainedOnDatastore, leftEtcd:
			p.retire = append(p.retire, machine)
		case mayRecall:
			p.recall = append(p.recall, machine)
		}
	}
	for _, machine := range s.Retired.SortedByCreationTimestamp() {
		switch {
		case machine.DeletionTimestamp.IsZero():
			p.deleteAgain = append(p.deleteAgain, machine)
		case mayRecall && localvolume.IsHeld(machine) && s.hasRejoined(machine):
			p.recall = append(p.recall, machine)
		case view.External:
			p.planStopOnDatastore(s, machine)
		}
	}
}

// writeRetirement carries out that part of the plan.
func (r *Reconciler) writeRetirement(ctx context.Context, s *scope, p *plan) error {
	w := r.writer(s)
	var errs []error
	for _, machine := range p.retire {
		errs = append(errs, w.Retire(ctx, machine))
	}
	for _, machine := range p.recall {
		errs = append(errs, w.Recall(ctx, machine))
		maps.DeleteFunc(s.memory.lastTaskEnds, func(key lastTaskKey, _ time.Time) bool { return key.machine == machine.Name })
	}
	for _, machine := range p.deleteAgain {
		errs = append(errs, w.Delete(ctx, machine, "DeletingRetiredServer", "again, because it has left the control plane"))
	}
	return errors.Join(errs...)
}
