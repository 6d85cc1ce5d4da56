package isolation

import (
	"context"
	"errors"
	"fmt"
	"runtime/debug"

	"github.com/go-logr/logr"
)

// ErrPanic is the result of a function that panicked.
var ErrPanic = errors.New("the operator hit an internal error. See its log, and report the error")

// Recover calls f, and returns [ErrPanic] if f panics. controller-runtime recovers only in the goroutine of a reconcile.
// The log gets the stack and the type of the panic's value, but not the value, which may contain a secret.
func Recover(ctx context.Context, f func() error) (err error) {
	defer func() {
		if value := recover(); value != nil {
			err = ErrPanic
			logr.FromContextOrDiscard(ctx).Error(nil, "Recovered from a panic", "type", fmt.Sprintf("%T", value), "stacktrace", string(debug.Stack()))
		}
	}()
	return f()
}
