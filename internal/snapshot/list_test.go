package snapshot_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

var noon = time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC)

// file is an ETCDSnapshotFile as K3s writes it.
func file(storage, node, name, tokenHash string, created time.Time) unstructured.Unstructured {
	location := "file:///var/lib/rancher/k3s/server/db/snapshots/" + name
	if storage == "s3" {
		location = "s3://bucket/folder/" + name
	}
	object := unstructured.Unstructured{Object: map[string]any{
		"apiVersion": "k3s.cattle.io/v1", "kind": "ETCDSnapshotFile",
		"metadata": map[string]any{"name": storage + "-" + name},
		"spec":     map[string]any{"snapshotName": name, "nodeName": node, "location": location},
		"status":   map[string]any{"readyToUse": true, "size": "1482784", "creationTime": created.Format(time.RFC3339)},
	}}
	if tokenHash != "" {
		object.SetAnnotations(map[string]string{"etcd.k3s.cattle.io/snapshot-token-hash": tokenHash})
	}
	return object
}

// workload returns a workload cluster that contains the given snapshot files.
func workload(files ...unstructured.Unstructured) client.Reader {
	objects := make([]client.Object, len(files))
	for i := range files {
		objects[i] = &files[i]
	}
	return fake.NewClientBuilder().WithObjects(objects...).Build()
}

func TestList_ReturnsRestorableSnapshots(t *testing.T) {
	failed := file("local", "s1", "failed", "ba7816bf8f01", noon)
	require.NoError(t, unstructured.SetNestedField(failed.Object, false, "status", "readyToUse"))
	found, err := snapshot.List(context.Background(), workload(
		failed,
		file("s3", "s3", "family.jpg", "", noon), // K3s did not upload this object.
		file("local", "s1", "old", "ba7816bf8f01", noon.Add(-time.Hour)),
		// For the S3 copy, K3s records the token from its startup.
		file("s3", "s1", "both", "ba7816bf8f01", noon), file("local", "s1", "both", "cb8379ac2098", noon),
	))
	require.NoError(t, err)
	const size = 1482784
	assert.Equal(t, []snapshot.Snapshot{
		{Name: "both", Created: metav1.NewTime(noon.Local()), Size: size, Node: "s1", Location: "s3://bucket/folder/both", TokenHash: "cb8379ac2098"},
		{
			Name: "old", Created: metav1.NewTime(noon.Add(-time.Hour).Local()), Size: size, Node: "s1",
			Location: "file:///var/lib/rancher/k3s/server/db/snapshots/old", TokenHash: "ba7816bf8f01",
		},
	}, found)
}

func TestAnnotation_RecordsTheNewestS3AndLocalSnapshots(t *testing.T) {
	var all []snapshot.Snapshot
	for i := range 100 {
		all = append(all, snapshot.Snapshot{Name: fmt.Sprint(i), Location: map[bool]string{true: "s3://b/s", false: "file:///s"}[i > 50]})
	}
	value, err := snapshot.Annotation(all)
	require.NoError(t, err)
	record, err := snapshot.RecordOf(&controlplanev1.KThreesControlPlane{
		Annotations: map[string]string{controlplanev1.SnapshotsAnnotation: value},
	})
	require.NoError(t, err)
	assert.Equal(t, append(all[:9:9], all[51:60]...), record, "a bucket that isn't reached any more hides no snapshot in it")

	value, err = snapshot.Annotation(nil)
	require.NoError(t, err)
	assert.Empty(t, value)
}
