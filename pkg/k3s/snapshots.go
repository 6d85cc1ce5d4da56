package k3s

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const (
	// snapshotTimeout limits how long a server may take to write a snapshot to its disk. It is also K3s' default for etcd-s3-timeout.
	snapshotTimeout = 5 * time.Minute

	// snapshotRetention is K3s' default number of snapshots to keep.
	snapshotRetention = 5
)

// SnapshotBucket holds the S3 settings of a snapshot request to the supervisor. A request must include them, because a server uses the
// bucket in its own configuration only for scheduled snapshots.
type SnapshotBucket struct {
	Endpoint      string `json:"endpoint,omitempty"`
	Region        string `json:"region,omitempty"`
	Bucket        string `json:"bucket,omitempty"`
	Folder        string `json:"folder,omitempty"`
	BucketLookup  string `json:"bucketLookup,omitempty"`
	Proxy         string `json:"proxy,omitempty"`
	Insecure      bool   `json:"insecure,omitempty"`
	SkipSSLVerify bool   `json:"skipSSLVerify,omitempty"`

	AccessKey    string `json:"accessKey,omitempty"`
	SecretKey    string `json:"secretKey,omitempty"`
	SessionToken string `json:"sessionToken,omitempty"`

	// EndpointCA is the S3 endpoint's CA bundle, as base64-encoded PEM.
	EndpointCA string `json:"endpointCA,omitempty"`
}

// snapshotRequest is the body of POST /db/snapshot.
type snapshotRequest struct {
	Operation string   `json:"operation"`
	Name      []string `json:"name"`
	Retention int      `json:"retention"`

	// Dir is the snapshot directory. If it is omitted, K3s uses its default directory even if the server configures a different one.
	Dir string `json:"dir,omitempty"`

	S3 *snapshotS3 `json:"s3,omitempty"`
}

type snapshotS3 struct {
	SnapshotBucket
	Retention int `json:"retention"`

	// Timeout limits each S3 operation. It is required, because K3s treats a missing value as a timeout of zero.
	Timeout metav1.Duration `json:"timeout"`
}

// SaveSnapshot saves an etcd snapshot in K3s' default directory, and uploads it with the default S3 timeout if bucket is not nil.
// See [Supervisor.SaveSnapshotWith] for details.
func (s *Supervisor) SaveSnapshot(ctx context.Context, name string, bucket *SnapshotBucket) (string, error) {
	return s.SaveSnapshotWith(ctx, name, SnapshotSettings{Timeout: snapshotTimeout, Bucket: bucket})
}

// SaveSnapshotWith saves an etcd snapshot to a server's disk, and uploads it if the settings include a bucket. The call can take
// minutes.
//
// The given name is a prefix: K3s appends the server's name and a timestamp, and the full name is returned. K3s keeps only the
// five newest snapshots with the same prefix. If they all have a later date than the new snapshot, it is kept in addition.
func (s *Supervisor) SaveSnapshotWith(ctx context.Context, name string, settings SnapshotSettings) (string, error) {
	// Close the connection so that a retry can reach a different server, in case this one has a full disk or cannot reach the bucket.
	defer s.withCert.CloseIdleConnections()
	bucket := settings.Bucket
	result, err := s.postSnapshot(ctx, name, settings, snapshotRetention)
	if status, ok := errors.AsType[*StatusError](err); settings.Dir != "" && ok && status.Code == http.StatusInternalServerError {
		// K3s returns status 500 if the snapshot directory does not exist, which happens on a server that was created before
		// etcd-snapshot-dir was set. Retry with the default directory, because the rollout that replaces that server may be
		// waiting for this snapshot.
		settings.Dir = ""
		result, err = s.postSnapshot(ctx, name, settings, snapshotRetention)
	}
	if len(result.Created) > 0 && slices.Contains(result.Deleted, result.Created[0]) {
		// K3s prunes by date, so snapshots from a clock that was ahead have displaced the new one. They are not deleted instead,
		// because the clock may be wrong now. A retention of zero prunes nothing.
		result, err = s.postSnapshot(ctx, name, settings, 0)
	}
	created := result.Created
	switch {
	case err != nil:
		return "", fmt.Errorf("saving an etcd snapshot: %w", err)
	case len(created) == 0:
		return "", errors.New("saving an etcd snapshot: the server reported no new snapshot. Check the K3s log on the server")
	case bucket != nil && len(created) == 1:
		return "", fmt.Errorf("saving an etcd snapshot: it is on the server's disk, but the upload to bucket %s failed. "+
			"Check the K3s log on the server", bucket.Bucket)
	}
	return created[0], nil
}

// snapshotResult has one entry, the snapshot's name, for each copy on the disk and for each in the bucket.
type snapshotResult struct {
	Created []string `json:"created"`
	Deleted []string `json:"deleted"`
}

// postSnapshot asks the supervisor to save a snapshot, and to prune those with the same prefix.
func (s *Supervisor) postSnapshot(ctx context.Context, name string, settings SnapshotSettings, retention int) (result snapshotResult, _ error) {
	request := snapshotRequest{Operation: "save", Name: []string{name}, Retention: retention, Dir: settings.Dir}
	timeout := snapshotTimeout
	if settings.Bucket != nil {
		request.S3 = &snapshotS3{*settings.Bucket, retention, metav1.Duration{Duration: settings.Timeout}}
		timeout += max(settings.Timeout, 0)
	}
	// The timeout must cover the whole operation, because K3s aborts the snapshot when the request is canceled.
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	saveClient := *s.withCert
	saveClient.Timeout = 0
	body, err := s.send(ctx, &saveClient, http.MethodPost, "/db/snapshot", request)
	status, responded := errors.AsType[*StatusError](err)
	switch {
	case responded && status.Code == http.StatusBadRequest && status.Message != "":
		return result, fmt.Errorf("%w: %s", err, status.Message)
	case responded && status.Code == http.StatusInternalServerError:
		return result, fmt.Errorf("%w. Check the K3s log on the server", err)
	case err != nil:
		return result, err
	}
	if err := json.Unmarshal(body, &result); err != nil {
		return result, fmt.Errorf("decoding the response: %w", err)
	}
	return result, nil
}
