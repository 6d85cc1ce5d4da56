package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"path"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/snapshot"
)

// restoreFlags holds the flags of "restore".
type restoreFlags struct {
	from         string
	discard, yes bool

	ignoreTokenHash bool

	// --all and --selector select several clusters, and are used instead of a NAME argument.
	all, allNamespaces bool
	selector           string
}

func (c *command) restore() *cobra.Command {
	f := &restoreFlags{}
	var cmd *cobra.Command
	cmd = c.controlPlaneCommand("restore", "Restore one or more clusters from etcd snapshots",
		`Restore the cluster's data from an etcd snapshot. The command sets spec.restore after a confirmation prompt, and the operator
replaces all servers. If the control plane is reachable, the operator refuses the restore unless you add
--discard-current-data. With --all or --selector and no NAME, the clusters whose control planes are unavailable are restored
in parallel.

The command prints the progress. Interrupting it does not stop the restore; run it again to keep following the progress. The
exit code is 0 if the data was restored, and 1 if the restore was refused or superseded.

With -o json, the command prints one document per cluster when it ends. The key "result" is Restored, RestoreRefused,
Superseded (the request was changed or the control plane was deleted) or Restoring (the command was interrupted).

The command does not apply to a hosted control plane, which has no etcd snapshots. --all and --selector name the hosted clusters that they
skip, and exit with 2 if one of those is unavailable.`,
		unlessHosted(hostedRestore, func(ctx context.Context, s *clusterScope) error {
			return c.restoreSnapshots(ctx, cmd, f, []*clusterScope{s})
		}))
	cmd.Example = `  # Restore a cluster that has lost its servers
  clusterctl k3s restore my-cluster --from latest

  # Roll a running cluster back to a snapshot
  clusterctl k3s restore my-cluster --from SNAPSHOT --discard-current-data`
	flags := cmd.Flags()
	flags.StringVar(&f.from, "from", "", "The snapshot to restore: its name in the S3 bucket, \"latest\", or the path of a file on the new server.")
	flags.BoolVar(&f.discard, "discard-current-data", false, "Restore even if servers are still running. Deletes its servers and all data written since the snapshot.")
	flags.BoolVar(&f.ignoreTokenHash, "ignore-token-hash", false, "Restore with the current join token, even if the snapshot's metadata says that it was taken with a different token.")
	flags.BoolVarP(&f.yes, "yes", "y", false, "Skip the confirmation prompt. The prompt is still shown if you repeat a restore with --discard-current-data within an hour.")
	flags.BoolVar(&f.all, "all", false, "Restore all unavailable clusters in the namespace.")
	flags.StringVarP(&f.selector, "selector", "l", "", "Restore the unavailable clusters that match this label selector, such as site=berlin.")
	flags.BoolVarP(&f.allNamespaces, "all-namespaces", "A", false, "With --all or --selector: select Clusters in all namespaces.")
	completeFlag(cmd, "from", c.completer(snapshotNames))
	cmd.MarkFlagsMutuallyExclusive("all", "selector")
	cmd.MarkFlagsMutuallyExclusive("all", "discard-current-data")
	cmd.MarkFlagsMutuallyExclusive("selector", "discard-current-data")
	return withAlternative(cmd, func() bool { return f.all || f.selector != "" }, func(ctx context.Context) error {
		if f.from != controlplanev1.LatestSnapshot && !path.IsAbs(f.from) {
			return errors.New("--all and --selector cannot be used with a snapshot name: use --from latest, or the path of a file that exists on each new server")
		}
		lost, err := c.access.findUnavailable(ctx, f.selector, f.allNamespaces, cmd.ErrOrStderr())
		if err != nil {
			return err
		}
		return c.restoreSnapshots(ctx, cmd, f, lost)
	})
}

