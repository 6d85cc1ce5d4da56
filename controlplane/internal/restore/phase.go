package restore

import (
	"github.com/capk3s/capk3s/internal/initialization"
)

// Phase is the progress of a restore. It is derived from the initialization record, and is not stored.
//
// A restore usually passes through Restoring and CleaningUp. Trial and EndingTrial precede them if a client stays connected to a
// previous server.
type Phase string

const (
	// Idle means that no restore has started, or that the last one has ended. A request is verified in this phase, and servers that
	// respond at the endpoint are deleted if the user has consented.
	Idle Phase = "Idle"

	// Trial means that a server restores the snapshot only to prove that it works. The previous servers are kept.
	Trial Phase = "Trial"

	// EndingTrial means that the trial has passed. All servers are deleted, including that of the trial.
	EndingTrial Phase = "EndingTrial"

	// Restoring means that the final server is created and restores the snapshot. Any remaining previous servers are kept.
	Restoring Phase = "Restoring"

	// CleaningUp means that the restored server has accepted requests. The previous Machines and their Nodes are deleted.
	CleaningUp Phase = "CleaningUp"

	// Canceling means that the new server is deleted, and that the request is rejected afterwards. The previous servers are kept.
	Canceling Phase = "Canceling"
)

// PhaseOf returns the phase of the restore in an initialization record.
func PhaseOf(record *initialization.Record) Phase {
	switch {
	case !record.Restores():
		return Idle
	case record.Restore.TrialPassed:
		return EndingTrial
	}
	return serverPhase(record)
}

// serverPhase returns the phase of a restore in progress according to the state of its new server.
func serverPhase(record *initialization.Record) Phase {
	switch {
	case record.Served:
		return CleaningUp
	case record.Restore.Message != "":
		return Canceling
	case record.Restore.Trial:
		return Trial
	}
	return Restoring
}

// InTrial reports whether a restore has started a trial, and not yet its final server. Unlike the phase [Trial], that includes the
// end and the cancellation of the trial.
func InTrial(record *initialization.Record) bool { return record.Restores() && record.Restore.Trial }
