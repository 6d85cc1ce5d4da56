package up

import (
	"context"
	"fmt"
	"slices"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// checkMembership returns an error for a host of a different cluster, whose providers could claim it, and are root on it.
func (r *run) checkMembership(h *host) error {
	b := r.blueprint
	own := []*blueprint{b}
	if r.newest != nil && r.newest.isSameCluster(b) {
		own = append(own, r.newest)
	}
	isOwn := func(id string) bool { return slices.ContainsFunc(own, func(b *blueprint) bool { return b.id() == id }) }
	isAssigned := h.membership.ClusterID != ""
	hasOwnClaim := h.belongsTo(b) || b.releases(h)
	switch {
	case hasOwnClaim, isAssigned && isOwn(h.membership.ClusterID):
		return nil
	case isAssigned:
		return foreignHostError(h.membership.ClusterName)
	}
	// v0.9.0 assigned no hosts, and recorded no keys.
	isListed := r.mode != creation && slices.ContainsFunc(b.hosts, func(object *infrav1.KThreesSSHHost) bool { return object.Spec.Address == h.spec.Address })
	for key, name := range h.authorized {
		if _, isRecorded := h.membership.Keys[key]; !isRecorded && !isOwn(idOf(key)) && !isListed {
			return foreignHostError(name)
		}
	}
	return nil
}

func foreignHostError(cluster string) error {
	return fmt.Errorf("it belongs to a different cluster, named %s. To free only this host, delete its KThreesSSHHost in that cluster, and run clusterctl k3s up %[1]s in "+
		"that cluster's directory. To erase that whole cluster instead, run clusterctl k3s down %[1]s there. If that directory is lost, delete the lines that end "+
		"with capk3s:%[1]s from the host's ~/.ssh/authorized_keys, and run on the host: sudo rm -rf %s", cluster, hostops.OwnDirectory)
}

func (r *run) openAuthorizations(ctx context.Context) (err error) {
	if r.authorizations == nil {
		r.authorizations, err = r.loadAuthorizations(ctx, r.blueprint)
	}
	return err
}

// prepareHosts gives each host the cluster's SSH key and the providers' image.
func (r *run) prepareHosts(ctx context.Context) error {
	// A prompt for the passphrase can outlast the reservations.
	if err := r.reserveHosts(ctx); err != nil {
		return err
	}
	if err := r.recordAuthorizations(ctx); err != nil {
		return err
	}
	return onEach(r.hosts, func(h *host) error {
		if !h.keepsKey {
			if err := r.authorize(ctx, h); err != nil {
				return err
			}
		}
		return r.provideImage(ctx, h)
	})
}

// recordAuthorizations also takes over the keys that commands in other directories have recorded on the hosts.
func (r *run) recordAuthorizations(ctx context.Context) error {
	b := r.blueprint
	if err := r.openAuthorizations(ctx); err != nil {
		return err
	}
	for _, h := range r.hosts {
		if !h.keepsKey {
			r.authorizations.add(h.name, h.spec, h.trust.File(), append(h.membership.KeysOf(b.id()), b.publicKey())...)
		}
		r.authorizations.setDestination(h.spec.Address, h.destination)
	}
	return r.authorizations.save()
}

func (r *run) authorize(ctx context.Context, h *host) error {
	b := r.blueprint
	added, err := h.changeKeys(ctx, func(login hostops.Login, keys ...string) (bool, *refusal.Error) {
		return hostops.Authorize(login, b.id(), r.name, keys[0])
	}, b.publicKey())
	if err != nil {
		return err
	}
	if added {
		r.progress.say(h.name, "Added the cluster's own SSH key to ~%s/.ssh/authorized_keys", userOf(h.spec))
	}
	// The server may read a different file.
	connection, err := h.login(ctx, "the cluster's key "+b.publicKey(), b.clusterKey())
	if err != nil {
		return err
	}
	connection.Close()
	h.signers = distinct(slices.Insert(h.signers, 0, b.clusterKey())...)
	return nil
}

// assignToCluster gives the hosts to the cluster until they leave. Before that, an interrupted command keeps no other cluster from them.
func (r *run) assignToCluster(ctx context.Context) error {
	b := r.blueprint
	if r.startsServer() {
		if err := r.checkEndpointIsUnused(ctx); err != nil {
			return err
		}
		if err := r.holdEndpoint(b); err != nil {
			return fmt.Errorf("recording the endpoint: %w", err)
		}
	}
	return onEach(r.hosts, func(h *host) error {
		if h.keepsKey {
			return nil
		}
		if err := h.perform(ctx, hostops.Assign(r.token(), b.id(), r.name)); err != nil {
			return err
		}
		// No other cluster had the host, so its other keys are those of commands that were given up.
		var abandoned []string
		for key, clusterID := range h.membership.Keys {
			if clusterID != b.id() {
				abandoned = append(abandoned, key)
			}
		}
		_, err := h.changeKeys(ctx, hostops.Revoke, abandoned...)
		return err
	})
}

// checkEndpointIsUnused repeats the check just before the first server starts, because a different computer may have been faster.
func (r *run) checkEndpointIsUnused(ctx context.Context) error {
	machine, first := r.first()
	if endpoint := k3s.EndpointOf(r.blueprint.cluster); first.report.Claim != machine.Spec.ProviderID && r.responds(ctx, endpoint) {
		wayOut := "To remove the cluster's SSH key from the hosts, run: clusterctl k3s down " + r.name
		if r.blueprint.snapshot() != "" {
			wayOut = "To keep that server, run: " + r.cancelCommand()
		}
		return fmt.Errorf("no server was started, because a K3s server now responds at %s. %s", endpoint, wayOut)
	}
	return nil
}
