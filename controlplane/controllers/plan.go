package controllers

import (
	"cmp"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/controlplane/internal/rotation"
	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/outdated"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// plan is everything that a reconcile writes, except the credentials and the status. It is complete before the first write.
type plan struct {
	// machineChange is the planned creation, deletion or remediation of a Machine. Set it only through [plan.admit], which
	// protects the etcd quorum.
	machineChange

	// remove is the planned removal of an etcd member that has a Node, or nil. K3s removes the member when the operator annotates
	// that Node. Set this field only through [plan.admit].
	remove *removal

	// placeholder is set if the etcd member to remove has no Node. K3s reads removal requests from Node annotations, so the
	// operator creates a placeholder Node for this member. Set this field only through the quorum check in [plan.admit].
	placeholder *k3s.Member

	// snapshot is the name prefix of a snapshot to save, or empty. snapshotOn is the server that saves it, or nil for any.
	snapshot   string
	snapshotOn *clusterv1.Machine

	// disrupts is true if [plan.admit] has allowed a step, which then relies on the probes of the etcd members.
	disrupts bool

	// record is the new value of the initialization record annotation, or nil to leave it unchanged.
	record *initialization.Record

	// rotation is the next step of the token rotation.
	rotation rotation.Plan

	// update is the next step of the in-place update.
	update inplace.Plan

	// prefetch is the Machine that is updated next and should pull its task image now, or nil.
	prefetch *clusterv1.Machine

	// restoring is true if a restore is in progress, and remediating if an unhealthy Machine is about to be deleted.
	restoring, remediating bool

	// endRetry is true if the annotation that retries a failed in-place update must be removed.
	endRetry bool

	// endReinit is true if the k3s-allow-init annotation, which permits one re-initialization of the cluster, must be removed.
	endReinit bool

	// initialize is the Machine that is selected to initialize the cluster, or nil.
	initialize *clusterv1.Machine

	// uploadCAs is true if the CAs in the Secrets must be uploaded to K3s. [plan.record] then lists these CAs as in use, so it is
	// saved only if the upload succeeds.
	uploadCAs bool

	// endsCARotation is true if [plan.record] completes a CA rotation.
	endsCARotation bool

	// release is the list of Machines whose pre-terminate hook can now be removed. All of these Machines are being deleted.
	release []*clusterv1.Machine

	// lastTasks lists the node tasks to run on deleted servers.
	lastTasks []lastTask

	retirement

	// withheld holds the reason for each server that is not deleted because of its local volumes, by the name of its Machine.
	withheld map[string]*refusal.Error

	// withdraw is a pending etcd member removal to cancel, or nil.
	withdraw *removal

	// discard lists the Machines that a restore replaces. They are deleted without draining their Nodes or removing their etcd
	// members.
	discard []*clusterv1.Machine

	// deleteNodes lists the Nodes to delete: stale Nodes after a restore or a Machine's deletion, and placeholder Nodes that were
	// created to remove an etcd member.
	deleteNodes []*corev1.Node

	// logins lists the existing hosts that the infrastructure provider must check before a server is deleted.
	logins []*infrav1.KThreesSSHHost

	// remediated is true if the pending remediation is complete, so that its annotation can be removed from the control plane.
	remediated bool

	// refused describes an unhealthy Machine that cannot be remediated now, and the reason. It is nil if there is none.
	refused *blockedRemediation

	// waiting lists the preflight checks that failed. They are reported in conditions and events.
	waiting []blockedChange

	// requeueAfter is the time until the next reconcile, or zero if a watch event will start it.
	requeueAfter time.Duration
}

// change names an operation that a failed check can block, such as scaling up. The value appears in event messages.
type change string

const (
	scaleUp         change = "Scaling up"
	scaleDown       change = "Scaling down"
	removeMember    change = "Removing an etcd member"
	restoreSnapshot change = "Restoring"
	updateInPlace   change = "Updating in place"
)

const (
	// nextStep replaces Cluster API's minimum of one second between reconciles for burstTime after a step of an operation.
	nextStep  = 100 * time.Millisecond
	burstTime = 10 * time.Second

	// removalPoll replaces fastPoll just after a request to remove an etcd member. A server that removes its own member cannot
	// update its Node afterwards, so no watch event reports the removal.
	removalPoll = 500 * time.Millisecond

	// fastPoll is the interval for reading the etcd member list, which cannot be watched, while it is expected to change.
	fastPoll = 3 * time.Second

	// slowPoll is the requeue interval while waiting for something that has no watch, such as a missing template.
	slowPoll = 20 * time.Second
)

// decide returns the changes to make in this reconcile. It is not called for a control plane that is being deleted.
//
// The planners run in the order of their precedence, and each sees the plan so far. Package operation decides which must wait.
func decide(s *scope) plan {
	p := plan{}
	planRetirement(s, &p)
	if p.restoring = planRestore(s, &p); p.restoring {
		planInPlaceUpdate(s, &p)
		planTokenRotation(s, &p)
		p.markNormalWaits(s)
		return p
	}
	planInitRole(s, &p)
	planEtcdRemoval(s, &p)
	planEtcdOrphans(s, &p)
	planLeftoverNodes(s, &p)
	if p.remediating = planRemediation(s, &p); !p.remediating {
		planReplicas(s, &p)
	}
	planCARotation(s, &p)
	planRecord(s, &p)
	planInPlaceUpdate(s, &p)
	planTokenRotation(s, &p)
	planRequeue(s, &p)
	p.markNormalWaits(s)
	return p
}

// planRequeue schedules the next reconcile for things that trigger no watch event, such as a retry or a deadline.
func planRequeue(s *scope, p *plan) {
	for _, retry := range s.retries {
		p.requeue(retry.Next.Sub(s.now))
	}
	for _, refused := range s.credentials.Refusals() {
		p.requeue(cmp.Or(refused.RetryAfter, slowPoll))
	}
	invalidDropIn := len(s.dropIns) > 0 && specAccepted(s) != nil
	if bootstrapDataRenders(s) != nil || invalidDropIn {
		// The user's Secrets are not watched.
		p.requeue(slowPoll)
	}
	p.requeue(pollInterval(s))
	p.requeue(healthInterval(s, p))
	p.requeue(s.etcdGraceLeft())
	p.requeue(s.availableGraceLeft())
	if len(p.waiting) > 0 && s.etcd().MissesHeartbeat() {
		// Poll for the missing etcd heartbeat, because the Node watch does not trigger on heartbeats.
		p.requeue(slowPoll)
	}
	// One second is added because times in API objects are truncated to whole seconds.
	at := func(t time.Time) { p.requeue(t.Sub(s.now) + time.Second) }
	at(s.ControlPlane.Spec.Rollout.After.Time)
	at(s.ControlPlane.Spec.Rollout.RotateCAsAfter.Time)
	for _, machine := range s.Active() {
		at(outdated.RenewalTime(&s.ControlPlane.Spec, machine))
	}
}

// pollInterval returns the requeue interval for state that cannot be watched, such as the infrastructure template or the etcd
// member list. It returns zero if no polling is needed.
func pollInterval(s *scope) time.Duration {
	switch {
	case s.Template == nil:
		// The template is not watched, because its kind is not known in advance.
		return slowPoll
	case len(s.Machines) == 0 && s.foundRunningServer():
		return slowPoll
	case len(s.Machines) == 0:
		return 0
	case !s.initialized():
		// Poll less often the longer the first server has been booting, because it may never start.
		return min(max(s.now.Sub(s.record.Time.Time)/20, 2*time.Second), 30*time.Second)
	case s.workload.NodesErr != nil && !s.inGracePeriod():
		// No polling is needed, because the cluster cache triggers a reconcile when it reconnects.
		return 0
	case len(failed(s, apiReachable, membersKnown, clusterUIDKnown)) > 0:
		return slowPoll
	case s.embeddedEtcd() && noMemberJoining(s) != nil:
		return fastPoll
	}
	return 0
}

// recordStep records whether carrying out the plan has completed a step of an operation. It requeues the plan if no watch event
// follows that step.
func (p *plan) recordStep(memory *clusterState, now time.Time) {
	rotationAdvanced := p.rotation.Record != nil || slices.ContainsFunc(p.rotation.Steps, memory.rotationResults.Succeeded)
	updateTaskSucceeded := p.update.Action != "" && memory.updateResult.State == nodetask.Succeeded
	switch {
	case rotationAdvanced || p.update.Record != nil || updateTaskSucceeded:
		memory.lastStep = now
		p.requeue(nextStep)
	case len(p.lastTasks) > 0, p.remove != nil, len(p.release) > 0:
		memory.lastStep = now
	}
}

// requeue schedules the next reconcile after the given duration, unless an earlier one is already scheduled. Zero and negative
// durations are ignored.
func (p *plan) requeue(after time.Duration) {
	earliest := p.requeueAfter == 0 || after < p.requeueAfter
	if after > 0 && earliest {
		p.requeueAfter = after
	}
}
