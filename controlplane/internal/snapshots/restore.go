package snapshots

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/internal/text"
	"github.com/capk3s/capk3s/pkg/certs"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/refusal"
	"github.com/capk3s/capk3s/pkg/token"
)

// Reasons for the errors that the checks in this package return.
const (
	UnavailableReason  = "SnapshotUnavailable"
	IncompatibleReason = "SnapshotIncompatible"
	WrongTokenReason   = "SnapshotTokenMismatch"
)

// maxClockSkew is how far spec.restore.requestedAt may be in the future.
const maxClockSkew = 5 * time.Minute

// Verified returns the name of the snapshot that has passed validation for the current spec.restore, or "" if none has. The name
// is recorded before the restore deletes any server.
func (c *Catalog) Verified() string {
	requested := &c.ControlPlane.Spec.Restore
	verified := c.Record.Verified
	if verified == nil || !verified.RequestedAt.Equal(&requested.RequestedAt) {
		return ""
	}
	if requested.Snapshot != controlplanev1.LatestSnapshot && requested.Snapshot != verified.Snapshot {
		return ""
	}
	return verified.Snapshot
}

// Resolve returns the snapshot for a name, a file path or "latest". If the snapshot is unknown, the result has only its Name set,
// and for "latest" even Name is empty. The result has no TokenHash if spec.restore.ignoreTokenHash is true.
func (c *Catalog) Resolve(name string) snapshot.Snapshot {
	wanted := c.find(name)
	if c.ignoresTokenHash() {
		wanted.TokenHash = ""
	}
	return wanted
}

// Requested returns the snapshot that spec.restore.snapshot refers to.
func (c *Catalog) Requested() snapshot.Snapshot {
	return c.Resolve(c.ControlPlane.Spec.Restore.Snapshot)
}

func (c *Catalog) find(name string) snapshot.Snapshot {
	if name == controlplanev1.LatestSnapshot {
		if name = c.Verified(); name == "" {
			latest, _ := c.latest()
			return ptr.Deref(latest, snapshot.Snapshot{})
		}
	}
	// c.Known omits snapshots that were encrypted with an unknown token. The user may still request one by name, so also search the
	// control plane's snapshots annotation, which includes those snapshots.
	recorded, _ := snapshot.RecordOf(c.ControlPlane)
	wanted := ptr.Deref(snapshot.Find(slices.Concat(c.Known, recorded), name), snapshot.Snapshot{})
	wanted.Name = name
	return wanted
}

func (c *Catalog) ignoresTokenHash() bool {
	return ptr.Deref(c.ControlPlane.Spec.Restore.IgnoreTokenHash, false)
}

// CheckRequest returns an error if a new server would be unable to download or read the snapshot that spec.restore requests.
func (c *Catalog) CheckRequest() *refusal.Error {
	switch wanted := c.Requested(); {
	case c.ControlPlane.Spec.Restore.RequestedAt.After(c.Now.Add(maxClockSkew)):
		return refusal.New(UnavailableReason, "spec.restore.requestedAt is in the future. Set it to the current time")
	case wanted.Name == "":
		_, uncertain := c.latest()
		return cmp.Or(uncertain, refusal.New(UnavailableReason, `Cannot resolve "latest": no snapshot in a bucket is known. `+
			"Set spec.restore.snapshot to the name of a snapshot, or to the path of a file on the new server"))
	case !path.IsAbs(wanted.Name) && !c.HasBucket():
		return refusal.New(UnavailableReason, "No bucket is configured. Set spec.kthreesConfigSpec.serverConfig.etcdSnapshots.s3 to the bucket that has the snapshot")
	case !path.IsAbs(wanted.Name) && strings.HasPrefix(wanted.Location, "file:"):
		return refusal.New(UnavailableReason, "Snapshot %s exists only on the disk of server %s. Make the file available on the new server, "+
			"and set spec.restore.snapshot to its path", wanted.Name, wanted.Node)
	case wanted.Version != "" && k3s.Compare(wanted.Version, c.ControlPlane.Spec.Version) > 0:
		return refusal.New(IncompatibleReason, "Snapshot %s was saved by K3s %s, and an older version cannot read it: set spec.version to %s",
			wanted.Name, wanted.Version, wanted.Version)
	}
	return nil
}

