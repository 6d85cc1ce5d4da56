package up

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	infrav1 "github.com/capk3s/capk3s/infrastructure/api/v1alpha1"
	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/plugin/internal/cli"
)

// teardown is one call of "down".
type teardown struct {
	session
	blueprint *blueprint
	yes       bool
}

// DownCommand returns the command "down".
func DownCommand(c *cli.Env) *cobra.Command { return (&teardown{}).command(c) }

func (t *teardown) command(c *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "down NAME",
		Short: "Remove a cluster that up has created (alpha)",
		Long: `Erase the hosts of a cluster that manages itself, including their volumes, and remove the cluster's SSH key from them.
The command reads the hosts from the cluster's backup, and from the cluster if it is reachable. It names them before it prompts
for confirmation. It erases only hosts that have a claim of this cluster, and deletes no file on your computer.

The exit code is 1 if a host could not be checked or cleaned. Run the command again when that host is back.`,
		Example: `  # Remove the cluster whose files are in the current directory
  clusterctl k3s down lab`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := t.begin(c, cmd, args); err != nil {
				return err
			}
			defer t.end()
			removed, err := t.down(cmd.Context(), func() error { return cli.Confirm(cmd.Context(), cmd) })
			if err := c.Report(removed, err); err != nil || len(removed.Remaining) == 0 {
				return err
			}
			return cli.ErrNegativeResult
		},
	}
	cmd.Flags().BoolVarP(&t.yes, "yes", "y", false, "Skip the confirmation prompt.")
	t.addFlags(cmd)
	return cmd
}

func (t *teardown) down(ctx context.Context, confirm func() error) (*removal, error) {
	if err := t.load(ctx); err != nil {
		return nil, err
	}
	b, result := t.blueprint, &removal{Cluster: t.name, Erased: []string{}}
	reachable := result.keep(t.hosts, t.progress, func(h *host) error { return h.inspect(ctx) })
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	fmt.Fprintf(t.progress, "This removes cluster %s and all its data, including its volumes and the snapshots on its servers.\n", t.name)
	var erased []*host
	for _, h := range t.hosts {
		fate := "only the cluster's SSH key and image are removed"
		switch {
		case !slices.Contains(reachable, h):
			fate = "is skipped, and keeps its data and the cluster's keys"
		case t.isOwn(h):
			fate = "is ERASED"
			erased = append(erased, h)
		case h.hasPrevious && h.report.Claim == "":
			fate = "keeps the data that the recovery of a different cluster has set aside; only the cluster's SSH key is removed"
		case h.report.Claim != "":
			fate = "keeps the data of machine " + h.owner() + "; only the cluster's SSH key is removed"
		}
		fmt.Fprintf(t.progress, "  %s (%s): %s\n", h.name, h.spec.Address, fate)
	}
	if !t.yes {
		if err := confirm(); err != nil {
			return nil, err
		}
	}
	// All providers stop first, because they would claim a cleaned host again.
	err := onEach(erased, func(h *host) error {
		t.progress.say(h.name, "Stopping K3s")
		_, err := h.call(ctx, "stop_k3s", h.report.Claim, "*")
		return err
	})
	if err != nil {
		return nil, fmt.Errorf("nothing was erased: %w", err)
	}
	cleaned := result.keep(reachable, t.progress, func(h *host) error { return t.clean(ctx, h, slices.Contains(erased, h), b.publicKey()) })
	for _, h := range erased {
		if slices.Contains(cleaned, h) {
			result.Erased = append(result.Erased, h.name)
		}
	}
	return result, ctx.Err()
}

// isOwn also accepts a claim that an unfinished recovery has released or set aside.
func (t *teardown) isOwn(h *host) bool {
	recorded := claim.Of(named(t.blueprint.hosts, h.name)).ID
	isRecorded := recorded != "" && slices.Contains([]string{h.report.Claim, h.previousClaim}, recorded)
	return isRecorded || h.belongsTo(t.blueprint) || t.blueprint.isAttemptOn(h)
}

