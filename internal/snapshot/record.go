// Package snapshot lists a cluster's etcd snapshots.
//
// K3s keeps the snapshot list in the workload cluster, where it is unavailable if that cluster fails. The newest snapshots are
// therefore also recorded in an annotation on the control plane; see [RecordOf].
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

// Snapshot describes a restorable etcd snapshot.
type Snapshot struct {
	// Name is the snapshot's file name, or its object name in S3.
	Name string `json:"name"`

	// Created is when the snapshot was taken, according to the server's clock.
	Created metav1.Time `json:"created"`

	// Size is the snapshot's size in bytes.
	Size int64 `json:"size,omitempty"`

	// Node is the name of the server that took the snapshot, or empty if K3s does not report it.
	Node string `json:"node,omitempty"`

	// Location is the snapshot's URL: s3://bucket/folder/name for a snapshot in S3, or file:///path/name for a snapshot on the
	// disk of the server that took it.
	Location string `json:"location"`

	// Version is the K3s version that took the snapshot, or empty if unknown. K3s cannot restore a snapshot from a newer
	// version.
	Version string `json:"version,omitempty"`

	// TokenHash is the [k3s.TokenHash] of the server token needed to restore the snapshot, or empty if K3s does not report it.
	TokenHash string `json:"tokenHash,omitempty"`
}

// InBucket reports whether the snapshot is stored in S3. A local snapshot is lost with its server.
func (s *Snapshot) InBucket() bool { return strings.HasPrefix(s.Location, "s3://") }

// AtTopLevel reports whether the snapshot is stored in S3, and in no folder.
func (s *Snapshot) AtTopLevel() bool { return s.InBucket() && strings.Count(s.Location, "/") == 3 }

// Find returns the snapshot with the given name or path, or nil. The name "latest" selects the newest snapshot in S3. The
// snapshots must be sorted by [NewestFirst].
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

// maxRecorded limits the control plane's snapshots annotation to nine S3 snapshots and nine local snapshots. Each server takes
// its own snapshots, so with three servers the annotation covers three points in time.
const maxRecorded = 9

// RecordOf returns the snapshots that are recorded in the control plane's annotation, newest first. It omits S3 snapshots outside
// the control plane's [Folders].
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

// Annotation encodes the newest snapshots as the value of [controlplanev1.SnapshotsAnnotation], or returns "" if there are none.
// The snapshots must be sorted by [NewestFirst].
func Annotation(snapshots []Snapshot) (string, error) {
	var record []Snapshot
	counts := map[bool]int{}
	for _, s := range snapshots {
		if counts[s.InBucket()]++; counts[s.InBucket()] <= maxRecorded {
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
