package snapshots

import (
	"fmt"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"
	"sigs.k8s.io/cluster-api/util/collections"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// listingDelay is the grace period for a scheduled snapshot to appear in K3s's snapshot list. It is needed because K3s scans the
// S3 bucket only every ten minutes.
const listingDelay = 30 * time.Minute

// Condition returns the SnapshotsUpToDate condition. notInitialized is the message for a cluster that is not initialized yet.
func (c *Catalog) Condition(view *etcd.View, isOutdated collections.Func, notInitialized string) metav1.Condition {
	condition := func(status metav1.ConditionStatus, reason, message string) metav1.Condition {
		return metav1.Condition{Type: controlplanev1.SnapshotsUpToDateCondition, Status: status, Reason: reason, Message: message}
	}
	if problems := k3s.CheckSnapshotSettings(&c.ControlPlane.Spec.KThreesConfigSpec); len(problems) > 0 && !view.External {
		return condition(metav1.ConditionFalse, controlplanev1.SnapshotSettingsInvalidReason,
			"K3s cannot save or upload snapshots. Correct these settings in spec.kthreesConfigSpec:\n"+text.Bullets(problems))
	}
	settings := snapshot.SettingsOf(c.ControlPlane)
	last := c.last()
	known := "No snapshot is known"
	if last != nil {
		known = fmt.Sprintf("The last known snapshot is %s, taken at %s", last.Name, text.Time(last.Created.Time))
	}
	switch retention := c.retentionDifference(isOutdated); {
	case settings.Disabled || view.External:
		return condition(metav1.ConditionTrue, clusterv1.UpToDateReason, "K3s takes no scheduled snapshots in this cluster")
	case !view.Initialized:
		return condition(metav1.ConditionUnknown, controlplanev1.NotInitializedReason, notInitialized)
	case view.NodesErr != nil || view.MembersErr != nil:
		return condition(metav1.ConditionUnknown, controlplanev1.ConnectionDownReason, "The servers are unreachable. "+known)
	case isOverdue(settings.Schedule, c.expectedSince(last), c.Now):
		return condition(metav1.ConditionFalse, controlplanev1.SnapshotOverdueReason,
			fmt.Sprintf("No new snapshot has appeared for at least two runs of the schedule %q. %s. %s", settings.Schedule, known, c.overdueAdvice()))
	case retention != "":
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotRetentionDiffersReason, retention)
	case last == nil:
		message := fmt.Sprintf("Waiting for the first snapshot of the schedule %q", settings.Schedule)
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotPendingReason, message)
	case !last.InBucket():
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotsOnServersReason, "Snapshots are stored only on the servers' disks and are lost with "+
			"the servers. Configure a bucket in spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3")
	}
	return condition(metav1.ConditionTrue, clusterv1.UpToDateReason, "")
}

// overdueAdvice names a snapshot from the future, because K3s prunes by date, and can then delete each scheduled snapshot at once.
func (c *Catalog) overdueAdvice() string {
	if i := slices.IndexFunc(c.Known, c.isMisdated); i >= 0 {
		return fmt.Sprintf("Snapshot %s is dated in the future, and such snapshots displace new ones. Correct the servers' clocks, and delete "+
			"those snapshots with k3s etcd-snapshot delete", c.Known[i].Name)
	}
	return "Check the K3s logs on the servers"
}

// last returns the newest snapshot, or nil. If a bucket is configured, only snapshots in the bucket count.
func (c *Catalog) last() *snapshot.Snapshot {
	dated := c.dated()
	if last := snapshot.Find(dated, controlplanev1.LatestSnapshot); last != nil || c.HasBucket() || len(dated) == 0 {
		return last
	}
	return &dated[0]
}

