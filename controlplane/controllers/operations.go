package controllers

import (
	"cmp"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// operations returns the state of the cluster's operations as the plan leaves it so far. Before the planners have run, use an empty
// plan.
func (p *plan) operations(s *scope) operation.Cluster {
	return operation.Cluster{OneServer: len(s.Machines) <= 1, Progress: func(kind operation.Kind) operation.Progress { return p.progress(s, kind) }}
}

// mayStart returns the first reason why an operation must not start: a different operation, or one of its own checks.
func (p *plan) mayStart(s *scope, kind operation.Kind, checks []check) *refusal.Error {
	return cmp.Or(p.operations(s).MayStart(kind), cmp.Or(failed(s, checks...)...))
}

func (p *plan) progress(s *scope, kind operation.Kind) operation.Progress {
	switch kind {
	case operation.Scaling:
		if deleting := waitingForDeletion(s.Deleting()); deleting != nil {
			return operation.Progress{Stage: operation.Running, Wait: deleting}
		}
		if len(s.Machines) != s.Replicas() {
			return due("Waiting for the control plane to scale to %d replicas", s.Replicas())
		}
	case operation.Rollout:
		if replaced := s.toReplace(); len(replaced) > 0 {
			return due("Waiting for the rollout to replace %s", text.Machines(replaced))
		}
	case operation.Remediation:
		if unhealthy := s.Unhealthy(); len(unhealthy) > 0 {
			recovery := refusal.New(machines.ServerNotReadyReason, "Waiting for %s to recover or be replaced", text.Machines(unhealthy))
			progress := operation.Progress{Stage: operation.Due, Wait: recovery}
			if p.remediating {
				progress.Stage = operation.Critical
			}
			return progress
		}
	case operation.Restore:
		return operation.StageIf(p.restoring, operation.Critical)
	case operation.CARotation:
		set := s.credentials.Certificates
		uploadPending := set != nil && set.Rotates(s.record.Certificates)
		return operation.StageIf(len(s.record.FormerCAs) > 0 || uploadPending, operation.Running)
	case operation.TokenRotation:
		return operation.Progress{Stage: operation.RotationStage(s.rotation.record.Phase), Wait: waitingForTokenRotation()}
	case operation.ServerUpdate:
		return s.updateProgress()
	case operation.WorkerUpdate:
		if wait := s.inPlace.workerRestarting; wait != nil {
			return operation.Progress{Stage: operation.Critical, Wait: wait}
		}
	}
	return operation.Progress{}
}

func (s *scope) updateProgress() operation.Progress {
	progress := s.inPlace.record.Progress(s.now)
	if s.Machines[s.inPlace.record.Machine] == nil {
		// The record of a Machine that no longer exists must not delay its replacement.
		progress.Stage = min(progress.Stage, operation.Running)
	}
	if progress.Stage == operation.Idle && s.ControlPlane.Spec.Rollout.Strategy.Type == controlplanev1.InPlace && len(s.outdated()) > len(s.toReplace()) {
		return due("Waiting for the rollout of %s", text.Machines(s.outdated()))
	}
	return progress
}

func due(format string, args ...any) operation.Progress {
	return operation.Progress{Stage: operation.Due, Wait: refusal.Wait(operation.WaitReason, format, args...)}
}

func waitingForTokenRotation() *refusal.Error {
	return refusal.Wait(operation.WaitReason, "Waiting for the token rotation to finish. See status.token.rotation")
}
