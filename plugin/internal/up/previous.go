package up

import (
	"context"
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// stopPreviousCluster stops all that remains of the previous cluster, and deletes no data.
func (r *run) stopPreviousCluster(ctx context.Context) error {
	machine, first := r.first()
	if first.report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return onEach(r.hosts, func(h *host) (err error) {
		switch {
		case r.blueprint.releases(h):
			r.progress.say(h.name, "Stopping K3s and all Pods")
			err = h.shell().StopK3s(ctx, h.report.Claim, "*")
		case r.blueprint.keepsWorker(h):
			err = r.stopWorker(ctx, h)
		}
		return err
	})
}

// stopWorker keeps the worker's providers from acting on the objects of a different server.
func (r *run) stopWorker(ctx context.Context, h *host) error {
	r.progress.say(h.name, "Stopping K3s and the providers. Other Pods keep running")
	return h.shell().StopK3s(ctx, h.report.Claim, "capi-*")
}

// clearFirstHost leaves the first host without a claim. It sets a previous server aside, and erases the server of an earlier attempt.
func (r *run) clearFirstHost(ctx context.Context) error {
	machine, first := r.first()
	if first.report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return onEach([]*host{first}, func(h *host) error {
		id, isAttempt := h.report.Claim, h.hasAttempt()
		if err := r.clearEarlierRecovery(ctx, h); err != nil {
			return err
		}
		if isAttempt {
			if err := h.perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
		}
		if err := h.perform(ctx, hostops.BeginAttempt(machine.Spec.ProviderID)); err != nil || !r.blueprint.releases(h) {
			return err
		}
		if isAttempt {
			r.progress.say(h.name, "Erasing the server of the earlier attempt")
			return h.erase(ctx, id)
		}
		r.progress.say(h.name, "Setting the previous server's data aside")
		if err := h.perform(ctx, hostops.SetAside(id)); err != nil {
			return fmt.Errorf("%w. Correct the cause, and run the same command again. To return to the previous servers, run: %s", err, r.cancelCommand())
		}
		r.progress.say(h.name, "Removing the previous K3s. Its data stays until the recovery has finished")
		return h.erase(ctx, id)
	})
}

// clearEarlierRecovery makes room on a host that still has the data from before a recovery that was handed over, but did not finish.
func (r *run) clearEarlierRecovery(ctx context.Context, h *host) error {
	switch {
	case !h.HasPrevious || len(h.Attempts) > 0:
		return nil
	case h.report.Claim != "":
		return h.perform(ctx, hostops.AbsorbPrevious())
	}
	// The recovered cluster has worked, because its provider has replaced this server.
	r.progress.say(h.name, "Erasing the data from before an earlier recovery")
	return h.erasePrevious(ctx)
}

// handOverRecovery ends the time in which the recovery can be canceled, because the providers erase the other previous servers.
func (r *run) handOverRecovery(ctx context.Context) error {
	err := onEach(r.hosts, func(h *host) error {
		if r.blueprint.releases(h) {
			// The cancellation of a later recovery must not start this server beside the restored one.
			if err := h.shell().GiveUp(ctx, h.report.Claim); err != nil {
				return err
			}
		}
		return h.perform(ctx, hostops.EndAttempts())
	})
	if err != nil {
		return err
	}
	return r.handOver(ctx)
}

// erasePreviousData only warns of a failure, so that a lost host does not keep the recovery from its end.
func (r *run) erasePreviousData(ctx context.Context) error {
	_, first := r.first()
	hosts := slices.DeleteFunc(slices.Clone(r.hosts), func(h *host) bool { return h != first && !h.HasPrevious })
	err := onEach(hosts, func(h *host) error {
		if err := h.inspect(ctx); err != nil || !h.HasPrevious {
			return err
		}
		r.progress.say(h.name, "Erasing the previous server's data")
		return h.erasePrevious(ctx)
	})
	if err != nil && ctx.Err() == nil {
		r.progress.warn("the previous server's data stays in its data directory, in .capk3s-previous, until clusterctl k3s down: %v", err)
	}
	return ctx.Err()
}

func (h *host) erasePrevious(ctx context.Context) error {
	for {
		if err := h.perform(ctx, hostops.ErasePrevious()); err != nil || !h.report.Running {
			return err
		}
	}
}
