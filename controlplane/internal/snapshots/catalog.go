// Package snapshots evaluates the known etcd snapshots of a cluster: whether they are recent, and whether one can be restored.
// It performs no I/O.
package snapshots

import (
	"cmp"
	"slices"
	"strings"
	"time"

	clusterv1 "sigs.k8s.io/cluster-api/api/core/v1beta2"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/etcd"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// maxFreshAge is how old a snapshot may be to count as the backup that is required before a rollout.
const maxFreshAge = time.Hour

// Catalog holds the known etcd snapshots of a cluster, along with the cluster state that is needed to evaluate them.
type Catalog struct {
	*machines.Group

	Record *initialization.Record
	Now    time.Time

	// Known lists the cluster's snapshots, newest first.
	Known []snapshot.Snapshot

	// ListSeen is when this process last knew that Known agreed with K3s' list, or zero.
	ListSeen time.Time

	// Search is the result of searching the bucket. It is nil unless a restore is about to resolve "latest".
	Search *BucketSearch

	// Token is the current token, or nil if it is not available.
	Token *token.Token

	// TokenHashes lists the hashes of all server tokens that the cluster has used. It is nil if they are unknown.
	TokenHashes []string

	// SwitchesToken is true if a restore can use any token in TokenHashes, because it will switch the token Secret first.
	SwitchesToken bool
}

// HasBucket reports whether the spec configures an S3 bucket for snapshots.
func (c *Catalog) HasBucket() bool { return snapshot.SettingsOf(c.ControlPlane).Bucket != nil }

// dated returns the known snapshots without those from a clock that was far ahead, which would count as the newest until that date.
func (c *Catalog) dated() []snapshot.Snapshot {
	return slices.DeleteFunc(slices.Clone(c.Known), c.isMisdated)
}

func (c *Catalog) isMisdated(s snapshot.Snapshot) bool {
	return snapshotbucket.IsMisdated(s.Created.Time, c.Now)
}

// HasFresh reports whether this cluster has a snapshot with the given name prefix that is younger than maxFreshAge, and was not
// created before since. If an S3 bucket is configured, only snapshots in the bucket count.
func (c *Catalog) HasFresh(prefix string, since time.Time) bool {
	return slices.ContainsFunc(c.dated(), func(s snapshot.Snapshot) bool {
		// Compare the token hashes to exclude the snapshots of a deleted cluster that used the same bucket.
		own := s.TokenHash == "" || c.Token == nil || s.TokenHash == k3s.TokenHash(c.Token.Server)
		fresh := c.Now.Sub(s.Created.Time) < maxFreshAge && !s.Created.Time.Before(since)
		stored := s.InBucket() || !c.HasBucket()
		return own && fresh && strings.HasPrefix(s.Name, prefix) && stored
	})
}

// Merge combines the snapshots that K3s has just listed with the previously known ones, and returns them newest first. It
// preserves three things that K3s's list can lack: the K3s version of a snapshot whose server has been replaced, S3 snapshots
// that a new server has not discovered yet, and those from before the cluster had its own folder.
func (c *Catalog) Merge(listed []snapshot.Snapshot, view *etcd.View) []snapshot.Snapshot {
	omitsTopLevel := c.mayOmitTopLevel(listed)
	listed = slices.DeleteFunc(listed, c.emptied().Contains)
	// Other clusters may use the same S3 folder. Remove their snapshots from the list: they were encrypted with a token that this
	// cluster has never used. Skip this step if the current token is not available. TokenHashes may then lack the token that the
	// servers use, so this cluster's own snapshots would be removed too.
	if c.Token != nil {
		listed = snapshot.WithTokens(listed, c.TokenHashes)
	}
	for i := range listed {
		if node := view.Nodes[listed[i].Node]; node != nil {
			listed[i].Version = node.Status.NodeInfo.KubeletVersion
		}
	}
	// K3s lists the whole S3 folder after each upload. So if a known snapshot is missing from the list although a newer one is in
	// it, the missing snapshot has been pruned.
	var newest time.Time
	if latest := snapshot.Find(slices.SortedFunc(slices.Values(listed), snapshot.NewestFirst), controlplanev1.LatestSnapshot); latest != nil {
		newest = latest.Created.Time
	}
	for _, known := range c.Known {
		i := slices.IndexFunc(listed, func(s snapshot.Snapshot) bool { return s.Name == known.Name })
		switch {
		case i >= 0:
			listed[i].Version = cmp.Or(known.Version, listed[i].Version)
			// Keep the token hash that the operator recorded earlier for this snapshot, because K3s may now report a wrong hash.
			// After K3s has pruned a snapshot's local copy, it may list the S3 copy with the hash of a newer token.
			listed[i].TokenHash = cmp.Or(known.TokenHash, listed[i].TokenHash)
			// K3s may list only the copy on a disk.
			if known.AtTopLevel() && omitsTopLevel {
				listed[i].Location = known.Location
			}
		case known.AtTopLevel() && omitsTopLevel, known.InBucket() && !known.Created.Time.Before(newest) && c.hasNewServer(view):
			listed = append(listed, known)
		}
	}
	slices.SortFunc(listed, snapshot.NewestFirst)
	return listed
}

// mayOmitTopLevel reports whether a snapshot at the top level of the bucket can exist although K3s does not list it. A server that
// uses the cluster's own folder removes all others from the list. A server that has pruned the top level lists as many as it keeps.
func (c *Catalog) mayOmitTopLevel(listed []snapshot.Snapshot) bool {
	if !snapshot.HasOwnFolder(c.ControlPlane) {
		return false
	}
	count := 0
	for i := range listed {
		if listed[i].AtTopLevel() {
			count++
		}
	}
	kept, _ := k3s.S3Retention(&c.ControlPlane.Spec.KThreesConfigSpec, c.ControlPlane.Spec.Version)
	return kept < 1 || count < kept
}

// hasNewServer reports whether any server is less than an hour old. If so, K3s's snapshot list may be incomplete, because K3s
// first scans the S3 bucket ten minutes after a cluster is initialized or restored.
func (c *Catalog) hasNewServer(view *etcd.View) bool {
	return len(c.Machines.Filter(func(machine *clusterv1.Machine) bool {
		node := view.NodeOf(machine)
		return node == nil || c.Now.Sub(machine.CreationTimestamp.Time) < time.Hour || c.Now.Sub(node.CreationTimestamp.Time) < time.Hour
	})) > 0
}