// restoreSnapshots requests a restore for each cluster and prints the progress until all restores have ended. An error for one
// cluster does not stop the other restores.
func (c *command) restoreSnapshots(ctx context.Context, cmd *cobra.Command, f *restoreFlags, scopes []*clusterScope) error {
	var failed error
	var restores []*restoreTracker
	var wanted []*clusterScope
	prompt := !f.yes
	for _, s := range scopes {
		if isHosted(s.cluster) {
			failed = errors.Join(failed, notApplicable(s.cluster, hostedRestore))
			continue
		}
		last, err := s.lastRestore(f), s.checkRestore(ctx, f.from)
		switch {
		case err != nil:
			failed = errors.Join(failed, err)
		// Follow a restore that is already in progress instead of requesting a new one, if it matches the command-line flags.
		// With --all or --selector, follow any restore in progress, even from a different snapshot.
		case (last.Reason != "" || f.all || f.selector != "") && s.isRestoring(c.now()):
			restores = append(restores, newRestoreTracker(s))
		default:
			wanted = append(wanted, s)
			s.warnOfHeldServers(ctx, f, cmd.ErrOrStderr())
			if s.isRestoring(c.now()) {
				fmt.Fprintf(cmd.ErrOrStderr(), "%s: a different restore is in progress: %s\n", client.ObjectKeyFromObject(s.cluster),
					oneLine(conditions.GetMessage(s.kThrees(), controlplanev1.RestoredCondition)))
			}
			// If the same restore finished less than an hour ago, prompt even with --yes. The command may have been rerun by
			// accident, and would discard the cluster's data a second time.
			prompt = prompt || f.discard && last.Status == metav1.ConditionTrue && c.now().Sub(last.LastTransitionTime.Time) < time.Hour
		}
	}
	if len(wanted)+len(restores) == 0 {
		return failed
	}
	if failed != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "Not restored:\n%v\n", failed)
	}
	if prompt && len(wanted) > 0 {
		if err := c.confirmRestore(ctx, cmd, f, wanted); err != nil {
			return err
		}
	}
	for _, s := range wanted {
		if err := c.requestRestore(ctx, s, f); err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		requested := newRestoreTracker(s)
		restores = append(restores, requested)
		if c.output != outputJSON {
			failed = errors.Join(failed, c.print(&requested.result))
		}
	}
	err := followRestores(ctx, cmd.ErrOrStderr(), restores)
	// Print the JSON output only after the restores have ended, so that each cluster gets a single document with its final
	// result.
	if c.output == outputJSON {
		for _, r := range restores {
			failed = errors.Join(failed, c.print(&r.result))
		}
	}
	return cmp.Or(failed, err)
}

// checkRestore returns an error if a request to restore the snapshot would have no effect.
func (s *clusterScope) checkRestore(ctx context.Context, from string) error {
	name := client.ObjectKeyFromObject(s.kThrees())
	switch {
	case from == "":
		return errors.New("--from is missing: set it to a snapshot name or to latest")
	case !s.kThrees().DeletionTimestamp.IsZero():
		return fmt.Errorf("%s %s is being deleted", controlplanev1.KThreesControlPlaneKind, name)
	case annotations.IsPaused(s.cluster, s.kThrees()):
		return fmt.Errorf("%s %s or its Cluster is paused, so the restore would not start: resume it first", controlplanev1.KThreesControlPlaneKind, name)
	}
	_, err := s.snapshotOf(ctx, from)
	return err
}

