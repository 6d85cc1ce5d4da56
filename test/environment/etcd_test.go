//go:build linux

package environment

import (
	"errors"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/capk3s/capk3s/pkg/k3s"
)

func TestEtcdHistory_FollowsFromTheAnswers(t *testing.T) {
	type answers = [][]k3s.Member // one a second; nil is none
	type change struct {
		event  string
		target uint64
	}
	voter := func(id uint64) k3s.Member { return k3s.Member{ID: id} }
	learner := func(id uint64) k3s.Member { return k3s.Member{ID: id, IsLearner: true} }
	alone := answers{{voter(1)}}
	for name, tc := range map[string]struct {
		answers answers
		want    []change
	}{
		"the first answer is where it begins": {
			answers: slices.Concat(make(answers, 60), answers{{voter(1), voter(2)}}),
		},
		"a member joins": {
			answers: answers{{voter(1)}, {voter(1), learner(2)}, {voter(1), learner(2)}, {voter(1), voter(2)}},
			want:    []change{{EtcdLearnerAdded, 2}, {EtcdPromoted, 2}},
		},
		"a member joins between two answers": {
			answers: answers{{voter(1)}, {voter(1), voter(2)}},
			want:    []change{{EtcdLearnerAdded, 2}, {EtcdPromoted, 2}},
		},
		"a member is replaced between two answers": {
			answers: answers{{voter(1), learner(2)}, {voter(2), learner(3)}},
			want:    []change{{EtcdPromoted, 2}, {EtcdRemoved, 1}, {EtcdLearnerAdded, 3}},
		},
		"a learner is given up": {
			answers: answers{{voter(1), learner(2)}, {voter(1)}},
			want:    []change{{EtcdLearnerEvicted, 2}},
		},
		"etcd elects a leader": {answers: slices.Concat(alone, make(answers, 15), alone)},
		"etcd has no quorum": {
			answers: slices.Concat(alone, make(answers, 30), alone),
			want:    []change{{EtcdUnanswered, 0}},
		},
	} {
		t.Run(name, func(t *testing.T) {
			history, now := &EtcdHistory{}, time.Now()
			for _, members := range tc.answers {
				var err error
				if members == nil {
					err = errors.New("no answer")
				}
				now = now.Add(time.Second)
				history.observe(now, members, err)
			}
			var got []change
			for _, event := range history.events {
				got = append(got, change{event.Event, event.TargetID})
			}
			assert.Equal(t, tc.want, got)
		})
	}
}
