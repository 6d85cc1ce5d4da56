package snapshot

import (
	"context"
	"maps"
	"path"
	"slices"
	"strings"

	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// inOtherFolder returns a predicate that matches S3 snapshots outside the control plane's [Folders]. The filter is
// needed because K3s lists snapshots by prefix, so the list for folder edge-1 includes those in edge-10.
//
// The predicate matches nothing if the folder is unknown, because it is configured in the workload cluster or depends on instance
// data.
func inOtherFolder(controlPlane *controlplanev1.KThreesControlPlane) func(Snapshot) bool {
	bucket := SettingsOf(controlPlane).Bucket
	if bucket == nil || strings.Contains(bucket.Location(""), "{{") {
		return func(Snapshot) bool { return false }
	}
	folders := foldersIn(bucket, controlPlane)
	return func(s Snapshot) bool {
		return s.InBucket() && !slices.ContainsFunc(folders, func(folder k3s.SnapshotBucket) bool {
			return path.Clean(s.Location) == path.Clean(folder.Location(s.Name))
		})
	}
}

// TokenHashes returns the hashes of all server tokens that a cluster is known to have had. It returns nil if the history is
// missing or unreadable.
func TokenHashes(ctx context.Context, reader client.Reader, cluster client.ObjectKey) []string {
	kept, err := token.ForSnapshots(ctx, reader, cluster)
	if err != nil || len(kept) == 0 {
		return nil
	}
	hashes := slices.Collect(maps.Keys(kept))
	if current, err := token.Stored(ctx, reader, cluster); err == nil {
		hashes = append(hashes, k3s.TokenHash(current.Server))
	}
	return hashes
}

// WithTokens removes the S3 snapshots whose token hash is not in hashes. Such snapshots come from a different cluster that uses
// the same folder. It modifies the slice in place, and removes nothing if hashes is empty.
func WithTokens(snapshots []Snapshot, hashes []string) []Snapshot {
	return slices.DeleteFunc(snapshots, func(s Snapshot) bool {
		return len(hashes) > 0 && s.InBucket() && s.TokenHash != "" && !slices.Contains(hashes, s.TokenHash)
	})
}