// snapshotOf returns the snapshot that --from refers to, looking it up in the snapshot list annotation on the control plane. For
// a snapshot name that is not listed, it returns a Snapshot with only Name set.
func (s *clusterScope) snapshotOf(ctx context.Context, from string) (snapshot.Snapshot, error) {
	known, err := snapshot.RecordOf(s.kThrees())
	if err != nil {
		return snapshot.Snapshot{}, fmt.Errorf("reading the recorded snapshots: %w", err)
	}
	if from == controlplanev1.LatestSnapshot {
		known = snapshot.WithTokens(known, snapshot.TokenHashes(ctx, s.client, client.ObjectKeyFromObject(s.cluster)))
	}
	if taken := snapshot.Find(known, from); taken != nil {
		return *taken, nil
	}
	if from == controlplanev1.LatestSnapshot {
		return snapshot.Snapshot{}, fmt.Errorf("no S3 snapshot is recorded for Cluster %s: set --from to a snapshot name, or to the path of a file on the new server",
			client.ObjectKeyFromObject(s.cluster))
	}
	return snapshot.Snapshot{Name: from}, nil
}

// findUnavailable returns the clusters that match selector and whose control plane was initialized but is not available. It
// reports the other hosted clusters to errOut. The scope of a hosted cluster has only the Cluster, because the user may lack
// permission to read the control plane.
func (a access) findUnavailable(ctx context.Context, selector string, allNamespaces bool, errOut io.Writer) ([]*clusterScope, error) {
	labelled, err := labels.Parse(selector)
	if err != nil {
		return nil, fmt.Errorf("reading --selector: %w", err)
	}
	m, clusters, err := a.findClusters(ctx, labelled, allNamespaces)
	if err != nil {
		return nil, err
	}
	controlPlanes := &controlplanev1.KThreesControlPlaneList{}
	if err := m.List(ctx, controlPlanes, client.InNamespace(m.namespace)); err != nil {
		return nil, fmt.Errorf("listing the KThreesControlPlanes: %w", err)
	}
	var found []*clusterScope
	for i := range clusters {
		cluster := &clusters[i]
		if isHosted(cluster) {
			if hasLostControlPlane(cluster) {
				found = append(found, &clusterScope{client: m, cluster: cluster})
			} else {
				fmt.Fprintln(errOut, "Skipped:", notApplicable(cluster, hostedRestore))
			}
			continue
		}
		at := slices.IndexFunc(controlPlanes.Items, func(cp controlplanev1.KThreesControlPlane) bool {
			return cp.Name == cluster.Spec.ControlPlaneRef.Name && cp.Namespace == cluster.Namespace
		})
		if at < 0 || conditions.IsTrue(&controlPlanes.Items[at], controlplanev1.AvailableCondition) {
			continue
		}
		record, err := initialization.RecordOf(&controlPlanes.Items[at])
		// Skip control planes that were never initialized. record.Served is true after initialization, but the operator resets it
		// while it restores a snapshot. A recorded restore (record.Restore) therefore also counts as initialized.
		if err != nil || record != nil && (record.Served || record.Restore != nil) {
			found = append(found, &clusterScope{client: m, cluster: cluster, controlPlane: withMachines{&controlPlanes.Items[at]}})
		}
	}
	if len(found) == 0 {
		return nil, errors.New("nothing was restored: found no control plane that was initialized and is now unavailable. " +
			"If a control plane has just become unreachable, wait five minutes for it to be reported as unavailable, then try again")
	}
	return found, nil
}

// hasLostControlPlane reports whether a Cluster's control plane was initialized and is now unavailable, but not stopped on purpose.
func hasLostControlPlane(cluster *clusterv1.Cluster) bool {
	return ptr.Deref(cluster.Status.Initialization.ControlPlaneInitialized, false) && !conditions.IsTrue(cluster, clusterv1.ClusterControlPlaneAvailableCondition) &&
		conditions.GetReason(cluster, clusterv1.ClusterControlPlaneAvailableCondition) != controlplanev1.ScaledToZeroReason
}

// lastRestore returns the Restored condition if spec.restore already matches the command-line flags, which means that the same
// restore was requested before. Otherwise it returns an empty condition.
func (s *clusterScope) lastRestore(f *restoreFlags) metav1.Condition {
	last := &s.kThrees().Spec.Restore
	if last.Snapshot != f.from || ptr.Deref(last.DiscardCurrentData, false) != f.discard || ptr.Deref(last.IgnoreTokenHash, false) != f.ignoreTokenHash {
		return metav1.Condition{}
	}
	return ptr.Deref(conditions.Get(s.kThrees(), controlplanev1.RestoredCondition), metav1.Condition{})
}

