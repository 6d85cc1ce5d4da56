package snapshotbucket

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"iter"
	"net"
	"net/http"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/minio/minio-go/v7"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// These limit the memory for a list, whose length the owner of the endpoint decides.
const (
	maxObjects   = 20_000
	maxKeyLength = 1024
)

var errTooMany = fmt.Errorf("the folder has more than %d entries", maxObjects)

// Object is a file in a bucket, with the metadata that K3s has uploaded with it. Those fields are empty for any other file.
type Object struct {
	Name, Location string
	Created        time.Time
	Size           int64

	// Node is the server that saved the snapshot, and ClusterUID the UID of Namespace kube-system in it.
	Node, ClusterUID, TokenHash string

	key      string
	uploaded time.Time
}

// Objects yields the files that are directly in the given folders of one bucket, newest first. Each costs a request, so stop early.
// The sequence ends after an error, which never quotes a response. If refuseLocal is true, no loopback or link-local address is contacted.
func Objects(ctx context.Context, folders []k3s.SnapshotBucket, refuseLocal bool) iter.Seq2[Object, error] {
	return func(yield func(Object, error) bool) {
		client, disconnect, err := connectGuarded(folders[0], refuseLocal)
		if err != nil {
			yield(Object{}, err)
			return
		}
		defer disconnect()
		objects, err := list(ctx, client.Client, folders)
		if err != nil {
			yield(Object{}, err)
			return
		}
		for _, object := range objects {
			info, err := client.StatObject(ctx, folders[0].Bucket, object.key, minio.StatObjectOptions{})
			if minio.ToErrorResponse(err).Code == minio.NoSuchKey {
				continue // K3s has just pruned it.
			}
			if err != nil {
				yield(Object{}, describe(err))
				return
			}
			object.Node = info.UserMetadata["K3s-Node-Name"]
			object.ClusterUID = info.UserMetadata["K3s-Cluster-Id"]
			object.TokenHash = info.UserMetadata["K3s-Token-Hash"]
			if !yield(object, nil) {
				return
			}
		}
	}
}

// Folders returns the folders of a bucket whose path starts with prefix, without their subfolders. Errors and refuseLocal are as in [Objects].
func Folders(ctx context.Context, bucket k3s.SnapshotBucket, prefix string, refuseLocal bool) (folders []string, _ error) {
	client, disconnect, err := connectGuarded(bucket, refuseLocal)
	if err != nil {
		return nil, err
	}
	defer disconnect()
	for info, err := range entries(ctx, client.Client, bucket.Bucket, prefix) {
		if err != nil {
			return nil, err
		}
		if folder, isFolder := strings.CutSuffix(info.Key, "/"); isFolder {
			folders = append(folders, folder)
		}
	}
	return folders, nil
}

func connectGuarded(bucket k3s.SnapshotBucket, refuseLocal bool) (_ *minio.Core, disconnect func(), _ error) {
	return connect(bucket, func(transport *http.Transport) (http.RoundTripper, error) {
		return guard(transport, bucket, refuseLocal)
	})
}

// entries yields the files and folders whose path starts with prefix. The sequence ends after an error.
func entries(ctx context.Context, client *minio.Client, bucket, prefix string) iter.Seq2[minio.ObjectInfo, error] {
	return func(yield func(minio.ObjectInfo, error) bool) {
		seen := 0
		for info := range client.ListObjectsIter(ctx, bucket, minio.ListObjectsOptions{Prefix: prefix}) {
			switch seen++; {
			case info.Err != nil:
				yield(info, describe(info.Err))
				return
			case seen > maxObjects:
				yield(info, errTooMany)
				return
			case len(info.Key) <= maxKeyLength && !yield(info, nil):
				return
			}
		}
		// The iterator ends without an error if the context does.
		if err := ctx.Err(); err != nil {
			yield(minio.ObjectInfo{}, describe(err))
		}
	}
}

func list(ctx context.Context, client *minio.Client, folders []k3s.SnapshotBucket) (objects []Object, _ error) {
	for _, folder := range folders {
		prefix := ""
		if folder.Folder != "" {
			prefix = path.Clean(folder.Folder) + "/"
		}
		for info, err := range entries(ctx, client, folder.Bucket, prefix) {
			if err != nil {
				return nil, err
			}
			if name := strings.TrimPrefix(info.Key, prefix); info.Size > 0 && !strings.Contains(name, "/") {
				objects = append(objects, Object{
					Name: name, Location: folder.Location(name), Created: createdAt(name, info.LastModified), Size: info.Size, key: info.Key, uploaded: info.LastModified,
				})
			}
			if len(objects) > maxObjects {
				return nil, errTooMany
			}
		}
	}
	// Two names can have the same second. A server finishes each upload before it saves the next snapshot.
	slices.SortStableFunc(objects, func(a, b Object) int { return cmp.Or(b.Created.Compare(a.Created), b.uploaded.Compare(a.uploaded)) })
	return objects, nil
}

// createdAt returns the time in a snapshot's name, as K3s does. The time of the upload changes when a bucket is copied, so it counts
// only if the name has no time, or one from a clock that was far ahead.
func createdAt(name string, uploaded time.Time) time.Time {
	name = strings.TrimSuffix(name, ".zip")
	// With 34 bits, the year has four digits, which JSON requires.
	seconds, err := strconv.ParseUint(name[strings.LastIndexByte(name, '-')+1:], 10, 34)
	named := time.Unix(int64(seconds), 0) //nolint:gosec // It has only 34 bits.
	if err != nil || IsMisdated(named, uploaded) {
		return uploaded.Truncate(time.Second)
	}
	return named
}

// IsMisdated reports whether a snapshot's date is so far after a time at which it existed that its server's clock was wrong. The
// tolerance covers a clock in a wrong time zone.
func IsMisdated(created, existed time.Time) bool {
	return created.Sub(existed) > 24*time.Hour
}

var errorCode = regexp.MustCompile(`^[A-Za-z]{1,40}$`)

// describe returns an error that quotes nothing from the peer, which may not be an S3 service.
func describe(err error) error {
	response := minio.ToErrorResponse(err)
	dial, _ := errors.AsType[*net.OpError](err)
	_, untrusted := errors.AsType[*tls.CertificateVerificationError](err)
	switch {
	case errors.Is(err, errLocal):
		return errLocal
	case errors.Is(err, context.DeadlineExceeded):
		return errors.New("the endpoint did not respond in time")
	case errors.Is(err, context.Canceled):
		return context.Canceled
	case untrusted:
		return errors.New("the endpoint's certificate is not trusted")
	case dial != nil && (dial.Op == "dial" || dial.Op == "proxyconnect"):
		return errors.New("the endpoint is unreachable")
	case errorCode.MatchString(response.Code):
		return fmt.Errorf("the endpoint responded with status %d (%s)", response.StatusCode, response.Code)
	}
	return errors.New("the endpoint did not respond like an S3 service")
}
