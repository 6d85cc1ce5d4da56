package workerupdate

import (
	"cmp"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// pollInterval is the requeue delay while a requested update is not running. Nodes and MachineDeployments are polled instead of
// watched, so that the controller costs nothing between updates.
const pollInterval = 5 * time.Second

// scope holds what a reconcile knows about one worker.
type scope struct {
	now          time.Time
	machine      *clusterv1.Machine
	cluster      *clusterv1.Cluster
	controlPlane *controlplanev1.KThreesControlPlane
	config       *bootstrapv1.KThreesConfig

	// dropIns holds the drop-in files that come from Secrets.
	dropIns speccheck.DropIns

	// serverConfig is the servers' configuration, from which an agent gets its registry settings. dataDir is the worker's.
	serverConfig k3s.Config
	dataDir      string

	// superseded is true if the Machine's MachineDeployment requests a different version than the Machine.
	superseded bool

	// node is nil if it could not be read. unreachable then says why.
	node        *corev1.Node
	unreachable *refusal.Error

	record inplace.Record
	result inplace.Result
}

// plan returns the next step for a worker. A zero Status removes the condition, and the reason NotUpdating lets Cluster API finish
// the update.
func plan(s *scope) inplace.Plan {
	requestedAgain := func() bool { return s.retryRequested() || s.record.Target != s.target() }
	retryDue := !s.record.RetryAt().IsZero() && !s.now.Before(s.record.RetryAt())
	switch {
	case s.record.Active():
		p := inplace.Decide(s.describe())
		p.Status = cmp.Or(p.Status, s.waiting("Waiting for the update to finish"))
		p.RequeueAfter = cmp.Or(p.RequeueAfter, pollInterval)
		return p
	case !isRequested(s.machine):
		return inplace.Plan{Record: &inplace.Record{}}
	case s.superseded:
		// Cluster API gives a Machine its next version only after the current update has finished.
		return finished("The update to K3s %s was canceled, because the MachineDeployment requests a different version", s.machine.Spec.Version)
	case s.record.Phase == inplace.Stopped && requestedAgain():
		return inplace.Plan{Record: &inplace.Record{}, Status: s.waiting("Waiting for the update to start again"), RequeueAfter: time.Second}
	case s.record.Phase == inplace.Stopped && !retryDue:
		return inplace.Plan{Status: s.record.Failure, RequeueAfter: pollInterval}
	case s.unreachable != nil:
		return s.blocked(s.unreachable)
	case s.runningVersion() == s.machine.Spec.Version:
		return finished("The Node runs K3s %s", s.machine.Spec.Version)
	}
	if blocked := s.mayRestart(); blocked != nil {
		return s.blocked(blocked)
	}
	registries := s.config.Spec.AgentConfig.Registries
	if message := nodetask.WaitForDigest(s.controlPlane.Spec.NodeTasks, s.serverConfig, s.machine.Spec.Version, registries); message != "" {
		return s.blocked(wait("%s", message))
	}
	return inplace.Begin(inplace.Record{
		Machine: s.machine.Name, Target: s.target(), From: s.runningVersion(), Version: s.machine.Spec.Version,
		TimeoutSeconds: s.controlPlane.Spec.Rollout.Strategy.InPlace.TimeoutSeconds,
	}, s.record, s.now)
}

// finished returns a plan that lets Cluster API finish the update. It polls, because the reason can go away before that happens.
func finished(format string, args ...any) inplace.Plan {
	status := inplace.Status{Reason: controlplanev1.NotUpdatingReason, Message: fmt.Sprintf(format, args...)}
	return inplace.Plan{Record: &inplace.Record{}, Status: status, RequeueAfter: pollInterval}
}

func (s *scope) waiting(message string) inplace.Status {
	return inplace.Status{Reason: controlplanev1.UpdatingReason, Message: "Updating Machine " + s.machine.Name + ". " + message}
}

// blocked returns a plan that reports why an update does not begin.
func (s *scope) blocked(cause *refusal.Error) inplace.Plan {
	status := inplace.Status{Reason: cause.Reason, Message: cause.Message}
	if cause.Waiting {
		status = s.waiting(cause.Message)
	}
	return inplace.Plan{Status: status, RequeueAfter: pollInterval}
}

func (s *scope) retryRequested() bool {
	return s.machine.Annotations[controlplanev1.RetryInPlaceUpdateAnnotation] == "true"
}

// target returns a digest of everything that can change the result of a worker's update.
func (s *scope) target() string {
	spec := controlplanev1.KThreesControlPlaneSpec{Version: s.machine.Spec.Version, NodeTasks: s.controlPlane.Spec.NodeTasks}
	spec.Rollout.Strategy.InPlace.TimeoutSeconds = s.controlPlane.Spec.Rollout.Strategy.InPlace.TimeoutSeconds
	return inplace.Digest(&spec)
}

func (s *scope) runningVersion() string { return s.node.Status.NodeInfo.KubeletVersion }

// describe returns the input for the running update. There is nothing to commit, because Cluster API has written the version.
func (s *scope) describe() inplace.Input {
	in := inplace.Input{Now: s.now, Record: s.record, Result: s.result, Committed: true}
	in.Wanted = isRequested(s.machine) && !s.superseded && s.record.Version == s.machine.Spec.Version && s.record.Target == s.target()
	if s.unreachable != nil {
		in.Unreachable = s.unreachable
		in.Unstable = s.unreachable
		in.Unverified = s.unreachable
		return in
	}
	in.Unstable = s.mayRestart()
	in.Unverified = s.nodeReady()
	if s.runningVersion() != s.record.Version {
		in.Unverified = wait("Waiting for the Node to report K3s %s", s.record.Version)
	}
	return in
}

// mayRestart returns an error if K3s must not be restarted with the Machine's version now. The Node must have been read.
func (s *scope) mayRestart() *refusal.Error {
	if blocked := cmp.Or(s.inPlacePossible(), s.settingsFitVersion(), s.serversUpgraded(), s.noOtherOperation(), s.nodeReady()); blocked != nil {
		return blocked
	}
	if collections.IsUnhealthyAndOwnerRemediated(s.machine) {
		return wait("Waiting for the unhealthy Machine to be remediated")
	}
	return nil
}

// inPlacePossible repeats the checks of [Hooks] with the Machine's own objects. Cluster API caches the hook's response, and a worker
// can differ from its MachineSet.
func (s *scope) inPlacePossible() *refusal.Error {
	wanted := s.machine.Spec.Version
	cause := ""
	switch _, err := k3s.ParseVersion(wanted); {
	case err != nil:
		cause = err.Error()
	case ptr.Deref(s.config.Spec.Install.AirGapped, false):
		cause = "install.airGapped is set"
	case speccheck.Downgrades(s.runningVersion(), wanted):
		cause = "K3s cannot be downgraded to " + wanted
	default:
		return nil
	}
	return refusal.New(controlplanev1.ReplacementRequiredReason, "Machine %s cannot be updated in place, and still runs K3s %s: %s. Change "+
		"the MachineDeployment's version, or delete the Machine so that it is replaced", s.machine.Name, s.runningVersion(), cause)
}

// settingsFitVersion returns an error if the new version would not start with the worker's settings.
func (s *scope) settingsFitVersion() *refusal.Error {
	result := speccheck.Upgrade(s.runningVersion(), s.machine.Spec.Version, func(version string) speccheck.Result {
		return speccheck.Worker(&s.config.Spec, s.dropIns, version, &s.controlPlane.Spec.KThreesConfigSpec)
	})
	if len(result.Errors) == 0 {
		return nil
	}
	return refusal.New(controlplanev1.ReplacementRequiredReason, "Machine %s cannot be updated in place, and still runs K3s %s: %s. "+
		"Give the MachineDeployment a corrected KThreesConfigTemplate, which replaces the Machine", s.machine.Name, s.runningVersion(), result.Errors[0])
}

// serversUpgraded returns an error if the worker would be newer than a server. status.version is the lowest version of the servers,
// and does not show an update that can still be rolled back.
func (s *scope) serversUpgraded() *refusal.Error {
	wanted := s.machine.Spec.Version
	switch requested, settled := s.controlPlane.Spec.Version, s.controlPlane.Status.Version; {
	case k3s.Compare(requested, wanted) < 0:
		return wait("Waiting for the control plane to be upgraded from K3s %s to %s, because a worker must not be newer than the servers", requested, wanted)
	case k3s.Compare(settled, wanted) < 0:
		return wait("Waiting for all servers to run K3s %s or later", wanted)
	}
	return nil
}

// noOtherOperation returns an error while an operation of the control plane excludes the update.
func (s *scope) noOtherOperation() *refusal.Error {
	annotations := s.controlPlane.Annotations
	record, _ := initialization.RecordOf(s.controlPlane)
	progress := map[operation.Kind]operation.Progress{
		operation.Restore:       operation.StageIf(record != nil && record.Restores(), operation.Critical),
		operation.TokenRotation: {Stage: operation.RotationStage(rotation.Parse(annotations[controlplanev1.TokenRotationAnnotation]).Phase)},
		operation.ServerUpdate:  inplace.Parse(annotations[controlplanev1.InPlaceUpdateAnnotation]).Progress(s.now),
	}
	return operation.Cluster{
		OneServer: ptr.Deref(s.controlPlane.Status.Replicas, 0) <= 1, Progress: func(kind operation.Kind) operation.Progress { return progress[kind] },
	}.MayStart(operation.WorkerUpdate)
}

func (s *scope) nodeReady() *refusal.Error {
	if k3s.NodeReady(s.node) != metav1.ConditionTrue {
		return wait("Waiting for Node %s to become ready", s.node.Name)
	}
	return nil
}

func wait(format string, args ...any) *refusal.Error {
	return refusal.Wait(controlplanev1.UpdatingReason, format, args...)
}
