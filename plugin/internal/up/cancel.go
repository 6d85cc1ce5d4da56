package up

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

func cancelCommand(cluster string) string {
	return "clusterctl k3s up " + cluster + " --cancel-recovery"
}

// canceler undoes the unfinished recoveries of a cluster. Its steps begin with [canceler.checkCancelable].
type canceler struct {
	name string
	// blueprint is the backup of the newest recovery.
	blueprint    *blueprint
	hosts        hostSet
	readBackup   func(ctx context.Context, file string) (*blueprint, error)
	files        *directory
	access       *accessClient
	reservations *reservations
	progress     *progress

	// attempts has the backups of the recoveries to undo, newest first.
	attempts []*blueprint
	result   *canceled
}

// checkCancelable leaves the reachable hosts of all attempts in c.hosts. Each first server must be one of them, because it may be running.
func (c *canceler) checkCancelable(ctx context.Context) error {
	if err := c.loadAttempts(ctx); err != nil {
		return err
	}
	var reachable []*host
	for i, err := range errorsOnEach(c.hosts, func(h *host) error { return h.inspect(ctx) }) {
		h := c.hosts[i]
		isFirst := slices.ContainsFunc(c.attempts, func(b *blueprint) bool { return b.firstMachine().Spec.Host == h.name })
		switch {
		case err == nil:
			reachable = append(reachable, h)
		case isFirst:
			return fmt.Errorf("nothing was changed, because the restored server may be running on host %s: %w. If that host is lost for good, move %s away, "+
				"and run on each previous host: sudo systemctl enable --now k3s (k3s-agent on a worker)", h.name, err, filesOf(c.attempts))
		default:
			c.progress.say(h.name, "%v", err)
			c.result.Unreachable = append(c.result.Unreachable, h.name)
		}
	}
	c.hosts = reachable
	if err := c.checkNotHandedOver(); err != nil {
		return fmt.Errorf("%w. To finish it, run the command with --snapshot again", err)
	}
	// An earlier recovery that was handed over is the cluster to return to.
	if i := slices.IndexFunc(c.attempts, c.wasHandedOver); i >= 0 {
		c.attempts = c.attempts[:i]
	}
	return nil
}

// loadAttempts reads the backups of the unfinished recoveries, and adds the hosts that only an earlier one has.
func (c *canceler) loadAttempts(ctx context.Context) error {
	own, _, err := c.files.listBackups()
	if err != nil {
		return err
	}
	c.attempts = []*blueprint{c.blueprint}
	for _, file := range own[min(1, len(own)):] {
		b, err := c.readBackup(ctx, file)
		if err != nil || b.snapshot() == "" {
			break
		}
		c.attempts = append(c.attempts, b)
		hosts, err := c.access.hostsOf(b)
		if err != nil {
			return err
		}
		for _, h := range hosts {
			if !slices.ContainsFunc(c.hosts, func(known *host) bool { return known.spec.Address == h.spec.Address }) {
				c.hosts = append(c.hosts, h)
			}
		}
	}
	return ctx.Err()
}

func filesOf(backups []*blueprint) string {
	files := make([]string, len(backups))
	for i, b := range backups {
		files[i] = b.file
	}
	return strings.Join(files, ", ")
}

// wasHandedOver reports whether a host has the first server of a recovery, in place or set aside, and not as an attempt.
func (c *canceler) wasHandedOver(b *blueprint) bool {
	id := b.firstMachine().Spec.ProviderID
	return slices.ContainsFunc(c.hosts, func(h *host) bool {
		isInPlace := h.report.Claim == id && !h.hasAttempt()
		return isInPlace || h.PreviousClaim == id
	})
}

func (c *canceler) checkNotHandedOver() error {
	b := c.blueprint
	machine, first := c.hosts.first(c.blueprint)
	if first == nil {
		return fmt.Errorf("%s has no first server", b.file)
	}
	// The provider has replaced the first server if only the previous data is left.
	wasReplaced := first.HasPrevious && len(first.Attempts) == 0 && first.report.Claim == ""
	if c.wasHandedOver(b) || wasReplaced {
		return errors.New("the recovery can no longer be canceled, because the restored cluster works, and its providers erase the previous servers")
	}
	for _, h := range c.hosts {
		if h.belongsTo(b) && !h.hasAttempt() && !c.wasStopped(h) {
			return fmt.Errorf("the recovery can no longer be canceled, because host %s has joined the restored cluster", h.name)
		}
	}
	isFromV090 := !metav1.HasAnnotation(machine.ObjectMeta, sourceAnnotation)
	hadPreviousServer := claim.Of(named(b.hosts, first.name)).Phase == claim.Released
	hasPreviousServer := slices.ContainsFunc(c.hosts, func(h *host) bool { return h.server && c.hasPreviousData(h) })
	if isFromV090 && hadPreviousServer && !hasPreviousServer {
		return fmt.Errorf("the recovery cannot be canceled, because v0.9.0 has erased the previous server on host %s", first.name)
	}
	return nil
}

// wasStopped reports whether one of the attempts has found the host's current claim.
func (c *canceler) wasStopped(h *host) bool {
	return slices.ContainsFunc(c.attempts, func(b *blueprint) bool { return h.isReleasedBy(b) || h.staysWorkerIn(b) })
}

