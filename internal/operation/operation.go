// Package operation defines which operations on a cluster exclude each other. The controllers and the plugin each find out how far
// an operation has come, and take the consequences from here.
package operation

import "github.com/capk3s/capk3s/pkg/refusal"

// Kind is an operation that changes a cluster's servers, workers or keys. The value appears in messages.
type Kind string

// These are the operations. A rollout replaces servers, while an update restarts K3s on the same host.
const (
	Scaling       Kind = "scaling"
	Rollout       Kind = "rollout"
	Remediation   Kind = "remediation"
	Restore       Kind = "restore"
	CARotation    Kind = "CA rotation"
	TokenRotation Kind = "token rotation"
	ServerUpdate  Kind = "server update"
	WorkerUpdate  Kind = "worker update"
)

// Stage says how far an operation has come. An operation that excludes another at one stage also does so at all higher ones.
type Stage int

const (
	// Idle means that the operation is not needed.
	Idle Stage = iota

	// Due means that the operation is needed, and may be waiting.
	Due

	// Running means that the operation has begun.
	Running

	// Overdue means that the critical part of an update has exceeded its deadline. The server may then be replaced.
	Overdue

	// Critical means that the operation is replacing servers, restarting K3s or changing the datastore.
	Critical
)

// Rule is the lowest stage at which one operation makes another wait. Idle means never.
type Rule struct {
	Stage Stage

	// OneServer replaces Stage in a cluster with a single server, whose restart interrupts the API.
	OneServer Stage
}

type rules map[Kind]Rule

var (
	due      = Rule{Due, Due}
	running  = Rule{Running, Running}
	critical = Rule{Critical, Critical}
)

// table has a row for each operation. A row refers only to the rows above it, so a new operation needs only a new row. waitsFor
// holds the stage of the other operation, and holdsBack the stage of the row's own. docs/architecture.md shows the result.
var table = []struct {
	kind                Kind
	waitsFor, holdsBack rules
}{
	{kind: Scaling},
	// A rollout consists of the steps of scaling, so they run together.
	{kind: Rollout},
	{kind: Remediation, holdsBack: rules{Scaling: critical, Rollout: critical}},
	// A restore waits for nothing, because it discards the servers on which the other operations work.
	{kind: Restore, holdsBack: rules{Scaling: running, Rollout: running, Remediation: running}},
	// A CA rotation ends with a rollout, so it must not hold back changes to the Machines.
	{kind: CARotation, waitsFor: rules{Restore: running}},
	// A server that joins during the critical part could become an etcd voter and then exit. K3s' token rotation also overwrites the
	// stored CAs with those of a running server.
	{
		kind:      TokenRotation,
		waitsFor:  rules{Scaling: due, Rollout: due, Remediation: due, Restore: running, CARotation: running},
		holdsBack: rules{Scaling: critical, Rollout: critical, Remediation: critical, CARotation: running},
	},
	// The updated server's Node can look ready while K3s is stopped, so the quorum checks of other changes cannot be trusted. An
	// update does not wait for a CA rotation, which may need it to finish.
	{
		kind:      ServerUpdate,
		waitsFor:  rules{Scaling: due, Rollout: due, Remediation: due, Restore: running, TokenRotation: running},
		holdsBack: rules{Scaling: critical, Rollout: critical, Remediation: critical, CARotation: running, TokenRotation: due},
	},
	// A worker's host checks its health through the API, and would roll a good update back during an outage.
	{
		kind:      WorkerUpdate,
		waitsFor:  rules{Restore: running, TokenRotation: running, ServerUpdate: {Overdue, Running}},
		holdsBack: rules{ServerUpdate: {Idle, Critical}},
	},
}

// Kinds returns all operations, in the order of the table.
func Kinds() []Kind {
	kinds := make([]Kind, len(table))
	for i, row := range table {
		kinds[i] = row.kind
	}
	return kinds
}

// RuleFor returns the rule by which the first operation waits for the second.
func RuleFor(waiting, other Kind) (rule Rule) {
	for _, row := range table {
		switch row.kind {
		case waiting:
			if rule, found := row.waitsFor[other]; found {
				return rule
			}
		case other:
			rule = row.holdsBack[waiting]
		}
	}
	return rule
}

// Progress is the state of one operation. The zero value is idle.
type Progress struct {
	Stage Stage

	// Wait is what a different operation reports while it waits for this one. Nil selects a general message.
	Wait *refusal.Error
}

// WaitReason is the reason of the general message. It is not used in conditions.
const WaitReason = "OtherOperation"

// Cluster describes the operations of one cluster.
type Cluster struct {
	OneServer bool

	// Progress returns the state of an operation. It is called only for the operations that matter to a decision.
	Progress func(Kind) Progress
}

// Blockers returns an error for each operation that keeps the given one from starting.
func (c Cluster) Blockers(kind Kind) []*refusal.Error { return c.blockers(kind, Due) }

// MayStart returns the first of [Cluster.Blockers], or nil.
func (c Cluster) MayStart(kind Kind) *refusal.Error { return first(c.Blockers(kind)) }

// MayContinue is like [Cluster.MayStart] for an operation that has begun and cannot be canceled. Such an operation waits only for
// critical ones, because the others may be waiting for it.
func (c Cluster) MayContinue(kind Kind) *refusal.Error { return first(c.blockers(kind, Critical)) }

func (c Cluster) blockers(kind Kind, lowest Stage) (blockers []*refusal.Error) {
	for _, row := range table {
		rule := RuleFor(kind, row.kind)
		if c.OneServer {
			rule.Stage = rule.OneServer
		}
		if rule.Stage == Idle {
			continue
		}
		switch other := c.Progress(row.kind); {
		case other.Stage < max(rule.Stage, lowest):
		case other.Wait != nil:
			blockers = append(blockers, other.Wait)
		default:
			blockers = append(blockers, refusal.Wait(WaitReason, "Waiting for the %s to finish", row.kind))
		}
	}
	return blockers
}

func first(blockers []*refusal.Error) *refusal.Error {
	if len(blockers) == 0 {
		return nil
	}
	return blockers[0]
}

// StageIf returns an operation's progress: the given stage if the condition holds, and otherwise idle.
func StageIf(condition bool, stage Stage) Progress {
	if condition {
		return Progress{Stage: stage}
	}
	return Progress{}
}
