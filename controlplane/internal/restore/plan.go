package restore

import (
	"cmp"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/hostpool"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// These reasons identify a wait of a restore in logs and tests. They are not used as condition reasons.
const (
	PreviousServersReason = "PreviousServersPresent"
	SilentEndpointReason  = "EndpointSilent"
	UnverifiedReason      = "RestoreUnverified"
)

// Plan is what a reconcile does for the restore.
type Plan struct {
	// Exclusive is true if the restore blocks all other changes, such as scaling. The caller must then poll, because the endpoint
	// cannot be watched, and some servers keep running for a while after their Machines are deleted.
	Exclusive bool

	// Record must be saved before the rest of the plan is carried out. It is nil if the initialization record is unchanged.
	Record *initialization.Record

	// EndReinit is true if the k3s-allow-init annotation must be removed when Record is saved.
	EndReinit bool

	// UploadCAs is true if the current CAs must be uploaded to K3s before Record is saved.
	UploadCAs bool

	// Create is the server that restores the snapshot, or nil. It has no failure domain yet.
	Create *machines.Creation

	// Discard lists the Machines to delete without draining their Nodes or removing their etcd members.
	Discard []*clusterv1.Machine

	// DeleteNodes lists the stale Nodes that the snapshot has brought back.
	DeleteNodes []*corev1.Node

	// HostChecks lists the checks of existing hosts on which the step depends. The caller must request their logins.
	HostChecks []hostpool.Verdict

	// Waits lists the reasons why the restore cannot continue, in the order in which they are reported.
	Waits []*refusal.Error
}

// planner builds a Plan.
type planner struct {
	*Input
	plan Plan
}

// Decide returns the next step of a restore, if one is requested or in progress.
func Decide(in *Input) Plan {
	p := &planner{Input: in, plan: Plan{Exclusive: true}}
	switch in.phaseToPlan() {
	case Idle:
		p.plan.Exclusive = p.planRequest()
	case Trial, Restoring, Canceling:
		p.planRestoredServer()
	case EndingTrial:
		p.planEndOfTrial()
	case CleaningUp:
		p.planCleanup()
	}
	return p.plan
}

// phaseToPlan returns the recorded phase, unless the user has since withdrawn the consent to a trial or made a newer request.
func (in *Input) phaseToPlan() Phase {
	phase := PhaseOf(in.Record)

	// A newer request takes over a restore while no server responds, and a trial once its servers are deleted.
	superseded := in.Requested != nil && !in.EndpointResponds
	trialSuperseded := in.Requested != nil && len(in.Machines) == 0
	switch {
	case phase == EndingTrial && in.whyCancelTrial() != "":
		return Canceling
	case phase == EndingTrial && !trialSuperseded:
		return EndingTrial
	case superseded:
		return Idle
	case phase == EndingTrial:
		// The newer request cannot take over yet, because a server still responds.
		return serverPhase(in.Record)
	}
	return phase
}

// waitFor adds the non-nil errors to the plan. It returns true if there are any.
func (p *planner) waitFor(results ...*refusal.Error) (blocked bool) {
	failures := failed(results...)
	p.plan.Waits = append(p.plan.Waits, failures...)
	return len(failures) > 0
}

// checkHosts adds checks of existing hosts to the plan, and returns the first error. It causes logins to those hosts, so call it after
// the other checks have passed.
func (p *planner) checkHosts(verdicts ...hostpool.Verdict) (blocked *refusal.Error) {
	p.plan.HostChecks = append(p.plan.HostChecks, verdicts...)
	for _, verdict := range verdicts {
		blocked = cmp.Or(blocked, verdict.Err)
	}
	return blocked
}

// draftRecord returns a copy of the initialization record for the caller to modify. The copy shares its maps and slices with the
// original.
func (p *planner) draftRecord() *initialization.Record {
	draft := *p.Record
	if draft.Restore != nil {
		draft.Restore = new(*draft.Restore)
	}
	return &draft
}
