package snapshots

import (
	"crypto/sha256"
	"fmt"
	"hash/fnv"
	"maps"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

const (
	// K3s writes the current time to these annotations of a server's Node after it has updated the ETCDSnapshotFiles: after each
	// save, prune or delete, and by default every ten minutes.
	localListedAnnotation  = "etcd.k3s.cattle.io/local-snapshots-timestamp"
	bucketListedAnnotation = "etcd.k3s.cattle.io/s3-snapshots-timestamp"

	// maxListingAge limits how long a change of the snapshots can go unnoticed. K3s does not update the annotations if it fails
	// to reach the bucket, and their resolution is one second. The limit must be shorter than listingDelay.
	maxListingAge = 15 * time.Minute
)

// IsAnnouncement reports whether a Node annotation is one with which K3s announces that it has updated its list of snapshots.
func IsAnnouncement(key string) bool {
	return key == localListedAnnotation || key == bucketListedAnnotation
}

// Digest identifies a list of snapshots as K3s reports it, before [Catalog.Merge].
func Digest(listed []snapshot.Snapshot) uint64 {
	hash := fnv.New64a()
	for _, s := range listed {
		_, _ = fmt.Fprintln(hash, s.Name, s.Created.Unix(), s.Size, s.Node, s.Location, s.TokenHash)
	}
	return hash.Sum64()
}

// Listing identifies the state in which the snapshots were last listed. The zero value is never current.
type Listing struct {
	inputs [sha256.Size]byte
	at     time.Time
}

// Listing returns the Listing for the given server Nodes and value of the snapshots annotation. saves counts the snapshot requests
// that the operator has finished. The result is zero if K3s does not announce changes on the Nodes, or if the token is unknown.
func (c *Catalog) Listing(nodes map[string]*corev1.Node, annotation string, saves int64) Listing {
	hash := sha256.New()
	announced := false
	for _, name := range slices.Sorted(maps.Keys(nodes)) {
		node := nodes[name]
		announced = announced || node.Annotations[localListedAnnotation] != ""
		_, _ = fmt.Fprintln(hash, node.UID, node.Annotations[localListedAnnotation], node.Annotations[bucketListedAnnotation])
	}
	if !announced || c.Token == nil {
		return Listing{}
	}
	// These values decide which of the listed snapshots belong to the cluster.
	tokenHashes := slices.Sorted(slices.Values(c.TokenHashes))
	_, _ = fmt.Fprintln(hash, c.ControlPlane.Generation, tokenHashes, c.ControlPlane.Annotations[controlplanev1.TokenRotationAnnotation])
	_, _ = fmt.Fprintln(hash, saves, annotation)
	return Listing{inputs: [sha256.Size]byte(hash.Sum(nil)), at: c.Now}
}

// Covers reports whether listing the snapshots again, in the state that current describes, can be skipped.
func (l Listing) Covers(current Listing) bool {
	age := current.at.Sub(l.at)
	return !l.at.IsZero() && l.inputs == current.inputs && age >= 0 && age < maxListingAge
}
