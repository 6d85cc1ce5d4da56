package recovery

import (
	"context"
	"fmt"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// These are the steps of a recovery that change a host. None of them decides whether it is due.

func (r *Recovery) prepare(ctx context.Context) error { return r.Prepare(ctx) }

func (r *Recovery) adopt(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Found the cluster's data from before the reinstallation")
	return h.Perform(ctx, hostops.AdoptData(releasedOn(r.blueprint, h.Name), r.blueprint.QualifiedName(), r.blueprint.ConfigOf(h.Server).DataDir()))
}

func (r *Recovery) stop(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Stopping K3s and all Pods")
	return h.Shell().StopServer(ctx, h.Report.Claim, r.state.attempt().First)
}

// stopWorker keeps the worker's providers from acting on the objects of a different server.
func (r *Recovery) stopWorker(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Stopping K3s and the providers. Other Pods keep running")
	return h.Shell().StopK3s(ctx, h.Report.Claim, "capi-*")
}

func (r *Recovery) startK3s(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Starting K3s")
	return h.Shell().StartK3s(ctx, h.Report.Claim)
}

func (r *Recovery) keepVolumes(ctx context.Context, h *access.Host) error {
	return h.Perform(ctx, hostops.KeepVolumes(h.Report.Claim, r.blueprint.QualifiedName(), r.blueprint.ConfigOf(h.Server).DataDir()+"/storage"))
}

func (r *Recovery) revealVolumes(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Moving the previous server's volumes back")
	return h.Perform(ctx, hostops.RevealVolumes(r.blueprint.QualifiedName()))
}

func (r *Recovery) absorbPrevious(ctx context.Context, h *access.Host) error {
	return h.Perform(ctx, hostops.AbsorbPrevious())
}

// recordAttempts writes down an attempt of v0.9.0, which only a file that the cleanup removes would show.
func recordAttempts(ctx context.Context, h *access.Host) error {
	if !h.HasAttempt() {
		return nil
	}
	return h.Perform(ctx, hostops.BeginAttempt(h.Report.Claim))
}

func (r *Recovery) beginAttempt(ctx context.Context, h *access.Host) error {
	if err := recordAttempts(ctx, h); err != nil {
		return err
	}
	return h.Perform(ctx, hostops.BeginAttempt(r.state.attempt().First))
}

func (r *Recovery) endAttempts(ctx context.Context, h *access.Host) error {
	return h.Perform(ctx, hostops.EndAttempts())
}

func (r *Recovery) setAside(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Setting the previous server's data aside. Its local volumes stay in place")
	if err := h.Perform(ctx, hostops.SetAside(h.Report.Claim, r.blueprint.QualifiedName())); err != nil {
		return fmt.Errorf("%w. Correct the cause, and run the same command again. To return to the previous servers, run: %s", err, CancelCommand(r.Name))
	}
	return nil
}

func (r *Recovery) removeK3s(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Removing the previous K3s. Its data stays until the recovery has finished")
	return h.Erase(ctx, h.Report.Claim)
}

func (r *Recovery) replaceAttempt(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Erasing the server of the earlier attempt")
	id := h.Report.Claim
	if err := r.keepVolumes(ctx, h); err != nil {
		return err
	}
	return h.Erase(ctx, id)
}

func (r *Recovery) restore(ctx context.Context, first []*access.Host) (err error) {
	h := first[0]
	if r.client, err = r.Connect(ctx); err != nil {
		return err
	}
	cancel := CancelCommand(r.Name)
	meanwhile := func() {
		// The bootstrap would repeat a failed restore silently for 15 minutes. The caller's next poll reports a lost connection.
		if hasFailed, _ := h.Shell().HasRestoreFailed(ctx); hasFailed {
			r.Progress.Say(h.Name, "The restore failed, and the host keeps trying. Its /run/k3s-restore.log has the cause. Interrupt the command, and run it with "+
				"a different snapshot, or return to the previous servers with: %s", cancel)
			return
		}
		_ = r.bypassOnFirstServer(ctx) // The next step repeats this until it succeeds.
	}
	return r.Watch(ctx, stall.FirstServer, func(ctx context.Context) error {
		return r.Bootstrap(ctx, meanwhile, "The previous data is not erased. To return to it, run: "+cancel)
	})
}

func (r *Recovery) freeHost(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Erasing the data from before an earlier recovery")
	return h.ErasePrevious(ctx)
}

// erasePrevious only warns of a failure, because the cluster works.
func (r *Recovery) erasePrevious(ctx context.Context, hosts []*access.Host) error {
	err := access.OnEach(hosts, func(h *access.Host) error {
		r.Progress.Say(h.Name, "Erasing the previous server's data")
		return h.ErasePrevious(ctx)
	})
	if err != nil && ctx.Err() == nil {
		r.Progress.Warn("the previous server's data stays in its data directory, in .capk3s-previous, until clusterctl k3s down: %v", err)
	}
	return ctx.Err()
}
