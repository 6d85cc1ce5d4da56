package inplace

import (
	"cmp"
	"fmt"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backoff"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/internal/nodetask/updatetask"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/refusal"
)

const (
	// maxErrors is how many errors in a row end an action that can be given up: the staging and the cleanup.
	maxErrors = 3

	// errorDelay is the delay after each of those errors.
	errorDelay = 3 * time.Second

	// startWindow is how long after the beginning of its phase a switch may start. The host needs the remaining time until
	// [Record.Deadline], after which other servers may be disrupted.
	startWindow = time.Minute

	// cleanupTimeout is how long the cleanup is tried. The next update of the host removes any files that are left.
	cleanupTimeout = 10 * time.Minute
)

// refusalBackoff delays the retry of a refused update.
var refusalBackoff = backoff.Policy{First: 10 * time.Second, Limit: 10 * time.Minute, Factor: 2}

// Input is what [Decide] knows about an update and its cluster. Each error is nil if its check passes.
type Input struct {
	Now    time.Time
	Record Record

	// Result is the result of the last action. It may be zero, or belong to a different phase.
	Result Result

	// Wanted is true if the spec still requests this update, and no other change takes precedence.
	Wanted bool

	// Unreachable says why the operator cannot run a task on the host. Reconnecting is true if the cause may pass in a moment.
	Unreachable  *refusal.Error
	Reconnecting bool

	// Unstable says why K3s must not be stopped now.
	Unstable *refusal.Error

	// Snapshot returns an error until an etcd snapshot exists. It is called only when nothing else delays the switch. It may be nil.
	Snapshot func() *refusal.Error

	// Unprotected says why the Machine could still be remediated during the switch.
	Unprotected *refusal.Error

	// Unverified says why the Node is not known to be healthy with the new version.
	Unverified *refusal.Error

	// Misreported is true while the Machine's status shows a version that the host has rolled back.
	Misreported bool

	// Deleted is true if the Machine is being deleted. Its update is not verified, because that would delay its replacement.
	Deleted bool

	// Committed is true if the Machine and its KThreesConfig reflect the update. Remaining then lists the fields that the update
	// should have applied, but for which the Machine is still outdated.
	Committed bool
	Remaining []string
}

// Plan is the next step of an update.
type Plan struct {
	// Record is the record to save before the action, or nil to keep the current one. The zero Record ends the update.
	Record *Record

	// Action is the action to run on the host, or empty.
	Action Action

	// Commit is true if the Machine and its KThreesConfig must be changed to reflect the record.
	Commit bool

	// Status describes the update. It is zero if the update has ended without a failure.
	Status Status

	// RequeueAfter is when to call Decide again, or zero if only a change of the input can continue the update.
	RequeueAfter time.Duration
}

// Begin returns the first step of an update. r describes the change, and needs no ID or phase. previous is the record of the last
// attempt, or zero.
func Begin(r, previous Record, now time.Time) Plan {
	r.ID = now.UTC().Format("20060102-150405-") + r.Target
	if previous.Machine == r.Machine && previous.Target == r.Target {
		r.Failure = previous.Failure
		r.Refusals = previous.Refusals
	}
	return Input{Now: now, Record: r, Wanted: true}.enter(Staging)
}

// RetryAt returns when a stopped update may begin again, or zero if the user must ask for that.
func (r Record) RetryAt() time.Time {
	if r.Failure.Reason != controlplanev1.UpdateRefusedReason {
		return time.Time{}
	}
	return r.Since.Add(refusalBackoff.Delay(r.Refusals))
}

// Decide returns the next step of the update in in.Record.
func Decide(in Input) Plan {
	if !in.Result.belongsTo(in.Record) {
		in.Result = Result{}
	}
	switch in.Record.Phase {
	case Staging:
		return in.stage()
	case Switching:
		return in.switchOver()
	case Verifying:
		return in.verify()
	case Committing:
		return in.commit()
	case CleaningUp:
		return in.cleanUp()
	}
	return Plan{Status: in.Record.Failure}
}

