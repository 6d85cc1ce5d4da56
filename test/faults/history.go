package faults

import (
	"fmt"
	"maps"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// evidenceAge is how long a member must have failed before a step must take that into account. It is the 10 seconds that the
// operator's probes may be old, and 10 more for K3s or a host to carry the step out.
const evidenceAge = 20 * time.Second

// Sample is the state of a cluster at one time. Servers are named after their Machines.
type Sample struct {
	At time.Time

	// Voters says for each voter whether it has served a linearizable read. Without a quorum, it has the last known voters.
	Voters map[string]bool
	Alarm  bool

	// Stopped lists the servers on which systemd was told to stop K3s since the previous sample, except by the test.
	Stopped []string

	// Reported is the status of EtcdClusterHealthy, or empty while the operator is down.
	Reported metav1.ConditionStatus
}

// Failing returns the sorted voters that do not work.
func (s Sample) Failing() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(s.Voters)), func(name string) bool { return s.Voters[name] })
}

// Healthy reports whether every voter works and accepts writes.
func (s Sample) Healthy() bool { return !s.Alarm && len(s.Failing()) == 0 }

// History holds the samples of a round, oldest first.
type History []Sample

// UnsafeSteps describes each removal or restart of a working voter beside a voter that was known to be failing. With the at most
// four voters of a round, such a restart costs the quorum, and such a removal leaves no tolerance.
func (h History) UnsafeSteps() []string {
	var steps []string
	lastWorked := map[string]time.Time{}
	for i, sample := range h {
		for name, works := range sample.Voters {
			if _, known := lastWorked[name]; works || !known {
				lastWorked[name] = sample.At
			}
		}
		if i == 0 {
			continue
		}
		// A voter stops working a moment before its removal or restart shows.
		workedRecently := func(name string) bool { return sample.At.Sub(lastWorked[name]) <= evidenceAge }
		failed := slices.DeleteFunc(sample.Failing(), workedRecently)
		for _, name := range slices.Sorted(maps.Keys(h[i-1].Voters)) {
			_, stays := sample.Voters[name]
			disrupted := !stays || slices.Contains(sample.Stopped, name)
			if disrupted && workedRecently(name) && len(failed) > 0 {
				steps = append(steps, fmt.Sprintf("%s: %s was removed or restarted while %v had failed", sample.At.Format(time.TimeOnly), name, failed))
			}
		}
	}
	return steps
}

// WronglyHealthy returns the longest time for which the status said that an unhealthy etcd was healthy.
func (h History) WronglyHealthy() time.Duration {
	return h.longest(func(s Sample) bool { return s.Reported == metav1.ConditionTrue && !s.Healthy() })
}

// WronglyUnhealthy returns the longest time for which the status said that a healthy etcd was unhealthy.
func (h History) WronglyUnhealthy() time.Duration {
	return h.longest(func(s Sample) bool { return s.Reported == metav1.ConditionFalse && s.Healthy() })
}

// longest measures from the first sample that matches to the next one that does not.
func (h History) longest(matches func(Sample) bool) time.Duration {
	var longest, current time.Duration
	for i := 1; i < len(h); i++ {
		if matches(h[i-1]) {
			current += h[i].At.Sub(h[i-1].At)
		} else {
			current = 0
		}
		longest = max(longest, current)
	}
	return longest.Round(time.Second)
}
