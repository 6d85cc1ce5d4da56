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

	"github.com/capk3s/capk3s/internal/existinghosts/claim"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
)

// teardown is one call of "down".
type teardown struct {
	session
	yes, dryRun bool
	timeout     time.Duration

	blueprint      *blueprint
	authorizations *authorizations

	// managed lists the other Clusters in the cluster, as NAMESPACE/NAME.
	managed []string
}

// DownCommand returns the command "down".
func DownCommand(c *cli.Env) *cobra.Command { return (&teardown{}).command(c) }

func (t *teardown) command(c *cli.Env) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "down NAME",
		Short: "Remove a cluster that up has created (alpha)",
		Long: `Erase the hosts of a cluster that manages itself, including their volumes, and remove the cluster's SSH key from them.
The command reads the hosts from the cluster's backup, from NAME.authorizations, and from the cluster if it is reachable. It
names them before it prompts for confirmation. It erases only hosts that have a claim of this cluster, and deletes no backup.

The exit code is 1 unless each host was verified to be clean, and after --timeout. Run the command again when a missing host is back.`,
		Example: `  # Show which hosts would be erased
  clusterctl k3s down lab --dry-run

  # Remove the cluster whose files are in the current directory
  clusterctl k3s down lab`,
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := cli.CheckTimeout(t.timeout); err != nil {
				return err
			}
			if err := t.begin(c, cmd, args); err != nil {
				return err
			}
			defer t.end()
			removed, err := t.down(cmd.Context(), func() error { return cli.Confirm(cmd.Context(), cmd) })
			if err := c.Report(removed, err); err != nil || removed.isComplete() {
				return err
			}
			return cli.ErrNegativeResult
		},
	}
	cmd.Flags().BoolVarP(&t.yes, "yes", "y", false, "Skip the confirmation prompt.")
	cmd.Flags().BoolVar(&t.dryRun, "dry-run", false, "Check the hosts and print what would happen to each, without changing anything.")
	cli.AddTimeoutFlag(cmd, &t.timeout)
	t.addFlags(cmd)
	t.addCompletions(cmd)
	return cmd
}

func (t *teardown) down(ctx context.Context, confirm func() error) (*removal, error) {
	if !t.dryRun {
		if err := t.files.lockFiles(); err != nil {
			return nil, err
		}
	}
	if err := t.load(ctx); err != nil {
		return nil, err
	}
	result := &removal{Cluster: t.name, Erased: []string{}, giveUp: t.authorizations.giveUpAdvice()}
	reachable := t.inspectHosts(ctx, result)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	erased := slices.DeleteFunc(slices.Clone(reachable), func(h *host) bool { return !t.isOwn(h) })
	t.printPlan(reachable, erased)
	if t.dryRun {
		result.DryRun = true
		for _, h := range erased {
			result.Erased = append(result.Erased, h.name)
		}
		return result, nil
	}
	if !t.yes {
		if err := confirm(); err != nil {
			return nil, err
		}
	}
	// The timeout starts here, so that a slow answer to the prompt cannot end the command with K3s stopped and nothing erased.
	// A connection ends only with the context of its login, so each host must log in again.
	if t.timeout > 0 {
		for _, h := range reachable {
			h.disconnect()
		}
	}
	follower := cli.Follower{Timeout: t.timeout}
	operation := cli.Operation{Name: "removal of cluster " + t.name, EndsWithCommand: true, State: func() string {
		return strings.TrimSpace(t.progress.latest() + "\nTo continue, run the same command in this directory")
	}}
	var removed *removal
	err := follower.Run(ctx, operation, func(ctx context.Context) error {
		if err := t.stop(ctx, reachable, erased); err != nil {
			return fmt.Errorf("nothing was erased: %w", err)
		}
		removed = result
		return t.remove(ctx, reachable, erased, result)
	})
	return removed, err
}

// remove cleans and verifies the reachable hosts, whose K3s is stopped, and records the outcome in result.
func (t *teardown) remove(ctx context.Context, reachable, erased []*host, result *removal) error {
	clean := result.keep(reachable, t.progress, func(h *host) error { return t.clean(ctx, h, slices.Contains(erased, h)) })
	for _, h := range clean {
		t.authorizations.setState(h.spec, cleaned)
		if slices.Contains(erased, h) {
			result.Erased = append(result.Erased, h.name)
		}
	}
	if result.isComplete() {
		t.authorizations.clear()
	}
	if err := errors.Join(t.authorizations.save(), ctx.Err()); err != nil {
		return err
	}
	t.verify(ctx, clean, result)
	if result.isComplete() && result.keepFiles == "" && ctx.Err() == nil {
		return t.recordRemoval()
	}
	return ctx.Err()
}

// inspectHosts returns the reachable hosts. It drops an unreachable one that an earlier command has cleaned, or the user has given up.
func (t *teardown) inspectHosts(ctx context.Context, result *removal) (reachable []*host) {
	all := slices.Clone(t.hosts)
	for i, err := range errorsOnEach(all, func(h *host) error { return h.inspect(ctx) }) {
		switch h := all[i]; {
		case err == nil:
			reachable = append(reachable, h)
		case t.authorizations.hasState(h.spec, cleaned, gone):
			t.hosts = slices.DeleteFunc(t.hosts, func(other *host) bool { return other == h })
		default:
			t.progress.say(h.name, "%v", err)
			result.addRemaining(h)
		}
	}
	return reachable
}

