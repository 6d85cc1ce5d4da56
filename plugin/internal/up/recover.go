package up

import (
	"context"
	"fmt"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/podnet"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/providers"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
	"github.com/capk3s/capk3s/plugin/internal/up/stall"
)

// The methods in this file connect package recovery to the command, and to the steps that it shares with a creation.

func (r *run) newRecovery() *recovery.Recovery {
	return &recovery.Recovery{
		Name: r.name, Files: r.files, Access: r.access, Reservations: r.reservations, Progress: r.progress,
		Snapshot: r.snapshot, BackupFile: r.backupFile, Version: r.version,
		EraseHosts: r.eraseHosts, Cancels: r.cancelRecovery, NamesHosts: r.namesHosts(),

		UseHosts:   func(hosts access.Hosts) { r.hosts = hosts },
		ReadBackup: r.readBackup,
		Responds:   func(ctx context.Context) bool { return r.responds(ctx, k3s.EndpointOf(r.blueprint.Cluster)) },
		Diagnose:   r.diagnose,
		Connect: func(ctx context.Context) (*target.Management, error) {
			err := r.connectWithKubeconfig(ctx)
			return r.client, err
		},
		ConnectTo:    r.connect,
		Watch:        r.watch,
		Bootstrap:    r.bootstrap,
		Prepare:      r.prepareRecovery,
		OpenCluster:  r.openCluster,
		Install:      r.watched(stall.Providers, step(r.installer, providers.Installer.Install)),
		HandOver:     r.watched(stall.Cluster, r.handOver),
		AddHosts:     r.watched(stall.Cluster, r.addRecoveredHosts),
		AwaitCluster: r.watched(stall.Cluster, r.awaitCluster),
	}
}

// selectRecoveryMode observes the hosts of an unfinished recovery, because they decide whether it can continue.
func (r *run) selectRecoveryMode(ctx context.Context) (mode, error) {
	b := r.newest
	switch {
	case b == nil:
		return newRecovery, nil
	case r.recovery.WasCompletedBy(b) && r.responds(ctx, k3s.EndpointOf(b.Cluster)):
		r.progress.Say(r.name, "The cluster was already recovered from this snapshot")
		return r.modeOfCompleteCluster(), nil
	}
	if hasInputs, err := r.recovery.HasInputsOf(ctx, b); !hasInputs {
		return newRecovery, err
	}
	r.mode = resumedRecovery
	if err := r.observe(ctx, b); err != nil || r.recovery.CanResume() {
		return resumedRecovery, err
	}
	return newRecovery, nil
}

// observe makes the command and its recovery work with a backup.
func (r *run) observe(ctx context.Context, b *files.Blueprint) error {
	if err := r.use(b); err != nil {
		return err
	}
	return r.recovery.Observe(ctx, b, r.newest, r.hosts)
}

// selectBackup reads the snapshot, and continues with the backup that fits it best.
func (r *run) selectBackup(ctx context.Context) error {
	b, err := r.recovery.SelectBackup(ctx)
	if err != nil {
		return preflight.Unchanged(err)
	}
	if err := r.observe(ctx, b); err != nil {
		return err
	}
	return r.recovery.CheckHostsArePresent()
}

func (r *run) planRecovery(ctx context.Context) error {
	return r.recovery.Plan(ctx, r.providerSource())
}

func (r *run) writeAttempt(ctx context.Context) error {
	if err := r.writeKeys(ctx); err != nil {
		return err
	}
	return r.recovery.Begin()
}

// checkRecovery leaves only the hosts that are present to the following phases.
func (r *run) checkRecovery(context.Context) error {
	b := r.blueprint
	for _, h := range r.hosts {
		if listed := files.Named(b.Hosts, h.Name); listed != nil && r.mode == resumedRecovery && !h.HasLoginOf(listed) {
			return fmt.Errorf("%w, or omit it", missingHostError(b, listed))
		}
	}
	r.hosts = r.recovery.Present()
	return r.recovery.Check()
}

func (r *run) prepareRecovery(ctx context.Context) error {
	if err := r.watch(ctx, stall.Upload, r.prepareHosts); err != nil {
		return err
	}
	if err := r.assignToCluster(ctx); err != nil {
		return err
	}
	return podnet.VXLANFilter.Apply(r.vxlanFilter(), ctx)
}

func (r *run) addRecoveredHosts(ctx context.Context) error {
	if err := r.addHosts(ctx); err != nil {
		return err
	}
	return r.finishKeyReplacement(ctx)
}

func (r *run) runRecovery(ctx context.Context) error {
	if err := r.recovery.Run(ctx); err != nil {
		return err
	}
	if r.mode == cancellation {
		r.outcome = r.recovery.Canceled()
	}
	return nil
}

// endRecovery returns the phase that writes the backup of the recovered cluster, and adds what that cluster lacks to the result.
func (r *run) endRecovery(backUp func(context.Context) error) func(context.Context) error {
	return func(ctx context.Context) error {
		findings := r.recovery.Findings(ctx)
		err := backUp(ctx)
		if done, isResult := r.outcome.(*result); isResult {
			done.Findings = findings
		}
		if r.written != nil && !r.written.Unfinished() {
			r.recovery.DeleteRecords()
		}
		return err
	}
}
