package controllers

import (
	"cmp"
	"time"

	corev1 "k8s.io/api/core/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/outdated"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// plan is everything that a reconcile writes, except the credentials and the status. It is complete before the first write.
type plan struct {
	// machineChange, remove, placeholder and snapshot are set only by the gate: see [plan.admit].
	machineChange

	// remove is an etcd member to remove through its Node, and placeholder is one that needs a placeholder Node for that.
	remove      *removal
	placeholder *k3s.Member

	// snapshot is the name prefix of a snapshot to save, or empty.
	snapshot string

	// record is the new initialization record, or nil if it does not change.
	record *initialization.Record

	// endReinit removes the annotation that allows a new initialization, because it was used or the cluster is running.
	endReinit bool

	// initialize is the Machine that gets the role to initialize the cluster.
	initialize *clusterv1.Machine

	// uploadCAs uploads the CAs in the Secrets to K3s. record is written only if the upload succeeds.
	uploadCAs bool

	// release are deleted Machines whose pre-terminate hook is no longer needed.
	release []*clusterv1.Machine

	// withdraw is a requested member removal that must be canceled.
	withdraw *removal

	// discard are Machines that a restore replaces. They are deleted without a drain or a member removal.
	discard []*clusterv1.Machine

	// deleteNodes are placeholder Nodes and stale Nodes to delete.
	deleteNodes []*corev1.Node

	// remediated removes the record of a remediation that is complete.
	remediated bool

	// refused is an unhealthy Machine that cannot be remediated now.
	refused *blockedRemediation

	// waiting lists the failed checks, for the conditions and events.
	waiting []blockedChange

	// requeueAfter is the time until the next reconcile, or zero if a watch event will start it.
	requeueAfter time.Duration
}

// change is a kind of change that a check can block. Its value is used in events.
type change string

const (
	scaleUp         change = "Scaling up"
	scaleDown       change = "Scaling down"
	removeMember    change = "Removing an etcd member"
	restoreSnapshot change = "Restoring"
)

// blockedChange is a change together with the check that blocks it.
type blockedChange struct {
	change          change
	reason, message string
}

const (
	// fastPoll is the interval for reading the etcd member list, which cannot be watched, while it is expected to change.
	fastPoll = 3 * time.Second

	// slowPoll is the interval for checking on a missing object or an unreachable cluster.
	slowPoll = 20 * time.Second
)

// decide plans a reconcile of a control plane that is not being deleted.
func decide(s *scope) plan {
	p := plan{}
	if planRestore(s, &p) {
		return p
	}
	planInitRole(s, &p)
	planEtcdRemoval(s, &p)
	planEtcdOrphans(s, &p)
	if !planRemediation(s, &p) {
		planReplicas(s, &p)
	}
	planCARotation(s, &p)
	planRecord(s, &p)
	planRequeue(s, &p)
	return p
}

// planRequeue schedules a reconcile for each awaited change that causes no watch event.
func planRequeue(s *scope, p *plan) {
	for _, retry := range s.retries {
		p.requeue(retry.Next.Sub(s.now))
	}
	for _, refused := range s.credentials.Refusals() {
		p.requeue(cmp.Or(refused.RetryAfter, slowPoll))
	}
	p.requeue(pollInterval(s))
	if len(p.waiting) > 0 && s.etcd().MissesHeartbeat() {
		// The Node watch ignores heartbeats.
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

// pollInterval returns how soon the template or the workload cluster must be read again, or zero if watches are sufficient.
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
		// The interval grows with the boot time, because the first server may never start.
		return min(max(s.now.Sub(s.record.Time.Time)/20, 2*time.Second), 30*time.Second)
	case s.workload.NodesErr != nil && !s.inGracePeriod():
		// The cluster cache starts a reconcile when it reconnects.
		return 0
	case len(failed(s, apiReachable, membersKnown, clusterUIDKnown)) > 0:
		return slowPoll
	case s.embeddedEtcd() && noMemberJoining(s) != nil:
		return fastPoll
	}
	return 0
}

// waitFor records the failed checks that block a change, and reports whether there are any. Nil entries are skipped.
func (p *plan) waitFor(c change, failures ...*refusal.Error) (blocked bool) {
	for _, failure := range failures {
		if failure != nil {
			p.waiting, blocked = append(p.waiting, blockedChange{change: c, reason: failure.Reason, message: failure.Message}), true
		}
	}
	return blocked
}

// requeue schedules a reconcile, unless an earlier one is scheduled already. It ignores a duration that is not positive.
func (p *plan) requeue(after time.Duration) {
	if after > 0 && (p.requeueAfter == 0 || after < p.requeueAfter) {
		p.requeueAfter = after
	}
}
