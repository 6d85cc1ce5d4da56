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
	"github.com/capk3s/capk3s/pkg/initialization"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/snapshot"
	"github.com/capk3s/capk3s/pkg/token"
)

// maxFreshAge is the maximum age of the snapshot that a rollout requires.
const maxFreshAge = time.Hour

// Catalog is the known snapshots of a cluster, with the state that is needed to evaluate them.
type Catalog struct {
	*machines.Group

	Record *initialization.Record
	Now    time.Time

	// Known are the snapshots, newest first.
	Known []snapshot.Snapshot

	// Token is the current token, or nil if it is not available.
	Token *token.Token

	// TokenHashes identify all server tokens that the cluster has used, or are nil if that is unknown.
	TokenHashes []string
}

// HasBucket reports whether the spec configures an S3 bucket for snapshots.
func (c *Catalog) HasBucket() bool { return snapshot.SettingsOf(c.ControlPlane).Bucket != nil }

// HasFresh reports whether a recent snapshot of this cluster has the given name prefix and is in the bucket, if one is configured.
func (c *Catalog) HasFresh(prefix string) bool {
	return slices.ContainsFunc(c.Known, func(s snapshot.Snapshot) bool {
		// A deleted cluster that used the same bucket had a different token.
		own := s.TokenHash == "" || c.Token == nil || s.TokenHash == k3s.TokenHash(c.Token.Server)
		return own && strings.HasPrefix(s.Name, prefix) && c.Now.Sub(s.Created.Time) < maxFreshAge && (s.InBucket() || !c.HasBucket())
	})
}

// Merge completes the snapshots that K3s has listed with what is already known, and returns them newest first. It keeps the
// K3s version of a server that was replaced, and snapshots in the bucket that a new server has not listed yet.
func (c *Catalog) Merge(listed []snapshot.Snapshot, view *etcd.View) []snapshot.Snapshot {
	// Without a verified token, the servers may use a token that is not known yet. Their snapshots must still be recorded.
	if c.Token != nil {
		listed = snapshot.WithTokens(listed, c.TokenHashes)
	}
	for i := range listed {
		if node := view.Nodes[listed[i].Node]; node != nil {
			listed[i].Version = node.Status.NodeInfo.KubeletVersion
		}
	}
	// K3s lists the whole folder after each upload, so an unlisted snapshot that is older than a listed one was pruned.
	var newest time.Time
	if latest := snapshot.Find(slices.SortedFunc(slices.Values(listed), snapshot.NewestFirst), controlplanev1.LatestSnapshot); latest != nil {
		newest = latest.Created.Time
	}
	for _, known := range c.Known {
		i := slices.IndexFunc(listed, func(s snapshot.Snapshot) bool { return s.Name == known.Name })
		switch {
		case i >= 0:
			listed[i].Version = cmp.Or(known.Version, listed[i].Version)
			// After the local copy is pruned, K3s may label the copy in the bucket with the hash of a later token.
			listed[i].TokenHash = cmp.Or(known.TokenHash, listed[i].TokenHash)
		case known.InBucket() && !known.Created.Time.Before(newest) && c.hasNewServer(view):
			listed = append(listed, known)
		}
	}
	slices.SortFunc(listed, snapshot.NewestFirst)
	return listed
}

// hasNewServer reports whether any server is less than an hour old. The list of snapshots may then be incomplete, because a
// cluster that was just restored or initialized lists the bucket only after ten minutes.
func (c *Catalog) hasNewServer(view *etcd.View) bool {
	return len(c.Machines.Filter(func(machine *clusterv1.Machine) bool {
		node := view.NodeOf(machine)
		return node == nil || c.Now.Sub(machine.CreationTimestamp.Time) < time.Hour || c.Now.Sub(node.CreationTimestamp.Time) < time.Hour
	})) > 0
}
