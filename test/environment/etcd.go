//go:build linux

package environment

import (
	"context"
	"slices"
	"sync"
	"time"

	utilwait "k8s.io/apimachinery/pkg/util/wait"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// EtcdEvent is something that happened to the etcd of a workload cluster: a line
// of the record that each emulated server keeps, or what EtcdHistory noticed.
type EtcdEvent struct {
	Time time.Time `json:"time"`
	// Member is the server that wrote the line.
	Member string `json:"member"`
	Event  string `json:"event"`
	Target string `json:"target"`
	// TargetID is there from the beginning, unlike the name.
	TargetID uint64   `json:"targetID"`
	Voters   []string `json:"voters"`
}

// The kinds of event that servers record and EtcdHistory notices.
const (
	EtcdLearnerAdded   = "add-learner"
	EtcdLearnerEvicted = "evict-learner"
	EtcdPromoted       = "promote"
	EtcdRemoved        = "remove"
)

// EtcdUnanswered is noticed by EtcdHistory alone: for longer than etcd takes to
// elect a leader, no server could list the members.
const EtcdUnanswered = "unanswered"

const (
	etcdInterval = time.Second
	// etcdSilence is twice what etcd takes at most to elect a leader after one died.
	etcdSilence = 20 * time.Second
)

// EtcdHistory is how etcd's members changed, as seen by asking the supervisor
// for them. Real K3s keeps no record.
type EtcdHistory struct {
	list func(context.Context) ([]k3s.Member, error)

	mu     sync.Mutex
	events []EtcdEvent
	// members are those of the last answer; none before the first one.
	members []k3s.Member
	// unanswered is when the first request failed since then.
	unanswered time.Time
}

// FollowEtcd begins a cluster's history, which goes on until ctx is done. The
// cluster may still have to be made.
func (m *Management) FollowEtcd(ctx context.Context, namespace, name string) *EtcdHistory {
	var supervisor *k3s.Supervisor
	history := &EtcdHistory{list: func(ctx context.Context) (_ []k3s.Member, err error) {
		if supervisor == nil {
			if supervisor, err = m.supervisor(ctx, namespace, name); err != nil {
				return nil, err
			}
		}
		return supervisor.Members(ctx)
	}}
	go utilwait.UntilWithContext(ctx, history.look, etcdInterval)
	return history
}

// Events returns what was noticed until now, in the order of time.
func (h *EtcdHistory) Events(ctx context.Context) []EtcdEvent {
	h.look(ctx)
	h.mu.Lock()
	defer h.mu.Unlock()
	return slices.Clone(h.events)
}

// look asks for the members. Only one at a time does, so that no answer overtakes
// a later one.
func (h *EtcdHistory) look(ctx context.Context) {
	h.mu.Lock()
	defer h.mu.Unlock()
	members, err := h.list(ctx)
	h.observe(time.Now(), members, err)
}

// observe compares an answer with the one before.
func (h *EtcdHistory) observe(at time.Time, members []k3s.Member, err error) {
	if err != nil {
		if h.unanswered.IsZero() {
			h.unanswered = at
		}
		return
	}
	if h.members != nil {
		if !h.unanswered.IsZero() && at.Sub(h.unanswered) > etcdSilence {
			h.events = append(h.events, EtcdEvent{Time: h.unanswered, Event: EtcdUnanswered})
		}
		for _, event := range memberChanges(h.members, members) {
			event.Time = at
			h.events = append(h.events, event)
		}
	}
	h.members, h.unanswered = members, time.Time{}
}

// memberChanges are what led from one list of members to another, in the order
// in which etcd allows them: it takes no learner while there is one.
func memberChanges(before, after []k3s.Member) []EtcdEvent {
	var changes []EtcdEvent
	note := func(event string, member k3s.Member) {
		changes = append(changes, EtcdEvent{Event: event, Target: member.Name, TargetID: member.ID})
	}
	was, is := byID(before), byID(after)
	for _, member := range after {
		if was[member.ID].IsLearner && !member.IsLearner {
			note(EtcdPromoted, member)
		}
	}
	for _, member := range before {
		switch _, stays := is[member.ID]; {
		case stays:
		case member.IsLearner:
			note(EtcdLearnerEvicted, member)
		default:
			note(EtcdRemoved, member)
		}
	}
	for _, member := range after {
		if _, known := was[member.ID]; known {
			continue
		}
		note(EtcdLearnerAdded, member)
		if !member.IsLearner {
			note(EtcdPromoted, member)
		}
	}
	return changes
}

func byID(members []k3s.Member) map[uint64]k3s.Member {
	found := map[uint64]k3s.Member{}
	for _, member := range members {
		found[member.ID] = member
	}
	return found
}
