// Package recovery restores a cluster that manages itself from a snapshot, and cancels that.
//
// It works like a controller. [Recovery.Run] observes the hosts and the files, the pure function [Next] plans one step, and the step
// is taken. Every command therefore continues from any state that an interruption or a failed host has left.
//
// The recovery has one point of no return, the step [Commit], which writes the [Phase] to the record on the user's computer. Before it,
// the previous servers are only stopped or set aside, and every named host must be present. After it, the providers erase the previous
// servers, and no step needs a host. Volumes stay on their hosts throughout.
//
// Start with state.go and the files plan*.go. The files model*_test.go run those plans against every pair of faults.
package recovery
