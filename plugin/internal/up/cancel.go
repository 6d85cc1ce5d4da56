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
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
	"github.com/capk3s/capk3s/plugin/internal/up/progress"
)

func cancelCommand(cluster string) string {
	return "clusterctl k3s up " + cluster + " --cancel-recovery"
}

// canceler undoes the unfinished recoveries of a cluster. Its steps begin with [canceler.checkCancelable].
type canceler struct {
	name string
	// blueprint is the backup of the newest recovery.
	blueprint    *files.Blueprint
	hosts        access.Hosts
	readBackup   func(ctx context.Context, file string) (*files.Blueprint, error)
	files        *files.Directory
	access       *access.Client
	reservations *access.Reservations
	progress     *progress.Printer

	// attempts has the backups of the recoveries to undo, newest first.
	attempts []*files.Blueprint
	result   *canceled
}

// checkCancelable leaves the reachable hosts of all attempts in c.hosts. Each first server must be one of them, because it may be running.
func (c *canceler) checkCancelable(ctx context.Context) error {
	if err := c.loadAttempts(ctx); err != nil {
		return err
	}
	var reachable []*access.Host
	for i, err := range access.ErrorsOnEach(c.hosts, func(h *access.Host) error { return h.Inspect(ctx) }) {
		h := c.hosts[i]
		isFirst := slices.ContainsFunc(c.attempts, func(b *files.Blueprint) bool { return b.FirstMachine().Spec.Host == h.Name })
		switch {
		case err == nil:
			reachable = append(reachable, h)
		case isFirst:
			return fmt.Errorf("nothing was changed, because the restored server may be running on host %s: %w. If that host is lost for good, move %s away, "+
				"and run on each previous host: sudo systemctl enable --now k3s (k3s-agent on a worker)", h.Name, err, filesOf(c.attempts))
		default:
			c.progress.Say(h.Name, "%v", err)
			c.result.Unreachable = append(c.result.Unreachable, h.Name)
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
	own, _, err := c.files.ListBackups()
	if err != nil {
		return err
	}
	c.attempts = []*files.Blueprint{c.blueprint}
	for _, file := range own[min(1, len(own)):] {
		b, err := c.readBackup(ctx, file)
		if err != nil || b.Snapshot() == "" {
			break
		}
		c.attempts = append(c.attempts, b)
		hosts, err := c.access.HostsOf(b)
		if err != nil {
			return err
		}
		for _, h := range hosts {
			if !slices.ContainsFunc(c.hosts, func(known *access.Host) bool { return known.Spec.Address == h.Spec.Address }) {
				c.hosts = append(c.hosts, h)
			}
		}
	}
	return ctx.Err()
}

func filesOf(backups []*files.Blueprint) string {
	files := make([]string, len(backups))
	for i, b := range backups {
		files[i] = b.File
	}
	return strings.Join(files, ", ")
}

// wasHandedOver reports whether a host has the first server of a recovery, in place or set aside, and not as an attempt.
func (c *canceler) wasHandedOver(b *files.Blueprint) bool {
	id := b.FirstMachine().Spec.ProviderID
	return slices.ContainsFunc(c.hosts, func(h *access.Host) bool {
		isInPlace := h.Report.Claim == id && !h.HasAttempt()
		return isInPlace || h.PreviousClaim == id
	})
}

func (c *canceler) checkNotHandedOver() error {
	b := c.blueprint
	machine, first := c.hosts.First(c.blueprint)
	if first == nil {
		return fmt.Errorf("%s has no first server", b.File)
	}
	// The provider has replaced the first server if only the previous data is left.
	wasReplaced := first.HasPrevious && len(first.Attempts) == 0 && first.Report.Claim == ""
	if c.wasHandedOver(b) || wasReplaced {
		return errors.New("the recovery can no longer be canceled, because the restored cluster works, and its providers erase the previous servers")
	}
	for _, h := range c.hosts {
		if h.BelongsTo(b) && !h.HasAttempt() && !c.wasStopped(h) {
			return fmt.Errorf("the recovery can no longer be canceled, because host %s has joined the restored cluster", h.Name)
		}
	}
	isFromV090 := !metav1.HasAnnotation(machine.ObjectMeta, files.SourceAnnotation)
	hadPreviousServer := claim.Of(files.Named(b.Hosts, first.Name)).Phase == claim.Released
	hasPreviousServer := slices.ContainsFunc(c.hosts, func(h *access.Host) bool { return h.Server && c.hasPreviousData(h) })
	if isFromV090 && hadPreviousServer && !hasPreviousServer {
		return fmt.Errorf("the recovery cannot be canceled, because v0.9.0 has erased the previous server on host %s", first.Name)
	}
	return nil
}

// wasStopped reports whether one of the attempts has found the host's current claim.
func (c *canceler) wasStopped(h *access.Host) bool {
	return slices.ContainsFunc(c.attempts, func(b *files.Blueprint) bool { return h.IsReleasedBy(b) || h.StaysWorkerIn(b) })
}

// hasPreviousData reports whether a host has a Machine of the cluster from before the recovery, in place or set aside.
func (c *canceler) hasPreviousData(h *access.Host) bool {
	isInPlace := c.wasStopped(h) && !h.HasAttempt() && h.GivenUp != h.Report.Claim
	isSetAside := h.PreviousClaim != "" && len(h.Attempts) > 0
	return isInPlace || isSetAside
}

func (c *canceler) eraseAttempt(ctx context.Context) error {
	if err := c.reservations.Reserve(ctx, c.hosts); err != nil {
		return preflight.Unchanged(err)
	}
	return access.OnEach(c.hosts, func(h *access.Host) error {
		id := h.Report.Claim
		switch {
		case slices.ContainsFunc(c.attempts, func(b *files.Blueprint) bool { return h.StaysWorkerIn(b) }):
			return stopWorker(ctx, h, c.progress)
		case h.HasAttempt():
			c.progress.Say(h.Name, "Erasing the restored server")
			if err := h.Perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
			return h.Erase(ctx, id)
		case h.IsSetAside && id == h.PreviousClaim && len(h.Attempts) > 0:
			// Its cleanup was interrupted, and may still be running.
			return h.Erase(ctx, id)
		}
		return nil
	})
}

func (c *canceler) startPreviousCluster(ctx context.Context) error {
	for _, h := range c.hosts {
		if c.hasPreviousData(h) {
			c.result.Started = append(c.result.Started, h.Name)
		}
	}
	return access.OnEach(c.hosts, func(h *access.Host) error {
		if len(h.Attempts) > 0 {
			if h.PreviousClaim != "" {
				c.progress.Say(h.Name, "Moving the previous server's data back")
			}
			if err := h.Perform(ctx, hostops.RestorePrevious()); err != nil {
				return err
			}
		}
		if err := h.Shell().EndRecovery(ctx, files.RecoveryDropIn); err != nil || !slices.Contains(c.result.Started, h.Name) {
			return err
		}
		c.progress.Say(h.Name, "Starting K3s")
		return h.Shell().StartK3s(ctx, h.Report.Claim)
	})
}

// revokeAttemptKeys revokes each SSH key that an attempt has generated. The next backup revokes it on hosts that are unreachable now.
func (c *canceler) revokeAttemptKeys(ctx context.Context) error {
	own, _, err := c.files.ListBackups()
	if err != nil {
		return err
	}
	// The record keeps its entries, so the next backup also removes the image from a host that only the recovery has used.
	var keys []string
	operation := hostops.Revoke
	for _, b := range c.attempts {
		// v0.9.0 kept the cluster's key.
		if b.Data(b.KeySecretName(), files.IDKey) == nil {
			continue
		}
		keys = append(keys, b.PublicKey())
		// A cluster that "up" did not create had no key, and no later backup follows.
		if len(b.ClusterKeys()) == 1 {
			operation = b.Leave
		}
	}
	// An earlier recovery that was handed over has the same key.
	if len(own) > len(c.attempts) {
		if previous, err := c.files.ReadBackup(ctx, own[len(c.attempts)], io.Discard); err == nil {
			keys = slices.DeleteFunc(keys, func(key string) bool { return key == previous.PublicKey() })
		}
	}
	return access.OnEach(c.hosts, func(h *access.Host) error {
		_, err := h.ChangeKeys(ctx, operation, keys...)
		return err
	})
}

// retireBackups renames the backup of each attempt, newest first, so that an interruption leaves the one that knows the previous claims.
// They have the cluster's keys, so none is deleted.
func (c *canceler) retireBackups(context.Context) error {
	c.files.ReleaseEndpoint(c.blueprint)
	for _, b := range c.attempts {
		if err := output.RenameFile(b.File, b.File+files.CanceledSuffix); err != nil {
			return fmt.Errorf("retiring the recovery's backup: %w", err)
		}
		c.result.Retired = append(c.result.Retired, b.File+files.CanceledSuffix)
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
		const starting = "K3s is starting with its previous data on %s. To check the cluster and back it up, run: clusterctl k3s up %s\n"
		fmt.Fprintf(w, starting, strings.Join(c.Started, ", "), c.Cluster)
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