// requestRestore sets spec.restore. It returns an error if a different restore was requested after the control plane was read,
// because the user's confirmation did not cover overwriting that restore.
func (c *command) requestRestore(ctx context.Context, s *clusterScope, f *restoreFlags) error {
	request := controlplanev1.RestoreSpec{Snapshot: f.from, RequestedAt: s.nextRequest(c.now())}
	if f.discard {
		request.DiscardCurrentData = ptr.To(true)
	}
	if f.ignoreTokenHash {
		request.IgnoreTokenHash = ptr.To(true)
	}
	key, requestedAt := client.ObjectKeyFromObject(s.kThrees()), s.kThrees().Spec.Restore.RequestedAt
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		if err := s.readControlPlane(ctx, key.Namespace, s.Reference()); err != nil {
			return err
		}
		if !s.kThrees().Spec.Restore.RequestedAt.Equal(&requestedAt) {
			return fmt.Errorf("nothing was changed: a different restore of Cluster %s was just requested. To check its state, run: %s",
				client.ObjectKeyFromObject(s.cluster), s.command("status"))
		}
		before := s.kThrees().DeepCopy()
		s.kThrees().Spec.Restore = request
		if err := s.client.Patch(ctx, s.kThrees(), client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
			return fmt.Errorf("changing spec.restore of %s %s: %w", controlplanev1.KThreesControlPlaneKind, key, err)
		}
		return nil
	})
}

// isRestoring reports whether the operator is performing the restore in spec.restore.
func (s *clusterScope) isRestoring(now time.Time) bool {
	return conditions.GetReason(s.kThrees(), controlplanev1.RestoredCondition) == controlplanev1.RestoringReason && !s.requestedInFuture(now)
}

// requestedInFuture returns true if spec.restore.requestedAt is more than five minutes in the future. The operator does not act
// on such a request. A typical cause is a local time that was written with the UTC suffix "Z".
func (s *clusterScope) requestedInFuture(now time.Time) bool {
	return s.kThrees().Spec.Restore.RequestedAt.After(now.Add(5 * time.Minute))
}

// nextRequest returns the spec.restore.requestedAt value for a new restore, normally the current time. The value must increase
// with each request, so it is at least one second after the existing value, unless that value is far in the future.
func (s *clusterScope) nextRequest(now time.Time) metav1.Time {
	now = now.UTC().Truncate(time.Second)
	if last := s.kThrees().Spec.Restore.RequestedAt.Time; !now.After(last) && !s.requestedInFuture(now) {
		now = last.Add(time.Second)
	}
	return metav1.NewTime(now)
}

// snapshotNames returns the values for "restore --from".
func snapshotNames(ctx context.Context, m *management, args []string, _ string) ([]string, error) {
	names := []string{controlplanev1.LatestSnapshot}
	if len(args) == 0 {
		return names, nil
	}
	wanted, err := parseTarget(args...)
	if err != nil {
		return nil, err
	}
	s, err := m.find(ctx, wanted)
	if err != nil || s.kThrees() == nil {
		return nil, err
	}
	recorded, err := snapshot.RecordOf(s.kThrees())
	for _, taken := range recorded {
		// Skip names with shell metacharacters. Snapshot names come from the workload cluster, and not every shell quotes completions.
		if plainWord.MatchString(taken.Name) {
			names = append(names, taken.Name)
		}
	}
	return names, err
}

// whyNotHosted says why the command does not apply to a hosted cluster.
const hostedRestore = `Hosted servers have no etcd snapshots. Set spec.replicas to 0, restore the volume or the external database, and scale up again; see "Back up and restore" in docs/hosted.md`
