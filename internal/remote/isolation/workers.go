package isolation

import (
	"context"
	"sync"

	"github.com/go-logr/logr"
	"golang.org/x/time/rate"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

// spareWorkers is the number of reconciles that can run without a slot.
const spareWorkers = 200

// Workers returns the options and the reconciler for a controller that contacts workload clusters. MaxConcurrentReconciles becomes a
// number of slots. A reconcile starts only with a slot, and releases it while it waits for a slow cluster; see [Wait].
//
// Requests stay in the queue until a slot is free, so their priorities apply. Options with their own queue are returned unchanged.
func Workers(log logr.Logger, options controller.Options, r reconcile.Reconciler) (controller.Options, reconcile.Reconciler) {
	if options.NewQueue != nil {
		return options, r
	}
	q := &queue{slots: newSlots(max(options.MaxConcurrentReconciles, 1))}
	options.MaxConcurrentReconciles = q.slots.free + spareWorkers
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
	slots *slots

	// held maps each request that is being reconciled to its *slot.
	held sync.Map
}

// GetWithPriority implements [priorityqueue.PriorityQueue]. It hides a raised priority, because every requeue would inherit it.
func (q *queue) GetWithPriority() (request reconcile.Request, priority int, shutdown bool) {
	s := q.slots.acquire()
	if request, priority, shutdown = q.PriorityQueue.GetWithPriority(); shutdown {
		s.finish()
	} else {
		q.held.Store(request, s)
	}
	return request, min(priority, 0), shutdown
}

// Done implements [priorityqueue.PriorityQueue].
func (q *queue) Done(request reconcile.Request) {
	if s, found := q.held.LoadAndDelete(request); found {
		s.(*slot).finish()
	}
	q.PriorityQueue.Done(request)
}

// SpecChangesFirst returns an additional handler for a controller's own kind. It moves an object whose generation has changed ahead
// of other requests, for one reconcile, so that a user does not wait for the status updates of other clusters. It does nothing
// without the queue of [Workers].
//
// It moves one object per second, after a burst of ten, so that constant changes cannot starve the other requests.
func SpecChangesFirst() handler.EventHandler { return specChangesFirst{limit: rate.NewLimiter(1, 10)} }

type specChangesFirst struct {
	handler.Funcs
	limit *rate.Limiter
}

// Update implements [handler.EventHandler].
func (h specChangesFirst) Update(_ context.Context, e event.UpdateEvent, requests workqueue.TypedRateLimitingInterface[reconcile.Request]) {
	if q, ok := requests.(*queue); ok && e.ObjectOld.GetGeneration() != e.ObjectNew.GetGeneration() && h.limit.Allow() {
		q.AddWithOpts(priorityqueue.AddOpts{Priority: new(1)}, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(e.ObjectNew)})
	}
}
