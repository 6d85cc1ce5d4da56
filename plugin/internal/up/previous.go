package up

import (
	"context"
	"fmt"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// previousCluster is what the hosts of a recovery still have of the cluster that it replaces.
type previousCluster struct {
	// blueprint is the unfinished backup of the recovery.
	blueprint *files.Blueprint
	hosts     access.Hosts
	progress  *progress.Printer
}

// stopPreviousCluster stops all that remains of the previous cluster, and deletes no data.
func (p previousCluster) stopPreviousCluster(ctx context.Context) error {
	machine, first := p.hosts.First(p.blueprint)
	if first.Report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return access.OnEach(p.hosts, func(h *access.Host) (err error) {
		switch {
		case h.IsReleasedBy(p.blueprint):
			p.progress.Say(h.Name, "Stopping K3s and all Pods")
			err = h.Shell().StopK3s(ctx, h.Report.Claim, "*")
		case h.StaysWorkerIn(p.blueprint):
			err = stopWorker(ctx, h, p.progress)
		}
		return err
	})
}

// stopWorker keeps the worker's providers from acting on the objects of a different server.
func stopWorker(ctx context.Context, h *access.Host, p *progress.Printer) error {
	p.Say(h.Name, "Stopping K3s and the providers. Other Pods keep running")
	return h.Shell().StopK3s(ctx, h.Report.Claim, "capi-*")
}

// clearFirstHost leaves the first host without a claim. It sets a previous server aside, and erases the server of an earlier attempt.
func (p previousCluster) clearFirstHost(ctx context.Context) error {
	machine, first := p.hosts.First(p.blueprint)
	if first.Report.Claim == machine.Spec.ProviderID {
		return nil
	}
	return access.OnEach([]*access.Host{first}, func(h *access.Host) error {
		id, isAttempt := h.Report.Claim, h.HasAttempt()
		if err := p.clearEarlierRecovery(ctx, h); err != nil {
			return err
		}
		if isAttempt {
			if err := h.Perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
		}
		if err := h.Perform(ctx, hostops.BeginAttempt(machine.Spec.ProviderID)); err != nil || !h.IsReleasedBy(p.blueprint) {
			return err
		}
		if isAttempt {
			p.progress.Say(h.Name, "Erasing the server of the earlier attempt")
			return h.Erase(ctx, id)
		}
		p.progress.Say(h.Name, "Setting the previous server's data aside")
		if err := h.Perform(ctx, hostops.SetAside(id)); err != nil {
			const advice = "%w. Correct the cause, and run the same command again. To return to the previous servers, run: %s"
			return fmt.Errorf(advice, err, cancelCommand(p.blueprint.Cluster.Name))
		}
		p.progress.Say(h.Name, "Removing the previous K3s. Its data stays until the recovery has finished")
		return h.Erase(ctx, id)
	})
}

// clearEarlierRecovery makes room on a host that still has the data from before a recovery that was handed over, but did not finish.
func (p previousCluster) clearEarlierRecovery(ctx context.Context, h *access.Host) error {
	switch {
	case !h.HasPrevious || len(h.Attempts) > 0:
		return nil
	case h.Report.Claim != "":
		return h.Perform(ctx, hostops.AbsorbPrevious())
	}
	// The recovered cluster has worked, because its provider has replaced this server.
	p.progress.Say(h.Name, "Erasing the data from before an earlier recovery")
	return h.ErasePrevious(ctx)
}

// handOverRecovery ends the time in which the recovery can be canceled, because the providers erase the other previous servers.
func (r *run) handOverRecovery(ctx context.Context) error {
	err := access.OnEach(r.hosts, func(h *access.Host) error {
		if h.IsReleasedBy(r.blueprint) {
			// The cancellation of a later recovery must not start this server beside the restored one.
			if err := h.Shell().GiveUp(ctx, h.Report.Claim); err != nil {
				return err
			}
		}
		return h.Perform(ctx, hostops.EndAttempts())
	})
	if err != nil {
		return err
	}
	return r.handOver(ctx)
}

// erasePreviousData only warns of a failure, so that a lost host does not keep the recovery from its end.
func (p previousCluster) erasePreviousData(ctx context.Context) error {
	_, first := p.hosts.First(p.blueprint)
	hosts := slices.DeleteFunc(slices.Clone(p.hosts), func(h *access.Host) bool { return h != first && !h.HasPrevious })
	err := access.OnEach(hosts, func(h *access.Host) error {
		if err := h.Inspect(ctx); err != nil || !h.HasPrevious {
			return err
		}
		p.progress.Say(h.Name, "Erasing the previous server's data")
		return h.ErasePrevious(ctx)
	})
	if err != nil && ctx.Err() == nil {
		p.progress.Warn("the previous server's data stays in its data directory, in .capk3s-previous, until clusterctl k3s down: %v", err)
	}
	return ctx.Err()
}