// expectedSince returns the time from which to count missed scheduled snapshots. This is normally the time of the last snapshot.
func (c *Catalog) expectedSince(last *snapshot.Snapshot) time.Time {
	// Start counting no earlier than the cluster's initialization or restore, because no snapshot could be missed before then.
	// The bucket can hold older snapshots, taken before the restore or by a deleted cluster.
	times := []time.Time{c.Record.Time.Time}
	switch {
	case last != nil:
		times = append(times, last.Created.Time)
	case len(c.Machines) > 0 && c.HasBucket():
		// No snapshot is in the bucket yet. Count from the creation of the oldest existing Machine, because earlier Machines may
		// not have had the bucket configured.
		times = append(times, c.Machines.Oldest().CreationTimestamp.Time)
	case len(c.Machines) > 0:
		// No snapshot is known, and snapshots are stored only on the servers' disks. Count from the creation of the newest
		// Machine. That Machine may have replaced a server whose snapshots were taken on schedule, but were lost with its disk.
		times = append(times, c.Machines.Newest().CreationTimestamp.Time)
	}
	return slices.MaxFunc(times, time.Time.Compare)
}

// isOverdue reports whether two scheduled snapshots have been missed since the given time. One is not enough, because the
// schedule uses the servers' time zone, which is unknown.
func isOverdue(schedule string, since, now time.Time) bool {
	times, err := k3s.ParseSchedule(schedule)
	if err != nil {
		return false
	}
	second := times.Next(times.Next(since))
	return !second.IsZero() && now.After(second.Add(listingDelay))
}

// retentionDifference returns a warning if a server keeps a different number of S3 snapshots than a new server would, or keeps
// them in a different place. Otherwise it returns "".
func (c *Catalog) retentionDifference(isOutdated collections.Func) string {
	if !c.HasBucket() {
		return ""
	}
	spec := &c.ControlPlane.Spec
	// The warnings ask the user to start a rollout. Neither a new default nor an s3.retention that equals etcdSnapshots.retention
	// starts one, because the operator considers the configuration unchanged.
	restart := fmt.Sprintf("clusterctl k3s rollout restart %s -n %s", c.Cluster.Name, c.Cluster.Namespace)
	desired := snapshot.DefaultsOf(c.ControlPlane, &spec.KThreesConfigSpec, c.Configs)
	kept, requested := k3s.S3Retention(desired.Apply(&spec.KThreesConfigSpec), spec.Version)
	// If s3.retention is unset, the spec requests the number in etcdSnapshots.retention, but older K3s versions keep 5.
	if kept != requested {
		return fmt.Sprintf("K3s %s keeps %d snapshots in the bucket by default, not %d. "+
			"Set spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3.retention, then run %s", spec.Version, kept, requested, restart)
	}
	for _, name := range machines.Names(c.Active()) {
		machine := c.Machines[name]
		config := c.Configs[name]
		if config == nil {
			continue
		}
		defaults, _ := k3s.SnapshotDefaultsOf(config)
		kept, _ := k3s.S3Retention(defaults.Apply(&config.Spec), machine.Spec.Version)
		atTopLevel := desired.Folder != "" && defaults.Folder == "" && k3s.NeedsSnapshotFolder(&config.Spec)
		differs := atTopLevel || kept != requested
		switch {
		case !differs || isOutdated(machine):
		case atTopLevel:
			return fmt.Sprintf("Machine %s uploads to the top level of the bucket, where other clusters can prune its snapshots. It switches to the "+
				"folder %s at the next rollout. To start one, run %s", name, desired.Folder, restart)
		case defaults != desired:
			return fmt.Sprintf("Machine %s keeps %d snapshots in the bucket, not %d, because it was created for fewer servers. It keeps more after "+
				"the next rollout. To start one, run %s", name, kept, requested, restart)
		default:
			return fmt.Sprintf("Machine %s keeps %d snapshots in the bucket, not %d, because it was created before etcdSnapshots.s3.retention was set. "+
				"To replace it, run %s", name, kept, requested, restart)
		}
	}
	return ""
}
