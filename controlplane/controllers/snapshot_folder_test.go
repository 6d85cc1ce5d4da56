package controllers

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	bootstrapv1 "github.com/capk3s/capk3s/bootstrap/api/v1beta4"
	"github.com/capk3s/capk3s/bootstrap/rendered"
	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/machines"
	"github.com/capk3s/capk3s/internal/operation/inplace"
	"github.com/capk3s/capk3s/internal/snapshot"
	"github.com/capk3s/capk3s/pkg/k3s"
)

const (
	bucketWithoutFolder = "etcdSnapshots: {s3: {bucket: snapshots}}"
	runningRecord       = `{"machine":"m0","served":true,"clusterUID":"a"}`
)

// withoutFolder makes a scope that of a cluster whose servers upload to the top level of a bucket, and lets the operator find its folder.
func withoutFolder(t *testing.T, s *scope) *scope {
	t.Helper()
	setServerConfig(t, s, bucketWithoutFolder)
	setAnnotation(s, controlplanev1.InitializedAnnotation, runningRecord)
	s.workload.ClusterUID = "a"
	s.findSnapshotFolder()
	return s
}

// withOwnFolder is like [withoutFolder], but all servers have the defaults.
func withOwnFolder(t *testing.T, s *scope) *scope {
	t.Helper()
	defaults := withoutFolder(t, s).snapshotDefaults()
	for _, config := range s.Configs {
		defaults.Annotate(config)
	}
	return s
}

func TestReconcile_GivesANewClusterItsOwnFolderAndRecordsIt(t *testing.T) {
	t.Parallel()
	f := newFixture(t, func(cp *controlplanev1.KThreesControlPlane) {
		cp.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3.Bucket = "snapshots"
	})
	f.run(t, 3)
	folder := snapshot.FolderOf(f.controlPlane)
	require.Regexp(t, "^"+f.cluster.Namespace+"/c1-[0-9a-f]{8}$", folder)
	servers := f.listMachines(t)
	require.Len(t, servers, 1)
	config := &bootstrapv1.KThreesConfig{}
	require.NoError(t, env.Client.Get(t.Context(), client.ObjectKeyFromObject(&servers[0]), config))
	defaults, err := k3s.SnapshotDefaultsOf(config)
	require.NoError(t, err)
	assert.Equal(t, k3s.SnapshotDefaults{Folder: folder, Retention: 15}, defaults)

	// Only the Secret has the folder then.
	delete(config.Annotations, bootstrapv1.SnapshotDefaultsAnnotation)
	require.NoError(t, env.Client.Update(t.Context(), config))
	delete(f.controlPlane.Annotations, controlplanev1.SnapshotFolderAnnotation)
	require.NoError(t, env.Client.Update(t.Context(), f.controlPlane))
	f.run(t, 1)
	assert.Equal(t, folder, snapshot.FolderOf(f.controlPlane))
}

