package plugin_test

import (
	"bytes"
	"context"
	"io"
	"os"
	"path/filepath"
	"testing"

	"filippo.io/age"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	rbacv1 "k8s.io/api/rbac/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/cluster-api/util/conditions"
	"sigs.k8s.io/controller-runtime/pkg/client"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/internal/backuprecord"
	"github.com/capk3s/capk3s/plugin/internal/etcdsnapshot"
	"github.com/capk3s/capk3s/test/envtest"
	"github.com/capk3s/capk3s/test/fakek3s"
)

type backupResult struct{ Snapshot, SnapshotURL, SnapshotProblem, Note string }

// newRunningBackupFixture returns a cluster with one server, and no backup.
func newRunningBackupFixture(t *testing.T) (*backupFixture, *servers) {
	t.Helper()
	f, s := newServersFixture(t)
	s.start(t)
	return f.withBackupKey(t), s
}

func (b *backupFixture) backUpData(t *testing.T, flags ...string) (backupResult, ran) {
	t.Helper()
	return runJSON[backupResult](t, b.fixture, append([]string{"backup", "c", "--file", b.file, "--recipient", b.recipient}, flags...)...)
}

func (b *backupFixture) backupRecord(t *testing.T) backuprecord.Record {
	t.Helper()
	env.Refresh(t, b.controlPlane)
	return backuprecord.Of(b.controlPlane)
}

// decryptSnapshot returns the content of a file, which must end with its checksum.
func (b *backupFixture) decryptSnapshot(t *testing.T, file string) string {
	t.Helper()
	key, err := os.ReadFile(b.identity)
	require.NoError(t, err)
	identity, err := age.ParseHybridIdentity(string(key))
	require.NoError(t, err)
	encrypted, err := os.ReadFile(file)
	require.NoError(t, err)
	plain, err := age.Decrypt(bytes.NewReader(encrypted), identity)
	require.NoError(t, err)
	var content bytes.Buffer
	_, err = etcdsnapshot.Verify(io.TeeReader(plain, &content))
	require.NoError(t, err)
	return content.String()
}

func TestBackup_WithoutABucketStreamsTheSnapshotIntoAFile(t *testing.T) {
	t.Parallel()
	b, servers := newRunningBackupFixture(t)
	// The first member would send stale data.
	for _, name := range []string{"s2", "s3"} {
		require.NoError(t, servers.k3s.Join(fakek3s.Config{Name: name, Token: b.token.Server}))
	}
	servers.k3s.CutOff("s1")

	result, r := b.backUpData(t)
	require.Zero(t, r.code, r.err)
	assert.Equal(t, backupResult{Snapshot: b.file + ".snapshot"}, result)
	assert.Contains(t, b.decryptSnapshot(t, result.Snapshot), "the database of s2")
	assert.Empty(t, servers.k3s.Snapshots(), "no server stores or prunes a snapshot")
	backups, err := filepath.Glob(filepath.Join(filepath.Dir(b.file), "c*.age"))
	require.NoError(t, err)
	assert.Equal(t, []string{b.file}, backups)

	keys, err := backuprecord.ReadKeys(t.Context(), env.Client, client.ObjectKeyFromObject(b.cluster))
	require.NoError(t, err)
	assert.Equal(t, keys, b.backupRecord(t).Keys)
	assert.NotZero(t, b.backupRecord(t).DataSavedAt)
}

func TestBackup_WithABucketSavesTheSnapshotThereAndNamesIt(t *testing.T) {
	t.Parallel()
	b, servers := newRunningBackupFixture(t)
	b.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3 = bootstrapv1.SnapshotS3Spec{Bucket: "snapshots", Folder: "c"}
	})
	r := b.run(t, "backup", "c", "--file", b.file, "--recipient", b.recipient)
	require.Zero(t, r.code, r.err)
	require.Len(t, servers.k3s.Snapshots(), 2, "on the disk and in the bucket")
	name := servers.k3s.Snapshots()[1]
	assert.Regexp(t, `^capk3s-backup-s1-\d+$`, name)
	assert.Contains(t, r.out, "as snapshot "+name+" in s3://snapshots/c/.")
	assert.NoFileExists(t, b.file+".snapshot")
	assert.NotZero(t, b.backupRecord(t).DataSavedAt)
}

