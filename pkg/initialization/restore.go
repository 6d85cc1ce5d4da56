package initialization

import (
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Restore is the record of a snapshot restore. It is written before the restoring server is created, so that only one such
// server exists. It later holds the result, so that a move, a backup or a reapplied manifest does not repeat the restore.
type Restore struct {
	// RequestedAt is copied from spec.restore. DecidedAt is when the request was accepted or refused; see [Restore.Settles].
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

// Settles reports whether a request was already handled: it is the recorded request, or an older request from a reverted
// manifest. If the recorded request was dated in the future, it does not cover requests made after DecidedAt.
func (r *Restore) Settles(requestedAt metav1.Time) bool {
	return requestedAt.Equal(&r.RequestedAt) ||
		requestedAt.Before(&r.RequestedAt) && (r.DecidedAt.IsZero() || !requestedAt.After(r.DecidedAt.Time))
}

// Restores reports whether a restore is in progress. That includes the removal of the previous servers after the restored server
// responds.
func (r *Record) Restores() bool {
	return r.Restore != nil && r.Restore.Result == ""
}

// RequestedRestore returns a control plane's pending restore request, or nil if there is no request or it was already handled.
func RequestedRestore(controlPlane *controlplanev1.KThreesControlPlane) *controlplanev1.RestoreSpec {
	return Parse(controlPlane).RequestedRestore(controlPlane)
}

// RequestedRestore is the function [RequestedRestore] for the parsed record of controlPlane.
func (p Parsed) RequestedRestore(controlPlane *controlplanev1.KThreesControlPlane) *controlplanev1.RestoreSpec {
	requested := &controlPlane.Spec.Restore
	if requested.Snapshot == "" || p.Err != nil || p.Record != nil && p.Record.Restore != nil && p.Record.Restore.Settles(requested.RequestedAt) {
		return nil
	}
	return requested
}