func (t *teardown) printPlan(reachable, erased []*host) {
	fmt.Fprintf(t.progress, "This removes cluster %s and all its data, including its volumes and the snapshots on its servers.\n", t.name)
	for _, h := range t.hosts {
		fate := "only the cluster's SSH key and image are removed"
		switch {
		case !slices.Contains(reachable, h):
			fate = "is skipped, and keeps its data and the cluster's keys"
		case slices.Contains(erased, h):
			fate = "is ERASED"
		case h.HasPrevious && h.report.Claim == "":
			fate = "keeps the data that the recovery of a different cluster has set aside; only the cluster's SSH key is removed"
		case h.report.Claim != "":
			fate = "keeps the data of machine " + h.owner() + "; only the cluster's SSH key is removed"
		}
		fmt.Fprintf(t.progress, "  %s (%s): %s\n", h.name, h.spec.Address, fate)
	}
	if len(t.managed) > 0 {
		fmt.Fprintf(t.progress, "This also DESTROYS the token and the CAs of these Clusters, which it manages, and which its backups do not contain: %s.\n"+
			"First move them to a different management cluster, or run for each: clusterctl k3s backup NAME -n NAMESPACE --kubeconfig %s\n",
			strings.Join(t.managed, ", "), output.ShellWords(t.files.kubeconfigFile()))
	}
}

// isOwn also accepts a claim that an unfinished recovery has released or set aside, and one that is too new to have a CA.
func (t *teardown) isOwn(h *host) bool {
	b := t.blueprint
	var recorded string
	if object := named(b.hosts, h.name); object != nil {
		recorded = claim.Of(object).ID
	}
	isRecorded := recorded != "" && slices.Contains([]string{h.report.Claim, h.PreviousClaim}, recorded)
	isJoining := h.report.Claim != "" && h.membership.ClusterID == b.id() && len(h.ServerCA) == 0 && len(t.managed) == 0
	return isRecorded || isJoining || h.belongsTo(b) || h.hasAttemptOf(b)
}

// stop records the hosts, which the cluster can no longer name afterwards. It stops all providers, because they would claim a cleaned host
// again.
func (t *teardown) stop(ctx context.Context, reachable, erased []*host) error {
	b := t.blueprint
	for _, h := range reachable {
		t.authorizations.add(h.name, h.spec, h.trust.File(), append(h.membership.KeysOf(b.id()), b.publicKey())...)
	}
	if err := t.authorizations.save(); err != nil {
		return err
	}
	confirmed := map[*host]string{}
	for _, h := range erased {
		confirmed[h] = h.report.Claim
	}
	// A command of a different cluster may go on using its own hosts.
	own := slices.DeleteFunc(slices.Clone(reachable), func(h *host) bool { return h.membership.ClusterID != b.id() && !slices.Contains(erased, h) })
	if err := t.reservations.reserve(ctx, own); err != nil {
		return err
	}
	if err := onEach(erased, func(h *host) error {
		if h.report.Claim != "" && h.report.Claim != confirmed[h] {
			return errors.New("its claim has changed since the check. Run the command again")
		}
		return nil
	}); err != nil {
		return err
	}
	return onEach(erased, func(h *host) error {
		t.progress.say(h.name, "Stopping K3s")
		return h.shell().StopK3s(ctx, h.report.Claim, "*")
	})
}

// clean revokes the key only from a host that is verified to have no data of the cluster, because a second command may need that key.
func (t *teardown) clean(ctx context.Context, h *host, erase bool) error {
	if erase {
		t.progress.say(h.name, "Erasing the host")
		if err := h.erasePrevious(ctx); err != nil {
			return err
		}
		if err := h.erase(ctx, h.report.Claim); err != nil {
			return err
		}
	}
	if err := h.inspect(ctx); err != nil {
		return err
	}
	if hasData := h.report.Claim != "" || h.HasPrevious; hasData && t.isOwn(h) {
		return errors.New("the cluster has claimed it since the check. Run the command again")
	}
	removed, err := h.changeKeys(ctx, t.blueprint.leave, t.authorizations.keysOn(h.spec)...)
	if removed {
		t.progress.say(h.name, "Removed the cluster's SSH key")
	}
	return err
}

// verify looks for what is left after the hosts were cleaned: a server that no file names, and data for which a backup is still needed.
func (t *teardown) verify(ctx context.Context, clean []*host, result *removal) {
	b := t.blueprint
	if b.hasServerCA(t.serverCA(ctx, k3s.EndpointOf(b.cluster))) && len(result.Remaining) == 0 {
		result.RespondingEndpoint = k3s.EndpointOf(b.cluster).String()
	}
	if !result.isComplete() {
		return
	}
	t.files.releaseEndpoint(b)
	files, _, err := t.files.listBackups()
	if err != nil {
		result.keepFiles = "the directory could not be read"
	}
	for _, file := range files {
		other, err := t.files.readBackupWith(ctx, file, io.Discard)
		switch {
		case err != nil:
			result.keepFiles = file + " could not be read, and may belong to a different cluster"
		case !other.isSameCluster(b):
			result.keepFiles = fmt.Sprintf("%s belongs to a different cluster of this name. To remove that one, run: clusterctl k3s down %s", file,
				output.ShellWords(t.name, "--backup", file))
			for _, h := range clean {
				if h.belongsTo(other) {
					result.addRemaining(h)
				}
			}
			if !result.isComplete() {
				return
			}
		}
	}
	kept := slices.DeleteFunc(slices.Clone(clean), func(h *host) bool { return h.report.Claim == "" && !h.HasPrevious })
	if len(kept) > 0 {
		result.keepFiles = cmp.Or(result.keepFiles, "these hosts have data that the command could not attribute to it: "+namesOf(kept))
	}
}