func (t *teardown) clean(ctx context.Context, h *host, erase bool, key string) error {
	if erase {
		t.progress.say(h.name, "Erasing the host")
		if err := h.erasePrevious(ctx); err != nil {
			return err
		}
		if err := h.erase(ctx, h.report.Claim); err != nil {
			return err
		}
	}
	// A different cluster on the host may need its own image, or the data that its recovery has set aside.
	if h.report.Claim == "" && (erase || !h.hasPrevious) {
		if _, err := h.call(ctx, "remove_files"); err != nil {
			return err
		}
	}
	reported, err := h.callAsUser(ctx, "revoke", key)
	if reported.has("changed") {
		t.progress.say(h.name, "Removed the cluster's SSH key")
	}
	return err
}

func (t *teardown) load(ctx context.Context) error {
	newest, err := t.newestBackup()
	file := cmp.Or(t.backupFile, newest)
	if err != nil || file == "" {
		return cmp.Or(err, errors.New("the cluster's backup is missing: run the command in its directory, or name it with --backup"))
	}
	if t.blueprint, err = t.readBackup(ctx, file); err != nil {
		return err
	}
	b := t.blueprint
	if b.clusterKey() == nil {
		return fmt.Errorf("the cluster in %s was not created by clusterctl k3s up. Delete it in a management cluster; see "+manual, file)
	}
	if err := t.addLiveHosts(ctx); err != nil {
		return err
	}
	t.hosts, err = t.hostsOf(b)
	return err
}

// addLiveHosts adds the hosts and claims that are newer than the backup, if the cluster is reachable.
func (t *teardown) addLiveHosts(ctx context.Context) error {
	b := t.blueprint
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	if !fileExists(t.kubeconfigFile()) || !t.responds(ctx, k3s.EndpointOf(b.cluster)) {
		t.progress.say(t.name, "The cluster is not reachable, so only the hosts in %s are known", b.file)
		return nil
	}
	if err := t.checkKubeconfigFile(b); err != nil {
		return err
	}
	m, err := t.connectToCluster(b.cluster.Namespace)
	if err != nil {
		return err
	}
	live, err := readCluster(ctx, m, t.name)
	if err != nil {
		fmt.Fprintf(t.progress, "Warning: only the hosts in %s are known: %v\nIf you have moved the Cluster, delete it in its management cluster instead.\n", b.file, err)
		return nil
	}
	for i := range live.sshMachines.Items {
		err = cmp.Or(err, b.put(&live.sshMachines.Items[i]))
	}
	for i := range live.hosts.Items {
		object, secret := &live.hosts.Items[i], &corev1.Secret{}
		isUsed := slices.ContainsFunc(live.sshMachines.Items, func(machine infrav1.KThreesSSHMachine) bool { return machine.Spec.Pool == object.Spec.Pool })
		if !isUsed && object.Spec.Pool != b.workerPool {
			continue
		}
		// Only the machines say which claims are the cluster's, because a different cluster may use the same pool.
		object.Annotations = nil
		if m.Get(ctx, client.ObjectKey{Namespace: object.Namespace, Name: object.Spec.SecretName}, secret) == nil {
			err = cmp.Or(err, b.put(object, secret))
		}
	}
	return cmp.Or(err, b.reload())
}

// removal is the output of "down".
type removal struct {
	Cluster string   `json:"cluster"`
	Erased  []string `json:"erased"`

	// Remaining lists the hosts that may still have the cluster's data or SSH key.
	Remaining []string `json:"remaining,omitempty"`
}

// keep calls a function for each host, and returns those for which it succeeds. It reports the others as remaining.
func (r *removal) keep(all []*host, progress *progress, do func(*host) error) (succeeded []*host) {
	errs := errorsOnEach(all, do)
	for i, h := range all {
		if errs[i] == nil {
			succeeded = append(succeeded, h)
			continue
		}
		progress.say(h.name, "%v", errs[i])
		r.Remaining = append(r.Remaining, h.name)
	}
	return succeeded
}

// Text implements [cli.TextPrinter].
func (r *removal) Text(w io.Writer) (err error) {
	if len(r.Remaining) > 0 {
		_, err = fmt.Fprintf(w, "Cluster %s is not completely removed. These hosts may still have its data or its SSH key: %s.\n", r.Cluster, strings.Join(r.Remaining, ", "))
		return err
	}
	_, err = fmt.Fprintf(w, "Removed cluster %s. Unless you want to recover it from a snapshot, run: rm -f %[1]s-????????-??????.* %[1]s.kubeconfig\n", r.Cluster)
	return err
}
