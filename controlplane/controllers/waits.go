package controllers

import (
	"context"
	"fmt"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	ctrl "sigs.k8s.io/controller-runtime"

	"github.com/capk3s/capk3s/pkg/refusal"
)

// blockedChange is a change together with the check that blocks it.
type blockedChange struct {
	change          change
	reason, message string

	// normal is the check's [refusal.Error.Waiting]. It alone decides whether the user gets a warning.
	normal bool
}

func (b blockedChange) sameAs(other blockedChange) bool {
	return b.change == other.change && b.reason == other.reason && b.message == other.message
}

// waitFor adds the non-nil errors to the plan as reasons why an operation is blocked. It returns true if there are any.
func (p *plan) waitFor(c change, failures ...*refusal.Error) (blocked bool) {
	for _, failure := range failures {
		if failure == nil {
			continue
		}
		blocked = true
		wait := blockedChange{change: c, reason: failure.Reason, message: failure.Message, normal: failure.Waiting}
		if !slices.ContainsFunc(p.waiting, wait.sameAs) {
			p.waiting = append(p.waiting, wait)
		}
	}
	return blocked
}

// markNormalWaits marks the failures that a step in progress explains. A check cannot know that: a Node that is not ready is normal
// while a server starts, and a fault otherwise.
func (p *plan) markNormalWaits(s *scope) {
	if len(p.waiting) == 0 {
		return
	}
	starting := len(s.Machines) == 0 || len(s.Machines.Filter(s.etcd().IsStarting)) > 0
	stepInProgress := starting || len(s.Deleting()) > 0 || p.snapshot != ""
	for i, blocked := range p.waiting {
		if stepInProgress || blocked.change == removeMember {
			p.waiting[i].normal = true
		}
	}
}

// reportWaits records a warning event for checks that have newly failed. A normal wait gets a log line instead.
func (r *Reconciler) reportWaits(ctx context.Context, s *scope, p *plan) {
	var warnings []string
	for _, blocked := range p.waiting {
		switch {
		case slices.ContainsFunc(s.memory.waiting, blocked.sameAs):
		case blocked.normal:
			ctrl.LoggerFrom(ctx).V(4).Info("Waiting for a preflight check to pass", "change", blocked.change, "reason", blocked.reason, "message", blocked.message)
		default:
			warnings = append(warnings, fmt.Sprintf("%s is blocked: %s", blocked.change, blocked.message))
		}
	}
	s.memory.waiting = p.waiting
	if len(warnings) > 0 {
		r.event(s, corev1.EventTypeWarning, "ControlPlaneUnhealthy", "Wait", "%s", strings.Join(warnings, ". "))
	}
}