// CheckCAs returns an error if the CAs in the requested snapshot are incompatible with the current CAs. After restoring such a
// snapshot, the operator would be unable to connect to the server, and no other server could join it.
func (c *Catalog) CheckCAs(set *certs.Set) *refusal.Error {
	wanted := c.Requested()
	if set == nil || wanted.Created.IsZero() || !wanted.Created.Time.Before(set.CompatibleSince()) {
		return nil
	}
	return refusal.New(IncompatibleReason, "Snapshot %s contains CAs that are incompatible with the current ones, because the cluster's root CAs "+
		"have changed since it was taken. Choose a snapshot that was taken after %s", wanted.Name, text.Time(set.CompatibleSince()))
}

// CheckToken returns an error if the named snapshot is known to be encrypted with a token that the restore would not use.
func (c *Catalog) CheckToken(name string) *refusal.Error {
	wanted := c.Resolve(name)
	if wanted.TokenHash == "" || c.Token == nil || c.opens(wanted.TokenHash) {
		return nil
	}
	return c.wrongToken(wanted.Name, wanted.TokenHash)
}

// opens reports whether a restore would use the token with the given hash.
func (c *Catalog) opens(hash string) bool {
	isCurrent := c.Token != nil && hash == c.Token.Hash()
	canSwitch := c.SwitchesToken && slices.Contains(c.TokenHashes, hash)
	return isCurrent || canSwitch
}

func (c *Catalog) wrongToken(name, hash string) *refusal.Error {
	const override = "If you are sure that the snapshot was encrypted with the current token, set spec.restore.ignoreTokenHash to true"
	if len(c.TokenHashes) > 0 && !slices.Contains(c.TokenHashes, hash) {
		return refusal.New(WrongTokenReason, "Snapshot %s needs an unknown token (hash %s), so it may belong to a different cluster. Choose a different "+
			"snapshot, or write the token that encrypted this snapshot to Secret %s. %s", name, hash, token.SecretName(c.Cluster.Name), override)
	}
	return refusal.New(WrongTokenReason, "Snapshot %s appears to be encrypted with a previous token of this cluster. To switch back to that token, "+
		"copy data.%s of Secret %s to data.value of Secret %s. %s",
		name, hash, token.SnapshotSecretName(c.Cluster.Name), token.SecretName(c.Cluster.Name), override)
}

// BucketEntry is the result of looking up the requested snapshot in the bucket.
type BucketEntry struct {
	Found bool

	// TokenHash is the token hash in the S3 object's metadata, or empty if the object has none.
	TokenHash string
}

// CheckOutlivesServers returns an error unless the requested snapshot is in the S3 bucket and belongs to this cluster. A restore
// deletes the running servers before it reads the snapshot, so all data would be lost if the snapshot turned out to be unusable.
//
// If the bucket lookup failed, pass a nil entry and report the lookup error separately.
func (c *Catalog) CheckOutlivesServers(entry *BucketEntry) *refusal.Error {
	name := c.ControlPlane.Spec.Restore.Snapshot
	bucket := snapshot.SettingsOf(c.ControlPlane).Bucket
	list := fmt.Sprintf("To list this cluster's snapshots, run clusterctl k3s snapshots %s -n %s", c.Cluster.Name, c.Cluster.Namespace)
	if path.IsAbs(name) {
		return refusal.New(UnavailableReason, "Snapshot %s is a file on a server's disk, and the restore would delete the running servers first. "+
			"Choose a snapshot in the S3 bucket instead. %s", name, list)
	}
	known := c.find(name)
	if bucket == nil || known.Name == "" || entry == nil {
		return nil // CheckRequest reports a missing bucket or name.
	}
	// Prefer the token hash that K3s reported for the snapshot file on the server's disk. The hash in the S3 object's metadata is
	// less reliable.
	switch hash := cmp.Or(known.TokenHash, entry.TokenHash); {
	case !entry.Found:
		return refusal.New(UnavailableReason, "Snapshot %s does not exist at %s. %s", known.Name, bucket.Location(known.Name), list)
	case c.Token != nil && hash == c.Token.Hash():
	case !slices.Contains(c.TokenHashes, hash):
		return refusal.New(WrongTokenReason, "Snapshot %s does not match any token of this cluster, so it may belong to a different cluster. %s", known.Name, list)
	case known.TokenHash == "" && !c.ignoresTokenHash():
		return c.wrongToken(known.Name, hash)
	}
	return nil
}
