package controllers

import (
	"cmp"

	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/conditions"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/spec/speccheck"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// stall returns why the control plane cannot reach its spec without a change by the user, or nil. It reads the conditions of this
// reconcile. A missing Secret, template or role is not a stall, because the objects of a chart arrive in any order. Nor is a
// refused request, which can stay in the spec and would fail every later release.
func stall(s *scope, p *plan) *refusal.Error {
	return cmp.Or(invalidSpec(s), blockedVersion(p), stoppedUpdate(s, p))
}

// causeIf returns the reason and the message of a condition if it has the given reason, or nil.
func causeIf(s *scope, conditionType, reason string) *refusal.Error {
	if c := conditions.Get(s.ControlPlane, conditionType); c != nil && c.Reason == reason {
		return refusal.New(c.Reason, "%s", c.Message)
	}
	return nil
}

func invalidSpec(s *scope) *refusal.Error {
	valid := conditions.Get(s.ControlPlane, controlplanev1.SpecValidCondition)
	if valid == nil || valid.ObservedGeneration != s.ControlPlane.Generation {
		return nil // The validation of this spec has failed, and is retried.
	}
	noReplicas := ptr.Deref(s.ControlPlane.Spec.Replicas, 1) <= 0
	needsCorrection := valid.Reason == controlplanev1.SpecInvalidReason && !s.secretMayCorrectSpec()
	if noReplicas || needsCorrection {
		return refusal.New(valid.Reason, "%s", valid.Message)
	}
	return nil
}

// secretMayCorrectSpec reports whether the spec has errors only with the current content of its drop-in files from Secrets. A change of
// such a Secret is only polled, so the chart that corrects it would fail.
func (s *scope) secretMayCorrectSpec() bool {
	if len(s.dropIns) == 0 {
		return false
	}
	in := s.specInput(s.network())
	withSecrets := speccheck.Check(in)
	in.DropIns = nil
	return len(withSecrets.Errors) > 0 && len(speccheck.Check(in).Errors) == 0
}

// blockedVersion fails if the servers cannot change to spec.version, and no step in progress can alter that.
func blockedVersion(p *plan) *refusal.Error {
	for _, blocked := range p.waiting {
		if blocked.reason == versionReason && !blocked.normal {
			return refusal.New(controlplanev1.SpecInvalidReason, "%s", blocked.message)
		}
	}
	return nil
}

// stoppedUpdate fails if an in-place update is not allowed, or has failed and is not retried. A replacement in progress may still
// remove the Machine that stops the rollout.
func stoppedUpdate(s *scope, p *plan) *refusal.Error {
	if len(s.Deleting()) > 0 || p.remediating || p.restoring {
		return nil
	}
	switch reason := p.update.Status.Reason; reason {
	case controlplanev1.ReplacementRequiredReason, controlplanev1.InPlaceUpdatesDisabledReason:
		return causeIf(s, controlplanev1.UpdatingInPlaceCondition, reason)
	case controlplanev1.RolledBackReason, controlplanev1.UpdateFailedReason:
		if s.inPlace.record.Phase == inplace.Stopped {
			return causeIf(s, controlplanev1.UpdatingInPlaceCondition, reason)
		}
	}
	return nil
}