// hasPreviousData reports whether a host has a Machine of the cluster from before the recovery, in place or set aside.
func (c *canceler) hasPreviousData(h *host) bool {
	isInPlace := c.wasStopped(h) && !h.hasAttempt() && h.GivenUp != h.report.Claim
	isSetAside := h.PreviousClaim != "" && len(h.Attempts) > 0
	return isInPlace || isSetAside
}

func (c *canceler) eraseAttempt(ctx context.Context) error {
	if err := c.reservations.reserve(ctx, c.hosts); err != nil {
		return unchanged(err)
	}
	return onEach(c.hosts, func(h *host) error {
		id := h.report.Claim
		switch {
		case slices.ContainsFunc(c.attempts, func(b *blueprint) bool { return h.staysWorkerIn(b) }):
			return stopWorker(ctx, h, c.progress)
		case h.hasAttempt():
			c.progress.say(h.name, "Erasing the restored server")
			if err := h.perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
			return h.erase(ctx, id)
		case h.IsSetAside && id == h.PreviousClaim && len(h.Attempts) > 0:
			// Its cleanup was interrupted, and may still be running.
			return h.erase(ctx, id)
		}
		return nil
	})
}

func (c *canceler) startPreviousCluster(ctx context.Context) error {
	for _, h := range c.hosts {
		if c.hasPreviousData(h) {
			c.result.Started = append(c.result.Started, h.name)
		}
	}
	return onEach(c.hosts, func(h *host) error {
		if len(h.Attempts) > 0 {
			if h.PreviousClaim != "" {
				c.progress.say(h.name, "Moving the previous server's data back")
			}
			if err := h.perform(ctx, hostops.RestorePrevious()); err != nil {
				return err
			}
		}
		if err := h.shell().EndRecovery(ctx, recoveryDropIn); err != nil || !slices.Contains(c.result.Started, h.name) {
			return err
		}
		c.progress.say(h.name, "Starting K3s")
		return h.shell().StartK3s(ctx, h.report.Claim)
	})
}

// revokeAttemptKeys revokes each SSH key that an attempt has generated. The next backup revokes it on hosts that are unreachable now.
func (c *canceler) revokeAttemptKeys(ctx context.Context) error {
	own, _, err := c.files.listBackups()
	if err != nil {
		return err
	}
	// The record keeps its entries, so the next backup also removes the image from a host that only the recovery has used.
	var keys []string
	operation := hostops.Revoke
	for _, b := range c.attempts {
		// v0.9.0 kept the cluster's key.
		if b.data(b.keySecretName(), idKey) == nil {
			continue
		}
		keys = append(keys, b.publicKey())
		// A cluster that "up" did not create had no key, and no later backup follows.
		if len(b.clusterKeys()) == 1 {
			operation = b.leave
		}
	}
	// An earlier recovery that was handed over has the same key.
	if len(own) > len(c.attempts) {
		if previous, err := c.files.readBackupWith(ctx, own[len(c.attempts)], io.Discard); err == nil {
			keys = slices.DeleteFunc(keys, func(key string) bool { return key == previous.publicKey() })
		}
	}
	return onEach(c.hosts, func(h *host) error {
		_, err := h.changeKeys(ctx, operation, keys...)
		return err
	})
}

// retireBackups renames the backup of each attempt, newest first, so that an interruption leaves the one that knows the previous claims.
// They have the cluster's keys, so none is deleted.
func (c *canceler) retireBackups(context.Context) error {
	c.files.releaseEndpoint(c.blueprint)
	for _, b := range c.attempts {
		if err := output.RenameFile(b.file, b.file+canceledSuffix); err != nil {
			return fmt.Errorf("retiring the recovery's backup: %w", err)
		}
		c.result.Retired = append(c.result.Retired, b.file+canceledSuffix)
	}
	return nil
}

// canceled is the output of "up --cancel-recovery".
type canceled struct {
	Cluster string `json:"cluster"`

	// Started lists the hosts that run their previous K3s again. K3s may still be stopped on those in Unreachable.
	Started     []string `json:"started"`
	Unreachable []string `json:"unreachable,omitempty"`

	// Retired lists the new names of the recovery's backups.
	Retired []string `json:"retired,omitempty"`
}

// Text implements [cli.TextPrinter].
func (c *canceled) Text(to io.Writer) error {
	w := bufio.NewWriter(to)
	fmt.Fprintf(w, "Canceled the recovery of cluster %s.\n", c.Cluster)
	if len(c.Started) > 0 {
		fmt.Fprintf(w, "K3s is starting with its previous data on %s. To check the cluster and back it up, run: clusterctl k3s up %s\n", strings.Join(c.Started, ", "), c.Cluster)
	}
	if len(c.Unreachable) > 0 {
		fmt.Fprintf(w, "K3s may still be disabled on %s. When such a host is back, run there: sudo systemctl enable --now k3s (k3s-agent on a worker)\n",
			strings.Join(c.Unreachable, ", "))
	}
	if len(c.Retired) > 0 {
		fmt.Fprintf(w, "No command uses these files any more: %s\n", strings.Join(c.Retired, ", "))
	}
	return w.Flush()
}
