package rotation

import (
	"cmp"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/operation"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// These are the name prefixes of the etcd snapshots that a rotation saves.
const (
	SnapshotBefore = "before-token-rotation"
	SnapshotAfter  = "after-token-rotation"
)

// Request is what decides whether a rotation is due.
type Request struct {
	Now time.Time

	// Enabled is the state of the feature gate.
	Enabled bool

	// After is spec.rollout.rotateTokensAfter, or zero.
	After time.Time

	// Cluster is the name of the Cluster, and ClusterCreatedAt is the creation time of its first tokens.
	Cluster          string
	ClusterCreatedAt time.Time

	// Unsupported says why the spec rules out a rotation, or is empty.
	Unsupported string

	// Declared is true if spec.suppliedSecrets lists the token.
	Declared bool

	Record  Record
	Secrets *Secrets
}

// Input is the input of [Decide]. Each [*refusal.Error] is nil if the condition does not apply.
type Input struct {
	Request

	// Servers are the cluster's servers, sorted by name, after [Observe].
	Servers []Server
	Results Results

	// ServerCA is the CA bundle whose hash is part of a server's token.
	ServerCA []byte

	// Unreachable says why the cluster cannot be changed at all.
	Unreachable *refusal.Error

	// Unstable says why a rotation cannot start, such as a rollout.
	Unstable *refusal.Error

	// Unknown describes a running server that is not in Servers, and so cannot be given the new token.
	Unknown *refusal.Error

	// Joining describes workers that have the previous token in their bootstrap data, and have not joined yet.
	Joining *refusal.Error

	// Replacing describes a server that must be replaced, which is impossible until the rotation ends.
	Replacing *refusal.Error

	// Stranded is true if no server is left that the operator can reach, so that only a new server can bring the cluster back.
	Stranded bool

	// Verified is true if machines may join with the current token.
	Verified bool

	// Snapshot returns nil once an etcd snapshot with the given name prefix exists, or if none is needed. Otherwise it arranges for
	// one to be saved. SnapshotFailed is true if the last attempt failed.
	Snapshot       func(name string) *refusal.Error
	SnapshotFailed bool

	// AwaitsSnapshot is true while the snapshot before a rotation has been requested and is missing. Servers are not observed then.
	AwaitsSnapshot bool

	// MayRestart returns nil if K3s may be restarted on the named server now.
	MayRestart func(server string) *refusal.Error

	Restore Restore
}

// Plan is what a reconcile does for the rotation.
type Plan struct {
	// Record must be saved before the steps run. It is nil if the record is unchanged.
	Record *Record
	Steps  []Step

	// Wait says what the rotation is waiting for, or is empty.
	Wait string

	// RequeueAfter is the time until the next reconcile, or zero if a watch event will start it.
	RequeueAfter time.Duration
}

// createdAt returns when the current token was created.
func (r *Request) createdAt() time.Time {
	return r.Record.createdAt(r.Secrets.Current.Hash(), r.ClusterCreatedAt)
}

// requested reports whether the spec asks for newer tokens than the current ones.
func (r *Request) requested() bool {
	return operation.RotationDue(r.After, r.createdAt(), r.Now)
}

// refusal returns why a requested rotation cannot be performed, or "".
func (r *Request) refusal() string {
	switch {
	case !r.Enabled:
		return "spec.rollout.rotateTokensAfter has no effect, because the feature gate TokenRotation is disabled. " +
			"Enable the gate in the control plane provider, or remove the field. " +
			"See https://github.com/capk3s/capk3s/blob/main/docs/installation.md#enable-alpha-features"
	case r.Unsupported != "":
		return r.Unsupported
	case r.Secrets.UserSupplied():
		return operation.UserSuppliedToken(token.SecretName(r.Cluster))
	case r.Declared:
		return "The operator generates no token, because spec.suppliedSecrets lists Token. Remove that entry, or rotate the token manually. " +
			"See https://github.com/capk3s/capk3s/blob/main/docs/join-token.md#rotate-the-token-manually"
	case r.Record.Phase == refused && r.Record.RequestedAt.Time.Equal(r.After):
		return r.Record.Message + ". To try again, set spec.rollout.rotateTokensAfter to the current time"
	}
	return ""
}

// NeedsServers reports whether [Decide] will look at the servers.
func (r *Request) NeedsServers() bool {
	mayStart := r.requested() && r.refusal() == ""
	return r.Record.Active() || mayStart
}

// Status returns the token status. wait is [Plan.Wait].
func (r *Request) Status(wait string) controlplanev1.TokenStatus {
	rotation := controlplanev1.TokenRotationStatus{RequestedAt: r.Record.RequestedAt, Phase: r.Record.Phase, Message: r.Record.Message}
	switch {
	case r.Record.Active():
		rotation.Message = cmp.Or(wait, rotation.Message)
	case r.requested() && r.refusal() != "":
		rotation = controlplanev1.TokenRotationStatus{RequestedAt: metav1.NewTime(r.After), Phase: refused, Message: r.refusal()}
	case r.requested():
		rotation = controlplanev1.TokenRotationStatus{RequestedAt: metav1.NewTime(r.After), Phase: pending, Message: wait}
	case r.Record.Phase == refused:
		// The user has withdrawn the refused request, so it no longer needs attention.
		rotation.Phase = canceled
	}
	return controlplanev1.TokenStatus{CreatedAt: metav1.NewTime(r.createdAt()), Rotation: rotation}
}

// planner builds a Plan. It changes its copy of the record, and [Decide] adds that copy to the plan if it differs.
type planner struct {
	Input
	plan Plan

	// previous and next are the recorded tokens. Either is nil if no copy is left.
	previous, next *token.Token
}

// Decide returns the next change of a rotation, if one is running or due.
func Decide(in Input) Plan {
	p := &planner{Input: in, previous: in.Secrets.find(in.Record.Previous), next: in.Secrets.find(in.Record.Next)}
	if !p.planRestore() {
		p.planPhase()
	}
	if p.Record != in.Record {
		// The serial is based on the time, so that it keeps increasing even if the record was lost.
		p.Record.Serial = max(in.Record.Serial+1, in.Now.Unix())
		p.Record.Since = p.timestamp()
		p.plan.Record = &p.Record
	}
	switch {
	case p.Record.Active():
		// Nothing that a rotation waits for has a watch. Poll less often the longer nothing changes.
		p.plan.RequeueAfter = min(max(in.Now.Sub(p.Record.Since.Time)/60, time.Second), slowPoll)
	case p.NeedsServers() || p.Record.SwitchedFrom != "":
		p.plan.RequeueAfter = cmp.Or(p.plan.RequeueAfter, slowPoll)
	case in.After.After(in.Now):
		p.plan.RequeueAfter = in.After.Sub(in.Now) + time.Second
	}
	return p.plan
}

// slowPoll is the longest interval between two reconciles of a rotation that waits.
const slowPoll = 20 * time.Second

func (p *planner) planPhase() {
	r := &p.Record
	switch {
	case !r.Active():
		p.planStart()
	case r.in(preparing, staging) && p.cancelCause() != "":
		p.cancel(p.cancelCause())
	case r.Phase == canceling:
		p.planCanceling()
	case p.Secrets.Err != nil:
		p.wait("Failed to update the token Secrets: %s", text.APIError(p.Secrets.Err))
	case r.Phase == preparing:
		p.planPreparing()
	case r.Phase == cleaningUp && p.Verified && p.Secrets.Current.Hash() != r.Next:
		p.enter(canceled, "The rotation ended early, because the token Secret was changed")
	default:
		p.planOnServers()
	}
}

// planOnServers plans the phases from staging to cleaning up, which need the new tokens and the servers.
func (p *planner) planOnServers() {
	r := &p.Record
	if p.waitForSecrets() {
		return
	}

	// A new server with the previous token could join etcd and then exit, which costs a sole server its quorum. With the new
	// token, it only waits until a server accepts that token.
	if p.Stranded && r.in(reencrypting, restarting, committing) {
		p.enter(cleaningUp, "")
		r.Stranded = true
		return
	}

	// An outage is expected while a sole server restarts.
	if p.Unreachable != nil && r.Restarting != "" && p.Now.Sub(r.Since.Time) < maxErrorDelay {
		p.wait("Waiting for Machine %s to restart K3s", r.Restarting)
		return
	}
	if p.waitForNewServer() || p.waitFor(p.Unreachable) || p.waitAfterFailure() {
		return
	}

	switch r.Phase {
	case staging:
		p.planStaging()
	case reencrypting:
		p.planReencrypting()
	case cleaningUp:
		p.planCleaningUp()
	default:
		p.planRestarting()
	}
}

// planStart starts a rotation that is due, or resumes one whose record was lost.
func (p *planner) planStart() {
	current := p.Secrets.Current
	found := p.Secrets.uncommitted()
	started := Record{
		RequestedAt: metav1.NewTime(p.After), Previous: current.Hash(), PreviousCreatedAt: metav1.NewTime(p.createdAt()), NextCreatedAt: p.timestamp(),
	}
	switch {
	case p.Secrets.Err != nil || p.Record.SwitchedFrom != "":
		p.wait("Waiting for Secret %s to be updated", token.SecretName(p.Cluster))
	case found != nil && current != nil && found.Hash() != p.Record.Next:
		// The datastore may already be encrypted with the next token, so only going forward is safe.
		started.Next = found.Hash()
		p.Record = started
		p.enter(reencrypting, "")
	case p.NeedsServers():
		if !p.waitBeforeStart() {
			p.Record = started
			p.enter(preparing, "")
		}
	}
}

// waitBeforeStart waits until the cluster is stable, its servers accept the current token, and a snapshot is saved.
func (p *planner) waitBeforeStart() bool {
	if p.waitFor(p.Unreachable, p.Unstable, p.Unknown, p.Joining) {
		return true
	}
	if serversObserved := !p.AwaitsSnapshot; serversObserved {
		if p.waitForServers() || p.waitForPreviousToken() {
			return true
		}
	}
	if p.waitFor(p.Snapshot(SnapshotBefore)) {
		if !p.SnapshotFailed {
			p.plan.RequeueAfter = time.Second
		}
		return true
	}
	return false
}

func (p *planner) planPreparing() {
	if next := p.Secrets.uncommitted(); next != nil {
		p.Record.Next = next.Hash()
		p.enter(staging, "")
	}
}

// cancelCause returns why a rotation that has not changed the datastore must be canceled, or "".
func (p *planner) cancelCause() string {
	nextLost := p.Record.Phase == staging && p.next == nil
	switch {
	case !p.Enabled:
		return "the feature gate TokenRotation was disabled"
	case !operation.RotationDue(p.After, p.Record.PreviousCreatedAt.Time, p.Now):
		return "spec.rollout.rotateTokensAfter no longer requests it"
	case p.Replacing != nil:
		return p.Replacing.Message
	case p.Secrets.Err != nil:
		return ""
	case p.Secrets.UserSupplied() || p.Secrets.Current.Hash() != p.Record.Previous || nextLost:
		return "Secret " + token.SecretName(p.Cluster) + " was lost or replaced"
	}
	return ""
}

func (p *planner) cancel(cause string) {
	message := "The rotation was canceled, because " + cause
	switch {
	case p.Record.Phase == staging:
		p.enter(canceling, message)
	case p.Secrets.Err != nil && p.Secrets.Current == nil:
		p.wait("Failed to read the token Secret: %s", text.APIError(p.Secrets.Err))
	default:
		// Record the generated token, if there is one, so that Sync discards it.
		p.Record.Next = p.Secrets.uncommitted().Hash()
		p.enter(canceled, message)
	}
}

// enter moves the record to a phase.
func (p *planner) enter(phase controlplanev1.TokenRotationPhase, message string) {
	r := &p.Record
	switch {
	case phase == reencrypting:
		r.ReencryptedFrom = cmp.Or(r.ReencryptedFrom, p.timestamp())
		r.ReencryptedUntil = metav1.Time{}
	case r.Phase == reencrypting:
		r.ReencryptedUntil = p.timestamp()
	}
	r.Stranded = r.Stranded && phase == r.Phase
	r.Phase = phase
	r.Message = message
	r.Restarting = ""
}

func (p *planner) timestamp() metav1.Time { return metav1.NewTime(p.Now.Truncate(time.Second)) }

// participants returns the servers whose tokens are rotated.
func (p *planner) participants() []Server {
	return slices.DeleteFunc(slices.Clone(p.Servers), func(s Server) bool { return s.Leaving })
}
