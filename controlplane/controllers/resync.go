package controllers

import (
	"sync"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/capk3s/capk3s/pkg/token"
)

// resyncFilter decides whether a resync of the cache must reconcile a control plane. It is safe for concurrent use.
//
// A reconcile cannot distinguish a resync from a change, so it would probe every etcd member, in all clusters at once.
type resyncFilter struct {
	mu sync.Mutex

	// nextCheck is the time of the scheduled periodic reconcile, and lastResync that of the previous resync or the first reconcile.
	nextCheck, lastResync time.Time
}

// scheduled records that a periodic reconcile follows within [token.CheckInterval].
func (f *resyncFilter) scheduled(now time.Time) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.nextCheck = now.Add(token.CheckInterval)
	if f.lastResync.IsZero() {
		f.lastResync = now
	}
}

// passes records a resync. It returns false if the periodic reconciles are at least as frequent as --sync-period demands.
func (f *resyncFilter) passes(now time.Time) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	shortPeriod := now.Sub(f.lastResync) < token.CheckInterval
	f.lastResync = now
	return shortPeriod || !now.Before(f.nextCheck)
}

// withoutRedundantResyncs returns a predicate that applies each control plane's [resyncFilter].
func (r *Reconciler) withoutRedundantResyncs() predicate.Predicate {
	return predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
		changed := e.ObjectOld.GetResourceVersion() != e.ObjectNew.GetResourceVersion()
		memory := r.states.Lookup(client.ObjectKeyFromObject(e.ObjectNew))
		return changed || memory == nil || memory.resyncs.passes(r.now())
	}}
}
