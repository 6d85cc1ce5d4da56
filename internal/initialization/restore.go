package initialization

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Restore records the progress of an etcd snapshot restore. It is saved before the restoring Machine is created, so that only one
// such Machine is ever created. It is kept after the restore, so that the same spec.restore request is not run again after
// clusterctl move, a restore from a backup, or a reapplied manifest.
type Restore struct {
	// RequestedAt is a copy of spec.restore.requestedAt. DecidedAt is when the operator accepted or rejected the request.
	RequestedAt metav1.Time `json:"requestedAt"`
	DecidedAt   metav1.Time `json:"decidedAt,omitzero"`

	// Snapshot is the name or path of the snapshot to restore.
	Snapshot string `json:"snapshot"`

	// Trial is true if the restoring Machine only proves that the snapshot works. TrialPassed is true once it has done so. All
	// Machines are then deleted, and the snapshot is restored again.
	Trial       bool `json:"trial,omitempty"`
	TrialPassed bool `json:"trialPassed,omitempty"`

	// Result is empty while the restore is in progress.
	Result RestoreResult `json:"result,omitempty"`

	// Message says why a restore was refused.
	Message string `json:"message,omitempty"`
}

// RestoreResult is the outcome of a snapshot restore request.
type RestoreResult string

const (
	// RestoreCompleted means that the snapshot was restored, and that the servers from before the restore were removed.
	RestoreCompleted RestoreResult = "Completed"

	// RestoreRefused means that the request was refused and the cluster was not changed.
	RestoreRefused RestoreResult = "Refused"
)

// Settles reports whether this recorded restore makes a spec.restore request obsolete, so that the request must not be run. That
// is true if requestedAt identifies the recorded request itself. It is also true for an earlier request, which can reappear when
// a manifest is reverted.
func (r *Restore) Settles(requestedAt metav1.Time) bool {
	// A recorded request that is dated in the future must not block all restores until then. A request with an earlier date
	// therefore still runs if it is dated after r.DecidedAt. For example, a request that is dated Friday but was handled on
	// Monday does not block a new request that is dated Tuesday.
	afterDecision := !r.DecidedAt.IsZero() && requestedAt.After(r.DecidedAt.Time)
	superseded := requestedAt.Before(&r.RequestedAt) && !afterDecision
	return requestedAt.Equal(&r.RequestedAt) || superseded
}

// Restores reports whether a snapshot restore is in progress. A restore ends only when the restored server has responded and all
// servers from before the restore have been removed.
func (r *Record) Restores() bool {
	return r.Restore != nil && r.Restore.Result == ""
}

// RequestedRestore returns a control plane's pending restore request, or nil if there is no request or it was already handled.
func RequestedRestore(controlPlane *controlplanev1.KThreesControlPlane) *controlplanev1.RestoreSpec {
	return Parse(controlPlane).RequestedRestore(controlPlane)
}

// RequestedRestore returns the control plane's pending restore request, or nil if there is no request or it was already handled.
// The receiver must be the result of [Parse] for the same control plane.
func (p Parsed) RequestedRestore(controlPlane *controlplanev1.KThreesControlPlane) *controlplanev1.RestoreSpec {
	requested := &controlPlane.Spec.Restore
	if requested.Snapshot == "" || p.Err != nil {
		return nil
	}
	if handled := p.Record != nil && p.Record.Restore != nil && p.Record.Restore.Settles(requested.RequestedAt); handled {
		return nil
	}
	return requested
}
