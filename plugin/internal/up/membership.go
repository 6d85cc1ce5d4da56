package up

import (
	"context"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// recordAuthorizations also takes over the keys that commands in other directories have recorded on the hosts.
func recordAuthorizations(recorded *authorizations, b *blueprint, hosts hostSet) error {
	for _, h := range hosts {
		if !h.keepsKey {
			recorded.add(h.name, h.spec, h.trust.File(), append(h.membership.KeysOf(b.id()), b.publicKey())...)
		}
		recorded.setDestination(h.spec.Address, h.destination)
	}
	return recorded.save()
}

// authorize adds the cluster's key to a host, and verifies that it logs in.
func authorize(ctx context.Context, b *blueprint, h *host, p *progress) error {
	added, err := h.changeKeys(ctx, func(login hostops.Login, keys ...string) (bool, *refusal.Error) {
		return hostops.Authorize(login, b.id(), b.cluster.Name, keys[0])
	}, b.publicKey())
	if err != nil {
		return err
	}
	if added {
		p.say(h.name, "Added the cluster's own SSH key to ~%s/.ssh/authorized_keys", userOf(h.spec))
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

// assign gives a host to the cluster until it leaves. token is that of its reservation.
func assign(ctx context.Context, b *blueprint, h *host, token string) error {
	if h.keepsKey {
		return nil
	}
	if err := h.perform(ctx, hostops.Assign(token, b.id(), b.cluster.Name)); err != nil {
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
}
