// Package fakebucket serves the list and the metadata of the snapshots in an S3 bucket, in the test's own process.
package fakebucket

import (
	"encoding/xml"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/capk3s/capk3s/pkg/k3s"
)

// Name is the name of the bucket.
const Name = "bucket"

// Object is a snapshot with the metadata that K3s uploads in pkg/etcd/s3.
type Object struct {
	Key        string
	ClusterUID string `xml:"-"`
	TokenHash  string `xml:"-"`

	// UploadDelay is the time between the bucket's first upload and this one.
	UploadDelay time.Duration `xml:"-"`
}

type entry struct {
	Object
	Size         int
	LastModified time.Time
}

type folder struct{ Prefix string }

// Start serves the objects until the test ends, and returns the settings for the bucket's top level. It accepts any credentials.
func Start(t *testing.T, objects ...Object) k3s.SnapshotBucket {
	t.Helper()
	uploaded := time.Date(2026, time.January, 1, 0, 0, 0, 0, time.UTC)
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		key := strings.TrimPrefix(r.URL.Path, "/"+Name+"/")
		switch i := slices.IndexFunc(objects, func(o Object) bool { return o.Key == key }); {
		case key == "":
			var result struct {
				XMLName  xml.Name `xml:"ListBucketResult"`
				Contents []entry

				CommonPrefixes []folder
			}
			prefix, delimiter := r.URL.Query().Get("prefix"), r.URL.Query().Get("delimiter")
			for _, object := range objects {
				name, found := strings.CutPrefix(object.Key, prefix)
				first, _, nested := strings.Cut(name, delimiter)
				switch parent := (folder{prefix + first + delimiter}); {
				case !found:
				case delimiter == "" || !nested:
					result.Contents = append(result.Contents, entry{object, 1, uploaded.Add(object.UploadDelay)})
				case !slices.Contains(result.CommonPrefixes, parent):
					result.CommonPrefixes = append(result.CommonPrefixes, parent)
				}
			}
			_ = xml.NewEncoder(w).Encode(result) // The client reports an incomplete response.
		case i < 0:
			w.WriteHeader(http.StatusNotFound)
		default:
			w.Header().Set("Last-Modified", uploaded.Add(objects[i].UploadDelay).Format(http.TimeFormat))
			w.Header().Set("X-Amz-Meta-K3s-Cluster-Id", objects[i].ClusterUID)
			w.Header().Set("X-Amz-Meta-K3s-Token-Hash", objects[i].TokenHash)
		}
	}))
	t.Cleanup(server.Close)
	return k3s.SnapshotBucket{
		Endpoint: server.Listener.Addr().String(), Region: "us-east-1", Bucket: Name, Insecure: true, Proxy: "none", AccessKey: "access", SecretKey: "secret",
	}
}
