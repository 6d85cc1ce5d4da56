// Package restore implements "restore", which restores clusters from etcd snapshots.
package restore

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"sync"
	"time"

	"github.com/spf13/cobra"
	"golang.org/x/sync/errgroup"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/plugin/internal/cli"
	"github.com/capk3s/capk3s/plugin/internal/output"
	"github.com/capk3s/capk3s/plugin/internal/target"
)

// restoreFlags holds the flags of "restore".
type restoreFlags struct {
	from         string
	discard, yes bool
	timeout      time.Duration

	ignoreTokenHash bool

	// --all and --selector select several clusters, and are used instead of a NAME argument.
	all, allNamespaces bool
	selector           string

	// sources holds the results of [restoreFlags.sourceOf] by Cluster. The mutex guards it while [checkRestores] runs.
	sources      map[client.ObjectKey]source
	sourcesMutex sync.Mutex
}

// Command returns the command "restore".
func Command(c *cli.Env) *cobra.Command {
	f := &restoreFlags{sources: map[client.ObjectKey]source{}}
	var cmd *cobra.Command
	cmd = c.ControlPlaneCommand("restore", "Restore one or more clusters from etcd snapshots",
		`Restore the cluster's data from an etcd snapshot. The command sets spec.restore after a confirmation prompt, and the operator
replaces all servers. If the control plane is reachable, the operator refuses the restore unless you add
--discard-current-data. With --all or --selector and no NAME, the clusters whose control planes are unavailable are restored
in parallel.

The command prints the progress. Interrupting it does not stop the restore; run it again to keep following the progress. The
exit code is 0 if the data was restored, and 1 if the restore was refused or superseded, and after --timeout.

While Cluster API or a K3s provider is not running, or has just started, the status may be outdated. The command then prints
a warning (in JSON: "providerProblem"), and keeps waiting.

With -o json, the command prints one document per cluster when it ends. The key "result" is Restored, RestoreRefused,
Superseded (the request was changed or the control plane was deleted) or Restoring (the command was interrupted or timed out).
With --dry-run, each document has the keys "inProgress" and "note" instead.

The command does not apply to a hosted control plane, which has no etcd snapshots. --all and --selector name the hosted clusters that they
skip, and exit with 2 if one of those is unavailable.`,
		cli.UnlessHosted(hostedRestore, func(ctx context.Context, s *target.Scope) error {
			return restoreSnapshots(ctx, c, cmd, f, []*target.Scope{s})
		}))
	cmd.Example = `  # Restore a cluster that has lost its servers
  clusterctl k3s restore my-cluster --from latest

  # Roll a running cluster back to a snapshot
  clusterctl k3s restore my-cluster --from SNAPSHOT --discard-current-data`
	flags := cmd.Flags()
	flags.StringVar(&f.from, "from", "", "The snapshot to restore: its name in the S3 bucket, \"latest\", or the path of a file on the new server.")
	flags.BoolVar(&f.discard, "discard-current-data", false, "Restore even if servers are still running. "+
		"Deletes its servers and all data written since the snapshot.")
	flags.BoolVar(&f.ignoreTokenHash, "ignore-token-hash", false, "Restore with the current join token, "+
		"even if the snapshot's metadata says that it was taken with a different token.")
	flags.BoolVarP(&f.yes, "yes", "y", false, "Skip the confirmation prompt. "+
		"The prompt is still shown if you repeat a restore with --discard-current-data within an hour.")
	flags.BoolVar(&f.all, "all", false, "Restore all unavailable clusters in the namespace.")
	flags.StringVarP(&f.selector, "selector", "l", "", "Restore the unavailable clusters that match this label selector, such as site=berlin.")
	flags.BoolVarP(&f.allNamespaces, "all-namespaces", "A", false, "With --all or --selector: select Clusters in all namespaces.")
	c.AddDryRunFlag(cmd, "Check the request, and print the snapshot that each cluster would get, without changing anything.")
	cli.AddTimeoutFlag(cmd, &f.timeout)
	cmd.PreRunE = func(*cobra.Command, []string) error { return cli.CheckTimeout(f.timeout) }
	cli.CompleteFlag(cmd, "from", c.Completer(snapshotNames))
	cmd.MarkFlagsMutuallyExclusive("all", "selector")
	cmd.MarkFlagsMutuallyExclusive("all", "discard-current-data")
	cmd.MarkFlagsMutuallyExclusive("selector", "discard-current-data")
	return cli.WithAlternative(cmd, func() bool { return f.all || f.selector != "" }, func(ctx context.Context) error {
		if f.from != controlplanev1.LatestSnapshot && !path.IsAbs(f.from) {
			return errors.New("--all and --selector cannot be used with a snapshot name: use --from latest, or the path of a file that exists on each new server")
		}
		lost, err := findUnavailable(ctx, c.Access, f.selector, f.allNamespaces, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		return restoreSnapshots(ctx, c, cmd, f, lost)
	})
}

// restoreSnapshots requests a restore for each cluster and prints the progress until all restores have ended. An error for one
// cluster does not stop the other restores.
func restoreSnapshots(ctx context.Context, c *cli.Env, cmd *cobra.Command, f *restoreFlags, scopes []*target.Scope) error {
	var failed error
	var restores []*restoreTracker
	var wanted []*target.Scope
	prompt := !f.yes
	follower := &cli.Follower{Timeout: f.timeout, Progress: cmd.ErrOrStderr(), Providers: scopes[0].Client.WatchProviders()}
	problems := checkRestores(ctx, scopes, f)
	for i, s := range scopes {
		follower.CheckProviders(ctx, cli.Reading{Cluster: s.Cluster})
		if problems[i] != nil {
			failed = errors.Join(failed, problems[i])
			continue
		}
		switch last := lastRestore(s, f); {
		// Follow a restore that is already in progress instead of requesting a new one, if it matches the command-line flags.
		// With --all or --selector, follow any restore in progress, even from a different snapshot.
		case (last.Reason != "" || f.all || f.selector != "") && isRestoring(s, c.Now()):
			restores = append(restores, newRestoreTracker(s))
		default:
			wanted = append(wanted, s)
			warnOfHeldServers(ctx, s, f, cmd.ErrOrStderr())
			warnOfVolumes(ctx, s, cmd.ErrOrStderr())
			if isRestoring(s, c.Now()) {
				fmt.Fprintf(cmd.ErrOrStderr(), "%s: a different restore is in progress: %s\n", client.ObjectKeyFromObject(s.Cluster),
					output.OneLine(conditions.GetMessage(s.KThrees(), controlplanev1.RestoredCondition)))
			}
			// If the same restore finished less than an hour ago, prompt even with --yes. The command may have been rerun by
			// accident, and would discard the cluster's data a second time.
			justFinished := last.Status == metav1.ConditionTrue && c.Now().Sub(last.LastTransitionTime.Time) < time.Hour
			if f.discard && justFinished {
				prompt = true
			}
		}
	}
	if c.DryRun() {
		return errors.Join(failed, previewRestores(ctx, c, f, wanted, restores))
	}
	if len(wanted)+len(restores) == 0 {
		return failed
	}
	if failed != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "Not restored:\n%v\n", failed)
	}
	if prompt && len(wanted) > 0 {
		switch err := confirmRestore(ctx, c, cmd, f, wanted); {
		case f.yes && errors.Is(err, cli.ErrNoInput):
			return fmt.Errorf("%w. --yes does not repeat a restore that finished within the last hour: enter y at the prompt", cli.ErrNoInput)
		case err != nil:
			return err
		}
	}
	for _, s := range wanted {
		if err := requestRestore(ctx, c, s, f); err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		requested := newRestoreTracker(s)
		restores = append(restores, requested)
		if c.Output != cli.JSON {
			failed = errors.Join(failed, c.Print(&requested.result))
		}
	}
	err := followRestores(ctx, follower, restores)
	// Print the JSON output only after the restores have ended, so that each cluster gets a single document with its final
	// result.
	if c.Output == cli.JSON {
		for _, r := range restores {
			failed = errors.Join(failed, c.Print(&r.result))
		}
	}
	return cmp.Or(failed, err)
}

