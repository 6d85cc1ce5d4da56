package isolation

import (
	"context"
	"sync"
	"time"
)

// patience is how long a reconcile may wait for its workload cluster in total before the next reconcile starts. With 10 slots,
// 100 clusters that begin to hang together block the queue for a quarter of a second.
const patience = 25 * time.Millisecond

// slots limits the reconciles of one controller. Its mutex also guards each [slot].
type slots struct {
	mu    sync.Mutex
	freed *sync.Cond

	// free is negative if more reconciles have returned from their waits than slots were free.
	free int
}

func newSlots(count int) *slots {
	s := &slots{free: count}
	s.freed = sync.NewCond(&s.mu)
	return s
}

// acquire blocks until a slot is free.
func (s *slots) acquire() *slot {
	s.mu.Lock()
	defer s.mu.Unlock()
	for s.free <= 0 {
		s.freed.Wait()
	}
	s.free--
	return &slot{pool: s}
}

// slot is the state of one reconcile.
type slot struct {
	pool *slots

	// waits counts the running waits, and waited is the duration of the finished ones.
	waits  int
	waited time.Duration

	// slow is true once the waits have exceeded patience.
	slow, finished bool
}

type slotKey struct{}

func (s *slot) occupied() bool { return !s.finished && (!s.slow || s.waits == 0) }

func (s *slot) finish() { s.update(func() { s.finished = true }) }

// update changes the slot's state, and releases or occupies the slot accordingly. It never waits for a free slot, because the
// reconcile may hold a lock or have a deadline.
func (s *slot) update(change func()) {
	s.pool.mu.Lock()
	defer s.pool.mu.Unlock()
	before := s.occupied()
	change()
	switch after := s.occupied(); {
	case before && !after:
		s.pool.free++
		s.pool.freed.Signal()
	case !before && after:
		s.pool.free--
	}
}

// Wait marks the time until done is called as spent waiting for a workload cluster. Call done exactly once. Wait does nothing
// outside a reconcile of [Workers].
//
// When the waits of a reconcile add up to more than a few milliseconds, it releases its slot during each wait. Its other work still
// counts, because distant clusters would otherwise lift the limit on the load of the management cluster.
func Wait(ctx context.Context) (done func()) {
	s, found := ctx.Value(slotKey{}).(*slot)
	if !found {
		return func() {}
	}
	var remaining time.Duration
	s.update(func() { s.waits, remaining = s.waits+1, patience-s.waited })
	if remaining <= 0 {
		// Start no timer that has already expired. Under synctest, such timers crash the race detector.
		s.update(func() { s.slow = true })
		return func() { s.update(func() { s.waits-- }) }
	}
	start, timer := time.Now(), time.AfterFunc(remaining, func() { s.update(func() { s.slow = true }) })
	return func() {
		timer.Stop()
		s.update(func() { s.waits, s.waited = s.waits-1, s.waited+time.Since(start) })
	}
}
