// Package rotation replaces the server and agent tokens of a running cluster. It uses no Machine type.
//
// K3s encrypts the cluster's keys in the datastore with the server token, and a server that starts with a different token exits.
// A rotation therefore keeps this invariant: at every instant, every server can restart, and the management cluster holds a token
// that opens the datastore. Both tokens are stored twice, and every server can start with either one, before the datastore
// changes.
//
//	record.go   the durable state of a rotation
//	secrets.go  makes the token Secret match the record
//	servers.go  reads the servers, and runs steps on them
//	steps.go    the idempotent steps, and their results
//	plan.go     decides whether a rotation starts, waits or is canceled
//	phases.go   plans the steps of each phase
//	waits.go    the reasons why a phase waits
//	restore.go  selects the token for a snapshot restore
//
// Each phase is recorded before its steps run. Steps are idempotent and their results are kept only in memory, so a restarted
// operator repeats the current phase.
package rotation
