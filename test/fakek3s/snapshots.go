package fakek3s

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"path"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

const snapshotDir = dataDir + "/db/snapshots"

type snapshotRequest struct {
	Operation string   `json:"operation"`
	Name      []string `json:"name"`
	Dir       string   `json:"dir"`
	Compress  bool     `json:"compress"`
	Retention int      `json:"retention"`
	S3        *struct {
		Endpoint     string          `json:"endpoint"`
		AccessKey    string          `json:"accessKey"`
		Bucket       string          `json:"bucket"`
		Folder       string          `json:"folder"`
		ConfigSecret string          `json:"configSecret"`
		Retention    int             `json:"retention"`
		Timeout      metav1.Duration `json:"timeout"`
	} `json:"s3"`
}

type snapshotResult struct {
	Created []string `json:"created,omitempty"`
	Deleted []string `json:"deleted,omitempty"`
}

type snapshotList struct {
	metav1.TypeMeta `json:",inline"`
	Items           []SnapshotObject `json:"items"`
}

// store is a directory that a request applies to. The node is empty for a bucket, which all servers share.
type store struct {
	node, directory string
	retention       int
}

func (s store) has(f snapshotFile) bool {
	return f.directory == s.directory && (s.node == "" || f.node == s.node)
}

// SetDiskFull makes saving a snapshot fail. K3s then answers 200 without a name, and creates an object that is not ready.
func (c *Cluster) SetDiskFull(full bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.diskFull = full
}

// Snapshots returns the names of the snapshots, once for each copy on a disk or in a bucket.
func (c *Cluster) Snapshots() []string {
	c.mu.Lock()
	defer c.mu.Unlock()
	var names []string
	for _, f := range c.snapshots {
		names = append(names, f.name)
	}
	return names
}

// SavedSnapshots returns the number of successful saves. Two saves within a second count twice, but share a name.
func (c *Cluster) SavedSnapshots() int {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.saves
}

// serveSnapshot follows pkg/etcd/snapshot_handler.go. It contacts no S3 service: every bucket exists and accepts any
// well-formed credentials.
func (c *Cluster) serveSnapshot(w http.ResponseWriter, r *http.Request, s *server) {
	request := snapshotRequest{Dir: snapshotDir, Retention: 5}
	if r.Method != http.MethodPost || json.NewDecoder(r.Body).Decode(&request) != nil {
		// K3s v1.36.3 sends no response either.
		panic(http.ErrAbortHandler)
	}
	stores := []store{{s.name, "file://" + snapshotDir, request.Retention}}
	if s3 := request.S3; s3 != nil {
		stores = append(stores, store{"", "s3://" + path.Join(s3.Bucket, s3.Folder), s3.Retention})
	}
	switch s3 := request.S3; {
	case !slices.Contains([]string{"save", "list", "prune", "delete"}, request.Operation):
		sendErrorID(w, r, http.StatusBadRequest, "etcd-snapshot")
	case s3 != nil && s3.Bucket == "" && s3.ConfigSecret != "":
		sendNotImplemented(w)
	case s3 != nil && s3.Bucket == "":
		sendError(w, r, http.StatusBadRequest, "failed to initialize S3 client: s3 bucket name was not set")
	case s3 != nil && s3.Endpoint == "":
		// The default endpoint belongs to K3s' command line. A request replaces the server's S3 settings as a whole.
		sendError(w, r, http.StatusBadRequest, "failed to initialize S3 client: Endpoint:  does not follow ip address or domain name standards.")
	case s3 != nil && strings.ContainsAny(s3.AccessKey, "\r\n"):
		sendError(w, r, http.StatusBadRequest, `failed to initialize S3 client: net/http: invalid header field value for "Authorization"`)
	case s3 != nil && s3.Timeout.Duration <= 0:
		sendError(w, r, http.StatusBadRequest, "failed to initialize S3 client: failed to test for existence of bucket "+s3.Bucket+": context deadline exceeded")
	case request.Dir != snapshotDir:
		sendErrorID(w, r, http.StatusInternalServerError, "etcd-snapshot")
	case request.Operation == "list":
		sendJSON(w, http.StatusOK, c.listSnapshots(stores))
	default:
		sendJSON(w, http.StatusOK, c.changeSnapshots(r.Context(), s, request, stores))
	}
}

func (c *Cluster) listSnapshots(stores []store) snapshotList {
	list := snapshotList{Kind: "List", APIVersion: "v1"}
	for _, f := range c.snapshots {
		if slices.ContainsFunc(stores, func(s store) bool { return s.has(f) }) {
			list.Items = append(list.Items, f.object(""))
		}
	}
	return list
}

// changeSnapshots saves, prunes or deletes. A save also prunes.
func (c *Cluster) changeSnapshots(ctx context.Context, s *server, request snapshotRequest, stores []store) snapshotResult {
	prefix := "etcd-snapshot"
	if len(request.Name) > 0 {
		prefix = request.Name[0]
	}
	file := snapshotFile{node: s.name, created: metav1.Now().Rfc3339Copy()}
	file.name = fmt.Sprintf("%s-%s-%d", prefix, s.name, file.created.Unix())
	if request.Compress {
		file.name += ".zip"
	}
	var result snapshotResult
	if request.Operation == "save" {
		if c.diskFull {
			c.publish(ctx, file.object(""))
			return result
		}
		c.saves++
	}
	for _, store := range stores {
		if request.Operation == "save" {
			file.directory = store.directory
			if !slices.Contains(c.snapshots, file) {
				c.snapshots = append(c.snapshots, file)
			}
			c.publish(ctx, file.object(hexDigest(s.token)[:12]))
			result.Created = append(result.Created, file.name)
		}
		obsolete := slices.DeleteFunc(slices.Clone(c.snapshots), func(f snapshotFile) bool { return !store.has(f) })
		if request.Operation == "delete" {
			obsolete = slices.DeleteFunc(obsolete, func(f snapshotFile) bool { return !slices.Contains(request.Name, f.name) })
		} else {
			obsolete = beyondRetention(obsolete, prefix, store.retention)
		}
		for _, f := range obsolete {
			c.deleteSnapshot(ctx, f)
			result.Deleted = append(result.Deleted, f.name)
		}
	}
	return result
}

// beyondRetention returns the oldest files whose names begin with the prefix. A retention below one keeps all.
func beyondRetention(files []snapshotFile, prefix string, retention int) []snapshotFile {
	files = slices.DeleteFunc(files, func(f snapshotFile) bool { return !strings.HasPrefix(f.name, prefix) })
	if retention < 1 {
		return nil
	}
	return files[:max(0, len(files)-retention)]
}

func (c *Cluster) publish(ctx context.Context, object SnapshotObject) {
	if c.options.Snapshots != nil {
		_ = c.options.Snapshots.Create(ctx, object) // K3s only logs the error.
	}
}

func (c *Cluster) deleteSnapshot(ctx context.Context, file snapshotFile) {
	c.snapshots = slices.DeleteFunc(c.snapshots, func(f snapshotFile) bool { return f == file })
	if c.options.Snapshots != nil {
		_ = c.options.Snapshots.Delete(ctx, file.object("")) // K3s only logs the error.
	}
}
