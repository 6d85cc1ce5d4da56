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
	"github.com/capk3s/capk3s/internal/existinghosts/hostops"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/up/access"
	"github.com/capk3s/capk3s/plugin/internal/up/files"
)

// teardown is one call of "down".
type teardown struct {
	session
	yes, dryRun bool
	timeout     time.Duration

	blueprint      *files.Blueprint
	authorizations *files.Authorizations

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
		if err := t.files.LockFiles(); err != nil {
			return nil, err
		}
	}
	if err := t.load(ctx); err != nil {
		return nil, err
	}
	result := &removal{Cluster: t.name, Erased: []string{}, giveUp: t.authorizations.GiveUpAdvice()}
	reachable := t.inspectHosts(ctx, result)
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	erased := slices.DeleteFunc(slices.Clone(reachable), func(h *access.Host) bool { return !t.isOwn(h) })
	t.printPlan(reachable, erased)
	if t.dryRun {
		result.DryRun = true
		for _, h := range erased {
			result.Erased = append(result.Erased, h.Name)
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
			h.Disconnect()
		}
	}
	follower := cli.Follower{Timeout: t.timeout}
	operation := cli.Operation{Name: "removal of cluster " + t.name, EndsWithCommand: true, State: func() string {
		return strings.TrimSpace(t.progress.Latest() + "\nTo continue, run the same command in this directory")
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
func (t *teardown) remove(ctx context.Context, reachable, erased []*access.Host, result *removal) error {
	clean := result.keep(reachable, t.progress, func(h *access.Host) error { return t.clean(ctx, h, slices.Contains(erased, h)) })
	for _, h := range clean {
		t.authorizations.SetState(h.Spec, files.Cleaned)
		if slices.Contains(erased, h) {
			result.Erased = append(result.Erased, h.Name)
		}
	}
	if result.isComplete() {
		t.authorizations.Clear()
	}
	if err := errors.Join(t.authorizations.Save(), ctx.Err()); err != nil {
		return err
	}
	t.verify(ctx, clean, result)
	if result.isComplete() && result.keepFiles == "" && ctx.Err() == nil {
		return t.recordRemoval()
	}
	return ctx.Err()
}

// inspectHosts returns the reachable hosts. It drops an unreachable one that an earlier command has cleaned, or the user has given up.
func (t *teardown) inspectHosts(ctx context.Context, result *removal) (reachable []*access.Host) {
	all := slices.Clone(t.hosts)
	for i, err := range access.ErrorsOnEach(all, func(h *access.Host) error { return h.Inspect(ctx) }) {
		switch h := all[i]; {
		case err == nil:
			reachable = append(reachable, h)
		case t.authorizations.HasState(h.Spec, files.Cleaned, files.Gone):
			t.hosts = slices.DeleteFunc(t.hosts, func(other *access.Host) bool { return other == h })
		default:
			t.progress.Say(h.Name, "%v", err)
			result.addRemaining(h)
		}
	}
	return reachable
}

func (t *teardown) printPlan(reachable, erased []*access.Host) {
	fmt.Fprintf(t.progress, "This removes cluster %s and all its data, including its volumes and the snapshots on its servers.\n", t.name)
	for _, h := range t.hosts {
		fate := "only the cluster's SSH key and image are removed"
		switch {
		case !slices.Contains(reachable, h):
			fate = "is skipped, and keeps its data and the cluster's keys"
		case slices.Contains(erased, h):
			fate = "is ERASED"
		case h.HasPrevious && h.Report.Claim == "":
			fate = "keeps the data that the recovery of a different cluster has set aside; only the cluster's SSH key is removed"
		case h.Report.Claim != "":
			fate = "keeps the data of machine " + h.Owner() + "; only the cluster's SSH key is removed"
		}
		fmt.Fprintf(t.progress, "  %s (%s): %s\n", h.Name, h.Spec.Address, fate)
	}
	if len(t.managed) > 0 {
		fmt.Fprintf(t.progress, "This also DESTROYS the token and the CAs of these Clusters, which it manages, and which its backups do not contain: %s.\n"+
			"First move them to a different management cluster, or run for each: clusterctl k3s backup NAME -n NAMESPACE --kubeconfig %s\n",
			strings.Join(t.managed, ", "), output.ShellWords(t.files.KubeconfigFile()))
	}
}

// isOwn also accepts a claim that an unfinished recovery has released or set aside, and one that is too new to have a CA.
func (t *teardown) isOwn(h *access.Host) bool {
	b := t.blueprint
	var recorded string
	if object := files.Named(b.Hosts, h.Name); object != nil {
		recorded = claim.Of(object).ID
	}
	isRecorded := recorded != "" && slices.Contains([]string{h.Report.Claim, h.PreviousClaim}, recorded)
	isJoining := h.Report.Claim != "" && h.Membership.ClusterID == b.ID() && len(h.ServerCA) == 0 && len(t.managed) == 0
	keepsVolumes := h.Report.Claim == "" && h.Report.Volumes.Cluster == b.QualifiedName()
	return isRecorded || isJoining || keepsVolumes || h.BelongsTo(b) || h.HasAttemptOf(b)
}

// stop records the hosts, which the cluster can no longer name afterwards. It stops all providers, because they would claim a cleaned host
// again.
func (t *teardown) stop(ctx context.Context, reachable, erased []*access.Host) error {
	b := t.blueprint
	for _, h := range reachable {
		t.authorizations.Add(h.Name, h.Spec, h.Trust.File(), append(h.Membership.KeysOf(b.ID()), b.PublicKey())...)
	}
	if err := t.authorizations.Save(); err != nil {
		return err
	}
	confirmed := map[*access.Host]string{}
	for _, h := range erased {
		confirmed[h] = h.Report.Claim
	}
	// A command of a different cluster may go on using its own hosts.
	own := slices.DeleteFunc(slices.Clone(reachable), func(h *access.Host) bool { return h.Membership.ClusterID != b.ID() && !slices.Contains(erased, h) })
	if err := t.reservations.Reserve(ctx, own); err != nil {
		return err
	}
	if err := access.OnEach(erased, func(h *access.Host) error {
		if h.Report.Claim != "" && h.Report.Claim != confirmed[h] {
			return errors.New("its claim has changed since the check. Run the command again")
		}
		return nil
	}); err != nil {
		return err
	}
	return access.OnEach(erased, func(h *access.Host) error {
		t.progress.Say(h.Name, "Stopping K3s")
		return h.Shell().StopK3s(ctx, h.Report.Claim, "*")
	})
}

// clean revokes the key only from a host that is verified to have no data of the cluster, because a second command may need that key.
func (t *teardown) clean(ctx context.Context, h *access.Host, erase bool) error {
	if erase {
		t.progress.Say(h.Name, "Erasing the host")
		if err := h.ErasePrevious(ctx); err != nil {
			return err
		}
		if err := h.Repeat(ctx, hostops.EraseKeptVolumes(t.blueprint.QualifiedName())); err != nil {
			return err
		}
		if err := h.Erase(ctx, h.Report.Claim); err != nil {
			return err
		}
	}
	if err := h.Inspect(ctx); err != nil {
		return err
	}
	if hasData := h.Report.Claim != "" || h.HasPrevious || h.Report.Volumes.Cluster != ""; hasData && t.isOwn(h) {
		return errors.New("the cluster has claimed it since the check. Run the command again")
	}
	removed, err := h.ChangeKeys(ctx, t.blueprint.Leave, t.authorizations.KeysOn(h.Spec)...)
	if removed {
		t.progress.Say(h.Name, "Removed the cluster's SSH key")
	}
	return err
}

// verify looks for what is left after the hosts were cleaned: a server that no file names, and data for which a backup is still needed.
func (t *teardown) verify(ctx context.Context, clean []*access.Host, result *removal) {
	b := t.blueprint
	if b.HasServerCA(t.serverCA(ctx, k3s.EndpointOf(b.Cluster))) && len(result.Remaining) == 0 {
		result.RespondingEndpoint = k3s.EndpointOf(b.Cluster).String()
	}
	if !result.isComplete() {
		return
	}
	t.files.ReleaseEndpoint(b)
	files, _, err := t.files.ListBackups()
	if err != nil {
		result.keepFiles = "the directory could not be read"
	}
	for _, file := range files {
		other, err := t.files.ReadBackup(ctx, file, io.Discard)
		switch {
		case err != nil:
			result.keepFiles = file + " could not be read, and may belong to a different cluster"
		case !other.IsSameCluster(b):
			result.keepFiles = fmt.Sprintf("%s belongs to a different cluster of this name. To remove that one, run: clusterctl k3s down %s", file,
				output.ShellWords(t.name, "--backup", file))
			for _, h := range clean {
				if h.BelongsTo(other) {
					result.addRemaining(h)
				}
			}
			if !result.isComplete() {
				return
			}
		}
	}
	kept := slices.DeleteFunc(slices.Clone(clean), func(h *access.Host) bool { return h.Report.Claim == "" && !h.HasPrevious })
	if len(kept) > 0 {
		result.keepFiles = cmp.Or(result.keepFiles, "these hosts have data that the command could not attribute to it: "+access.NamesOf(kept))
	}
}
