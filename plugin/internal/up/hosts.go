package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/members"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/recovery"
)

// resolveHosts turns the command's arguments into hosts. It reads the newest backup if a host was named without a user.
func (r *run) resolveHosts(ctx context.Context) error {
	given, err := r.access.Resolve(ctx, r.servers, r.workers, r.knownHosts)
	if err != nil {
		return err
	}
	r.hosts = given.Hosts
	newest, err := r.files.NewestBackup()
	if err == nil && given.HasDefaultUser() {
		r.newest, err = r.readNewest(ctx)
	}
	if err != nil {
		return err
	}
	return r.access.Settle(ctx, given, r.newest, cmp.Or(newest, r.backupFile) != "")
}

// reserveHosts reserves the hosts, and the endpoint of a cluster that has yet to start. It fails if a host has changed since its check.
func (r *run) reserveHosts(ctx context.Context) error {
	isFirstCall := r.reservations.IsEmpty()
	if isFirstCall && r.mode.startsServer() {
		if err := r.files.LockEndpoint(r.blueprint); err != nil {
			return preflight.Unchanged(err)
		}
	}
	checked := map[*access.Host]string{}
	for _, h := range r.hosts {
		checked[h] = h.Report.Claim
	}
	if err := r.reservations.Reserve(ctx, r.hosts); err != nil {
		return preflight.Unchanged(err)
	}
	return preflight.Unchanged(access.OnEach(r.hosts, func(h *access.Host) error {
		// In the other modes, the cluster's own providers can claim a host.
		if isPlanned := r.mode == creation || r.mode == newRecovery; isPlanned && h.Report.Claim != checked[h] {
			return errors.New("its claim has changed since the check. Run the command again")
		}
		return r.hostChecks().CheckMembership(h)
	}))
}

// prepareHosts gives each host the cluster's SSH key and the providers' image.
func (r *run) prepareHosts(ctx context.Context) error {
	// A prompt for the passphrase can outlast the reservations.
	if err := r.reserveHosts(ctx); err != nil {
		return err
	}
	if err := r.openAuthorizations(ctx); err != nil {
		return err
	}
	if err := members.RecordAuthorizations(r.authorizations, r.blueprint, r.hosts); err != nil {
		return err
	}
	return access.OnEach(r.hosts, func(h *access.Host) error {
		if !h.KeepsKey {
			if err := members.Authorize(ctx, r.blueprint, h, r.progress); err != nil {
				return err
			}
		}
		return r.providerSource().ProvideImage(ctx, h)
	})
}

// assignToCluster gives the hosts to the cluster until they leave. Before that, an interrupted command keeps no other cluster from them.
func (r *run) assignToCluster(ctx context.Context) error {
	b := r.blueprint
	if r.mode.startsServer() {
		if err := r.checkEndpointIsUnused(ctx); err != nil {
			return err
		}
		if err := r.files.HoldEndpoint(b); err != nil {
			return fmt.Errorf("recording the endpoint: %w", err)
		}
	}
	return access.OnEach(r.hosts, func(h *access.Host) error { return members.Assign(ctx, b, h, r.reservations.Token) })
}

// checkEndpointIsUnused repeats the check just before the first server starts, because a different computer may have been faster.
func (r *run) checkEndpointIsUnused(ctx context.Context) error {
	machine, first := r.hosts.First(r.blueprint)
	hasStarted := (r.blueprint.Snapshot() != "" && r.recovery.IsCommitted()) || first.Report.Claim == machine.Spec.ProviderID
	if endpoint := k3s.EndpointOf(r.blueprint.Cluster); !hasStarted && r.responds(ctx, endpoint) {
		wayOut := "To remove the cluster's SSH key from the hosts, run: clusterctl k3s down " + r.name
		if r.blueprint.Snapshot() != "" {
			wayOut = "To keep that server, run: " + recovery.CancelCommand(r.name)
		}
		return fmt.Errorf("no server was started, because a K3s server now responds at %s. %s", endpoint, wayOut)
	}
	return nil
}

// Add does nothing if the hosts come from the backup.
func (r *run) addHosts(ctx context.Context) error {
	if !r.namesHosts() {
		return nil
	}
	return r.hostAdder().Add(ctx)
}

func (r *run) awaitCluster(ctx context.Context) error {
	return livecluster.AwaitReady(ctx, r.client, r.name, r.hosts, r.progress)
}
