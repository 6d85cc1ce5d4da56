package snapshot

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"

	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"sigs.k8s.io/controller-runtime/pkg/client"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/remote/isolation"
	"github.com/capk3s/capk3s/pkg/k3s"
)

// Kind is the kind of the objects that K3s creates in the workload cluster for its snapshots.
var Kind = schema.GroupVersionKind{Group: "k3s.cattle.io", Version: "v1", Kind: "ETCDSnapshotFile"}

// file holds the ETCDSnapshotFile fields that this package reads.
type file struct {
	Metadata struct {
		Annotations map[string]string `json:"annotations"`
	} `json:"metadata"`
	Spec struct {
		SnapshotName string `json:"snapshotName"`
		NodeName     string `json:"nodeName"`
		Location     string `json:"location"`
	} `json:"spec"`
	Status struct {
		ReadyToUse   bool        `json:"readyToUse"`
		Size         size        `json:"size"`
		CreationTime metav1.Time `json:"creationTime"`
	} `json:"status"`
}

// size is a quantity of bytes.
type size int64

// UnmarshalJSON leaves the size at zero if it is long or has an exponent. K3s writes neither, and parsing them can take minutes.
func (s *size) UnmarshalJSON(data []byte) error {
	if len(data) > 32 || bytes.ContainsAny(data, "eE") {
		return nil
	}
	var quantity resource.Quantity
	err := quantity.UnmarshalJSON(data)
	*s = size(quantity.Value())
	return err
}

// filesPerPage keeps a page within the limits for a response of a workload cluster.
const filesPerPage = 250

// List returns the snapshots that K3s lists in the workload cluster, newest first. A snapshot that exists both locally and in S3
// is returned once, with its S3 location.
func List(ctx context.Context, workload client.Reader) ([]Snapshot, error) {
	return listExcept(ctx, workload, func(Snapshot) bool { return false })
}

// ListOf returns the snapshots that K3s lists in the workload cluster, newest first. Unlike [List], it omits S3 snapshots outside
// the control plane's [Folders].
func ListOf(ctx context.Context, workload client.Reader, controlPlane *controlplanev1.KThreesControlPlane) ([]Snapshot, error) {
	return listExcept(ctx, workload, inOtherFolder(controlPlane))
}

func listExcept(ctx context.Context, workload client.Reader, skip func(Snapshot) bool) ([]Snapshot, error) {
	found := map[string]Snapshot{}
	err := isolation.EachItem(ctx, workload, Kind, filesPerPage, func(f *file) error {
		s, usable := f.snapshot()
		if !usable || skip(s) {
			return nil
		}
		if other, copied := found[s.Name]; copied {
			inBucket, onDisk := s, other
			if other.InBucket() {
				inBucket, onDisk = other, s
			}
			s = inBucket
			// This snapshot has two copies, one on a server's disk and one in S3. Prefer the token hash of the copy on disk. For
			// the S3 copy, K3s records the hash of the token that the K3s process started with, which is outdated after a token
			// rotation.
			s.TokenHash = cmp.Or(onDisk.TokenHash, inBucket.TokenHash)
		}
		found[s.Name] = s
		return nil
	})
	if err != nil {
		return nil, fmt.Errorf("listing etcd snapshots: %w", err)
	}
	return slices.SortedFunc(maps.Values(found), NewestFirst), nil
}

// snapshot converts the object to a Snapshot. It returns false for a failed snapshot, and for an S3 object that K3s did not
// upload.
func (f *file) snapshot() (Snapshot, bool) {
	s := Snapshot{
		Name: f.Spec.SnapshotName, Created: f.Status.CreationTime, Size: int64(f.Status.Size), Node: f.Spec.NodeName,
		Location: f.Spec.Location, TokenHash: f.Metadata.Annotations[k3s.SnapshotTokenHashAnnotation],
	}
	savedByK3s := s.TokenHash != "" || !s.InBucket()
	return s, f.Status.ReadyToUse && savedByK3s && s.fitsAnnotation()
}

// fitsAnnotation is false for a snapshot with very long fields, because the annotation that lists snapshots has a size limit.
func (s *Snapshot) fitsAnnotation() bool {
	const maxLength = 4096
	return len(s.Name)+len(s.Location)+len(s.Node)+len(s.TokenHash) <= maxLength
}

// NewestFirst is a comparison function that sorts snapshots by descending creation time, then by name.
func NewestFirst(a, b Snapshot) int {
	return cmp.Or(b.Created.Compare(a.Created.Time), cmp.Compare(a.Name, b.Name))
}