// checkRestores returns the result of [checkRestore] for each cluster. It checks many at once, because the search of a bucket behind a
// firewall takes its whole time limit.
func checkRestores(ctx context.Context, scopes []*target.Scope, f *restoreFlags) []error {
	const maxSearches = 50
	problems := make([]error, len(scopes))
	var group errgroup.Group
	group.SetLimit(maxSearches)
	for i, s := range scopes {
		group.Go(func() error {
			problems[i] = checkRestore(ctx, s, f)
			return nil
		})
	}
	_ = group.Wait() // No function returns an error.
	return problems
}

// checkRestore returns an error if a request to restore the snapshot would have no effect.
func checkRestore(ctx context.Context, s *target.Scope, f *restoreFlags) error {
	if target.IsHosted(s.Cluster) {
		return target.NotApplicable(s.Cluster, hostedRestore)
	}
	name := client.ObjectKeyFromObject(s.KThrees())
	switch {
	case f.from == "":
		return errors.New("--from is missing: set it to a snapshot name or to latest")
	case !s.KThrees().DeletionTimestamp.IsZero():
		return fmt.Errorf("%s %s is being deleted", controlplanev1.KThreesControlPlaneKind, name)
	case annotations.IsPaused(s.Cluster, s.KThrees()):
		return fmt.Errorf("%s %s or its Cluster is paused, so the restore would not start: resume it first", controlplanev1.KThreesControlPlaneKind, name)
	}
	_, err := f.sourceOf(ctx, s)
	return err
}

