package controllers

import (
	"context"
	"maps"
	"time"

	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// handOverTimeout limits the delay of a member's removal if the task neither succeeds nor fails, such as during a slow image pull.
const handOverTimeout = 20 * time.Second

var handOverTask = nodetask.Task{ID: "hand-over", Script: []byte(virtualip.Function + `hand_over_virtual_ip "$TASK_DATA_DIR"`)}

// planHandOver returns an error while a server that is about to leave etcd may still have kube-vip's address. Afterwards, its API could
// no longer release kube-vip's Lease.
func (p *plan) planHandOver(s *scope, machine *clusterv1.Machine) *refusal.Error {
	config := s.Configs[machine.Name]
	if config == nil || !virtualip.Configured(config.Spec.Files, config.Spec.PreK3sCommands) {
		return nil
	}
	view := s.etcd()
	canRunTask := view.IsHealthy(machine) && s.taskImageTrusted(machine.Name, machine.Spec.Version) == nil
	end, begun := s.handOverEnds[machine.Name]
	ended := begun && !s.now.Before(end)
	if ended || !canRunTask || view.CanRemove(machine) != nil {
		return nil
	}
	p.handOver = machine
	p.requeue(removalPoll)
	return refusal.Wait(removingMemberReason, "Waiting for Machine %s to hand over the virtual IP", machine.Name)
}

// handOverVirtualIP runs the task on a server. A failure is only logged, because it merely lengthens the failover.
func (s *scope) handOverVirtualIP(ctx context.Context, machine *clusterv1.Machine) {
	ends := map[string]time.Time{machine.Name: s.now.Add(handOverTimeout)}
	maps.Copy(ends, s.handOverEnds)
	maps.DeleteFunc(ends, func(name string, _ time.Time) bool { return s.Machines[name] == nil })
	s.memory.handOverEnds = ends

	var status nodetask.Status
	runner, err := s.remote.Tasks(ctx)
	if err == nil {
		status, err = runner.Run(ctx, s.taskHost(machine.Name, s.etcd().NodeOf(machine), machine.Spec.Version), handOverTask)
	}
	switch log := ctrl.LoggerFrom(ctx).WithValues("Machine", klog.KObj(machine)); {
	case err != nil:
		log.Info("Failed to hand over the virtual IP", "cause", err.Error())
	case status.State == nodetask.Failed:
		log.Info("Failed to hand over the virtual IP", "cause", status.Message)
	case status.State != nodetask.Succeeded:
		return
	}
	ends[machine.Name] = s.now
}
