package workertoken

import (
	"fmt"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/conditions"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
)

const (
	// lifetime is how long a token is valid after it was created, extended or reopened.
	lifetime = 15 * time.Minute

	// extensionInterval is how often the token of a joining worker is extended.
	extensionInterval = 5 * time.Minute

	// maxExtensions limits the time to join to about two hours. Extensions are counted instead of elapsed time, so that a pause,
	// a move, an outage or the wait for a host does not use up the limit.
	maxExtensions = int(2 * time.Hour / extensionInterval)

	// maxWaits limits the time before a Machine has its provider ID to a week. Some providers set no ID if the bootstrap fails.
	maxWaits = int(7 * 24 * time.Hour / extensionInterval)

	// rejoinAdvice is for a worker whose machine lacks the service capk3s-unlock. The servers ignore a reopened token while K3s has
	// a valid certificate.
	rejoinAdvice = "If the worker does not rejoin within two minutes, remove agent/client-kubelet.crt from the machine's K3s data " +
		"directory and restart the service k3s-agent"
)

// state is the content of [bootstrapv1.JoinStateAnnotation].
type state struct {
	// Expires is the token's expiry in the workload cluster, or zero if the token was deleted there or never created. It is
	// recorded before the token is written, so after this time there is nothing to revoke.
	Expires time.Time `json:"expires,omitzero"`

	// Extensions counts how often Expires was set while waiting for the Node of a provisioned machine.
	Extensions int `json:"extensions,omitempty"`

	// Waits counts how often Expires was set before the Machine had a provider ID.
	Waits int `json:"waits,omitempty"`

	// Joined is true once the Machine has had a Node.
	Joined bool `json:"joined,omitempty"`

	// Fulfilled is the value that [bootstrapv1.ReopenJoinTokenAnnotation] had when the Node joined. That request is ignored, so
	// that joining always revokes the token.
	Fulfilled string `json:"fulfilled,omitempty"`

	// NodeDeleted is true if the Node was deleted, and not by a restore. A later restore does not reopen the token.
	NodeDeleted bool `json:"nodeDeleted,omitempty"`

	// Restoring is true from the start of a restore until it is known whether the restored cluster has the Node.
	Restoring bool `json:"restoring,omitempty"`

	// RejoinUntil is the end of the time in which a worker may rejoin after a restore has removed its Node. Otherwise it is zero.
	RejoinUntil time.Time `json:"rejoinUntil,omitzero"`
}

// observe returns the state after recording whether the Machine has a Node.
func (s state) observe(machine *clusterv1.Machine) state {
	if !s.Joined && machine.Status.NodeRef.IsDefined() {
		s.Joined = true
		s.Fulfilled = machine.Annotations[bootstrapv1.ReopenJoinTokenAnnotation]
	}
	return s
}

// plan is the desired state of a token.
type plan struct {
	// state is the state to record. The token must be valid if and only if state.Expires is in the future.
	state state

	// outcome is reported once the workload cluster matches state.
	outcome outcome
}

// planToken decides until when the token of a Machine with bootstrap data must be valid.
func planToken(machine *clusterv1.Machine, s state, now time.Time) plan {
	if !machine.DeletionTimestamp.IsZero() {
		s.Expires = time.Time{}
		return plan{s, ready(bootstrapv1.JoinTokenRevokedReason, "Revoked the join token, because the Machine is being deleted")}
	}
	reopenAt, valid := reopenTime(machine, s)
	var reopenedUntil time.Time
	if end := reopenAt.Add(lifetime); !reopenAt.After(now) && end.After(now) {
		reopenedUntil = end
	}
	var p plan
	if s.Joined {
		p = planJoined(machine, s, reopenedUntil)
	} else {
		p = planJoining(machine, s, reopenedUntil, now)
	}
	if remaining := p.state.Expires.Sub(now); remaining > 0 {
		// Check a valid token regularly, because a snapshot restore can remove it.
		p.outcome.requeueWithin(min(remaining, extensionInterval))
	}
	if reopenAt.After(now) {
		p.outcome.requeueWithin(reopenAt.Sub(now))
	}
	if !valid {
		p.outcome = blocked(bootstrapv1.InvalidReopenTimeReason,
			"The join token was not reopened, because the annotation is not a time in RFC 3339 format. Remove it, or run: %s",
			reopenCommand(machine)).retryIn(p.outcome.requeueAfter)
	}
	return p
}

// planJoining plans the token of a Machine that has never had a Node. reopenedUntil is zero if the token is not reopened.
func planJoining(machine *clusterv1.Machine, s state, reopenedUntil, now time.Time) plan {
	// A Machine without a provider ID may be waiting for a host or for quota, which can take days.
	isProvisioned := machine.Spec.ProviderID != ""
	if s.mayExtend(isProvisioned) && !now.Before(nextExtension(s)) {
		s.Expires = now.Add(lifetime).UTC().Truncate(time.Second)
		if isProvisioned {
			s.Extensions++
		} else {
			s.Waits++
		}
	}
	if reopenedUntil.After(s.Expires) {
		s.Expires = reopenedUntil
	}
	if !s.Expires.After(now) {
		return plan{s, blocked(bootstrapv1.JoinTokenExpiredReason, "The join token has expired, because the Node did not join in time, or lacks its provider ID. "+
			"Delete the Machine so that it is replaced, or reopen the token for 15 minutes: %s", reopenCommand(machine))}
	}
	result := ready(bootstrapv1.JoinTokenValidReason, "The join token is valid, and will be revoked when the Node has joined")
	if s.mayExtend(isProvisioned) {
		result.requeueWithin(nextExtension(s).Sub(now))
	}
	return plan{s, result}
}

