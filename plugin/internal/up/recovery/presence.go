package recovery

import (
	"context"
	"errors"
	"sync"
	"time"

	"github.com/capk3s/capk3s/plugin/internal/up/access"
)

const (
	// pingInterval also limits each ping. A host counts as silent after maxMissedPings in a row, which outlasts the cleanup's changes
	// to its network.
	pingInterval   = 15 * time.Second
	maxMissedPings = 4
)

// whilePresent runs a step, and interrupts it if a host stops responding over SSH. It then returns that host's name.
func whilePresent(ctx context.Context, hosts []*access.Host, step func(context.Context) error) (silent string, _ error) {
	ctx, cancel := context.WithCancelCause(ctx)
	var watchers sync.WaitGroup
	for _, h := range hosts {
		second := h.SecondLogin()
		watchers.Go(func() {
			defer second.Disconnect()
			if awaitSilence(ctx, second) {
				cancel(silenceError(second.Name))
			}
		})
	}
	err := step(ctx)
	cancel(nil)
	watchers.Wait()
	if name, isSilent := errors.AsType[silenceError](context.Cause(ctx)); isSilent && err != nil {
		return string(name), err
	}
	return "", err
}

// silenceError has the name of a host.
type silenceError string

func (silenceError) Error() string { return "it has stopped responding over SSH" }

// awaitSilence returns false if ctx ends first.
func awaitSilence(ctx context.Context, h *access.Host) bool {
	ticker := time.NewTicker(pingInterval)
	defer ticker.Stop()
	for missed := 0; missed < maxMissedPings; {
		select {
		case <-ctx.Done():
			return false
		case <-ticker.C:
		}
		if missed++; ping(ctx, h) == nil {
			missed = 0
		}
	}
	return ctx.Err() == nil
}

func ping(ctx context.Context, h *access.Host) error {
	ctx, cancel := context.WithTimeout(ctx, pingInterval)
	defer cancel()
	// A dead host does not close its connection.
	if connection := h.Connection; connection != nil {
		defer context.AfterFunc(ctx, connection.Close)()
	}
	_, err := h.Shell()(ctx, ":")
	return err
}
