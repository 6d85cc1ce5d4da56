package up

import (
	"context"
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

// previousCluster is what the hosts of a recovery still have of the cluster that it replaces.
type previousCluster struct {
	// blueprint is the unfinished backup of the recovery.
	blueprint *blueprint
	hosts     hostSet
	progress  *progress
}

// stopPreviousCluster stops all that remains of the previous cluster, and deletes no data.
func (p previousCluster) stopPreviousCluster(ctx context.Context) error {
	machine, first := p.hosts.first(p.blueprint)
	if first.report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return onEach(p.hosts, func(h *host) (err error) {
		switch {
		case h.isReleasedBy(p.blueprint):
			p.progress.say(h.name, "Stopping K3s and all Pods")
			err = h.shell().StopK3s(ctx, h.report.Claim, "*")
		case h.staysWorkerIn(p.blueprint):
			err = stopWorker(ctx, h, p.progress)
		}
		return err
	})
}

// stopWorker keeps the worker's providers from acting on the objects of a different server.
func stopWorker(ctx context.Context, h *host, p *progress) error {
	p.say(h.name, "Stopping K3s and the providers. Other Pods keep running")
	return h.shell().StopK3s(ctx, h.report.Claim, "capi-*")
}

// clearFirstHost leaves the first host without a claim. It sets a previous server aside, and erases the server of an earlier attempt.
func (p previousCluster) clearFirstHost(ctx context.Context) error {
	machine, first := p.hosts.first(p.blueprint)
	if first.report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return onEach([]*host{first}, func(h *host) error {
		id, isAttempt := h.report.Claim, h.hasAttempt()
		if err := p.clearEarlierRecovery(ctx, h); err != nil {
			return err
		}
		if isAttempt {
			if err := h.perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
		}
		if err := h.perform(ctx, hostops.BeginAttempt(machine.Spec.ProviderID)); err != nil || !h.isReleasedBy(p.blueprint) {
			return err
		}
		if isAttempt {
			p.progress.say(h.name, "Erasing the server of the earlier attempt")
			return h.erase(ctx, id)
		}
		p.progress.say(h.name, "Setting the previous server's data aside")
		if err := h.perform(ctx, hostops.SetAside(id)); err != nil {
			return fmt.Errorf("%w. Correct the cause, and run the same command again. To return to the previous servers, run: %s", err, cancelCommand(p.blueprint.cluster.Name))
		}
		p.progress.say(h.name, "Removing the previous K3s. Its data stays until the recovery has finished")
		return h.erase(ctx, id)
	})
}

// clearEarlierRecovery makes room on a host that still has the data from before a recovery that was handed over, but did not finish.
func (p previousCluster) clearEarlierRecovery(ctx context.Context, h *host) error {
	switch {
	case !h.HasPrevious || len(h.Attempts) > 0:
		return nil
	case h.report.Claim != "":
		return h.perform(ctx, hostops.AbsorbPrevious())
	}
	// The recovered cluster has worked, because its provider has replaced this server.
	p.progress.say(h.name, "Erasing the data from before an earlier recovery")
	return h.erasePrevious(ctx)
}

// handOverRecovery ends the time in which the recovery can be canceled, because the providers erase the other previous servers.
func (r *run) handOverRecovery(ctx context.Context) error {
	err := onEach(r.hosts, func(h *host) error {
		if h.isReleasedBy(r.blueprint) {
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
func (p previousCluster) erasePreviousData(ctx context.Context) error {
	_, first := p.hosts.first(p.blueprint)
	hosts := slices.DeleteFunc(slices.Clone(p.hosts), func(h *host) bool { return h != first && !h.HasPrevious })
	err := onEach(hosts, func(h *host) error {
		if err := h.inspect(ctx); err != nil || !h.HasPrevious {
			return err
		}
		p.progress.say(h.name, "Erasing the previous server's data")
		return h.erasePrevious(ctx)
	})
	if err != nil && ctx.Err() == nil {
		p.progress.warn("the previous server's data stays in its data directory, in .capk3s-previous, until clusterctl k3s down: %v", err)
	}
	return ctx.Err()
}
