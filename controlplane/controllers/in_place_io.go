package controllers

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/klog/v2"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// readInPlaceUpdate compares each server with the spec, and probes the servers if that is due.
func (s *scope) readInPlaceUpdate(ctx context.Context) {
	if s.ControlPlane.Spec.Rollout.Strategy.Type == controlplanev1.InPlace {
		s.inPlace.differences = make(map[string]rendered.Difference, len(s.Machines))
		for name, machine := range s.Machines {
			s.inPlace.differences[name] = s.difference(machine)
		}
	}
	s.probeServers(ctx)
}

// readRestartingWorkers finds the workers whose update a single server must not interrupt. A worker's host checks its health through
// the API, and would roll a good update back.
func (r *Reconciler) readRestartingWorkers(ctx context.Context, s *scope) {
	if !s.mayStopK3sSoon() || len(s.Machines) > 1 {
		return
	}
	switch workers, err := s.RestartingWorkers(ctx, r.Client, s.now); {
	case err != nil:
		s.inPlace.workerRestarting = refusal.Wait(operation.WaitReason, "Failed to list the workers: %s", text.APIError(err))
	case len(workers) > 0:
		s.inPlace.workerRestarting = refusal.Wait(operation.WaitReason, "Waiting for the in-place update of %s to finish", text.Machines(workers))
	}
}

func (s *scope) mayStopK3sSoon() bool {
	return s.inPlace.record.Phase == inplace.Staging || s.inPlace.record.Phase == inplace.Switching
}

// probeServers probes each server while an update may be about to stop K3s. The Nodes' conditions are not enough, because they stay
// unchanged for most of a minute after a server has failed.
func (s *scope) probeServers(ctx context.Context) {
	if !s.mayStopK3sSoon() || len(s.Machines) < 2 || !s.reachesEachServer() || (&plan{}).mayStart(s, operation.ServerUpdate, mayRestartServer) != nil {
		return
	}
	servers := s.rotationServers()
	rotation.Probe(ctx, s.remote, servers, func(_ *rotation.Server, client workload.Server) error { return client.Ready(ctx) })
	if i := slices.IndexFunc(servers, func(server rotation.Server) bool { return server.Err != nil }); i >= 0 {
		s.inPlace.notServing = refusal.New(machines.ServerNotReadyReason, "Waiting for the server of Machine %s to respond: %v", servers[i].Name, servers[i].Err)
	}
}

// updateInPlace carries out the in-place update's part of a plan whose records have been saved.
func (r *Reconciler) updateInPlace(ctx context.Context, s *scope, p *plan) error {
	if p.update.Record != nil {
		r.reportUpdatePhase(s, *p.update.Record)
		s.inPlace.record = *p.update.Record
	}
	record := s.inPlace.record
	machine := s.Machines[record.Machine]
	if p.prefetch != nil {
		s.prefetchTaskImage(ctx, p.prefetch, record)
	}
	switch {
	case p.update.Commit:
		return r.writer(s).Commit(ctx, machine, record)
	case p.update.Action == "":
		return nil
	}
	node := s.etcd().NodeOf(machine)
	executor := inplace.Executor{Runner: s.remote.Tasks, Host: s.taskHost(machine.Name, node, record.Version)}
	executor.Files = func(context.Context, map[string][]byte) ([]rendered.File, error) {
		return nil, fmt.Errorf("the KThreesConfig of Machine %s does not exist", machine.Name)
	}
	if config := s.Configs[machine.Name]; config != nil && record.Settings != nil {
		update := rendered.Update{
			Current: &config.Spec, Desired: record.Settings.Apply(&config.Spec), Endpoint: k3s.EndpointOf(s.Cluster), Namespace: config.Namespace,
		}
		// A malformed annotation counts as none.
		update.CurrentSnapshots, _ = k3s.SnapshotDefaultsOf(config)
		update.DesiredSnapshots = ptr.Deref(record.Settings.SnapshotDefaults, update.CurrentSnapshots)
		executor.Paths = update.Paths()
		executor.Files = func(ctx context.Context, host map[string][]byte) ([]rendered.File, error) {
			// The cache holds only labeled Secrets, so the user's Secrets are read from the API server.
			return update.Changes(ctx, r.APIReader, host)
		}
	}
	s.memory.updateResult = executor.Run(ctx, record, p.update.Action, s.memory.updateResult, s.now)
	return nil
}

