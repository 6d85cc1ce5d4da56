package controllers

import (
	"context"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	ctrl "sigs.k8s.io/controller-runtime"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/priorityqueue"
	"sigs.k8s.io/controller-runtime/pkg/event"

	controlplanev1 "github.com/capk3s/capk3s/controlplane/api/v1beta4"
	"github.com/capk3s/capk3s/controlplane/internal/workload"
	"github.com/capk3s/capk3s/internal/snapshot"
)

// snapshotLister is a workload cluster that can only list snapshots, and counts the requests.
type snapshotLister struct {
	workload.Cluster
	snapshots []snapshot.Snapshot
	err       error
	lists     int
}

func (l *snapshotLister) Snapshots(context.Context, *controlplanev1.KThreesControlPlane) ([]snapshot.Snapshot, error) {
	l.lists++
	return slices.Clone(l.snapshots), l.err
}

// announceSnapshots does what K3s does after it has updated the snapshot objects of a server.
func announceSnapshots(s *scope, server, storage string, at time.Time) {
	metav1.SetMetaDataAnnotation(&s.workload.Nodes[server].ObjectMeta, "etcd.k3s.cattle.io/"+storage+"-snapshots-timestamp", at.Format(time.RFC3339))
}

// listedScope returns the scope of a cluster whose snapshots were just listed and recorded.
func listedScope(t *testing.T, announced bool) (*scope, *snapshotLister) {
	s, lister := testScope(3), &snapshotLister{snapshots: []snapshot.Snapshot{snapshotAged("a", onDisk, time.Hour)}}
	s.remote = lister
	if announced {
		announceSnapshots(s, "m0", "local", testTime)
	}
	s.readSnapshots(t.Context())
	annotation, err := snapshot.Annotation(s.snapshots)
	require.NoError(t, err)
	setAnnotation(s, controlplanev1.SnapshotsAnnotation, annotation)
	require.Equal(t, 1, lister.lists)
	lister.lists, s.snapshotsListed = 0, false
	return s, lister
}

func TestReadSnapshots_ListsOnlyAfterAChange(t *testing.T) {
	later := testTime.Add(time.Second)
	for name, tc := range map[string]struct {
		change func(*scope)
		lists  bool
	}{
		"nothing":                    {func(*scope) {}, false},
		"ten minutes":                {func(s *scope) { s.now = s.now.Add(10 * time.Minute) }, false},
		"fifteen minutes":            {func(s *scope) { s.now = s.now.Add(15 * time.Minute) }, true},
		"the clock was set back":     {func(s *scope) { s.now = s.now.Add(-time.Hour) }, true},
		"a server's local snapshots": {func(s *scope) { announceSnapshots(s, "m0", "local", later) }, true},
		"the bucket's snapshots":     {func(s *scope) { announceSnapshots(s, "m1", "s3", later) }, true},
		"a server is gone":           {func(s *scope) { delete(s.workload.Nodes, "m2") }, true},
		"the operator saved one":     {func(s *scope) { s.memory.snapshotSaves.Add(1) }, true},
		"the spec":                   {func(s *scope) { s.ControlPlane.Generation++ }, true},
		"the token history":          {func(s *scope) { s.tokenHashes = []string{"new"} }, true},
		"the token is unavailable":   {func(s *scope) { s.credentials.Token = nil }, true},
		"the annotation was lost":    {func(s *scope) { setAnnotation(s, controlplanev1.SnapshotsAnnotation, "") }, true},
		"a change is waiting":        {func(s *scope) { s.memory.waiting = []blockedChange{{change: scaleUp}} }, true},
		"a restore is requested": {func(s *scope) {
			s.ControlPlane.Spec.Restore = controlplanev1.RestoreSpec{Snapshot: "old", RequestedAt: metav1.NewTime(testTime)}
		}, true},
	} {
		t.Run(name, func(t *testing.T) {
			s, lister := listedScope(t, true)
			tc.change(s)
			s.readSnapshots(t.Context())
			assert.Equal(t, tc.lists, lister.lists > 0)
			assert.Equal(t, tc.lists, s.snapshotsListed)
			assert.Len(t, s.snapshots, 1)
		})
	}
}

func TestReadSnapshots_AlwaysListsIfK3sAnnouncesNothing(t *testing.T) {
	s, lister := listedScope(t, false)
	s.readSnapshots(t.Context())
	assert.Equal(t, 1, lister.lists)
}

func TestOptionalReads_PauseAfterAMemberRemoval(t *testing.T) {
	for name, tc := range map[string]struct {
		since           time.Duration
		deleting, reads bool
	}{
		"the server may still run": {time.Second, true, false},
		"the removal is stuck":     {removedServerLifetime, true, true},
		"the Machine is gone":      {time.Second, false, true},
	} {
		t.Run(name, func(t *testing.T) {
			s, lister := listedScope(t, false)
			s.ControlPlane.Spec.Replicas, s.memory.lastRemoval = new(int32(1)), s.now.Add(-tc.since)
			if tc.deleting {
				markDeleting(s, "m0")
			}
			s.readSnapshots(t.Context())
			assert.Equal(t, tc.reads, lister.lists > 0, "snapshots")
			assert.Equal(t, tc.reads, s.query(s.state().Phase).LeaseHolder, "Lease")
		})
	}
}

func TestReadSnapshots_RetriesAFailedList(t *testing.T) {
	s, lister := listedScope(t, true)
	announceSnapshots(s, "m0", "local", testTime.Add(time.Second))
	lister.err = errors.New("unavailable")
	s.readSnapshots(t.Context())
	lister.err = nil
	s.readSnapshots(t.Context())
	assert.True(t, s.snapshotsListed)
}

func TestEnqueueAnnouncements_LimitsAClusterToOneListPerSecond(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		queue := priorityqueue.New[ctrl.Request]("")
		defer queue.ShutDown()
		s, lists := testScope(1), 0
		for i := range 100 {
			before := s.workload.Nodes["m0"].DeepCopy()
			announceSnapshots(s, "m0", "local", testTime.Add(time.Duration(i)*time.Second))
			announcement := event.UpdateEvent{ObjectOld: before, ObjectNew: s.workload.Nodes["m0"]}
			enqueueAnnouncements(client.ObjectKeyFromObject(s.Cluster)).Update(t.Context(), announcement, queue)
			time.Sleep(110 * time.Millisecond)
			if synctest.Wait(); queue.Len() > 0 {
				request, _ := queue.Get()
				queue.Done(request)
				lists++
			}
		}
		assert.Equal(t, 10, lists, "lists in 11 seconds")
	})
}
