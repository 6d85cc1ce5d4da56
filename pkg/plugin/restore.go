package plugin

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"path"
	"slices"
	"time"

	"github.com/spf13/cobra"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/duration"
	"k8s.io/client-go/util/retry"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/cluster-api/util/annotations"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/snapshot"
)

// restoreFlags are those of the command "restore".
type restoreFlags struct {
	from         string
	discard, yes bool

	ignoreTokenHash bool

	// Which clusters are restored, if not the one that is named.
	all, allNamespaces bool
	selector           string
}

func (c *command) restore() *cobra.Command {
	f := &restoreFlags{}
	var cmd *cobra.Command
	cmd = c.about("restore", "Restore the data of a cluster, or of many, from a snapshot",
		`Restore the cluster's data from an etcd snapshot. The command sets spec.restore, and the operator replaces all servers. If the control
plane is reachable, the operator refuses that without --discard-current-data.

The command shows the progress. Interrupting it does not stop the restore, and the same command shows the progress again. The exit code
is 0 if the data was restored, and 1 if the restore was refused.

With --all or --selector and no NAME, the clusters whose control planes are unavailable are restored in parallel.`,
		func(ctx context.Context, s *subject) error { return c.restoreSnapshots(ctx, cmd, f, []*subject{s}) })
	cmd.Example = `  # Restore a cluster that has lost its servers
  clusterctl k3s restore my-cluster --from latest

  # Roll a running cluster back to a snapshot
  clusterctl k3s restore my-cluster --from SNAPSHOT --discard-current-data`
	flags := cmd.Flags()
	flags.StringVar(&f.from, "from", "", "The snapshot: its name in the bucket, latest, or the path of a file on the new server.")
	flags.BoolVar(&f.discard, "discard-current-data", false, "Restore even if the control plane is reachable. Deletes its servers and all data written since the snapshot.")
	flags.BoolVar(&f.ignoreTokenHash, "ignore-token-hash", false, "Use the current token even if the snapshot is labelled with a different one.")
	flags.BoolVarP(&f.yes, "yes", "y", false, "Don't ask before data are lost, unless --discard-current-data would repeat a restore that ended less than an hour ago.")
	flags.BoolVar(&f.all, "all", false, "Restore all clusters of the namespace that aren't available.")
	flags.StringVarP(&f.selector, "selector", "l", "", "Restore those of them whose Clusters have these labels, such as site=berlin.")
	flags.BoolVarP(&f.allNamespaces, "all-namespaces", "A", false, "With --all or --selector: those of all namespaces.")
	completeFlag(cmd, "from", c.completer(snapshotNames))
	cmd.MarkFlagsMutuallyExclusive("all", "selector")
	cmd.MarkFlagsMutuallyExclusive("all", "discard-current-data")
	cmd.MarkFlagsMutuallyExclusive("selector", "discard-current-data")
	return or(cmd, func() bool { return f.all || f.selector != "" }, func(ctx context.Context) error {
		if f.from != controlplanev1.LatestSnapshot && !path.IsAbs(f.from) {
			return errors.New("many clusters have no snapshot in common: use --from latest, or the path of a file that each new server has")
		}
		lost, err := c.access.findUnavailable(ctx, f.selector, f.allNamespaces)
		if err != nil {
			return err
		}
		return c.restoreSnapshots(ctx, cmd, f, lost)
	})
}

