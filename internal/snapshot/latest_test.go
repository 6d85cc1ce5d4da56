package snapshot

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/fakebucket"
)

func TestSearch_FindsTheNewestSnapshotOfTheClustersData(t *testing.T) {
	type objects = []fakebucket.Object
	object := func(key, uid, hash string) fakebucket.Object {
		return fakebucket.Object{Key: key, ClusterUID: uid, TokenHash: hash}
	}
	own := object("own/b-200", "real", "ours")
	later := object("own/on-demand-200", "real", "ours")
	later.UploadDelay = 300 * time.Millisecond
	// The bucket's first upload is at 1767225600.
	misdated, recent := object("own/a-1800000000", "real", "ours"), object("own/a-1767229200", "real", "ours")
	recent.UploadDelay = time.Hour
	for name, tc := range map[string]struct {
		uid     types.UID
		objects objects
		want    string
		err     error
	}{
		"by the time in its name":         {"real", objects{object("own/z-100", "real", "ours"), own, object("own/a-300.zip", "real", "ours")}, "own/a-300.zip", nil},
		"by its upload within one second": {"real", objects{own, later}, "own/on-demand-200", nil},
		"not from a clock far ahead":      {"real", objects{misdated, recent}, recent.Key, nil},
		"not of the emptied cluster":      {"real", objects{own, object("own/c-300", "emptied", "ours")}, "own/b-200", nil},
		"at the top level":                {"real", objects{own, object("c-300", "real", "ours"), object("d-400", "different", "theirs")}, "c-300", nil},
		"not in a different folder":       {"real", objects{own, object("own2/c-300", "real", "ours"), object("own/sub/c-300", "real", "ours")}, "own/b-200", nil},
		"not a file of the user":          {"real", objects{own, object("own/notes-300", "", "")}, "own/b-200", nil},
		"not a skipped one":               {"real", objects{own, object("own/mislabeled-300", "real", "ours")}, "own/b-200", nil},
		"even with a newer token":         {"real", objects{own, object("own/c-300", "real", "newer")}, "own/c-300", nil},
		"by its token in a new cluster":   {"", objects{own, object("own/c-300", "different", "theirs")}, "own/b-200", nil},
		"not among two with one token":    {"", objects{own, object("own/c-300", "emptied", "ours")}, "", ErrSeveralClusters},
		"none if all belong to the other": {"real", objects{object("own/c-300", "different", "theirs")}, "", nil},
	} {
		t.Run(name, func(t *testing.T) {
			topLevel := fakebucket.Start(t, tc.objects...)
			folder := topLevel
			folder.Folder = "own"
			newest, err := Search{
				Folders: []k3s.SnapshotBucket{folder, topLevel}, ClusterUID: tc.uid, TokenHashes: []string{"ours"},
				Skip: func(s Snapshot) bool { return s.Name == "mislabeled-300" },
			}.Newest(t.Context())
			require.ErrorIs(t, err, tc.err)
			require.Equal(t, tc.want != "", newest != nil)
			if newest != nil {
				assert.Equal(t, "s3://bucket/"+tc.want, newest.Location)
			}
		})
	}
}

// A cluster that is recreated from its manifest and its keys has no record of its folder.
func TestSearch_SelectsNoOlderSnapshotIfTheFolderIsNotRecorded(t *testing.T) {
	const folder = "ns/c-0a1b2c3d"
	ours := k3s.TokenHash("ours")
	bucket := fakebucket.Start(t,
		fakebucket.Object{Key: "before-the-folder-100", ClusterUID: "real", TokenHash: ours},
		fakebucket.Object{Key: folder + "/newest-200", ClusterUID: "real", TokenHash: ours},
		fakebucket.Object{Key: "ns/c-11111111/second-site-300", ClusterUID: "different", TokenHash: "theirs"},
		fakebucket.Object{Key: "ns/c-copy-22222222/copy-400", ClusterUID: "real", TokenHash: ours},
	)
	reader := fake.NewClientBuilder().WithObjects(
		&corev1.Secret{Namespace: "ns", Name: token.SecretName("c"), Data: map[string][]byte{"value": []byte("ours")}},
		&corev1.Secret{Namespace: "ns", Name: "s3", Data: map[string][]byte{"etcd-s3-access-key": []byte("a"), "etcd-s3-secret-key": []byte("s")}},
	).Build()
	controlPlane := &controlplanev1.KThreesControlPlane{Namespace: "ns"}
	controlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{
		Bucket: bucket.Bucket, Endpoint: bucket.Endpoint, Insecure: new(true), Proxy: bucket.Proxy, Secret: bootstrapv1.SecretReference{Name: "s3"},
	}
	find := func() (*Snapshot, error) {
		search, err := NewSearch(t.Context(), reader, client.ObjectKey{Namespace: "ns", Name: "c"}, controlPlane)
		require.NoError(t, err)
		return search.Newest(t.Context())
	}
	newest, err := find()
	require.Nil(t, newest)
	require.ErrorContains(t, err, controlplanev1.SnapshotFolderAnnotation+"="+folder)

	SetFolder(controlPlane, folder)
	newest, err = find()
	require.NoError(t, err)
	assert.Equal(t, "newest-200", newest.Name)
}

func TestSearch_ReportsWhyItCannotListTheBucket(t *testing.T) {
	bucket := fakebucket.Start(t)
	_, err := Search{Folders: []k3s.SnapshotBucket{bucket}, RefuseLocal: true}.Newest(t.Context())
	require.ErrorContains(t, err, "does not connect to loopback")

	other := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { http.Error(w, "internal page", http.StatusTeapot) }))
	defer other.Close()
	bucket.Endpoint = other.Listener.Addr().String()
	_, err = Search{Folders: []k3s.SnapshotBucket{bucket}}.Newest(t.Context())
	require.EqualError(t, err, "listing bucket bucket: the endpoint did not respond like an S3 service")

	bucket.AccessKey = ""
	_, err = Search{Folders: []k3s.SnapshotBucket{bucket}}.Newest(t.Context())
	require.ErrorContains(t, err, "only the servers have credentials")
}
