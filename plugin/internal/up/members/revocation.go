package members

import (
	"context"
	"errors"
	"slices"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/livecluster"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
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
	files.Authorization
	keys    []string
	hasLeft bool
}

// staleKeys returns the recorded keys that the cluster in a backup no longer uses.
func staleKeys(b *files.Blueprint, recorded *files.Authorizations) (due []revocation) {
	for _, login := range recorded.Logins() {
		stale := revocation{Authorization: login, keys: recorded.KeysOn(login.Spec()), hasLeft: true}
		for _, object := range b.Hosts {
			if object.Spec.Address != login.Address {
				continue
			}
			stale.hasLeft = false
			if login.IsFor(object.Spec) {
				stale.keys = slices.DeleteFunc(stale.keys, func(key string) bool { return b.UsesKeyOn(object, key) })
			}
		}
		if len(stale.keys) > 0 {
			due = append(due, stale)
		}
	}
	return due
}

// Revoker removes the SSH keys that a cluster no longer uses from its hosts, and from those that have left.
type Revoker struct {
	Name string
	// Written is the backup that the command has just written, and Live is the cluster's state at that time.
	Written *files.Blueprint
	Live    *livecluster.State
	// NamesHosts is false for a plain backup, which may run without the user's own key.
	NamesHosts     bool
	Authorizations *files.Authorizations
	Reservations   *access.Reservations
	Access         *access.Client
	Progress       *progress.Printer
}

// RevokeStaleKeys follows a backup, so the newest backup always has a key that works. It only warns of a host that it cannot change.
func (r Revoker) RevokeStaleKeys(ctx context.Context) error {
	for _, object := range r.Written.OwnHosts() {
		r.Authorizations.Follow(object, r.Written.Data(object.Spec.SecretName, infrav1.KnownHostsKey))
	}
	r.Authorizations.AddHostsOf(r.Written)
	// A backup from cron has only the cluster's key, and must not repeat a refused login every night.
	due := slices.DeleteFunc(staleKeys(r.Written, r.Authorizations), func(stale revocation) bool {
		isGone := r.Authorizations.HasState(stale.Spec(), files.Gone)
		wouldBeRefused := r.Authorizations.HasState(stale.Spec(), files.Revoked) && !r.NamesHosts
		return isGone || wouldBeRefused
	})
	if err := r.Authorizations.Save(); err != nil {
		return err
	}
	errs := access.ErrorsOnEach(due, func(stale revocation) error { return r.revoke(ctx, stale) })
	for i, stale := range due {
		switch err := errs[i]; {
		case err == nil:
			r.Authorizations.Remove(stale.Spec(), stale.keys...)
		case ctx.Err() != nil:
		case errors.Is(err, errHasMachine):
			r.Progress.Warn("host %s: %v. To keep the host, run: clusterctl k3s up %s --servers %s (--workers for a worker)", stale.Host, err, r.Name,
				output.ShellWords(stale.Host+"="+stale.User+"@"+stale.Address))
		case errors.Is(err, errKeepsData):
			r.Progress.Warn("host %s (%s) has left the cluster, but %v. To erase it, see %s", stale.Host, stale.Address, err, access.FreeHostProcedure)
		case errors.Is(err, errRefusesKey), r.Authorizations.HasState(stale.Spec(), files.Revoked):
			r.Authorizations.SetState(stale.Spec(), files.Revoked)
		case stale.hasLeft:
			r.Progress.Warn("host %s has left the cluster, but may still have its SSH key or its data: %v. The next run tries again. %s", stale.Host, err,
				r.Authorizations.GiveUpAdvice())
		default:
			r.Progress.Warn("host %s may still accept a previous SSH key of the cluster: %v. The next run tries again", stale.Host, err)
		}
	}
	return errors.Join(r.Authorizations.Save(), ctx.Err())
}

func (r Revoker) revoke(ctx context.Context, stale revocation) error {
	b := r.Written
	h, err := r.Access.HostFor(b, stale.Authorization)
	if err != nil {
		return err
	}
	defer h.Disconnect()
	if err := h.Inspect(ctx); err != nil {
		if stale.hasLeft && h.RefusesAll(err, stale.keys) {
			return errRefusesKey
		}
		return err
	}
	if machine := b.MachineWith(h.Report.Claim); machine != nil && files.Named(b.Hosts, machine.Spec.Host) == nil {
		return errHasMachine
	}
	if !r.Reservations.Covers(h) {
		if err := h.Perform(ctx, hostops.Reserve(r.Reservations.Token, r.Name)); err != nil {
			return err
		}
		defer r.Reservations.End(h)
	}
	if current := r.currentObjectOf(h); current != nil {
		// The host has a new address or a new name, and its other entries cover its key.
		stale.hasLeft = false
		stale.keys = slices.DeleteFunc(slices.Clone(stale.keys), func(key string) bool {
			return stale.User == files.UserOf(current.Spec) && b.UsesKeyOn(current, key)
		})
	}
	operation := hostops.Revoke
	if stale.hasLeft {
		operation = b.Leave
	}
	keepsData := stale.hasLeft && (h.BelongsTo(b) || h.HasAttemptOf(b))
	removed, err := h.ChangeKeys(ctx, operation, stale.keys...)
	switch {
	case err != nil:
		return err
	case removed && stale.hasLeft:
		r.Progress.Say(h.Name, "Removed the cluster's SSH key, because the host has left")
	case removed:
		r.Progress.Say(h.Name, "Revoked the cluster's previous SSH key")
	}
	if keepsData {
		return errKeepsData
	}
	return nil
}

// currentObjectOf returns the object under which the cluster still has an inspected host, or nil.
func (r Revoker) currentObjectOf(h *access.Host) *infrav1.KThreesSSHHost {
	b := r.Written
	if machine := b.MachineWith(h.Report.Claim); machine != nil {
		return files.Named(b.Hosts, machine.Spec.Host)
	}
	hostName := clusterv1.MachineAddress{Type: clusterv1.MachineHostName, Address: h.Report.HostName}
	for _, object := range r.Live.Hosts.Items {
		hasSameKey := files.SharesHostKey(string(h.Trust.File()), string(b.Data(object.Spec.SecretName, infrav1.KnownHostsKey)))
		if hasSameKey && slices.Contains(object.Status.Addresses, hostName) {
			return files.Named(b.Hosts, object.Name)
		}
	}
	return nil
}