// enter returns the first step of a phase.
func (in Input) enter(phase Phase) Plan {
	in.Record.Phase = phase
	in.Record.Since = metav1.NewTime(in.Now.Truncate(time.Second))
	in.Result = Result{}
	p := Decide(in)
	p.Record = cmp.Or(p.Record, &in.Record)
	return p
}

func (in Input) stage() Plan {
	switch {
	case !in.Wanted:
		return in.cancel()
	case in.Result.State == nodetask.Failed:
		return in.refuse(in.Result.Message)
	case in.Result.Err != nil && in.Result.Errors >= maxErrors:
		return in.refuse(in.Result.Err.Error())
	case in.Result.State != nodetask.Succeeded:
		return in.run(Stage, "Waiting for the host to stage %s", in.Record.Describe())
	}
	refused := in.Record.Failure
	in.Record.Failure = Status{}
	blocked := cmp.Or(in.Unreachable, in.Unstable)
	if blocked == nil && in.Snapshot != nil {
		blocked = in.Snapshot()
	}
	if blocked == nil {
		return in.enter(Switching)
	}
	p := in.wait(blocked.Message)
	if refused != (Status{}) {
		p.Record = &in.Record
	}
	return p
}

func (in Input) switchOver() Plan {
	mayStart := in.Wanted && in.Unstable == nil && in.Now.Sub(in.Record.Since.Time) <= startWindow
	switch state := in.Result.State; {
	case state == nodetask.Succeeded:
		return in.enter(Verifying)
	case state == nodetask.Failed:
		return in.switchFailed()
	case state == nodetask.Absent && !in.Wanted:
		return in.cancel()
	case state == nodetask.Absent && !mayStart:
		return in.enter(Staging)
	case mayStart && in.Unprotected != nil:
		return in.wait(in.Unprotected.Message)
	case mayStart:
		return in.run(Switch, "Waiting for the host to start %s", in.Record.Describe())
	}
	// The checks fail while K3s restarts, but also if a different server failed before the host received the task. So only ask.
	return in.run(Poll, "Waiting for the host to start %s", in.Record.Describe())
}

// switchFailed records what the host runs after a failed switch.
func (in Input) switchFailed() Plan {
	r := &in.Record
	cause := sentence(in.Result.Message)
	switch in.Result.Reason {
	case updatetask.RolledBackReason:
		r.fail(controlplanev1.RolledBackReason, "Machine %s was rolled back, and runs %s. %s", r.Machine, r.describePrevious(), cause)
	case updatetask.RewoundReason:
		r.fail(controlplanev1.RolledBackReason, "Machine %s was rolled back, and runs %s. Its database was rewound, so all writes since K3s "+
			"stopped are lost. Restart K3s on the workers. %s", r.Machine, r.describePrevious(), cause)
	case updatetask.StartFailedReason:
		r.fail(controlplanev1.UpdateFailedReason, "Machine %s could not be rolled back, and has %s. %s", r.Machine, r.Describe(), cause)
		return in.enter(Committing)
	default:
		return in.refuse(cause)
	}
	return in.enter(CleaningUp)
}

func (in Input) verify() Plan {
	switch {
	case in.Deleted:
	case in.Result.State != nodetask.Succeeded:
		// Without the system images of the new release, K3s runs but no new Pod starts.
		return in.run(Inspect, "Waiting for a new Pod to start with %s", in.Record.Describe())
	case in.Unverified != nil:
		return in.wait(in.Unverified.Message)
	}
	in.Record.CertificatesExpiry = metav1.NewTime(in.Result.CertificatesExpiry)
	return in.enter(Committing)
}

func (in Input) commit() Plan {
	if !in.Committed {
		p := in.wait("Waiting for the Machine and its KThreesConfig to be updated")
		p.Commit = true
		return p
	}
	if r := &in.Record; len(in.Remaining) > 0 && r.Failure == (Status{}) {
		r.fail(controlplanev1.UpdateFailedReason, "Machine %s runs %s, but is still outdated because of %s. Check the host's clock, the "+
			"Machine's certificate expiry annotation, and any admission policy for KThreesConfigs.", r.Machine, r.Describe(), strings.Join(in.Remaining, ", "))
	}
	return in.enter(CleaningUp)
}

