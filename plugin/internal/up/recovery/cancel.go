package recovery

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
	"github.com/capk3s/capk3s/plugin/internal/up/preflight"
)

// These are the steps of a cancellation.

func (r *Recovery) reserve(ctx context.Context, hosts []*access.Host) error {
	return preflight.Unchanged(r.Reservations.Reserve(ctx, hosts))
}

func (r *Recovery) eraseAttempt(ctx context.Context, h *access.Host) error {
	r.Progress.Say(h.Name, "Erasing the restored server")
	id := h.Report.Claim
	if err := recordAttempts(ctx, h); err != nil {
		return err
	}
	return h.Erase(ctx, id)
}

func (r *Recovery) moveBack(ctx context.Context, h *access.Host) error {
	if h.PreviousClaim != "" {
		r.Progress.Say(h.Name, "Moving the previous server's data back")
	}
	return h.Perform(ctx, hostops.RestorePrevious())
}

func (r *Recovery) tidy(ctx context.Context, h *access.Host) error {
	if err := h.Shell().EndRecovery(ctx, files.RecoveryDropIn); err != nil {
		return err
	}
	// Without a claim of its own, the host needs the record to keep its volumes from other clusters.
	if host := r.state.host(h.Name); host.Claim != "" && !host.IsAdopted && r.state.wasStopped(host) {
		return h.Perform(ctx, hostops.EndKeptVolumes())
	}
	return h.Shell().DisownData(ctx)
}

func (r *Recovery) startPrevious(ctx context.Context, hosts []*access.Host) error {
	if err := onEach((*Recovery).startK3s)(r, ctx, hosts); err != nil {
		return err
	}
	for _, h := range hosts {
		r.started = append(r.started, h.Name)
	}
	return nil
}

// undone returns the backups of the attempts that the cancellation undoes, newest first.
func (r *Recovery) undone() []*files.Blueprint { return r.history.attempts[:len(r.state.cancelable())] }

// revokeAttemptKeys revokes each SSH key that an attempt has generated. The next backup revokes it on hosts that are unreachable now.
func (r *Recovery) revokeAttemptKeys(ctx context.Context, hosts []*access.Host) error {
	// The record keeps its entries, so the next backup also removes the image from a host that only the recovery has used.
	var keys []string
	operation := hostops.Revoke
	for _, b := range r.undone() {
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
	if remaining := r.history.all()[len(r.undone()):]; len(remaining) > 0 {
		keys = slices.DeleteFunc(keys, func(key string) bool { return key == remaining[0].PublicKey() })
	}
	return access.OnEach(hosts, func(h *access.Host) error {
		_, err := h.ChangeKeys(ctx, operation, keys...)
		return err
	})
}

// retireBackups renames the backup of each attempt, newest first, so that an interruption leaves the one that knows the previous claims.
// They have the cluster's keys, so none is deleted.
func (r *Recovery) retireBackups(context.Context) error {
	r.Files.ReleaseEndpoint(r.blueprint)
	for _, b := range r.undone() {
		if err := output.RenameFile(b.File, b.File+files.CanceledSuffix); err != nil {
			return fmt.Errorf("retiring the recovery's backup: %w", err)
		}
		r.retired = append(r.retired, b.File+files.CanceledSuffix)
	}
	return nil
}

// Canceled is the output of "up --cancel-recovery".
type Canceled struct {
	Cluster string `json:"cluster"`

	// Started lists the hosts that run their previous K3s again. K3s may still be stopped on those in Unreachable, which includes
	// hosts without their disk. Those in WithoutData stay stopped.
	Started     []string `json:"started"`
	Unreachable []string `json:"unreachable,omitempty"`
	WithoutData []string `json:"withoutData,omitempty"`

	// Retired lists the new names of the recovery's backups.
	Retired []string `json:"retired,omitempty"`
}

// Canceled returns the result of a cancellation.
func (r *Recovery) Canceled() *Canceled {
	s := r.state
	return &Canceled{
		Cluster: r.Name, Started: append([]string{}, r.started...), Retired: r.retired,
		Unreachable: s.hostsWhere(Host.isAway),
		WithoutData: s.hostsWhere(func(h Host) bool { return !h.isAway() && (s.wasStopped(h) || h.Previous.IsMissing) && !s.mayStart(h) }),
	}
}

// Text implements [cli.TextPrinter].
func (c *Canceled) Text(to io.Writer) error {
	w := bufio.NewWriter(to)
	fmt.Fprintf(w, "Canceled the recovery of cluster %s.\n", c.Cluster)
	if len(c.Started) > 0 {
		const starting = "K3s is starting with its previous data on %s. To check the cluster and back it up, run: clusterctl k3s up %s\n"
		fmt.Fprintf(w, starting, strings.Join(c.Started, ", "), c.Cluster)
	}
	if len(c.Unreachable) > 0 {
		fmt.Fprintf(w, "K3s may still be disabled on %s. When such a host is back with its disks, run there: sudo systemctl enable --now k3s "+
			"(k3s-agent on a worker)\n", strings.Join(c.Unreachable, ", "))
	}
	if len(c.WithoutData) > 0 {
		fmt.Fprintf(w, "K3s stays stopped on %s, because its database is missing there.\n", strings.Join(c.WithoutData, ", "))
	}
	if len(c.Retired) > 0 {
		fmt.Fprintf(w, "No command uses these files any more: %s\n", strings.Join(c.Retired, ", "))
	}
	return w.Flush()
}
