package snapshot

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/initialization"
	"github.com/capk3s/capk3s/internal/snapshotbucket"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
)

// searchTimeout limits a search of the bucket.
const searchTimeout = 20 * time.Second

// ErrSeveralClusters means that the bucket has snapshots with the cluster's token whose data belongs to different clusters, and that it
// is unknown which of them is the right one.
var ErrSeveralClusters = errors.New("the snapshots with the cluster's token contain the data of different clusters")

// ErrOtherFolder means that the cluster's newest snapshot is in a folder that its control plane has no record of. The error that wraps
// it says how to continue. The folder is not taken over automatically, because a cluster that still runs may use it.
var ErrOtherFolder = errors.New("the newest snapshot with the cluster's token is in a folder that is not recorded")

// Search finds the newest snapshot of a cluster's data in its bucket. It needs no server, but the credentials of the S3 Secret.
type Search struct {
	// Folders is the result of [Folders]. It must not be empty.
	Folders []k3s.SnapshotBucket

	// ClusterUID is the recorded UID of Namespace kube-system, which K3s uploads with each snapshot. It excludes a cluster that was
	// emptied, although that has the same token. If it is empty, or if a snapshot has none, the snapshot needs one of TokenHashes.
	ClusterUID  types.UID
	TokenHashes []string

	// Skip reports whether a snapshot must not be selected. It may be nil.
	Skip func(Snapshot) bool

	// RefuseLocal forbids connections to loopback and link-local addresses. Set it if a tenant has written the settings.
	RefuseLocal bool

	// lostFolder is the start of the path of the cluster's own folder, if the record of that folder may have been lost.
	lostFolder string
}

// NewSearch returns the search for a control plane's snapshots. Its Folders are empty if the spec has no bucket. The reader must be able
// to read the user's S3 Secret.
func NewSearch(ctx context.Context, reader client.Reader, cluster client.ObjectKey, controlPlane *controlplanev1.KThreesControlPlane) (q Search, err error) {
	if q.Folders, err = Folders(ctx, reader, controlPlane); len(q.Folders) == 0 {
		return q, err
	}
	if record := initialization.Parse(controlPlane).Record; record != nil {
		q.ClusterUID = record.ClusterUID
	}
	if q.ClusterUID == "" && k3s.NeedsSnapshotFolder(&controlPlane.Spec.KThreesConfigSpec) {
		q.lostFolder = folderPrefix(cluster)
	}
	if q.TokenHashes = TokenHashes(ctx, reader, cluster); len(q.TokenHashes) > 0 {
		return q, nil
	}
	// A new cluster has no history of its tokens yet.
	switch current, err := token.Stored(ctx, reader, cluster); {
	case err == nil:
		q.TokenHashes = []string{k3s.TokenHash(current.Server)}
	case q.ClusterUID == "":
		return Search{}, fmt.Errorf("reading the token that identifies the cluster's snapshots: %w", err)
	}
	return q, nil
}

// Newest returns the cluster's newest snapshot, or nil if the bucket has none.
func (q Search) Newest(ctx context.Context) (*Snapshot, error) {
	ctx, cancel := context.WithTimeout(ctx, searchTimeout)
	defer cancel()
	unrecorded, err := q.unrecordedFolders(ctx)
	if err != nil {
		return nil, err
	}
	newest, err := q.newestIn(ctx, slices.Concat(q.Folders, unrecorded))
	for _, folder := range unrecorded {
		if newest != nil && newest.Location == folder.Location(newest.Name) {
			return nil, fmt.Errorf("%w: %s. If no running cluster uses that folder, set the annotation %s=%s on the KThreesControlPlane",
				ErrOtherFolder, newest.Location, controlplanev1.SnapshotFolderAnnotation, folder.Folder)
		}
	}
	return newest, err
}

// unrecordedFolders returns the other folders that may be the cluster's own. Without them, a cluster that was recreated from its
// manifest and its keys would get an old snapshot from the top level of the bucket.
func (q Search) unrecordedFolders(ctx context.Context) (folders []k3s.SnapshotBucket, _ error) {
	if q.lostFolder == "" {
		return nil, nil
	}
	bucket := q.Folders[0]
	paths, err := snapshotbucket.Folders(ctx, bucket, q.lostFolder, q.RefuseLocal)
	if err != nil {
		return nil, fmt.Errorf("listing bucket %s: %w", bucket.Bucket, err)
	}
	for _, bucket.Folder = range paths {
		if suffix, found := strings.CutPrefix(bucket.Folder, q.lostFolder); found && folderSuffix.MatchString(suffix) && bucket != q.Folders[0] {
			folders = append(folders, bucket)
		}
	}
	return folders, nil
}

func (q Search) newestIn(ctx context.Context, folders []k3s.SnapshotBucket) (newest *Snapshot, _ error) {
	newestUID := ""
	for object, err := range snapshotbucket.Objects(ctx, folders, q.RefuseLocal) {
		if err != nil {
			return nil, fmt.Errorf("listing bucket %s: %w", q.Folders[0].Bucket, err)
		}
		found := Snapshot{
			Name: object.Name, Created: metav1.NewTime(object.Created), Size: object.Size, Node: object.Node, Location: object.Location, TokenHash: object.TokenHash,
		}
		skipped := q.Skip != nil && q.Skip(found)
		switch {
		case skipped || !q.owns(object) || !found.fitsAnnotation():
		case q.ClusterUID != "":
			return &found, nil
		case newest == nil:
			newest = &found
			newestUID = object.ClusterUID
		case object.ClusterUID != newestUID:
			return nil, ErrSeveralClusters
		}
	}
	return newest, nil
}

// owns does not compare the token if the UIDs match. A restore must then ask for a token that is newer than the backup of the keys,
// instead of selecting an older snapshot.
func (q Search) owns(object snapshotbucket.Object) bool {
	switch {
	case object.TokenHash == "":
		return false // K3s did not upload it.
	case q.ClusterUID != "" && object.ClusterUID != "":
		return object.ClusterUID == string(q.ClusterUID)
	}
	return slices.Contains(q.TokenHashes, object.TokenHash)
}