func (s state) mayExtend(isProvisioned bool) bool {
	return s.Extensions < maxExtensions && (isProvisioned || s.Waits < maxWaits)
}

func nextExtension(s state) time.Time { return s.Expires.Add(extensionInterval - lifetime) }

// planJoined plans the token of a Machine that has had a Node. reopenedUntil is zero if the token is not reopened.
func planJoined(machine *clusterv1.Machine, s state, reopenedUntil time.Time) plan {
	s.Expires = reopenedUntil
	switch {
	case s.RejoinUntil.After(reopenedUntil):
		s.Expires = s.RejoinUntil
		// Poll, because no watch reports a Node that lacks its provider ID.
		return plan{s, ready(bootstrapv1.JoinTokenValidReason, "Reopened the join token until %s, because a snapshot restore removed the Node. %s",
			s.Expires.Format(time.RFC3339), rejoinAdvice).retryIn(retryInterval)}
	case !reopenedUntil.IsZero():
		return plan{s, ready(bootstrapv1.JoinTokenValidReason, "Reopened the join token until %s. %s", reopenedUntil.Format(time.RFC3339), rejoinAdvice)}
	case s.Restoring && nodeIsDeleted(machine):
		return plan{s, waiting(bootstrapv1.WaitingForWorkloadClusterReason, "Waiting for the snapshot restore to complete, to reopen the join token")}
	case nodeIsDeleted(machine):
		return plan{s, blocked(bootstrapv1.WorkerLockedOutReason, "The worker cannot rejoin, because its Node was deleted and its join token "+
			"is revoked. Delete the Machine so that it is replaced. To keep the machine instead, reopen the token: %s", reopenCommand(machine))}
	}
	return plan{s, ready(bootstrapv1.JoinTokenRevokedReason, "Revoked the join token, because the Node has joined. "+
		`If the K3s agent keeps logging "Node authorization rejected" or "not authorized", `+
		"see https://github.com/capk3s/capk3s/blob/main/docs/worker-tokens.md#locked-out-workers")}
}

// reopenTime returns the time in the Machine's reopen annotation, or zero if there is no open request. valid is false if the
// annotation cannot be parsed.
func reopenTime(machine *clusterv1.Machine, s state) (at time.Time, valid bool) {
	value := machine.Annotations[bootstrapv1.ReopenJoinTokenAnnotation]
	if value == "" || value == s.Fulfilled {
		return time.Time{}, true
	}
	at, err := time.Parse(time.RFC3339, value)
	return at.UTC().Truncate(time.Second), err == nil
}

// needsToken reports whether a worker without a join Secret is unable to join or rejoin.
func needsToken(machine *clusterv1.Machine, now time.Time) bool {
	reopenAt, _ := reopenTime(machine, state{})
	return !machine.Status.NodeRef.IsDefined() || nodeIsDeleted(machine) || reopenAt.Add(lifetime).After(now)
}

func nodeIsDeleted(machine *clusterv1.Machine) bool {
	return conditions.GetReason(machine, clusterv1.MachineNodeReadyCondition) == clusterv1.MachineNodeDeletedReason
}

func reopenCommand(machine *clusterv1.Machine) string {
	return fmt.Sprintf("kubectl annotate --overwrite -n %s machine %s %s=$(date -u +%%FT%%TZ)",
		machine.Namespace, machine.Name, bootstrapv1.ReopenJoinTokenAnnotation)
}

// outcome is the result of a reconcile: the Machine's JoinTokenReady condition and the time of the next reconcile. The zero value
// removes the condition.
type outcome struct {
	status          metav1.ConditionStatus
	reason, message string

	// warning is true if the user must act.
	warning bool

	// requeueAfter is zero if a watch triggers the next reconcile.
	requeueAfter time.Duration
}

func ready(reason, format string, args ...any) outcome {
	return outcome{status: metav1.ConditionTrue, reason: reason, message: fmt.Sprintf(format, args...)}
}

func waiting(reason, format string, args ...any) outcome {
	return outcome{status: metav1.ConditionFalse, reason: reason, message: fmt.Sprintf(format, args...)}
}

func blocked(reason, format string, args ...any) outcome {
	o := waiting(reason, format, args...)
	o.warning = true
	return o
}

func (o outcome) retryIn(delay time.Duration) outcome {
	o.requeueAfter = delay
	return o
}

// requeueWithin shortens the delay before the next reconcile to at most limit.
func (o *outcome) requeueWithin(limit time.Duration) {
	if o.requeueAfter == 0 || limit < o.requeueAfter {
		o.requeueAfter = limit
	}
}