// findUnavailable returns the clusters that match selector and whose control plane was initialized but is not available. It
// reports the other hosted clusters to errOut. The scope of a hosted cluster has only the Cluster, because the user may lack
// permission to read the control plane.
func findUnavailable(ctx context.Context, a target.Access, selector string, allNamespaces bool, errOut io.Writer) ([]*target.Scope, error) {
	labelled, err := labels.Parse(selector)
	if err != nil {
		return nil, fmt.Errorf("reading --selector: %w", err)
	}
	m, clusters, err := a.FindClusters(ctx, labelled, allNamespaces)
	if err != nil {
		return nil, err
	}
	controlPlanes, err := listControlPlanes(ctx, m, errOut)
	if err != nil {
		return nil, err
	}
	var found []*target.Scope
	var selected []*clusterv1.Cluster
	for i := range clusters {
		cluster := &clusters[i]
		selected = append(selected, cluster)
		if target.IsHosted(cluster) {
			if hasLostControlPlane(cluster) {
				found = append(found, &target.Scope{Client: m, Cluster: cluster})
			} else {
				fmt.Fprintln(errOut, "Skipped:", target.NotApplicable(cluster, hostedRestore))
			}
			continue
		}
		at := slices.IndexFunc(controlPlanes, func(cp controlplanev1.KThreesControlPlane) bool {
			return cp.Name == cluster.Spec.ControlPlaneRef.Name && cp.Namespace == cluster.Namespace
		})
		if at < 0 || conditions.IsTrue(&controlPlanes[at], controlplanev1.AvailableCondition) {
			continue
		}
		record, err := initialization.RecordOf(&controlPlanes[at])
		// Skip control planes that were never initialized. record.Served is true after initialization, but the operator resets it
		// while it restores a snapshot. A recorded restore (record.Restore) therefore also counts as initialized.
		isUnreadable := err != nil
		wasInitialized := record != nil && (record.Served || record.Restore != nil)
		if isUnreadable || wasInitialized {
			found = append(found, &target.Scope{Client: m, Cluster: cluster, ControlPlane: target.WithMachines{Object: &controlPlanes[at]}})
		}
	}
	if problem := m.ProviderProblem(ctx, selected...); problem != "" && len(found) < len(selected) {
		fmt.Fprintln(errOut, "Warning: a lost cluster may still appear to be available, and is then not restored.", problem)
	}
	if len(found) == 0 {
		return nil, errors.New("nothing was restored: found no control plane that was initialized and is now unavailable. " +
			"If a control plane has just become unreachable, wait five minutes for it to be reported as unavailable, then try again")
	}
	return found, nil
}

// hasLostControlPlane reports whether a Cluster's control plane was initialized and is now unavailable, but not stopped on purpose.
func hasLostControlPlane(cluster *clusterv1.Cluster) bool {
	initialized := ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false)
	return initialized && !conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneAvailableCondition) &&
		conditions.GetReason(cluster, clusterv1.ClusterControlPlaneAvailableCondition) != controlplanev1.ScaledToZeroReason
}

// lastRestore returns the Restored condition if spec.restore already matches the command-line flags, which means that the same
// restore was requested before. Otherwise it returns an empty condition.
func lastRestore(s *target.Scope, f *restoreFlags) metav1.Condition {
	last := &s.KThrees().Spec.Restore
	sameSnapshot := last.Snapshot == f.from || last.Snapshot == f.sources[client.ObjectKeyFromObject(s.Cluster)].request
	if !sameSnapshot || ptr.Deref(last.DiscardCurrentData, false) != f.discard || ptr.Deref(last.IgnoreTokenHash, false) != f.ignoreTokenHash {
		return metav1.Condition{}
	}
	return ptr.Deref(conditions.Get(s.KThrees(), controlplanev1.RestoredCondition), metav1.Condition{})
}

