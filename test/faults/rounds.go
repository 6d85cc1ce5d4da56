// Package faults has the parts of "make test-faults" that need no cluster: the random rounds, the checks of a round's history, and
// a proxy that delays and routes connections. The suite itself is in test/e2e.
package faults

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"time"
)

// Operation is a change that a user requests.
type Operation string

// The operations. Scaling goes from three servers to one, and back.
const (
	Rollout       Operation = "rollout"
	Scaling       Operation = "scaling"
	Remediation   Operation = "remediation"
	TokenRotation Operation = "token-rotation"
	CARotation    Operation = "ca-rotation"
	InPlaceUpdate Operation = "in-place-update"
)

// Fault is a temporary failure.
type Fault string

// The faults. The first four affect one server.
const (
	Kill            Fault = "kill"
	Freeze          Fault = "freeze"
	Partition       Fault = "partition"
	FullDisk        Fault = "full-disk"
	Quota           Fault = "quota"
	EndpointOutage  Fault = "endpoint-outage"
	SlowLink        Fault = "slow-link"
	OperatorRestart Fault = "operator-restart"
)

var (
	operations = []Operation{Rollout, Scaling, Remediation, TokenRotation, CARotation, InPlaceUpdate}
	faults     = []Fault{Kill, Freeze, Partition, FullDisk, Quota, EndpointOutage, SlowLink, OperatorRestart}

	// durations are the approximate times of the operations without a fault; see docs/scale.md.
	durations = map[Operation]time.Duration{
		Rollout: 3 * time.Minute, Scaling: 3 * time.Minute, Remediation: time.Minute,
		TokenRotation: time.Minute, CARotation: 3 * time.Minute, InPlaceUpdate: 3 * time.Minute,
	}
)

// A fault lasts longer than the status may be wrong during an operation, and sometimes long enough for the Node to show it.
const (
	shortestFault = 35 * time.Second
	longestFault  = 75 * time.Second
)

// Round is one operation with one fault.
type Round struct {
	Operation Operation
	Fault     Fault

	// The fault begins After the operation is requested, and Lasts for a time. A full database lasts until its runbook is followed.
	After, Lasts time.Duration

	// Server selects the affected server, modulo the number of servers at that time.
	Server int
}

// String names the round.
func (r Round) String() string { return fmt.Sprintf("%s with %s", r.Operation, r.Fault) }

// Rounds returns the first rounds of a seed. Operations and faults are dealt from shuffled decks, so eight rounds have each of them.
func Rounds(seed uint64, count int) []Round {
	random := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // The seed must reproduce the rounds.
	within := func(limit time.Duration) time.Duration {
		return time.Duration(random.Int64N(int64(limit))).Truncate(time.Second)
	}
	nextOperation, nextFault := deck(random, operations), deck(random, faults)
	rounds := make([]Round, count)
	for i := range rounds {
		operation := nextOperation()
		rounds[i] = Round{
			Operation: operation, Fault: nextFault(), Server: random.IntN(12),
			After: within(durations[operation]), Lasts: shortestFault + within(longestFault-shortestFault),
		}
	}
	return rounds
}

func deck[T Operation | Fault](random *rand.Rand, cards []T) (next func() T) {
	var left []T
	return func() T {
		if len(left) == 0 {
			left = slices.Clone(cards)
		}
		i := random.IntN(len(left))
		card := left[i]
		left = slices.Delete(left, i, i+1)
		return card
	}
}
