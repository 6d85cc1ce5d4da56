package controllers

import (
	"context"
	_ "embed"
	"maps"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/internal/localvolume"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/virtualip"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// lastTaskTimeout limits the delay of a member's removal if a task neither succeeds nor fails, such as during a slow image pull.
	lastTaskTimeout = 20 * time.Second

	// stopRetryInterval is the time between two attempts to stop a retired server. No change waits for that task.
	stopRetryInterval = 5 * time.Minute
)

//go:embed stop_k3s.sh
var stopScript []byte

var (
	handOverTask = nodetask.Task{ID: "hand-over", Script: []byte(virtualip.Function + `hand_over_virtual_ip "$TASK_DATA_DIR"`)}
	stopTask     = nodetask.Task{ID: "stop-k3s", Script: stopScript}
)

// lastTask is a node task for a deleted server. It is tried for a limited time, because the server must leave in any case.
type lastTask struct {
	nodetask.Task
	machine *clusterv1.Machine
	node    *corev1.Node
	timeout time.Duration

	// doneWhenRunning is true for a task that ends only after the server has become unreachable.
	doneWhenRunning bool
}

type lastTaskKey struct{ machine, task string }

func (t *lastTask) key() lastTaskKey { return lastTaskKey{t.machine.Name, t.ID} }

// planLastTask adds a task to the plan and returns true, unless the task has ended or its image is not trusted.
func (p *plan) planLastTask(s *scope, task lastTask) bool {
	end, begun := s.lastTaskEnds[task.key()]
	ended := begun && !s.now.Before(end)
	if ended || s.taskImageTrusted(task.machine.Name, task.machine.Spec.Version) != nil {
		return false
	}
	p.lastTasks = append(p.lastTasks, task)
	return true
}

// planLastTasks returns an error while a server that is about to leave etcd must still run a task. Afterwards, its API could no
// longer release kube-vip's Lease, and no task would reach it.
func (p *plan) planLastTasks(s *scope, machine *clusterv1.Machine) *refusal.Error {
	view := s.etcd()
	if !view.IsHealthy(machine) || view.CanRemove(machine) != nil {
		return nil
	}
	config := s.Configs[machine.Name]
	hasVirtualIP := config != nil && virtualip.Configured(config.Spec.Files, config.Spec.PreK3sCommands)
	handOver := lastTask{Task: handOverTask, machine: machine, node: view.NodeOf(machine), timeout: lastTaskTimeout}
	stop := lastTask{Task: stopTask, machine: machine, node: view.NodeOf(machine), timeout: lastTaskTimeout, doneWhenRunning: true}
	// The bootstrap data of cluster-api-k3s and of earlier releases does not stop a removed server.
	keepsDisk := localvolume.IsHeld(machine) && localvolume.Recorded(machine) != ""
	var wait *refusal.Error
	switch {
	case hasVirtualIP && p.planLastTask(s, handOver):
		wait = refusal.Wait(removingMemberReason, "Waiting for Machine %s to hand over the virtual IP", machine.Name)
	case keepsDisk && p.planLastTask(s, stop):
		wait = refusal.Wait(removingMemberReason, "Waiting for Machine %s to start the task that stops K3s after the removal", machine.Name)
	default:
		return nil
	}
	p.requeue(removalPoll)
	return wait
}

// planStopOnDatastore stops K3s on a retired server of an external datastore, once a different server is ready. It tries again for
// as long as that server runs.
func (p *plan) planStopOnDatastore(s *scope, machine *clusterv1.Machine) {
	if !s.stillRuns(machine) || !localvolume.IsHeld(machine) || len(s.Active().Filter(s.etcd().IsHealthy)) == 0 {
		return
	}
	p.requeue(slowPoll)
	task := lastTask{Task: stopTask, machine: machine, node: s.retiredNodes[machine.Name], timeout: stopRetryInterval, doneWhenRunning: true}
	// A host keeps the result of a task, so each attempt has its own ID.
	task.ID += "-" + strconv.FormatInt(s.now.Truncate(stopRetryInterval).Unix(), 10)
	p.planLastTask(s, task)
}

// stillRuns reports whether a retired server has a ready Node.
func (s *scope) stillRuns(retired *clusterv1.Machine) bool {
	node := s.retiredNodes[retired.Name]
	return node != nil && k3s.NodeReady(node) == metav1.ConditionTrue
}

// runLastTask starts or polls a task. A failure is only logged: it lengthens a failover, or lets a server rejoin that is then removed
// again.
func (s *scope) runLastTask(ctx context.Context, task lastTask) {
	ends := map[lastTaskKey]time.Time{task.key(): s.now.Add(task.timeout)}
	maps.Copy(ends, s.memory.lastTaskEnds)
	servers := s.WithRetired()
	maps.DeleteFunc(ends, func(key lastTaskKey, end time.Time) bool {
		return servers[key.machine] == nil || s.now.Sub(end) > time.Hour
	})
	s.memory.lastTaskEnds = ends

	var status nodetask.Status
	runner, err := s.remote.Tasks(ctx)
	if err == nil {
		status, err = runner.Run(ctx, s.taskHost(task.machine.Name, task.node, task.machine.Spec.Version), task.Task)
	}
	done := status.State == nodetask.Succeeded || task.doneWhenRunning && status.State == nodetask.Running
	switch log := ctrl.LoggerFrom(ctx).WithValues("Machine", klog.KObj(task.machine), "task", task.ID); {
	case err != nil:
		log.Info("Failed to run a task on a deleted server", "cause", err.Error())
	case status.State == nodetask.Failed:
		log.Info("Failed to run a task on a deleted server", "cause", status.Message)
	case !done:
		return
	}
	ends[task.key()] = s.now
}
