package k3s

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"path"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// SnapshotTokenHashAnnotation is set by K3s on an ETCDSnapshotFile. Its value is the [TokenHash] of the server token that is
// needed to restore the snapshot.
const SnapshotTokenHashAnnotation = "etcd.k3s.cattle.io/snapshot-token-hash" //nolint:gosec // This is an annotation key, not a credential.

// snapshotListTimeout limits a listing of the bucket, for which K3s reads the metadata of every object.
const snapshotListTimeout = 30 * time.Second

type snapshotListRequest struct {
	Operation string `json:"operation"`
	S3        struct {
		SnapshotBucket
		Timeout metav1.Duration `json:"timeout"`
	} `json:"s3"`
}

// FindSnapshot reports whether the named snapshot exists in the S3 bucket's folder, ignoring subfolders. The lookup runs on a K3s
// server, so it also verifies that the server can access the bucket.
//
// It also returns the [TokenHash] of the server token that is needed to restore the snapshot, or "" if K3s reports none.
func (s *Supervisor) FindSnapshot(ctx context.Context, bucket SnapshotBucket, name string) (tokenHash string, found bool, err error) {
	request := snapshotListRequest{Operation: "list"}
	request.S3.SnapshotBucket, request.S3.Timeout.Duration = bucket, snapshotListTimeout
	listClient := *s.withCert
	listClient.Timeout = snapshotListTimeout
	body, err := s.send(ctx, &listClient, http.MethodPost, "/db/snapshot", request)
	if status, ok := errors.AsType[*StatusError](err); ok && status.Code == http.StatusBadRequest && status.Message != "" {
		err = fmt.Errorf("%w: %s", err, status.Message)
	}
	if err != nil {
		return "", false, fmt.Errorf("listing bucket %s: %w", bucket.Bucket, err)
	}
	var list struct {
		Items []struct {
			Metadata metav1.ObjectMeta `json:"metadata"`
			Spec     struct {
				Location string `json:"location"`
			} `json:"spec"`
		} `json:"items"`
	}
	if err := json.Unmarshal(body, &list); err != nil {
		return "", false, fmt.Errorf("decoding the snapshot list of bucket %s: %w", bucket.Bucket, err)
	}
	for i := range list.Items {
		if item := &list.Items[i]; path.Clean(item.Spec.Location) == path.Clean(bucket.Location(name)) {
			return item.Metadata.Annotations[SnapshotTokenHashAnnotation], true, nil
		}
	}
	return "", false, nil
}