// requestRestore sets spec.restore. It returns an error if a different restore was requested after the control plane was read,
// because the user's confirmation did not cover overwriting that restore.
func requestRestore(ctx context.Context, c *cli.Env, s *target.Scope, f *restoreFlags) error {
	wanted, err := f.sourceOf(ctx, s)
	if err != nil {
		return err
	}
	request := controlplanev1.RestoreSpec{Snapshot: wanted.request, RequestedAt: nextRequest(s, c.Now())}
	if f.discard {
		request.DiscardCurrentData = new(true)
	}
	if f.ignoreTokenHash {
		request.IgnoreTokenHash = new(true)
	}
	key, requestedAt := client.ObjectKeyFromObject(s.KThrees()), s.KThrees().Spec.Restore.RequestedAt
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := s.ReadControlPlane(ctx, key.Namespace, s.Reference()); err != nil {
			return err
		}
		if !s.KThrees().Spec.Restore.RequestedAt.Equal(&requestedAt) {
			return fmt.Errorf("nothing was changed: a different restore of Cluster %s was just requested. To check its state, run: %s",
				client.ObjectKeyFromObject(s.Cluster), s.Command("status"))
		}
		before := s.KThrees().DeepCopy()
		s.KThrees().Spec.Restore = request
		if err := s.Client.Patch(ctx, s.KThrees(), client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
			return fmt.Errorf("changing spec.restore of %s %s: %w", controlplanev1.KThreesControlPlaneKind, key, err)
		}
		return nil
	})
}

// isRestoring reports whether the operator is performing the restore in spec.restore.
func isRestoring(s *target.Scope, now time.Time) bool {
	return conditions.GetReason(s.KThrees(), controlplanev1.RestoredCondition) == controlplanev1.RestoringReason && !requestedInFuture(s, now)
}

// requestedInFuture returns true if spec.restore.requestedAt is more than five minutes in the future. The operator does not act
// on such a request. A typical cause is a local time that was written with the UTC suffix "Z".
func requestedInFuture(s *target.Scope, now time.Time) bool {
	return s.KThrees().Spec.Restore.RequestedAt.After(now.Add(5 * time.Minute))
}

// nextRequest returns the spec.restore.requestedAt value for a new restore, normally the current time. The value must increase
// with each request, so it is at least one second after the existing value, unless that value is far in the future.
func nextRequest(s *target.Scope, now time.Time) metav1.Time {
	now = now.UTC().Truncate(time.Second)
	if last := s.KThrees().Spec.Restore.RequestedAt.Time; !now.After(last) && !requestedInFuture(s, now) {
		now = last.Add(time.Second)
	}
	return metav1.NewTime(now)
}

// snapshotNames returns the values for "restore --from".
func snapshotNames(ctx context.Context, m *target.Management, args []string, _ string) ([]string, error) {
	names := []string{controlplanev1.LatestSnapshot}
	if len(args) == 0 {
		return names, nil
	}
	wanted, err := target.ParseTarget(args...)
	if err != nil {
		return nil, err
	}
	s, err := m.Find(ctx, wanted)
	if err != nil || s.KThrees() == nil {
		return nil, err
	}
	recorded, err := snapshot.RecordOf(s.KThrees())
	for _, taken := range recorded {
		// Skip names with shell metacharacters. Snapshot names come from the workload cluster, and not every shell quotes completions.
		if output.PlainWord.MatchString(taken.Name) {
			names = append(names, taken.Name)
		}
	}
	return names, err
}

// hostedRestore says why the command does not apply to a hosted cluster.
const hostedRestore = `Hosted servers have no etcd snapshots. Set spec.replicas to 0, restore the volume or the external database, and scale up again; ` +
	`see https://github.com/capk3s/capk3s/blob/main/docs/hosted.md#back-up-and-restore`

// listControlPlanes reports an undecodable control plane to errOut and omits it, so that the others can be restored.
func listControlPlanes(ctx context.Context, m *target.Management, errOut io.Writer) ([]controlplanev1.KThreesControlPlane, error) {
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(controlplanev1.GroupVersion.WithKind(controlplanev1.KThreesControlPlaneKind + "List"))
	if err := m.List(ctx, list, client.InNamespace(m.Namespace)); err != nil {
		return nil, fmt.Errorf("listing the KThreesControlPlanes: %w", err)
	}
	var controlPlanes []controlplanev1.KThreesControlPlane
	for _, item := range list.Items {
		var controlPlane controlplanev1.KThreesControlPlane
		if err := runtime.DefaultUnstructuredConverter.FromUnstructured(item.Object, &controlPlane); err != nil {
			fmt.Fprintf(errOut, "Skipped: KThreesControlPlane %s/%s cannot be decoded: %v\n", item.GetNamespace(), item.GetName(), err)
			continue
		}
		controlPlanes = append(controlPlanes, controlPlane)
	}
	return controlPlanes, nil
}
