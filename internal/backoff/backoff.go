// Package backoff delays the next attempt of an operation, so that a failing one is not repeated in every reconcile.
package backoff

import (
	"maps"
	"math"
	"sync"
	"time"
)

// Policy describes a delay that begins at First, and grows by Factor with each failure until it reaches Limit.
type Policy struct {
	First, Limit time.Duration
	Factor       float64
}

// Delay returns the time between the given number of failures in a row and the next attempt.
func (p Policy) Delay(failures int) time.Duration {
	return time.Duration(min(float64(p.First)*math.Pow(p.Factor, float64(max(failures, 1)-1)), float64(p.Limit)))
}

var defaultPolicy = Policy{First: 10 * time.Second, Limit: 5 * time.Minute, Factor: 2}

// Retry is the backoff state of one operation.
type Retry struct {
	// Next is the earliest time of the next attempt.
	Next time.Time

	// Cause is the error of the last attempt. It is empty if the result is not known yet.
	Cause string

	attempts int
}

// Retries tracks the backoff of failing operations by name. The state is kept in memory, so all delays are reset when the
// operator restarts. A retry that has been due for more than an hour is forgotten. The zero value is ready to use and is safe for
// concurrent use.
type Retries struct {
	mu      sync.Mutex
	retries map[string]Retry
}

// Add records an attempt. The delay until the next attempt doubles each time, from 10 seconds to 5 minutes.
func (r *Retries) Add(operation, cause string, now time.Time) {
	r.AddWith(defaultPolicy, operation, cause, now)
}

// AddWith is like [Retries.Add], with the delays of a policy.
func (r *Retries) AddWith(policy Policy, operation, cause string, now time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.expire(now)
	attempts := r.retries[operation].attempts + 1
	r.retries[operation] = Retry{Next: now.Add(policy.Delay(attempts)), Cause: cause, attempts: attempts}
}

// Forget resets the delay of an operation.
func (r *Retries) Forget(operation string) {
	r.mu.Lock()
	defer r.mu.Unlock()
	delete(r.retries, operation)
}

// Get returns the state of an operation, which is zero if no attempt is recorded.
func (r *Retries) Get(operation string) Retry {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.retries[operation]
}

// All returns a copy of all retries, keyed by operation.
func (r *Retries) All(now time.Time) map[string]Retry {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.expire(now)
	return maps.Clone(r.retries)
}

func (r *Retries) expire(now time.Time) {
	if r.retries == nil {
		r.retries = map[string]Retry{}
	}
	maps.DeleteFunc(r.retries, func(_ string, retry Retry) bool { return now.Sub(retry.Next) > time.Hour })
}