func TestFindSnapshotFolder_IsStableForOneCluster(t *testing.T) {
	folder := snapshot.FolderOf(withoutFolder(t, testScope(3)).ControlPlane)
	require.NotEmpty(t, folder)
	assert.Equal(t, folder, snapshot.FolderOf(withoutFolder(t, testScope(1)).ControlPlane), "from a backup that predates the folder")

	s := testScope(3)
	setServerConfig(t, s, bucketWithoutFolder)
	setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"b"}`)
	s.findSnapshotFolder()
	assert.NotEqual(t, folder, snapshot.FolderOf(s.ControlPlane), "a different cluster with the same name")

	s = testScope(3)
	k3s.SnapshotDefaults{Folder: "in-use"}.Annotate(s.Configs["m1"])
	assert.Equal(t, "in-use", snapshot.FolderOf(withoutFolder(t, s).ControlPlane), "both copies of the record were lost")

	s = testScope(0)
	setServerConfig(t, s, bucketWithoutFolder)
	s.findSnapshotFolder()
	s.chooseSnapshotFolder(&plan{})
	assert.Empty(t, snapshot.FolderOf(s.ControlPlane), "a backup may still bring the records")
}

func TestSnapshotDefaults_OutdateNoMachine(t *testing.T) {
	s := withoutFolder(t, testScope(3))
	assert.Empty(t, s.outdated(), "after the upgrade of the operator")
	assert.Contains(t, snapshotsCondition(s).Message, "Machine m0 uploads to the top level")

	s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.ExtraConfig = bootstrapv1.ExtraConfig{"etcd-s3-folder": {Raw: []byte(`""`)}}
	assert.Empty(t, s.outdated(), "the user keeps the top level")
	assert.Empty(t, snapshot.FolderOf(s.ControlPlane))
	assert.NotEqual(t, controlplanev1.SnapshotRetentionDiffersReason, snapshotsCondition(s).Reason)

	s = withOwnFolder(t, testScope(3))
	assert.Empty(t, s.outdated())
	assert.NotEqual(t, controlplanev1.SnapshotRetentionDiffersReason, snapshotsCondition(s).Reason)

	s.ControlPlane.Spec.Replicas = new(int32(5))
	assert.Empty(t, s.outdated(), "after a scale-up")
	assert.Contains(t, snapshotsCondition(s).Message, "keeps 15 snapshots in the bucket, not 25")
	s.snapshotDefaults().Annotate(s.Configs["m2"])
	s.ControlPlane.Spec.Replicas = new(int32(3))
	assert.Empty(t, s.outdated(), "after a scale-down")
	assert.EqualValues(t, 25, s.snapshotDefaults().Retention, "the retention is never lowered")

	s3 := &s.ControlPlane.Spec.KThreesConfigSpec.ServerConfig.EtcdSnapshots.S3
	s3.Folder = snapshot.FolderOf(s.ControlPlane)
	assert.Empty(t, s.outdated(), "with the folder written out")
	s3.Folder = "different"
	assert.Len(t, s.outdated(), 3)
	assert.Zero(t, s.snapshotDefaults())
}

func TestNewUpdate_SwitchesAServerToItsOwnFolder(t *testing.T) {
	s := withoutFolder(t, inPlaceScope(3))
	settings := s.newUpdate(s.Machines["m0"]).Settings
	require.NotNil(t, settings)
	current := &s.Configs["m0"].Spec
	update := rendered.Update{
		Current: current, Desired: settings.Apply(current),
		DesiredSnapshots: *settings.SnapshotDefaults, Endpoint: k3s.EndpointOf(s.Cluster),
	}
	files, err := update.Files(t.Context(), nil, []byte("etcd-s3: true\netcd-s3-bucket: snapshots\n"))
	require.NoError(t, err)
	wantConfig := "{etcd-s3: true, etcd-s3-bucket: snapshots, etcd-s3-retention: 15, etcd-s3-folder: " + snapshot.FolderOf(s.ControlPlane) + "}"
	assert.YAMLEq(t, wantConfig, string(files[0].Content))

	scheme := runtime.NewScheme()
	require.NoError(t, bootstrapv1.AddToScheme(scheme))
	writer := &machines.Writer{Desired: *s.desired(), Client: fake.NewClientBuilder().WithScheme(scheme).WithObjects(s.Configs["m0"]).Build()}
	require.NoError(t, writer.Commit(t.Context(), s.Machines["m0"], inplace.Record{ID: "a", Version: testVersion, Settings: settings}))
	require.NoError(t, writer.Client.Get(t.Context(), client.ObjectKeyFromObject(s.Configs["m0"]), s.Configs["m0"]))
	assert.Nil(t, s.newUpdate(s.Machines["m0"]).Settings, "the server has the defaults after the update")
}

func TestReadSnapshots_KeepsThoseFromBeforeTheOwnFolder(t *testing.T) {
	const topLevel = "s3://snapshots/"
	s := withOwnFolder(t, testScope(3))
	earlier := snapshotAged("earlier", topLevel, 9*time.Hour)
	own := snapshotAged("own", topLevel+snapshot.FolderOf(s.ControlPlane)+"/", time.Hour)
	annotation, err := snapshot.Annotation([]snapshot.Snapshot{own, snapshotAged("foreign", topLevel+"ns/c2-00000000/", time.Hour), earlier})
	require.NoError(t, err)
	setAnnotation(s, controlplanev1.SnapshotsAnnotation, annotation)
	s.snapshots, err = snapshot.RecordOf(s.ControlPlane)
	require.NoError(t, err)
	lister := &snapshotLister{snapshots: []snapshot.Snapshot{own}}
	s.remote = lister
	s.readSnapshots(t.Context())
	assert.Equal(t, []string{"own", "earlier"}, snapshotNames(s.snapshots))

	for _, name := range []string{"a", "b", "c", "d", "e"} {
		lister.snapshots = append(lister.snapshots, snapshotAged(name, topLevel, 2*time.Hour))
	}
	s.readSnapshots(t.Context())
	assert.NotContains(t, snapshotNames(s.snapshots), "earlier", "a server at the top level has pruned it")
}

// A server with the own folder removes the top level from K3s' list, which still has the copies on the other servers' disks.
func TestReadSnapshots_KeepsAnEarlierSnapshotRestorableWhileADiskHasACopy(t *testing.T) {
	s := withOwnFolder(t, testScope(3))
	s.snapshots = []snapshot.Snapshot{snapshotAged("earlier", "s3://snapshots/", time.Hour)}
	s.ControlPlane.Spec.Restore.Snapshot = "earlier"
	lister := &snapshotLister{snapshots: []snapshot.Snapshot{snapshotAged("earlier", onDisk, time.Hour)}}
	s.remote = lister
	s.readSnapshots(t.Context())
	assert.Nil(t, s.catalog().CheckRequest())

	lister.snapshots = nil
	s.readSnapshots(t.Context())
	assert.Equal(t, []string{"earlier"}, snapshotNames(s.snapshots), "the server with the copy was replaced")
}

func snapshotNames(all []snapshot.Snapshot) (names []string) {
	for _, one := range all {
		names = append(names, one.Name)
	}
	return names
}
