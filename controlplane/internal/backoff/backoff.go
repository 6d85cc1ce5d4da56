// Package backoff delays the next attempt of an operation, so that a failing one is not repeated in every reconcile.
package backoff

import (
	"maps"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/util/wait"
)

// Retry is the backoff state of one operation.
type Retry struct {
	// Next is the earliest time of the next attempt.
	Next time.Time

	// Cause is the error of the last attempt. It is empty if the result is not known yet.
	Cause string

	backoff wait.Backoff
}

// Retries tracks the backoff of failing operations by name. The state is kept in memory, so all delays are reset when the
// operator restarts. The zero value is ready to use and is safe for concurrent use.
type Retries struct {
	mu      sync.Mutex
	retries map[string]Retry
}

// Add records an attempt. The delay until the next attempt doubles each time, from 10 seconds to 5 minutes.
func (r *Retries) Add(operation, cause string, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	retry, found := r.retries[operation]
	if !found {
		retry.backoff = wait.Backoff{Duration: 10 * time.Second, Factor: 2, Steps: 6, Cap: 5 * time.Minute}
	}
	retry.Next, retry.Cause = now.Add(retry.backoff.Step()), cause
	if r.retries == nil {
		r.retries = map[string]Retry{}
	}
	r.retries[operation] = retry
}

// Forget resets the delay of an operation.
func (r *Retries) Forget(operation string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.retries, operation)
}

// All returns a copy of all retries, keyed by operation. It first forgets retries that have been due for more than an hour.
func (r *Retries) All(now time.Time) map[string]Retry {
	r.mu.Lock()
	defer r.mu.Unlock()
	maps.DeleteFunc(r.retries, func(_ string, retry Retry) bool { return now.Sub(retry.Next) > time.Hour })
	return maps.Clone(r.retries)
}
