// Package inplace updates K3s on one existing host. It does not decide which host to update, or when that is safe.
//
// [Decide] is a pure function that returns the next [Record] and [Action]. The caller saves the record, runs the action with an
// [Executor], and passes the [Result] to the next call. Every action is idempotent, so only the record must be durable.
//
//	Staging     The host checks itself and stores the new binary and files. K3s keeps running.
//	Switching   The host restarts K3s with the new files, and rolls back if K3s fails. It needs no operator.
//	Verifying   The Node and its etcd member are healthy, and a new Pod starts.
//	Committing  The caller writes the new version and settings to the Machine and its KThreesConfig.
//	CleaningUp  The host removes the previous or the unused files.
//	Stopped     The update failed. The record stays, so that the update is not repeated at once.
package inplace
