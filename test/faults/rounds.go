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

// The operations. Scaling goes from three servers to one or from one to three, and back.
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

// Mistake is an action of the user that can keep servers from being replaced.
type Mistake string

// The mistakes. With the docker provider, the Secret is that of the token, and the machine template stands for the hosts.
const (
	BadSetting          Mistake = "bad-setting"
	ManualTokenRotation Mistake = "manual-token-rotation"
	DeletedNode         Mistake = "deleted-node"
	DeletedSecret       Mistake = "deleted-secret"
	DeletedHosts        Mistake = "deleted-hosts"
)

var (
	mistakes   = []Mistake{BadSetting, ManualTokenRotation, DeletedNode, DeletedSecret, DeletedHosts}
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

// Round is one operation with either a fault or a mistake.
type Round struct {
	Operation Operation
	Fault     Fault

	// Mistake is made when the operation is requested, and corrected when a fault would end.
	Mistake Mistake

	// Servers is the size of the cluster: 1 or 3.
	Servers int

	// The fault begins After the operation is requested, and Lasts for a time. A full database lasts until its runbook is followed.
	After, Lasts time.Duration

	// Server selects the affected server, modulo the number of servers at that time.
	Server int
}

// String names the round.
func (r Round) String() string {
	return fmt.Sprintf("%s of %d with %s%s", r.Operation, r.Servers, r.Fault, r.Mistake)
}

// playable reports whether the round's parts can be combined. A single server cannot be remediated, and K3s keeps its Node.
func (r Round) playable() bool {
	needsSeveral := r.Operation == Remediation || r.Mistake == DeletedNode
	return r.Servers > 1 || !needsSeveral
}

// Rounds returns the first rounds of a seed. Every second round has a mistake, and the last three of each ten have one server if they
// can. The parts are dealt from shuffled decks, so ten rounds have every operation and every mistake, and sixteen have every fault.
func Rounds(seed uint64, count int) []Round {
	random := rand.New(rand.NewPCG(seed, 0)) //nolint:gosec // The seed must reproduce the rounds.
	within := func(limit time.Duration) time.Duration {
		return time.Duration(random.Int64N(int64(limit))).Truncate(time.Second)
	}
	nextOperation, nextFault, nextMistake := deck(random, operations), deck(random, faults), deck(random, mistakes)
	rounds := make([]Round, count)
	for i := range rounds {
		operation := nextOperation()
		round := Round{
			Operation: operation, Servers: 1, Server: random.IntN(12),
			After: within(durations[operation]), Lasts: shortestFault + within(longestFault-shortestFault),
		}
		if i%2 == 0 {
			round.Fault = nextFault()
		} else {
			round.Mistake = nextMistake()
		}
		if i%10 < 7 || !round.playable() {
			round.Servers = 3
		}
		rounds[i] = round
	}
	return rounds
}

func deck[T Operation | Fault | Mistake](random *rand.Rand, cards []T) (next func() T) {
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
