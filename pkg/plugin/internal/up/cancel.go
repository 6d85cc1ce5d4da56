package up

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
)

func (r *run) cancelCommand() string { return "clusterctl k3s up " + r.name + " --cancel-recovery" }

// checkCancelable leaves only the reachable hosts in the run. The first server must be one of them, because it may be running.
func (r *run) checkCancelable(ctx context.Context) error {
	b := r.blueprint
	machine, first := r.first()
	result := &canceled{Cluster: r.name, Started: []string{}}
	r.outcome = result
	var reachable []*host
	for i, err := range errorsOnEach(r.hosts, func(h *host) error { return h.inspect(ctx) }) {
		switch h := r.hosts[i]; {
		case err == nil:
			reachable = append(reachable, h)
		case h == first:
			return fmt.Errorf("nothing was changed, because the restored server may be running on host %s: %w. If that host is lost for good, move %s away, "+
				"and run on each previous host: sudo systemctl enable --now k3s (k3s-agent on a worker)", h.name, err, b.file)
		default:
			r.progress.say(h.name, "%v", err)
			result.Unreachable = append(result.Unreachable, h.name)
		}
	}
	r.hosts = reachable
	if first == nil {
		return fmt.Errorf("%s has no first server: move it away", b.file)
	}
	hasOwnServer := first.report.Claim == machine.Spec.ProviderID
	hasResult := hasOwnServer || (first.hasPrevious && !r.isReleased(first))
	wasHandedOver := hasResult && len(first.attempts) == 0
	hadPreviousServer := claim.Of(named(b.hosts, first.name)).Phase == claim.Released
	hasPreviousServer := slices.ContainsFunc(r.hosts, func(h *host) bool { return h.server && r.hasPreviousData(h) })
	switch finish := "To finish it, run the command with --snapshot again"; {
	case wasHandedOver:
		return fmt.Errorf("the recovery can no longer be canceled, because the restored cluster works, and its providers erase the previous servers. %s", finish)
	case hadPreviousServer && !hasPreviousServer && !metav1.HasAnnotation(machine.ObjectMeta, sourceAnnotation):
		return fmt.Errorf("the recovery cannot be canceled, because v0.9.0 has erased the previous server on host %s. %s", first.name, finish)
	}
	return r.checkNotHandedOver()
}

// checkNotHandedOver covers a first server that the recovered cluster has since replaced. Only its providers write unknown claims.
func (r *run) checkNotHandedOver() error {
	for _, h := range r.hosts {
		isKnown := r.isReleased(h) || r.keepsWorker(h) || h.hasAttempt()
		if !isKnown && h.belongsTo(r.blueprint) {
			return fmt.Errorf("the recovery can no longer be canceled, because host %s has joined the restored cluster. To finish it, run the command with --snapshot again", h.name)
		}
	}
	return nil
}

// hasPreviousData reports whether a host has a Machine of the cluster from before the recovery, in place or set aside.
func (r *run) hasPreviousData(h *host) bool {
	isInPlace := !h.hasAttempt() && (r.isReleased(h) || r.keepsWorker(h))
	return isInPlace || h.previousClaim != ""
}

func (r *run) eraseAttempt(ctx context.Context) error {
	return onEach(r.hosts, func(h *host) error {
		id := h.report.Claim
		switch {
		case r.keepsWorker(h):
			return r.stopWorker(ctx, h)
		case h.hasAttempt():
			r.progress.say(h.name, "Erasing the restored server")
			if err := h.perform(ctx, hostops.BeginAttempt(id)); err != nil {
				return err
			}
			return h.erase(ctx, id)
		case h.isSetAside && id == h.previousClaim:
			// Its cleanup was interrupted, and may still be running.
			return h.erase(ctx, id)
		}
		return nil
	})
}

func (r *run) startPreviousCluster(ctx context.Context) error {
	result := r.outcome.(*canceled)
	for _, h := range r.hosts {
		if r.hasPreviousData(h) {
			result.Started = append(result.Started, h.name)
		}
	}
	return onEach(r.hosts, func(h *host) error {
		if h.previousClaim != "" {
			r.progress.say(h.name, "Moving the previous server's data back")
		}
		if len(h.attempts) > 0 {
			if err := h.perform(ctx, hostops.RestorePrevious()); err != nil {
				return err
			}
		}
		if _, err := h.call(ctx, "end_recovery", recoveryDropIn); err != nil || !slices.Contains(result.Started, h.name) {
			return err
		}
		r.progress.say(h.name, "Starting K3s")
		_, err := h.call(ctx, "start_k3s", h.report.Claim)
		return err
	})
}

// retireBackups renames the backup of each attempt, oldest first, so that an interruption leaves the newest. They have the cluster's
// keys, so none is deleted.
func (r *run) retireBackups(ctx context.Context) error {
	result := r.outcome.(*canceled)
	own, _, err := r.listBackups()
	if err != nil {
		return err
	}
	var attempts []string
	for _, file := range own {
		if b, err := r.readBackup(ctx, file); err != nil || b.snapshot() == "" {
			break
		}
		attempts = append(attempts, file)
	}
	for _, file := range slices.Backward(attempts) {
		if err := os.Rename(file, file+canceledSuffix); err != nil {
			return fmt.Errorf("retiring the recovery's backup: %w", err)
		}
		result.Retired = append(result.Retired, file+canceledSuffix)
	}
	return ctx.Err()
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
