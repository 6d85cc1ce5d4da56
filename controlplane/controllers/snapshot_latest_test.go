package controllers

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/snapshot"
)

func TestReadSnapshots_RecordsNoneOfAnEmptiedCluster(t *testing.T) {
	s := testScope(1)
	setServerConfig(t, s, "etcdSnapshots: {s3: {bucket: b}}")
	setAnnotation(s, controlplanev1.InitializedAnnotation, runningRecord)
	s.snapshots = []snapshot.Snapshot{snapshotAged("with-data", inBucket, 13*time.Hour)}
	lister := &snapshotLister{snapshots: []snapshot.Snapshot{snapshotAged("empty", inBucket, time.Hour), s.snapshots[0]}}
	s.remote = lister
	latest := func() string {
		s.readSnapshots(t.Context())
		return s.catalog().Resolve(controlplanev1.LatestSnapshot).Name
	}
	assert.Equal(t, "with-data", latest(), "the UID could not be read")
	s.workload.ClusterUID = "b"
	assert.Equal(t, "with-data", latest(), "the cluster is empty")
	s.workload.ClusterUID = "a"
	assert.Equal(t, "with-data", latest(), "the data is back, and K3s lists both snapshots")

	period := s.ControlPlane.Annotations[controlplanev1.EmptiedAnnotation]
	s.now = testTime.Add(time.Hour)
	lister.snapshots = append(lister.snapshots, snapshotAged("new", inBucket, -time.Minute))
	assert.Equal(t, "new", latest())
	assert.Equal(t, period, s.ControlPlane.Annotations[controlplanev1.EmptiedAnnotation], "no write at rest")

	s.workload.ClusterUID = "b"
	setAnnotation(s, controlplanev1.InitializedAnnotation, `{"served":true,"clusterUID":"b"}`)
	latest()
	assert.Contains(t, snapshotNames(s.snapshots), "empty", "the user has accepted the empty cluster")
	assert.NotContains(t, s.ControlPlane.Annotations, controlplanev1.EmptiedAnnotation)
}

// searchedBucket is a workload cluster whose bucket can be searched, and counts the searches.
type searchedBucket struct {
	workload.Cluster
	newest   snapshot.Snapshot
	searches int
}

func (b *searchedBucket) NewestSnapshot(context.Context, snapshot.Search) (*snapshot.Snapshot, error) {
	b.searches++
	return &b.newest, nil
}

func TestSearchBucket_RestoresASnapshotThatTheRecordLacks(t *testing.T) {
	s := newLostCluster(3)
	setServerConfig(t, s, "etcdSnapshots: {s3: {bucket: b}}")
	setAnnotation(s, controlplanev1.InitializedAnnotation, runningRecord)
	s.ControlPlane.Spec.Restore.Snapshot = controlplanev1.LatestSnapshot
	s.snapshots = []snapshot.Snapshot{snapshotAged("in-the-backup", inBucket, 48*time.Hour)}
	bucket := &searchedBucket{newest: snapshotAged("newer", inBucket, time.Hour)}
	s.remote = bucket
	r := &Reconciler{APIReader: fake.NewClientBuilder().Build()}
	r.searchBucket(t.Context(), s)
	p := decide(s)
	require.NotNil(t, p.record, p.waiting)
	assert.Equal(t, "newer", p.record.Restore.Snapshot)
	assert.Equal(t, []string{"newer", "in-the-backup"}, snapshotNames(s.snapshots))

	s.snapshotsListed = false
	r.searchBucket(t.Context(), s)
	assert.Equal(t, 1, bucket.searches, "the next reconcile reuses the result")
}

func TestSearchBucket_CorrectsARecordFromBeforeTheUpload(t *testing.T) {
	s := newLostCluster(3)
	setServerConfig(t, s, "etcdSnapshots: {s3: {bucket: b}}")
	setAnnotation(s, controlplanev1.InitializedAnnotation, runningRecord)
	s.ControlPlane.Spec.Restore.Snapshot = controlplanev1.LatestSnapshot
	s.snapshots = []snapshot.Snapshot{snapshotAged("newer", onDisk, time.Hour), snapshotAged("older", inBucket, 13*time.Hour)}
	s.snapshots[0].Version = testVersion
	s.remote = &searchedBucket{newest: snapshotAged("newer", inBucket, time.Hour)}
	(&Reconciler{APIReader: fake.NewClientBuilder().Build()}).searchBucket(t.Context(), s)
	assert.True(t, s.snapshotsListed, "the record is saved")

	s.bucketSearch = nil
	wanted := s.catalog().Requested()
	assert.Equal(t, inBucket+"newer", wanted.Location, "the later steps of the restore read the record")
	assert.Equal(t, testVersion, wanted.Version)
}
