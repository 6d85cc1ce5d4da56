package plugin_test

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakebucket"
)

func TestRestore_SearchesTheBucketForLatest(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.recordSnapshot(t)
	useBucket := func(objects ...fakebucket.Object) {
		bucket := fakebucket.Start(t, objects...)
		f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
			metav1.SetMetaDataAnnotation(&cp.ObjectMeta, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"real"}`)
			cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{
				Bucket: bucket.Bucket, Endpoint: bucket.Endpoint, Insecure: new(true), Proxy: bucket.Proxy, Secret: bootstrapv1.SecretReference{Name: "s3"},
			}
		})
	}
	useBucket(fakebucket.Object{Key: "rotated-1790000000", ClusterUID: "real", TokenHash: "newer"})
	assert.Regexp(t, `snapshot snapshot of .*, or a newer one that the operator finds \(this computer cannot check: .*"s3" not found`,
		f.run(t, "restore", "c", "--from", "latest").err)

	env.Create(t, envtest.Secret(f.cluster, "s3", map[string]string{"etcd-s3-access-key": "access", "etcd-s3-secret-key": "secret"}))
	env.Create(t, envtest.Secret(f.cluster, token.SecretName(f.cluster.Name), map[string]string{"value": "current"}))
	assert.Contains(t, f.run(t, "restore", "c", "--from", "latest", "--yes").err, "rotated-1790000000, needs an unknown token")

	useBucket(
		fakebucket.Object{Key: "unrecorded-1790000000", ClusterUID: "real", TokenHash: k3s.TokenHash("current")},
		fakebucket.Object{Key: "empty-1790000100", ClusterUID: "emptied", TokenHash: k3s.TokenHash("current")},
	)
	f.runWatched(t, "Waiting for the operator", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "latest", "--yes")
	env.Refresh(t, f.controlPlane)
	require.Equal(t, "unrecorded-1790000000", f.controlPlane.Spec.Restore.Snapshot)

	requestedAt := f.controlPlane.Spec.Restore.RequestedAt
	f.report(t, controlplanev1.RestoringReason, "it waits")
	f.runWatched(t, "it waits", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "latest")
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, requestedAt, f.controlPlane.Spec.Restore.RequestedAt, "the command follows its own restore")
}

// A backup from before the first snapshot records none.
func TestRestore_LeavesLatestToTheOperatorIfNoneIsRecorded(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{
			Bucket: "bucket",
			Secret: bootstrapv1.SecretReference{Name: "unreadable"},
		}
	})
	require.Contains(t, f.run(t, "restore", "c", "--from", "latest").err, "the newest snapshot that the operator finds (this computer cannot check: ")
	f.runWatched(t, "Waiting for the operator", func(interrupt context.CancelFunc) { interrupt() }, "restore", "c", "--from", "latest", "--yes")
	env.Refresh(t, f.controlPlane)
	assert.Equal(t, controlplanev1.LatestSnapshot, f.controlPlane.Spec.Restore.Snapshot)
}

// Behind a firewall, each search takes its whole time limit.
func TestRestore_SearchesTheBucketsOfSeveralClustersAtOnce(t *testing.T) {
	t.Parallel()
	var searches atomic.Int32
	both := make(chan struct{})
	endpoint := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if searches.Add(1) == 2 {
			close(both)
		}
		select {
		case <-both:
		case <-r.Context().Done():
		}
		w.WriteHeader(http.StatusForbidden)
	}))
	defer endpoint.Close()
	f := newFixture(t)
	env.Create(t, envtest.Secret(f.cluster, "s3", map[string]string{"etcd-s3-access-key": "access", "etcd-s3-secret-key": "secret"}))
	for _, name := range []string{"first", "second"} {
		f.another(t, name).changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
			metav1.SetMetaDataAnnotation(&cp.ObjectMeta, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"real"}`)
			cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{
				Bucket: "bucket", Endpoint: endpoint.Listener.Addr().String(), Insecure: new(true), Proxy: "none", Secret: bootstrapv1.SecretReference{Name: "s3"},
			}
		})
	}
	question := f.run(t, "restore", "--all", "--from", "latest").err
	assert.Equal(t, 2, strings.Count(question, "responded with status 403"), question)
}