// restoreSnapshots restores the clusters that can be, and returns an error if there are others.
func (c *command) restoreSnapshots(ctx context.Context, cmd *cobra.Command, f *restoreFlags, subjects []*subject) error {
	var failed error
	var restores []*restoration
	var wanted []*subject
	ask := !f.yes
	for _, s := range subjects {
		last, err := s.lastRestore(f), s.mayRestore(ctx, f.from)
		switch {
		case err != nil:
			failed = errors.Join(failed, err)
		// Of many clusters, some may be restored from another snapshot that somebody has chosen.
		case (last.Reason != "" || f.all || f.selector != "") && s.isRestoring(c.now()):
			restores = append(restores, newRestoration(s))
		default:
			wanted = append(wanted, s)
			if s.isRestoring(c.now()) {
				fmt.Fprintf(cmd.ErrOrStderr(), "%s: another restore is under way: %s\n", client.ObjectKeyFromObject(s.cluster),
					oneLine(conditions.GetMessage(s.controlPlane, controlplanev1.RestoredCondition)))
			}
			// Who only wants to see how far the restore is would lose the data again.
			ask = ask || f.discard && last.Status == metav1.ConditionTrue && c.now().Sub(last.LastTransitionTime.Time) < time.Hour
		}
	}
	if len(wanted)+len(restores) == 0 {
		return failed
	}
	if failed != nil {
		fmt.Fprintf(cmd.ErrOrStderr(), "Not restored:\n%v\n", failed)
	}
	if ask && len(wanted) > 0 {
		if err := c.confirmRestore(ctx, cmd, f, wanted); err != nil {
			return err
		}
	}
	for _, s := range wanted {
		if err := c.requestRestore(ctx, s, f); err != nil {
			failed = errors.Join(failed, err)
			continue
		}
		requested := newRestoration(s)
		restores = append(restores, requested)
		if c.output != outputJSON {
			failed = errors.Join(failed, c.print(&requested.result))
		}
	}
	err := followRestores(ctx, cmd.ErrOrStderr(), restores)
	// JSON is printed last, so that each cluster has one document, which includes the result.
	if c.output == outputJSON {
		for _, r := range restores {
			failed = errors.Join(failed, c.print(&r.result))
		}
	}
	return cmp.Or(failed, err)
}

// mayRestore refuses what would have no effect.
func (s *subject) mayRestore(ctx context.Context, from string) error {
	name := client.ObjectKeyFromObject(s.controlPlane)
	switch {
	case from == "":
		return errors.New("--from is missing: write the name of a snapshot, or latest")
	case !s.controlPlane.DeletionTimestamp.IsZero():
		return fmt.Errorf("%s %s is being deleted", controlplanev1.KThreesControlPlaneKind, name)
	case annotations.IsPaused(s.cluster, s.controlPlane):
		return fmt.Errorf("%s %s or its Cluster is paused, nothing would be restored: resume it first", controlplanev1.KThreesControlPlaneKind, name)
	}
	_, err := s.snapshotOf(ctx, from)
	return err
}

// snapshotOf is what is on record of the snapshot that was asked for; only its name if nothing is.
func (s *subject) snapshotOf(ctx context.Context, from string) (snapshot.Snapshot, error) {
	known, err := snapshot.RecordOf(s.controlPlane)
	if err != nil {
		return snapshot.Snapshot{}, fmt.Errorf("reading the snapshots on record: %w", err)
	}
	if from == controlplanev1.LatestSnapshot {
		known = snapshot.WithTokens(known, snapshot.TokenHashes(ctx, s.client, client.ObjectKeyFromObject(s.cluster)))
	}
	if taken := snapshot.Find(known, from); taken != nil {
		return *taken, nil
	}
	if from == controlplanev1.LatestSnapshot {
		return snapshot.Snapshot{}, fmt.Errorf("no snapshot of Cluster %s in a bucket is known: write the name of one, or the path of a file on the new server (--from)",
			client.ObjectKeyFromObject(s.cluster))
	}
	return snapshot.Snapshot{Name: from}, nil
}

// findUnavailable finds the control planes of K3s that served before and aren't available, by the labels of their Clusters.
func (a access) findUnavailable(ctx context.Context, selector string, allNamespaces bool) ([]*subject, error) {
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
		return nil, fmt.Errorf("listing the control planes of K3s: %w", err)
	}
	var found []*subject
	for i := range clusters {
		cluster := &clusters[i]
		at := slices.IndexFunc(controlPlanes.Items, func(cp controlplanev1.KThreesControlPlane) bool {
			return cp.Name == cluster.Spec.ControlPlaneRef.Name && cp.Namespace == cluster.Namespace
		})
		if at < 0 || conditions.IsTrue(&controlPlanes.Items[at], controlplanev1.AvailableCondition) {
			continue
		}
		record, err := initialization.RecordOf(&controlPlanes.Items[at])
		// While a cluster is restored, it is on record as one that has yet to serve.
		if err != nil || record != nil && (record.Served || record.Restore != nil) {
			found = append(found, &subject{client: m, cluster: cluster, controlPlane: &controlPlanes.Items[at]})
		}
	}
	if len(found) == 0 {
		return nil, errors.New("nothing is restored: no control plane of K3s that was asked for has served before and is unavailable now. " +
			"One counts as available for five minutes after its last answer")
	}
	return found, nil
}

