//go:build e2e

package e2e

import (
	"slices"
	"sync"
	"testing"
)

// atATime is how many tests run beside each other: as many as two cores bear. Real servers that have to wait for a core
// lose their leases, and restart.
func atATime() int {
	if realK3s() {
		return 1
	}
	return 4
}

// turns lets the tests that run beside each other begin, the longest first, so that none of them is left alone at the
// end. Go has no order for them.
var turns = newQueue()

type queue struct {
	mu      sync.Mutex
	changed *sync.Cond
	// expected are the tests that have not asked for their turn yet.
	expected, running int
	// waiting are the minutes that those take which have, the longest first.
	waiting []int
}

func newQueue() *queue {
	q := &queue{}
	q.changed = sync.NewCond(&q.mu)
	return q
}

// parallel is t.Parallel for a test that takes about so many minutes. With -short, the test is skipped.
func parallel(t *testing.T, minutes int) {
	t.Helper()
	skipIfShort(t)
	turns.run(t, minutes, 1)
}

// parallelHeavy is parallel for a test that counts as two, because it runs several management clusters, workload clusters or
// hosted servers. These share their CPU time with the common management cluster, whose requests would otherwise time out.
func parallelHeavy(t *testing.T, minutes int) {
	t.Helper()
	skipIfShort(t)
	turns.run(t, minutes, min(2, atATime()))
}

// parallelCore is parallel for a core scenario, which runs with -short, too. These count against the time budget of .ci/run.
func parallelCore(t *testing.T, minutes int) {
	t.Helper()
	turns.run(t, minutes, 1)
}

func skipIfShort(t *testing.T) {
	t.Helper()
	if testing.Short() {
		t.Skip(`not a core scenario: "make test-e2e" runs it`)
	}
}

// run makes t parallel, and returns when it may start. Until it ends, it counts as weight running tests.
func (q *queue) run(t *testing.T, minutes, weight int) {
	t.Helper()
	q.update(func() { q.expected++ })
	t.Parallel()
	q.take(minutes, weight)
	t.Cleanup(func() { q.update(func() { q.running -= weight }) })
}

// take waits for a turn: until all tests have asked, there is room, and none is left that takes longer.
func (q *queue) take(minutes, weight int) {
	q.update(func() {
		q.expected--
		at, _ := slices.BinarySearchFunc(q.waiting, minutes, func(a, b int) int { return b - a })
		q.waiting = slices.Insert(q.waiting, at, minutes)
	})
	q.mu.Lock()
	defer q.mu.Unlock()
	for q.expected > 0 || q.running+weight > atATime() || q.waiting[0] != minutes {
		q.changed.Wait()
	}
	q.waiting = q.waiting[1:]
	q.running += weight
	q.changed.Broadcast()
}

func (q *queue) update(change func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	change()
	q.changed.Broadcast()
}
