package plugin_test

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/clustersecret"
	"github.com/capk3s/capk3s/pkg/k3s"
	"github.com/capk3s/capk3s/pkg/token"
	"github.com/capk3s/capk3s/test/envtest"
)

func TestSnapshots_ListsEachWithItsRequiredToken(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	assert.Contains(t, f.run(t, "snapshots", "c").out, "No snapshots are recorded")

	f.createSecrets(t)
	const old = "0123456789abcdef0123456789abcdef"
	keeper := clustersecret.Keeper{Client: env.Client, APIReader: env.Client, Cluster: f.cluster, ControlPlane: f.controlPlane, Now: time.Now()}
	require.NoError(t, token.KeepForSnapshots(context.Background(), keeper, &token.Token{Server: old}))
	taken := metav1.NewTime(time.Date(2026, 12, 17, 12, 0, 0, 0, time.UTC))
	record, err := snapshot.Annotation([]snapshot.Snapshot{
		{Name: "now", Created: taken, Size: 1 << 20, Location: "s3://b/now", Version: "v1.36.3+k3s1", TokenHash: k3s.TokenHash(f.token.Server)},
		{Name: "before", Created: taken, Node: "s1", Location: "file:///before", TokenHash: k3s.TokenHash(old)},
		{Name: "long-ago", Created: taken, Location: "s3://b/long-ago", TokenHash: "cb8379ac2098"},
		{Name: "found", Created: taken, Location: "file:///found"},
	})
	require.NoError(t, err)
	before := f.controlPlane.DeepCopy()
	metav1.SetMetaDataAnnotation(&f.controlPlane.ObjectMeta, controlplanev1.SnapshotsAnnotation, record)
	require.NoError(t, env.Client.Patch(context.Background(), f.controlPlane, client.MergeFrom(before)))

	type listed struct{ Name, Token, Location, Version string }
	result, ran := runJSON[struct{ Snapshots []listed }](t, f, "snapshots", "c")
	assert.Zero(t, ran.code)
	assert.Equal(t, []listed{
		{"now", "current", "s3://b/now", "v1.36.3+k3s1"},
		{"before", "older", "file:///before", ""},
		{"long-ago", "unknown", "s3://b/long-ago", ""},
		{"found", "unknown", "file:///found", ""},
	}, result.Snapshots)
	assert.Contains(t, f.run(t, "snapshots", "c").out, "older ("+k3s.TokenHash(old)+")")
	limited := f.limited(t, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"clusters", "kthreescontrolplanes"}, Verbs: []string{"get"}})
	assert.Regexp(t, `now +.+ +unknown +- +s3://b/now`, limited.run(t, "snapshots", "c").out, "without access to Secrets")
	assert.Regexp(t, `now +2026-12-17T12:00:00Z +1Mi +v1.36.3\+k3s1 +current +- +s3://b/now`, f.run(t, "snapshots", "c").out)
}

func TestSnapshots_SavesThroughTheSupervisor(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.start(t)
	result, ran := runJSON[struct{ Name, Bucket string }](t, f, "snapshots", "c", "--save")
	assert.Zero(t, ran.code, ran.err)
	assert.Regexp(t, `^on-demand-s1-\d+$`, result.Name)
	assert.Equal(t, []string{result.Name}, servers.k3s.Snapshots())
	servers.requireSent(t, false) // K3s authorized the client certificate.
	assert.Contains(t, f.run(t, "snapshots", "c", "--save").out, "on a server's disk")
}

// The fake K3s validates the request and contacts no S3 service.
func TestSnapshots_SavesWithTheDefaultEndpointAndTrimmedCredentials(t *testing.T) {
	t.Parallel()
	f, servers := newServersFixture(t)
	servers.start(t)
	env.Create(t, envtest.Secret(f.cluster, "s3", map[string]string{"etcd-s3-access-key": "access\n", "etcd-s3-secret-key": "secret\n"}))
	f.controlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots = bootstrapv1.EtcdSnapshotsSpec{
		Dir: "/missing", // The running server predates this setting.
		S3:  bootstrapv1.SnapshotS3Spec{Bucket: "snapshots", Secret: bootstrapv1.SecretReference{Name: "s3"}},
	}
	require.NoError(t, env.Client.Update(context.Background(), f.controlPlane))
	r := f.run(t, "snapshots", "c", "--save")
	require.Zero(t, r.code, r.err)
	assert.Contains(t, r.out, "in bucket snapshots")
	assert.Len(t, servers.k3s.Snapshots(), 2, "on the disk and in the bucket")
}