func (in Input) cleanUp() Plan {
	// The operator itself may have been down. It then waits for its connection, and the time limit begins again.
	elapsed := in.Now.Sub(in.Record.Since.Time)
	attempted := !in.Result.At.IsZero()
	hostLost := in.Unreachable != nil && !in.Reconnecting
	limitApplies := attempted || hostLost
	timedOut := elapsed > cleanupTimeout && limitApplies
	switch {
	case elapsed > cleanupTimeout/2 && !attempted && in.Unreachable == nil:
		return in.enter(CleaningUp)
	case !in.Result.ended() && in.Result.Errors < maxErrors && !timedOut:
		return in.run(Finish, "Waiting for the host to remove the files of the update")
	case in.Misreported:
		// Only the record keeps that version out of the control plane's status.
		return in.wait("Waiting for the Machine's status.nodeInfo to show K3s " + in.Record.From)
	case in.Record.Failure != Status{}:
		return in.enter(Stopped)
	}
	return Plan{Record: &Record{}, RequeueAfter: time.Second}
}

// cancel ends an update that has not stopped K3s.
func (in Input) cancel() Plan {
	in.Record.Failure = Status{}
	return in.enter(CleaningUp)
}

// refuse ends an attempt that failed before K3s was stopped.
func (in Input) refuse(cause string) Plan {
	r := &in.Record
	r.Refusals++
	r.fail(controlplanev1.UpdateRefusedReason, "Machine %s cannot be updated, and still runs %s. %s", r.Machine, r.describePrevious(), sentence(cause))
	return in.enter(CleaningUp)
}

func (r *Record) fail(reason, format string, args ...any) {
	r.Failure = Status{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// run plans an action, unless the host is unreachable or the action has just failed.
func (in Input) run(action Action, format string, args ...any) Plan {
	message := fmt.Sprintf(format, args...)
	overdue := in.Record.Started() && !in.Record.Exclusive(in.Now)
	// Errors are normal while K3s restarts, so they are reported only if the update is overdue or has not started.
	switch {
	case in.Record.Started() && !overdue:
	case in.Unreachable != nil:
		message += ". " + in.Unreachable.Message
	case in.Result.Err != nil:
		message += ". The last attempt failed: " + in.Result.Err.Error()
	}
	p := in.wait(message)
	attemptDue := in.Result.Err == nil || !in.Now.Before(in.Result.At.Add(errorDelay))
	if in.Unreachable == nil && attemptDue {
		p.Action = action
	}
	return p
}

// wait returns a plan that only reports what the update is waiting for. It polls less often the longer a phase lasts.
func (in Input) wait(message string) Plan {
	r := in.Record
	p := Plan{
		Status:       cmp.Or(r.Failure, Status{Reason: controlplanev1.UpdatingReason, Message: "Updating Machine " + r.Machine + ". " + message}),
		RequeueAfter: min(max(in.Now.Sub(r.Since.Time)/30, time.Second), 20*time.Second),
	}
	if r.Started() && !r.Exclusive(in.Now) && r.Failure == (Status{}) {
		has := "Its host has either " + r.Describe() + " or " + r.describePrevious()
		if r.Phase != Switching {
			has = "Its host has started " + r.Describe()
		}
		p.Status = Status{Reason: controlplanev1.UpdateOverdueReason, Message: fmt.Sprintf(
			"The update of Machine %s was due at %s. %s. Run journalctl -u capk3s-task -u k3s on the host. %s", r.Machine, text.Time(r.Deadline()), has, message,
		)}
	}
	return p
}

// sentence returns an error message as a sentence.
func sentence(message string) string {
	if message == "" {
		return ""
	}
	return strings.ToUpper(message[:1]) + strings.TrimSuffix(message[1:], ".") + "."
}
