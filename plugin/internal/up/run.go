package up

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"

	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/target"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
)

// run is one call of "up".
type run struct {
	session
	options

	mode mode

	// blueprint has the objects that the mode works with. newest is the newest backup that "up" has written, or else that of --backup.
	// It is nil if there is neither.
	blueprint, newest *files.Blueprint

	// removed is the backup of the failed creation that this one replaces, or nil.
	removed *files.Blueprint

	// endpointOwner is the server whose own address is the endpoint of a new cluster, or empty.
	endpointOwner string

	// recovery is used by the modes that recover or cancel.
	recovery *recovery.Recovery

	// client is set once the cluster has a kubeconfig.
	client *target.Management

	// authorizations is nil until a phase needs it.
	authorizations *files.Authorizations

	// replacesKey is true while the command gives the hosts a new SSH key of a running cluster.
	replacesKey bool

	// confirm prompts the user. It is nil without a terminal.
	confirm func(context.Context) error

	// encrypts is true while the command encrypts the Secrets of a running cluster.
	encrypts bool

	// written is the last backup that the command has written of the running cluster, and live is its state at that time.
	written *files.Blueprint
	live    *livecluster.State

	// outcome is set by the last phase.
	outcome cli.TextPrinter
}

// end also closes the logins that only the recovery has.
func (r *run) end() {
	r.session.end()
	if r.recovery != nil {
		r.recovery.Close()
	}
}

// up runs the phases of the mode. With --dry-run, it prints them, runs only the checks, and writes a new cluster's manifest.
func (r *run) up(ctx context.Context, manifest io.Writer) error {
	if !r.dryRun {
		if err := r.files.LockFiles(); err != nil {
			return err
		}
	}
	if err := r.resolveHosts(ctx); err != nil {
		return err
	}
	r.recovery = r.newRecovery()
	if err := r.load(ctx); err != nil {
		return err
	}
	description, phases := r.phases()
	if r.dryRun {
		printPhases(r.progress, description, phases)
		phases = slices.DeleteFunc(phases, func(p phase) bool { return p.effect != checks })
	}
	var err error
	for _, p := range phases {
		if err = p.run(ctx); err != nil {
			break
		}
	}
	if r.live != nil {
		preflight.OfferCARotation(r.live.KThrees(), r.name, r.files.KubeconfigFile(), r.progress)
	}
	if done, isResult := r.outcome.(*result); isResult {
		done.Access = r.access.DescribeAccess()
	}
	// The checks choose the hosts' addresses. After a failed check, the user may need the manifest to correct it.
	if r.dryRun && r.mode == creation && ctx.Err() == nil {
		err = errors.Join(err, r.blueprint.Print(manifest))
	}
	return err
}

func (r *run) planCreation(ctx context.Context) error {
	b := r.blueprint
	if err := b.ApplyDefaults(ctx); err != nil {
		return preflight.Unchanged(err)
	}
	record, err := b.GenerateKeys(ctx)
	if err != nil {
		return preflight.Unchanged(err)
	}
	if err := members.AddSSHSecrets(b, r.newest, r.hosts); err != nil {
		return preflight.Unchanged(err)
	}
	return preflight.Unchanged(b.AddFirstServer(ctx, files.FirstServer{Host: cmp.Or(r.endpointOwner, r.hosts[0].Name)}, record))
}

// writeKeys writes the unfinished backup that the following phases carry out.
func (r *run) writeKeys(ctx context.Context) error {
	b := r.blueprint
	b.Sort()
	file, err := r.files.NextBackup()
	if err != nil {
		return err
	}
	if err := r.vault.Write(ctx, file, b.Objects); err != nil {
		return err
	}
	b.File = file
	r.progress.Say(r.name, "Wrote the cluster's keys to %s", file)
	return nil
}
