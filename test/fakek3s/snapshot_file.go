package fakek3s

import (
	"context"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// SnapshotObjects stores ETCDSnapshotFile objects in the cluster's Kubernetes API. Its methods must not call the cluster.
// As in K3s, an error does not fail the snapshot.
type SnapshotObjects interface {
	Create(ctx context.Context, object SnapshotObject) error
	Delete(ctx context.Context, object SnapshotObject) error
}

// SnapshotObject is an ETCDSnapshotFile of k3s.cattle.io/v1.
type SnapshotObject struct {
	metav1.TypeMeta   `json:",inline"`
	metav1.ObjectMeta `json:"metadata"`

	Spec struct {
		SnapshotName string `json:"snapshotName"`
		NodeName     string `json:"nodeName"`
		Location     string `json:"location"`
	} `json:"spec"`
	Status struct {
		ReadyToUse   bool        `json:"readyToUse"`
		Size         string      `json:"size"`
		CreationTime metav1.Time `json:"creationTime"`
	} `json:"status"`
}

// snapshotFile is a snapshot in one directory of a disk or a bucket. The directory is empty if saving failed.
type snapshotFile struct {
	name, node, directory string
	created               metav1.Time
}

// object returns the file's object. An empty tokenHash omits the annotation.
func (f snapshotFile) object(tokenHash string) SnapshotObject {
	var o SnapshotObject
	o.APIVersion, o.Kind = "k3s.cattle.io/v1", "ETCDSnapshotFile"
	prefix, storage := "local", f.node
	if strings.HasPrefix(f.directory, "s3://") {
		prefix, storage = "s3", "s3"
	}
	o.Name = prefix + "-" + strings.ToLower(f.name) + "-" + hexDigest(storage + f.directory)[:6]
	o.Labels = map[string]string{"etcd.k3s.cattle.io/snapshot-storage-node": storage}
	if tokenHash != "" {
		o.Annotations = map[string]string{"etcd.k3s.cattle.io/snapshot-token-hash": tokenHash}
	}
	o.Spec.SnapshotName, o.Spec.NodeName = f.name, f.node
	o.Status.CreationTime, o.Status.Size = f.created, "0"
	if f.directory != "" {
		o.Spec.Location, o.Status.ReadyToUse, o.Status.Size = f.directory+"/"+f.name, true, "1048576"
	}
	return o
}
