// Package snapshot knows the snapshots of a cluster's etcd. K3s lists them in the cluster itself, where they are lost with
// it. So the control plane keeps a record of the newest ones in the management cluster: [RecordOf] reads it.
package snapshot

import (
	"encoding/json"
	"fmt"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
)

// Snapshot is a snapshot that could be restored.
type Snapshot struct {
	// Name is that of the file, and in a bucket that of the object.
	Name string `json:"name"`

	// Created is when the server took it, by the server's clock.
	Created metav1.Time `json:"created"`

	// Size in bytes.
	Size int64 `json:"size,omitempty"`

	// Node is the name of the server that took it; empty if K3s doesn't know it.
	Node string `json:"node,omitempty"`

	// Location is a URL: s3://bucket/folder/name in a bucket, else file:///path/name on the disk of Node.
	Location string `json:"location"`

	// Version is the K3s version of the server that took it; empty if it isn't known. K3s can't use data of a newer one.
	Version string `json:"version,omitempty"`

	// TokenHash tells which server token it needs, as [k3s.TokenHash] returns it; empty if K3s doesn't know.
	TokenHash string `json:"tokenHash,omitempty"`
}

// InBucket reports whether the snapshot is in a bucket. Others are lost with the server that took them.
func (s *Snapshot) InBucket() bool { return strings.HasPrefix(s.Location, "s3://") }

// Find returns, of sorted snapshots, the one that a restore names: the latest in a bucket, or that of a name or path; or nil.
func Find(snapshots []Snapshot, name string) *Snapshot {
	i := slices.IndexFunc(snapshots, func(s Snapshot) bool {
		if name == controlplanev1.LatestSnapshot {
			return s.InBucket()
		}
		return s.Name == path.Base(name)
	})
	if i < 0 {
		return nil
	}
	return &snapshots[i]
}

// keep is how many snapshots are on record of those in the bucket, and as many of those on the servers' disks: with the
// snapshots of three servers that is three points in time.
const keep = 9

// RecordOf returns the recorded snapshots, newest first. It omits those in S3 that are outside the bucket and folder of the spec.
func RecordOf(controlPlane *controlplanev1.KThreesControlPlane) ([]Snapshot, error) {
	value := controlPlane.Annotations[controlplanev1.SnapshotsAnnotation]
	if value == "" {
		return nil, nil
	}
	var record []Snapshot
	if err := json.Unmarshal([]byte(value), &record); err != nil {
		return nil, fmt.Errorf("reading annotation %s of KThreesControlPlane %s: %w", controlplanev1.SnapshotsAnnotation, controlPlane.Name, err)
	}
	return slices.DeleteFunc(record, inOtherFolder(controlPlane)), nil
}

// Annotation returns the value of the annotation that records the newest of these snapshots, which are sorted; empty if there
// are none.
func Annotation(snapshots []Snapshot) (string, error) {
	var record []Snapshot
	counts := map[bool]int{}
	for _, s := range snapshots {
		if counts[s.InBucket()]++; counts[s.InBucket()] <= keep {
			record = append(record, s)
		}
	}
	if len(record) == 0 {
		return "", nil
	}
	value, err := json.Marshal(record)
	if err != nil {
		return "", fmt.Errorf("encoding the snapshot record: %w", err)
	}
	return string(value), nil
}
