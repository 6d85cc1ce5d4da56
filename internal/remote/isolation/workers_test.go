package isolation

import (
	"context"
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-logr/logr"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/controller"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
	"sigs.k8s.io/controller-runtime/pkg/source"
)

// startedAfter queues 300 requests for a controller with 10 slots, and returns how many have started after a second of simulated time.
func startedAfter(t *testing.T, work func(context.Context)) (count int64) {
	synctest.Test(t, func(t *testing.T) {
		var started atomic.Int64
		end := time.Now().Add(2 * time.Second)
		options, r := Workers(logr.Discard(), controller.Options{MaxConcurrentReconciles: 10, SkipNameValidation: new(true)},
			reconcile.Func(func(ctx context.Context, _ reconcile.Request) (reconcile.Result, error) {
				started.Add(1)
				ctx, cancel := context.WithDeadline(ctx, end)
				defer cancel()
				work(ctx)
				return reconcile.Result{}, nil
			}))
		options.Reconciler = r
		c, err := controller.NewUnmanaged("test", options)
		require.NoError(t, err)
		require.NoError(t, c.Watch(source.Func(func(_ context.Context, queue workqueue.TypedRateLimitingInterface[reconcile.Request]) error {
			for i := range 300 {
				queue.Add(reconcile.Request{Name: fmt.Sprint(i)})
			}
			return nil
		})))
		ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
		defer cancel()
		counted := make(chan int64, 1)
		time.AfterFunc(time.Second, func() { counted <- started.Load() })
		require.NoError(t, c.Start(ctx))
		require.EqualValues(t, 300, started.Load(), "no slot was lost")
		count = <-counted
	})
	return count
}

func TestWorkers_OnlyWaitsForAWorkloadClusterReleaseASlot(t *testing.T) {
	for name, tc := range map[string]struct {
		work func(context.Context)
		want int64
	}{
		"other work":    {func(ctx context.Context) { Wait(ctx)(); <-ctx.Done() }, 10},
		"short work":    {func(context.Context) { time.Sleep(time.Millisecond) }, 300},
		"one long wait": {func(ctx context.Context) { defer Wait(ctx)(); <-ctx.Done() }, 10 + spareWorkers},
		"many short waits": {func(ctx context.Context) {
			for ctx.Err() == nil {
				done := Wait(ctx)
				time.Sleep(patience / 3)
				done()
			}
		}, 10 + spareWorkers},
		"other work after a long wait": {func(ctx context.Context) {
			done := Wait(ctx)
			time.Sleep(patience * 3 / 2)
			done()
			<-ctx.Done()
		}, 20},
		"a wait that outlasts a parallel one": {func(ctx context.Context) {
			time.AfterFunc(2*patience, Wait(ctx))
			defer Wait(ctx)()
			<-ctx.Done()
		}, 10 + spareWorkers},
		"a wait that outlasts its reconcile": {func(ctx context.Context) {
			time.AfterFunc(4*patience, Wait(ctx))
			time.Sleep(2 * patience)
		}, 300},
	} {
		assert.Equal(t, tc.want, startedAfter(t, tc.work), name)
	}
}

func TestSpecChangesFirst_RaisesThePriorityForOneReconcile(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		options, _ := Workers(logr.Discard(), controller.Options{}, nil)
		q := options.NewQueue("", nil).(*queue)
		defer q.ShutDown()
		for generation, name := range []string{"status changed", "spec changed"} {
			before, after := &metav1.PartialObjectMetadata{}, &metav1.PartialObjectMetadata{}
			after.Name, after.Generation = name, int64(generation)
			q.Add(reconcile.Request{Name: name})
			SpecChangesFirst().Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, q)
		}
		synctest.Wait()
		request, priority, _ := q.GetWithPriority()
		assert.Equal(t, "spec changed", request.Name)
		assert.Zero(t, priority, "the priority of a requeue")
	})
}

func TestSpecChangesFirst_DoesNotStarveOtherRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		options, _ := Workers(logr.Discard(), controller.Options{}, nil)
		q, changes := options.NewQueue("", nil).(*queue), SpecChangesFirst()
		defer q.ShutDown()
		q.Add(reconcile.Request{Name: "waiting"})
		edited := &metav1.PartialObjectMetadata{Name: "edited", Generation: 1}
		var reconciled []string
		for range 20 {
			q.Add(reconcile.Request{Name: edited.Name})
			changes.Update(t.Context(), event.UpdateEvent{ObjectOld: &metav1.PartialObjectMetadata{}, ObjectNew: edited}, q)
			synctest.Wait()
			request, _, _ := q.GetWithPriority()
			reconciled = append(reconciled, request.Name)
			q.Done(request)
		}
		assert.Contains(t, reconciled, "waiting")
	})
}
