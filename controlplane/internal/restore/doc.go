// Package restore plans the restore of a cluster from an etcd snapshot. It performs no I/O.
//
// A restore replaces all servers with a single new server that starts from a snapshot. Two constraints determine the order of the
// steps. The previous and the restored cluster have the same keys, so they must never be behind the endpoint at the same time. In
// addition, the previous servers' disks may hold the only copy of the data until the snapshot has proven to work. If those servers
// come back before the restored server is ready, that server is deleted instead.
//
// [Decide] is a pure function that returns the next step. The caller saves the step in the initialization record before it carries
// the step out, and [PhaseOf] derives the [Phase] from that record.
//
//	phase.go     the phases, and how the record encodes them
//	input.go     the state of the cluster, and which facts the caller must read
//	plan.go      the plan, and the phase that it continues
//	checks.go    the checks before each step, in the order in which they are reported
//	previous.go  decides whether the previous servers are gone, or may be deleted
//	request.go   rejects or starts a request, and deletes running servers
//	trial.go     proves that a snapshot works before connected servers are deleted
//	server.go    creates, replaces or cancels the restored server
//	explain.go   explains why the restored server is not ready
//	cleanup.go   deletes stale Machines and Nodes, and completes the restore
package restore
