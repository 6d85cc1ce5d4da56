package members

import (
	"context"
	"slices"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

// RecordAuthorizations also takes over the keys that commands in other directories have recorded on the hosts.
func RecordAuthorizations(recorded *files.Authorizations, b *files.Blueprint, hosts access.Hosts) error {
	for _, h := range hosts {
		if !h.KeepsKey {
			recorded.Add(h.Name, h.Spec, h.Trust.File(), append(h.Membership.KeysOf(b.ID()), b.PublicKey())...)
		}
		recorded.SetDestination(h.Spec.Address, h.Destination)
	}
	return recorded.Save()
}

// Authorize adds the cluster's key to a host, and verifies that it logs in.
func Authorize(ctx context.Context, b *files.Blueprint, h *access.Host, p *progress.Printer) error {
	added, err := h.ChangeKeys(ctx, func(login hostops.Login, keys ...string) (bool, *refusal.Error) {
		return hostops.Authorize(login, b.ID(), b.Cluster.Name, keys[0])
	}, b.PublicKey())
	if err != nil {
		return err
	}
	if added {
		p.Say(h.Name, "Added the cluster's own SSH key to ~%s/.ssh/authorized_keys", files.UserOf(h.Spec))
	}
	// The server may read a different file.
	connection, err := h.Login(ctx, "the cluster's key "+b.PublicKey(), b.ClusterKey())
	if err != nil {
		return err
	}
	connection.Close()
	h.Signers = files.Distinct(slices.Insert(h.Signers, 0, b.ClusterKey())...)
	return nil
}

// Assign gives a host to the cluster until it leaves. token is that of its reservation.
func Assign(ctx context.Context, b *files.Blueprint, h *access.Host, token string) error {
	if h.KeepsKey {
		return nil
	}
	if err := h.Perform(ctx, hostops.Assign(token, b.ID(), b.Cluster.Name)); err != nil {
		return err
	}
	// No other cluster had the host, so its other keys are those of commands that were given up.
	var abandoned []string
	for key, clusterID := range h.Membership.Keys {
		if clusterID != b.ID() {
			abandoned = append(abandoned, key)
		}
	}
	_, err := h.ChangeKeys(ctx, hostops.Revoke, abandoned...)
	return err
}
