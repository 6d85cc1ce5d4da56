package isolation

import (
	"context"
	"sync"
	"sync/atomic"
	"time"

	"github.com/go-logr/logr"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// patience is how long a reconcile may wait for its workload cluster in total before the next reconcile starts. With 10 slots,
	// 100 clusters that begin to hang together block the queue for a quarter of a second.
	patience = 25 * time.Millisecond

	// spareWorkers is the number of reconciles that can run without a slot.
	spareWorkers = 200
)

// Workers returns the options and the reconciler for a controller that contacts workload clusters. MaxConcurrentReconciles becomes a
// number of slots. A reconcile starts only with a slot, and releases it early if its cluster is slow; see [Wait].
//
// Requests stay in the queue until a slot is free, so their priorities apply. Options with their own queue are returned unchanged.
func Workers(log logr.Logger, options controller.Options, r reconcile.Reconciler) (controller.Options, reconcile.Reconciler) {
	if options.NewQueue != nil {
		return options, r
	}
	q := &queue{slots: make(chan struct{}, max(options.MaxConcurrentReconciles, 1))}
	options.MaxConcurrentReconciles = cap(q.slots) + spareWorkers
	options.NewQueue = func(name string, limiter workqueue.TypedRateLimiter[reconcile.Request]) workqueue.TypedRateLimitingInterface[reconcile.Request] {
		q.PriorityQueue = priorityqueue.New(name, func(o *priorityqueue.Opts[reconcile.Request]) {
			o.Log, o.RateLimiter = log.WithValues("controller", name), limiter
		})
		return q
	}
	return options, reconcile.Func(func(ctx context.Context, request reconcile.Request) (reconcile.Result, error) {
		held, _ := q.held.Load(request)
		return r.Reconcile(context.WithValue(ctx, slotKey{}, held), request)
	})
}

// queue hands out a request only when a slot is free.
type queue struct {
	priorityqueue.PriorityQueue[reconcile.Request]
	slots chan struct{}

	// held maps each request that is being reconciled to its *slot.
	held sync.Map
}

type slot struct {
	// release may be called more than once.
	release func()

	// waited is the time.Duration of the finished waits.
	waited atomic.Int64
}

type slotKey struct{}

// GetWithPriority implements [priorityqueue.PriorityQueue].
func (q *queue) GetWithPriority() (request reconcile.Request, priority int, shutdown bool) {
	q.slots <- struct{}{}
	s := &slot{release: sync.OnceFunc(func() { <-q.slots })}
	if request, priority, shutdown = q.PriorityQueue.GetWithPriority(); shutdown {
		s.release()
	} else {
		q.held.Store(request, s)
	}
	return request, priority, shutdown
}

// Done implements [priorityqueue.PriorityQueue].
func (q *queue) Done(request reconcile.Request) {
	if s, found := q.held.LoadAndDelete(request); found {
		s.(*slot).release()
	}
	q.PriorityQueue.Done(request)
}

// Wait marks the time until done is called as spent waiting for a workload cluster. When the waits of a reconcile add up to more
// than a few milliseconds, the reconcile continues without its slot. Wait does nothing outside a reconcile of [Workers].
func Wait(ctx context.Context) (done func()) {
	s, found := ctx.Value(slotKey{}).(*slot)
	if !found {
		return func() {}
	}
	start, timer := time.Now(), time.AfterFunc(patience-time.Duration(s.waited.Load()), s.release)
	return func() {
		timer.Stop()
		s.waited.Add(int64(time.Since(start)))
	}
}
