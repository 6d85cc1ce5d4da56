package up

import (
	"context"
	"errors"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

var (
	// errKeepsData means that a host has left, and has lost the cluster's key, but not its data.
	errKeepsData = errors.New("it still has the cluster's data, and may run K3s")

	// errRefusesKey means that a host has left, and accepts neither the cluster's key nor the user's.
	errRefusesKey = errors.New("it refuses the key")

	errHasMachine = errors.New("its KThreesSSHHost was deleted, but its Machine still runs on it")
)

// revocation is the work on one host: the keys to revoke, and whether the host has left the cluster.
type revocation struct {
	authorization
	keys    []string
	hasLeft bool
}

// staleKeys returns the recorded keys that the cluster in a backup no longer uses.
func staleKeys(b *blueprint, recorded *authorizations) (due []revocation) {
	for _, login := range recorded.logins() {
		stale := revocation{authorization: login, keys: recorded.keysOn(login.spec()), hasLeft: true}
		for _, object := range b.hosts {
			if object.Spec.Address != login.Address {
				continue
			}
			stale.hasLeft = false
			if login.isFor(object.Spec) {
				stale.keys = slices.DeleteFunc(stale.keys, func(key string) bool { return b.usesKeyOn(object, key) })
			}
		}
		if len(stale.keys) > 0 {
			due = append(due, stale)
		}
	}
	return due
}

// revoker removes the SSH keys that a cluster no longer uses from its hosts, and from those that have left.
type revoker struct {
	name string
	// written is the backup that the command has just written, and live is the cluster's state at that time.
	written *blueprint
	live    *liveCluster
	// namesHosts is false for a plain backup, which may run without the user's own key.
	namesHosts     bool
	authorizations *authorizations
	reservations   *reservations
	access         *accessClient
	progress       *progress
}

// revokeStaleKeys follows a backup, so the newest backup always has a key that works. It only warns of a host that it cannot change.
func (r revoker) revokeStaleKeys(ctx context.Context) error {
	for _, object := range r.written.ownHosts() {
		r.authorizations.follow(object, r.written.data(object.Spec.SecretName, infrav1.KnownHostsKey))
	}
	r.authorizations.addHostsOf(r.written)
	// A backup from cron has only the cluster's key, and must not repeat a refused login every night.
	due := slices.DeleteFunc(staleKeys(r.written, r.authorizations), func(stale revocation) bool {
		isGone := r.authorizations.hasState(stale.spec(), gone)
		wouldBeRefused := r.authorizations.hasState(stale.spec(), revoked) && !r.namesHosts
		return isGone || wouldBeRefused
	})
	if err := r.authorizations.save(); err != nil {
		return err
	}
	errs := errorsOnEach(due, func(stale revocation) error { return r.revoke(ctx, stale) })
	for i, stale := range due {
		switch err := errs[i]; {
		case err == nil:
			r.authorizations.remove(stale.spec(), stale.keys...)
		case ctx.Err() != nil:
		case errors.Is(err, errHasMachine):
			r.progress.warn("host %s: %v. To keep the host, run: clusterctl k3s up %s --servers %s (--workers for a worker)", stale.Host, err, r.name,
				output.ShellWords(stale.Host+"="+stale.User+"@"+stale.Address))
		case errors.Is(err, errKeepsData):
			r.progress.warn("host %s (%s) has left the cluster, but %v. To erase it, see %s", stale.Host, stale.Address, err, freeHostProcedure)
		case errors.Is(err, errRefusesKey), r.authorizations.hasState(stale.spec(), revoked):
			r.authorizations.setState(stale.spec(), revoked)
		case stale.hasLeft:
			r.progress.warn("host %s has left the cluster, but may still have its SSH key or its data: %v. The next run tries again. %s", stale.Host, err,
				r.authorizations.giveUpAdvice())
		default:
			r.progress.warn("host %s may still accept a previous SSH key of the cluster: %v. The next run tries again", stale.Host, err)
		}
	}
	return errors.Join(r.authorizations.save(), ctx.Err())
}

func (r revoker) revoke(ctx context.Context, stale revocation) error {
	b := r.written
	h, err := r.access.hostFor(b, stale.authorization)
	if err != nil {
		return err
	}
	defer h.disconnect()
	if err := h.inspect(ctx); err != nil {
		if stale.hasLeft && h.refusesAll(err, stale.keys) {
			return errRefusesKey
		}
		return err
	}
	if machine := b.machineWith(h.report.Claim); machine != nil && named(b.hosts, machine.Spec.Host) == nil {
		return errHasMachine
	}
	if !r.reservations.covers(h) {
		if err := h.perform(ctx, hostops.Reserve(r.reservations.token, r.name)); err != nil {
			return err
		}
		defer r.reservations.endReservation(h)
	}
	if current := r.currentObjectOf(h); current != nil {
		// The host has a new address or a new name, and its other entries cover its key.
		stale.hasLeft = false
		stale.keys = slices.DeleteFunc(slices.Clone(stale.keys), func(key string) bool {
			return stale.User == userOf(current.Spec) && b.usesKeyOn(current, key)
		})
	}
	operation := hostops.Revoke
	if stale.hasLeft {
		operation = b.leave
	}
	keepsData := stale.hasLeft && (h.belongsTo(b) || h.hasAttemptOf(b))
	removed, err := h.changeKeys(ctx, operation, stale.keys...)
	switch {
	case err != nil:
		return err
	case removed && stale.hasLeft:
		r.progress.say(h.name, "Removed the cluster's SSH key, because the host has left")
	case removed:
		r.progress.say(h.name, "Revoked the cluster's previous SSH key")
	}
	if keepsData {
		return errKeepsData
	}
	return nil
}

// currentObjectOf returns the object under which the cluster still has an inspected host, or nil.
func (r revoker) currentObjectOf(h *host) *infrav1.KThreesSSHHost {
	b := r.written
	if machine := b.machineWith(h.report.Claim); machine != nil {
		return named(b.hosts, machine.Spec.Host)
	}
	hostName := clusterv1.MachineAddress{Type: clusterv1.MachineHostName, Address: h.report.HostName}
	for _, object := range r.live.hosts.Items {
		hasSameKey := sharesHostKey(string(h.trust.File()), string(b.data(object.Spec.SecretName, infrav1.KnownHostsKey)))
		if hasSameKey && slices.Contains(object.Status.Addresses, hostName) {
			return named(b.hosts, object.Name)
		}
	}
	return nil
}
