// Package refusal defines the error for expected blocked states, which controllers report in a condition instead of failing the
// reconcile.
package refusal

import (
	"errors"
	"fmt"
	"time"
)

// Error explains why an operation is blocked. An immediate retry does not help: the cause needs time or a user's action. The
// error becomes a condition, so it must never contain Secret data.
type Error struct {
	// Reason identifies the cause. If it becomes a condition's reason, it must be one of the constants in the API packages.
	Reason string

	// Message describes the problem and the action to take.
	Message string

	// Waiting is true if the blocked state is part of normal operation and needs no user action. Controllers then record no
	// warning. The message does not decide that: a wait for a failed server also begins with "Waiting for".
	Waiting bool

	// RetryAfter is the requeue delay. Zero means that a watch triggers the next reconcile.
	RetryAfter time.Duration
}

// Error returns the reason and the message.
func (e *Error) Error() string { return e.Reason + ": " + e.Message }

// New returns an Error with a formatted message.
func New(reason, format string, args ...any) *Error {
	return &Error{Reason: reason, Message: fmt.Sprintf(format, args...)}
}

// Wait returns an Error with a formatted message and with Waiting set.
func Wait(reason, format string, args ...any) *Error {
	return &Error{Reason: reason, Message: fmt.Sprintf(format, args...), Waiting: true}
}

// RetryIn sets RetryAfter and returns e. Use it when no watch event signals that the cause is resolved.
func (e *Error) RetryIn(after time.Duration) *Error {
	e.RetryAfter = after
	return e
}

// In returns the first [*Error] that err is or wraps, or nil if there is none.
func In(err error) *Error {
	refusal, _ := errors.AsType[*Error](err)
	return refusal
}