// prefetchTaskImage makes a server pull the task image of an update, with a Pod that is deleted as soon as it has run. An error ends the
// attempt, and is only logged, because the server's own update pulls the image again and reports the cause.
func (s *scope) prefetchTaskImage(ctx context.Context, machine *clusterv1.Machine, record inplace.Record) {
	done := false
	runner, err := s.remote.Tasks(ctx)
	if err == nil {
		done, err = runner.Clean(ctx, s.taskHost(machine.Name, s.etcd().NodeOf(machine), record.Version))
	}
	if err != nil {
		ctrl.LoggerFrom(ctx).V(2).Info("Failed to pull the task image in advance", "Machine", klog.KObj(machine), "error", err.Error())
	}
	if done || err != nil {
		s.memory.prefetchedDuring = record.ID
	}
}

// taskHost describes the host of a Machine's server. version selects the image of the task Pod.
func (s *scope) taskHost(machine string, node *corev1.Node, version string) nodetask.Host {
	config := s.serverConfig(machine)
	host := nodetask.Host{Node: node.Name, DataDir: config.DataDir(), Image: nodetask.Image(s.ControlPlane.Spec.NodeTasks, config, version)}
	if set := s.credentials.Certificates; set != nil {
		for _, key := range set.ServerCAKeys() {
			host.Keys = append(host.Keys, nodetask.NewKey(key))
		}
	}
	return host
}

// taskImageTrusted returns an error if an operation must not begin on a server, because a worker could supply the task image.
func (s *scope) taskImageTrusted(machine, version string) *refusal.Error {
	spec := &s.ControlPlane.Spec.KThreesConfigSpec
	if config := s.Configs[machine]; config != nil {
		spec = &config.Spec
	}
	if message := nodetask.WaitForDigest(s.ControlPlane.Spec.NodeTasks, s.serverConfig(machine), version, spec.AgentConfig.Registries); message != "" {
		return refusal.Wait(operation.WaitReason, "%s", message)
	}
	return nil
}

// reportUpdatePhase records an event when an update restarts K3s, and when the result is written to the Machine.
func (r *Reconciler) reportUpdatePhase(s *scope, next inplace.Record) {
	switch last := s.inPlace.record; {
	case next.Phase == last.Phase:
	case next.Phase == inplace.Switching:
		r.reportUnchecked(s, "each server responds before the next one restarts")
		r.writer(s).Event(next.Machine, corev1.EventTypeNormal, "UpdatingInPlace", "Update", "Restarting Machine %s with %s", next.Machine, next.Describe())
	case next.Phase == inplace.CleaningUp && last.Phase == inplace.Committing && next.Failure == inplace.Status{}:
		r.writer(s).Event(next.Machine, corev1.EventTypeNormal, "UpdatedInPlace", "Update", "Updated Machine %s to %s", next.Machine, next.Describe())
	}
}

// reportInPlaceUpdate sets the UpdatingInPlace condition. It records a warning event when the rollout stops.
func (r *Reconciler) reportInPlaceUpdate(s *scope, p *plan) {
	c := updatingCondition(s, p)
	if c.Reason == controlplanev1.NotUpdatingReason && s.ControlPlane.Spec.Rollout.Strategy.Type != controlplanev1.InPlace {
		conditions.Delete(s.ControlPlane, c.Type)
		return
	}
	if c.Status != metav1.ConditionTrue && c.Reason != controlplanev1.NotUpdatingReason && conditions.GetReason(s.ControlPlane, c.Type) != c.Reason {
		r.event(s, corev1.EventTypeWarning, c.Reason, "Update", "%s", c.Message)
	}
	c.Message = text.Truncate(c.Message, text.MaxConditionMessage)
	conditions.Set(s.ControlPlane, c)
}

func updatingCondition(s *scope, p *plan) metav1.Condition {
	status := p.update.Status
	switch {
	case status.Reason != "":
	case s.ControlPlane.Spec.Rollout.Strategy.Type == controlplanev1.InPlace && s.initialized() && len(s.outdated().Filter(s.updatesInPlace)) > 0:
		// One server has just been updated, and the next reconcile begins with the next one.
		status.Reason = controlplanev1.UpdatingReason
	default:
		status.Reason = controlplanev1.NotUpdatingReason
	}
	return status.Condition("The rollout has stopped. Change the spec, or set the annotation " + controlplanev1.RetryInPlaceUpdateAnnotation +
		"=true on the KThreesControlPlane to continue")
}
