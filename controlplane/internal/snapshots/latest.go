package snapshots

import (
	"errors"
	"fmt"
	"time"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
)

// BucketSearch is the result of [snapshot.Search.Newest].
type BucketSearch struct {
	Newest *snapshot.Snapshot
	Err    error
}

// latest returns the newest snapshot of the cluster's data. It returns nil if there is none, or if that is uncertain.
func (c *Catalog) latest() (*snapshot.Snapshot, *refusal.Error) {
	recorded := snapshot.Find(c.dated(), controlplanev1.LatestSnapshot)
	switch search := c.Search; {
	case search == nil:
		return recorded, nil
	case errors.Is(search.Err, snapshot.ErrSeveralClusters):
		return nil, refusal.New(UnavailableReason, `Cannot resolve "latest": %v. Set spec.restore.snapshot to the name of a snapshot`, search.Err)
	case errors.Is(search.Err, snapshot.ErrOtherFolder):
		return nil, refusal.New(UnavailableReason, `Cannot resolve "latest": %v`, search.Err)
	case search.Err == nil && search.Newest == nil:
		return nil, refusal.New(UnavailableReason, `Cannot resolve "latest": the bucket has no snapshot of this cluster at %s. Correct `+
			"etcdSnapshots.s3, or set spec.restore.snapshot to the path of a file on the new server", snapshot.SettingsOf(c.ControlPlane).Bucket.Location(""))
	case search.Err == nil:
		// The record has the K3s version, and a more reliable token hash.
		if known := snapshot.Find(c.Known, search.Newest.Name); known != nil && known.InBucket() {
			return known, nil
		}
		return search.Newest, nil
	case recorded != nil && c.recordIsComplete(recorded):
		return recorded, nil
	}
	newest := "No snapshot is recorded"
	if recorded != nil {
		newest = fmt.Sprintf("The newest recorded snapshot is %s, taken at %s", recorded.Name, text.Time(recorded.Created.Time))
	}
	return nil, refusal.New(UnavailableReason, `Cannot resolve "latest": the bucket may have a snapshot that is not recorded, and the operator `+
		"cannot check that (%v). %s. Find the newest snapshot at %s, and set spec.restore.snapshot to its name",
		c.Search.Err, newest, snapshot.SettingsOf(c.ControlPlane).Bucket.Location(""))
}

// recordIsComplete reports whether no snapshot of the real data was due since the operator last saw K3s' list. newest is the newest
// recorded snapshot in the bucket.
func (c *Catalog) recordIsComplete(newest *snapshot.Snapshot) bool {
	seen := c.ListSeen
	if seen.IsZero() {
		// A record that is older than its object comes from a backup or a move, and the cluster may have run on since.
		if newest.Created.Before(&c.ControlPlane.CreationTimestamp) {
			return false
		}
		seen = newest.Created.Time
	}
	until := c.Now
	if period := c.emptied(); period.lasts() {
		until = period.Noticed.Time
	}
	settings := snapshot.SettingsOf(c.ControlPlane)
	schedule, err := k3s.ParseSchedule(settings.Schedule)
	if settings.Disabled || err != nil {
		return true
	}
	missed := func(run time.Time) bool { return run.After(seen) && !run.After(until) }
	next := schedule.Next(seen.UTC())
	// The servers' time zone is unknown, so a snapshot is also due one interval after the last.
	afterInterval := newest.Created.Add(schedule.Next(next).Sub(next))
	return !missed(next) && !missed(afterInterval)
}