func TestBackup_WritesTheKeysAndFailsWithoutTheData(t *testing.T) {
	t.Parallel()
	for cause, fault := range map[string]func(*testing.T, *backupFixture, *servers){
		"listing etcd's members": func(t *testing.T, _ *backupFixture, s *servers) { require.NoError(t, s.listener.Close()) },
		"a different token":      func(_ *testing.T, _ *backupFixture, s *servers) { s.k3s.RotateToken("rotated-by-hand") },
		"token is being rotated": func(t *testing.T, b *backupFixture, _ *servers) { b.prepareTokens(t) },
		"an emptied cluster":     func(t *testing.T, b *backupFixture, _ *servers) { recordClusterUID(t, b.controlPlane, "previous") },
		"the server reported no new snapshot": func(t *testing.T, b *backupFixture, s *servers) {
			s.k3s.SetDiskFull(true)
			b.changeControlPlane(t, func(cp *controlplanev1.KThreesControlPlane) {
				cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "snapshots"
			})
		},
		"c.age.snapshot: file already exists": func(t *testing.T, b *backupFixture, _ *servers) {
			require.NoError(t, os.WriteFile(b.file+".snapshot", nil, 0o600))
		},
	} {
		t.Run(cause, func(t *testing.T) {
			t.Parallel()
			b, servers := newRunningBackupFixture(t)
			fault(t, b, servers)
			before, err := filepath.Glob(filepath.Join(filepath.Dir(b.file), "*"))
			require.NoError(t, err)

			result, r := b.backUpData(t)
			assert.Equal(t, 2, r.code)
			assert.Contains(t, result.SnapshotProblem, cause)
			assert.Equal(t, backupResult{SnapshotProblem: result.SnapshotProblem}, result)
			assert.Regexp(t, "data is NOT backed up: .*"+cause, r.err)
			after, err := filepath.Glob(filepath.Join(filepath.Dir(b.file), "*"))
			require.NoError(t, err)
			assert.ElementsMatch(t, append(before, b.file), after)
			assert.NotZero(t, b.backupRecord(t).KeysSavedAt)
			assert.Zero(t, b.backupRecord(t).DataSavedAt)
		})
	}
}

func TestBackup_SucceedsWithoutTheDataOnlyOnRequestOrWithAnExternalDatastore(t *testing.T) {
	t.Parallel()
	f := newFixture(t)
	f.createSecrets(t)
	b := f.withBackupKey(t)
	result, r := b.backUpData(t, "--keys-only")
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, result.Note, "--keys-only")

	b.file += ".new"
	require.NoError(t, env.Client.Delete(t.Context(), b.controlPlane)) // The datastore is immutable.
	b.controlPlane = envtest.ControlPlane(b.cluster, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.Datastore = bootstrapv1.DatastoreSpec{Endpoint: "https://db.example.com:2379"}
	})
	env.Create(t, b.controlPlane)
	result, r = b.backUpData(t)
	assert.Zero(t, r.code, r.err)
	assert.Contains(t, result.Note, "needs its own backup")
	assert.Zero(t, b.backupRecord(t).DataSavedAt)
}

func TestBackup_NeedsOnlyPermissionToRead(t *testing.T) {
	t.Parallel()
	b, _ := newRunningBackupFixture(t)
	definitions := metav1.ObjectMeta{Name: b.cluster.Namespace}
	env.Create(t,
		&rbacv1.ClusterRole{ObjectMeta: definitions, Rules: []rbacv1.PolicyRule{
			{APIGroups: []string{"apiextensions.k8s.io"}, Resources: []string{"customresourcedefinitions"}, Verbs: []string{"list"}},
		}},
		&rbacv1.ClusterRoleBinding{
			ObjectMeta: definitions, RoleRef: rbacv1.RoleRef{APIGroup: rbacv1.GroupName, Kind: "ClusterRole", Name: definitions.Name},
			Subjects: []rbacv1.Subject{{APIGroup: rbacv1.GroupName, Kind: rbacv1.UserKind, Name: "limited"}},
		})
	t.Cleanup(func() {
		assert.NoError(t, env.Client.Delete(context.Background(), &rbacv1.ClusterRoleBinding{ObjectMeta: definitions}))
	})
	b.fixture = b.limited(t, rbacv1.PolicyRule{APIGroups: []string{"*"}, Resources: []string{"*"}, Verbs: []string{"get", "list"}})

	result, r := b.backUpData(t)
	require.Zero(t, r.code, r.err)
	assert.FileExists(t, result.Snapshot)
	assert.Contains(t, r.err, "status does not show this backup")
	assert.Zero(t, b.backupRecord(t))
}

func TestBackup_PrintsNoEscapeCodesOfACondition(t *testing.T) {
	t.Parallel()
	for _, reason := range []string{controlplanev1.TokenDriftedReason, controlplanev1.TokenUnverifiedReason} {
		f := newFixture(t)
		f.createSecrets(t)
		conditions.Set(f.controlPlane, metav1.Condition{
			Type: controlplanev1.TokenAvailableCondition, Status: metav1.ConditionFalse, Reason: reason, Message: "from a \x1b[2Jserver",
		})
		require.NoError(t, env.Client.Status().Update(t.Context(), f.controlPlane))
		b := f.withBackupKey(t)
		assert.Contains(t, b.run(t, "backup", "c", "--file", b.file, "--recipient", b.recipient, "--keys-only").err, "from a [2Jserver")
	}
}
