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
	"github.com/capk3s/capk3s/controlplane/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
)

// listingDelay is how late a scheduled snapshot may appear in the list. K3s lists the bucket every ten minutes.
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
	settings, last, known := snapshot.SettingsOf(c.ControlPlane), c.last(), "No snapshot is known"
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
			fmt.Sprintf("At least two snapshots of the schedule %q are missing. %s. Check the K3s logs on the servers", settings.Schedule, known))
	case retention != "":
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotRetentionDiffersReason, retention)
	case last == nil:
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotPendingReason, fmt.Sprintf("Waiting for the first snapshot of the schedule %q", settings.Schedule))
	case !last.InBucket():
		return condition(metav1.ConditionTrue, controlplanev1.SnapshotsOnServersReason, "Snapshots are stored only on the servers' disks and are lost with "+
			"the servers. Configure a bucket in spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3")
	}
	return condition(metav1.ConditionTrue, clusterv1.UpToDateReason, "")
}

// last returns the newest snapshot, or nil. If a bucket is configured, only snapshots in the bucket count.
func (c *Catalog) last() *snapshot.Snapshot {
	if last := snapshot.Find(c.Known, controlplanev1.LatestSnapshot); last != nil || c.HasBucket() || len(c.Known) == 0 {
		return last
	}
	return &c.Known[0]
}

// expectedSince returns the time from which missed scheduled snapshots are counted, which is normally that of the last snapshot.
// It is never earlier than the cluster's initialization or restore, because older snapshots may be in the bucket from before a
// restore or from a deleted cluster.
func (c *Catalog) expectedSince(last *snapshot.Snapshot) time.Time {
	times := []time.Time{c.Record.Time.Time}
	switch {
	case last != nil:
		times = append(times, last.Created.Time)
	case len(c.Machines) > 0 && c.HasBucket():
		// Count from the oldest Machine, because the bucket may have been configured only by the rollout that created it.
		times = append(times, c.Machines.Oldest().CreationTimestamp.Time)
	case len(c.Machines) > 0:
		// Count from the newest Machine, because the server that it replaced may have had the only local snapshots.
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

// retentionDifference returns a message if the servers keep a different number of S3 snapshots than the spec requests, and ""
// otherwise. The user must trigger a rollout to fix this. Setting s3.retention to the same value as retention does not trigger
// one, because it is treated as the default.
func (c *Catalog) retentionDifference(isOutdated collections.Func) string {
	if !c.HasBucket() {
		return ""
	}
	spec := &c.ControlPlane.Spec
	restart := fmt.Sprintf("clusterctl k3s rollout restart %s -n %s", c.Cluster.Name, c.Cluster.Namespace)
	kept, requested := k3s.S3Retention(&spec.KThreesConfigSpec, spec.Version)
	if kept != requested {
		return fmt.Sprintf("K3s %s keeps %d snapshots in the bucket by default, not %d. Set spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3.retention, then run %s",
			spec.Version, kept, requested, restart)
	}
	for _, name := range machines.Names(c.Active()) {
		machine, config := c.Machines[name], c.Configs[name]
		if config == nil {
			continue
		}
		if kept, _ := k3s.S3Retention(&config.Spec, machine.Spec.Version); kept != requested && !isOutdated(machine) {
			return fmt.Sprintf("Machine %s keeps %d snapshots in the bucket, not %d, because it was created without s3.retention. Run %s", name, kept, requested, restart)
		}
	}
	return ""
}
