package rotation

import (
	"errors"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/nodetask"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

var (
	now     = time.Date(2026, 12, 1, 12, 0, 0, 0, time.UTC)
	created = now.AddDate(-1, 0, 0)

	older    = &token.Token{Server: "5ec2e7-older", Agent: "5ec2e7-older-agent"}
	previous = &token.Token{Server: "5ec2e7-previous", Agent: "5ec2e7-previous-agent"}
	next     = &token.Token{Server: "5ec2e7-next", Agent: "5ec2e7-next-agent"}

	obstacle = refusal.New("Test", "an obstacle")
	errDown  = errors.New("connection refused")
)

// recordIn returns the record of a rotation from previous to next that has just entered a phase, or the zero record for pending.
func recordIn(phase controlplanev1.TokenRotationPhase) Record {
	if phase == pending {
		return Record{}
	}
	record := Record{
		Phase: phase, Since: metav1.NewTime(now), RequestedAt: metav1.NewTime(now.Add(-time.Hour)),
		Previous: previous.Hash(), PreviousCreatedAt: metav1.NewTime(created), NextCreatedAt: metav1.NewTime(now.Add(-time.Minute)),
	}
	if phase != preparing {
		record.Next = next.Hash()
	}
	return record
}

// change modifies the input of a test case.
type change func(*Input)

// inputIn returns the input for three healthy servers, named a, b and c, whose rotation has just entered a phase.
func inputIn(phase controlplanev1.TokenRotationPhase, changes ...change) Input {
	record := recordIn(phase)
	secrets := &Secrets{Current: previous, History: map[string]token.Token{previous.Hash(): *previous, next.Hash(): *next}}
	switch {
	case record.Exclusive():
		secrets.Next = next
	case record.committed():
		secrets.Current = next
	}
	in := Input{
		Now: now, Enabled: true, After: now.Add(-time.Hour), Cluster: "c1", ClusterCreatedAt: created, Record: record, Secrets: secrets,
		Results:  Results{},
		Verified: !record.Exclusive(), Snapshot: func(string) *refusal.Error { return nil }, MayRestart: func(string) *refusal.Error { return nil },
	}
	for _, name := range []string{"a", "b", "c"} {
		restarted := record.in(committing, cleaningUp, completed)
		in.Servers = append(in.Servers, Server{Name: name, Host: nodetask.Host{Node: name}, UsesPrevious: !restarted, UsesNext: restarted})
	}
	for _, apply := range changes {
		apply(&in)
	}
	return in
}

// onServers applies a change to the servers whose one-letter names are in names.
func onServers(names string, apply func(*Server)) change {
	return func(in *Input) {
		for i := range in.Servers {
			if strings.Contains(names, in.Servers[i].Name) {
				apply(&in.Servers[i])
			}
		}
	}
}

func down(names string) change {
	return onServers(names, func(s *Server) { s.Err, s.UsesPrevious, s.UsesNext = errDown, false, false })
}

func leaving(names string) change { return onServers(names, func(s *Server) { s.Leaving = true }) }

func restarted(names string) change {
	return onServers(names, func(s *Server) { s.UsesPrevious, s.UsesNext = false, true })
}

// result sets the results of steps, which are named as by stepNames.
func result(r Result, steps ...string) change {
	return func(in *Input) {
		for _, step := range steps {
			kind, server, onServer := strings.Cut(step, "/")
			id := in.Record.stepID(kind)
			if onServer {
				id += "/" + server
			}
			if r.At.IsZero() {
				r.At = now
			}
			in.Results[id] = r
		}
	}
}

func succeeded(steps ...string) change {
	return result(Result{State: nodetask.Succeeded}, steps...)
}

func failedWith(reason string, steps ...string) change {
	return result(Result{State: nodetask.Failed, Reason: reason, Message: "the script's message"}, steps...)
}

var staged = succeeded("stage/a", "stage/b", "stage/c")

// stepNames returns the kind of each step, followed by the server if it has one, such as "stage/a".
func stepNames(steps []Step) []string {
	var names []string
	for _, step := range steps {
		id, server, onServer := strings.Cut(strings.TrimPrefix(step.ID, "token-"), "/")
		words := strings.Split(id, "-")
		name := strings.Join(slices.Delete(words, len(words)-2, len(words)), "-")
		if onServer {
			name += "/" + server
		}
		names = append(names, name)
	}
	return names
}

func dead(names string) change {
	return onServers(names, func(s *Server) { s.Err, s.Dead, s.UsesPrevious, s.UsesNext = errDown, true, false, false })
}
