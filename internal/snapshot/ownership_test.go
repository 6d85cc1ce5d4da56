package snapshot_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func names(snapshots []snapshot.Snapshot) []string {
	var result []string
	for _, s := range snapshots {
		result = append(result, s.Name)
	}
	return result
}

func withFolder(bucket, folder string) *controlplanev1.KThreesControlPlane {
	controlPlane := &controlplanev1.KThreesControlPlane{}
	s3 := &controlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3
	s3.Bucket, s3.Folder = bucket, folder
	return controlPlane
}

func TestRecordOf_OmitsSnapshotsOfOtherFolders(t *testing.T) {
	record, err := snapshot.Annotation([]snapshot.Snapshot{
		{Name: "own", Location: "s3://b/edge-1/own"},
		{Name: "neighbour", Location: "s3://b/edge-10/neighbour"},
		{Name: "nested", Location: "s3://b/edge-1/x/nested"},
		{Name: "root", Location: "s3://b/root"},
		{Name: "disk", Location: "file:///disk"},
	})
	require.NoError(t, err)
	all := []string{"own", "neighbour", "nested", "root", "disk"}
	for name, tc := range map[string]struct {
		bucket, folder string
		want           []string
	}{
		"a folder":              {"b", "edge-1", []string{"own", "disk"}},
		"a folder with slashes": {"b", "/edge-1/", []string{"own", "disk"}},
		"no folder":             {"b", "", []string{"root", "disk"}},
		"a different bucket":    {"c", "edge-1", []string{"disk"}},
		"no bucket in the spec": {"", "", all},
		"a templated folder":    {"b", "{{ v1.region }}", all},
	} {
		controlPlane := withFolder(tc.bucket, tc.folder)
		metav1.SetMetaDataAnnotation(&controlPlane.ObjectMeta, controlplanev1.SnapshotsAnnotation, record)
		got, err := snapshot.RecordOf(controlPlane)
		require.NoError(t, err)
		assert.Equal(t, tc.want, names(got), name)
	}
}

func TestListOf_OmitsSnapshotsOfOtherFolders(t *testing.T) {
	cluster := workload(file("s3", "s1", "remote", "hash", noon), file("local", "s1", "disk", "hash", noon))
	for folder, want := range map[string][]string{"folder": {"disk", "remote"}, "fold": {"disk"}} {
		got, err := snapshot.ListOf(t.Context(), cluster, withFolder("bucket", folder))
		require.NoError(t, err)
		assert.Equal(t, want, names(got), folder)
	}
}

func TestWithTokens_OmitsSnapshotsOfOtherClusters(t *testing.T) {
	all := func() []snapshot.Snapshot {
		return []snapshot.Snapshot{
			{Name: "foreign", Location: "s3://b/foreign", TokenHash: "x"},
			{Name: "own", Location: "s3://b/own", TokenHash: "a"},
			{Name: "disk", Location: "file:///disk", TokenHash: "x"},
		}
	}
	assert.Equal(t, []string{"own", "disk"}, names(snapshot.WithTokens(all(), []string{"a", "b"})))
	assert.Equal(t, all(), snapshot.WithTokens(all(), nil))
}
