package initialization

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Restore records the progress of a snapshot restore. It is saved before the server that restores the snapshot is created, which
// prevents a second such server. It is kept afterwards, so that clusterctl move, a restored backup or a reapplied manifest does
// not repeat the snapshot restore.
type Restore struct {
	// RequestedAt is a copy of spec.restore.requestedAt. DecidedAt is when the operator accepted or rejected the request.
	RequestedAt metav1.Time `json:"requestedAt"`
	DecidedAt   metav1.Time `json:"decidedAt,omitzero"`

	// Snapshot is the name or path of the snapshot to restore.
	Snapshot string `json:"snapshot"`

	// Result is empty while the restore is in progress.
	Result RestoreResult `json:"result,omitempty"`

	// Message says why a restore was refused.
	Message string `json:"message,omitempty"`
}

// RestoreResult is how a restore ended.
type RestoreResult string

const (
	// RestoreCompleted means that the cluster has the snapshot's data and that the previous servers were removed.
	RestoreCompleted RestoreResult = "Completed"

	// RestoreRefused means that the request was refused and the cluster was not changed.
	RestoreRefused RestoreResult = "Refused"
)

// Settles reports whether the restore request with the given requestedAt time was already handled. That is true for the request
// in r, and for older requests, which can reappear when a manifest is reverted.
//
// The exception is a request dated after r.DecidedAt, which is always new unless it is the request in r. Without this exception,
// one request dated in the future would block all requests until that date.
func (r *Restore) Settles(requestedAt metav1.Time) bool {
	return requestedAt.Equal(&r.RequestedAt) ||
		requestedAt.Before(&r.RequestedAt) && (r.DecidedAt.IsZero() || !requestedAt.After(r.DecidedAt.Time))
}

// Restores reports whether a snapshot restore is in progress. A restore ends only when the restored server has responded and the
// previous servers have been removed.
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
	if requested.Snapshot == "" || p.Err != nil || p.Record != nil && p.Record.Restore != nil && p.Record.Restore.Settles(requested.RequestedAt) {
		return nil
	}
	return requested
}
