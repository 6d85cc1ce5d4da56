// Package preflight has the checks that precede any change: [CheckSpec], [HostChecks] and [NetworkChecks], which also chooses the addresses
// of new hosts. [Diagnose] explains why an endpoint does not respond.
package preflight
