package isolation

import (
	"context"
	"sync"
	"time"
)

// Turns limits how many clusters do the same costly work at once. A nil Turns has no limit.
type Turns struct {
	running chan struct{}
	length  time.Duration
}

// NewTurns returns a limit of count concurrent turns. Work that exceeds length continues without its turn, so that slow clusters
// delay the others only for a bounded time.
func NewTurns(count int, length time.Duration) *Turns {
	return &Turns{running: make(chan struct{}, count), length: length}
}

// Take blocks until a turn is free or ctx ends. Call done after the work.
func (t *Turns) Take(ctx context.Context) (done func()) {
	if t == nil {
		return func() {}
	}
	defer Wait(ctx)()
	select {
	case t.running <- struct{}{}:
	case <-ctx.Done():
		return func() {}
	}
	release := sync.OnceFunc(func() { <-t.running })
	timer := time.AfterFunc(t.length, release)
	return func() {
		timer.Stop()
		release()
	}
}