// confirmRestore asks the user, who may lose data.
func (c *command) confirmRestore(ctx context.Context, cmd *cobra.Command, f *restoreFlags, subjects []*subject) error {
	out := cmd.ErrOrStderr()
	fmt.Fprintf(out, "In the management cluster %s, a restore replaces all servers of these clusters, and discards the data written since their snapshots:\n",
		subjects[0].client.host)
	for _, s := range subjects {
		wanted, err := s.snapshotOf(ctx, f.from)
		if err != nil {
			return err
		}
		taken := ", whose age isn't known here"
		if !wanted.Created.IsZero() {
			taken = fmt.Sprintf(" of %s (%s ago)", wanted.Created.UTC().Format(time.RFC3339), duration.HumanDuration(c.now().Sub(wanted.Created.Time)))
		}
		if last := s.lastRestore(f); last.Status == metav1.ConditionTrue {
			taken += fmt.Sprintf("; the same restore ended %s ago", duration.HumanDuration(c.now().Sub(last.LastTransitionTime.Time)))
		}
		if !f.discard && conditions.IsTrue(s.controlPlane, controlplanev1.AvailableCondition) {
			taken += "; the control plane was available recently. If it still is, the restore is refused without --discard-current-data"
		}
		fmt.Fprintf(out, "  %s: snapshot %s%s\n", client.ObjectKeyFromObject(s.cluster), oneLine(wanted.Name), taken)
	}
	return confirm(ctx, cmd)
}

// lastRestore says how far the last restore is if it was asked for in the same way; it is empty if not.
func (s *subject) lastRestore(f *restoreFlags) metav1.Condition {
	last := &s.controlPlane.Spec.Restore
	if last.Snapshot != f.from || ptr.Deref(last.DiscardCurrentData, false) != f.discard || ptr.Deref(last.IgnoreTokenHash, false) != f.ignoreTokenHash {
		return metav1.Condition{}
	}
	return ptr.Deref(conditions.Get(s.controlPlane, controlplanev1.RestoredCondition), metav1.Condition{})
}

// requestRestore sets spec.restore. If somebody else has done so since the user read the question, the servers that answer now may be
// the restored ones.
func (c *command) requestRestore(ctx context.Context, s *subject, f *restoreFlags) error {
	request := controlplanev1.RestoreSpec{Snapshot: f.from, RequestedAt: s.nextRequest(c.now())}
	if f.discard {
		request.DiscardCurrentData = ptr.To(true)
	}
	if f.ignoreTokenHash {
		request.IgnoreTokenHash = ptr.To(true)
	}
	key, requestedAt := client.ObjectKeyFromObject(s.controlPlane), s.controlPlane.Spec.Restore.RequestedAt
	return retry.RetryOnConflict(retry.DefaultRetry, func() error {
		s.controlPlane = &controlplanev1.KThreesControlPlane{}
		if err := s.get(ctx, controlplanev1.KThreesControlPlaneKind, key, s.controlPlane); err != nil {
			return err
		}
		if !s.controlPlane.Spec.Restore.RequestedAt.Equal(&requestedAt) {
			return fmt.Errorf("nothing was changed: somebody else has just asked for another restore of Cluster %s. Look at it first: %s",
				client.ObjectKeyFromObject(s.cluster), s.command("status"))
		}
		before := s.controlPlane.DeepCopy()
		s.controlPlane.Spec.Restore = request
		if err := s.client.Patch(ctx, s.controlPlane, client.MergeFromWithOptions(before, client.MergeFromWithOptimisticLock{})); err != nil {
			return fmt.Errorf("changing spec.restore of %s %s: %w", controlplanev1.KThreesControlPlaneKind, key, err)
		}
		return nil
	})
}

// isRestoring reports whether the operator carries out the last request.
func (s *subject) isRestoring(now time.Time) bool {
	return conditions.GetReason(s.controlPlane, controlplanev1.RestoredCondition) == controlplanev1.RestoringReason && !s.requestedInFuture(now)
}

// requestedInFuture reports whether the operator ignores the last request because of its time, such as a local one with a Z.
func (s *subject) requestedInFuture(now time.Time) bool {
	return s.controlPlane.Spec.Restore.RequestedAt.After(now.Add(5 * time.Minute))
}

// nextRequest is now, or a moment after the last request, which a new one must be later than.
func (s *subject) nextRequest(now time.Time) metav1.Time {
	now = now.UTC().Truncate(time.Second)
	if last := s.controlPlane.Spec.Restore.RequestedAt.Time; !now.After(last) && !s.requestedInFuture(now) {
		now = last.Add(time.Second)
	}
	return metav1.NewTime(now)
}
